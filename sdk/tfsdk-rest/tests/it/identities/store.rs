//! An API with associations, aliases, nested names and asynchronous creates.

use fake_api::{FakeApi, Request, Response, Store};
use serde_json::json;

pub fn server() -> FakeApi {
    FakeApi::start(Store::shallow(), respond)
}

fn respond(store: &mut Store, request: &Request) -> Response {
    // A zone has a name as well as an id.
    let path = request.path().replace("/zones/tea.example/", "/zones/17/");
    let (parent, last) = path.rsplit_once('/').unwrap();
    let mut body = request.json();
    match request.method() {
        "PUT" if body.is_null() => body = json!({"login": last}),
        "POST" if path == "/orders" => {
            // The operation does not return the order's id.
            store.handle("POST", &path, &body);
            let operation = format!("/operations/{}", store.last_id);
            store.insert(operation.clone(), json!({"status": "Succeeded"}));
            return Response::empty(202).header("operation-location", operation);
        }
        "POST" if path.starts_with("/zones/") => body["zone"] = json!("17"),
        "GET" if parent.ends_with("/members") && store.contains_key(&path) => {
            return Response::empty(204);
        }
        "GET" if !store.contains_key(&path) && path.matches('/').count() % 2 == 1 => {
            return Response::new(200, store.list(&path).into());
        }
        _ => {}
    }
    match (request.method(), body["metadata"]["name"].as_str()) {
        ("POST", Some(name)) => store.handle("PUT", &format!("{path}/{name}"), &body).into(),
        (method, _) => store.handle(method, &path, &body).into(),
    }
}
