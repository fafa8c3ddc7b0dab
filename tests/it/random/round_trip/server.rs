//! A server with one object, which stores what it gets. Null means that a property is absent.

use super::draw::Update;
use crate::random::sweep::patch;
use fake_api::{FakeApi, Request, Response};
use serde_json::{Value as Json, json};

/// The state is the object without its id, or null.
pub fn start(update: Update) -> FakeApi<Json> {
    FakeApi::start(Json::Null, move |stored, request| {
        let status = respond(update, stored, request);
        patch::drop_nulls(stored);
        if !matches!(status, 200 | 201) {
            return Response::empty(status);
        }
        let mut object = stored.clone();
        object["id"] = json!("7");
        Response::new(status, object)
    })
}

fn respond(update: Update, stored: &mut Json, request: &Request) -> u16 {
    match (request.method(), update) {
        ("POST", _) => {
            *stored = request.json();
            return 201;
        }
        _ if stored.is_null() => return 404,
        ("GET", _) => {}
        ("DELETE", _) => {
            *stored = Json::Null;
            return 204;
        }
        (_, Update::Put) => *stored = request.json(),
        (_, Update::Patch) => {
            for (name, value) in request.json().as_object().into_iter().flatten() {
                stored[name] = value.clone();
            }
        }
        (_, Update::MergePatch) => patch::merge(stored, &request.json()),
        (_, Update::JsonPatch) => {
            let mut patched = stored.clone();
            match patch::commands(&mut patched, &request.json()) {
                Some(()) => *stored = patched,
                None => return 422,
            }
        }
    }
    200
}
