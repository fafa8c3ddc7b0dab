//! Digests of a model's decisions, which the records of the review and of the live test store.
//!
//! They are taken from the model in the form that `model.yaml` stores, which omits defaults, so a new version of `gen`
//! gives the same ones. A change of this file makes every stored review and proof stale.

use gen_model::model::{
    Attribute, AttributeMap, Handling, KeptBy, Kind, Operations, Provider, Strictness, Switch,
};
use serde_json::{Value as Json, json};

pub fn of(mut value: Json) -> String {
    value.sort_all_objects();
    let hash = ring::digest::digest(&ring::digest::SHA256, value.to_string().as_bytes());
    hash.as_ref()[..6]
        .iter()
        .map(|byte| format!("{byte:02x}"))
        .collect()
}

/// How an attribute is planned, sent and compared. `object` gives the digest of its members.
pub fn attribute(attribute: &Attribute, object: &mut dyn FnMut(&AttributeMap) -> String) -> Json {
    let mut of = kind(&attribute.kind, object);
    if attribute.as_map {
        of = json!({"as_map": of});
    }
    // Only where it is set, so that the digests of other attributes stay valid.
    if !attribute.changes_with.is_empty() {
        of = json!({"of": of, "changes_with": attribute.changes_with});
    }
    if !attribute.alias_of.is_empty() {
        of = json!({"of": of, "alias_of": attribute.alias_of});
    }
    if attribute.has_canonical_form() {
        of = json!({"of": of, "equal": [attribute.own_form(), attribute.joint_form()]});
    }
    json!({
        "kind": of,
        "place": [attribute.wire, attribute.places(), attribute.inline, attribute.whole],
        "plan": [attribute.presence, attribute.plan, attribute.default],
        "replace": [attribute.replaces, attribute.replaces_when],
        "exchange": [attribute.sent, attribute.returned, attribute.write_only],
        "removal": [attribute.effective_clear(), attribute.effective_reset()],
        "equality": attribute.equality,
        "facts": facts(attribute.handling),
    })
}

/// By names that never change.
fn facts(handling: Handling) -> Vec<&'static str> {
    let all = [
        (handling.identifies, "key"),
        (handling.maybe_returned, "maybe_returned"),
        (handling.strictness == Strictness::Similar, "similar"),
        (handling.survives_renames, "survives_renames"),
        (handling.keeps_imported, "keeps_imported"),
        (handling.keeps_unconfigured, "keeps_unconfigured"),
        (handling.strictness == Strictness::Exact, "strict"),
        (
            handling.kept_by == Some(KeptBy::Omission),
            "kept_by_omission",
        ),
        (handling.kept_by == Some(KeptBy::Mask), "kept_by_mask"),
    ];
    let holding = all.into_iter().filter(|(holds, _)| *holds);
    holding.map(|(_, name)| name).collect()
}

fn kind(outer: &Kind, object: &mut dyn FnMut(&AttributeMap) -> String) -> Json {
    match outer {
        Kind::List(element) => json!({"list": kind(element, object)}),
        Kind::Set(element) => json!({"set": kind(element, object)}),
        Kind::Map(element) => json!({"map": kind(element, object)}),
        Kind::Object(attributes) => json!({"object": object(attributes)}),
        scalar => json!(scalar),
    }
}

/// How each credential reaches the server, in the order of `model.authentication`. The arguments and variables that
/// supply it do not count.
pub fn credentials(model: &Provider) -> impl Iterator<Item = Json> {
    model.authentication.iter().map(|scheme| {
        let name = scheme.name();
        let is_in = |set: &Vec<String>| set.iter().any(|member| member == name);
        let sets = Vec::from_iter(model.signing.iter().map(is_in));
        without_sources(json!([scheme, model.extensions.schemes.get(name), sets]))
    })
}

fn without_sources(value: Json) -> Json {
    match value {
        Json::Array(elements) => elements.into_iter().map(without_sources).collect(),
        Json::Object(members) => members
            .into_iter()
            .filter(|(key, _)| key != "attribute" && !key.ends_with("environment"))
            .map(|(key, member)| (key, without_sources(member)))
            .collect(),
        scalar => scalar,
    }
}

/// The effect of the request at `index` of `then`, as format 4 stored it.
pub fn switch(index: usize, switch: &Switch) -> Json {
    let mut stored = json!(switch);
    stored["then"] = json!(index);
    stored
}

/// Those of all requests that have one.
pub fn switches(operations: &Operations) -> Vec<Json> {
    let requests = operations.then.iter().enumerate();
    let all = requests.filter_map(|(index, then)| Some(switch(index, then.switch()?)));
    all.collect()
}
