//! Deletes that take their time or are refused, and objects whose parent is gone, all without a mapping.

use crate::runtime::convergence::api::{Api, Response, Store, api, document, text_of};
use serde_json::{Value as Json, json};
use std::time::{Duration, Instant};
use tfsdk_testing::Refreshed;

const WIDGET: &str = "acme_widget.w";

fn plain() -> Json {
    document("put", json!({}))
}

fn with_status() -> Json {
    document(
        "put",
        json!({"state": {"type": "string", "readOnly": true}}),
    )
}

/// After its delete, a widget has the members of `mark` for so many reads.
fn lingering(mark: Json, reads: usize) -> impl Fn(&mut Store, &str, &Json) -> Response {
    move |store, line, body| match line.split_once(' ').unwrap() {
        ("DELETE", path) => {
            store.count = reads.saturating_add(1);
            store.respond(&format!("PATCH {path}"), &mark);
            (204, Json::Null)
        }
        ("GET", path) if store.count > 0 && store.respond(line, body).0 == 200 => {
            store.count -= 1;
            if store.count == 0 {
                store.respond(&format!("DELETE {path}"), body);
            }
            store.respond(line, body)
        }
        _ => store.respond(line, body),
    }
}

/// Creates and destroys a widget. Returns the number of requests after the delete, or the error.
async fn destroyed(api: &mut Api) -> Result<usize, String> {
    let requests = destroyed_with_warnings(api).await?;
    assert_eq!(text_of(api.core.delete_warnings()), "");
    Ok(requests)
}

/// The same for a widget that stays.
async fn stayed(api: &mut Api) {
    let error = destroyed_with_warnings(api).await.unwrap_err();
    assert!(error.contains("still returns the object"), "{error}");
    assert!(api.core.state(WIDGET).is_some());
}

async fn destroyed_with_warnings(api: &mut Api) -> Result<usize, String> {
    api.store().count = 0;
    api.converges(&json!({"name": "a"})).await;
    let result = api.core.destroy(WIDGET).await;
    let lines = api.lines();
    result.map_err(|failure| failure.to_string())?;
    Ok(lines
        .iter()
        .rev()
        .take_while(|line| !line.starts_with("DELETE"))
        .count())
}

#[tokio::test]
async fn an_object_that_lingers_is_waited_for_with_or_without_a_sign() {
    for (document, mark) in [
        (with_status(), json!({"state": "Deleting"})),
        (plain(), json!({"status": {"phase": "Terminating"}})),
        (plain(), json!({})),
    ] {
        let mut api = api(&document, "", lingering(mark, 2)).await;
        for _ in 0..2 {
            destroyed(&mut api).await.unwrap();
            assert_eq!(api.ids(), [""; 0]);
        }
    }
}

#[tokio::test]
async fn each_delete_is_read_again() {
    for document in [plain(), with_status()] {
        let mut api = api(&document, "", Store::respond).await;
        for _ in 0..3 {
            assert_eq!(destroyed(&mut api).await, Ok(1));
        }
    }
}

#[tokio::test]
async fn a_soft_deleted_object_is_not_waited_for() {
    for mark in [
        json!({"state": "deleted"}),
        json!({"deleted_at": "2001-01-01"}),
    ] {
        let mut api = api(&with_status(), "", lingering(mark, usize::MAX)).await;
        assert_eq!(destroyed(&mut api).await, Ok(1));
    }
}

#[tokio::test]
async fn another_object_with_the_same_id_is_not_waited_for() {
    let mut api = api(
        &plain(),
        "",
        lingering(json!({"name": "theirs"}), usize::MAX),
    )
    .await;
    assert_eq!(destroyed(&mut api).await, Ok(1));
}

#[tokio::test]
async fn an_object_that_stays_without_a_sign_fails_the_destroy() {
    let mut api = api(&plain(), "", lingering(json!({}), usize::MAX)).await;
    let started = Instant::now();
    stayed(&mut api).await;
    assert!(started.elapsed() < Duration::from_secs(60));
}

#[tokio::test]
async fn a_read_that_fails_after_the_delete_fails_no_destroy() {
    for (status, reads) in [(400, 1), (403, 1), (500, 4)] {
        let server =
            move |store: &mut Store, line: &str, body: &Json| match store.respond(line, body) {
                (404, _) => (status, json!({"message": "no"})),
                other => other,
            };
        assert_eq!(
            destroyed(&mut api(&with_status(), "", server).await).await,
            Ok(reads)
        );
    }
}

const BRIEF: &str = "defaults: {timeouts: {delete: 3s}}";

#[tokio::test]
async fn the_timeout_fails_a_deletion_that_has_not_ended() {
    let mut running = api(
        &with_status(),
        BRIEF,
        lingering(json!({"state": "Deleting"}), usize::MAX),
    )
    .await;
    let error = destroyed(&mut running).await.unwrap_err();
    assert!(
        error.contains("`Deleting`") && error.contains("`timeouts.delete`"),
        "{error}"
    );
    assert!(running.core.state(WIDGET).is_some());
    let mut unmarked = api(&plain(), BRIEF, lingering(json!({}), usize::MAX)).await;
    stayed(&mut unmarked).await;
}

#[tokio::test]
async fn a_deletion_that_fails_keeps_the_object_in_the_state() {
    let mut api = api(
        &with_status(),
        "",
        lingering(json!({"state": "DELETE_FAILED"}), usize::MAX),
    )
    .await;
    let error = destroyed(&mut api).await.unwrap_err();
    assert!(error.contains("`DELETE_FAILED`"), "{error}");
    assert!(api.core.state(WIDGET).is_some());
}

#[tokio::test]
async fn a_refused_delete_names_the_ways_out_if_the_object_may_be_in_use() {
    let vague =
        json!({"message": "an error occurred", "detailedMessage": "a shelf is attached to it"});
    for (status, body, may_be_in_use) in [
        (
            409,
            json!({"message": "the widget is in use by a shelf"}),
            true,
        ),
        (400, json!({"message": "the widget has parts"}), true),
        (403, json!({"code": "ResourceInUse"}), true),
        (
            500,
            json!({"message": "violates foreign key constraint"}),
            true,
        ),
        (500, vague, true),
        (200, json!({"error": "still referenced"}), true),
        (
            403,
            json!({"message": "no attached policy gives that permission"}),
            false,
        ),
        (500, json!({"message": "a dependency is down"}), false),
        (
            401,
            json!({"message": "no user is associated with it"}),
            false,
        ),
    ] {
        let server =
            move |store: &mut Store, line: &str, sent: &Json| match line.starts_with("DELETE") {
                true => (status, body.clone()),
                false => store.respond(line, sent),
            };
        let error = destroyed(&mut api(&plain(), "", server).await)
            .await
            .unwrap_err();
        for way in ["separate apply", "create_before_destroy"] {
            assert_eq!(error.contains(way), may_be_in_use, "{error}");
        }
    }
}

/// Widgets below `/shelves/{shelf}`, and those of the shelves' operations that `methods` has.
fn nested(methods: &[&str]) -> Json {
    let mut document = plain();
    let own = document["paths"].as_object().unwrap().clone();
    let shelf =
        json!({"name": "shelf", "in": "path", "required": true, "schema": {"type": "string"}});
    let mut paths = serde_json::Map::new();
    for (path, mut item) in own {
        let mut above = item.clone();
        (above.as_object_mut().unwrap())
            .retain(|key, _| key == "parameters" || methods.contains(&&**key));
        paths.insert(path.replace("widgets", "shelves"), above);
        let parameters = item["parameters"].as_array().cloned().unwrap_or_default();
        item["parameters"] = [vec![shelf.clone()], parameters].concat().into();
        paths.insert(format!("/shelves/{{shelf}}{path}"), item);
    }
    document["paths"] = paths.into();
    document
}

const MANAGED: &[&str] = &["post", "get", "delete"];

/// A widget that has become denied, while its shelf and the list of shelves have these responses.
async fn denied(methods: &[&str], shelf: Response, shelves: Json) -> Api {
    let server = move |store: &mut Store, line: &str, body: &Json| match line {
        "GET /shelves" => (200, shelves.clone()),
        "GET /shelves/s" => shelf.clone(),
        _ if store.count > 0 => (403, json!({"message": "permission denied"})),
        _ => store.respond(&line.replace("/shelves/s", ""), body),
    };
    let mut api = api(&nested(methods), "", server).await;
    api.converges(&json!({"name": "a", "shelf": "s"})).await;
    api.store().count = 1;
    api
}

fn no_shelf() -> Response {
    (404, json!({"message": "no such shelf"}))
}

#[tokio::test]
async fn a_denied_object_is_gone_with_its_parent() {
    for methods in [MANAGED, &["get"]] {
        let mut api = denied(methods, no_shelf(), json!([])).await;
        let state = api.core.state(WIDGET).cloned();
        assert_eq!(api.core.refresh(WIDGET).await.unwrap(), Refreshed::Gone);
        assert_eq!(text_of(api.core.read_warnings()), "");
        api.core.set_state(WIDGET, state);
        api.store().count = 0;
        let config = json!({"name": "a", "shelf": "s"});
        let mut plan = api.plan(&config).await;
        plan.action = tfsdk_testing::Action::Delete;
        api.store().count = 1;
        api.core.apply_plan(&plan, config).await.unwrap();
        assert!(api.core.state(WIDGET).is_none());
    }
}

#[tokio::test]
async fn a_denied_object_stays_without_evidence_that_its_parent_is_gone() {
    let shelf = json!({"id": "s", "name": "top"});
    for (methods, response, shelves) in [
        (MANAGED, (200, shelf.clone()), json!([shelf])),
        (
            MANAGED,
            (403, json!({"message": "permission denied"})),
            json!([]),
        ),
        (
            MANAGED,
            (404, json!({"message": "no route matched"})),
            json!([]),
        ),
        (MANAGED, no_shelf(), json!([shelf])),
        (&[], no_shelf(), json!([])),
    ] {
        let mut api = denied(methods, response, shelves).await;
        let error = api.core.refresh(WIDGET).await.unwrap_err().to_string();
        assert!(error.contains("403"), "{error}");
        assert!(api.core.state(WIDGET).is_some());
    }
}
