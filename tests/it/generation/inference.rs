//! Scores, names, doubts and the threshold of confidence, on one document with a path family for each rule.

pub mod conventions;
mod large_apis;
mod styles;
mod truth;

use generator::diagnostic::{Sink, Style, render};
use generator::infer::line;
use generator::model::{Confidence, Presence, Provider};
use generator::source::Sources;
use generator::{Inputs, understand};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::path::Path;

/// Method, path, request, response and summary. `-` is no body; a number is a status without a schema.
const CALLS: &str = "
    post /beds New Thing
    get /beds - Things
    get /beds/{id} - Thing
    put /beds/{id} New Thing
    patch /beds/{id} Size Thing
    delete /beds/{id} - 204
    post /beds/{bed_id}/photos New Thing
    get /photos/{id} - Thing
    delete /photos/{id} - 204
    post /beds/{bed_id}/jobs New Thing
    get /beds/{bed_id}/jobs/{id} - Thing
    put /beds/{bed_id}/teams/{team} - 204
    delete /beds/{bed_id}/teams/{team} - 204
    post /beds/{bed_id}/settings New New
    get /beds/{bed_id}/settings - New
    post /beds/{bed_id}/files Copy Thing
    get /beds/{bed_id}/files/{file_id} - Thing
    delete /beds/{bed_id}/files/{file_id} - 204
    put /devices/{id} New Thing update
    get /devices/{id} - Thing
    post /roles/{name} Size 204
    get /roles/{name} - 200
    post /records New Thing
    get /records/{rr_name}/{rr_size} - Thing
    put /records/{rr_name}/{rr_size} New Thing
    delete /records/{rr_name}/{rr_size} - 204
    post /uptime/checks New Thing
    get /uptime/checks - Things
    patch /uptime/checks/{id} Copy 204
    delete /uptime/checks/{id} - 204
    post /plans New 202
    get /plans/{handle} - New
    post /{apiVersion}/disks New Thing
    get /{apiVersion}/disks/{id} - Thing";

fn content(name: &str) -> Value {
    let (text, size) = (json!({"type": "string"}), json!({"type": "integer"}));
    let thing = json!({"type": "object", "properties": {"id": text, "name": text, "size": size}});
    let schema = match name {
        "New" => json!({"required": ["name"], "properties": {"name": text, "size": size}}),
        "Size" => json!({"properties": {"size": size}}),
        "Copy" => json!({"properties": {"file_id": text}}),
        "Things" => json!({"type": "array", "items": thing}),
        _ => thing,
    };
    json!({"description": "", "content": {"application/json": {"schema": schema}}})
}

fn garden(mapping: &str) -> Provider {
    let mut document = json!({"openapi": "3.0.3", "info": {"title": "Garden", "version": "1"}});
    for call in CALLS.trim().lines() {
        let words: Vec<&str> = call.split_whitespace().collect();
        let operation = &mut document["paths"][words[1]][words[0]];
        operation["summary"] = json!(words[4..].join(" "));
        if words[2] != "-" {
            operation["requestBody"] = content(words[2]);
        }
        match words[3].starts_with('2') {
            true => operation["responses"][words[3]] = json!({"description": ""}),
            false => operation["responses"]["200"] = content(words[3]),
        }
        if words[1].contains("apiVersion") {
            let schema = json!({"type": "string", "default": "v4"});
            operation["parameters"] =
                json!([{"name": "apiVersion", "in": "path", "schema": schema}]);
        }
    }
    let sources = Sources::default();
    let document = sources
        .add(Path::new("openapi.json"), document.to_string())
        .expect("JSON");
    model(sources, &[document], &format!("version: 7\n{mapping}"))
        .unwrap_or_else(|messages| panic!("{messages}"))
}

/// The provider `x`, or the messages.
fn model(sources: Sources, documents: &[usize], mapping: &str) -> Result<Provider, String> {
    let mapping = sources.add(Path::new("mapping.yaml"), mapping.to_owned());
    let inputs = Inputs {
        document: *documents.first().ok_or("no document")?,
        more_documents: documents[1..].to_vec(),
        mapping: Some(mapping.expect("YAML")),
        name: Some("x".to_owned()),
        ..Inputs::default()
    };
    let mut sink = Sink::default();
    let (sources, model) = understand(sources, &inputs, &mut sink);
    model.map_err(|_| {
        sink.diagnostics()
            .iter()
            .map(|one| render(one, &sources, Style::Plain))
            .collect()
    })
}

fn assert_listing_changes_nothing(provider: impl Fn(&str) -> Provider) {
    let inferred = provider("");
    let lines = inferred
        .resources
        .iter()
        .map(|(name, one)| line(&name[2..], &one.at));
    let mapping = format!("resources:\n  {}", Vec::from_iter(lines).join("\n  "));
    assert!(provider(&mapping) == inferred, "{mapping}");
}

#[test]
fn listing_every_resource_changes_nothing() {
    assert_listing_changes_nothing(garden);
}

#[test]
fn groups_have_their_names_creates_and_ids() {
    let provider = garden("");
    let found = provider.resources.iter().map(|(name, one)| {
        format!(
            "{name} {} {}",
            one.operations.create.path,
            one.import.join(",")
        )
    });
    let wanted = [
        "x_bed /beds id",
        "x_bed_file /beds/{bed_id}/files bed_id,id",
        "x_bed_team /beds/{bed_id}/teams/{team} bed_id,team",
        "x_disk /v4/disks id",
        "x_photo /beds/{bed_id}/photos id",
        "x_plan /plans name",
        "x_record /records name,size",
        "x_role /roles/{name} name",
        "x_uptime_check /uptime/checks id",
    ];
    assert_eq!(Vec::from_iter(found), wanted);
    let photo = &provider.resources["x_photo"];
    assert_eq!(photo.operations.create.path_parameters["bed_id"], "bed_id");
    assert_eq!(photo.attributes["bed_id"].presence, Presence::Required);
}

#[test]
fn reasons_have_scores_until_the_mapping_overrules_them() {
    let update = |mapping: &str| {
        let mut reasons = garden(mapping).resources["x_bed"].reasons.clone();
        reasons.retain(|one| one.rule.starts_with("update."));
        reasons.remove(0).because
    };
    let scored = update("");
    assert!(scored.starts_with("`PUT /beds/{id}` scores 8"), "{scored}");
    assert!(
        scored.contains("runner-up `PATCH /beds/{id}` scores 4"),
        "{scored}"
    );
    let named = update("resources: {bed: {update: 'PATCH /beds/{id}'}}");
    assert_eq!(named, "the mapping names `PATCH /beds/{id}`");
}

#[test]
fn the_threshold_decides_unless_the_mapping_lists_it() {
    let usual = garden("");
    assert_eq!(
        Vec::from_iter(usual.candidates.keys()),
        ["bed_job", "bed_settings", "device"]
    );
    assert!(
        usual
            .skipped
            .iter()
            .any(|one| one.reason.contains("`device: /devices`"))
    );
    assert!(garden("generate: {confidence: low}").candidates.is_empty());
    let mut strict = garden("generate: {confidence: high}\nresources: {device: /devices}");
    let listed = strict.resources.remove("x_device").expect("it is listed");
    assert_eq!(Confidence::despite(&listed.doubts), Confidence::Medium);
    assert!(strict.resources.values().all(|one| one.doubts.is_empty()));
    assert!(strict.candidates.contains_key("role"));
}

#[test]
fn every_alternative_settles_its_doubt() {
    let mut rules = BTreeSet::new();
    for (name, resource) in garden("generate: {confidence: low}").resources {
        for doubt in resource.doubts {
            for alternative in &doubt.alternatives {
                let mapping = format!("resources:\n  {}:\n    {alternative}", &name[2..]);
                let left = &garden(&mapping).resources[&name].doubts;
                assert!(left.iter().all(|one| one.rule != doubt.rule), "{mapping}");
            }
            rules.insert(doubt.rule);
        }
    }
    assert_eq!(rules.len(), 11, "{rules:?}");
}

#[test]
fn a_version_in_the_path_may_be_spelled_as_in_the_document_or_be_configured() {
    let named = garden("resources: {drive: '/{apiVersion}/disks'}");
    assert_eq!(named.resources["x_drive"].at, "/v4/disks");
    let provided = garden("provider: {parameters: {api_version: X_VERSION}}");
    assert!(
        provided.resources["x_disk"]
            .from_provider
            .contains_key("api_version")
    );
}
