//! Merges validators. One that the document has changed is updated. One that it has added is dropped, because an
//! existing configuration may fail it.
//!
//! ```text
//! locked          inferred                     merged
//! at most 10      at most 5, at least 1        at most 5
//! ```
//!
//! A *relation* is a validator that names sibling attributes, such as `ConflictsWith`. Relations are merged for a whole
//! object at once.

use crate::compare::strictness::follows_from;
use crate::lower::schema::relations;
use crate::model::{Attribute, AttributeMap, Presence, Validator};
use std::collections::BTreeSet;
use std::mem::{Discriminant, discriminant};

/// Drops the new validators of a value that a configuration may fail although it passed the `locked` ones.
pub fn drop_new(locked: &[Validator], inferred: &mut Vec<Validator>) {
    let edited_or_removed = locked
        .iter()
        .filter(|validator| !inferred.contains(validator))
        // The document has not changed `/^a$/`: inference has come to read it as `^a$`.
        .filter(
            |validator| !matches!(validator, Validator::Pattern(text) if text.starts_with("/^")),
        );
    let changed = Vec::from_iter(edited_or_removed.map(Family::of));
    // A validator stays if it is a relation, if it is the new form of a locked one, or if the locked ones imply it.
    inferred.retain(|validator| {
        validator.is_relation()
            || changed.contains(&Family::of(validator))
            || follows_from(locked, validator)
    });
}

/// Equal for validators that may replace each other, such as `>` and `>=`.
#[derive(PartialEq)]
struct Family {
    validator: Discriminant<Validator>,
    is_for_map_keys: bool,
}

impl Family {
    fn of(validator: &Validator) -> Self {
        match validator {
            Validator::GreaterThan(_) => Self::of(&Validator::AtLeast(String::new())),
            Validator::LessThan(_) => Self::of(&Validator::AtMost(String::new())),
            Validator::Keys(inner) => Self {
                is_for_map_keys: true,
                ..Self::of(inner)
            },
            _ => Self {
                validator: discriminant(validator),
                is_for_map_keys: false,
            },
        }
    }
}

/// Drops the new relations that an existing configuration may fail. `existing` has the names in `merged` that continue a
/// locked attribute.
pub fn drop_new_relations(
    locked: &AttributeMap,
    existing: &BTreeSet<String>,
    merged: &mut AttributeMap,
) {
    let demanded = demanded_names(locked);
    for (name, attribute) in &mut *merged {
        let locked_argument = match (existing.contains(name), locked.get(name)) {
            // The mapping has renamed it, and its relations have followed.
            (true, None) => continue,
            (true, Some(locked)) if locked.presence != Presence::Computed => Some(locked),
            // No existing configuration sets it.
            _ => None,
        };
        attribute.validators.retain_mut(|validator| {
            // "One of these must be set" is safe only if existing configurations already had to set one of them.
            if let Some(group) = required_group(name, validator) {
                return group.iter().any(|member| demanded.contains(member));
            }
            locked_argument.is_none_or(|argument| narrow(validator, argument, locked, existing))
        });
    }
}

/// Removes from a relation of an existing `argument` the siblings that would invalidate a configuration. Returns
/// whether the validator stays.
fn narrow(
    validator: &mut Validator,
    argument: &Attribute,
    locked: &AttributeMap,
    existing: &BTreeSet<String>,
) -> bool {
    let kind = discriminant(validator);
    let of_same_kind = argument
        .validators
        .iter()
        .filter(|other| discriminant(*other) == kind);
    let of_same_kind = Vec::from_iter(of_same_kind);
    let was_related = |sibling: &String| {
        let mut relations = of_same_kind.iter();
        relations.any(|relation| siblings(relation).contains(sibling))
    };
    let is_new_name = |sibling: &String| !locked.contains_key(sibling);
    match validator {
        // No existing configuration sets a new attribute, so a conflict with one is harmless.
        Validator::ConflictsWith(names) => {
            names.retain(|sibling| was_related(sibling) || is_new_name(sibling));
            !names.is_empty()
        }
        // A new requirement would fail existing configurations. A sibling that the mapping has renamed is not new.
        Validator::Requires(names) => {
            let is_renamed = |sibling: &String| is_new_name(sibling) && existing.contains(sibling);
            names.retain(|sibling| was_related(sibling) || is_renamed(sibling));
            !names.is_empty()
        }
        // Any other relation stays only if the locked argument had one of its kind.
        _ => !validator.is_relation() || !of_same_kind.is_empty(),
    }
}

/// The attributes that are required, alone or as one of a group.
fn demanded_names(object: &AttributeMap) -> BTreeSet<&String> {
    let mut names = BTreeSet::new();
    for (name, attribute) in object {
        if attribute.presence == Presence::Required {
            names.insert(name);
        }
        for validator in &attribute.validators {
            names.extend(required_group(name, validator).unwrap_or_default());
        }
    }
    names
}

/// The attributes of which one must be set, if that is what this validator of the attribute `name` demands.
fn required_group<'a>(name: &'a String, validator: &'a Validator) -> Option<Vec<&'a String>> {
    let (Validator::ExactlyOneOf(names) | Validator::AtLeastOneOf(names)) = validator else {
        return None;
    };
    Some(names.iter().chain([name]).collect())
}

/// The attributes that a relation names.
fn siblings(validator: &Validator) -> &[String] {
    match validator {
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
    let validators = object.values().flat_map(|member| &member.validators);
    let missing = validators
        .flat_map(siblings)
        .filter(|name| !object.contains_key(*name));
    for name in BTreeSet::from_iter(missing.cloned()) {
        relations::follow(object, &name, None);
        relations::follow_value(object, &name, None);
    }
}
