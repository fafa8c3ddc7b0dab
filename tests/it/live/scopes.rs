//! The live test's own requests have the scopes and required parameters of the provider's, and no made-up scope.

use super::{Project, printed};
use fake_api::{FakeApi, Request, Response};
use serde_json::{Value as Json, json};
use std::collections::{BTreeMap, BTreeSet};

const JOURNAL: &str = "gen-live-journal.json";
/// The places and names of a scope, and the variable that sets it.
const SCOPES: [(&str, &str, &str); 2] = [
    ("query", "teamId", "ACME_TEAM_ID"),
    ("header", "Team-Id", "ACME_TEAM_ID"),
];

/// The kettles by their team and path.
#[derive(Default)]
struct Teams {
    kettles: BTreeMap<(String, String), Json>,
    created: usize,
    /// A header without which every request is refused.
    required: Option<&'static str>,
    refuses_deletes: bool,
}

fn team(request: &Request) -> String {
    let in_query = request.query("teamId");
    in_query.unwrap_or_else(|| request.header("team-id").to_owned())
}

impl Teams {
    fn respond(&mut self, request: &Request) -> (u16, Json) {
        if self
            .required
            .is_some_and(|name| request.header(name).is_empty())
        {
            return (400, json!({"message": "a header is absent"}));
        }
        let key = (team(request), request.path().to_owned());
        let sent = request.json();
        let kettle = |id: &str| json!({"id": id, "name": sent["name"], "description": sent["description"].as_str().unwrap_or_default()});
        match (request.method(), request.path().strip_prefix("/kettles/")) {
            ("GET", None) => {
                let own = self.kettles.iter().filter(|((team, _), _)| *team == key.0);
                (200, own.map(|(_, kettle)| kettle.clone()).collect())
            }
            ("POST" | "PUT", _) if !sent["name"].is_string() => {
                (400, json!({"name": ["is required"]}))
            }
            (_, None) => {
                self.created += 1;
                let id = format!("k{}", self.created);
                self.kettles
                    .insert((key.0, format!("/kettles/{id}")), kettle(&id));
                (201, kettle(&id))
            }
            _ if !self.kettles.contains_key(&key) => (404, json!({"message": "not found"})),
            ("GET", _) => (200, self.kettles[&key].clone()),
            ("DELETE", _) if self.refuses_deletes => (409, json!({"message": "in use"})),
            ("DELETE", _) => {
                self.kettles.remove(&key);
                (204, Json::Null)
            }
            (_, Some(id)) => {
                self.kettles.insert(key, kettle(id));
                (200, kettle(id))
            }
        }
    }
}

fn parameter(place: &str, name: &str, required: bool) -> Json {
    json!({"name": name, "in": place, "required": required, "schema": {"type": "string"}})
}

fn body(schema: &Json) -> Json {
    json!({"description": "", "content": {"application/json": {"schema": schema}}})
}

fn document(paths: &Json) -> String {
    json!({"openapi": "3.0.3", "info": {"title": "Acme API", "version": "1"}, "paths": paths})
        .to_string()
}

/// Every operation takes `scope`.
fn kettles(scope: &Json, environment: &[(&'static str, &str)]) -> (Project, FakeApi<Teams>) {
    let text = json!({"type": "string"});
    let properties =
        json!({"id": {"type": "string", "readOnly": true}, "name": text, "description": text});
    let schema = json!({"type": "object", "required": ["name"], "properties": properties});
    let write =
        |status: &str| json!({"requestBody": body(&schema), "responses": {status: body(&schema)}});
    let paths = json!({
        "/kettles": {
            "parameters": [scope],
            "get": {"responses": {"200": body(&json!({"type": "array", "items": schema}))}},
            "post": write("201"),
        },
        "/kettles/{id}": {
            "parameters": [parameter("path", "id", true), scope],
            "get": {"responses": {"200": body(&schema)}},
            "put": write("200"),
            "delete": {"responses": {"204": {"description": ""}}},
        },
    });
    let api = FakeApi::start(Teams::default(), |teams, request| {
        Response::from(teams.respond(request))
    });
    (Project::new(&document(&paths), &api.url, environment), api)
}

#[track_caller]
fn assert_only_in(api: &FakeApi<Teams>, wanted: &str) {
    let requests = api.take_requests();
    let strays = requests.iter().filter(|request| team(request) != wanted);
    let strays = BTreeSet::from_iter(strays.map(|request| &request.line));
    assert!(!requests.is_empty() && strays.is_empty(), "{strays:?}");
    assert_eq!(api.state().kettles, BTreeMap::new());
}

#[test]
fn an_unset_optional_scope_is_never_sent() {
    for (place, name, variable) in SCOPES {
        let (project, api) = kettles(&parameter(place, name, false), &[]);
        let report = project.json("", 0).to_string();
        assert!(report.contains(&format!("set `{variable}`")), "{report}");
        assert_only_in(&api, "");
    }
}

#[test]
fn every_request_has_the_scope_of_the_environment_or_the_overrides() {
    for (place, name, variable) in SCOPES {
        let scope = parameter(place, name, false);
        let (project, api) = kettles(&scope, &[(variable, "north")]);
        assert_eq!(project.json("", 0)["passed"], 1);
        assert_only_in(&api, "north");

        let (project, api) = kettles(&scope, &[]);
        project.overridden(
            "",
            "resources: {acme_kettle: {create: {team_id: south}}}",
            0,
        );
        assert_only_in(&api, "south");
    }
}

#[test]
fn a_cleanup_sends_the_required_and_the_constant_headers() {
    let (project, api) = kettles(&parameter("header", "Team-Id", true), &[]);
    project.write(
        "mapping.yaml",
        "resources: {kettle: {read: {headers: {Version: '2'}}, delete: {headers: {Version: '2'}}}}",
    );
    project.write(
        "overrides.yaml",
        "resources: {acme_kettle: {create: {team_id: south}}}",
    );
    api.state().refuses_deletes = true;
    project.json("--quick --timeout 1 --overrides overrides.yaml", 1);
    assert!(project.read(JOURNAL).is_some() && !api.state().kettles.is_empty());

    api.state().refuses_deletes = false;
    api.state().required = Some("version");
    assert_eq!(project.json("--cleanup", 0)["leftovers"], json!([]));
    assert_only_in(&api, "south");
}

/// The server wants the name of the URL in the body too, which only a search finds out.
fn crates(store: &mut BTreeMap<(String, String), Json>, request: &Request) -> Response {
    let (name, sent) = (request.path().trim_start_matches("/crate/"), request.json());
    let key = (team(request), name.to_owned());
    Response::from(match request.method() {
        "POST" if sent["Name"] != name => (400, json!({"error": "another crate"})),
        "POST" => {
            let description = sent["Description"].as_str().unwrap_or_default();
            store.insert(key, json!({"Name": name, "Description": description}));
            (200, Json::Null)
        }
        _ if !store.contains_key(&key) => (404, json!({"error": "no such crate"})),
        "DELETE" => {
            store.remove(&key);
            (200, Json::Null)
        }
        _ => (200, store[&key].clone()),
    })
}

#[test]
fn a_search_works_in_the_scope_and_its_lines_are_written() {
    let text = json!({"type": "string"});
    let schema = json!({"type": "object", "properties": {"Name": text, "Description": text}});
    let done = json!({"200": {"description": ""}});
    for (place, name, variable) in SCOPES {
        let paths = json!({"/crate/{crateName}": {
            "parameters": [parameter("path", "crateName", true), parameter(place, name, false)],
            "get": {"responses": {"200": body(&schema)}},
            "post": {"requestBody": body(&schema), "responses": done},
            "delete": {"responses": done},
        }});
        for (environment, wanted) in [(&[][..], ""), (&[(variable, "north")], "north")] {
            let api = FakeApi::start(BTreeMap::new(), crates);
            let project = Project::new(&document(&paths), &api.url, environment);
            let output = project.output("--fix --yes", 0);
            let mapping = project.read("mapping.yaml").unwrap_or_default();
            assert!(
                mapping.contains("/crate/{name}"),
                "{mapping}{}",
                printed(&output)
            );
            assert!(api.requests().iter().all(|request| team(request) == wanted));
            assert!(api.state().is_empty());
        }
    }
}
