//! Deletes that take other objects with them.

use super::api::content;
use super::attach;
use fake_api::FakeApi;
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use tfsdk_testing::{Action, Core};

const HIVE: &str = "acme_hive.h";
const FRAME: &str = "acme_frame.f";
const LINE: &str = "resources: {hive: {on_destroy: {cascades_to: frame}}, frame: {list: {pagination: {page: page}}}}";
const PAGE_SIZE: usize = 2;

/// How the API lists the frames of a hive.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum Listing {
    #[default]
    BelowParent,
    Filtered,
    FilterIgnored,
    FilterRejected,
    /// The filter is ignored, and only a read has `hive_id`.
    Summaries,
}

#[derive(Default)]
struct Apiary {
    listing: Listing,
    hives: BTreeMap<String, Json>,
    frames: BTreeMap<String, Json>,
    /// Deleted frames that the list still shows.
    stale: Vec<Json>,
    /// Whether each new hive comes with a frame.
    has_starter: bool,
    is_list_denied: bool,
    count: usize,
}

impl Apiary {
    fn add_frame(&mut self, hive: &str) -> Json {
        self.count += 1;
        let id = format!("f{:02}", self.count);
        let frame = json!({"id": id, "name": "a", "hive_id": hive});
        self.frames.insert(id, frame.clone());
        frame
    }

    fn respond(&mut self, line: &str, body: &Json) -> (u16, Json) {
        let (call, query) = line.split_once('?').unwrap_or((line, ""));
        let (method, path) = call.split_once(" /").unwrap();
        let steps: Vec<&str> = path.split('/').collect();
        let found = match (method, &steps[..]) {
            ("POST", ["hives"]) => {
                let id = format!("h{}", self.hives.len() + 1);
                let hive =
                    json!({"id": id, "name": body["name"], "updated_at": "2020-01-01T00:00:00Z"});
                self.hives.insert(id.clone(), hive.clone());
                if self.has_starter {
                    self.add_frame(&id);
                }
                Some(hive)
            }
            ("GET", ["hives", id]) => self.hives.get(*id).cloned(),
            ("DELETE", ["hives", id]) => {
                self.frames.retain(|_, frame| frame["hive_id"] != *id);
                self.hives.remove(*id)
            }
            ("POST", ["frames"]) => Some(self.add_frame(body["hive_id"].as_str().unwrap())),
            ("POST", ["hives", hive, "frames"]) => Some(self.add_frame(hive)),
            ("GET", ["frames"]) => return self.list(None, query),
            ("GET", ["hives", hive, "frames"]) => return self.list(Some(*hive), query),
            ("GET", [.., "frames", id]) => self.frames.get(*id).cloned(),
            ("DELETE", [.., "frames", id]) => {
                let frame = self.frames.remove(*id);
                self.stale.extend(frame.clone());
                frame
            }
            _ => None,
        };
        found.map_or((404, json!({"message": "no such object"})), |object| {
            (200, object)
        })
    }

    fn list(&self, parent: Option<&str>, query: &str) -> (u16, Json) {
        let pairs: BTreeMap<&str, &str> = query
            .split('&')
            .filter_map(|pair| pair.split_once('='))
            .collect();
        let filter = pairs.get("hive_id").copied();
        if self.is_list_denied {
            return (403, json!({"message": "forbidden"}));
        }
        if self.listing == Listing::FilterRejected && filter.is_some() {
            return (400, json!({"message": "invalid filter"}));
        }
        let hive = if self.listing == Listing::Filtered {
            filter
        } else {
            parent
        };
        let page: usize = pairs.get("page").map_or(1, |page| page.parse().unwrap());
        let all = self.stale.iter().chain(self.frames.values());
        let mut frames: Vec<Json> = all
            .filter(|frame| hive.is_none_or(|hive| frame["hive_id"] == hive))
            .skip(page.saturating_sub(1) * PAGE_SIZE)
            .take(PAGE_SIZE)
            .cloned()
            .collect();
        if self.listing == Listing::Summaries {
            for frame in &mut frames {
                frame.as_object_mut().unwrap().remove("hive_id");
            }
        }
        (200, json!(frames))
    }
}

fn document(listing: Listing, description: &str) -> Json {
    let (text, id) = (
        json!({"type": "string"}),
        json!({"type": "string", "readOnly": true}),
    );
    let stamp = json!({"type": "string", "format": "date-time", "readOnly": true});
    let hive = json!({"type": "object", "required": ["name"], "properties": {"id": id, "name": text, "updated_at": stamp}});
    let mut frame =
        json!({"type": "object", "required": ["name"], "properties": {"id": id, "name": text}});
    let in_path =
        |name: &str| json!({"name": name, "in": "path", "required": true, "schema": text});
    let mut query = vec![
        json!({"name": "page", "in": "query", "schema": {"type": "integer", "minimum": 1, "default": 1}}),
    ];
    let (frames, parents) = if listing == Listing::BelowParent {
        ("/hives/{hive_id}/frames", vec![in_path("hive_id")])
    } else {
        frame["properties"]["hive_id"] = text.clone();
        frame["required"] = json!(["name", "hive_id"]);
        query.push(json!({"name": "hive_id", "in": "query", "schema": text}));
        ("/frames", Vec::new())
    };
    let read = |schema: &Json| json!({"responses": {"200": content(schema)}});
    let write = |schema: &Json| json!({"requestBody": content(schema), "responses": {"200": content(schema)}});
    let delete = |description: &str| json!({"description": description, "responses": {"200": {"description": ""}}});
    let mut list = read(&json!({"type": "array", "items": frame}));
    list["parameters"] = json!(query);
    let mut of_item = parents.clone();
    of_item.push(in_path("id"));
    let mut paths = json!({
        "/hives": {"post": write(&hive)},
        "/hives/{id}": {"parameters": [in_path("id")], "get": read(&hive), "put": write(&hive), "delete": delete(description)},
    });
    paths[frames] = json!({"parameters": parents, "post": write(&frame), "get": list});
    paths[format!("{frames}/{{id}}")] =
        json!({"parameters": of_item, "get": read(&frame), "delete": delete("")});
    json!({"openapi": "3.0.3", "info": {"title": "Acme", "version": "1"}, "paths": paths})
}

/// A provider with the hive `h1` in its state. Someone else's hive has more than a page of frames.
async fn with_hive(
    mut apiary: Apiary,
    description: &str,
    mapping: &str,
) -> (Core, FakeApi<Apiary>) {
    for _ in 0..=PAGE_SIZE {
        apiary.add_frame("other");
    }
    let document = document(apiary.listing, description);
    let server = FakeApi::scripted_with(apiary, Apiary::respond);
    let mut core = attach(&document, mapping, &server.url).await;
    core.apply(HIVE, json!({"name": "a"})).await.unwrap();
    (core, server)
}

async fn stop(core: &mut Core, server: &FakeApi<Apiary>) -> String {
    let error = core.destroy(HIVE).await.unwrap_err().to_string();
    assert_eq!(server.count("DELETE /hives/h1"), 0, "{error}");
    assert!(error.contains("`force_destroy = true`"), "{error}");
    error
}

async fn stops_only_for_a_foreign_frame(listing: Listing) {
    let apiary = Apiary {
        listing,
        ..Apiary::default()
    };
    let (mut core, server) = with_hive(apiary, "", LINE).await;
    core.apply(FRAME, json!({"name": "a", "hive_id": "h1"}))
        .await
        .unwrap();
    core.destroy(FRAME).await.unwrap();
    server.state().add_frame("h1");

    let error = stop(&mut core, &server).await;
    assert!(
        error.contains("f05") && !error.contains("f04") && !error.contains("f01"),
        "{listing:?}: {error}"
    );

    let deleted = server.state().frames.remove("f05");
    server.state().stale.extend(deleted);
    core.destroy(HIVE).await.unwrap();
    assert!(server.state().hives.is_empty(), "{listing:?}");
}

#[tokio::test]
async fn a_foreign_child_stops_the_destroy_however_it_is_listed() {
    tokio::join!(
        stops_only_for_a_foreign_frame(Listing::BelowParent),
        stops_only_for_a_foreign_frame(Listing::Filtered),
        stops_only_for_a_foreign_frame(Listing::FilterIgnored),
        stops_only_for_a_foreign_frame(Listing::FilterRejected),
        stops_only_for_a_foreign_frame(Listing::Summaries),
    );
}

#[tokio::test]
async fn force_destroy_changes_only_the_state_and_lets_the_delete_cascade() {
    let (mut core, server) = with_hive(Apiary::default(), "", LINE).await;
    server.state().add_frame("h1");
    let forced = json!({"name": "a", "force_destroy": true});
    let plan = core.plan(HIVE, forced.clone()).await.unwrap();
    assert!(plan.expect(Action::Update).planned.is_wholly_known());
    server.take_lines();
    core.apply_plan(&plan, forced.clone()).await.unwrap();
    assert_eq!(server.take_lines(), Vec::<String>::new());
    core.plan(HIVE, forced).await.unwrap().expect_empty();

    core.destroy(HIVE).await.unwrap();
    assert!(server.lines().iter().all(|line| !line.contains("frames")));
    assert!(server.state().hives.is_empty());
}

#[tokio::test]
async fn a_child_that_came_with_the_parent_stops_only_the_destroy_of_an_imported_one() {
    let apiary = Apiary {
        has_starter: true,
        ..Apiary::default()
    };
    let (mut core, server) = with_hive(apiary, "", LINE).await;
    let created = core.state(HIVE).cloned();
    core.set_state(HIVE, None);
    core.import(HIVE, "h1").await.unwrap();
    core.plan(HIVE, json!({"name": "a"}))
        .await
        .unwrap()
        .expect_empty();
    stop(&mut core, &server).await;

    core.set_state(HIVE, created);
    core.destroy(HIVE).await.unwrap();
    assert!(server.state().hives.is_empty());
}

#[tokio::test]
async fn a_list_that_fails_stops_the_destroy_but_not_the_create() {
    let apiary = Apiary {
        is_list_denied: true,
        ..Apiary::default()
    };
    let (mut core, server) = with_hive(apiary, "", LINE).await;
    let error = stop(&mut core, &server).await;
    assert!(error.contains("403"), "{error}");
}

#[tokio::test]
async fn the_description_needs_no_line_and_the_mapping_can_decline_it() {
    let description = "Deletes the hive and all of its frames.";
    let (mut core, server) = with_hive(Apiary::default(), description, "").await;
    server.state().add_frame("h1");
    stop(&mut core, &server).await;

    let declined = "resources: {hive: {on_destroy: {no_cascade_to: frame}}}";
    let (mut core, server) = with_hive(Apiary::default(), description, declined).await;
    server.state().add_frame("h1");
    core.destroy(HIVE).await.unwrap();
    assert!(server.state().hives.is_empty());
}
