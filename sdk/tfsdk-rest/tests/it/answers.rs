//! Answers that say otherwise than was planned, under Terraform's rules and in process.

use crate::attach::attach;
use fake_api::{FakeApi, Response};
use serde_json::json;
use tfsdk_rest::declaration::{
    Attribute, Binding, DataSource, Endpoint, Provider, Resource, delete, get, integer, post,
    string,
};
use tfsdk_testing::{Action, Core};

static STAND: &[Attribute] = &[string("code").required().forces_replacement()];
static BY_CODE: Binding = Binding::new()
    .create(post("/stands"))
    .read(get("/stands/{code}"))
    .delete(delete("/stands/{code}"));
static DRINK: &[Attribute] = &[integer("id").computed(), string("name").required()];
static PROVIDER: Provider = Provider::new(
    "kiosk",
    "1.0.0",
    Endpoint {
        default: "",
        environment: "TFSDK_REST_TEST_ENDPOINT",
    },
)
.resources(&[&Resource::new("kiosk_stand", STAND, &BY_CODE)])
.data_sources(&[&DataSource::many(
    "kiosk_drinks",
    "drinks",
    DRINK,
    &[],
    get("/drinks"),
)]);

/// The API changes the case of ids.
async fn core() -> Core {
    let api = FakeApi::with_log(|request, _| match (request.method(), request.path()) {
        ("POST", "/stands") => Response::new(201, json!({"code": "ABC"})),
        ("GET" | "DELETE", "/stands/ABC") => Response::new(200, json!({"code": "ABC"})),
        ("GET", "/drinks") => {
            let drinks = (0..40_000).map(|id| json!({"id": id, "name": format!("n{id}")}));
            Response::new(200, drinks.collect())
        }
        _ => Response::empty(404),
    });
    attach(&PROVIDER, &api.url).await
}

#[tokio::test]
async fn an_object_of_another_id_stays_in_the_state() {
    let mut core = core().await;
    let stand = "kiosk_stand.north";
    let failure = core.apply(stand, json!({"code": "abc"})).await.unwrap_err();
    let failure = failure.to_string();
    assert!(
        failure.contains("\"abc\"") && failure.contains("\"ABC\""),
        "{failure}"
    );
    assert!(core.state(stand).unwrap().tainted);
    core.refresh(stand).await.unwrap();
    assert_eq!(core.state(stand).unwrap().get("/code"), json!("ABC"));
    core.plan(stand, json!({"code": "abc"}))
        .await
        .unwrap()
        .expect(Action::Replace);
    // This server goes on returning the stand after its delete.
    core.destroy(stand).await.unwrap_err();
    assert!(core.state(stand).is_some());
}

#[tokio::test]
async fn a_long_list_is_read() {
    let mut core = core().await;
    let found = core.read_data_source("kiosk_drinks", json!({})).await;
    let found = found.unwrap();
    assert_eq!(found["drinks"].as_array().map(Vec::len), Some(40_000));
}
