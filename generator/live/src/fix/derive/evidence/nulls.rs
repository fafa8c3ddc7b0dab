//! Finds out whether null is a state of its own for an argument, as `uses: null` is for "no limit".
//!
//! Terraform does not distinguish `uses = null` from an omitted argument. So with `default: 1`, no configuration
//! describes such an object, and the first apply after its import gives it a limit.

use crate::body;
use crate::fix::derive::Facts;
use crate::table::trace::select;
use crate::table::{Removal, Write};
use gen_input::openapi::{Api, Schema, Shape};
use gen_model::model::{Attribute, Kind, Presence};
use serde_json::Value as Json;
use std::rc::Rc;

/// Why a `default` with this value would leave null without a configuration. `attribute` is as it was without the line.
pub fn lost_null(
    facts: &Facts,
    path: &str,
    attribute: &Attribute,
    default: &Json,
) -> Option<&'static str> {
    if default.is_null() || is_two_valued(attribute) {
        return None;
    }
    if stores_null(facts, path) {
        return Some("the server stores null for it");
    }
    // Where no request can set null, that is only how reads spell an empty string or collection.
    if is_empty_text_or_collection(default) {
        return None;
    }
    if facts.table.reads().any(|read| has_null(facts, path, read)) {
        return Some("a read has null for it");
    }
    (is_nullable_in_reads(facts, path) == Some(true)).then_some("the document makes it nullable")
}

/// Whether it is a boolean for which the provider plans `true` or `false` in any case.
pub fn is_two_valued(attribute: &Attribute) -> bool {
    attribute.kind == Kind::Boolean && attribute.presence != Presence::Optional
}

/// Whether an update without a value has changed the argument's property to null.
pub fn stores_null(facts: &Facts, path: &str) -> bool {
    let Some(argument) = facts.table.arguments.get(path) else {
        return false;
    };
    let removals = [Removal::Plain, Removal::Null];
    let writes = removals
        .iter()
        .filter_map(|removal| argument.removals.get(removal));
    let keys = facts.test_plan.wire_keys(path);
    writes
        .chain(&argument.null)
        .filter_map(Write::reads)
        .any(|(before, after)| {
            has_null(facts, path, after) && !select(facts.object(before), &keys).is_null()
        })
}

fn is_empty_text_or_collection(value: &Json) -> bool {
    // A JSON argument has its object as text.
    *value == "{}" || (body::is_empty(value) && !value.is_boolean() && !value.is_number())
}

/// Whether the read has an explicit null for the argument. Many servers omit a property that is 0 or false.
fn has_null(facts: &Facts, path: &str, read: &Json) -> bool {
    let keys = facts.test_plan.wire_keys(path);
    let parent_depth = facts.test_plan.parent_keys(path).len();
    let mut value = Some(facts.object(read));
    for (depth, key) in keys.iter().enumerate() {
        value = value.and_then(|object| first_element(object).get(key));
        if value.is_some_and(Json::is_null) {
            return depth >= parent_depth;
        }
    }
    false
}

fn first_element(value: &Json) -> &Json {
    value.get(0).unwrap_or(value)
}

/// `None` if the read's response does not document the property.
fn is_nullable_in_reads(facts: &Facts, path: &str) -> Option<bool> {
    let (api, read) = (
        &facts.analysis.api,
        facts.resource.operations.read.as_ref()?,
    );
    let response = facts.analysis.documented(read)?.answer()?;
    let mut schema = api.schema(response.schema.as_ref()?);
    // The document may lack the envelope.
    for key in body::as_pointer(&read.unwraps).split('/') {
        schema = property(api, &schema, key).unwrap_or(schema);
    }
    for key in facts.test_plan.wire_keys(path) {
        schema = property(api, &schema, &key)?;
    }
    Some(schema.nullable)
}

/// The schema of a property of an object, or of the objects in an array.
fn property(api: &Api, schema: &Schema, name: &str) -> Option<Rc<Schema>> {
    match &schema.shape {
        Shape::Array(Some(element)) => {
            let element = api.schema(element);
            Some(api.schema(&element.property(name)?.schema))
        }
        _ => Some(api.schema(&schema.property(name)?.schema)),
    }
}
