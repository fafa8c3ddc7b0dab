//! Recognises the new object in a create's response that lists the whole collection, if the request has its own name
//! for the value that identifies it.
//!
//! ```text
//! POST /tags {"tag_name": "b"}    ->    [{"uuid": 1, "name": "a"}, {"uuid": 2, "name": "b"}]
//! ```
//!
//! `tag_name` becomes required, and is read from `name`. A `tag_names` beside it would add several objects, and goes.

use crate::infer::{self, json_pointer};
use crate::lower::context::Subject;
use crate::lower::decided;
use crate::lower::schema::relations;
use crate::model::{Attribute, PlanRule, Presence, Resource, Returned, Sent, Topic};
use crate::naming;

pub fn recognise(subject: Subject<'_>, resource: &mut Resource) {
    let create = &resource.operations.create;
    let is_compared = |argument: &Attribute| {
        argument.presence == Presence::Required
            && argument.sent != Sent::Never
            && argument.is_readable()
    };
    if !create.unwraps.ends_with("/0") || resource.attributes.values().any(is_compared) {
        return;
    }
    let Some((argument, computed)) = counterparts(subject, resource) else {
        return;
    };
    let attributes = &mut resource.attributes;
    let several = naming::plural(&argument);
    if !decided::refers_to(subject.entry, &several) {
        relations::follow(attributes, &several, None);
        attributes.remove(&several);
    }
    let (Some(source), Some(key)) = (attributes.remove(&computed), attributes.get_mut(&argument))
    else {
        return;
    };
    key.sent_at = json_pointer::normalize(&key.wire);
    key.wire = source.wire;
    key.returned = Returned::Always;
    key.presence = Presence::Required;
    key.plan = PlanRule::AsConfigured;
    key.default = None;
    key.reset = None;
    key.redecide(&[
        Topic::PRESENCE,
        Topic::PLAN,
        Topic::REMOVAL,
        Topic::RETURNED,
    ]);
    let because = "it identifies the new object in the list that the create returns";
    key.reasons
        .push(infer::reason("presence.list_key", because));
}

/// An argument that no response has, such as `tag_name` or `tag`, and the computed attribute with its value.
fn counterparts(subject: Subject<'_>, resource: &Resource) -> Option<(String, String)> {
    let noun = &subject.proposal.noun;
    resource.attributes.iter().find_map(|(name, argument)| {
        let short = match name.strip_prefix(noun)? {
            "" => "name",
            rest => rest.strip_prefix('_')?,
        };
        let computed = resource.attributes.get(short)?;
        let is_pair = argument.presence.is_argument()
            && argument.returned == Returned::Never
            && argument.sent != Sent::Never
            && argument.kind.is_scalar()
            && computed.presence == Presence::Computed
            && computed.kind == argument.kind;
        let is_free = !resource.import.iter().any(|key| key == short)
            && !decided::refers_to(subject.entry, name)
            && !decided::refers_to(subject.entry, short);
        (is_pair && is_free).then(|| (name.clone(), short.to_owned()))
    })
}
