//! Applies the memory: to responses, so that they read as configured, and to requests, so that they erase nothing.

use super::learn::is_ordered;
use super::memory::{Fact, Memory};
use super::plan::stale_members;
use super::visit::{Beside, attribute_key, entry_key, visit};
use crate::declaration::{Attribute, Equality, Kind};
use crate::value::{
    View, changed, collection, elements, equal, is_zero, member, pair, pointer, unpaired,
};
use std::collections::BTreeSet;
use tfsdk::Value;

/// Replaces each value that the server stores in its own way by the one that was sent.
pub(crate) fn recall(
    attributes: &'static [Attribute],
    memory: &Memory,
    state: &Value,
    stored: &mut Value,
) {
    if memory.covers("/") {
        object(attributes, memory, "", state, stored);
    }
}

fn object(
    attributes: &'static [Attribute],
    memory: &Memory,
    key: &str,
    state: &Value,
    stored: &mut Value,
) {
    for attribute in attributes.iter().filter(|one| one.is_argument()) {
        if let Some(own) = stored
            .as_object_mut()
            .and_then(|all| all.get_mut(attribute.name))
        {
            let key = attribute_key(key, attribute);
            value(
                (attribute, &attribute.kind),
                memory,
                &key,
                member(state, attribute.name),
                own,
            );
        }
    }
}

fn value(
    (attribute, kind): (&Attribute, &Kind),
    memory: &Memory,
    key: &str,
    state: &Value,
    stored: &mut Value,
) {
    if !memory.covers(key) {
        return;
    }
    if let Some(sent) = memory.sent(key, kind, [state, stored]) {
        *stored = sent;
        return;
    }
    let ignores_order = !is_ordered(attribute, kind) || memory.has(key, Fact::Unordered);
    match (kind, &mut *stored) {
        (Kind::Object(members), stored) => object(members, memory, key, state, stored),
        (Kind::Map(element), Value::Map(entries)) => {
            let known = state.as_map().into_iter().flatten();
            let names: BTreeSet<_> = known
                .chain(&*entries)
                .map(|(name, _)| name.clone())
                .collect();
            for name in names {
                let found = entries.remove(&name);
                let was_null = found.as_ref().is_some_and(Value::is_null);
                let mut entry = found.unwrap_or_default();
                value(
                    (attribute, element),
                    memory,
                    &entry_key(key, &name),
                    member(state, &name),
                    &mut entry,
                );
                if was_null || !entry.is_null() {
                    entries.insert(name, entry);
                }
            }
        }
        (
            Kind::List(Kind::Object(members)) | Kind::Set(Kind::Object(members)),
            Value::List(all) | Value::Set(all),
        ) => {
            let partners = pair(elements(state), all);
            for (position, (known, partner)) in elements(state).iter().zip(&partners).enumerate() {
                if let Some(at) = partner {
                    object(
                        members,
                        memory,
                        &format!("{key}/{position}"),
                        known,
                        &mut all[*at],
                    );
                }
            }
            let select = |order: &[usize]| {
                collection(kind, order.iter().map(|at| all[*at].clone()).collect())
            };
            let added = unpaired(&partners, all.len());
            let mut order: Vec<usize> = partners.into_iter().flatten().collect();
            if memory
                .sent(&format!("{key}/-"), kind, [&Value::Null, &select(&added)])
                .is_none()
            {
                order.extend(added);
            }
            if !ignores_order {
                order.sort_unstable();
            }
            *stored = select(&order);
        }
        (Kind::List(_), stored)
            if ignores_order && equal(kind, Equality::Unordered, state, stored, View::Whole) =>
        {
            *stored = state.clone();
        }
        _ => {}
    }
}

/// Puts the values that the server filled in back into `object`, a plan or the prior state itself.
/// A body that replaces the object would otherwise erase them.
pub(crate) fn restore_filled(
    attributes: &'static [Attribute],
    memory: &Memory,
    prior: &Value,
    object: &mut Value,
) {
    restore(
        attributes,
        memory,
        &Beside::root(prior, &Value::Null),
        object,
    );
}

/// The same for those that `stored` has lost.
pub(crate) fn restore_blanked(
    attributes: &'static [Attribute],
    memory: &Memory,
    [prior, stored]: [&Value; 2],
    plan: &mut Value,
) {
    restore(attributes, memory, &Beside::root(prior, stored), plan);
}

fn restore(
    attributes: &'static [Attribute],
    memory: &Memory,
    root: &Beside<'_>,
    object: &mut Value,
) {
    let mut stale = BTreeSet::new();
    visit(attributes, object, root, &mut |attribute, value, beside| {
        if !memory.covers(&beside.key) || stale.contains(&beside.key) {
            return false;
        }
        let lost = |key: &str, kind: &Kind, [planned, prior, stored]: [&Value; 3]| {
            let filled = memory.filled(key, kind).filter(|filled| !is_zero(filled));
            filled.filter(|_| planned.is_null() && prior.is_null() && is_zero(stored))
        };
        if let Some(filled) = lost(
            &beside.key,
            &attribute.kind,
            [value, beside.prior, beside.other],
        ) {
            *value = filled;
            return false;
        }
        if let Kind::Map(element) = attribute.kind {
            for name in memory
                .children(&beside.key)
                .into_iter()
                .map(pointer::unescape)
            {
                let entries = [&*value, beside.prior, beside.other].map(|map| member(map, &name));
                match (
                    lost(&entry_key(&beside.key, &name), element, entries),
                    &mut *value,
                ) {
                    (Some(filled), Value::Map(entries)) => drop(entries.insert(name, filled)),
                    (Some(filled), Value::Null) => *value = Value::map([(name, filled)]),
                    _ => {}
                }
            }
        }
        stale.extend(in_edited_elements(attribute, value, beside));
        stale.extend(
            stale_members(attribute, value, beside.prior)
                .map(|one| attribute_key(&beside.key, one)),
        );
        true
    });
}

/// The keys of the members of edited elements. The server fills those in again, to fit the edit.
fn in_edited_elements(attribute: &Attribute, list: &Value, beside: &Beside<'_>) -> Vec<String> {
    let (Kind::List(Kind::Object(members)) | Kind::Set(Kind::Object(members))) = attribute.kind
    else {
        return Vec::new();
    };
    let (planned, priors) = (elements(list), elements(beside.prior));
    let edited = planned
        .iter()
        .zip(pair(planned, priors))
        .filter_map(|(element, partner)| {
            let prior = &priors[partner?];
            partner.filter(|_| {
                members
                    .iter()
                    .any(|one| changed(one, member(element, one.name), member(prior, one.name)))
            })
        });
    edited
        .flat_map(|at| {
            members
                .iter()
                .map(move |one| attribute_key(&format!("{}/{at}", beside.key), one))
        })
        .collect()
}
