//! Merges validators with those of the previous model (the lock). A validator that the document has changed is updated.
//! One that it has newly added is dropped, because an existing configuration may fail it.

use crate::compare::strictness::follows_from;
use crate::model::{AttributeMap, Presence, Validator};
use std::collections::BTreeSet;
use std::mem::{Discriminant, discriminant};

/// Drops the new value validators that a configuration valid under `locked` may fail.
pub fn keep(locked: &[Validator], inferred: &mut Vec<Validator>) {
    let changed = Vec::from_iter(
        locked
            .iter()
            .filter(|one| !inferred.contains(one))
            .map(validator_kind),
    );
    inferred.retain(|check| {
        check.is_relation()
            || changed.contains(&validator_kind(check))
            || follows_from(locked, check)
    });
}

/// Equal for validators that may replace each other, such as `>` and `>=`.
fn validator_kind(check: &Validator) -> (Discriminant<Validator>, bool) {
    match check {
        Validator::GreaterThan(_) => validator_kind(&Validator::AtLeast(String::new())),
        Validator::LessThan(_) => validator_kind(&Validator::AtMost(String::new())),
        Validator::Keys(inner) => (validator_kind(inner).0, true),
        _ => (discriminant(check), false),
    }
}

/// Drops new relations (such as `ConflictsWith`) between attributes that existed before. `old` has the names of the
/// locked attributes in `merged`.
pub fn keep_relations(locked: &AttributeMap, old: &BTreeSet<String>, merged: &mut AttributeMap) {
    let all = locked.iter();
    let groups = all.flat_map(|(name, one)| {
        one.validators
            .iter()
            .filter_map(move |check| group(name, check))
    });
    let required = locked
        .iter()
        .filter(|(_, one)| one.presence == Presence::Required);
    let always_set: BTreeSet<&String> = groups
        .flatten()
        .chain(required.map(|(name, _)| name))
        .collect();
    for (name, attribute) in &mut *merged {
        // Its relations have followed a rename in the mapping.
        if old.contains(name) && !locked.contains_key(name) {
            continue;
        }
        let before = locked.get(name).filter(|_| old.contains(name));
        let before = before.filter(|one| one.presence != Presence::Computed);
        attribute.validators.retain_mut(|check| {
            if let Some(members) = group(name, check) {
                return members.iter().any(|one| always_set.contains(one));
            }
            let Some(before) = before else { return true };
            let own = discriminant(check);
            let mut former = before
                .validators
                .iter()
                .filter(|one| discriminant(*one) == own);
            match check {
                Validator::ConflictsWith(names) | Validator::Requires(names) => {
                    let known = BTreeSet::from_iter(former.flat_map(related));
                    let is_conflict = own == discriminant(&Validator::ConflictsWith(Vec::new()));
                    names.retain(|other| {
                        known.contains(other)
                            || !locked.contains_key(other) && (is_conflict || old.contains(other))
                    });
                    !names.is_empty()
                }
                _ => !check.is_relation() || former.next().is_some(),
            }
        });
    }
}

/// The attributes of which one must be set.
fn group<'a>(name: &'a String, check: &'a Validator) -> Option<Vec<&'a String>> {
    let (Validator::ExactlyOneOf(names) | Validator::AtLeastOneOf(names)) = check else {
        return None;
    };
    Some(names.iter().chain([name]).collect())
}

fn related(check: &Validator) -> &[String] {
    match check {
        Validator::Requires(names)
        | Validator::ConflictsWith(names)
        | Validator::AtLeastOneOf(names)
        | Validator::ExactlyOneOf(names) => names,
        Validator::OnlyWith { attribute, .. } | Validator::NeededWith { attribute, .. } => {
            std::slice::from_ref(attribute)
        }
        _ => &[],
    }
}

/// Removes the attributes that the object lacks from its relations.
pub fn drop_dangling(object: &mut AttributeMap) {
    use crate::lower::schema::relations;
    let checks = object.values().flat_map(|one| &one.validators);
    let names = checks
        .flat_map(related)
        .filter(|name| !object.contains_key(*name));
    for name in BTreeSet::from_iter(names.cloned()) {
        relations::follow(object, &name, None);
        relations::follow_value(object, &name, None);
    }
}
