//! Recognises and judges a task that a 202 response links to although no wait is declared. No IO.

use super::judge::{Verdict, at};
use crate::declaration::{Attribute, Wait, operation_in_header};
use crate::wire::location;
use crate::wire::response::decode;
use tfsdk::value::json::Json;
use tfsdk_conventions::status::{TASK_COLLECTIONS, is_failed, is_pending};

/// The built-in wait for such a task.
pub(crate) static TASK: Wait = operation_in_header("Location");

/// The URL of the task, in `Location` or the body. One that matches `item`, the object's own path, does not count,
/// nor does a property for which `is_reference` holds, given its name and URL.
pub(crate) fn task_url(
    location: Option<String>,
    body: Option<&Json>,
    item: &str,
    is_reference: impl Fn(&str, &str) -> bool,
) -> Option<String> {
    let members = body.and_then(Json::as_object).into_iter().flatten();
    let named = members.filter(|(name, _)| {
        let name = name.to_lowercase();
        matches!(name.as_str(), "href" | "location" | "self")
            || TASK_COLLECTIONS.iter().any(|word| name.starts_with(word))
    });
    let urls = named.filter_map(|(name, value)| {
        let link = value.get("href").or(value.get("url"));
        let url = link.unwrap_or(value).as_str();
        url.filter(|url| !is_reference(name, url))
    });
    let is_of_tasks = |segment: &str| {
        let names = |word: &&str| segment == *word || segment.trim_end_matches('s').ends_with(word);
        !item.split('/').any(|own| own == segment) && TASK_COLLECTIONS.iter().any(names)
    };
    let mut urls = location.into_iter().chain(urls.map(str::to_owned));
    urls.find(|url| {
        let mut segments = url.trim_end_matches('/').rsplit('/').skip(1).take(2);
        (url.starts_with('/') || url.starts_with("http"))
            && segments.any(is_of_tasks)
            && (!location::has_fixed_segment(item) || location::parameters(item, url).is_empty())
    })
}

/// Whether `body` has every attribute of the object, its status among them.
pub(crate) fn is_object(attributes: &'static [Attribute], body: &Json) -> bool {
    let is_status = |one: &Attribute| matches!(one.name, "status" | "state");
    attributes.iter().any(is_status) && decode(attributes, body, "").lacks.is_empty()
}

/// Judges a poll of the task. An unknown status counts as done, so that the wait cannot last forever.
pub(crate) fn judge(status: u16, body: Option<&Json>) -> Verdict {
    let text = |places: &[&str]| {
        let body = body?;
        let found = places.iter().flat_map(|place| at(body, place));
        let mut texts = found.filter_map(Json::as_str);
        texts.find(|text| !text.is_empty()).map(str::to_owned)
    };
    let state = text(&[
        "status",
        "state",
        "data.status",
        "task.status",
        "job.status",
    ])
    .unwrap_or_default();
    if is_failed(&state) {
        let message = text(&["error.message", "error.description", "error", "message"]);
        Verdict::Failed(state, message)
    } else if is_pending(&state) {
        Verdict::Pending(state)
    } else if status == 202 {
        Verdict::Pending("202 Accepted".to_owned())
    } else {
        Verdict::Done
    }
}
