//! Draws SCIM patches, update masks in the body and full updates, each with write-only twins, a list as a map, `members`
//! and unknown values.
//!
//! A controller adds a finalizer to each widget. A full update that omits `expires` gives it a default. Some creates
//! return no body, so that only the list shows the new widget.

use super::document::{body, no_content, object, path_item, text};
use super::{Dice, in_parallel, number, patch};
use crate::runtime::convergence::api::{Api, Response, Store, api, document};
use serde_json::{Value as Json, json};
use tfsdk_testing::{Action, unknown};

const THEIRS: &str = "acme.example/cleanup";
const SECRETS: [&str; 3] = ["password", "pin", "token"];

#[derive(Clone, Copy, Debug, PartialEq)]
enum Update {
    Scim,
    Mask,
    Put,
}

#[derive(Clone, Copy, Debug)]
struct Draw {
    update: Update,
    has_twins: bool,
    is_map: bool,
    has_members: bool,
    returns_created: bool,
}

impl Draw {
    fn new(dice: &mut Dice) -> Self {
        Self {
            update: dice.pick(&[Update::Scim, Update::Mask, Update::Put]),
            has_twins: dice.chance(50),
            is_map: dice.chance(50),
            has_members: dice.chance(50),
            returns_created: dice.chance(50),
        }
    }

    fn document(self) -> Json {
        let secret = json!({"type": "string", "format": "password", "writeOnly": true});
        let mut account = object(json!({"name": text(), "role": text(), "token": secret}));
        account["required"] = json!(["name"]);
        let properties = json!({
            "code": text(),
            "expires": {"type": "string", "nullable": true},
            "password": secret,
            "profile": object(json!({"given": text(), "middle": text(), "pin": secret})),
            "accounts": {"type": "array", "items": account},
            "finalizers": {"type": "array", "items": text()},
        });
        let method = if self.update == Update::Put {
            "put"
        } else {
            "patch"
        };
        let mut document = document(method, properties);
        let paths = &mut document["paths"];
        let request = &mut paths["/widgets/{id}"][method]["requestBody"];
        let widget = request["content"]["application/json"]["schema"].clone();
        match self.update {
            Update::Scim => *request = body(&scim_patch()),
            Update::Mask => {
                *request = body(&object(json!({"widget": widget, "updateMask": text()})));
            }
            Update::Put => {}
        }
        if !self.returns_created {
            paths["/widgets"]["post"]["responses"] = json!({"201": {"description": ""}});
        }
        if self.has_members {
            let (mut list, mut item) = (path_item(&["id"]), path_item(&["id", "handle"]));
            let editors = json!({"type": "array", "items": object(json!({"handle": text()}))});
            list["get"] = json!({"responses": {"200": body(&editors)}});
            (item["put"], item["delete"]) = (no_content(), no_content());
            paths["/widgets/{id}/editors"] = list;
            paths["/widgets/{id}/editors/{handle}"] = item;
        }
        document
    }

    fn mapping(self) -> Json {
        let kind = if self.is_map { "map" } else { "list" };
        let accounts = json!({"type": kind, "order": {"key": "name"}});
        let mut widget = json!({"at": "/widgets", "attributes": {"accounts": accounts}});
        if !self.returns_created {
            widget["find"] = json!({"list": "GET /widgets", "where": {"code": "code"}});
        }
        if self.has_members {
            widget["members"]["editors"] = json!({
                "list": "GET /widgets/{id}/editors",
                "key": "handle",
                "add": "PUT /widgets/{id}/editors/{handle}",
                "remove": "DELETE /widgets/{id}/editors/{handle}",
            });
        }
        let mut mapping = json!({"version": 7, "resources": {"widget": widget}});
        if self.has_twins {
            mapping["rules"] = json!([{"match": "*:**", "write_only": "twin"}]);
        }
        mapping
    }

    fn respond(self, store: &mut Store, line: &str, body: &Json) -> Response {
        if let Some((_, handle)) = line.split_once("/editors") {
            return editors(store, line, handle.trim_start_matches('/'));
        }
        if line.starts_with("PUT") || line.starts_with("PATCH") {
            self.update(store.widgets.get_mut("w1").unwrap(), body);
            return self.respond(store, "GET /widgets/w1", &Json::Null);
        }
        let (status, mut response) = store.editing(line, body, |widget| {
            let mut finalizers = widget["finalizers"].as_array().cloned().unwrap_or_default();
            finalizers.push(json!(THEIRS));
            widget["finalizers"] = json!(finalizers);
        });
        if line.starts_with("POST") && !self.returns_created {
            return (201, Json::Null);
        }
        each_object(&mut response, &mut |object| {
            object.retain(|name, _| name != "editors" && !SECRETS.contains(&name.as_str()));
            if object.contains_key("id") {
                object.entry("expires").or_insert(Json::Null);
            }
        });
        (status, response)
    }

    fn update(self, widget: &mut Json, body: &Json) {
        match self.update {
            Update::Scim => apply_scim(widget, body),
            Update::Mask => {
                let mask = body["updateMask"].as_str().unwrap();
                assert!(!mask.is_empty(), "an empty mask stands for every property");
                patch::masked(widget, &body["widget"], mask);
            }
            Update::Put => {
                let mut replaced = json!({"expires": "next year"});
                let members = replaced.as_object_mut().unwrap();
                members.extend(body.as_object().unwrap().clone());
                replaced["id"] = widget["id"].take();
                replaced["editors"] = widget["editors"].take();
                *widget = replaced;
            }
        }
        patch::drop_nulls(widget);
    }

    /// A widget as the server should store it. Its secrets stay set: how they are removed is the subject of `twins`.
    fn widget(self, dice: &mut Dice) -> Json {
        let mut word = |prefix: &str| json!(format!("{prefix}-{}", dice.below(2)));
        let mut widget = json!({
            "name": word("name"),
            "password": word("sesame"),
            "profile": {"given": word("given"), "middle": word("middle"), "pin": word("digits")},
            "accounts": [
                {"name": "ann", "role": word("role"), "token": word("first")},
                {"name": "bob", "role": word("role"), "token": word("second")},
            ],
            "finalizers": [word("ours")],
        });
        if self.has_members {
            widget["editors"] = json!([word("eve"), word("joe")]);
        }
        for (parent, name) in [
            ("/profile", "middle"),
            ("/accounts/0", "role"),
            ("", "finalizers"),
        ] {
            if dice.chance(30) {
                let parent = widget.pointer_mut(parent).unwrap();
                parent.as_object_mut().unwrap().remove(name);
            }
        }
        if dice.chance(30) {
            widget["accounts"].as_array_mut().unwrap().remove(0);
        }
        widget
    }

    fn config(self, widget: &Json) -> Json {
        let mut config = widget.clone();
        if self.has_twins {
            each_object(&mut config, &mut |object| {
                for name in SECRETS {
                    if let Some(secret) = object.remove(name) {
                        let version = 1 + u8::from(secret.as_str().unwrap().ends_with('1'));
                        object.insert(format!("{name}_wo"), secret);
                        object.insert(format!("{name}_wo_version"), json!(version));
                    }
                }
            });
        }
        if self.is_map {
            let accounts = config["accounts"].as_array_mut().unwrap().iter_mut();
            let entries = accounts.map(|account| {
                let name = account.as_object_mut().unwrap().remove("name").unwrap();
                (name.as_str().unwrap().to_owned(), account.take())
            });
            config["accounts"] = entries.collect();
        }
        config
    }
}

fn scim_patch() -> Json {
    let mut operation = object(json!({"op": text(), "path": text(), "value": {}}));
    operation["required"] = json!(["op"]);
    let mut patch = object(json!({
        "schemas": {"type": "array", "items": text()},
        "Operations": {"type": "array", "items": operation},
    }));
    patch["required"] = json!(["schemas", "Operations"]);
    patch
}

/// RFC 7644, 3.5.2.
fn apply_scim(widget: &mut Json, body: &Json) {
    let operations = body["Operations"].as_array().unwrap();
    assert!(!operations.is_empty(), "a patch needs an operation");
    for operation in operations {
        let steps = operation["path"].as_str().unwrap().split('.');
        let target = steps.fold(&mut *widget, |json, step| &mut json[step]);
        let value = &operation["value"];
        match (operation["op"].as_str().unwrap(), target) {
            ("remove", target) => *target = Json::Null,
            ("add", Json::Array(elements)) => elements.extend(value.as_array().unwrap().clone()),
            (_, target) => patch::merge(target, value),
        }
    }
}

fn editors(store: &mut Store, line: &str, handle: &str) -> Response {
    let stored = &mut store.widgets.get_mut("w1").unwrap()["editors"];
    let mut handles: Vec<String> = serde_json::from_value(stored.clone()).unwrap_or_default();
    if line.starts_with("GET") {
        let editor = |handle: &String| json!({"handle": handle});
        return (200, handles.iter().map(editor).collect());
    }
    handles.retain(|other| other != handle);
    if line.starts_with("PUT") {
        handles.push(handle.to_owned());
    }
    handles.sort();
    *stored = json!(handles);
    (204, Json::Null)
}

fn each_object(json: &mut Json, visit: &mut dyn FnMut(&mut serde_json::Map<String, Json>)) {
    match json {
        Json::Array(elements) => elements
            .iter_mut()
            .for_each(|json| each_object(json, visit)),
        Json::Object(members) => {
            visit(members);
            members
                .values_mut()
                .for_each(|json| each_object(json, visit));
        }
        _ => {}
    }
}

/// `config` with one value that is known only in the apply.
fn partly_unknown(config: &Json, dice: &mut Dice) -> Json {
    let pointer = dice.pick(&[
        "/name",
        "/password",
        "/password_wo",
        "/profile",
        "/profile/given",
        "/accounts",
        "/accounts/0/token",
        "/accounts/bob",
        "/finalizers",
        "/finalizers/0",
        "/editors",
    ]);
    let mut planned = config.clone();
    if let Some(value) = planned.pointer_mut(pointer) {
        *value = unknown();
    }
    planned
}

/// The server has `wanted` and the controller's finalizer. An empty value counts as none.
fn assert_stored(api: &Api, wanted: &Json, may_expire: bool) {
    let mut stored = api.first();
    let finalizers = stored["finalizers"].as_array_mut().unwrap();
    let count = finalizers.len();
    finalizers.retain(|finalizer| finalizer != THEIRS);
    assert_eq!(finalizers.len() + 1, count, "the controller's finalizer");
    each_object(&mut stored, &mut |object| {
        object.retain(|name, value| {
            let is_servers = name == "id" || name == "expires" && may_expire;
            !is_servers && !value.is_null() && *value != json!("") && *value != json!([])
        });
    });
    assert_eq!(&stored, wanted);
}

async fn run(seed: u64) {
    let mut dice = Dice(seed);
    let draw = Draw::new(&mut dice);
    let respond = move |store: &mut Store, line: &str, body: &Json| {
        println!("{seed}: {line} {body}");
        draw.respond(store, line, body)
    };
    let mut api = api(&draw.document(), &draw.mapping().to_string(), respond).await;
    // Only for an imported object does the provider know that its null is no default.
    let imports = dice.chance(50);
    let may_expire = draw.update == Update::Put && !imports;
    let mut wanted = draw.widget(&mut dice);
    for step in 0..5 {
        if step == 1 && imports {
            api.import("w1").await;
            // An import takes no finalizer for Terraform's own until the configuration has it.
            wanted["name"] = json!("imported");
        } else if step > 0 {
            wanted = draw.widget(&mut dice);
        }
        let config = draw.config(&wanted);
        let planned = if dice.chance(50) {
            partly_unknown(&config, &mut dice)
        } else {
            config.clone()
        };
        println!("{seed}: {draw:?}, step {step}: {planned}");
        let plan = api.plan(&planned).await;
        assert_ne!(plan.action, Action::Replace);
        let warnings = api.core.apply_plan(&plan, config.clone()).await.unwrap();
        assert!(warnings.is_empty(), "{warnings:?}");
        assert_eq!(api.ids(), ["w1"]);
        assert_stored(&api, &wanted, may_expire);
        api.plan(&config).await.expect(Action::NoOp);
    }
}

#[test]
fn each_kind_of_update_works_with_each_spelling() {
    let (first, count) = (number("SEED", 0), number("DRAWS", 4));
    let failed = in_parallel(first, count, |seed| {
        let mut builder = tokio::runtime::Builder::new_current_thread();
        let work = move || builder.enable_all().build().unwrap().block_on(run(seed));
        let result = std::panic::catch_unwind(std::panic::AssertUnwindSafe(work));
        result.is_err().then(|| (seed, Draw::new(&mut Dice(seed))))
    });
    let failed: Vec<_> = failed.into_iter().flatten().collect();
    assert!(
        failed.is_empty(),
        "repeat one with SEED and DRAWS=1: {failed:?}"
    );
}
