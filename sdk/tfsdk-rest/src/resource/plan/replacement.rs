//! Removes entries from a plan's `requires_replace` where the object does not really change: the difference is in
//! computed members, in values that an import could not read, or in a value that the server has already.

use crate::convergence::{
    Against, Memory, compare, has_same_letters, is_in_import, is_proven_equal, is_respelled,
    is_unread, settles_after_create, substitutes,
};
use crate::declaration::{Attribute, Equality, Kind, Presence, Resource};
use crate::private_state::Record;
use crate::value::{at, declared, elements, pair};
use crate::wire::identity;
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};
use tfsdk::{Step, Value};

/// Configuration, prior state and plan.
type Values<'a> = [&'a Value; 3];

/// Withdraws replacements caused only by members that the API computes, or that an import could not read.
pub(super) fn drop_needless(
    resource: &Resource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    let values = [request.config, request.prior, &response.plan];
    let (gaps, objects) = (StateGaps::of(record), [&response.plan, request.prior]);
    response.requires_replace.retain(|path| {
        changes_at(resource.attributes, path.steps(), values, gaps)
            && !is_already_stored(resource, &record.memory, &path.to_string(), objects)
            && !is_first_version(resource, record, &path.to_string())
    });
}

/// Whether `address` is a version that the schema has gained for a value which the object already has.
fn is_first_version(resource: &Resource, record: &Record, address: &str) -> bool {
    let mut versions = resource.binding.versions.iter();
    versions.any(|(secret, version)| *version == address && record.untracked.contains(*secret))
}

/// Which values the state may lack although the object has them.
#[derive(Clone, Copy)]
struct StateGaps {
    /// Attributes that no response contains.
    hides_unreturned: bool,
    /// Secrets that the document lists in responses.
    hides_secrets: bool,
    /// Which members of a document the configuration states, and the order of its elements.
    is_just_imported: bool,
}

impl StateGaps {
    fn of(record: &Record) -> Self {
        Self {
            hides_unreturned: !record.created,
            hides_secrets: record.was_imported(),
            is_just_imported: record.memory.is_imported(),
        }
    }
}

/// Whether the object already has the create-only value that is planned at `address`, although the state differs.
pub(crate) fn is_already_stored(
    resource: &Resource,
    memory: &Memory,
    address: &str,
    objects: [&Value; 2],
) -> bool {
    substitutes::is_planned(resource.attributes, memory, address, objects)
        || fits_import(resource, memory, address, objects)
}

/// Whether the imported object already has what is planned at `address`. An import cannot know which part of a
/// value the configuration will state.
fn fits_import(resource: &Resource, memory: &Memory, address: &str, objects: [&Value; 2]) -> bool {
    // An import shows no element of a shared collection.
    let is_in_shared = resource.binding.owns_listed.iter().any(|name| {
        let rest = address.strip_prefix(name);
        rest.is_some_and(|rest| rest.starts_with('[')) && at(objects[1], name).is_null()
    });
    if is_in_shared {
        return memory.is_imported();
    }
    let Some(attribute) = declared(resource.attributes, address).filter(|_| memory.is_imported())
    else {
        return false;
    };
    let [plan, prior] = objects.map(|object| at(object, address));
    match attribute.kind {
        _ if resource.binding.owns_listed.contains(&address) => prior.is_null(),
        Kind::Object(members) if plan.as_object().is_some() => members.iter().all(|one| {
            let [plan, prior] = [plan, prior].map(|object| at(object, one.name));
            let inner = || format!("{address}.{}", one.name);
            plan == prior
                || one.presence == Presence::Computed
                || fits_import(resource, memory, &inner(), objects)
        }),
        _ if plan.is_null() || !plan.is_wholly_known() || identity(resource).contains(&address) => {
            false
        }
        _ => {
            let [planned, stored] =
                [plan, prior].map(|value| Value::object([(attribute.name, value.clone())]));
            let only = std::slice::from_ref(attribute);
            let compared = compare(only, &planned, &stored, Against::Plan);
            let is_same = !attribute.is_strict()
                && !attribute.sensitive
                && (is_respelled(plan, prior)
                    || is_proven_equal(&attribute.kind, plan, prior)
                    || has_same_letters(plan, prior)
                        && settles_after_create(attribute, &planned, &stored));
            attribute.returned && (is_same || compared.differences.is_empty())
        }
    }
}

/// Whether the attribute at `path` changes. Except after an import, collections are compared whole, since elements may have moved.
fn changes_at(
    attributes: &[Attribute],
    path: &[Step],
    values: Values<'_>,
    gaps: StateGaps,
) -> bool {
    let [Step::Attribute(name), rest @ ..] = path else {
        return true;
    };
    let Some(attribute) = attributes.iter().find(|one| one.name == name.as_str()) else {
        return true;
    };
    let nested = member(values, name);
    changes(attribute, nested, gaps)
        && match (&attribute.kind, nested) {
            (Kind::Object(members), [_, Value::Object(_), Value::Object(_)]) => {
                changes_at(members, rest, nested, gaps)
            }
            // Another member of the element may change, and be updated in place.
            (kind, _) if gaps.hides_secrets => element_at(rest.first(), nested)
                .is_none_or(|element| changes_at(kind.members(), &rest[1..], element, gaps)),
            _ => true,
        }
}

/// The planned element at `step`, with the prior one that it continues.
fn element_at<'a>(step: Option<&Step>, values: Values<'a>) -> Option<Values<'a>> {
    let [config, prior, plan] = values.map(elements);
    let element = match step? {
        Step::Key(key) => values.map(|map| crate::value::member(map, key)),
        Step::Index(index) if prior.len() == plan.len() => {
            let at = usize::try_from(*index).ok()?;
            let old = (*pair(plan, prior).get(at)?)?;
            [config.get(at)?, &prior[old], &plan[at]]
        }
        _ => return None,
    };
    element.iter().all(|one| !one.is_null()).then_some(element)
}

fn member<'a>(values: Values<'a>, name: &str) -> Values<'a> {
    values.map(|value| value.attribute(name).unwrap_or(&Value::Null))
}

fn changes(attribute: &Attribute, values: Values<'_>, gaps: StateGaps) -> bool {
    let [config, prior, plan] = values;
    let is_computed = config.is_null() && plan.is_unknown();
    let is_default = || plan.is_null() && attribute.server_default().as_ref() == Some(prior);
    let was_unread = gaps.hides_unreturned && prior.is_null() && is_unreadable(attribute)
        || gaps.hides_secrets && is_unread(attribute, prior, plan)
        || gaps.is_just_imported && (is_in_import(attribute, plan, prior) || is_default());
    // An import has the elements in the server's order.
    let is_unordered = matches!(
        attribute.sameness(),
        Equality::Unordered | Equality::KeyedBy(_) | Equality::MatchedBy(_)
    );
    let (old, new) = (elements(prior), elements(plan));
    let is_sortable = is_unordered && old.len() == new.len() && matches!(prior, Value::List(_));
    let sorted = (gaps.is_just_imported && is_sortable)
        .then(|| Value::list(pair(new, old).iter().flatten().map(|at| old[*at].clone())));
    let values = [config, sorted.as_ref().unwrap_or(prior), plan];
    !is_computed && !was_unread && differs(&attribute.kind, values, gaps)
}

fn is_unreadable(attribute: &Attribute) -> bool {
    !attribute.returned
        || matches!(attribute.kind, Kind::Object(members) if !members.is_empty() && members.iter().all(is_unreadable))
}

fn differs(kind: &Kind, values: Values<'_>, gaps: StateGaps) -> bool {
    match (kind, values) {
        (Kind::Object(members), [_, Value::Object(_), Value::Object(_)]) => members
            .iter()
            .any(|one| changes(one, member(values, one.name), gaps)),
        (Kind::List(element), [Value::List(config), Value::List(prior), Value::List(plan)])
            if config.len() == plan.len() && prior.len() == plan.len() =>
        {
            let mut all = config.iter().zip(prior).zip(plan);
            all.any(|((config, prior), plan)| differs(element, [config, prior, plan], gaps))
        }
        (Kind::Map(element), [Value::Map(config), Value::Map(prior), Value::Map(plan)])
            if config.keys().eq(plan.keys()) && prior.keys().eq(plan.keys()) =>
        {
            let mut all = config.values().zip(prior.values()).zip(plan.values());
            all.any(|((config, prior), plan)| differs(element, [config, prior, plan], gaps))
        }
        (_, [_, prior, plan]) => prior != plan,
    }
}
