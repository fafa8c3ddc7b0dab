//! The mapping corrects a schema without an overlay: `type`, `undocumented` and `default: null`.

use super::*;
use crate::runtime::convergence::api::{Store, content, document as widgets};
use generator::model::{Kind, Presence};
use tfsdk_testing::Action;

/// The widgets' server, after a check that the mapping gives no message.
pub async fn served(
    document: &Json,
    mapping: &str,
    respond: impl Fn(&mut Store, &str, &Json) -> Response + Send + 'static,
) -> Api {
    let messages = lowered(document, mapping).1;
    assert!(messages.is_empty(), "{mapping}{messages:#?}");
    api(document, mapping, respond).await
}

/// Creates and updates a widget, and imports it. Returns what the server had after each write.
pub async fn writes(api: &mut Api, configs: &[Json; 2]) -> [Json; 2] {
    api.converges(&configs[0]).await;
    let created = api.first();
    assert_eq!(api.plan(&configs[1]).await.action, Action::Update);
    api.converges(&configs[1]).await;
    api.import("w1").await;
    assert_eq!(api.plan(&configs[1]).await.action, Action::NoOp);
    [created, api.first()]
}

pub fn errors(document: &Json, mapping: &str) -> String {
    let (model, messages) = lowered(document, mapping);
    assert!(model.is_none(), "accepted: {mapping}");
    format!("{messages:?}")
}

fn attribute(entry: &str) -> String {
    mapping(4, &format!("attributes: {{{entry}}}"))
}

#[tokio::test]
async fn any_type_replaces_any_wrong_schema() {
    let object = json!({"type": "object", "properties": {"other": {"type": "string"}}});
    let wrong = [
        json!({"type": "string", "default": "x", "example": "y", "maxLength": 1}),
        json!({"type": "integer", "enum": [1, 2]}),
        json!({"type": "array", "items": object}),
        json!({"oneOf": [{"type": "string"}, object]}),
        object,
        json!({}),
    ];
    let disk =
        "object({diskSize = integer, href = optional(string), owner = object({id = string})})";
    let disks = |size: &str, number| json!({size: number, "owner": {"id": "o"}});
    for (of, configured, stored) in [
        (
            "list(string)".to_owned(),
            [json!(["b", "a", "b"]), json!(["c"])],
            None,
        ),
        (
            "map(set(string))".to_owned(),
            [json!({"pool": ["a"]}), json!({"osd": ["a", "b"]})],
            None,
        ),
        (
            "list(list(bool))".to_owned(),
            [json!([[true, true]]), json!([[], [false]])],
            None,
        ),
        (
            disk.to_owned(),
            [1, 2].map(|n| disks("disk_size", n)),
            Some([1, 2].map(|n| disks("diskSize", n))),
        ),
        (
            format!("set({disk})"),
            [1, 2].map(|n| json!([disks("disk_size", n)])),
            Some([1, 2].map(|n| json!([disks("diskSize", n)]))),
        ),
    ] {
        for schema in &wrong {
            let document = widgets("put", json!({"tags": schema}));
            let mapping = attribute(&format!("tags: {{type: '{of}'}}"));
            let mut api = served(&document, &mapping, Store::respond).await;
            let configs = configured
                .clone()
                .map(|tags| json!({"name": "a", "tags": tags}));
            let found = writes(&mut api, &configs)
                .await
                .map(|one| one["tags"].clone());
            assert_eq!(
                &found,
                stored.as_ref().unwrap_or(&configured),
                "{of} for {schema}"
            );
            api.set("tags", found[0].clone());
            assert_eq!(
                api.plan(&configs[1]).await.action,
                Action::Update,
                "{of} for {schema}"
            );
        }
    }
}

#[test]
fn a_stated_type_has_its_containers_and_keeps_a_secret_hidden() {
    let login = json!({"type": "object", "properties": {"password": {"type": "string"}}});
    let document = widgets("put", json!({"login": login, "spec": {"type": "string"}}));
    let entry = "login: {type: string}, spec: {type: 'object({tags = list(string), all = set(object({a = optional(string)}))})'}";
    let model = lowered(&document, &attribute(entry)).0.unwrap();
    let find = |address| {
        model.resources["acme_widget"]
            .attributes
            .find(address)
            .unwrap()
    };
    assert!(find("login").kind == Kind::String && find("login").sensitive);
    assert!(matches!(find("spec.tags").kind, Kind::List(_)));
    assert!(matches!(find("spec.all").kind, Kind::Set(_)));
    let presences = ["spec.tags", "spec.all.a"].map(|address| find(address).presence);
    assert_eq!(presences, [Presence::Required, Presence::Optional]);
    let listed = &model.data_sources["acme_widgets"].attributes;
    assert!(listed.find("spec.tags").is_some() && listed["login"].kind == Kind::String);
}

#[tokio::test]
async fn a_parameter_and_an_extra_attribute_take_any_type() {
    let document = document("crud /widgets name! Widget=id,name\ndelete /widgets/{id}?zones! - -");
    let entry = "delete: {body: {why: '{why}'}}, attributes: {zones: {type: list(string)}, why: {extra: true, type: 'object({shortText = string})'}}";
    let mut api = api(&document, &mapping(4, entry), |store, line, body| {
        store.respond(line.split('?').next().unwrap(), body)
    })
    .await;
    api.converges(&json!({"name": "a", "zones": ["x", "y"], "why": {"short_text": "old"}}))
        .await;
    api.core.destroy(WIDGET).await.unwrap();
    let delete = (
        "DELETE /widgets/w1?zones=x&zones=y".to_owned(),
        json!({"why": {"shortText": "old"}}),
    );
    let requests = api.server.take();
    assert!(requests.contains(&delete), "{requests:?}");
}

#[tokio::test]
async fn an_undocumented_argument_is_sent_and_read_like_any_other() {
    let open = json!({"type": "object"});
    for update in ["put", "patch"] {
        for (entry, config, pointer) in [
            ("k: {undocumented: true, type: integer}", "/k", "/k"),
            (
                "disk_size: {undocumented: true, type: integer, from: diskSize}",
                "/disk_size",
                "/diskSize",
            ),
            (
                "k: {undocumented: true, type: integer, from: limits.cpu, to: limits.cpu}",
                "/k",
                "/limits/cpu",
            ),
            (
                "spec.k: {undocumented: true, type: integer}",
                "/spec/k",
                "/spec/k",
            ),
            (
                "open.k: {undocumented: true, type: integer}",
                "/open/k",
                "/open/k",
            ),
            (
                "flag: {undocumented: true, type: integer}",
                "/flag",
                "/flag",
            ),
        ] {
            let spec = json!({"type": "object", "properties": {"a": {"type": "string"}, "b": {"type": "string"}}});
            let document = widgets(
                update,
                json!({"spec": spec, "open": open, "flag": {"type": "boolean"}}),
            );
            let mut api = served(&document, &attribute(entry), Store::respond).await;
            let configs = [4, 6].map(|number| {
                let mut config = config
                    .rsplit('/')
                    .filter(|step| !step.is_empty())
                    .fold(json!(number), |inner, step| json!({step: inner}));
                config["name"] = json!("a");
                config
            });
            let stored = writes(&mut api, &configs).await;
            assert_eq!(
                stored.map(|one| one.pointer(pointer).cloned()),
                [4, 6].map(|n| Some(json!(n))),
                "{entry}"
            );
            *api.store()
                .widgets
                .get_mut("w1")
                .unwrap()
                .pointer_mut(pointer)
                .unwrap() = json!(9);
            assert_eq!(
                api.plan(&configs[1]).await.action,
                Action::Update,
                "{entry}"
            );
        }
    }
}

#[tokio::test]
async fn computed_read_and_replace_say_which_bodies_have_an_undocumented_attribute() {
    let entry = "state: {undocumented: true, computed: true}, api_key: {undocumented: true, computed: true, read: never},
        hint: {undocumented: true, read: never}, zone: {undocumented: true, replace: true}";
    let respond = |store: &mut Store, line: &str, body: &Json| {
        let (status, mut widget) = store.editing(line, body, |widget| {
            widget["state"] = json!("ready");
            widget.as_object_mut().unwrap().remove("hint");
        });
        if line.starts_with("POST") {
            widget["api_key"] = json!("shown-once");
        }
        (status, widget)
    };
    let mut api = served(&widgets("patch", json!({})), &attribute(entry), respond).await;
    let config = |name, zone| json!({"name": name, "hint": name, "zone": zone});
    api.converges(&config("a", "eu")).await;
    api.converges(&config("b", "eu")).await;
    let bodies = api.server.take().into_iter().map(|(_, body)| body);
    let bodies = Vec::from_iter(bodies.filter(|body| !body.is_null()));
    assert_eq!(
        bodies,
        [config("a", "eu"), json!({"name": "b", "hint": "b"})]
    );
    let state = api.core.state(WIDGET).unwrap().json();
    assert_eq!(
        [&state["state"], &state["api_key"]],
        ["ready", "shown-once"]
    );
    assert_eq!(api.plan(&config("b", "us")).await.action, Action::Replace);
}

#[tokio::test]
async fn a_free_form_object_keeps_room_for_its_other_properties() {
    let document = widgets("put", json!({"data": {"type": "object"}}));
    let entry = "data.updated_at: {undocumented: true, computed: true}";
    let stamping = |store: &mut Store, line: &str, body: &Json| {
        store.editing(line, body, |widget| {
            widget["data"]["updated_at"] = json!(body["data"]["n"].to_string())
        })
    };
    let mut api = served(&document, &attribute(entry), stamping).await;
    let configs =
        ["1", "2"].map(|text| json!({"name": "a", "data": {"additional_properties": {"n": text}}}));
    assert_eq!(
        writes(&mut api, &configs).await[1]["data"],
        json!({"n": 2, "updated_at": "2"})
    );
}

#[tokio::test]
async fn a_resource_that_the_document_lacks_has_just_the_stated_attributes() {
    let call = |text: &str| format!("{{call: '{text}', undocumented: true}}");
    let [create, read, update, delete] = [
        "POST /widgets",
        "GET /widgets/{id}",
        "PUT /widgets/{id}",
        "DELETE /widgets/{id}",
    ]
    .map(call);
    let entry = format!(
        "create: {create}, read: {read}, update: {update}, delete: {delete}, attributes: {{
        id: {{undocumented: true, computed: true}}, name: {{undocumented: true, required: true}}, size: {{undocumented: true}}}}"
    );
    let (document, mapping) = (
        document("crud /gadgets name Gadget=id,name"),
        mapping(4, &entry),
    );
    let model = lowered(&document, &mapping).0.unwrap();
    assert_eq!(
        Vec::from_iter(model.resources["acme_widget"].attributes.keys()),
        ["id", "name", "size"]
    );
    let mut api = served(&document, &mapping, Store::respond).await;
    assert_eq!(writes(&mut api, &sizes()).await[1]["size"], "large");
}

#[tokio::test]
async fn an_update_gets_a_property_that_only_its_schema_omits() {
    let mut document = widgets(
        "put",
        json!({"uris": {"type": "array", "items": {"type": "string"}}}),
    );
    let only_name = json!({"type": "object", "properties": {"name": {"type": "string"}}});
    document["paths"]["/widgets/{id}"]["put"]["requestBody"] = content(&only_name);
    let mut api = served(
        &document,
        &attribute("uris: {undocumented: true}"),
        Store::respond,
    )
    .await;
    let configs = ["x", "y"].map(|uri| json!({"name": "a", "uris": [uri]}));
    assert_eq!(writes(&mut api, &configs).await[1]["uris"], json!(["y"]));
}

#[tokio::test]
async fn an_unset_argument_is_sent_as_null_and_a_configured_one_wins() {
    let demanding = |store: &mut Store, line: &str, body: &Json| match body.get("parent") {
        None if !body.is_null() => (400, json!({"message": "parent is required"})),
        _ => store.respond(line, body),
    };
    let document = widgets("put", json!({"parent": {"type": "integer", "default": 1}}));
    let as_rule = "version: 4\nrules: [{match: '*:parent', default: null}]";
    for mapping in [&attribute("parent: {default: null}"), as_rule] {
        let mut api = served(&document, mapping, demanding).await;
        for parent in [Json::Null, json!(7), Json::Null] {
            api.converges(&json!({"name": "a", "parent": parent})).await;
            assert_eq!(api.first()["parent"], parent);
        }
        api.converges(&json!({"name": "b"})).await;
    }
}

#[test]
fn a_correction_that_cannot_hold_is_an_error_with_its_fix() {
    let document = widgets("put", json!({"size": {"type": "string"}}));
    for (entry, part) in [
        ("k: {type: integer}", "set `undocumented`"),
        (
            "k: {extra: true, from: k}",
            "`undocumented: true` in place of `extra`",
        ),
        ("size.k: {undocumented: true}", "has no attribute `size.k`"),
        ("size: {type: 'object({a})'}", "object({name = string"),
        ("size: {type: list}", "cannot have that type"),
        ("size: {type: reference}", "a reference needs an object"),
        ("id: {default: null}", "no request accepts it"),
        ("size: {default: null, required: true}", "contradict"),
    ] {
        let text = errors(&document, &attribute(entry));
        assert!(text.contains(part), "{entry}: {text}");
    }
}

#[test]
fn a_pattern_that_refuses_its_own_default_is_not_checked() {
    let text =
        |default: &str| json!({"type": "string", "pattern": "^[0-9]+h$", "default": default});
    for (schema, is_checked) in [
        (text("30d"), false),
        (json!({"type": "array", "items": text("30d")}), false),
        (
            json!({"type": "array", "items": text("1h"), "default": ["30d"]}),
            false,
        ),
        (text("1h"), true),
        (text(""), true),
    ] {
        let document = crate::runtime::convergence::api::document("put", json!({"rest": schema}));
        for version in [1, 5] {
            let model = regenerated(None, &document, &mapping(version, ""));
            let validators = &model.resources["acme_widget"].attributes["rest"].validators;
            assert_eq!(validators.len(), usize::from(is_checked), "{schema}");
        }
    }
}
