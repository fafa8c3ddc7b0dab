//! Every key of a resource is in the mapping of some draw, or is listed here with a reason.

use super::mapping::mapping;
use super::steps::scenario;
use super::{Dice, expressions};
use serde_json::Value as Json;
use std::collections::BTreeSet;

/// The sections of the mapping's schema that describe a resource. `attribute` includes `settings`, and `call` stands for
/// the keys that `then` and `further_read` share with it.
const SECTIONS: [&str; 14] = [
    "resource",
    "attribute",
    "call",
    "then",
    "further_read",
    "members",
    "element",
    "etag",
    "order",
    "replace",
    "wire",
    "wait",
    "consistency",
    "defaults",
];

const NOT_DRAWN: &[(&str, &str)] = &[
    (
        "resource.description resource.docs resource.examples resource.deprecated \
         attribute.description attribute.deprecated attribute.example attribute.reference",
        "only documentation",
    ),
    (
        "resource.protect",
        "rejects a plan, and changes no request of an accepted one",
    ),
    (
        "resource.data_sources defaults.data_sources resource.list resource.refresh defaults.refresh call.list call.where \
         call.pagination further_read.into",
        "chooses how objects are read; `convergence::sequences` draws `refresh`",
    ),
    ("call.error", "fails a request, and changes none"),
    (
        "attribute.kept_by",
        "lets a write pass that the draws expect to stop; `convergence::stops` has both values",
    ),
    (
        "resource.id resource.identity resource.import resource.find resource.on_conflict",
        "finds the object, whatever a write carries",
    ),
    (
        "resource.delete resource.on_destroy resource.gone resource.soft_delete call.gone defaults.gone",
        "applies to deleted objects",
    ),
    (
        "resource.schema_version resource.upgrades resource.moved_from resource.takes_over \
         defaults.takes_over",
        "converts the state of another provider or release before any plan",
    ),
    (
        "resource.lock resource.timeouts defaults.timeouts consistency.reads_alike wait.delay \
         wait.after wait.message wait.operation defaults.wait",
        "decides when requests are sent and how a wait ends, not what they carry",
    ),
    (
        "resource.safeguards defaults.safeguards",
        "turns a check off; `convergence::sequences` draws one",
    ),
    (
        "resource.hooks attribute.extra",
        "needs Rust that only a compiled provider has",
    ),
    (
        "resource.derived attribute.stable",
        "applies to computed values, which no request carries",
    ),
    (
        "resource.undocumented call.undocumented call.unwrap defaults.undocumented defaults.unwrap \
         defaults.order defaults.server_defaults attribute.rename_from attribute.max_depth \
         attribute.inferred resource.variants",
        "gives a model that the drawn keys and documents also give",
    ),
    (
        "resource.parameters",
        "adds arguments outside the body, which the server does not store",
    ),
];

fn note(section: &str, json: &Json, found: &mut BTreeSet<String>) {
    if let Json::Array(all) = json {
        return all.iter().for_each(|one| note(section, one, found));
    }
    for (key, value) in json.as_object().into_iter().flatten() {
        let is_shared = section == "then" && !matches!(key.as_str(), "when" | "sets" | "requires");
        found.insert(format!(
            "{}.{key}",
            if is_shared { "call" } else { section }
        ));
        let mut entries = |section| {
            let all = value.as_object().into_iter().flatten();
            all.for_each(|(_, one)| note(section, one, found));
        };
        match (section, key.as_str()) {
            ("resource", "attributes") => entries("attribute"),
            ("resource", "members") => entries("members"),
            ("resource", "create" | "read" | "update" | "delete") => note("call", value, found),
            ("attribute", "from" | "to") => note("wire", value, found),
            ("resource" | "attribute", _) if SECTIONS.contains(&key.as_str()) => {
                note(key, value, found);
            }
            _ => {}
        }
    }
}

#[test]
fn every_key_is_drawn_or_has_a_reason() {
    let schema: Json =
        serde_json::from_str(include_str!("../../../../docs/mapping.schema.json")).unwrap();
    let keys = |section: &str| schema["$defs"][section]["properties"].as_object().unwrap();
    let mut all = BTreeSet::new();
    for section in SECTIONS {
        let extends_call = matches!(section, "then" | "further_read");
        let own = keys(section).keys();
        let own = own.filter(|key| !(extends_call && keys("call").contains_key(*key)));
        all.extend(own.map(|key| format!("{section}.{key}")));
    }
    let mut drawn = BTreeSet::new();
    for seed in 0..2000 {
        let mapping = mapping(&scenario(seed).0);
        note("resource", &mapping["resources"]["widget"], &mut drawn);
        note("resource", &super::objects::entry(seed), &mut drawn);
        let switched = super::whole::pump::shape::Shape::new(&mut Dice(seed)).entry();
        note("then", &switched["then"], &mut drawn);
        let converted = expressions::Draw::new(&mut Dice(seed)).resource();
        note("resource", &converted, &mut drawn);
        let compared = super::canonical_forms::Draw::new(&mut Dice(seed)).resource();
        note("resource", &compared, &mut drawn);
    }
    let listed = NOT_DRAWN.iter().flat_map(|one| one.0.split_whitespace());
    let listed = BTreeSet::from_iter(listed.map(str::to_owned));
    let undrawn = &all - &drawn;
    let (missing, needless) = (&undrawn - &listed, &listed - &undrawn);
    assert!(
        missing.is_empty(),
        "draw these keys, or give a reason: {missing:?}"
    );
    assert!(
        needless.is_empty(),
        "these are drawn, or are no keys: {needless:?}"
    );
}
