//! Makes a candidate of a resource that the audit is certain cannot work, after every rule has had its chance to repair
//! it.

use crate::audit::Kind;
use crate::infer::line;
use crate::lower::context::Subject;
use crate::model::{Confidence, Doubt, Fact, Resource};

/// A low-confidence doubt for the worst certain finding that the mapping has not dismissed.
pub fn doubt(subject: Subject<'_>, type_name: &str, resource: &Resource) -> Option<Doubt> {
    let context = subject.context;
    let mut found = context.audit?.certain(type_name, resource).into_iter();
    let dismissed = Vec::from_iter(context.mapping.dismissals(&subject.proposal.name));
    let finding = found.find(|finding| !dismissed.contains(&&finding.id()))?;
    let create = context.operation(subject.proposal.create)?;
    let rule = match finding.kind {
        Kind::KeyMissing => Fact::Untracked.rule(),
        _ => "create.unworkable",
    };
    Some(Doubt {
        rule: rule.to_owned(),
        because: finding.message,
        confidence: Confidence::Low,
        alternatives: vec![line("create", &create.call())],
    })
}
