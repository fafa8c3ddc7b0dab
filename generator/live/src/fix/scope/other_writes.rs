//! Finds the writes that the experiment may try if the model's update does not store or remove a value.
//!
//! | For the object at `/pets/{id}` | Tried |
//! | --- | --- |
//! | `PUT /pets/{id}`, `PATCH /pets/{id}/note` | Yes |
//! | `POST /pets/{id}`, `POST /pets/{id}/settings` | Yes |
//! | `POST /pets/{id}/toys`, `PUT /pets/{id}/toys/{toy}` | No, it may create another object |

use super::{actions, bulk};
use gen_input::openapi::Operation;
use gen_lower::lower::spelled;
use gen_lower::report::Analysis;
use gen_model::model::Method;

/// The last segments of a `POST` that changes an object. Any other may create something that no cleanup would find.
const SETTINGS: [&str; 8] = [
    "config",
    "configuration",
    "edit",
    "options",
    "rename",
    "settings",
    "tune",
    "update",
];

/// The writes with a body at an object's URL, or one segment below it, that may change the object.
pub(crate) fn writes_at<'a>(
    analysis: &'a Analysis,
    url: &'a str,
) -> impl Iterator<Item = &'a Operation> {
    let methods = [Method::Put, Method::Patch, Method::Post];
    let nearby = analysis.operations_from(&methods, url.trim_end_matches('/'));
    nearby.into_iter().filter(move |operation| {
        may_change_object(analysis, operation, url)
            && operation.body().is_some()
            && may_try(analysis, operation)
    })
}

fn may_change_object(analysis: &Analysis, operation: &Operation, url: &str) -> bool {
    let (method, path) = spelled(operation);
    let Some(rest) = path_below(url, &path) else {
        return false;
    };
    let is_at_url = rest.is_empty();
    if is_at_url && bulk::is_bulk(&analysis.api, operation) {
        return false;
    }
    match method {
        Method::Put | Method::Patch => !rest.contains(['/', '{']),
        Method::Post => is_at_url || SETTINGS.contains(&rest),
        Method::Get | Method::Delete => false,
    }
}

/// `note` for `/pets/{id}/note` below `/pets/{id}`, and an empty string for the URL itself.
fn path_below<'a>(url: &str, path: &'a str) -> Option<&'a str> {
    match path
        .strip_prefix(url.trim_end_matches('/'))?
        .trim_end_matches('/')
    {
        "" => Some(""),
        rest => rest.strip_prefix('/'),
    }
}

/// The `PUT` at the URL of a `PATCH`.
pub(crate) fn put_beside<'a>(
    analysis: &'a Analysis,
    method: Method,
    path: &str,
) -> Option<&'a Operation> {
    if method != Method::Patch {
        return None;
    }
    let put = (Method::Put, path.to_owned());
    let mut operations = analysis.operations_from(&[Method::Put], path).into_iter();
    operations.find(|operation| spelled(operation) == put && may_try(analysis, operation))
}

fn may_try(analysis: &Analysis, operation: &Operation) -> bool {
    !analysis.is_ignored(operation) && !actions::is_stated_action(analysis, operation)
}
