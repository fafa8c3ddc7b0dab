//! Every operation takes any attribute in its path, query, headers and body.

use super::*;
use tfsdk_testing::Action;

#[tokio::test]
async fn a_key_may_have_another_name_and_place_in_each_request() {
    let document = document(
        "post /v1/add name,size -
         post /v1/get crew size
         post /v1/edit?handle! size -
         post /v1/drop crews[] -",
    );
    let entry = "create: POST /v1/add, read: {call: POST /v1/get, body: {crew: '{name}'}}, \
                 update: {call: POST /v1/edit, query: {handle: '{name}'}}, \
                 delete: {call: POST /v1/drop, body: {crews: ['{name}']}}";
    for version in [3, 4] {
        let respond = |object: &mut Json, line: &str, body: &Json| {
            match line {
                "POST /v1/add" if body["name"] == "a" => *object = json!({"size": body["size"]}),
                "POST /v1/edit?handle=a" => *object = body.clone(),
                "POST /v1/get" if *body == json!({"crew": "a"}) => {
                    return Some(or_404(object, object.clone()));
                }
                "POST /v1/drop" if *body == json!({"crews": ["a"]}) => *object = Json::Null,
                _ => return None,
            }
            Some((200, json!({})))
        };
        lifecycle(
            serving(&document, &mapping(version, entry), respond).await,
            sizes(),
            ("size", json!("odd")),
            "a",
        )
        .await;
    }
}

#[tokio::test]
async fn a_template_places_the_other_arguments_and_defines_its_own() {
    let document = document(
        "post /others Spec=size -\npost /put title!,spec@Spec,notify? -\nget /zones/{zone}/get/{key} - size\ndelete /drop/{key} - -",
    );
    let write = "{call: POST /put, body: {title: '{name}', spec: '{*}', notify: false}}";
    let entry = format!(
        "create: {write}, update: {write}, read: 'GET /zones/north/get/{{name}}', delete: 'DELETE /drop/{{name}}'"
    );
    let respond = |object: &mut Json, line: &str, body: &Json| {
        match line {
            "POST /put"
                if *body
                    == json!({"title": "a", "spec": {"size": body["spec"]["size"]}, "notify": false}) =>
            {
                *object = body["spec"].clone()
            }
            "GET /zones/north/get/a" => return Some(or_404(object, object.clone())),
            "DELETE /drop/a" => *object = Json::Null,
            _ => return None,
        }
        Some((204, Json::Null))
    };
    lifecycle(
        serving(&document, &mapping(4, &entry), respond).await,
        sizes(),
        ("size", json!("odd")),
        "a",
    )
    .await;
}

#[tokio::test]
async fn an_object_or_its_member_may_be_sent_by_a_request_of_its_own() {
    let document = document(
        "post /widgets name!,settings@Settings Widget=id,name,settings@Settings
         get /widgets/{id} - Widget=id,name,settings@Settings
         delete /widgets/{id} - -
         post /widgets/{id}/set Settings=theme,font -",
    );
    let config = |theme, font| json!({"name": "a", "settings": {"theme": theme, "font": font}});
    for (body, sent, font_change) in [
        (
            "'{settings}'",
            json!({"theme": "dark", "font": "mono"}),
            Action::Update,
        ),
        (
            "{settings: '{settings}'}",
            json!({"settings": {"theme": "dark", "font": "mono"}}),
            Action::Update,
        ),
        (
            "{theme: '{settings.theme}'}",
            json!({"theme": "dark"}),
            Action::Replace,
        ),
    ] {
        let respond = move |object: &mut Json, line: &str, body: &Json| {
            match line {
                "POST /widgets" => {
                    *object = json!({"id": "w1", "name": "a", "settings": body["settings"]})
                }
                "POST /widgets/w1/set" if *body == sent => {
                    object["settings"]["theme"] = json!("dark")
                }
                "GET /widgets/w1" => {}
                _ => return None,
            }
            Some((200, object.clone()))
        };
        let entry =
            format!("then: [{{when: update, call: 'POST /widgets/{{id}}/set', body: {body}}}]");
        let mut api = serving(&document, &mapping(3, &entry), respond).await;
        api.converges(&config("light", "mono")).await;
        assert_eq!(
            api.plan(&config("dark", "mono")).await.action,
            Action::Update,
            "{body}"
        );
        api.converges(&config("dark", "mono")).await;
        assert_eq!(
            api.plan(&config("dark", "serif")).await.action,
            font_change,
            "{body}"
        );
    }
}

#[tokio::test]
async fn a_further_read_may_be_a_post_without_a_schema() {
    let document = document(
        "put /widgets/{name} size,kind -\nget /widgets/{name} - kind\ndelete /widgets/{name} - -\npost /measure of -",
    );
    let entry = "read: ['GET /widgets/{name}', {call: POST /measure, body: {of: '{name}'}}], attributes: {size: {from: text}}";
    let respond = |object: &mut Json, line: &str, body: &Json| match line {
        "POST /measure" if *body == json!({"of": "a"}) => {
            Some((200, json!({"text": object["size"]})))
        }
        _ => by_name(|object| or_404(object, json!({})))(object, line, body),
    };
    lifecycle(
        serving(&document, &mapping(4, entry), respond).await,
        sizes(),
        ("size", json!("odd")),
        "a",
    )
    .await;
}

#[test]
fn a_constant_satisfies_a_required_parameter_of_the_list() {
    let document =
        document("crud /widgets name! Widget=id,name\nget /widgets?pattern! - *Widget=id,name");
    let model = lowered(&document, &mapping(7, "list: {query: {pattern: '*'}}"))
        .0
        .unwrap();
    let list = model.resources["acme_widget"]
        .operations
        .list
        .as_ref()
        .unwrap();
    assert_eq!(
        list.query["pattern"],
        generator::model::Argument::Constant("*".to_owned())
    );
    assert!(
        !model.data_sources["acme_widgets"]
            .arguments
            .contains_key("pattern")
    );
}

#[test]
fn braces_around_no_attribute_stay_a_constant_before_version_4() {
    let document = document("crud /widgets name! Widget=id,name");
    let entry = "read: {query: {fields: '{edges}'}}";
    let model = lowered(&document, &mapping(3, entry)).0.unwrap();
    let read = model.resources["acme_widget"]
        .operations
        .read
        .as_ref()
        .unwrap();
    assert_eq!(
        read.query["fields"],
        generator::model::Argument::Constant("{edges}".to_owned())
    );
    assert_eq!(lowered(&document, &mapping(4, entry)).0, None);
}

#[test]
fn a_key_that_only_addresses_a_further_request_is_not_updated_by_it() {
    let document = document(
        "post /widgets name!,size -\nget /widgets/{name} - name,size\ndelete /widgets/{name} - -\n\
         put /widgets/resize name!,size -\nput /widgets/{name}/title name! -",
    );
    for (then, replaces) in [
        (
            "call: PUT /widgets/resize, body: {name: '{name}', size: '{size}'}",
            true,
        ),
        (
            "call: 'PUT /widgets/{name}/title', body: {name: '{name}'}",
            false,
        ),
    ] {
        let entry = format!("then: [{{when: update, {then}}}]");
        let model = lowered(&document, &mapping(4, &entry)).0.unwrap();
        let name = &model.resources["acme_widget"].attributes["name"];
        assert_eq!(name.replaces, replaces, "{then}");
    }
}

#[tokio::test]
async fn a_follow_up_without_a_body_follows_every_create() {
    let document = document(
        "post /widgets name!,note id,name,note\nget /widgets/{id} - id,name,note\npatch /widgets/{id} note id,name,note\ndelete /widgets/{id} - -\npost /widgets/{id}/start - -",
    );
    let mapping = mapping(
        4,
        "then: [{when: create, call: 'POST /widgets/{id}/start'}]",
    );
    // `note` is the only argument that an update can send.
    for config in [json!({"name": "a"}), json!({"name": "a", "note": "b"})] {
        let mut api = api(&document, &mapping, |store, line, body| match line {
            "POST /widgets/w1/start" => {
                store.widgets.get_mut("w1").unwrap()["started"] = json!(true);
                (204, Json::Null)
            }
            _ => store.respond(line, body),
        })
        .await;
        api.converges(&config).await;
        assert_eq!(api.first()["started"], true, "{config}");
    }
}
