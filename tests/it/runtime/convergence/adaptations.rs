//! The provider departs from its planned request only on evidence, and reports each departure by name.

use super::api::{Api, Response, Store, document};
use super::mismatches::text;
use super::unplanned::race;
use super::{WIDGET, declare};
use fake_api::FakeApi;
use serde_json::{Value as Json, json};
use std::path::Path;
use std::sync::{Arc, Mutex};
use tfsdk_rest::observe::{Adaptation, HttpRequest, HttpResponse, Observer};
use tfsdk_rest::{Client, RestProvider};
use tfsdk_testing::Core;

#[derive(Debug, Default)]
struct Seen(Mutex<Vec<Adaptation>>);

impl Seen {
    fn take(&self) -> Vec<Adaptation> {
        std::mem::take(&mut self.0.lock().unwrap())
    }
}

#[async_trait::async_trait]
impl Observer for Seen {
    fn configured(&self, _: &Arc<Client>) {}

    async fn before(&self, _: &HttpRequest) -> Result<(), String> {
        Ok(())
    }

    fn after(&self, _: &HttpRequest, _: Result<&HttpResponse, &str>) {}

    fn adapted(&self, type_name: &str, adaptation: Adaptation) {
        assert_eq!(type_name, "acme_widget");
        self.0.lock().unwrap().push(adaptation);
    }
}

fn config(name: &str) -> Json {
    json!({"name": name, "note": "open", "filters": ["x"]})
}

/// A widget with `config("a")`, which a `PATCH` updates. As many reads fail as `count` says.
async fn created(respond: fn(&mut Store, &str, &Json) -> Response) -> (Api, Arc<Seen>) {
    let server = FakeApi::scripted_with(
        Store::default(),
        move |store: &mut Store, line: &str, body: &Json| {
            if line.starts_with("GET") && store.count > 0 {
                store.count -= 1;
                return (400, json!({"message": "not now"}));
            }
            respond(store, line, body)
        },
    );
    let properties = json!({"note": text(), "filters": {"type": "array", "items": text()}});
    let provider = declare(Path::new(""), &document("patch", properties), "");
    let seen = Arc::new(Seen::default());
    let provider = RestProvider::new(provider).observed_by(seen.clone());
    let mut core = Core::direct(tfsdk::serve::service(provider)).await.unwrap();
    core.configure(json!({"endpoint": server.url}))
        .await
        .unwrap();
    let mut api = Api { core, server };
    api.converges(&config("a")).await;
    (api, seen)
}

fn resetting(store: &mut Store, line: &str, body: &Json) -> Response {
    store.editing(line, body, |widget| widget["note"] = body["note"].clone())
}

/// Adds the record that earlier releases also stored without evidence.
fn store_flag(api: &mut Api) {
    let mut instance = api.core.state(WIDGET).unwrap().clone();
    let mut private: Json = serde_json::from_slice(&instance.private).unwrap();
    private["observed"][""] = json!({"blanks_omitted": true});
    instance.private = private.to_string().into();
    api.core.set_state(WIDGET, Some(instance));
}

#[test]
fn the_table_lists_every_adaptation() {
    let manual =
        std::fs::read_to_string(tests::build::root().join("sdk/tfsdk-rest/adaptations.md"))
            .unwrap();
    let table = manual
        .lines()
        .skip_while(|line| !line.starts_with("| Adaptation |"));
    let listed = table.skip(2).map_while(|row| row.split('`').nth(1));
    let names = Adaptation::ALL.iter().map(|adaptation| adaptation.name());
    assert_eq!(Vec::from_iter(listed), Vec::from_iter(names));
}

#[tokio::test]
async fn races_on_an_honest_server_cause_none() {
    let (mut api, seen) = created(Store::respond).await;
    for (name, property, theirs) in [
        ("b", "note", json!("closed")),
        ("c", "filters", json!([])),
        ("d", "note", json!("")),
        ("e", "note", json!("closed")),
    ] {
        let warning = race(&mut api, &config(name), |api| {
            api.set(property, theirs.clone())
        })
        .await;
        assert_eq!(warning, "");
        assert_eq!(api.first()[property], theirs);
        assert_eq!(api.lines(), ["GET /widgets/w1", "PATCH /widgets/w1"]);
        api.converges(&config(name)).await;
    }
    assert_eq!(seen.take(), []);
}

#[tokio::test]
async fn a_reset_is_remembered_only_if_a_read_has_shown_the_value_before() {
    let (mut api, seen) = created(resetting).await;
    let warning = race(&mut api, &config("b"), |api| api.store().count = 1).await;
    assert_eq!(warning, "");
    assert_eq!(seen.take(), [Adaptation::RestoreEmpty]);
    for (name, adaptation) in [
        ("c", Adaptation::RestoreReset),
        ("d", Adaptation::RepeatUnchanged),
    ] {
        api.converges(&config(name)).await;
        assert_eq!(seen.take(), [adaptation]);
    }
}

#[tokio::test]
async fn a_stored_flag_overwrites_nothing_in_silence() {
    let (mut api, seen) = created(Store::respond).await;
    store_flag(&mut api);
    let warning = race(&mut api, &config("b"), |api| {
        api.set("note", json!("closed"))
    })
    .await;
    assert_eq!(warning, "");
    assert_eq!(api.first()["note"], "closed");
    assert_eq!(seen.take(), [Adaptation::RepeatUnchanged]);

    let (mut api, _) = created(resetting).await;
    store_flag(&mut api);
    let plan = api.plan(&config("b")).await;
    api.set("note", json!("closed"));
    let failure = api.core.apply_plan(&plan, config("b")).await.unwrap_err();
    assert!(failure.to_string().contains("For `note`"), "{failure}");
    assert_eq!(api.first()["note"], "open");
}
