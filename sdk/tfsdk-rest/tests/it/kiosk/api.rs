//! The API behind the provider: keeps what it is given, and is as peculiar as real ones.

use fake_api::{FakeApi, Request, Response, Store};
use serde_json::{Value, json};

pub fn start() -> FakeApi {
    FakeApi::start(store(), respond)
}

pub fn store() -> Store {
    let mut revision = 0;
    Store::shallow().on_write(move |_, object| {
        revision += 1;
        object["revision"] = json!(revision);
    })
}

pub fn paths(api: &FakeApi) -> Vec<String> {
    api.state().keys().cloned().collect()
}

pub fn respond(store: &mut Store, request: &Request) -> Response {
    let (path, mut given) = (request.path(), request.json());
    let segments = Vec::from_iter(path.split('/').skip(1));
    match (
        request.method(),
        segments.as_slice(),
        store.get(path).cloned(),
    ) {
        ("GET", ["stands"], _) => {
            let kind = request.query("kind").map(|kind| kind.to_uppercase());
            let mut stands = Vec::from_iter(store.list(path).iter().map(without_secret));
            stands.retain(|stand| kind.as_ref().is_none_or(|kind| stand["kind"] == *kind));
            Response::new(200, json!({"stands": stands}))
        }
        ("POST", ["stands"], _) => create_stand(store, given["stand"].take()),
        ("GET", ["stands", _], Some(stand)) => {
            Response::new(200, json!({"stand": without_secret(&stand)}))
        }
        ("PATCH", ["stands", _], Some(mut stand)) => {
            for (name, value) in given["stand"].as_object().unwrap() {
                if name == "metadata" {
                    for (name, value) in value.as_object().unwrap() {
                        stand["metadata"][name] = value.clone();
                    }
                } else {
                    stand[name] = value.clone();
                }
            }
            put_stand(store, path, stand);
            Response::empty(204)
        }
        ("POST", ["stands", _, "drinks"], _) => {
            let id = 9_007_199_254_740_993 + store.next_id();
            let path = format!("{path}/{id}");
            put_drink(store, &path, given, id);
            Response::empty(201).header("location", path)
        }
        ("PUT", ["stands", _, "drinks", id], _) => {
            put_drink(store, path, given, id.parse().unwrap())
        }
        ("PUT", ["settings"], _) => {
            if given["layout"].is_null() {
                given["layout"] = json!("wide");
            }
            Response::new(200, store.handle("PUT", path, &given).1)
        }
        ("GET" | "PATCH", _, None) => {
            Response::new(404, json!({"error": "there is no such thing"}))
        }
        ("GET" | "DELETE", ..) => store.respond(request),
        _ => Response::raw(405, "Method Not Allowed"),
    }
}

fn create_stand(store: &mut Store, mut stand: Value) -> Response {
    if stand["displayName"] == "forbidden" {
        let secret = stand["secret"].as_str().unwrap_or_default();
        let error = format!("not with this name and secret {secret}");
        return Response::new(422, json!({"error": error}));
    }
    let number = store.next_id();
    let (id, segment) = match stand["displayName"] == "Plain" {
        true => ("plain".to_owned(), "plain".to_owned()),
        false => (format!("stand {number}/x"), format!("stand%20{number}%2Fx")),
    };
    stand["id"] = json!(id);
    stand["created"] = json!("once");
    if stand["mode"].is_null() {
        stand["mode"] = json!("automatic");
    }
    let stand = put_stand(store, &format!("/stands/{segment}"), stand);
    Response::new(201, json!({"stand": without_secret(&stand)}))
}

/// Changes case, sorts, and adds computed values.
fn put_stand(store: &mut Store, path: &str, mut stand: Value) -> Value {
    if let Some(kind) = stand["kind"].as_str() {
        stand["kind"] = json!(kind.to_uppercase());
    }
    for name in ["tags", "hours", "owners"] {
        if let Some(elements) = stand[name].as_array_mut() {
            elements.sort_by_key(|element| std::cmp::Reverse(element.to_string()));
        }
    }
    for name in ["rules", "steps"] {
        let Some(rules) = stand[name].as_array_mut() else {
            continue;
        };
        for rule in rules.iter_mut().filter(|rule| rule["id"].is_null()) {
            rule["id"] = json!(store.next_id());
        }
        if name == "rules" {
            rules.sort_by_key(|rule| rule["name"].to_string());
        }
    }
    if stand["address"].is_object() {
        stand["address"]["zone"] = json!("Z");
    }
    store.handle("PUT", path, &stand).1
}

fn put_drink(store: &mut Store, path: &str, mut drink: Value, id: u64) -> Response {
    drink["id"] = json!(id);
    drink.as_object_mut().unwrap().remove("size");
    store.handle("PUT", path, &drink).into()
}

fn without_secret(stand: &Value) -> Value {
    let mut stand = stand.clone();
    stand.as_object_mut().unwrap().remove("secret");
    stand
}
