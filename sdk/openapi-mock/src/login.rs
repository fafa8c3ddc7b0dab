//! Gives the responses to a login their tokens. The document's `x-mock-logins` has them by operation:
//!
//! | Entry | The response |
//! | --- | --- |
//! | A place: a JSON Pointer or `header:NAME` | Has a token there, unless the document excludes it |
//! | A list of outputs, such as `{"from": "cookie:sid", "pattern": "…"}` | Is a success with each, even if the document lacks the operation |

use crate::document::Index;
use crate::request::Request;
use crate::respond::Reply;
use crate::route::Route;
use crate::schema::members;
use crate::{pointer, sample};
use serde_json::{Value, json};

pub const TOKEN: &str = "mock-token";

/// The response to a request of a login that the document lacks.
pub fn undocumented(document: &Index, method: &str, path: &str) -> Option<Reply> {
    Some(with_outputs(
        Reply::new(200, None),
        entry(document, method, path)?,
    ))
}

fn entry<'a>(document: &'a Index, method: &str, path: &str) -> Option<&'a Value> {
    let (_, entry) = members(&document.root["x-mock-logins"]).find(|(name, _)| {
        let route = Route::of_name(name);
        route.is_some_and(|route| route.method == method && route.capture(path).is_some())
    })?;
    Some(entry)
}

pub fn add_token(request: &Request, reply: Reply) -> Reply {
    let (method, path) = (request.head.method.as_str(), request.relative_path());
    match entry(request.document, method, path).unwrap_or(&Value::Null) {
        Value::String(place) if reply.status < 300 => add_at(request, reply, place),
        outputs @ Value::Array(_) if reply.status < 300 => with_outputs(reply, outputs),
        // The mock stores no session that a later step could read or delete.
        outputs @ Value::Array(_) => with_outputs(Reply::new(200, None), outputs),
        _ => reply,
    }
}

fn with_outputs(mut reply: Reply, outputs: &Value) -> Reply {
    let Some(outputs) = outputs.as_array() else {
        return add_output(reply, outputs.as_str().unwrap_or_default(), TOKEN);
    };
    let mut whole_body = Vec::new();
    for output in outputs {
        let pattern = output["pattern"].as_str().and_then(sample::with_groups);
        let value = pattern.unwrap_or_else(|| TOKEN.to_owned());
        match output["from"].as_str().unwrap_or_default() {
            "" => whole_body.push(value),
            place => reply = add_output(reply, place, &value),
        }
    }
    if !whole_body.is_empty() {
        (reply.status, reply.body) = (200, whole_body.join("\n"));
        reply = reply.with("content-type", "text/plain");
    }
    reply
}

fn add_output(mut reply: Reply, place: &str, value: &str) -> Reply {
    if let Some(name) = place.strip_prefix("header:") {
        return reply.with(name, value);
    }
    if let Some(name) = place.strip_prefix("cookie:") {
        let name = name.replace('*', "session");
        if let Ok(cookie) = format!("{name}={value}; Path=/").into_bytes().try_into() {
            reply.headers.append("set-cookie", cookie);
        }
        return reply;
    }
    let mut body = serde_json::from_str(&reply.body).unwrap_or(Value::Null);
    pointer::set(&mut body, place, json!(value));
    if reply.status == 204 {
        reply.status = 200;
    }
    reply.body = body.to_string();
    reply.with("content-type", "application/json")
}

/// Adds the token unless the response has one, or the document excludes it.
fn add_at(request: &Request, reply: Reply, place: &str) -> Reply {
    let document = request.document;
    let is_missing = match place.strip_prefix("header:") {
        Some(header) => request.may_send_header(header, true),
        None => {
            let schema = document.body(request.route.success(true).1);
            let body = serde_json::from_str(&reply.body);
            pointer::schema_at(&schema, document.inside_envelope(place)).is_some()
                && body.is_ok_and(|body| pointer::get_set(&body, place).is_none())
        }
    };
    match is_missing {
        true => add_output(reply, place, TOKEN),
        false => reply,
    }
}
