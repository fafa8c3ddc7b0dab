//! Hides the properties that `x-sensitive` marks: with `true` on the property, or by its name in a list on the object.

use crate::infer::{self, json_pointer};
use crate::lower::field::Field;
use crate::lower::field::per_body::Shapes;
use crate::model::{Attribute, Kind};
use crate::openapi::{Api, Schema};
use crate::source::Tree;

const EXTENSION: &str = "x-sensitive";

pub fn hide(api: &Api, field: &Field, parent: &Shapes, attribute: &mut Attribute) {
    if attribute.sensitive || attribute.kind == Kind::Boolean {
        return;
    }
    // Without nested attributes, only the whole value can be hidden.
    let is_opaque = attribute.kind.object().is_none();
    let is_marked = |schema: &Schema| match schema.extensions.get(EXTENSION) {
        Some(Tree::Array(names)) => is_opaque && !names.is_empty(),
        stated => stated.and_then(Tree::as_bool) == Some(true),
    };
    let has_mark = field.schemas(api).iter().any(|schema| {
        is_marked(schema)
            || schema
                .element()
                .is_some_and(|one| is_marked(&api.schema(one)))
    });
    let is_listed_at = |place: &String| {
        let steps = json_pointer::steps(&json_pointer::normalize(place));
        parent.all().any(|object| is_listed(api, object, &steps))
    };
    if has_mark || field.sent_at.iter().chain([&field.wire]).any(is_listed_at) {
        (attribute.sensitive, attribute.example) = (true, None);
        let because = format!("`{EXTENSION}` marks it; `sensitive: false` shows it");
        attribute
            .reasons
            .push(infer::reason("sensitive.listed", because));
    }
}

/// Whether an object on the way to a property lists the next step.
fn is_listed(api: &Api, object: &Schema, steps: &[String]) -> bool {
    let Some((first, rest)) = steps.split_first() else {
        return false;
    };
    let names = object
        .extensions
        .get(EXTENSION)
        .map_or(&[][..], Tree::elements);
    let inner = object.property(first).filter(|_| !rest.is_empty());
    names.iter().any(|name| name.as_str() == Some(first))
        || inner.is_some_and(|inner| is_listed(api, &api.schema(&inner.schema), rest))
}
