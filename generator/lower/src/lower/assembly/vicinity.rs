//! Chooses the proposals that a command about a few resources must lower with them, and leaves out the others.
//!
//! ```text
//! rack           the subject
//! site           is above it, at `/sites/{id}`
//! rack_group     uses an operation that the sheet of `rack` may name
//! tenant         may be the target of its `tenant_id`
//! circuit        is left out
//! ```

use super::pairing;
use crate::diagnostic::{Code, Diagnostic, Severity, Sink, Target};
use crate::infer::{self, Proposal};
use crate::lower::context::Context;
use crate::lower::lifecycle::then;
use crate::lower::needed_undos::is_within;
use crate::lower::references::Mentions;
use crate::mapping::Mapping;
use crate::source::Position;
use std::cell::RefCell;
use std::collections::BTreeSet;

/// The codes of a mapping line that matches no type, which it may do only because that type was left out.
pub const UNMATCHED: [Code; 2] = [Code::RuleUnmatched, Code::MappingUnmatched];

pub(crate) struct Vicinity {
    /// The names of the resources in the mapping.
    pub subjects: BTreeSet<String>,
    /// The operations near them, by index.
    pub operations: BTreeSet<usize>,
    /// What their attributes may refer to.
    pub mentions: Mentions,
    /// The names of the proposals that [`Self::narrow`] has removed.
    pub left_out: RefCell<BTreeSet<String>>,
}

impl Vicinity {
    /// Removes the proposals that cannot affect the subjects. Returns for each operation whether it is out of reach: neither
    /// near them, nor one of a remaining proposal.
    pub(super) fn narrow(&self, context: Context<'_>, proposals: &mut Vec<Proposal>) -> Vec<bool> {
        let key = |index: &usize| infer::key(&context.api.operations[*index].path) + "/";
        let near_keys = BTreeSet::from_iter(self.operations.iter().map(key));
        let is_above_near = |index: &usize| {
            let own = key(index);
            let next = near_keys.range(own.clone()..).next();
            next.is_some_and(|next| next.starts_with(&own))
        };
        let mut in_reach = self.operations.clone();
        proposals.retain(|proposal| {
            let operations = operations(context, proposal);
            let is_kept = self.may_share_name(proposal)
                || operations.iter().any(is_above_near)
                || self.mentions.may_mean(context.api, proposal);
            if is_kept {
                in_reach.extend(operations);
            } else {
                self.left_out.borrow_mut().insert(proposal.name.clone());
            }
            is_kept
        });
        let all = 0..context.api.operations.len();
        Vec::from_iter(all.map(|index| !in_reach.contains(&index)))
    }

    pub fn has_left_out(&self, name: &str) -> bool {
        self.left_out.borrow().contains(name)
    }

    /// A proposal `racks` or `rack_list` may take the name of a data source of `rack`.
    fn may_share_name(&self, proposal: &Proposal) -> bool {
        self.subjects.iter().any(|subject| {
            let plural = crate::naming::plural(subject);
            [subject, &plural, &format!("{subject}_list")].contains(&&proposal.name)
        })
    }

    /// Makes a note of each diagnostic that a line matches nothing, unless the line is about a subject.
    pub fn excuse_unmatched(&self, mapping: &Mapping, sink: &mut Sink) {
        for diagnostic in std::mem::take(sink).diagnostics() {
            let mut diagnostic = diagnostic.clone();
            if UNMATCHED.contains(&diagnostic.code) && !self.is_about_subject(mapping, &diagnostic)
            {
                diagnostic.severity = Severity::Note;
            }
            sink.push(diagnostic);
        }
    }

    fn is_about_subject(&self, mapping: &Mapping, diagnostic: &Diagnostic) -> bool {
        let entries = self.subjects.iter();
        let entries = entries.filter_map(|name| Some(&mapping.resources.get(name)?.position));
        let rules = mapping.rules.iter().filter(|rule| {
            let resource = rule.selector.split(':').next().unwrap_or_default();
            self.subjects.contains(resource.trim())
        });
        let own = Vec::from_iter(entries.chain(rules.map(|rule| &rule.position)));
        let is_own = |at: &Position| own.iter().any(|line| is_within(at, line));
        let mut labels = diagnostic.labels.iter();
        labels.any(|label| matches!(&label.target, Target::Node(at, _) if is_own(at)))
    }
}

/// With those that its entry names, or that the search has found for it.
fn operations(context: Context<'_>, proposal: &Proposal) -> Vec<usize> {
    let entry = context.mapping.resources.get(&proposal.name);
    let paired = pairing::entry::with_paired(context, proposal, entry);
    let further = then::used(context.api, paired.as_ref().or(entry));
    proposal.operations().chain(further).collect()
}
