//! Requests and responses that follow conventions: one attribute for each field, written and read back.

use super::widgets::{Server, api, body, document, model, outline, parameters, schema, widget};
use generator::model::{Equality, Presence};
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

fn json_api() -> Json {
    let of = |kind| json!({"id!": "string", "type!": {"=": {"type": "string", "enum": [kind]}}});
    let mut owner = schema(&of("people"));
    owner["nullable"] = true.into();
    let resource = json!({"data!": {
        "id": "string",
        "type": {"=": {"type": "string", "enum": ["widgets"]}},
        "attributes": {"name!": "string", "type": "string"},
        "relationships": {"owner": {"data!": {"=": owner}}, "racks": {"data!": [of("racks")]}},
        "links": {"self": "string", "related": "string"},
    }});
    let mut document = document(&resource, &resource);
    document["paths"]["/widgets"]
        .as_object_mut()
        .unwrap()
        .remove("get");
    document
}

#[tokio::test]
async fn json_api_attributes_and_relationships_are_arguments() {
    let respond = |stored: &Json| {
        let mut response = stored.clone();
        response["data"]["id"] = "1".into();
        response
    };
    let mut server = Server::start(&json_api(), "", respond).await;
    let config = json!({"name": "a", "type": "t", "owner_id": "7", "rack_ids": ["2"]});
    let mut data = json!({"type": "widgets", "attributes": {"name": "a", "type": "t"}, "relationships": {
        "owner": {"data": {"type": "people", "id": "7"}},
        "racks": {"data": [{"type": "racks", "id": "2"}]},
    }});
    assert_eq!(server.apply(&config).await["data"], data);

    let config = json!({"name": "b", "type": "t"});
    data["id"] = "1".into();
    data["attributes"]["name"] = "b".into();
    data["relationships"] = json!({"owner": {"data": null}, "racks": {"data": []}});
    assert_eq!(server.apply(&config).await["data"], data);
    let outside = json!([{"type": "racks", "id": "9"}]);
    server
        .reads_back(&config, "/data/relationships/racks/data", outside)
        .await;
}

#[test]
fn named_properties_keep_their_structure() {
    let outline = |mapping| outline(&model(&json_api(), mapping).0.resources["acme_widget"]);
    let named = outline("resources: {widget: {attributes: {attributes.name: {replace: true}}}}");
    assert!(named.starts_with("attributes id owner_id<"), "{named}");
}

#[tokio::test]
async fn references_and_expanded_ids_are_written_and_read_back() {
    let team = json!({"id": "integer", "name": "string"});
    let request = json!({"rack": {"id!": "string"}, "editors": ["integer"], "lead_id": "integer"});
    let response = json!({"id": "string", "rack": {"id": "string", "name": "string"}, "editors": [team], "lead": team});
    let respond = |stored: &Json| {
        let team = |id: &Json| {
            if id.is_null() {
                Json::Null
            } else {
                json!({"id": id, "name": "x"})
            }
        };
        let editors: Vec<_> = stored["editors"]
            .as_array()
            .unwrap()
            .iter()
            .rev()
            .map(team)
            .collect();
        json!({"id": "1", "rack": stored["rack"], "editors": editors, "lead": team(&stored["lead_id"])})
    };
    let mut server = Server::start(&document(&request, &response), "", respond).await;
    let config = json!({"rack_id": "r1", "editors": [4, 9], "lead_id": 3});
    let sent = json!({"rack": {"id": "r1"}, "editors": [4, 9], "lead_id": 3});
    assert_eq!(server.apply(&config).await, sent);
    let config = json!({"rack_id": "r2", "editors": [4, 9], "lead_id": 3});
    assert_eq!(server.apply(&config).await, json!({"rack": {"id": "r2"}}));
    server.reads_back(&config, "/lead_id", Json::Null).await;
    server.apply(&config).await;
    server.reads_back(&config, "/editors", json!([4])).await;
}

#[tokio::test]
async fn a_bare_list_is_one_attribute() {
    let list = json!(["string"]);
    let bare: fn(&Json) -> Json = Json::clone;
    for (request, name, pointer, respond) in [
        (
            json!({"words!": list}),
            "words",
            "/words/0",
            (|stored| stored["words"].clone()) as fn(&Json) -> Json,
        ),
        (list.clone(), "words", "/0", bare),
    ] {
        let document = api(json!({"/books/{book}/words": {
            "parameters": parameters(&["book"]),
            "get": {"responses": {"200": body(&list)}},
            "put": {"requestBody": body(&request), "responses": {"204": {"description": ""}}},
        }}));
        let mapping = "resources: {widget: \"/books/{book}/words\"}";
        let mut server = Server::start(&document, mapping, respond).await;
        for word in ["a", "b"] {
            let sent = server.apply(&json!({"book": "1", name: [word]})).await;
            assert_eq!(sent.pointer(pointer).unwrap(), word);
        }
        server
            .reads_back(&json!({"book": "1", name: ["b"]}), pointer, "c".into())
            .await;
    }
}

#[tokio::test]
async fn a_secret_key_of_a_map_that_is_never_returned_is_no_diff() {
    let map = json!({"=": {"type": "object", "additionalProperties": {"type": "string"}}});
    let document = document(
        &json!({"config": map}),
        &json!({"id": "string", "config": map}),
    );
    let respond = |stored: &Json| json!({"id": "1", "config": {"url": stored["config"]["url"]}});
    let mut server = Server::start(&document, "", respond).await;
    server
        .apply(&json!({"config": {"url": "a", "secret": "x"}}))
        .await;
    let config = json!({"config": {"url": "a", "secret": "y"}});
    assert_eq!(server.apply(&config).await["config"]["secret"], "y");
    server.stored.lock().unwrap()["config"]["url"] = "b".into();
    assert_eq!(server.next(&config).await, Action::Update);
}

#[test]
fn request_fields_are_found_in_responses_of_the_usual_shapes() {
    let (text, named) = ("string", json!({"id": "integer", "name": "string"}));
    let hidden = json!({"=": {"type": "string", "writeOnly": true}});
    for (request, mut response, wanted) in [
        (
            json!({"DisplayName": text}),
            json!({"display_name": text}),
            "display_name id",
        ),
        (
            json!({"admin": "boolean"}),
            json!({"is_admin": "boolean"}),
            "admin<is_admin id",
        ),
        (
            json!({"password": text}),
            json!({"has_password": "boolean"}),
            "has_password id password?",
        ),
        (
            json!({"tags": [text]}),
            json!({"tags": [named]}),
            "id tags</tags/*/name",
        ),
        (
            json!({"tag_ids": ["integer"]}),
            json!({"tags": {"count": "integer", "results": [named]}}),
            "id tag_ids</tags/results/*/id tags",
        ),
        (
            json!({"teams": ["integer"]}),
            json!({"teams": [{"id": "integer", "team_id": "integer"}]}),
            "id teams</teams/*/team_id",
        ),
        (
            json!({"teams": ["integer"]}),
            json!({"teams": [{"team": named}]}),
            "id teams</teams/*/team/id",
        ),
        (
            json!({"state": text}),
            json!({"state": {"value": text, "label": text}}),
            "id state</state/value",
        ),
        (
            json!({"owner_id": hidden}),
            json!({"owner": {"id": text}}),
            "id owner_id</owner/id",
        ),
        (
            json!({"owner_id": text}),
            json!({"_embedded": {"owner": {"id": text}}}),
            "id owner_id</_embedded/owner/id",
        ),
        (
            json!({"volumes": [text]}),
            json!({"volume_ids": [text]}),
            "id volumes<volume_ids",
        ),
        (
            json!({"owner_id": text}),
            json!({"owner_name": text}),
            "id owner_id? owner_name",
        ),
        (
            json!({"certificate": text}),
            json!({"certificate": named}),
            "certificate? id",
        ),
        (
            json!({"note": text}),
            json!({"details": {"note": text}}),
            "id note</details/note",
        ),
        (
            json!({"office_city": text}),
            json!({"office": {"city": text, "zip": text}}),
            "id office office_city</office/city",
        ),
        (
            json!({"note": text}),
            json!({"vendor": {"id": text, "note": text}}),
            "id note? vendor",
        ),
        (
            json!({"a": text, "options": {"b": text}}),
            json!({"a": text, "b": text}),
            "a b id",
        ),
        (
            json!({"tags": [{"id!": "integer"}]}),
            json!({"tags": [named]}),
            "id tag_ids</tags/*/id",
        ),
        (
            json!({"rack": {"id!": text, "slot": text}}),
            json!({"rack": {"id": text, "slot": text}}),
            "id rack",
        ),
    ] {
        response["id"] = text.into();
        assert_eq!(outline(&widget(request, response, "")), wanted);
    }
}

#[test]
fn the_mapping_projects_and_undoes() {
    let request = json!({"roles": ["string"]});
    let response = json!({"id": "string", "roles": [{"id": "string", "title": "string"}]});
    let with = |entry| {
        let mapping = format!("resources: {{widget: {{attributes: {{roles: {entry}}}}}}}");
        widget(request.clone(), response.clone(), &mapping)
    };
    assert_eq!(
        outline(&with("{from: roles.*.title}")),
        "id roles</roles/*/title"
    );
    assert_eq!(outline(&with("{from: roles}")), "id roles?");
    let equality = |entry| with(entry).attributes["roles"].equality.clone();
    assert_eq!(equality("{replace: true}"), Equality::Unordered);
    assert_eq!(equality("{order: keep}"), Equality::Exact);
}

#[test]
fn links_and_copies_are_left_out_unless_the_mapping_names_them() {
    let link = json!({"href": "string"});
    let response = json!({"id": "string", "name": "string", "_links": {"self": link, "next": link},
        "owner": {"id": "integer", "login": "string"}, "endpoint": {"id": "string", "host": "string"}});
    let request = json!({"name": "string"});
    let (provider, _) = model(&document(&request, &response), "");
    let kept = "endpoint id name owner_id</owner/id self_link</_links/self/href";
    assert_eq!(outline(&provider.resources["acme_widget"]), kept);
    let mut listed = provider.skipped.iter().filter(|one| one.deliberate);
    assert!(listed.any(|one| one.reason.starts_with("`owner` is left out")));
    assert!(
        provider.data_sources["acme_widgets"]
            .attributes
            .contains_key("owner")
    );
    let restored = widget(
        request,
        response,
        "rules: [{match: '*:owner', ignore: false}]",
    );
    assert!(restored.attributes.contains_key("owner"));
}

#[test]
fn a_secret_in_a_section_is_hidden_in_lists_too() {
    let response = json!({"id": "string", "details": {"wiring": "string"}});
    let mapping = "resources: {widget: {attributes: {wiring: {sensitive: true}}}}";
    let (provider, _) = model(&document(&json!({"wiring": "string"}), &response), mapping);
    let details = &provider.data_sources["acme_widgets"].attributes["details"];
    assert!(details.kind.object().unwrap()["wiring"].sensitive);
}

#[test]
fn memberships_are_unordered_and_sequences_are_not() {
    let described = json!({"=": {"type": "array", "items": {"type": "string"}, "description": "Tried in order."}});
    let fields = json!({"tags": ["string"], "team_ids": ["integer"], "rule_ids": ["integer"], "steps": ["string"], "group_ids": described});
    let resource = widget(fields.clone(), fields, "");
    let unordered = resource
        .attributes
        .iter()
        .filter(|(_, list)| list.equality == Equality::Unordered);
    assert_eq!(
        unordered.map(|(name, _)| name).collect::<Vec<_>>(),
        ["tags", "team_ids"]
    );
}

#[tokio::test]
async fn kubernetes_objects_have_a_constant_type_and_a_computed_status() {
    let format = |format| json!({"=": {"type": "string", "format": format}});
    let mut object = schema(&json!({"id": {"=": {"type": "string", "readOnly": true}},
        "apiVersion": "string", "kind": "string", "status": {"phase": "string"},
        "metadata": {"resourceVersion": "string", "managedFields": [{"manager": "string"}]},
        "port": format("int-or-string"), "cpu": format("quantity"), "host": format("hostname")}));
    object["x-kubernetes-group-version-kind"] =
        json!([{"group": "apps", "version": "v1", "kind": "Widget"}]);
    let document = document(&json!({"=": object}), &json!({"=": object}));
    let resource = &model(&document, "").0.resources["acme_widget"];
    assert_eq!(resource.attributes["status"].presence, Presence::Computed);
    assert_eq!(
        resource.attributes["metadata"].kind.object().unwrap().len(),
        1
    );
    let respond = |stored: &Json| json!({"id": "1", "port": stored["port"], "cpu": "500m", "host": "example.com."});
    let mut server = Server::start(&document, "", respond).await;
    let config = json!({"port": "8080", "cpu": "0.5", "host": "Example.com"});
    let sent = json!({"apiVersion": "apps/v1", "kind": "Widget", "port": 8080, "cpu": "0.5", "host": "Example.com"});
    assert_eq!(server.apply(&config).await, sent);
    server.reads_back(&config, "/port", "http".into()).await;
}

#[test]
fn parents_that_responses_expand_keep_the_name_of_their_parameter() {
    let account = json!({"id": "integer", "login": "string"});
    let response = body(
        &json!({"id": "integer", "name": "string", "owner": account, "organization": account}),
    );
    let create =
        json!({"requestBody": body(&json!({"name!": "string"})), "responses": {"201": response}});
    let resource = |item: &str, names: &[&str], entry: &str| {
        let document = api(json!({
            "/orgs/{org}/widgets": {"parameters": parameters(&["org"]), "post": create},
            item: {"parameters": parameters(names), "get": {"responses": {"200": response}},
                "delete": {"responses": {"204": {"description": ""}}}},
        }));
        let mapping = format!(
            "resources: {{widget: {{at: '{item}', create: 'POST /orgs/{{org}}/widgets', {entry}}}}}"
        );
        model(&document, &mapping).0.resources["acme_widget"].clone()
    };
    let by_id = resource("/widgets/{id}", &["id"], "");
    assert_eq!(by_id.attributes["org"].wire, "/organization/login");
    let by_name = resource(
        "/widgets/{owner}/{name}",
        &["owner", "name"],
        "attributes: {org: {rename: owner}}",
    );
    assert_eq!(by_name.import, ["owner", "name"]);
    assert_eq!(by_name.operations.create.path_parameters["org"], "owner");
    assert!(!by_name.attributes.contains_key("org"));
}

#[test]
fn a_resource_whose_arguments_are_mostly_unread_has_a_doubt() {
    let request = json!({"a": "string", "b": "string", "c": "string"});
    let resource = widget(request, json!({"id": "string", "a": "string"}), "");
    assert!(resource.doubts.iter().any(|one| one.rule == "read.partial"));
}

#[test]
fn a_parameter_that_is_a_path_keeps_its_slashes_unless_it_is_described_as_encoded() {
    for (name, description, expected) in [
        ("path", "", "/widgets/{path+}"),
        ("file_path", "URL-encoded.", "/widgets/{file_path}"),
        ("id_or_path", "", "/widgets/{id_or_path}"),
    ] {
        let (mut declared, note) = (parameters(&[name]), body(&json!({"note": "string"})));
        declared[0]["description"] = description.into();
        let document = api(json!({format!("/widgets/{{{name}}}"): {
            "parameters": declared,
            "get": {"responses": {"200": note}},
            "put": {"requestBody": note, "responses": {"200": note}},
        }}));
        let provider = model(&document, "").0;
        assert_eq!(
            provider.resources["acme_widget"].operations.create.path,
            expected
        );
    }
}

#[test]
fn allow_lists_are_unordered_unless_their_name_implies_an_order() {
    let lists = json!({"allowed_headers": ["string"], "allowed_ciphers": ["string"]});
    let resource = widget(lists.clone(), lists, "");
    assert_eq!(
        resource.attributes["allowed_headers"].equality,
        Equality::Unordered
    );
    assert_eq!(
        resource.attributes["allowed_ciphers"].equality,
        Equality::Exact
    );
}
