//! A team whose limits and members have operations of their own.

use super::widgets::{api, body, messages, model, parameters};
use fake_api::FakeApi;
use generator::declared;
use generator::model::Body;
use serde_json::{Value as Json, json};
use std::collections::BTreeSet;
use std::process::Command;
use std::sync::{Arc, Mutex};
use tests::build;
use tests::preview::Preview;
use tfsdk_rest::RestProvider;
use tfsdk_testing::terraform::Workspace;
use tfsdk_testing::{Action, Core, Failure};

const MAPPING: &str = r#"
generate: {resources: listed}
resources:
  team:
    at: /teams
    read: ["GET /teams/{id}", "GET /teams/{team}/limits", {call: "GET /teams/{id}/usage", into: usage}]
    then: ["PUT /teams/{team}/limits"]
    members:
      users:
        list: {call: "GET /teams/{team}/users", pagination: {page: page}}
        key: login
        add: PUT /teams/{team}/users/{id}
        remove: DELETE /teams/{team}/users/{id}
      rooms: {key: id, add: "POST /teams/{id}/rooms", remove: "POST /teams/{id}/leave"}
    attributes:
      rooms: {rename: room_ids, own: listed}
      usage.debug: {ignore: true}
"#;

fn document() -> Json {
    let read = |response: Json| json!({"responses": {"200": body(&response)}});
    let done = json!({"responses": {"204": {"description": ""}}});
    let write =
        |request: Json| json!({"requestBody": body(&request), "responses": done["responses"]});
    let team = json!({"id": "string", "name": "string", "rooms": [{"id": "integer"}]});
    let mut create = read(team.clone());
    create["requestBody"] = body(&json!({"name!": "string", "colour": "string"}));
    let mut users = read(json!([{"id": "integer", "login": "string"}]));
    users["parameters"] = json!([{"name": "page", "in": "query", "schema": {"type": "integer"}}]);
    let (id, of_team) = (parameters(&["id"]), parameters(&["team"]));
    api(json!({
        "/teams": {"post": create, "get": read(json!([team]))},
        "/teams/{id}": {"parameters": id, "get": read(team), "patch": write(json!({"name": "string"})), "delete": done},
        "/teams/{team}/limits": {"parameters": of_team, "put": write(json!({"seats": "integer"})),
            "get": read(json!({"seats": "integer", "colour": "string"}))},
        "/teams/{id}/usage": {"parameters": id, "get": read(json!({"hours": "integer", "debug": "string"}))},
        "/teams/{team}/users": {"parameters": of_team, "get": users},
        "/teams/{team}/users/{id}": {"parameters": parameters(&["team", "id"]), "put": done, "delete": done},
        "/teams/{id}/rooms": {"parameters": id, "post": write(json!({"room!": "integer", "note": "string"}))},
        "/teams/{id}/leave": {"parameters": id, "post": write(json!({"rooms": ["integer"]}))},
    }))
}

#[derive(Default)]
struct Team {
    name: Json,
    colour: Json,
    seats: Json,
    users: BTreeSet<String>,
    rooms: BTreeSet<u64>,
}

impl Team {
    /// The creator is the first user, a page has two users, and there is neither a user `nobody` nor a room 13.
    fn respond(&mut self, line: &str, body: &Json) -> (u16, Json) {
        let done = |has_effect| (if has_effect { 204 } else { 422 }, Json::Null);
        let (call, page) = line.split_once("?page=").unwrap_or((line, "1"));
        match call {
            "POST /teams" => {
                (self.name, self.colour) = (body["name"].clone(), body["colour"].clone());
                self.users.insert("creator".to_owned());
                (200, self.json())
            }
            "GET /teams" if self.name.is_null() => (200, json!([])),
            _ if self.name.is_null() => (404, json!({"message": "no such team"})),
            "GET /teams" => (200, json!([self.json()])),
            "GET /teams/7" => (200, self.json()),
            "DELETE /teams/7" => done(!std::mem::take(self).name.is_null()),
            "GET /teams/7/limits" => (200, json!({"seats": self.seats, "colour": self.colour})),
            "PUT /teams/7/limits" => {
                self.seats = body["seats"].clone();
                done(true)
            }
            "GET /teams/7/usage" => (200, json!({"hours": 3})),
            "GET /teams/7/users" => {
                let page: usize = page.parse().unwrap();
                let users = self.users.iter().skip(page.saturating_sub(1) * 2).take(2);
                (200, users.map(|one| json!({"login": one})).collect())
            }
            "POST /teams/7/rooms" => {
                done(body["room"] != 13 && self.rooms.insert(body["room"].as_u64().unwrap()))
            }
            "POST /teams/7/leave" => done(self.rooms.remove(&body["rooms"][0].as_u64().unwrap())),
            _ => match call.split_once(" /teams/7/users/") {
                Some(("PUT", user)) => done(user != "nobody" && self.users.insert(user.to_owned())),
                Some(("DELETE", user)) => done(self.users.remove(user)),
                _ => (404, json!({})),
            },
        }
    }

    fn json(&self) -> Json {
        let rooms: Json = self.rooms.iter().map(|id| json!({"id": id})).collect();
        json!({"id": "7", "name": self.name, "rooms": rooms})
    }
}

const TEAM: &str = "acme_team.t";

struct Bench {
    team: Arc<Mutex<Team>>,
    api: FakeApi,
    workspace: Workspace,
    _preview: Preview,
}

impl Bench {
    async fn start() -> Self {
        let team = Arc::new(Mutex::new(Team::default()));
        let shared = Arc::clone(&team);
        let api = FakeApi::scripted(move |line, body| shared.lock().unwrap().respond(line, body));
        let mut workspace = Workspace::new();
        let mut command = Command::new(build::program("gen"));
        command.args(["preview", "--spec"]);
        command.arg(workspace.write("openapi.json", &document().to_string()));
        command.arg("--mapping");
        let preview = Preview::start(command.arg(workspace.write("mapping.yaml", MAPPING)));
        preview.attach(&mut workspace);
        let provider = format!(
            "terraform {{\n required_providers {{\n acme = {{ source = \"acme/acme\" }}\n }}\n}}\n\
             provider \"acme\" {{\n endpoint = {:?}\n}}\n",
            api.url
        );
        workspace.write("provider.tf", &provider);
        Self {
            team,
            api,
            workspace,
            _preview: preview,
        }
    }

    fn configure(&self, arguments: &str) {
        let text = format!("resource \"acme_team\" \"t\" {{\nname = \"a\"\n{arguments}\n}}\n");
        self.workspace.write("main.tf", &text);
    }

    /// Applies without a warning or a remaining diff, and returns the writes.
    fn apply(&self, arguments: &str) -> Vec<String> {
        self.configure(arguments);
        self.api.take();
        let output = self.workspace.apply().success().text();
        assert!(!output.contains("Warning"), "{output}");
        self.workspace.expect_empty_plan();
        let lines = self.api.take().into_iter().map(|(line, _)| line);
        lines.filter(|line| !line.starts_with("GET")).collect()
    }

    fn fails(&self, arguments: &str, message: &str) {
        self.configure(arguments);
        let apply = ["apply", "-auto-approve", "-no-color"];
        self.workspace.run(&apply).failure(message);
    }

    fn state(&self, name: &str) -> Json {
        self.workspace.attributes(TEAM).unwrap()[name].clone()
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 1)]
#[ignore = "needs Terraform"]
async fn further_reads_serve_create_drift_import_and_the_data_source() {
    let bench = Bench::start().await;
    let config = "colour = \"red\"\nseats = 2";
    assert_eq!(bench.apply(config), ["POST /teams", "PUT /teams/7/limits"]);
    assert_eq!(bench.state("usage"), json!({"hours": 3}));
    assert_eq!(bench.state("users"), json!(["creator"]));

    bench.team.lock().unwrap().seats = json!(9);
    assert_eq!(bench.apply(config), ["PUT /teams/7/limits"]);

    bench.workspace.run(&["state", "rm", TEAM]).success();
    bench.workspace.import(TEAM, "7").success();
    assert_eq!(bench.state("colour"), "red");
    bench
        .workspace
        .write("data.tf", "data \"acme_team\" \"t\" {\nid = \"7\"\n}\n");
    assert_eq!(bench.apply(config), [""; 0]);
    let found = bench.workspace.attributes("data.acme_team.t").unwrap();
    assert_eq!(
        [&found["seats"], &found["users"]],
        [&json!(2), &json!(["creator"])]
    );

    bench.workspace.write("data.tf", "");
    *bench.team.lock().unwrap() = Team::default();
    assert_eq!(bench.apply(config), ["POST /teams", "PUT /teams/7/limits"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 1)]
#[ignore = "needs Terraform"]
async fn members_change_one_at_a_time_and_the_state_survives_a_failure() {
    let bench = Bench::start().await;
    let user = |method, name| format!("{method} /teams/7/users/{name}");
    let writes = bench.apply(r#"users = ["ann", "bob", "creator"]"#);
    assert_eq!(writes[1..], [user("PUT", "ann"), user("PUT", "bob")]);

    bench.team.lock().unwrap().users.insert("zoe".to_owned());
    let writes = bench.apply(r#"users = ["ann", "cy", "creator"]"#);
    assert_eq!(
        writes,
        [
            user("PUT", "cy"),
            user("DELETE", "bob"),
            user("DELETE", "zoe")
        ]
    );

    bench.fails(
        r#"users = ["ann", "di", "nobody", "pat"]"#,
        "was not added to `users`",
    );
    assert_eq!(bench.state("users"), json!(["ann", "creator", "cy", "di"]));
    assert_eq!(bench.apply(""), [""; 0], "an omitted set is not managed");
    assert_eq!(bench.apply("users = []").len(), 4);

    // Of a shared set, the state must remember the element that is still to be removed.
    bench.team.lock().unwrap().rooms.insert(99);
    bench.apply("room_ids = [1, 2]");
    bench.fails("room_ids = [2, 3, 13]", "was not added to `room_ids`");
    assert_eq!(bench.apply("room_ids = [2, 3]"), ["POST /teams/7/leave"]);
    bench.apply("");
    assert_eq!(bench.team.lock().unwrap().rooms, [99].into());

    bench.workspace.destroy().success();
    bench.fails(r#"users = ["ann", "nobody"]"#, "was not added to `users`");
    assert_eq!(bench.state("users"), json!(["ann", "creator"]));
    bench.apply(r#"users = ["ann"]"#);
    assert_eq!(bench.team.lock().unwrap().users, ["ann".to_owned()].into());
}

#[tokio::test]
async fn a_member_added_between_plan_and_apply_stays_a_diff() -> Result<(), Failure> {
    let team = Arc::new(Mutex::new(Team::default()));
    let shared = Arc::clone(&team);
    let server = FakeApi::scripted(move |line, body| shared.lock().unwrap().respond(line, body));
    let provider = declared::provider(&model(&document(), MAPPING).0);
    let mut core = Core::direct(tfsdk::serve::service(RestProvider::new(provider))).await?;
    core.configure(json!({"endpoint": server.url})).await?;
    core.apply(TEAM, json!({"name": "a", "users": ["ann"]}))
        .await?;
    let config = json!({"name": "a", "users": ["ann", "bob"]});
    let plan = core.plan(TEAM, config.clone()).await?;
    team.lock().unwrap().users.insert("zoe".to_owned());
    core.apply_plan(&plan, config.clone()).await?;
    assert!(team.lock().unwrap().users.contains("zoe"));
    core.refresh(TEAM).await?;
    core.apply(TEAM, config).await?.expect(Action::Update);
    assert!(!team.lock().unwrap().users.contains("zoe"));
    Ok(())
}

#[tokio::test]
async fn only_a_refused_member_is_reported_as_not_added() -> Result<(), Failure> {
    for (status, sentence) in [
        (422, "2 was not added to `room_ids`"),
        (500, "2 may or may not have been added to `room_ids`"),
    ] {
        let team = Mutex::new(Team::default());
        let server = FakeApi::scripted(move |line, body| match line {
            "POST /teams/7/rooms" => (status, json!({"message": "failed"})),
            _ => team.lock().unwrap().respond(line, body),
        });
        let provider = declared::provider(&model(&document(), MAPPING).0);
        let mut core = Core::direct(tfsdk::serve::service(RestProvider::new(provider))).await?;
        core.configure(json!({"endpoint": server.url})).await?;
        core.apply(TEAM, json!({"name": "a"})).await?;
        let config = json!({"name": "a", "room_ids": [2]});
        let error = core
            .apply(TEAM, config)
            .await
            .map(drop)
            .unwrap_err()
            .to_string();
        assert!(error.contains(sentence), "{error}");
    }
    Ok(())
}

#[test]
fn the_element_is_placed_in_the_path_or_the_only_required_property() {
    let (model, _) = model(&document(), MAPPING);
    let then = &model.resources["acme_team"].operations.then;
    let of = |path| then.iter().find(|one| one.call.path == path).unwrap();
    let fixed = |text: &str| Body::Fixed(text.to_owned());
    assert_eq!(
        of("/teams/{id}/rooms").call.body,
        fixed(r#"{"room":"{room_ids.added}"}"#)
    );
    assert_eq!(
        of("/teams/{id}/leave").call.body,
        fixed(r#"{"rooms":["{room_ids.removed}"]}"#)
    );
    let bound = &of("/teams/{team}/users/{id}").call.path_parameters;
    assert_eq!([&bound["team"], &bound["id"]], ["id", "users.added"]);
    assert_eq!(of("/teams/{id}/usage").supplied(), ["usage"]);
}

#[test]
fn mistakes_are_errors_that_name_the_fix() {
    for (right, wrong, message) in [
        ("key: login", "key: logn", "did you mean `login`"),
        ("        key: login\n", "", "add `key`"),
        (
            "{key: id, add: \"POST /teams/{id}/rooms\",",
            "{key: id,",
            "`add` and `remove`",
        ),
        (
            "\"POST /teams/{id}/leave\"",
            "\"GET /teams/{id}/usage\"",
            "no obvious place",
        ),
        (
            "      rooms: {key",
            "      halls: {key",
            "returns no list `halls`",
        ),
        (
            "GET /teams/{team}/limits",
            "PUT /teams/{team}/limits",
            "is neither a `GET` nor a `POST`",
        ),
        (
            "GET /teams/{team}/limits",
            "GET /teams/{id}",
            "name an attribute for its response under `into`",
        ),
        (
            "into: usage",
            "pagination: none",
            "`pagination` does not apply",
        ),
        ("into: usage", "into: name", "another name for `into`"),
        (
            "      rooms: {key",
            "      name: {key",
            "another name for the members",
        ),
        ("add: PUT", "add: DELETE", "swap `add` and `remove`"),
        ("into: usage", "mask: x", "`mask` does not apply"),
    ] {
        let found = messages(&document(), &MAPPING.replace(right, wrong));
        assert!(found.contains(message), "{wrong}: {found}");
    }
}

#[tokio::test]
async fn a_whole_set_is_written_as_ids_and_read_from_all_pages() -> Result<(), Failure> {
    let page = json!({"total_count": "integer", "rooms": [{"id": "integer", "name": "string"}]});
    let number =
        json!({"name": "page", "in": "query", "schema": {"type": "integer", "default": 1}});
    let document = api(json!({"/teams/{team}/rooms": {
        "parameters": parameters(&["team"]),
        "get": {"parameters": [number], "responses": {"200": body(&page)}},
        "put": {"requestBody": body(&json!({"room_ids": ["integer"]})), "responses": {"204": {"description": ""}}},
    }}));
    let stored = Arc::new(Mutex::new(vec![json!(9)]));
    let shared = Arc::clone(&stored);
    let server = FakeApi::scripted(move |line, body| {
        let mut ids = shared.lock().unwrap();
        if let Some(sent) = body["room_ids"].as_array() {
            ids.clone_from(sent);
            return (204, Json::Null);
        }
        let page = line
            .split_once("page=")
            .map_or(1, |(_, page)| page.parse().unwrap());
        let rooms = ids
            .iter()
            .rev()
            .skip(usize::saturating_sub(page, 1) * 2)
            .take(2);
        let rooms: Json = rooms.map(|id| json!({"id": id})).collect();
        (200, json!({"total_count": ids.len(), "rooms": rooms}))
    });
    let provider = declared::provider(&model(&document, "").0);
    let mut core = Core::direct(tfsdk::serve::service(RestProvider::new(provider))).await?;
    core.configure(json!({"endpoint": server.url})).await?;
    let (address, config) = (
        "acme_team_rooms.r",
        json!({"team": "7", "room_ids": [1, 2, 3]}),
    );
    core.apply(address, config.clone()).await?;
    core.set_state(address, None);
    core.import(address, "7").await?;
    core.plan(address, config.clone()).await?.expect_empty();
    stored.lock().unwrap().remove(0);
    core.refresh(address).await?;
    core.apply(address, config).await?.expect(Action::Update);
    assert_eq!(stored.lock().unwrap().len(), 3);
    core.destroy(address).await?;
    assert!(stored.lock().unwrap().is_empty());
    Ok(())
}
