//! Gives the response to a login its token. The document's `x-mock-logins` has the place by operation: a JSON Pointer, or
//! `header:NAME`.

use crate::pointer;
use crate::request::Request;
use crate::respond::Reply;
use serde_json::{Value, json};

pub const TOKEN: &str = "mock-token";

/// Adds the token unless the response has one, or the document excludes it.
pub fn add_token(request: &Request, mut reply: Reply) -> Reply {
    let document = request.document;
    let place = document.root["x-mock-logins"][request.route.name()].as_str();
    let Some(place) = place.filter(|_| reply.status < 300) else {
        return reply;
    };
    if let Some(header) = place.strip_prefix("header:") {
        return match request.may_send_header(header, true) {
            true => reply.with(header, TOKEN),
            false => reply,
        };
    }
    let schema = document.body(request.route.success(true).1);
    if pointer::schema_at(&schema, document.inside_envelope(place)).is_some()
        && let Ok(mut body) = serde_json::from_str(&reply.body)
        && pointer::get_set(&body, place).is_none()
    {
        pointer::set(&mut body, place, json!(TOKEN));
        reply.body = Value::to_string(&body);
    }
    reply
}
