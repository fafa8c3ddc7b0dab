//! Turns constraints between the properties of one object into validators such as `ConflictsWith` and `ExactlyOneOf`,
//! and keeps those valid when attributes are renamed or removed.

use crate::infer;
use crate::model::{AttributeMap, Presence, Validator};
use crate::openapi::Relation;
use std::collections::BTreeMap;

/// Adds each relation as a validator of its first attribute.
pub fn add_all(relations: &[Relation], attributes: &mut AttributeMap) {
    let mut names = None;
    for relation in relations {
        let names = names.get_or_insert_with(|| optional_names(attributes));
        add(relation, names, attributes);
    }
}

fn add(relation: &Relation, names: &BTreeMap<String, String>, attributes: &mut AttributeMap) {
    let wires = relation.names().into_iter();
    let found: Option<Vec<String>> = wires.map(|wire| names.get(wire).cloned()).collect();
    // A relation with a required or computed attribute is skipped.
    let Some([first, others @ ..]) = found.as_deref() else {
        return;
    };
    let others = others.to_vec();
    let (validator, rule, because) = match relation {
        Relation::Requires(..) => (
            Validator::Requires(others),
            "together.requires",
            "the document requires other properties with it",
        ),
        Relation::Conflict(_) => (
            Validator::ConflictsWith(others),
            "together.conflicts",
            "the document forbids other properties with it",
        ),
        Relation::AtLeastOne(_) => (
            Validator::AtLeastOneOf(others),
            "together.at_least_one",
            "each variant of the object requires a different one of them",
        ),
        Relation::ExactlyOne(_) => (
            Validator::ExactlyOneOf(others),
            "together.exactly_one",
            "each variant of the object requires a different one of them, and exactly one variant \
             applies",
        ),
    };
    if let Some(attribute) = attributes.get_mut(first) {
        if attribute.validators.contains(&validator) {
            return;
        }
        attribute.validators.push(validator);
        attribute.reasons.push(infer::reason(rule, because));
    }
}

/// For each property, the first optional attribute without a default that sends it.
fn optional_names(attributes: &AttributeMap) -> BTreeMap<String, String> {
    let optional = [Presence::Optional, Presence::OptionalComputed];
    let mut names = BTreeMap::new();
    for (name, attribute) in attributes.iter() {
        if !optional.contains(&attribute.presence) || attribute.default.is_some() {
            continue;
        }
        names
            .entry(attribute.wire.clone())
            .or_insert_with(|| name.clone());
        // A convention may read the property from elsewhere.
        if attribute.is_conventional()
            && let [wire] = &attribute.request_path()[..]
        {
            names
                .entry(wire.to_string())
                .or_insert_with(|| name.clone());
        }
    }
    names
}

/// Renames an attribute in the relations. Without a new name, because it is dropped or required, removes it from them.
pub fn follow(attributes: &mut AttributeMap, old: &str, new: Option<&str>) {
    for attribute in attributes.values_mut() {
        attribute.validators.retain_mut(|validator| {
            let (Validator::Requires(names)
            | Validator::ConflictsWith(names)
            | Validator::AtLeastOneOf(names)
            | Validator::ExactlyOneOf(names)) = validator
            else {
                return true;
            };
            for name in names.iter_mut().filter(|name| *name == old) {
                new.unwrap_or_default().clone_into(name);
            }
            names.retain(|name| !name.is_empty());
            !names.is_empty()
        });
    }
}

/// Like [`follow`], for the validators that depend on an attribute's value. Without a new name they are removed.
pub fn follow_value(attributes: &mut AttributeMap, old: &str, new: Option<&str>) {
    for attribute in attributes.values_mut() {
        attribute
            .validators
            .retain_mut(|validator| match validator {
                Validator::OnlyWith { attribute, .. } | Validator::NeededWith { attribute, .. }
                    if attribute == old =>
                {
                    new.unwrap_or_default().clone_into(attribute);
                    new.is_some()
                }
                _ => true,
            });
    }
}

/// Whether the validator relates the presence of several attributes.
pub fn is_together(check: &Validator) -> bool {
    matches!(
        check,
        Validator::Requires(_)
            | Validator::ConflictsWith(_)
            | Validator::AtLeastOneOf(_)
            | Validator::ExactlyOneOf(_)
    )
}
