//! The part of a draw's server that enforces the document's constraints on a whole body.

use super::draw::Draw;
use super::keys::Feature;
use super::server::Server;
use fake_api::{Request, Response};
use serde_json::json;

pub fn respond(draw: &Draw, server: &mut Server, request: &Request) -> Response {
    let body = request.json();
    let widget = body.get("widget").or(body.get("spec")).unwrap_or(&body);
    let size = widget.as_object().map_or(0, |all| all.len());
    let is_update = request.path() == format!("/widgets/{}", server.id());
    if draw.has(Feature::OneChange) && is_update && size > 1 || widget.get("remark").is_some() {
        return Response::new(400, json!({"message": "the document forbids this body"}));
    }
    let mut response = server.respond(request);
    let place = if draw.has(Feature::Unwrap) {
        "/data"
    } else {
        ""
    };
    if let Some(widget) = response.body.pointer_mut(place)
        && draw.has(Feature::Exclusive)
        && widget["note"].is_string()
    {
        widget["remark"] = widget["note"].clone();
    }
    response
}
