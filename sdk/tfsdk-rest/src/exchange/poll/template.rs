//! Takes the URLs of a declared wait's tasks from the response to a write. No IO.
//!
//! Each placeholder of a template has an `Origin`. For an object at `/projects/{project_id}/drinks/{id}`:
//!
//! | Template | Origin |
//! | --- | --- |
//! | `/projects/{project_id}/jobs/{id}` | The object for `project_id`, and the task for `id` |
//! | `/drinks/{id}/progress` | The object |
//! | `/status/{id}`, `/rollouts/{name}` | Either, since such a URL may describe the object |

use super::verdict::at;
use crate::declaration::{Sign, Wait};
use crate::value::look_up;
use crate::wire::request::{argument, path};
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::status::TASK_NOUNS;
use tfsdk_conventions::{Template, fold};

/// The written object: the template of its path, and its state.
#[derive(Clone, Copy)]
pub(super) struct Object<'a> {
    pub item: &'a str,
    pub known: &'a Value,
    /// Whether the response has arrived whole. Only then does it show that it names no task.
    pub has_whole_response: bool,
}

/// Where a placeholder takes its value from.
#[derive(Clone, Copy)]
enum Origin {
    /// The state. The response supplies only an id that a create has yet to learn.
    Object,
    /// Only the response.
    Task,
    /// The response, or else the state.
    Either,
}

/// The URLs that `wait` gives; none if the response is final. A template gives one for each value of its parameters.
pub(super) fn task_urls(
    wait: &Wait,
    header: impl Fn(&str) -> Option<String>,
    response: Option<&Json>,
    object: Object<'_>,
) -> Vec<String> {
    match wait.sign {
        Sign::Attribute(_) | Sign::Gone => Vec::new(),
        Sign::Header(name) => header(name).into_iter().collect(),
        Sign::Answer(place) => texts(response, place),
        Sign::Path(template) => {
            // A task with a `result` has an id of its own, so the object's is not that.
            let response = response
                .filter(|body| wait.result.is_empty() || !is_object(body, template, object.known));
            filled(template, response, object)
        }
    }
}

fn texts(response: Option<&Json>, place: &str) -> Vec<String> {
    let found = response.map(|json| at(json, place)).unwrap_or_default();
    let texts = found.into_iter().filter_map(Json::scalar_text);
    texts.filter(|text| !text.trim().is_empty()).collect()
}

fn filled(template: &str, response: Option<&Json>, object: Object<'_>) -> Vec<String> {
    let mut paths = vec![String::new()];
    let mut rest = template;
    while let Some((before, parameter, after)) = Template::new(rest).split_first() {
        let returned = texts(response, parameter);
        let own = Vec::from_iter(look_up(object.known, parameter).and_then(argument));
        let values = match origin((before, parameter, after), object) {
            Origin::Object if !own.is_empty() => own,
            Origin::Either if returned.is_empty() => own,
            _ => returned,
        };
        // Several parameters with `*` refer to the same elements; a single value applies to each.
        let count = paths.len().max(values.len());
        let pairs = paths.iter().cycle().zip(values.iter().cycle()).take(count);
        let several = pairs.map(|(path, value)| format!("{path}{before}{}", path::encode(value)));
        paths = several.collect();
        rest = after;
    }
    // Relative to the endpoint, not to the host.
    Vec::from_iter(paths.into_iter().map(|path| format!(".{path}{rest}")))
}

fn origin((before, parameter, after): (&str, &str, &str), object: Object<'_>) -> Origin {
    let collection = before.trim_end_matches('/').rsplit('/').next();
    let collection = collection.unwrap_or_default();
    let is_id = fold(parameter).ends_with("id");
    if path::segments(object.item).any(|own| own == collection) {
        // A response may respell a name, and what follows a version, as in `/v1/{id}/status`, may be anything.
        let is_version = collection.contains(|sign: char| sign.is_ascii_digit());
        return match is_id && after.starts_with('/') && !is_version {
            true => Origin::Object,
            false => Origin::Either,
        };
    }
    let (collection, parameter) = (fold(collection), fold(parameter));
    let is_named = TASK_NOUNS
        .iter()
        .any(|noun| collection.contains(noun) || parameter.starts_with(noun));
    let is_last = !after.contains('{');
    let may_be_of_task = is_id && !collection.contains("stat") || !object.has_whole_response;
    match is_named || is_last && may_be_of_task {
        true => Origin::Task,
        false => Origin::Either,
    }
}

/// Whether `body` has the object's value for the last parameter of `template`, and for another attribute.
fn is_object(body: &Json, template: &str, known: &Value) -> bool {
    let is_same = |name: &str| {
        let own = look_up(known, name).and_then(argument);
        own.is_some() && own == body.get(name).and_then(Json::scalar_text)
    };
    let parameters = Vec::from_iter(Template::new(template).parameters());
    let mut others = body
        .as_object()
        .into_iter()
        .flatten()
        .map(|(name, _)| name.as_str());
    parameters.last().is_some_and(|id| is_same(id))
        && others.any(|name| !parameters.contains(&name) && is_same(name))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::{operation_at, operation_in_answer, operation_in_header};

    fn of(wait: &Wait, body: &str) -> Vec<String> {
        let json = Json::parse(body).ok();
        let header =
            |name: &str| (name == "Operation-Location").then(|| "/operations/1".to_owned());
        let known = [("project_id", "a b"), ("id", "7"), ("name", "tea")];
        let known = &Value::object(known.map(|(name, text)| (name, Value::string(text))));
        task_urls(
            wait,
            header,
            json.as_ref(),
            Object {
                item: "/drinks/{id}",
                known,
                has_whole_response: json.is_some() || body.is_empty(),
            },
        )
    }

    #[test]
    fn the_state_never_identifies_a_task() {
        for (template, expected) in [
            ("/tasks/{id}", None),
            ("/requests/{id}/status", None),
            ("/drinks/{id}/jobs/{name}", None),
            ("/drinks/{id}/progress", Some("./drinks/7/progress")),
            ("/status/{id}", Some("./status/7")),
            ("/rollouts/{name}", Some("./rollouts/tea")),
        ] {
            assert_eq!(
                of(&operation_at(template), "{}"),
                expected.as_slice(),
                "{template}"
            );
        }
        let wait = operation_at("/tasks/{id}").result("target.id");
        assert_eq!(of(&wait, r#"{"id": 7, "name": "tea"}"#), [""; 0]);
        assert_eq!(of(&wait, r#"{"id": 7, "state": "queued"}"#), ["./tasks/7"]);
    }

    #[test]
    fn a_task_never_identifies_the_object() {
        let wait = operation_at("/drinks/{id}/progress");
        let task = r#"{"id": 99, "state": "queued"}"#;
        assert_eq!(of(&wait, task), ["./drinks/7/progress"]);
    }

    #[test]
    fn the_state_does_not_stand_in_for_a_broken_response() {
        let broken = r#"{"name": "rollo"#;
        assert_eq!(of(&operation_at("/rollouts/{name}"), broken), [""; 0]);
        let own = operation_at("/drinks/{id}/progress");
        assert_eq!(of(&own, broken), ["./drinks/7/progress"]);
    }

    #[test]
    fn operations_are_found_where_apis_put_them() {
        let header = operation_in_header("Operation-Location");
        assert_eq!(of(&header, ""), ["/operations/1"]);
        assert_eq!(of(&operation_in_header("Location"), ""), [""; 0]);
        let lxd = operation_in_answer("operation");
        assert_eq!(
            of(&lxd, r#"{"operation": "/1.0/operations/x"}"#),
            ["/1.0/operations/x"]
        );
        assert_eq!(of(&lxd, r#"{"operation": ""}"#), [""; 0]);
        assert_eq!(of(&lxd, "{}"), [""; 0]);
        let hetzner = operation_at("/actions/{action.id}");
        assert_eq!(of(&hetzner, r#"{"action": {"id": 7}}"#), ["./actions/7"]);
        assert_eq!(of(&hetzner, r#"{"action": null}"#), [""; 0]);
        let neon = operation_at("/projects/{project_id}/operations/{operations.*.id}");
        assert_eq!(
            of(&neon, r#"{"operations": [{"id": "x"}, {"id": "y/z"}]}"#),
            [
                "./projects/a%20b/operations/x",
                "./projects/a%20b/operations/y%2Fz"
            ]
        );
        let zoned = operation_at("/{*.zone}/{*.id}");
        assert_eq!(
            of(
                &zoned,
                r#"[{"zone": "a", "id": 1}, {"zone": "b", "id": 2}]"#
            ),
            ["./a/1", "./b/2"]
        );
        let digital_ocean = operation_in_answer("links.actions.*.href");
        assert_eq!(
            of(
                &digital_ocean,
                r#"{"links": {"actions": [{"href": "https://h/a/1"}]}}"#
            ),
            ["https://h/a/1"]
        );
    }
}
