//! Finds the arrays whose order does not matter although they lack `uniqueItems`.
//!
//! | Evidence | Example | Result |
//! | --- | --- | --- |
//! | The description says so | "In any order" | A set |
//! | A guess, for strings and integers | `tags`, `policy_ids` | A list that is sent as it is written, and whose order causes no diff |
//!
//! A guess makes no set, since Terraform would sort that, and drop its duplicates.

use crate::infer::prose;
use crate::lexicon::ordering;
use crate::lower::field::Field;
use crate::lower::field::per_body::Shapes;
use crate::model::{Attribute, Equality, Fact, Kind, Validator};
use crate::openapi::{Api, Schema, Shape};
use std::rc::Rc;

/// Why an array is unordered.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Evidence {
    Described,
    Guessed(&'static str),
}

/// `None` if the order of the argument `name` may matter.
pub fn evidence(api: &Api, field: &Field, name: &str, shapes: &Shapes) -> Option<Evidence> {
    let array = shapes.request().filter(|array| !array.unique_items)?;
    let Shape::Array(Some(element)) = &array.shape else {
        return None;
    };
    if prose::is_unordered(&array.description) {
        return Some(Evidence::Described);
    }
    let element = api.schema(element);
    // Terraform shows a reordered list of objects as a change, which must then be sent.
    if !matches!(
        element.shape,
        Shape::String | Shape::Integer | Shape::Scalar(_)
    ) {
        return None;
    }
    let last = name.rsplit('_').next().unwrap_or_default();
    let because =
        if ordering::MEMBERSHIPS.contains(&last) || ordering::UNORDERED_SCALARS.contains(&last) {
            "servers often reorder collections of this name"
        } else if name
            .split('_')
            .any(|word| ordering::FILTERS.contains(&word))
        {
            "its name suggests that only membership matters"
        } else if field.wire.contains("/*/") {
            "it refers to other objects, which servers often reorder"
        } else if element.shape == Shape::String && element.values.len() > 1 {
            "its elements are enum values"
        } else {
            return None;
        };
    let descriptions = shapes.all().map(|schema| &*schema.description);
    (!seems_ordered(name, descriptions)).then_some(Evidence::Guessed(because))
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

/// Completes the attribute. A described one was lowered [`as_unique`], and loses the validator and the reasons of that.
pub fn apply(attribute: &mut Attribute, evidence: Evidence) {
    let because = match evidence {
        Evidence::Described => {
            attribute
                .validators
                .retain(|validator| *validator != Validator::Unique);
            let reasons = &mut attribute.reasons;
            reasons.retain(|reason| !reason.is(Fact::Set) && !reason.is(Fact::ComputedMembers));
            "its description says that the order does not matter"
        }
        // Elements with a format keep its equality. A write then shows the provider whether the server reorders them.
        Evidence::Guessed(because)
            if matches!(attribute.kind, Kind::List(_)) && attribute.equality == Equality::Exact =>
        {
            attribute.equality = Equality::Unordered;
            because
        }
        Evidence::Guessed(_) => return,
    };
    attribute.reasons.push(Fact::Unordered.because(because));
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
