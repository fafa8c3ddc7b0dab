//! Twins and maps in the situations that no draw has: ephemeral and unknown values, state upgrades and long lists.

use crate::random::sweep::generated::Generated;
use crate::runtime::convergence::api::{Api, Response, Store, api, content, document};
use serde_json::{Value as Json, json};
use tfsdk_testing::{Action, Core, unknown};

const WIDGET: &str = "acme_widget.w";

fn door() -> Json {
    json!({"type": "object", "required": ["port"], "properties": {"port": {"type": "integer"},
        "size": {"type": "integer"}, "code": {"type": "string", "format": "password"}}})
}

fn with_doors() -> Json {
    document("put", json!({"doors": {"type": "array", "items": door()}}))
}

fn mapping(doors: Json) -> Json {
    let mut attributes = json!({"doors.code": {"write_only": "twin", "optional": true}});
    if !doors.is_null() {
        attributes["doors"] = doors;
    }
    json!({"version": 7, "provider": {"name": "acme", "http": {"retry": {"max": 0}}},
        "resources": {"widget": {"attributes": attributes}}})
}

fn twin(port: u32, code: &str, version: u32) -> Json {
    json!({"port": port, "code_wo": code, "code_wo_version": version})
}

fn widget(name: &str, doors: &[Json]) -> Json {
    json!({"name": name, "doors": doors})
}

fn hiding_codes(store: &mut Store, line: &str, body: &Json) -> Response {
    let (status, mut widget) = store.respond(line, body);
    let doors = widget.get_mut("doors").and_then(Json::as_array_mut);
    for door in doors.into_iter().flatten() {
        door.as_object_mut().unwrap().remove("code");
    }
    (status, widget)
}

fn codes(api: &Api) -> Vec<String> {
    let doors = api.first()["doors"].as_array().cloned().unwrap();
    let code = |door: &Json| door["code"].as_str().unwrap_or_default().to_owned();
    doors.iter().map(code).collect()
}

fn assert_withheld(api: &Api, code: &str) {
    let state = &api.core.state(WIDGET).unwrap().attributes;
    assert!(!state.contains(code), "{state}");
}

async fn install(api: &mut Api, generated: &Generated) {
    let service = tfsdk::serve::service(generated.provider());
    let mut core = Core::direct(service).await.unwrap();
    let block = json!({"endpoint": api.server.url});
    core.configure(block).await.unwrap();
    core.set_state(WIDGET, api.core.state(WIDGET).cloned());
    api.core = core;
}

fn generate(mapping: &Json, earlier: Option<&Generated>) -> Generated {
    let generated = Generated::new(&with_doors(), mapping, earlier);
    generated.unwrap_or_else(|fault| panic!("{}", fault.detail))
}

/// Doors have requests of their own, and a `PUT` replaces one.
async fn with_members() -> Api {
    let doors = json!({"type": "array", "readOnly": true, "items": door()});
    let mut document = document("patch", json!({"doors": doors}));
    let write = json!({"requestBody": content(&door()), "responses": {"204": {"description": ""}}});
    let path =
        |name| json!({"name": name, "in": "path", "required": true, "schema": {"type": "string"}});
    document["paths"]["/widgets/{id}/doors"] = json!({"parameters": [path("id")], "post": write});
    document["paths"]["/widgets/{id}/doors/{port}"] = json!({"parameters": [path("id"), path("port")],
        "put": write, "delete": {"responses": {"204": {"description": ""}}}});
    let mut mapping = mapping(Json::Null);
    mapping["resources"]["widget"]["members"]["doors"] = json!({"key": "port",
        "add": "POST /widgets/{id}/doors", "update": "PUT /widgets/{id}/doors/{port}",
        "remove": "DELETE /widgets/{id}/doors/{port}"});
    api(&document, &mapping.to_string(), |store, line, body| {
        if !line.contains("/doors") {
            return hiding_codes(store, line, body);
        }
        store.widgets.get_mut("w1").unwrap()["doors"] = json!([body]);
        (204, Json::Null)
    })
    .await
}

#[tokio::test]
async fn the_update_of_a_member_rotates_repeats_or_spares_its_twin() {
    let mut api = with_members().await;
    let config = |size: u32, code, version| {
        let mut door = twin(80, code, version);
        door["size"] = json!(size);
        widget("a", &[door])
    };
    for (size, code, version) in [(1, "first", 1), (1, "second", 2), (2, "second", 2)] {
        api.converges(&config(size, code, version)).await;
        assert_eq!(codes(&api), [code]);
    }
    let ephemeral = config(3, "third", 2);
    api.stops(&ephemeral, "Change `code_wo_version`").await;
}

#[tokio::test]
async fn each_element_has_its_own_spelling() {
    let mapping = mapping(json!({"order": {"key": "port"}})).to_string();
    let mut api = api(&with_doors(), &mapping, Store::respond).await;
    let stored = json!({"port": 443, "code": "stored"});
    let both = widget("a", &[twin(80, "open sesame", 1), stored.clone()]);
    api.converges(&both).await;

    let drifted = json!([{"port": 80, "code": "open sesame"}, {"port": 443, "code": "other"}]);
    api.set("doors", drifted);
    api.plan(&both).await.expect(Action::Update);
    assert_withheld(&api, "sesame");
    api.converges(&widget("a", &[stored])).await;
    assert_eq!(codes(&api), ["stored"]);
}

#[tokio::test]
async fn an_element_that_others_have_renamed_brings_no_twin_into_the_state() {
    let mapping = mapping(json!({"order": {"key": "port"}})).to_string();
    let mut api = api(&with_doors(), &mapping, Store::respond).await;
    let config = widget("a", &[twin(80, "open sesame", 1)]);
    api.converges(&config).await;
    api.set("doors", json!([{"port": 81, "code": "open sesame"}]));
    api.plan(&config).await.expect(Action::Update);
    assert_withheld(&api, "sesame");
    api.converges(&config).await;
}

#[tokio::test]
async fn a_digest_follows_an_element_that_a_refresh_has_moved() {
    let mut api = api(
        &with_doors(),
        &mapping(Json::Null).to_string(),
        hiding_codes,
    )
    .await;
    let config = widget("a", &[twin(80, "first", 1), twin(443, "second", 1)]);
    api.converges(&config).await;
    api.set("doors", json!([{"port": 443, "code": "second"}]));
    api.converges(&config).await;
    assert_eq!(codes(&api), ["first", "second"]);
    api.set(
        "doors",
        json!([{"port": 443, "code": "second"}, {"port": 80, "code": "first"}]),
    );
    api.converges(&config).await;
    assert_eq!(codes(&api), ["first", "second"]);
}

#[tokio::test]
async fn digests_survive_a_state_upgrade() {
    let as_map = mapping(json!({"type": "map", "order": {"key": "port"}}));
    let renamed = mapping(json!({"order": {"key": "port"}, "rename": "gates"}));
    for (later, name) in [(mapping(Json::Null), "doors"), (renamed, "gates")] {
        let mut api = api(&with_doors(), &as_map.to_string(), hiding_codes).await;
        let entry = |code| json!({"code_wo": code, "code_wo_version": 1});
        let doors = json!({"80": entry("first"), "443": entry("second")});
        api.converges(&json!({"name": "a", "doors": doors})).await;
        install(&mut api, &generate(&later, Some(&generate(&as_map, None)))).await;
        let doors = [twin(80, "first", 1), twin(443, "second", 1)];
        api.converges(&json!({"name": "b", name: doors})).await;
        assert_eq!(codes(&api), ["first", "second"]);
    }
}

#[tokio::test]
async fn a_digest_that_is_stored_only_by_its_index_is_found() {
    let mapping = mapping(json!({"order": {"key": "port"}})).to_string();
    let mut api = api(&with_doors(), &mapping, hiding_codes).await;
    let doors = [twin(80, "open sesame", 1)];
    api.converges(&widget("a", &doors)).await;
    let mut instance = api.core.state(WIDGET).cloned().unwrap();
    let mut private: Json = serde_json::from_slice(&instance.private).unwrap();
    let digests = json!({"doors.code@doors[0]": "AAECAwQFBgcICQoLDA0OD6JstWiohhzIGl/R9iGwZ/Y="});
    private["twins"] = digests;
    instance.private = private.to_string().into();
    api.core.set_state(WIDGET, Some(instance));
    api.converges(&widget("b", &doors)).await;
    assert_eq!(codes(&api), ["open sesame"]);
}

#[tokio::test]
async fn the_digest_of_a_group_hides_no_other_value() {
    let mut api = api(
        &with_doors(),
        &mapping(Json::Null).to_string(),
        hiding_codes,
    )
    .await;
    let mut doors: Vec<_> = (0..33).map(|port| twin(port, "open sesame", 1)).collect();
    api.converges(&widget("a", &doors)).await;
    let private =
        crate::random::sweep::transcript::private_state(&api.core.state(WIDGET).unwrap().private);
    let entries = private["twins"].as_object().unwrap();
    let group = entries
        .keys()
        .find_map(|entry| entry.strip_prefix("doors.code@#"));
    let group: u8 = group.unwrap().parse().unwrap();
    let in_group = (0..doors.len()).find(|index| {
        let digest = entries[&format!("doors.code@doors[{index}]")].as_str();
        digest.unwrap().as_bytes()[0] % 16 == group
    });
    api.plan(&widget("b", &doors)).await.expect(Action::Update);
    doors[in_group.unwrap()]["code_wo"] = json!("open barley");
    api.stops(&widget("b", &doors), "code_wo_version").await;
}

#[tokio::test]
async fn a_failed_rotation_or_removal_can_be_reverted() {
    for failing in [twin(80, "second", 2), json!({"port": 80})] {
        let mapping = mapping(Json::Null).to_string();
        let mut api = api(&with_doors(), &mapping, |store, line, body| {
            let response = hiding_codes(store, line, body);
            if line.starts_with("PUT") && body["doors"][0]["code"] != "first" {
                return (500, json!({"message": "stored, but the audit log is down"}));
            }
            response
        })
        .await;
        let first = widget("a", &[twin(80, "first", 1)]);
        api.converges(&first).await;
        api.fails(&widget("a", &[failing])).await;
        api.converges(&first).await;
        assert_eq!(codes(&api), ["first"]);
    }
}

#[tokio::test]
async fn a_secret_that_reads_omit_changes_and_leaves_its_twin_without_a_warning() {
    let mapping = mapping(Json::Null).to_string();
    let mut api = api(&with_doors(), &mapping, hiding_codes).await;
    let stored = json!({"port": 80, "code": "third"});
    for door in [twin(80, "first", 1), twin(80, "second", 2), stored] {
        api.converges(&widget("a", &[door])).await;
    }
    assert_eq!(codes(&api), ["third"]);
}

#[tokio::test]
async fn an_unknown_element_may_turn_out_to_have_either_spelling() {
    let list = |door: Json| widget("a", &[door]);
    let map = |mut door: Json| {
        if door != unknown() {
            door.as_object_mut().unwrap().remove("port");
        }
        json!({"name": "a", "doors": {"80": door}})
    };
    let as_map = json!({"type": "map", "order": {"key": "port"}});
    let spellings: [(Json, &dyn Fn(Json) -> Json); 2] = [(Json::Null, &list), (as_map, &map)];
    for (line, config) in spellings {
        let mut api = api(&with_doors(), &mapping(line).to_string(), hiding_codes).await;
        let stored = json!({"port": 80, "code": "first"});
        for (door, code) in [(stored, "first"), (twin(80, "second", 1), "second")] {
            let plan = api.plan(&config(unknown())).await;
            api.core.apply_plan(&plan, config(door)).await.unwrap();
            assert_eq!(codes(&api), [code]);
        }
        assert_withheld(&api, "second");
    }
}

#[tokio::test]
async fn no_error_shows_a_key_or_a_value_from_inside_a_secret() {
    let mut door = door();
    door["properties"]["size"]["maximum"] = json!(9);
    let tags =
        json!({"type": "object", "additionalProperties": {"type": "string", "maxLength": 9}});
    let document = document(
        "put",
        json!({"doors": {"type": "array", "items": door}, "tags": tags}),
    );
    let attributes = json!({"doors": {"sensitive": true, "type": "map", "order": {"key": "port"}},
        "tags": {"sensitive": true}});
    let mapping = json!({"resources": {"widget": {"attributes": attributes}}}).to_string();
    let mut api = api(&document, &mapping, |_, _, _| {
        (400, json!({"message": "the tag 70707 is reserved"}))
    })
    .await;
    for (name, value) in [
        ("doors", json!({"70707": {"size": 170_707}})),
        ("doors", json!({"070707": {}})),
        ("doors", json!({"70707": null})),
        ("tags", json!({"70707": "longer than nine"})),
        ("tags", json!({"70707": "short"})),
    ] {
        let result = api
            .core
            .apply(WIDGET, json!({"name": "a", name: value}))
            .await;
        let error = result.map(drop).unwrap_err().to_string();
        assert!(
            error.contains("error: ") && !error.contains("70707"),
            "{error}"
        );
    }
}

#[test]
fn a_map_with_default_values_gets_no_twin() {
    let labels = json!({"type": "object", "additionalProperties": {"type": "string"}});
    let document = document("put", json!({"labels": labels}));
    let mapping = json!({"provider": {"default_values": ["labels"]},
        "resources": {"widget": {"attributes": {"labels": {"write_only": "twin"}}}}});
    let refusal = Generated::new(&document, &mapping, None).err().unwrap();
    assert!(
        refusal.detail.contains("`labels_all`"),
        "{}",
        refusal.detail
    );
}

#[test]
fn a_map_that_a_merge_patch_writes_gets_no_twin() {
    let keys = json!({"type": "object", "additionalProperties": {"type": "string"}});
    let mut document = document("patch", json!({"keys": keys}));
    let body = &mut document["paths"]["/widgets/{id}"]["patch"]["requestBody"]["content"];
    *body = json!({"application/merge-patch+json": body["application/json"]});
    let mapping =
        json!({"resources": {"widget": {"attributes": {"keys": {"write_only": "twin"}}}}});
    let refusal = Generated::new(&document, &mapping, None)
        .err()
        .unwrap()
        .detail;
    assert!(
        refusal.contains("an update removes single parts of it"),
        "{refusal}"
    );
}
