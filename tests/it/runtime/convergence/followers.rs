//! Values that the server derives from an argument: slugs, links and expanded references.

use super::WIDGET;
use super::api::{Api, Store, api, document};
use super::mismatches::text;
use serde_json::{Value as Json, json};

fn slug_of(widget: &Json) -> Json {
    json!(
        widget["name"]
            .as_str()
            .unwrap()
            .to_lowercase()
            .replace(' ', "-")
    )
}

async fn renamed(api: &mut Api) {
    api.converges(&json!({"name": "Old Shop"})).await;
    api.converges(&json!({"name": "New Shop"})).await;
}

#[tokio::test]
async fn a_slug_is_derived_again_however_the_document_describes_it() {
    let computed = json!({"slug": {"type": "string", "readOnly": true}});
    for (update, properties, entry, is_shown) in [
        ("patch", json!({"slug": text()}), "", true),
        ("put", json!({"slug": text()}), "", true),
        (
            "put",
            computed,
            "attributes: {slug: {description: d}}",
            true,
        ),
        (
            "patch",
            json!({"slug": text()}),
            "attributes: {slug: {optional: true, computed: false}}",
            false,
        ),
        (
            "put",
            json!({"slug": text()}),
            "attributes: {slug: {optional: true, computed: false}}",
            false,
        ),
    ] {
        let mapping = format!("resources: {{widget: {{{entry}}}}}");
        let mut api = api(
            &document(update, properties),
            &mapping,
            |store, line, body| {
                store.editing(line, body, |widget| {
                    if body["slug"].is_null() {
                        widget["slug"] = slug_of(widget);
                    }
                })
            },
        )
        .await;
        renamed(&mut api).await;
        assert_eq!(api.first()["slug"], "new-shop", "{update} {entry}");
        let state = api.core.state(WIDGET).unwrap().json();
        assert_eq!(state["slug"] == "new-shop", is_shown, "{update} {entry}");
    }
}

#[tokio::test]
async fn a_slug_that_only_a_create_derives_is_kept() {
    for (is_required, entry) in [
        (true, ""),
        (false, ""),
        (
            false,
            "attributes: {slug: {optional: true, computed: false}}",
        ),
    ] {
        let mapping = format!("resources: {{widget: {{{entry}}}}}");
        let mut api = api(
            &document("put", json!({"slug": text()})),
            &mapping,
            move |store, line, body| {
                if is_required && line.starts_with("PUT") && body["slug"].is_null() {
                    return (400, json!({"message": "invalid"}));
                }
                store.editing(line, body, |widget| {
                    if line.starts_with("POST") {
                        widget["slug"] = slug_of(widget);
                    }
                })
            },
        )
        .await;
        renamed(&mut api).await;
        assert_eq!(api.first()["slug"], "old-shop", "{is_required} {entry}");
    }
}

#[tokio::test]
async fn a_value_that_only_equals_the_old_name_is_sent_back() {
    let mapping = "resources: {widget: {attributes: {role: {default: server}}}}";
    let mut api = api(
        &document("put", json!({"role": text()})),
        mapping,
        |store, line, body| {
            store.editing(line, body, |widget| {
                if widget["role"].is_null() {
                    widget["role"] = json!("guest");
                }
            })
        },
    )
    .await;
    api.converges(&json!({"name": "admin"})).await;
    api.set("role", json!("admin"));
    api.converges(&json!({"name": "root"})).await;
    assert_eq!(api.first()["role"], "admin");
}

#[tokio::test]
async fn the_mapping_can_state_that_a_slug_stays() {
    let mapping = "resources: {widget: {attributes: {slug: {volatile: false}}}}";
    let mut api = api(
        &document("put", json!({"slug": text()})),
        mapping,
        |store, line, body| store.editing(line, body, |widget| widget["slug"] = json!("old-shop")),
    )
    .await;
    api.converges(&json!({"name": "Old Shop"})).await;
    let plan = api.plan(&json!({"name": "New Shop"})).await;
    assert!(!plan.planned.member("slug").is_unknown());
}

/// The pointers of a reference's id and of its link, which wins if a request has both.
type Reference = [&'static str; 2];

fn point(widget: &mut Json, [id, link]: Reference, target: &str) {
    for (pointer, value) in [
        (id, json!(target)),
        (link, json!(format!("/shelves/{target}"))),
    ] {
        *pointer
            .split('/')
            .skip(1)
            .fold(&mut *widget, |outer, key| &mut outer[key]) = value;
    }
}

#[tokio::test]
async fn a_repaired_reference_is_sent_without_the_link_of_an_earlier_target() {
    let nested = json!({"shelf": {"type": "object", "properties": {"id": text(), "url": text()}}});
    let flat = json!({"shelf_id": text(), "shelf_url": text()});
    for (properties, reference) in [
        (nested, ["/shelf/id", "/shelf/url"]),
        (flat, ["/shelf_id", "/shelf_url"]),
    ] {
        for update in ["patch", "put"] {
            let server = move |store: &mut Store, line: &str, body: &Json| {
                store.editing(line, body, |widget| {
                    let mut named = reference
                        .iter()
                        .rev()
                        .filter_map(|at| body.pointer(at)?.as_str());
                    if let Some(target) = named.find(|one| !one.is_empty()) {
                        point(widget, reference, target.rsplit('/').next().unwrap());
                    }
                })
            };
            let mut api = api(&document(update, properties.clone()), "version: 1", server).await;
            let config = |target: &str| match reference[0] {
                "/shelf_id" => json!({"name": "a", "shelf_id": target}),
                _ => json!({"name": "a", "shelf": {"id": target}}),
            };
            for (drifts, target) in [
                (false, "first"),
                (false, "top"),
                (true, "top"),
                (true, "last"),
            ] {
                if drifts {
                    point(
                        api.store().widgets.get_mut("w1").unwrap(),
                        reference,
                        "bottom",
                    );
                }
                api.converges(&config(target)).await;
                assert_eq!(
                    api.first().pointer(reference[0]),
                    Some(&json!(target)),
                    "{update} {reference:?}"
                );
            }
            api.import("w1").await;
            api.plan(&config("last")).await.expect_empty();
        }
    }
}

#[tokio::test]
async fn the_link_of_a_reference_that_someone_else_has_set_is_not_a_failed_removal() {
    let (link, reference) = (
        json!({"type": "string", "nullable": true}),
        ["/shelf/id", "/shelf/url"],
    );
    let nested = json!({"shelf": {"type": "object", "nullable": true, "properties": {"id": text(), "url": link}}});
    let mut api = api(
        &document("put", nested),
        "version: 1",
        move |store, line, body| {
            store.editing(line, body, |widget| {
                if let Some(target) = body["shelf"]["id"].as_str() {
                    point(widget, reference, target);
                }
            })
        },
    )
    .await;
    api.converges(&json!({"name": "a"})).await;
    point(api.store().widgets.get_mut("w1").unwrap(), reference, "top");
    api.converges(&json!({"name": "a", "shelf": {"id": "top"}}))
        .await;
}
