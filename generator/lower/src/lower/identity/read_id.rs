//! Fills the last path parameter of a singleton's writes with the id that its read returns. See `selection::singleton`.
//!
//! ```text
//! GET /settings         returns {"id": 7, …}
//! PUT /settings/{id}    gets that `id`, which is no argument
//! ```

use super::{key_attribute, origins};
use crate::infer::{self, id_names};
use crate::lower::attribute::address;
use crate::lower::context::Subject;
use crate::lower::selection::singleton::{self, OwnId};
use crate::model::{Attribute, AttributeMap, PlanRule, Presence, Returned, Sent};
use std::collections::BTreeMap;

/// One such parameter with its attribute, as that was before any path was bound.
pub struct ReadId<'a> {
    own: OwnId<'a>,
    name: String,
    attribute: Attribute,
}

pub fn find<'a>(subject: Subject<'a>, attributes: &AttributeMap) -> Vec<ReadId<'a>> {
    let (api, proposal) = (subject.context.api, subject.proposal);
    let own_ids = subject
        .user_entry()
        .map(|entry| singleton::own_ids(api, proposal, entry));
    let with_attribute = |own: OwnId<'a>| {
        let candidates = match &own.stated {
            Some(name) => vec![name.clone()],
            None => id_names::candidates(&own.parameter, &proposal.noun),
        };
        let (name, attribute) = candidates.into_iter().find_map(|name| {
            let attribute = address::find_id(attributes, &name)?.clone();
            let is_read = attribute.returned == Returned::Always;
            (is_read && attribute.presence != Presence::Required).then_some((name, attribute))
        })?;
        Some(ReadId {
            own,
            name,
            attribute,
        })
    };
    own_ids
        .into_iter()
        .flatten()
        .filter_map(with_attribute)
        .collect()
}

/// Adds the parameters to `bound`, and leaves their attributes to the server.
pub fn bind(
    ids: Vec<ReadId<'_>>,
    attributes: &mut AttributeMap,
    bound: &mut BTreeMap<String, String>,
) {
    let is_stated = ids.iter().any(|id| id.own.stated.is_some());
    for ReadId {
        own,
        name,
        mut attribute,
    } in ids
    {
        if attribute.presence != Presence::Computed {
            key_attribute::leave_to_server(&mut attribute);
        }
        if is_stated {
            // Earlier releases required an attribute that the create's path names.
            (attribute.presence, attribute.replaces) = (Presence::OptionalComputed, true);
            attribute.sent = Sent::Never;
        }
        attribute.plan = PlanRule::KeepsPriorValue;
        let because = format!(
            "the read returns it, and it fills `{{{}}}` of writes",
            own.parameter
        );
        attribute
            .reasons
            .push(infer::reason("identity.from_read", because));
        attributes.insert(name.clone(), attribute);
        bound.insert(origins::scoped(own.write, &own.parameter), name);
    }
}
