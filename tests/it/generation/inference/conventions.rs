//! The conventions for operations, names, candidates and secrets, each with variations.

use super::model;
use generator::diagnostic::Sink;
use generator::model::{Operation, Presence, Provider, Resource};
use generator::source::Sources;
use generator::{Inputs, understand};
use serde_json::{Value, json};
use std::path::Path;

/// The schema of `Name=a,b[],c!,d@Other`: strings, lists, required properties and references. A leading `*` makes it a list of those.
fn schema(text: &str, document: &mut Value) -> Value {
    if let Some(element) = text.strip_prefix('*') {
        return json!({"type": "array", "items": schema(element, document)});
    }
    if let Some((one, other)) = text.split_once('|') {
        return json!({"oneOf": [schema(one, document), schema(other, document)]});
    }
    let (name, fields) = text.split_once('=').unwrap_or(("", text));
    let mut object = json!({"type": "object", "required": []});
    for field in fields.split(',') {
        if let Some((property, schema)) = field.split_once('@') {
            object["properties"][property] =
                json!({"$ref": format!("#/components/schemas/{schema}")});
            continue;
        }
        let property = field.trim_end_matches(['!', '[', ']', '{', '}', '?']);
        object["properties"][property] = match field.trim_end_matches('!').chars().last() {
            Some(']') => json!({"type": "array", "items": {"type": "string"}}),
            Some('}') => json!({"type": "object"}),
            Some('?') => json!({"type": "boolean"}),
            _ => json!({"type": "string"}),
        };
        if let (true, Some(required)) = (field.ends_with('!'), object["required"].as_array_mut()) {
            required.push(json!(property));
        }
    }
    if name.is_empty() {
        return object;
    }
    document["components"]["schemas"][name] = object;
    json!({"$ref": format!("#/components/schemas/{name}")})
}

/// Each line has a method, a path, the request, the response and a summary, which may end in `#tag`.
/// `-` is no body, `crud` stands for the four usual operations, and a path may end in `?optional&required!`.
pub fn document(calls: &str) -> Value {
    let mut document = json!({"openapi": "3.0.3", "info": {"title": "Garden", "version": "1"}});
    for call in calls.trim().lines() {
        let words: Vec<&str> = call.split_whitespace().collect();
        let [method, path, request, response, ref summary @ ..] = words[..] else {
            panic!("too few words in `{call}`");
        };
        let (path, query) = path.split_once('?').unwrap_or((path, ""));
        let (summary, item) = (summary.join(" "), format!("{path}/{{id}}"));
        let operations = match method {
            "crud" => vec![
                ("post", path, request, response),
                ("get", &item, "-", response),
                ("put", &item, request, response),
                ("delete", &item, "-", "-"),
            ],
            _ => vec![(method, path, request, response)],
        };
        for (method, path, request, response) in operations {
            let (summary, tag) = summary.split_once('#').unwrap_or((&summary, "none"));
            let mut body = |text| match text {
                "-" => json!({"description": ""}),
                _ => {
                    json!({"description": "", "content": {"application/json": {"schema": schema(text, &mut document)}}})
                }
            };
            let mut operation = json!({"summary": summary.trim(), "tags": [tag], "responses": {"200": body(response)}});
            if request != "-" {
                operation["requestBody"] = body(request);
            }
            if !query.is_empty() {
                let parameters = query.split('&').map(|name| {
                    json!({"name": name.trim_end_matches('!'), "in": "query", "required": name.ends_with('!'), "schema": {"type": "string"}})
                });
                operation["parameters"] = parameters.collect();
            }
            document["paths"][path][method] = operation;
        }
    }
    document
}

pub fn mapped(calls: &str, mapping: &str) -> Provider {
    let sources = Sources::default();
    let file = sources.add(Path::new("openapi.json"), document(calls).to_string());
    model(sources, &[file.expect("JSON")], mapping).unwrap_or_else(|messages| panic!("{messages}"))
}

pub fn inferred(calls: &str) -> Provider {
    mapped(calls, "{}")
}

fn names(provider: &Provider) -> Vec<&str> {
    provider.resources.keys().map(|name| &name[2..]).collect()
}

/// Create, read, update and delete.
pub fn operations(resource: &Resource) -> String {
    let own = &resource.operations;
    let spelled = |call: Option<&Operation>| {
        call.map_or("-".to_owned(), |call| {
            format!("{} {}", call.method.as_str(), call.path)
        })
    };
    let all = [
        Some(&own.create),
        own.read.as_ref(),
        own.update.as_ref(),
        own.delete.as_ref(),
    ];
    all.map(spelled).join(", ")
}

#[track_caller]
fn assert_resource(calls: &str, name: &str, expected: &str) -> Resource {
    let provider = inferred(calls);
    assert_eq!(names(&provider), [name]);
    let resource = provider.resources[&format!("x_{name}")].clone();
    assert_eq!(operations(&resource), expected);
    resource
}

#[test]
fn format_suffixes_are_no_part_of_a_collection_or_a_name() {
    assert_resource(
        "post /accounts/{account}/keys.json name sid,name
         get /accounts/{account}/keys/{sid}.json - sid,name
         delete /accounts/{account}/keys/{sid}.json - -",
        "key",
        "POST /accounts/{account}/keys.json, GET /accounts/{account}/keys/{sid}.json, -, \
         DELETE /accounts/{account}/keys/{sid}.json",
    );
    assert_resource(
        "get /branding.json - colour\nput /branding.json colour colour",
        "branding",
        "PUT /branding.json, GET /branding.json, PUT /branding.json, -",
    );
}

#[test]
fn each_fragment_with_a_create_and_a_read_is_a_resource() {
    let provider = inferred(
        "post /pots#Round radius id,radius
         get /pots/{id}#Round - id,radius
         post /pots#SquarePot side id,side
         get /pots/{id}#SquarePot - id,side
         delete /pots/{id} - -",
    );
    assert_eq!(names(&provider), ["round_pot", "square_pot"]);
    for (pot, own) in provider.resources.values().zip(["radius", "side"]) {
        assert_eq!(
            operations(pot),
            "POST /pots, GET /pots/{id}, -, DELETE /pots/{id}"
        );
        assert_eq!(Vec::from_iter(pot.attributes.keys()), ["id", own]);
    }
}

#[test]
fn a_parent_of_the_create_may_have_the_name_of_the_id() {
    for parameter in ["id", "pk"] {
        let provider = inferred(&format!(
            "post /beds/{{{parameter}}}/pots name {parameter},name
             get /pots/{{{parameter}}} - {parameter},name
             delete /pots/{{{parameter}}} - -"
        ));
        let pot = &provider.resources["x_pot"];
        let parent = &pot.operations.create.path_parameters[parameter];
        assert_eq!(*parent, format!("bed_{parameter}"));
        assert_eq!(pot.attributes[parameter].presence, Presence::Computed);
    }
}

#[test]
fn the_owner_in_the_path_of_the_item_is_the_parent_of_the_create() {
    let pot = assert_resource(
        "post /user/pots name id,name
         post /admin/users/{user}/pots name id,name
         post /clubs/{club}/pots name id,name
         get /pots/{owner}/{name} - id,name
         delete /pots/{owner}/{name} - -",
        "pot",
        "POST /clubs/{club}/pots, GET /pots/{owner}/{name}, -, DELETE /pots/{owner}/{name}",
    );
    assert_eq!(pot.operations.create.path_parameters["club"], "owner");
}

#[test]
fn operations_under_another_prefix_belong_to_the_object() {
    assert_resource(
        "post /admin/users name id,name
         patch /admin/users/{name} name id,name
         delete /admin/users/{name} - -
         get /users/{name} - id,name",
        "user",
        "POST /admin/users, GET /users/{name}, PATCH /admin/users/{name}, DELETE /admin/users/{name}",
    );
    assert_resource(
        "post /v1/users name id,name
         get /v1/users/{id} - id,name
         put /v1/admin/users/{id} name id,name
         delete /v1/admin/users/{id} - -",
        "user",
        "POST /v1/users, GET /v1/users/{id}, PUT /v1/admin/users/{id}, DELETE /v1/admin/users/{id}",
    );
}

#[test]
fn the_most_stable_key_addresses_an_object_that_has_several() {
    let group = assert_resource(
        "post /groups id,name,size - Create
         get /groups/id/{id} - -
         post /groups/id/{id} name,size - Update
         delete /groups/id/{id} - -
         get /groups/by-name/{name} - -
         post /groups/by-name/{name} size - Update
         delete /groups/by-name/{name} - -",
        "group",
        "POST /groups, GET /groups/id/{id}, POST /groups/id/{id}, DELETE /groups/id/{id}",
    );
    assert_ne!(group.attributes["id"].presence, Presence::Required);
}

#[test]
fn a_post_that_only_creates_is_not_repeated_where_a_subpath_updates() {
    let calls = |summary: &str| {
        format!(
            "post /pots/{{name}} kind,note,size - {summary}
             get /pots/{{name}} - kind,note,size
             delete /pots/{{name}} - -
             post /pots/{{name}}/tune note,size -"
        )
    };
    let expected = |update| {
        format!("POST /pots/{{name}}, GET /pots/{{name}}, {update}, DELETE /pots/{{name}}")
    };
    let pot = assert_resource(
        &calls("Enable a pot"),
        "pot",
        &expected("POST /pots/{name}/tune"),
    );
    assert!(pot.attributes["kind"].replaces && !pot.attributes["note"].replaces);
    assert_resource(
        &calls("Create or update a pot"),
        "pot",
        &expected("POST /pots/{name}"),
    );
}

#[test]
fn a_single_create_beats_a_bulk_one() {
    assert_resource(
        "post /pots *name,size *name,size
         put /pots/{name} - name,size Create a pot
         get /pots/{name} - name,size
         patch /pots/{name} size name,size
         delete /pots/{name} - -",
        "pot",
        "PUT /pots/{name}, GET /pots/{name}, PATCH /pots/{name}, DELETE /pots/{name}",
    );
    let provider =
        inferred("post /pots names[]!,size|name!,size id,name,size\nget /pots/{id} - id,name,size");
    let attributes = &provider.resources["x_pot"].attributes;
    assert_eq!(Vec::from_iter(attributes.keys()), ["id", "name", "size"]);
    assert_eq!(attributes["name"].presence, Presence::Required);
}

#[test]
fn a_free_form_field_called_data_is_no_envelope() {
    let provider = inferred(
        "post /notes/{name} data{},options{} - Write\nget /notes/{name} - data{},metadata{}",
    );
    let read = provider.resources["x_note"].operations.read.as_ref();
    assert_eq!(read.expect("a read").unwraps, "");
}

#[test]
fn descriptions_tell_what_only_a_create_takes_and_where_its_parent_is_read() {
    let mut document = document(
        "post /pots/{name} kind,size - Write
         get /pots/{name} - kind,size
         post /orgs/{org}/teams name Team=id,name,organization{}
         get /teams/{id} - Team=id,name,organization{}
         delete /teams/{id} - -",
    );
    let request = &mut document["paths"]["/pots/{name}"]["post"]["requestBody"];
    let kind = &mut request["content"]["application/json"]["schema"]["properties"]["kind"];
    kind["description"] = json!("It can only be set during pot creation.");
    let organization = &mut document["components"]["schemas"]["Team"]["properties"]["organization"];
    organization["properties"] = json!({"name": {"type": "string"}});
    document["paths"]["/orgs/{org}/teams"]["post"]["parameters"] = json!([{"name": "org", "in": "path", "description": "Name of the organization", "schema": {"type": "string"}}]);
    let provider = provider_of(document, "Garden", None);
    let pot = &provider.resources["garden_pot"].attributes;
    assert!(pot["kind"].replaces && !pot["size"].replaces);
    assert_eq!(
        provider.resources["garden_team"].attributes["org"].wire,
        "/organization/name"
    );
}

#[test]
fn the_id_follows_the_parameter() {
    for (parameter, id) in [("index", "number"), ("name", "rule_name")] {
        let provider = inferred(&format!(
            "post /pots rule_name,display_name id,number,rule_name,display_name
             get /pots/{{{parameter}}} - id,number,rule_name,display_name
             patch /pots/{{{parameter}}} display_name -"
        ));
        assert_eq!(provider.resources["x_pot"].import, [id]);
    }
}

#[test]
fn a_mark_of_deletion_is_inferred_unless_every_object_has_it() {
    let mark = |field: &str, mapping| {
        let provider = mapped(&format!("crud /pots name id,name,{field}"), mapping);
        provider.resources["x_pot"]
            .soft_delete
            .clone()
            .map(|mark| mark.field)
    };
    for field in ["deleted_at", "deleteTime", "is_deleted?"] {
        let expected = format!("/{}", field.trim_end_matches('?'));
        assert_eq!(mark(field, "{}"), Some(expected));
    }
    assert_eq!(mark("deleted_at!", "{}"), None);
    assert_eq!(mark("deleted_by", "{}"), None);
    assert_eq!(
        mark("deleted_at", "resources: {pot: {soft_delete: none}}"),
        None
    );
}

#[test]
fn events_jobs_and_views_are_candidates() {
    let provider = inferred(
        "crud /pots name,size id,name,size
         get /pots/{id}/status - name,size
         put /pots/{id}/status name,size name,size
         crud /jobs name id,name,status
         crud /runs name id,name
         post /exports name id,name,status
         get /exports/{id} - id,name,status
         delete /exports/{id} - -
         post /mails name id,name Send a mail
         get /mails/{id} - id,name",
    );
    assert_eq!(names(&provider), ["job", "pot"]);
    let candidates = Vec::from_iter(provider.candidates.keys());
    assert_eq!(candidates, ["export", "mail", "pot_status", "run"]);
    let listed = mapped("crud /runs name id,name", "resources: {run: /runs}");
    assert_eq!(names(&listed), ["run"]);
}

const NAMED: &str = "
    crud /configmaps name ConfigMap=id,name
    crud /flags name FeatureFlag=id,name Create a feature flag
    crud /flows/instances name Flow=id,name
    crud /orgs/{org}/actions/secrets name id,name For an organization #actions
    crud /repos/{repo}/actions/secrets name id,name For a repository #actions
    crud /repos/{repo}/hooks name id,name Create a webhook
    crud /repos/{repo}/issues name id,name #issues
    crud /projects/{project}/networks name id,name
    crud /servers/{server}/disks name id,name";

#[test]
fn names_use_the_terms_of_the_document() {
    let expected = [
        "actions_organization_secret",
        "actions_repository_secret",
        "config_map",
        "feature_flag",
        "flow",
        "issue",
        "network",
        "repository_webhook",
        "server_disk",
    ];
    assert_eq!(names(&inferred(NAMED)), expected);
}

#[test]
fn a_mapping_may_use_the_plain_names_of_paths() {
    let provider = mapped(
        NAMED,
        "resources: {configmap: {protect: true}}
ignore: ['*_action_secret', disk]
rules: [{match: 'flag:name', sensitive: true}]",
    );
    let expected = [
        "configmap",
        "flag",
        "flow",
        "issue",
        "network",
        "repository_webhook",
    ];
    assert_eq!(names(&provider), expected);
    assert!(provider.resources["x_flag"].attributes["name"].sensitive);
}

fn provider_of(mut document: Value, title: &str, url: Option<&str>) -> Provider {
    document["info"]["title"] = json!(title);
    if let Some(url) = url {
        document["servers"] = json!([{"url": url}]);
    }
    let sources = Sources::default();
    let file = sources.add(Path::new("openapi.json"), document.to_string());
    let inputs = Inputs {
        document: file.expect("JSON"),
        fallback_name: "fallback".to_owned(),
        ..Inputs::default()
    };
    understand(sources, &inputs, &mut Sink::default())
        .1
        .expect("a provider")
}

#[test]
fn the_provider_is_named_by_title_and_host_together() {
    for (title, url, name) in [
        (
            "PotHub's official spec + Trowel extension",
            Some("https://api.pothub.com"),
            "pothub",
        ),
        (
            "Green House Cloud API",
            Some("https://eu.api.green-house.co.uk/v1"),
            "greenhouse",
        ),
        (
            "Garden Beds API",
            Some("https://api.example.com"),
            "gardenbeds",
        ),
        ("Garden Management API", None, "garden"),
        ("FastAPI", Some("https://api.garden.io"), "garden"),
        (
            "OpenAPI definition",
            Some("http://localhost:8080"),
            "fallback",
        ),
    ] {
        let provider = provider_of(document("crud /pots name id,name"), title, url);
        assert_eq!(provider.name, name, "{title}");
    }
}

#[test]
fn a_base_path_may_be_only_in_the_description() {
    let endpoint = |calls| {
        let mut document = document(calls);
        document["info"]["description"] = json!("All routes are prefixed with `/v1/`.");
        provider_of(document, "Garden", None).endpoint.default
    };
    assert_eq!(endpoint("crud /pots name id,name"), "/v1");
    assert_eq!(endpoint("crud /v1/pots name id,name"), "");
}

#[test]
fn secrets_are_recognised_by_the_object_that_has_them() {
    for (call, expected) in [
        ("/secrets key,value id,key", vec!["value"]),
        (
            "/secrets name,data{} id,name,data{},raw_data",
            vec!["data", "raw_data"],
        ),
        ("/tokens name id,name,key", vec!["key"]),
        ("/keys name id,name,key", vec!["key"]),
        ("/keys name,key id,name,key Add an SSH key", vec![]),
        ("/variables key,value id,key,value", vec!["value"]),
        (
            "/pots password id,current_password,effective_name",
            vec!["current_password", "password"],
        ),
    ] {
        let provider = inferred(&format!("crud {call}"));
        let attributes = provider
            .resources
            .values()
            .flat_map(|one| one.attributes.iter());
        let sensitive = attributes.filter(|(_, one)| one.sensitive);
        assert_eq!(
            Vec::from_iter(sensitive.map(|(name, _)| name.as_str())),
            expected,
            "{call}"
        );
    }
    let mapping = "resources: {secret: {attributes: {value: {sensitive: false}}}}";
    let provider = mapped("crud /secrets key,value id,key,value", mapping);
    assert!(!provider.resources["x_secret"].attributes["value"].sensitive);
}
