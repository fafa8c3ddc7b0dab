//! Is anything shown that the document calls a secret?

use super::words;
use crate::audit::subject::{Member, Subject};
use crate::audit::{Finding, Kind, Repair};
use crate::lexicon::secrets;
use crate::model::{Literal, Presence, Validator};

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    let shown = subject
        .members
        .iter()
        .filter(|one| is_shown_text(subject, one));
    let findings = shown.filter_map(|member| {
        let evidence = if words::names_secret(member.name, &member.attribute.description) {
            "its name is that of a secret"
        } else if secrets::is_described(member.name, &member.attribute.description) {
            "its description calls it a secret"
        } else if matches!(&member.attribute.example, Some(Literal::String(text)) if secrets::is_shown_by(text)) {
            "its example has one"
        } else {
            return None;
        };
        let address = &member.address;
        let message = format!("Plans and outputs show `{address}`, but {evidence}. Should it be hidden?");
        let place = member
            .in_request(subject.api, &subject.sent)
            .join(member.in_response(subject.api, &subject.read));
        let finding = Finding::new(
            Kind::SecretShown,
            address,
            &subject.position(&place),
            message,
        );
        Some(finding.repaired_by([Repair::rule(&[address], "sensitive", true)]))
    });
    findings.collect()
}

fn is_shown_text(subject: &Subject<'_>, member: &Member<'_>) -> bool {
    let attribute = member.attribute;
    let is_enum = attribute
        .validators
        .iter()
        .any(|one| matches!(one, Validator::OneOf(_)));
    let is_hidden = member.chain().any(|one| one.sensitive || one.write_only);
    attribute.kind.innermost().is_text()
        && attribute.presence != Presence::Constant
        && !is_enum
        && !is_hidden
        && !attribute.is_sensitivity_mapped()
        && !subject.resource.import.contains(&member.address)
}
