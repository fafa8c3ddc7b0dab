//! Shapes of unions that the draws lack, or reach too seldom for a short run.

use super::document::of_bodies;
use super::draw::Update;
use super::run::Run;
use serde_json::{Value as Json, json};

fn text() -> Json {
    json!({"type": "string"})
}

fn constant(value: &str) -> Json {
    json!({"type": "string", "enum": [value]})
}

/// An object that requires all its properties.
fn object(properties: Json) -> Json {
    let names = Vec::from_iter(properties.as_object().unwrap().keys());
    json!({"type": "object", "required": names, "properties": properties})
}

fn titled(title: &str, mut schema: Json) -> Json {
    schema["title"] = json!(title);
    schema
}

fn list(element: Json) -> Json {
    json!({"type": "array", "items": element})
}

fn one_of(variants: [Json; 2]) -> Json {
    json!({"oneOf": variants})
}

/// A union of two variants that have a tag in `by`, and a `code`.
fn coded(tags: [&str; 2]) -> Json {
    one_of(tags.map(|tag| object(json!({"by": constant(tag), "code": text()}))))
}

/// An object with a name and one optional property.
fn named(property: &str, schema: Json) -> Json {
    let mut named = object(json!({"name": text()}));
    named["properties"][property] = schema;
    named
}

async fn start(update: Update, [create, changed, mut read]: [Json; 3]) -> Run {
    let id = object(json!({"id": {"type": "string", "readOnly": true}}));
    match read.get_mut("oneOf").and_then(Json::as_array_mut) {
        Some(variants) => {
            for variant in variants {
                variant["properties"]["id"] = id["properties"]["id"].clone();
            }
        }
        None => read = json!({"allOf": [id, read]}),
    }
    let document = of_bodies([create, changed, read], update, json!({}));
    Run::new(&document, update, true).await.unwrap()
}

async fn mirrored(update: Update, schema: Json) -> Run {
    start(update, [schema.clone(), schema.clone(), schema]).await
}

fn gates(foot: Json, road: Json) -> Json {
    let gate = |kind: &str, admits: Json| {
        object(json!({"kind": constant(kind), "name": text(), "admits": admits}))
    };
    one_of([gate("foot", foot), gate("road", road)])
}

#[tokio::test]
async fn a_second_variant_sends_its_planned_value() {
    let schema = gates(coded(["badge", "pin"]), object(json!({"plate": text()})));
    let mut run = mirrored(Update::Put, schema).await;
    for plate in ["old", "new"] {
        let config = json!({"name": "a", "road": {"admits": {"plate": plate}}});
        let stored = run.apply(&config).await.unwrap();
        assert_eq!(stored["admits"], json!({"plate": plate}));
    }
}

#[tokio::test]
async fn two_unions_under_one_name_keep_their_variants() {
    let schema = gates(coded(["badge", "pin"]), coded(["plate", "permit"]));
    let mut run = mirrored(Update::Put, schema).await;
    for (kind, by) in [("foot", "pin"), ("road", "permit")] {
        let config = json!({"name": "a", kind: {"admits": {by: {"code": "c"}}}});
        let stored = run.apply(&config).await.unwrap();
        assert_eq!(stored["admits"], json!({"by": by, "code": "c"}));
    }
}

#[tokio::test]
async fn an_empty_variant_is_imported_and_shows_drift() {
    let curfew = one_of(["dark", "lit"].map(|mode| object(json!({"mode": constant(mode)}))));
    let mut run = mirrored(Update::Put, named("curfew", curfew)).await;
    let config = json!({"name": "a", "curfew": {"dark": {}}});
    let dark = json!({"name": "a", "curfew": {"mode": "dark"}});
    run.import(dark.clone(), &config).await.unwrap();
    for drifted in [
        json!({"name": "a", "curfew": {"mode": "lit"}}),
        json!({"name": "a"}),
    ] {
        run.overwrite(drifted);
        assert_eq!(run.apply(&config).await.unwrap(), dark);
    }
}

#[tokio::test]
async fn variants_with_the_same_names_differ_by_type() {
    let output = |types: [Json; 2]| {
        let [plain, routed] = types;
        let target = object(json!({"primary": text()}));
        let variants = [
            titled("Plain", object(json!({"type": plain, "target": text()}))),
            titled("Routed", object(json!({"type": routed, "target": target}))),
        ];
        named("output", one_of(variants))
    };
    let (sent, read) = (
        output([text(), text()]),
        output(["plain", "routed"].map(constant)),
    );
    let mut run = start(Update::Put, [sent.clone(), sent, read]).await;
    for (name, target) in [
        ("plain", json!("north")),
        ("routed", json!({"primary": "sea"})),
    ] {
        let output = json!({"type": name, "target": target});
        let config = json!({"name": "a", "output": {name: output}});
        let stored = run.apply(&config).await.unwrap();
        assert_eq!(stored["output"], output);
        run.import(stored, &config).await.unwrap();
    }
}

#[tokio::test]
async fn an_argument_that_the_update_takes_as_a_variant_does_not_replace() {
    let (tide, chained) = (
        object(json!({"formula": text()})),
        object(json!({"source": text()})),
    );
    let plain = named("triggers", list(tide.clone()));
    for triggers in [
        list(one_of([tide.clone(), chained.clone()])),
        list(one_of([tide.clone(), text()])),
        list(one_of([tide.clone(), json!({"type": "object"})])),
        one_of([list(tide.clone()), constant("")]),
        one_of([list(tide.clone()), list(chained)]),
    ] {
        let bodies = [plain.clone(), named("triggers", triggers), plain.clone()];
        let mut run = start(Update::Put, bodies).await;
        for formula in ["high", "low"] {
            let config = json!({"name": "a", "triggers": [{"formula": formula}]});
            assert_eq!(run.apply(&config).await.unwrap(), config);
        }
    }
}

#[tokio::test]
async fn each_body_may_share_other_properties() {
    let limited = |lengths: [u64; 2]| {
        let [foot, road] = lengths.map(|length| json!({"type": "string", "maxLength": length}));
        gates(foot, road)
    };
    let (apart, shared) = (limited([8, 9]), limited([9, 9]));
    for is_shared in [true, false] {
        let bodies = match is_shared {
            true => [&shared, &apart, &apart],
            false => [&apart, &shared, &shared],
        };
        let mut run = start(Update::Put, bodies.map(Json::clone)).await;
        for admits in ["all", "some"] {
            let config = match is_shared {
                true => json!({"name": "a", "admits": admits, "road": {}}),
                false => json!({"name": "a", "road": {"admits": admits}}),
            };
            let stored = run.apply(&config).await.unwrap();
            assert_eq!(stored["admits"], admits);
            run.import(stored, &config).await.unwrap();
        }
    }
}

#[tokio::test]
async fn a_merge_patch_clears_the_members_of_a_former_namesake() {
    let schema = gates(
        object(json!({"pin": text()})),
        object(json!({"plate": text()})),
    );
    let mut run = mirrored(Update::MergePatch, schema).await;
    for (kind, admits) in [
        ("foot", json!({"pin": "1"})),
        ("road", json!({"plate": "2"})),
    ] {
        let config = json!({"name": "a", kind: {"admits": admits}});
        assert_eq!(run.apply(&config).await.unwrap()["admits"], admits);
    }
}

#[tokio::test]
async fn a_partial_update_has_the_discriminator_and_clears_removed_members() {
    let gate = |kind: &str, member: &str| {
        let mut gate = object(json!({"kind": constant(kind), "name": text()}));
        gate["properties"][member] = json!({"type": "integer"});
        gate
    };
    let schema = one_of([gate("foot", "steps"), gate("road", "lanes")]);
    let mut run = mirrored(Update::Patch, schema).await;
    run.apply(&json!({"name": "a", "road": {"lanes": 0}}))
        .await
        .unwrap();
    run.apply(&json!({"name": "b", "road": {"lanes": 0}}))
        .await
        .unwrap();
    assert_eq!(run.last_write, json!({"name": "b", "kind": "road"}));
    let stored = run.apply(&json!({"name": "b", "road": {}})).await.unwrap();
    assert_eq!(stored, json!({"name": "b", "kind": "road"}));
}

#[tokio::test]
async fn an_object_with_a_member_of_its_own_name_is_not_read_as_a_string() {
    let cargo = object(json!({"kind": constant("crate"), "cargo": text()}));
    let schema = named("cargo", one_of([cargo, text()]));
    let mut run = mirrored(Update::Put, schema).await;
    let stored = json!({"name": "a", "cargo": {"kind": "crate", "cargo": "tea"}});
    let config = json!({"name": "a", "cargo": {"crate": {"cargo": "tea"}}});
    run.import(stored, &config).await.unwrap();
}

#[tokio::test]
async fn a_variant_takes_what_every_update_takes_although_its_create_does_not() {
    let gate = |kind: &str| object(json!({"kind": constant(kind), "name": text()}));
    let with_status = |kind: &str| {
        let mut gate = gate(kind);
        gate["properties"]["status"] = text();
        gate
    };
    let create = one_of([with_status("foot"), gate("road")]);
    let later = one_of(["foot", "road"].map(with_status));
    for kind in ["foot", "road"] {
        let mut run = start(Update::Put, [create.clone(), later.clone(), later.clone()]).await;
        run.apply(&json!({"name": "a", kind: {}})).await.unwrap();
        let config = json!({"name": "a", kind: {"status": "shut"}});
        assert_eq!(run.apply(&config).await.unwrap()["status"], "shut");
    }
}

#[tokio::test]
async fn merged_variants_keep_the_properties_of_their_own_variants() {
    super::run::run(71000313, false).await.unwrap();
}
