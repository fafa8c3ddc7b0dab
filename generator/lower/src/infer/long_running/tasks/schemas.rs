//! Tells a task from the written object by the names of their properties.

use crate::infer::flat;
use crate::naming::fold;
use crate::openapi::{Api, Schema};
use tfsdk_conventions::id;
use tfsdk_conventions::status::TASK_NOUNS;

/// The property that identifies a task: `task_id`, else `id`, else `name`.
pub fn id_of(task: &Schema) -> Option<&str> {
    let names = || {
        task.properties()
            .iter()
            .map(|property| property.name.as_str())
    };
    names()
        .find(|name| task_noun_in(name).is_some())
        .or_else(|| names().find(|name| is_id(name)))
        .or_else(|| names().find(|name| fold(name) == "name"))
}

fn is_id(name: &str) -> bool {
    id::ASSIGNED.contains(&fold(name).as_str())
}

/// `job` for `jobId`.
pub fn task_noun_in(id: &str) -> Option<&'static str> {
    let id = fold(id);
    TASK_NOUNS.iter().copied().find(|noun| {
        id.strip_prefix(noun)
            .is_some_and(|rest| id::ASSIGNED.contains(&rest))
    })
}

/// Whether `whole` has every property of `part`.
pub fn is_part_of(part: &Schema, whole: &Schema) -> bool {
    let mut properties = part.properties().iter();
    properties.all(|property| whole.property(&property.name).is_some())
}

/// Whether most properties of `response` are those of the object.
pub fn is_object(response: &Schema, object: &Schema) -> bool {
    let all = response.properties();
    let shared = all
        .iter()
        .filter(|property| object.property(&property.name).is_some());
    2 * shared.count() > all.len()
}

/// Whether a response has neither the object nor its id beside the task at `task_path`. `{"job": {…}}` lacks it, while
/// `{"job": {…}, "id": 3}` and `{"job": {…}, "server": {…}}` do not.
pub fn lacks_object(api: &Api, response: &Schema, object: &Schema, task_path: &[String]) -> bool {
    for property in response.properties() {
        let mut schema = flat(api, &property.schema);
        if let Some(element) = schema.element() {
            schema = flat(api, element);
        }
        let has_object = match task_path {
            [name, rest @ ..] if *name == property.name => {
                let is_task = rest.iter().all(|step| step == "*");
                !is_task && !lacks_object(api, &schema, object, rest)
            }
            _ => is_id(&property.name) || is_object(&schema, object),
        };
        if has_object {
            return false;
        }
    }
    !is_object(response, object)
}
