//! Records name some fields of the model after the reasons that stored them up to format 4, and spell their values as
//! those did. A field that is not named here keeps its own name.
//!
//! ```text
//! writes: {max_properties: 3}        update.max_properties: "3"
//! ```

use super::Fields;
use gen_model::model::{
    Attribute, AttributeMap, Conversions, Fact, KeptBy, Poll, Reason, Resource, Returned,
    Strictness,
};
use serde_json::{Value as Json, json};
use std::mem::take;

/// Values by their names in records. A null or `false` is not recorded.
pub type Recorded = Vec<(&'static str, Json)>;

/// The facts that records have as flags, although only tests, pages and `gen import` depend on them.
const FACTS: [Fact; 3] = [Fact::Key, Fact::ReplacesElement, Fact::ElementKey];

pub fn facts(reasons: &[Reason]) -> impl Iterator<Item = (&'static str, Json)> {
    let held = FACTS.into_iter().filter(move |fact| fact.is_among(reasons));
    held.map(|fact| (fact.rule(), json!(true)))
}

/// Takes those fields out of `resource`.
pub fn take_of_resource(resource: &mut Resource) -> Recorded {
    let switches = crate::digest::switches(&resource.operations);
    resource.operations = resource.operations.without_roles();
    let writes = &mut resource.writes;
    // `exact_writes` has it.
    writes.exact = None;
    let limit = writes.max_properties.take().map(|limit| limit.to_string());
    let read_only = match take(&mut writes.read_only).join("`, `") {
        none if none.is_empty() => None,
        pointers => Some(format!(
            "updates do not send back the read-only `{pointers}`"
        )),
    };
    vec![
        ("mapping.sets", one_or_all(switches)),
        (
            "update.keeps_omitted",
            json!(take(&mut writes.keeps_omitted)),
        ),
        ("update.max_properties", json!(limit)),
        ("update.read_only", json!(read_only)),
        (
            "refresh.mapping",
            json!(take(&mut resource.refreshes_from_list)),
        ),
        take_polls(&mut resource.polls),
    ]
}

pub fn take_of_attribute(attribute: &mut Attribute) -> Recorded {
    let handling = &mut attribute.handling;
    let (strictness, kept_by) = (take(&mut handling.strictness), handling.kept_by.take());
    // The effective `reset` shows it.
    handling.reset_by_follow_up = false;
    // `unusual_guesses` has these for the whole resource.
    (handling.lock_version, handling.may_default_to_true) = (false, false);
    // `recent_fields` has these.
    (handling.never_read, handling.stays_when_removed) = (false, false);
    // Only a provider without a lock gets it, and no request changes.
    handling.starts_null = false;
    let flags = [
        ("identity.key", take(&mut handling.identifies)),
        ("returned.maybe", take(&mut handling.maybe_returned)),
        ("sent.back", take(&mut handling.sent_back)),
        (
            "plan.survives_renames",
            take(&mut handling.survives_renames),
        ),
        ("removal.keeps_imported", take(&mut handling.keeps_imported)),
        (
            "removal.keeps_unconfigured",
            take(&mut handling.keeps_unconfigured),
        ),
        (
            "provider.optional_parameter",
            take(&mut handling.optional_default),
        ),
        ("equality.exact", strictness == Strictness::Exact),
        ("equality.similar", strictness == Strictness::Similar),
        ("sent.kept_by_omission", kept_by == Some(KeptBy::Omission)),
        ("sent.kept_by_mask", kept_by == Some(KeptBy::Mask)),
    ];
    let set = flags.into_iter().filter(|(_, is_set)| *is_set);
    let mut recorded = Vec::from_iter(set.map(|(name, _)| (name, json!(true))));
    if let Some(conversions) = attribute.conversions.take() {
        let Conversions {
            read_as,
            sent_as,
            from,
            to,
            equal,
            joint_equal,
        } = *conversions;
        recorded.extend([
            ("mapping.read_as", json!(read_as)),
            ("mapping.sent_as", json!(sent_as)),
            ("jq", json!({"from": from, "to": to})),
            ("equality.own", json!(equal)),
            ("equality.joint", json!(joint_equal)),
        ]);
    }
    recorded
}

/// The fields that records up to 0.2.0 lack. Each is stored for every attribute to which it can apply, also if it is false, so a
/// record without it is an older one.
const RECENT_FIELDS: [&str; 2] = [NEVER_READ, STAYS_WHEN_REMOVED];
const NEVER_READ: &str = "never_read";
const STAYS_WHEN_REMOVED: &str = "stays_when_removed";

pub fn recent_fields(attribute: &Attribute) -> Fields {
    let (handling, mut fields) = (attribute.handling, Fields::new());
    let is_unread = attribute.presence.is_argument()
        && attribute.returned == Returned::Never
        && !attribute.write_only;
    if is_unread || handling.never_read {
        fields.insert(NEVER_READ.to_owned(), json!(handling.never_read));
    }
    if attribute.is_cleared_secret() || handling.stays_when_removed {
        fields.insert(
            STAYS_WHEN_REMOVED.to_owned(),
            json!(handling.stays_when_removed),
        );
    }
    fields
}

const EXACT_WRITES: &str = "writes.exact";

/// `false` wherever the mapping has it, and `true` only where `false` would change a request.
pub fn exact_writes(resource: &Resource) -> Option<(String, Json)> {
    let is_exact = resource.writes.is_exact();
    let is_recorded = !is_exact || resource.depends_on_exact_writes();
    is_recorded.then(|| (EXACT_WRITES.to_owned(), json!(is_exact)))
}

/// Spells the present fields as the accepted ones do, where both mean the same. Records up to 0.2.0 omit a `false`
/// `writes.exact`, and have `true` for more resources.
pub fn respell_as_accepted(accepted: &Fields, present: &mut Fields) {
    present.retain(|field, _| {
        accepted.contains_key(field) || !RECENT_FIELDS.contains(&field.as_str())
    });
    match (accepted.get(EXACT_WRITES), present.get(EXACT_WRITES)) {
        (None, Some(Json::Bool(false))) => present.remove(EXACT_WRITES),
        (Some(Json::Bool(true)), None) => present.insert(EXACT_WRITES.to_owned(), json!(true)),
        _ => None,
    };
}

/// The addresses of the arguments whose handling is not what their names suggest. Records up to 0.2.0 have none, because
/// the runtime then went by the names.
pub fn unusual_guesses(attributes: &AttributeMap, prefix: &str) -> Vec<String> {
    let mut found = Vec::new();
    for (name, attribute) in attributes {
        let handling = attribute.handling;
        if handling.lock_version != attribute.is_named_like_lock_version(name) {
            found.push(format!("{prefix}{name}: lock_version"));
        }
        if handling.may_default_to_true != attribute.is_named_like_default_on(name) {
            found.push(format!("{prefix}{name}: may_default_to_true"));
        }
        if attribute.presence.is_argument()
            && let Some(members) = attribute.kind.object()
        {
            found.extend(unusual_guesses(members, &format!("{prefix}{name}.")));
        }
    }
    found
}

pub fn take_polls(polls: &mut Vec<Poll>) -> (&'static str, Json) {
    let all = polls.drain(..).map(|poll| json!(poll));
    ("wait.poll", one_or_all(all.collect()))
}

fn one_or_all(mut all: Vec<Json>) -> Json {
    all.dedup();
    match &all[..] {
        [] => Json::Null,
        [only] => only.clone(),
        several => json!(several),
    }
}
