//! Decides which requests turn the server's set of scalars into the planned one, and in which order. No IO.
//!
//! ```text
//! server: ann, bob    plan: Ann, cy    requests: remove ann, add Ann, add cy, remove bob
//! ```

use super::Edit;
use crate::convergence::{findings, is_proven_equal, is_respelled};
use crate::declaration::{Attribute, Kind};
use crate::value::identifying;
use std::collections::BTreeSet;
use tfsdk::Value;

/// The requests that turn `stored` into `planned`, removing only `removable` elements. Additions come first, because
/// APIs refuse to remove the last owner. But `Bob` is removed before `bob` is added, or a server that ignores case
/// would lose both.
pub(super) fn edits_between(
    attribute: &Attribute,
    stored: &[Value],
    planned: &[Value],
    removable: &[Value],
) -> Vec<(Edit, Value)> {
    let added = difference(attribute, planned, stored);
    let unwanted = difference(attribute, stored, planned);
    let removed = intersection(attribute, &unwanted, removable);
    let is_readded = |old: &Value| added.iter().any(|new| is_respelled(old, new));
    let (early, late): (Vec<_>, Vec<_>) = removed.into_iter().partition(is_readded);

    let mut edits = Vec::from_iter(early.into_iter().map(|element| (Edit::Remove, element)));
    edits.extend(added.into_iter().map(|element| (Edit::Add, element)));
    edits.extend(late.into_iter().map(|element| (Edit::Remove, element)));
    edits
}

/// The elements that were `read`, in the spelling of the prior state: `Alice` if the server has stored that as `alice`.
pub(super) fn in_prior_spelling(
    attribute: &Attribute,
    prior: &[Value],
    planned: &[Value],
    read: &[Value],
    may_be_own: impl Fn(&Value) -> bool,
) -> Vec<Value> {
    let not_read = difference(attribute, prior, read);
    let spelling = |stored: &Value| {
        // A strict attribute accepts no other spelling, and a spelling that Terraform has itself needs no change.
        if attribute.is_strict() || prior.contains(stored) || planned.contains(stored) {
            return stored.clone();
        }
        let original = not_read.iter().find(|old| is_respelled(old, stored));
        original
            .filter(|_| may_be_own(stored))
            .unwrap_or(stored)
            .clone()
    };
    read.iter().map(spelling).collect()
}

/// Whether `stored` has the `added` element. With `equal: similar`, it may be one that resembles it, and that the set
/// lacked `before`.
pub(super) fn shows_addition(
    attribute: &Attribute,
    added: &Value,
    before: &[Value],
    stored: &[Value],
) -> bool {
    let is_similar = |element: &Value| {
        let texts = added.as_str().zip(element.as_str());
        attribute.may_be_similar()
            && !before.contains(element)
            && texts.is_some_and(|(sent, stored)| findings::is_similar(sent, stored))
    };
    stored.iter().any(|element| {
        key_of(attribute, element) == key_of(attribute, added)
            || is_proven_equal(&Kind::String, element, added)
            || is_respelled(element, added)
            || is_similar(element)
    })
}

/// The elements of `all` that `others` has, by the attribute's equality.
pub(super) fn intersection(attribute: &Attribute, all: &[Value], others: &[Value]) -> Vec<Value> {
    let keys = keys_of(attribute, others);
    let common = all
        .iter()
        .filter(|element| keys.contains(&key_of(attribute, element)));
    common.cloned().collect()
}

/// The elements of `all` that `others` lacks, by the attribute's equality.
fn difference(attribute: &Attribute, all: &[Value], others: &[Value]) -> Vec<Value> {
    let keys = keys_of(attribute, others);
    let rest = all
        .iter()
        .filter(|element| !keys.contains(&key_of(attribute, element)));
    rest.cloned().collect()
}

fn keys_of(attribute: &Attribute, all: &[Value]) -> BTreeSet<Value> {
    all.iter()
        .map(|element| key_of(attribute, element))
        .collect()
}

fn key_of(attribute: &Attribute, element: &Value) -> Value {
    match attribute.kind {
        Kind::Set(kind) | Kind::List(kind) => identifying(attribute, kind, element),
        _ => element.clone(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::{STRING, set};
    use proptest::collection::btree_set;
    use proptest::prelude::*;

    #[test]
    fn a_respelled_member_is_removed_before_it_is_added() {
        let [stored, planned] = [["ann", "bob"], ["Ann", "cy"]].map(|all| all.map(Value::string));
        let edits = edits_between(&set("users", &STRING), &stored, &planned, &stored);
        let edits = Vec::from_iter(
            edits
                .iter()
                .map(|(edit, one)| (*edit, one.as_str().unwrap())),
        );
        let wanted = [
            (Edit::Remove, "ann"),
            (Edit::Add, "Ann"),
            (Edit::Add, "cy"),
            (Edit::Remove, "bob"),
        ];
        assert_eq!(edits, wanted);
    }

    proptest! {
        #[test]
        fn edits_reach_the_plan_and_spare_foreign_elements(
            stored in btree_set("[a-f]", 0..6),
            planned in btree_set("[a-f]", 0..6),
            removable in btree_set("[a-f]", 0..6),
        ) {
            let values = [&stored, &planned, &removable]
                .map(|all| all.iter().map(Value::string).collect::<Vec<_>>());
            let mut server = stored.clone();
            let edits = edits_between(&set("users", &STRING), &values[0], &values[1], &values[2]);
            for (edit, element) in edits {
                let name = element.as_str().unwrap();
                let has_effect = match edit {
                    Edit::Add => server.insert(name.to_owned()),
                    Edit::Remove => server.remove(name),
                };
                prop_assert!(has_effect);
            }
            prop_assert_eq!(server, &planned | &(&stored - &removable));
        }
    }
}
