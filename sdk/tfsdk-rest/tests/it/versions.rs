//! Changes that name the version which they are meant for, and calls that may arrive twice.

use crate::attach::attach;
use fake_api::{FakeApi, Request, Response};
use serde_json::{Value, json};
use tfsdk_rest::declaration::{
    Attribute, Binding, Endpoint, IfMatch, Kind, Provider, Resource, delete, get, map, patch, post,
    string,
};
use tfsdk_testing::Core;

static DRINK: &[Attribute] = &[
    string("id").computed().keeps_prior_value(),
    string("name").required(),
];
static BINDING: Binding = Binding::new()
    .create(post("/drinks").idempotency_key("Idempotency-Key"))
    .read(get("/drinks/{id}"))
    .update(patch("/drinks/{id}").if_match(IfMatch::Known))
    .delete(delete("/drinks/{id}").if_match(IfMatch::Needed));
static PROVIDER: Provider = Provider::new(
    "kiosk",
    "1.0.0",
    Endpoint {
        default: "",
        environment: "TFSDK_REST_TEST_ENDPOINT",
    },
)
.resources(&[
    &Resource::new("kiosk_drink", DRINK, &BINDING),
    &Resource::new("kiosk_shared", SHARED, &SHARED_BINDING),
]);
static SHARED: &[Attribute] = &[
    string("id").computed().keeps_prior_value(),
    string("name").required(),
    map("labels", &Kind::String).optional(),
];
static SHARED_BINDING: Binding = Binding::new()
    .create(post("/drinks"))
    .read(get("/drinks/{id}"))
    .update(patch("/drinks/{id}").if_match(IfMatch::Known))
    .owns_listed(&["labels"]);

const TEA: &str = "kiosk_drink.tea";

/// One drink, its version, and what came in.
#[derive(Default)]
struct Kiosk {
    name: Value,
    version: u32,
    /// Keys of creates.
    keys: Vec<String>,
    /// Versions that changes named.
    named: Vec<Option<String>>,
    /// The next answers that fail after the change has been made.
    failures: u32,
    has_tags: bool,
    /// Whether somebody else changes the drink just before the next deletion.
    overtaken: bool,
    /// What is before a tag.
    mark: &'static str,
}

impl Kiosk {
    fn respond(&mut self, request: &Request) -> Response {
        assert_eq!(request.header("accept-encoding"), "identity");
        let (method, body) = (request.method(), request.json());
        if method == "DELETE" && std::mem::take(&mut self.overtaken) {
            self.name = json!("Coffee");
            self.version += 1;
        }
        let current = format!("{}\"v{}\"", self.mark, self.version);
        if matches!(method, "PATCH" | "DELETE") {
            let named = request.headers.get("if-match");
            let named = named.map(|tag| tag.to_str().unwrap().to_owned());
            let is_other = named.as_ref().is_some_and(|named| *named != current);
            self.named.push(named);
            if is_other {
                return Response::new(412, json!({"message": "another version"}));
            }
        }
        match method {
            "POST" => {
                let key = request.header("idempotency-key").to_owned();
                if !self.keys.contains(&key) {
                    self.version += 1;
                }
                self.keys.push(key);
                self.name = body["name"].clone();
            }
            "PATCH" => {
                self.version += 1;
                self.name = body["name"].clone();
            }
            "DELETE" => self.name = Value::Null,
            _ if self.name.is_null() => return Response::empty(404),
            _ => {}
        }
        if method != "GET" && self.failures > 0 {
            self.failures -= 1;
            return Response::empty(503);
        }
        let response = Response::new(200, json!({"id": "7", "name": self.name}));
        match self.has_tags {
            true => response.header("etag", format!("{}\"v{}\"", self.mark, self.version)),
            false => response,
        }
    }
}

async fn start(has_tags: bool) -> (FakeApi<Kiosk>, Core) {
    let kiosk = FakeApi::start(Kiosk::default(), Kiosk::respond);
    kiosk.state().has_tags = has_tags;
    let core = attach(&PROVIDER, &kiosk.url).await;
    (kiosk, core)
}

fn named(name: &str) -> Value {
    json!({"name": name})
}

#[tokio::test]
async fn a_change_names_the_version_that_was_read_last() {
    let (kiosk, mut core) = start(true).await;
    core.apply(TEA, named("Tea")).await.unwrap();
    core.apply(TEA, named("Green tea")).await.unwrap();
    core.apply(TEA, named("Black tea")).await.unwrap();
    core.destroy(TEA).await.unwrap();
    let named = kiosk.state().named.clone();
    let wanted = ["\"v1\"", "\"v2\"", "\"v3\""].map(|tag| Some(tag.to_owned()));
    assert_eq!(named, wanted);
}

#[tokio::test]
async fn a_weak_version_is_sent_only_where_one_is_required() {
    let (kiosk, mut core) = start(true).await;
    kiosk.state().mark = "W/";
    core.apply(TEA, named("Tea")).await.unwrap();
    core.apply(TEA, named("Green tea")).await.unwrap();
    core.destroy(TEA).await.unwrap();
    let named = kiosk.state().named.clone();
    let wanted = [None, Some("W/\"v2\"".to_owned())];
    assert_eq!(named, wanted);
}

#[tokio::test]
async fn a_deletion_of_another_version_is_refused_and_keeps_the_object() {
    let (kiosk, mut core) = start(true).await;
    core.apply(TEA, named("Tea")).await.unwrap();
    kiosk.state().overtaken = true;
    let text = core.destroy(TEA).await.unwrap_err().to_string();
    assert!(text.contains("Nothing was overwritten"), "{text}");
    assert_eq!(kiosk.state().name, json!("Coffee"));
    assert!(core.state(TEA).is_some());
    core.destroy(TEA).await.unwrap();
}

#[tokio::test]
async fn who_was_first_is_not_overwritten() {
    let (kiosk, mut core) = start(true).await;
    core.apply(TEA, named("Tea")).await.unwrap();
    let plan = core.plan(TEA, named("Green tea")).await.unwrap();
    {
        let mut kiosk = kiosk.state();
        kiosk.version = 9;
        kiosk.name = json!("Coffee");
    }
    let failure = core
        .apply_plan(&plan, named("Green tea"))
        .await
        .unwrap_err();
    let text = failure.to_string();
    assert!(
        text.contains("412 Precondition Failed: another version. The object has changed since")
            && text.contains("Nothing was overwritten. Run `terraform plan`"),
        "{text}"
    );
    assert_eq!(kiosk.state().name, json!("Coffee"));
    assert_eq!(kiosk.state().named.len(), 1, "it is not sent again");
    assert_eq!(core.state(TEA).unwrap().get("/name"), json!("Tea"));
    // The next plan has read the other version, and may replace it.
    core.apply(TEA, named("Green tea")).await.unwrap();
    assert_eq!(kiosk.state().name, json!("Green tea"));
    let plan = core.plan(TEA, named("Green tea")).await.unwrap();
    plan.expect_empty();
}

#[tokio::test]
async fn the_read_for_elements_of_others_hides_no_conflict() {
    let (kiosk, mut core) = start(true).await;
    core.apply("kiosk_shared.a", named("Tea")).await.unwrap();
    let config = json!({"name": "Green tea", "labels": {"a": "b"}});
    let plan = core.plan("kiosk_shared.a", config.clone()).await.unwrap();
    kiosk.state().version = 9;
    kiosk.state().name = json!("Coffee");
    let failure = core.apply_plan(&plan, config).await.unwrap_err();
    assert!(failure.to_string().contains("412"), "{failure}");
}

#[tokio::test]
async fn ones_own_repetition_is_not_somebody_else() {
    let (kiosk, mut core) = start(true).await;
    core.apply(TEA, named("Tea")).await.unwrap();
    kiosk.state().failures = 1;
    core.apply(TEA, named("Green tea")).await.unwrap();
    assert_eq!(kiosk.state().version, 2, "it is applied once");
    assert_eq!(core.state(TEA).unwrap().get("/name"), json!("Green tea"));
}

#[tokio::test]
async fn without_versions_a_needed_one_is_missed_and_others_are_left_out() {
    let (kiosk, mut core) = start(false).await;
    core.apply(TEA, named("Tea")).await.unwrap();
    core.apply(TEA, named("Green tea")).await.unwrap();
    let text = core.destroy(TEA).await.unwrap_err().to_string();
    assert!(text.contains("returned no `ETag`"), "{text}");
    assert_eq!(kiosk.state().named, [None]);
    assert!(core.state(TEA).is_some());
}

#[tokio::test]
async fn a_create_with_a_key_is_sent_again_with_it() {
    let (kiosk, mut core) = start(true).await;
    kiosk.state().failures = 2;
    core.apply(TEA, named("Tea")).await.unwrap();
    let kiosk = kiosk.state();
    assert_eq!(kiosk.version, 1, "one object was made");
    let [first, second, third] = kiosk.keys.as_slice() else {
        panic!("{:?}", kiosk.keys)
    };
    assert!(first.len() == 36 && first == second && second == third);
}
