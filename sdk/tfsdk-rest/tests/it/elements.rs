//! Objects that are elements of a parent document: others survive, whoever writes at the same time.

use crate::attach::attach;
use fake_api::{FakeApi, Request, Response};
use serde_json::{Value as Json, json};
use tfsdk_rest::declaration::{
    Attribute, Binding, Endpoint, Provider, Resource, element, get, integer, put, string,
};
use tfsdk_testing::Action;

static PROVIDER: Provider = Provider::new(
    "kiosk",
    "0.1.0",
    Endpoint {
        default: "",
        environment: "KIOSK_ENDPOINT",
    },
)
.resources(&[&RULE]);

static RULE: Resource = Resource::new("kiosk_rule", ATTRIBUTES, &BINDING);
static ATTRIBUTES: &[Attribute] = &[
    string("stand")
        .required()
        .forces_replacement()
        .not_sent()
        .not_returned(),
    string("name").required().forces_replacement(),
    integer("limit").optional(),
];
static BINDING: Binding = Binding::new()
    .create(put("/stands/{stand}"))
    .read(
        get("/stands/{stand}")
            .unwraps("/stand/rules")
            .among(&[("name", "name")]),
    )
    .update(put("/stands/{stand}"))
    .delete(put("/stands/{stand}"))
    .element(&element("/rules").parent("/stand"))
    .import_id("{stand}/{name}");

#[derive(Debug, Default)]
struct Stand {
    stand: Json,
    version: u64,
    writes: u64,
    /// Somebody else writes before each of so many of the next writes.
    races: u64,
}

/// Responses are delayed, so that writers without a lock overlap.
fn start() -> FakeApi<Stand> {
    let state = Stand {
        stand: stand(),
        ..Stand::default()
    };
    FakeApi::start(state, |state, request| respond(state, request).after(20))
}

fn respond(state: &mut Stand, request: &Request) -> Response {
    if request.path() != "/stands/north" {
        return Response::empty(404);
    }
    if request.method() == "PUT" {
        state.writes += 1;
        if state.races > 0 {
            state.races -= 1;
            state.version += 1;
            let rules = state.stand["rules"].as_array_mut().unwrap();
            rules.push(json!({"name": format!("raced {}", state.version)}));
        }
        if request.header("if-match") != format!("\"{}\"", state.version) {
            return Response::empty(412);
        }
        state.stand = request.json();
        state.version += 1;
    }
    let etag = format!("\"{}\"", state.version);
    Response::new(200, json!({"stand": state.stand})).header("etag", etag)
}

fn stand() -> Json {
    json!({
        "title": "North",
        "rules": [{"name": "old", "limit": 1, "note": "by hand"}],
    })
}

fn rule(name: &str, limit: u64) -> Json {
    json!({"stand": "north", "name": name, "limit": limit})
}

#[tokio::test]
async fn an_element_lives_beside_others() {
    let api = start();
    let mut core = attach(&PROVIDER, &api.url).await;
    let tea = "kiosk_rule.tea";
    core.apply(tea, rule("tea", 3)).await.unwrap();
    core.refresh(tea).await.unwrap();
    core.plan(tea, rule("tea", 3)).await.unwrap().expect_empty();
    // What somebody has added to it survives a change.
    api.state().stand["rules"][1]["note"] = json!("seen");
    core.apply(tea, rule("tea", 4)).await.unwrap();
    let expected = json!({
        "title": "North",
        "rules": [
            {"name": "old", "limit": 1, "note": "by hand"},
            {"name": "tea", "limit": 4, "note": "seen"},
        ],
    });
    assert_eq!(api.state().stand, expected);

    let state = core.state(tea).unwrap().json();
    core.set_state(tea, None);
    core.import(tea, "north/tea").await.unwrap();
    assert_eq!(core.state(tea).unwrap().json(), state);
    core.plan(tea, rule("tea", 4)).await.unwrap().expect_empty();

    // Taken out by hand, it is made again.
    api.state().stand["rules"] = json!([{"name": "old"}]);
    core.refresh(tea).await.unwrap();
    let plan = core.plan(tea, rule("tea", 4)).await.unwrap();
    plan.expect(Action::Create);
    core.apply_plan(&plan, rule("tea", 4)).await.unwrap();
    core.destroy(tea).await.unwrap();
    let left = json!({"title": "North", "rules": [{"name": "old"}]});
    assert_eq!(api.state().stand, left);
}

#[tokio::test]
async fn elements_written_at_once_do_not_lose_each_other() {
    let api = start();
    let names = ["a", "b", "c", "d"];
    let mut tasks = tokio::task::JoinSet::new();
    for name in names {
        let url = api.url.clone();
        tasks.spawn(async move {
            let mut core = attach(&PROVIDER, &url).await;
            let resource = format!("kiosk_rule.{name}");
            core.apply(&resource, rule(name, 1)).await.unwrap();
            core
        });
    }
    let cores = tasks.join_all().await;
    assert_eq!(api.state().writes, 4, "they took turns");
    let found = || {
        let store = api.state();
        let rules = store.stand["rules"].as_array().unwrap().iter();
        let mut found: Vec<String> = rules
            .map(|rule| rule["name"].as_str().unwrap().to_owned())
            .collect();
        found.sort();
        found
    };
    assert_eq!(found(), ["a", "b", "c", "d", "old"]);
    let mut tasks = tokio::task::JoinSet::new();
    for mut core in cores {
        tasks.spawn(async move {
            let all: Vec<String> = core.addresses().map(str::to_owned).collect();
            for one in all {
                core.destroy(&one).await.unwrap();
            }
        });
    }
    tasks.join_all().await;
    assert_eq!(found(), ["old"]);
}

#[tokio::test]
async fn a_race_with_somebody_else_is_run_once_more() {
    let api = start();
    let mut core = attach(&PROVIDER, &api.url).await;
    api.state().races = 1;
    core.apply("kiosk_rule.tea", rule("tea", 1)).await.unwrap();
    let rules = api.state().stand["rules"].clone();
    let names: Vec<_> = rules
        .as_array()
        .unwrap()
        .iter()
        .map(|one| &one["name"])
        .collect();
    assert_eq!(names, ["old", "raced 1", "tea"]);

    api.state().races = 2;
    let failure = core.apply("kiosk_rule.mate", rule("mate", 1)).await;
    let message = failure.unwrap_err().to_string();
    assert!(message.contains("412"), "{message}");
    assert!(message.contains("then apply again"), "{message}");
    assert!(core.state("kiosk_rule.mate").is_none());
    core.apply("kiosk_rule.mate", rule("mate", 1))
        .await
        .unwrap();
}

#[tokio::test]
async fn what_is_there_already_and_what_has_no_parent_is_told() {
    let api = start();
    let mut core = attach(&PROVIDER, &api.url).await;
    let failure = core.apply("kiosk_rule.old", rule("old", 2)).await;
    let message = failure.unwrap_err().to_string();
    assert!(message.contains("`name` = \"old\" already"), "{message}");
    let mut lost = rule("tea", 1);
    lost["stand"] = json!("south");
    let failure = core.apply("kiosk_rule.lost", lost).await;
    let message = failure.unwrap_err().to_string();
    assert!(message.contains("GET /stands/south"), "{message}");
    assert!(message.contains("Nothing was changed"), "{message}");
    assert_eq!(api.state().stand, stand());
}
