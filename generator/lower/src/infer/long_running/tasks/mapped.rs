//! Finds which writes return the task of a mapping's `wait`. With the path `/jobs/{job.id}`, those whose response has
//! `job.id` do.

use super::Task;
use super::polls::task_in_response;
use super::schemas::{is_object, is_part_of, lacks_object};
use crate::infer::{flat, json_pointer, key};
use crate::model::{Sign, Wait};
use crate::naming::fold;
use crate::openapi::{Api, Method, Operation, Schema};
use tfsdk_conventions::{Template, id};

/// The task that the mapping describes by `wait`, if `call` returns it.
pub fn stated(api: &Api, call: &Operation, object: &Schema, wait: &Wait) -> Option<Task> {
    match &wait.sign {
        Sign::Attribute(_) | Sign::Gone => None,
        Sign::Header(name) => in_header(api, call, object, name, wait),
        Sign::Answer(property) => in_body(api, call, object, property, wait),
        Sign::Path(path) => {
            let property = Template::new(path).parameters().last()?;
            in_body(api, call, object, property, wait)
        }
    }
}

fn in_header(
    api: &Api,
    call: &Operation,
    object: &Schema,
    name: &str,
    wait: &Wait,
) -> Option<Task> {
    let is_accepted = call
        .responses
        .iter()
        .any(|response| response.status == "202");
    // `Location` is the URL of a task only beside a 202.
    if name.eq_ignore_ascii_case("location") && !is_accepted {
        return None;
    }
    let body = call.success().map(|schema| flat(api, schema));
    let has_object = body.is_some_and(|body| is_object(&body, object));
    let is_alone = is_accepted && !has_object;
    Some(Task::at(api, call, &[], wait.clone(), is_alone))
}

/// `property` has the task's id or URL, as in `job.id`.
fn in_body(
    api: &Api,
    call: &Operation,
    object: &Schema,
    property: &str,
    wait: &Wait,
) -> Option<Task> {
    let response = call.success()?;
    let steps: Vec<_> = property.trim_start_matches('/').split(['.', '/']).collect();
    let pointer = json_pointer::of(&steps).replace("/*", "/0");
    json_pointer::schema_at(api, response, &pointer)?;

    let response = flat(api, response);
    let (name, task_path) = steps.split_last()?;
    let task_path: Vec<_> = task_path.iter().map(|&step| step.to_owned()).collect();
    // The response to any write may have a plain `id`.
    let is_plain_id = task_path.is_empty() && id::KEYS.contains(&fold(name).as_str());
    if is_plain_id && !is_task_of(api, &response, object, wait) {
        return None;
    }
    let is_alone = is_plain_id || lacks_object(api, &response, object, &task_path);
    Some(Task::at(api, call, &task_path, wait.clone(), is_alone))
}

/// Whether `response` is the task that `wait` polls, and not the written object.
fn is_task_of(api: &Api, response: &Schema, object: &Schema, wait: &Wait) -> bool {
    let poll = match &wait.sign {
        Sign::Path(path) => api
            .operations
            .iter()
            .find(|read| read.method == Method::Get && key(&read.path) == key(path)),
        _ => None,
    };
    match poll.and_then(|poll| task_in_response(api, poll)) {
        Some((_, task)) => is_part_of(response, &task) && !is_part_of(&task, object),
        None => !is_object(response, object),
    }
}
