//! Fills in the missing ids of a new object's state (`known`) from its finished tasks. A task's
//! *result* is the value at the wait's `result` path in its last response. For `/stands/{stand}/drinks/{id}`:
//!
//! | Result of the task | Gives |
//! | --- | --- |
//! | `7` | `id` |
//! | `"/stands/north/drinks/7"` | `stand` and `id` |
//! | `{"id": 7, "name": "Tea"}` | The ids that the object has |

use crate::declaration::Resource;
use crate::exchange::Exchange;
use crate::exchange::poll::Finished;
use crate::resource::identity;
use crate::resource::identity::evidence::{self, Source, WHOLE_BODY};
use crate::resource::lookup::candidates;
use crate::value::{declared, fill, from_text, look_up, put, put_into};
use crate::wire::request::parameter_attribute;
use crate::wire::{self, location, response};
use tfsdk::Value;
use tfsdk::value::json::Json;

pub(crate) fn take_ids(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &mut Value,
    results: &[Json],
) {
    for result in results {
        if let Some(id) = result.scalar_text().filter(|text| is_plain_id(text)) {
            take_plain_id(declaration, known, &id);
        } else if let Some(url) = result.as_str() {
            take_from_url(declaration, known, url);
        } else {
            take_from_object(declaration, exchange, known, result);
        }
    }
}

/// Like `take_ids`. If an id is still missing, reads the object by each value in the tasks that may be the id.
pub(super) async fn take_or_guess_ids(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &mut Value,
    finished: &Finished,
) {
    take_ids(declaration, exchange, known, &finished.results);
    if identity::is_complete(declaration, known) {
        return;
    }
    // `evidence` collects candidates for the id. There is none if no path parameter identifies the object.
    let Some(mut evidence) = evidence::evidence(declaration) else {
        return;
    };
    // These values are only hints, because they may belong to something else, as the id of the task does.
    for task in &finished.bodies {
        evidence.add_body(task, WHOLE_BODY, Source::Hint);
    }
    // The state has the configured values, which the right object must have too.
    let expected = &*known;
    if let Some(found) =
        candidates::first_confirmed(declaration, exchange, &evidence, known, expected).await
    {
        *known = found.state;
    }
}

fn take_plain_id(declaration: &'static Resource, known: &mut Value, id: &str) {
    let attributes = declaration.attributes;
    if let Some(name) = identity::own_id(declaration)
        && is_missing(known, name)
        && let Some(attribute) = declared(attributes, name)
    {
        put_into(attributes, known, name, from_text(&attribute.kind, id));
    }
}

fn take_from_url(declaration: &'static Resource, known: &mut Value, url: &str) {
    let (binding, attributes) = (declaration.binding, declaration.attributes);
    let Some(item) = binding.read.as_ref().or(binding.delete.as_ref()) else {
        return;
    };
    for (parameter, text) in location::parameters(item.path, url) {
        let name = parameter_attribute(&parameter, attributes, binding.path_parameters);
        if let Some(attribute) = attributes
            .iter()
            .find(|attribute| Some(attribute.name) == name)
            && is_missing(known, attribute.name)
        {
            put(known, attribute.name, from_text(&attribute.kind, &text));
        }
    }
}

fn take_from_object(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &mut Value,
    result: &Json,
) {
    // Hooks and expressions convert the result as they would a read. It need not be the object that they expect, so it
    // is used as it is if they fail.
    let transformed = exchange.after_hooks(result).ok().flatten();
    let json = transformed.as_ref().unwrap_or(result);
    let root_pointer = "";
    let object = response::decode(declaration.attributes, json, root_pointer).value;
    let identity = wire::identity(declaration);
    // `fill` only replaces nulls, so unknown ids become null first.
    for name in &identity {
        if is_missing(known, name) {
            put(known, name, Value::Null);
        }
    }
    fill(known, &identity, &object);
}

/// Whether the result of a task is an id, and no URL or message.
fn is_plain_id(text: &str) -> bool {
    let is_flag = matches!(text, "" | "true" | "false");
    !is_flag && !text.contains(|character: char| character == '/' || character.is_whitespace())
}

fn is_missing(known: &Value, name: &str) -> bool {
    look_up(known, name).is_none_or(|value| value.is_null() || value.is_unknown())
}
