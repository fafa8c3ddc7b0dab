//! Guesses from names and descriptions which arrays are sets although they lack `uniqueItems`, such as `tags`.

use crate::infer::prose;
use crate::lexicon::ordering;
use crate::lower::field::Field;
use crate::lower::field::per_body::Shapes;
use crate::model::{Attribute, Fact, Kind, Validator};
use crate::openapi::{Api, Schema, Shape};
use std::rc::Rc;

/// Why the argument `name` is unordered, if it is.
pub fn because(api: &Api, field: &Field, name: &str, shapes: &Shapes) -> Option<&'static str> {
    let array = shapes.request().filter(|one| !one.unique_items)?;
    let Shape::Array(Some(element)) = &array.shape else {
        return None;
    };
    let element = api.schema(element);
    let has_key_elements = matches!(
        element.shape,
        Shape::String | Shape::Integer | Shape::Scalar(_)
    );
    let last = name.rsplit('_').next().unwrap_or_default();
    let because = if prose::is_unordered(&array.description) {
        return Some("its description says that the order does not matter");
    } else if ordering::MEMBERSHIPS.contains(&last)
        || has_key_elements && ordering::UNORDERED_SCALARS.contains(&last)
    {
        "servers often reorder collections of this name"
    } else if has_key_elements
        && name
            .split('_')
            .any(|word| ordering::FILTERS.contains(&word))
    {
        "its name suggests that only membership matters"
    } else if has_key_elements && field.wire.contains("/*/") {
        "it refers to other objects, which servers often reorder"
    } else if element.shape == Shape::String && element.values.len() > 1 {
        "its elements are enum values"
    } else {
        return None;
    };
    let descriptions = shapes.all().map(|one| &*one.description);
    (!seems_ordered(name, descriptions)).then_some(because)
}

/// Whether the name of an array, or one of its descriptions, suggests that its order matters.
pub fn seems_ordered<'a>(name: &str, mut descriptions: impl Iterator<Item = &'a str>) -> bool {
    let mut words = name.split('_');
    words.any(|word| ordering::ORDERED_NAMES.contains(&word))
        || descriptions.any(prose::mentions_order)
}

/// The schemas as if they forbade duplicates.
pub fn as_unique(shapes: &Shapes) -> Shapes {
    shapes.map(|array| {
        Some(Rc::new(Schema {
            unique_items: true,
            ..Schema::clone(array)
        }))
    })
}

/// Replaces the validator and the reasons that came from [`as_unique`] with the real reason.
pub fn explain(attribute: &mut Attribute, because: &str) {
    attribute.validators.retain(|one| *one != Validator::Unique);
    let reasons = &mut attribute.reasons;
    reasons.retain(|one| !one.is(Fact::Set) && !one.is(Fact::ComputedMembers));
    reasons.push(Fact::Unordered.because(because));
}

/// Undoes this inference.
pub fn keep_order(attribute: &mut Attribute) {
    if attribute.is(Fact::Unordered) {
        attribute.reasons.retain(|one| !one.is(Fact::Unordered));
        if let Kind::Set(element) = &attribute.kind {
            attribute.kind = Kind::List(element.clone());
        }
    }
}
