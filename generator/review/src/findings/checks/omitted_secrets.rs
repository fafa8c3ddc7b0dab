//! Will an update stop because it replaces a secret whose value Terraform may not know?

use crate::audit::subject::{Member, Subject};
use crate::audit::{Finding, Kind, Repair};
use crate::model::{Body, Presence, Returned, Sent};
use gen_input::mapping::keys::AttributeKey;

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    let secrets = subject
        .members
        .iter()
        .filter(|one| is_undecided_secret(one));
    let stops = secrets.filter_map(|one| Some(finding(subject, one, occasion(subject, one)?)));
    stops.collect()
}

/// The outermost secret that updates send, unless the mapping says how the server keeps it.
fn is_undecided_secret(member: &Member<'_>) -> bool {
    let attribute = member.attribute;
    let is_secret = attribute.sensitive || attribute.write_only;
    let is_in_updates = member
        .chain()
        .all(|one| one.presence.is_argument() && matches!(one.sent, Sent::Always | Sent::OnUpdate));
    let is_decided = member.chain().any(|one| one.handling.kept_by.is_some());
    is_secret && is_in_updates && !is_decided && !member.outer.iter().any(|one| one.sensitive)
}

/// What follows from the stop, as a clause; `None` if an update is unlikely to lack the secret.
fn occasion(subject: &Subject<'_>, secret: &Member<'_>) -> Option<&'static str> {
    let (resource, attribute) = (subject.resource, secret.attribute);
    let update = resource.operations.update.as_ref()?;
    let is_inside = |list: &String| secret.address.starts_with(&format!("{list}."));
    let is_in_shared_list =
        resource.element.is_some() || resource.owns_listed.iter().any(is_inside);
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
    let message = format!(
        "Does an update without `{address}` keep that secret? Until you say so, {occasion}"
    );
    Finding::new(Kind::SecretOmitted, address, &position, message)
        .repaired_by([Repair::attribute(address, AttributeKey::KeptBy, "omission")])
        .suspected_if(true)
        .with_outcomes(
            "updates omit the secret, which is right only if the server then keeps it",
            "such an update fails until users configure the secret",
        )
}
