//! Lines that a reviewer writes for links, singletons, options of the create, imports and lookups do what they say.

use super::*;
use crate::runtime::convergence::api::{Store, text_of};
use generator::diagnostic::Code;
use generator::model::{Presence, Sent};
use tfsdk_testing::Action;

fn not_found() -> Response {
    (404, json!({"message": "no such widget"}))
}

#[tokio::test]
async fn a_link_has_its_keys_in_the_query() {
    for (create, delete) in [
        ("PUT /links", "DELETE /links"),
        ("POST /link", "POST /unlink"),
    ] {
        let document = document(&format!(
            "{}?plan!&targets! - -\n{}?plan!&target! - -\nget /targets - *id,plans[]",
            create.to_lowercase(),
            delete.to_lowercase()
        ));
        let entry = format!(
            "create: {{call: {create}, query: {{targets: '{{target}}'}}}}, delete: {delete}, \
             read: {{list: GET /targets, where: {{id: target, plans.*: plan}}}}"
        );
        let respond = move |store: &mut Store, line: &str, _: &Json| {
            if line == format!("{create}?plan=p&targets=t") {
                store.count = 1;
            } else if line == format!("{delete}?plan=p&target=t") {
                store.count = 0;
            } else if line != "GET /targets" {
                return (400, json!({"message": line}));
            }
            let plans = &["q", "p"][..=store.count];
            (
                200,
                json!([{"id": "u", "plans": ["p"]}, {"id": "t", "plans": plans}]),
            )
        };
        let mut api = api(&document, &mapping(5, &entry), respond).await;
        let config = json!({"plan": "p", "target": "t"});
        api.converges(&config).await;
        for other in [
            json!({"plan": "r", "target": "t"}),
            json!({"plan": "p", "target": "v"}),
        ] {
            assert_eq!(api.plan(&other).await.action, Action::Replace, "{other}");
        }
        let model = regenerated(None, &document, &mapping(5, &entry));
        let parts = model.resources["acme_widget"].import.iter();
        api.import(&Vec::from_iter(parts.map(|name| &name[..1])).join("/"))
            .await;
        assert_eq!(api.plan(&config).await.action, Action::NoOp);
        api.store().count = 0;
        assert_eq!(api.plan(&config).await.action, Action::Create);
        api.converges(&config).await;
        api.core.destroy(WIDGET).await.unwrap();
        assert_eq!(api.store().count, 0);
    }
}

#[tokio::test]
async fn a_singleton_is_written_at_the_id_that_its_read_returns() {
    for (documented, write, read, sent) in [
        (
            "/yards/{id}/rule/{ruleId}",
            "/yards/{id}/rule/{ruleId}",
            "/yards/{id}/rule",
            "/yards/y/rule/r",
        ),
        (
            "/yards/{id}/rule/{ruleId}",
            "/yards/{yard_id}/rule/{id}",
            "/yards/{yard_id}/rule",
            "/yards/y/rule/r",
        ),
        (
            "/rules/{ruleId}",
            "/rules/{id}",
            "/yards/{id}/rule",
            "/rules/r",
        ),
        (
            "/rules/{id}",
            "/rules/{id}",
            "/yards/{yard_id}/rule",
            "/rules/r",
        ),
    ] {
        let document = document(&format!(
            "get /yards/{{id}}/rule - id,size\nput {documented} size! -"
        ));
        let entry = format!("create: 'PUT {write}', read: 'GET {read}', update: 'PUT {write}'");
        eprintln!("{entry}");
        let respond = move |store: &mut Store, line: &str, body: &Json| {
            let id = store.count;
            let rule = store
                .widgets
                .entry("w1".to_owned())
                .or_insert(json!({"size": "none"}));
            if line == format!("PUT {sent}{id}") {
                *rule = body.clone();
                return (204, Json::Null);
            }
            match line {
                "GET /yards/y/rule" => (200, json!({"id": format!("r{id}"), "size": rule["size"]})),
                _ => not_found(),
            }
        };
        let mut api = api(&document, &mapping(5, &entry), respond).await;
        let config = |size| json!({"yard_id": "y", "size": size});
        api.converges(&config("small")).await;
        // A reset gives it a new id.
        api.store().count = 1;
        api.converges(&config("large")).await;
        assert_eq!(api.first(), json!({"size": "large"}));
        api.import("y").await;
        assert_eq!(api.plan(&config("large")).await.action, Action::NoOp);
        let error = api
            .core
            .apply(
                "acme_widget.other",
                json!({"yard_id": "z", "size": "small"}),
            )
            .await;
        assert!(
            error
                .unwrap_err()
                .to_string()
                .contains("the read returns none")
        );
    }
}

const OPTIONS: &str = "post /widgets name!,samples,password,region id,name,region
    get /widgets/{id} - id,name,region
    delete /widgets/{id} - -";

#[tokio::test]
async fn a_later_change_of_an_option_of_the_create_does_nothing() {
    for update in ["patch /widgets/{id} name -", "put /widgets/{id} name -", ""] {
        let document = document(&format!("{OPTIONS}\n{update}"));
        let entry = "attributes: {samples: {replace: false}}";
        let mut api = api(&document, &mapping(5, entry), Store::respond).await;
        api.converges(&json!({"name": "a", "samples": "few"})).await;
        api.server.take();
        for config in [
            json!({"name": "a", "samples": "many"}),
            json!({"name": "a"}),
        ] {
            let plan = api.plan(&config).await;
            assert_eq!(
                (plan.action, text_of(&plan.warnings)),
                (Action::Update, String::new())
            );
            api.converges(&config).await;
        }
        assert_eq!(api.server.take_writes(), [""; 0], "{update}");
    }
}

#[tokio::test]
async fn the_plan_warns_of_a_secret_or_a_returned_value_that_no_update_sends() {
    let document = document(&format!("{OPTIONS}\npatch /widgets/{{id}} name -"));
    let entry = "update: {body: [name]}, attributes: {password: {replace: false}, region: {replace: false}}";
    let mut api = api(&document, &mapping(5, entry), Store::respond).await;
    let config = json!({"name": "a", "password": "first-secret", "region": "north"});
    api.converges(&config).await;
    for name in ["password", "region"] {
        let mut changed = config.clone();
        changed[name] = json!("another-value");
        let warning = text_of(&api.plan(&changed).await.warnings);
        assert!(
            warning.contains(&format!("`{name}` cannot be updated")),
            "{warning}"
        );
    }
}

#[test]
fn replace_false_still_sends_what_is_no_option_and_what_the_lock_sent() {
    let document = document(&format!("{OPTIONS}\npatch /widgets/{{id}} name -"));
    let entry = "attributes: {password: {replace: false}, region: {replace: false}, samples: {replace: false}}";
    let sent = |model: &Provider| {
        ["password", "region", "samples"]
            .map(|name| model.resources["acme_widget"].attributes[name].sent)
    };
    let model = regenerated(None, &document, &mapping(5, entry));
    assert_eq!(sent(&model), [Sent::Always, Sent::Always, Sent::OnCreate]);
    let mut released = model.clone();
    let widget = released.resources.get_mut("acme_widget").unwrap();
    widget.attributes.get_mut("samples").unwrap().sent = Sent::Always;
    let model = regenerated(Some(&released), &document, &mapping(5, entry));
    assert_eq!(sent(&model), [Sent::Always; 3]);
}

#[tokio::test]
async fn the_id_in_a_link_is_its_last_segment() {
    let document =
        document("post /widgets name! link\nget /widgets/{id} - id,name\ndelete /widgets/{id} - -");
    for link in [
        "https://api.example/widgets/w1",
        "/v2/objects/w1/?view=full",
        "w1",
    ] {
        let respond = move |store: &mut Store, line: &str, body: &Json| match (
            store.respond(line, body),
            line,
        ) {
            (_, "POST /widgets") => (201, json!({"link": link})),
            (response, _) => response,
        };
        let mut api = api(&document, &mapping(5, "id: /link"), respond).await;
        api.converges(&json!({"name": "a"})).await;
        let state = &api.core.state(WIDGET).unwrap().attributes;
        assert_eq!(serde_json::from_str::<Json>(state).unwrap()["id"], "w1");
    }
}

#[tokio::test]
async fn a_self_link_identifies_a_new_object_without_a_warning() {
    let document =
        document("post /widgets size href\nget /widgets/{id} - id,size\ndelete /widgets/{id} - -");
    let messages = lowered(&document, "version: 5").1;
    assert!(
        messages.iter().all(|one| one.code != Code::IdUntold),
        "{messages:#?}"
    );
    let respond = |store: &mut Store, line: &str, body: &Json| match store.respond(line, body) {
        (201, _) => (201, json!({"href": "/widgets/w1"})),
        other => other,
    };
    let mut api = api(&document, "version: 5", respond).await;
    api.converges(&json!({"size": "a"})).await;
    assert_eq!(api.ids(), ["w1"]);
}

#[test]
fn the_import_id_has_the_path_of_the_list() {
    let document = document(
        "post /edges app!,other! id,app,other\nget /apps/{id}/edges - *id,app,other\ndelete /edges/{id} - -",
    );
    let entry = "create: POST /edges, delete: 'DELETE /edges/{id}', read: {list: 'GET /apps/{app}/edges', where: {id: id}}";
    let model = regenerated(None, &document, &mapping(5, entry));
    assert_eq!(model.resources["acme_widget"].import, ["app", "id"]);
    let (model, messages) = lowered(
        &document,
        &mapping(5, &format!("{entry}, import: '{{id}}'")),
    );
    assert!(model.is_some());
    assert!(
        messages
            .iter()
            .any(|one| one.message.starts_with("no import can work")),
        "{messages:#?}"
    );
}

#[tokio::test]
async fn an_update_sends_a_required_shared_list_also_without_elements() {
    for method in ["put", "patch"] {
        let document = document(&format!(
            "post /widgets name! id,name,doors[]\nget /widgets/{{id}} - id,name,doors[]
            {method} /widgets/{{id}} name!,doors[]! -\ndelete /widgets/{{id}} - -"
        ));
        let entry = "attributes: {doors: {own: listed}}";
        let mut api = api(&document, &mapping(5, entry), Store::respond).await;
        api.converges(&json!({"name": "a"})).await;
        api.converges(&json!({"name": "b"})).await;
        assert_eq!(api.first()["doors"], json!([]), "{method}");
        api.set("doors", json!(["cellar"]));
        api.converges(&json!({"name": "c"})).await;
        assert_eq!(api.first()["doors"], json!(["cellar"]), "{method}");
    }
}

#[tokio::test]
async fn a_value_that_only_writes_return_is_no_warning() {
    let document = document("crud /widgets name! id,name,created_by_id");
    let respond = |store: &mut Store, line: &str, body: &Json| {
        let (status, mut widget) = store.respond(line, body);
        if !body.is_null() {
            widget["created_by_id"] = json!("u1");
        }
        (status, widget)
    };
    let mut api = api(&document, "version: 5", respond).await;
    for name in ["a", "b", "c"] {
        api.converges(&json!({"name": name})).await;
    }
}

#[test]
fn an_object_without_a_resource_is_looked_up_by_the_stated_attribute() {
    let document = document(
        "get /meshes/{mesh}/machines - *id,name,host\nget /widget/{widgetId} - id,name,host",
    );
    let by = "data_sources: {one: {by: [host]}}";
    let entry = format!("list: 'GET /meshes/{{mesh}}/machines', {by}");
    let model = regenerated(None, &document, &mapping(5, &entry));
    let source = &model.data_sources["acme_widget"];
    assert!(
        source
            .search
            .as_ref()
            .unwrap()
            .by
            .contains(&"host".to_owned())
    );
    assert_eq!(source.arguments["mesh"].presence, Presence::Optional);
    let messages = lowered(&document, &mapping(5, by)).1;
    assert!(
        messages[0].help.as_ref().unwrap().contains("under `list`"),
        "{messages:#?}"
    );
}

#[test]
fn placeholders_take_the_name_before_or_after_a_rename() {
    let document = document(
        "post /widgets title!,size -\nget /widgets - *title,size\npost /widgets/remove title! -",
    );
    let [old, new] = ["title", "name"].map(|name| {
        let entry = format!(
            "create: {{call: POST /widgets, body: {{title: '{{{name}}}', size: '{{size}}'}}}}, \
             read: {{list: GET /widgets, where: {{title: {name}}}}}, \
             delete: {{call: POST /widgets/remove, body: {{title: '{{{name}}}'}}}}, attributes: {{title: {{rename: name}}}}"
        );
        regenerated(None, &document, &mapping(5, &entry)).resources["acme_widget"].operations.clone()
    });
    assert_eq!(old, new);
}

#[test]
fn a_parameter_before_a_suffix_takes_another_attribute() {
    let document = document(
        "post /widgets.json name! id,name\nget /widgets/{id}.json - id,name\ndelete /widgets/{id}.json - -",
    );
    let entry = "read: 'GET /widgets/{name}.json', delete: 'DELETE /widgets/{name}.json'";
    let model = regenerated(None, &document, &mapping(5, entry));
    assert_eq!(model.resources["acme_widget"].import, ["name"]);
}

#[test]
fn a_credential_fills_a_required_parameter() {
    let document = document("crud /widgets?ticket! name! id,name");
    let model = regenerated(
        None,
        &document,
        "version: 5\nprovider: {auth: {ticket: {to: 'query:ticket'}}}",
    );
    assert!(
        !model.resources["acme_widget"]
            .attributes
            .contains_key("ticket")
    );
}

#[test]
fn a_misplaced_line_is_rejected_with_the_right_one() {
    for (entry, line) in [
        ("update: false", "skip: [update]"),
        (
            "read: {list: GET /widgets, pagination: none}",
            r#"list: {call: "GET /widgets", pagination: "none"}"#,
        ),
    ] {
        let messages = lowered(&document("crud /widgets name! id,name"), &mapping(5, entry)).1;
        assert!(
            messages[0].help.as_ref().unwrap().contains(line),
            "{messages:#?}"
        );
    }
}
