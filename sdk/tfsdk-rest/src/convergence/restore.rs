//! Puts the values that the server filled in back into a request, so that an update does not erase them.

use super::memory::Memory;
use super::plan::stale_members;
use super::visit::{Beside, attribute_key, entry_key, visit};
use crate::declaration::{Attribute, Kind};
use crate::value::followers::{Changes, Tie};
use crate::value::{changed, elements, is_zero, member, pair, pointer};
use std::collections::BTreeSet;
use tfsdk::Value;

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
        Tie::Mention,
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
    restore(
        attributes,
        memory,
        &Beside::root(prior, stored),
        Tie::Slug,
        plan,
    );
}

/// Leaves out the values that are tied more closely than `closest` to one that `object` changes.
fn restore(
    attributes: &'static [Attribute],
    memory: &Memory,
    root: &Beside<'_>,
    closest: Tie,
    object: &mut Value,
) {
    if !memory.has_values() {
        return;
    }
    let changes = Changes::of(attributes, object, root.prior);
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
            if changes.tie_of(attribute, &filled) <= Some(closest) {
                *value = filled;
            }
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
pub(super) fn in_edited_elements(
    attribute: &Attribute,
    list: &Value,
    beside: &Beside<'_>,
) -> Vec<String> {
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
