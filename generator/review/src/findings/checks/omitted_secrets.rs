//! Will an update stop because it replaces a secret, or another unread value, that Terraform may not know?

use crate::audit::subject::{Member, Subject};
use crate::audit::{Finding, Kind, Repair};
use crate::model::{Attribute, Body, Presence, Returned, Sent};
use gen_input::mapping::keys::AttributeKey;

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    let members = subject.members.iter();
    members
        .filter(|member| is_outermost_unknown(subject, member) && is_sent_undecided(member))
        .filter_map(|member| Some(finding(subject, member, occasion(subject, member)?)))
        .collect()
}

fn is_secret(attribute: &Attribute) -> bool {
    attribute.sensitive || attribute.write_only
}

/// Users can configure an unread value of their own object, but not one of someone else's element.
fn is_outermost_unknown(subject: &Subject<'_>, member: &Member<'_>) -> bool {
    let is_unread = |attribute: &Attribute| attribute.returned == Returned::Never;
    if is_secret(member.attribute) {
        return !member.outer.iter().any(|outer| outer.sensitive);
    }
    let mut outer = member.outer.iter();
    is_unread(member.attribute)
        && is_in_shared_list(subject, member)
        && !outer.any(|outer| is_secret(outer) || is_unread(outer))
}

fn is_in_shared_list(subject: &Subject<'_>, member: &Member<'_>) -> bool {
    let is_inside = |list: &String| member.address.starts_with(&format!("{list}."));
    subject.resource.element.is_some() || subject.resource.owns_listed.iter().any(is_inside)
}

/// Whether updates send it, and the mapping does not say how the server keeps it.
fn is_sent_undecided(member: &Member<'_>) -> bool {
    let is_in_updates = member
        .chain()
        .all(|one| one.presence.is_argument() && matches!(one.sent, Sent::Always | Sent::OnUpdate));
    let is_decided = member.chain().any(|one| one.handling.kept_by.is_some());
    is_in_updates && !is_decided
}

/// What follows from the stop, as a clause; `None` if an update is unlikely to lack the secret.
fn occasion(subject: &Subject<'_>, secret: &Member<'_>) -> Option<&'static str> {
    let (resource, attribute) = (subject.resource, secret.attribute);
    let update = resource.operations.update.as_ref()?;
    let is_in_shared_list = is_in_shared_list(subject, secret);
    if is_in_shared_list && (attribute.write_only || attribute.returned != Returned::Always) {
        return Some(
            "an update stops if the list has an element that the resource does not manage",
        );
    }
    if is_in_shared_list {
        return Some(
            "an update stops if an element that the resource does not manage shows a mask for it",
        );
    }
    let keeps_omitted = resource.writes.keeps_omitted && secret.outer.is_empty();
    let is_replaced = (update.sends_full_object() || update.body == Body::Echo) && !keeps_omitted;
    if !is_replaced {
        None
    } else if attribute.write_only {
        Some("an update stops while the version of that write-only value stays the same")
    } else if attribute.presence != Presence::Required {
        Some("users must configure it after an import, or if reads mask it")
    } else {
        None
    }
}

fn finding(subject: &Subject<'_>, secret: &Member<'_>, occasion: &str) -> Finding {
    let address = secret.address.as_str();
    let position = subject.position(&secret.in_request(subject.api, &subject.sent));
    let (noun, remedy) = if is_secret(secret.attribute) {
        ("secret", "until users configure the secret")
    } else {
        ("value", "until the resource manages that element too")
    };
    let message = format!(
        "Does an update without `{address}` keep that {noun}? Until you say so, {occasion}"
    );
    Finding::new(Kind::SecretOmitted, address, &position, message)
        .repaired_by([Repair::attribute(address, AttributeKey::KeptBy, "omission")])
        .suspected_if(true)
        .with_outcomes(
            format!("updates omit the {noun}, which is right only if the server then keeps it"),
            format!("such an update fails {remedy}"),
        )
}
