//! Marks optional attributes that some request requires, so that generated lifecycle tests configure them.

use super::presence;
use crate::infer::keywords::choice;
use crate::lower::field::per_body::Shapes;
use crate::model::{Attribute, AttributeMap, Fact, Kind, Literal, Validator};
use crate::openapi::{Api, Schema};
use crate::source::Tree;

/// Marks the attributes that the update requires, and those that the first of the create's merged `oneOf` variants
/// requires.
pub fn note(api: &Api, shapes: &Shapes, attributes: &mut AttributeMap) {
    if let Some(create) = &shapes.create {
        mark_first_variant(api, create, attributes);
    }
    if let Some(update) = &shapes.update {
        mark_updated(update, attributes);
    }
}

/// Marks the attributes that the update requires.
pub fn mark_updated(update: &Schema, attributes: &mut AttributeMap) {
    mark(attributes, "the update's body requires it", |attribute| {
        requires(update, attribute)
    });
}

/// Marks the attributes that the first variant requires, where the variants were merged into one object.
pub fn mark_first_variant(api: &Api, create: &Schema, attributes: &mut AttributeMap) {
    if attributes.values().any(Attribute::is_form) {
        return;
    }
    let because = Fact::NeededByVariant.wording();
    if let Some(first) = choice(create).and_then(|choice| choice.branches.first()) {
        let first = api.schema(&first.position);
        mark(attributes, because, |one| requires(&first, one));
        set_discriminator_examples(api, &first, attributes);
    } else if !attributes
        .values()
        .flat_map(|one| &one.validators)
        .any(is_choice)
    {
        let names = api.required_by_first_branch(&create.position);
        mark(attributes, because, |one| names.contains(&one.wire));
    }
}

/// Marks the attributes beside the variants that only some of the variants require.
pub fn mark_shared(api: &Api, create: &Schema, attributes: &mut AttributeMap) {
    let branches = choice(create)
        .into_iter()
        .flat_map(|choice| &choice.branches);
    let variants = Vec::from_iter(branches.map(|branch| api.schema(&branch.position)));
    mark(
        attributes,
        "a variant of the create request requires it",
        |attribute| {
            !attribute.is_form() && variants.iter().any(|variant| requires(variant, attribute))
        },
    );
}

/// Gives each string for which `variant` allows one value that value as its example.
fn set_discriminator_examples(api: &Api, variant: &Schema, attributes: &mut AttributeMap) {
    for attribute in attributes.values_mut() {
        if let Some(property) = variant.property(&attribute.wire)
            && let [Tree::String(only)] = api.schema(&property.schema).values.as_slice()
            && attribute.kind == Kind::String
            && attribute.presence.is_argument()
        {
            attribute.example = Some(Literal::String(only.to_string()));
        }
    }
}

fn is_choice(validator: &Validator) -> bool {
    matches!(
        validator,
        Validator::AtLeastOneOf(_) | Validator::ExactlyOneOf(_)
    )
}

fn requires(schema: &Schema, attribute: &Attribute) -> bool {
    schema
        .property(&attribute.request_property())
        .is_some_and(|property| property.required)
}

fn mark(attributes: &mut AttributeMap, because: &str, is_required: impl Fn(&Attribute) -> bool) {
    for attribute in attributes.values_mut() {
        if presence::is_optional(attribute.presence)
            && attribute.default.is_none()
            && is_required(attribute)
            && !attribute.is(Fact::Needed)
        {
            attribute.reasons.push(Fact::Needed.because(because));
        }
    }
}
