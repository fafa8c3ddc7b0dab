//! A line of the mapping changes only the fact that it names, in an entry and in a rule.

use crate::surface::surface;
use gen_lower::evolve::Lock;
use gen_lower::{Inputs, understand};
use gen_model::diagnostic::Sink;
use gen_model::model::{Attribute, Kind, Presence, Provider, Reset, Sent};
use gen_model::source::Sources;
use serde_json::{Value, json};
use std::path::Path;

const DOCUMENT: &str = include_str!("local_lines.yaml");

/// The arguments that inference moves: the resource, the attribute, and its paths in responses and requests.
const MOVED: [[&str; 4]; 9] = [
    ["kiln", "owner_id", "owner.id", "owner_id"],
    ["kiln", "lit", "is_lit", "lit"],
    ["kiln", "theme", "settings.theme", "theme"],
    ["kiln", "rack_id", "rack.id", "rack.id"],
    ["kiln", "editors", "editors.*.id", "editors"],
    ["pot", "clay", "attributes.clay", "attributes.clay"],
    ["pot", "type", "attributes.type", "attributes.type"],
    [
        "pot",
        "kiln_id",
        "relationships.kiln.data.id",
        "relationships.kiln.data.id",
    ],
    ["glaze", "gloss", "profile.gloss", "profile.gloss"],
];

struct Lowered {
    model: Provider,
}

impl Lowered {
    fn of(mapping: &Value) -> Self {
        Self::after(None, DOCUMENT, mapping)
    }

    fn after(lock: Option<Provider>, document: &str, mapping: &Value) -> Self {
        let (sources, mut sink) = (Sources::default(), Sink::default());
        let add = |name, text: String| sources.add(Path::new(name), text).unwrap();
        let inputs = Inputs {
            document: add("openapi.yaml", document.to_owned()),
            mapping: Some(add("mapping.json", mapping.to_string())),
            lock: lock.map(Lock::of).unwrap_or_default(),
            ..Inputs::default()
        };
        let model = understand(sources, &inputs, &mut sink).1;
        Self {
            model: model.unwrap_or_else(|_| panic!("{mapping}: {:?}", sink.diagnostics())),
        }
    }

    fn attribute(&self, resource: &str, address: &str) -> Option<&Attribute> {
        self.model.resources[&format!("acme_{resource}")]
            .attributes
            .find(address)
    }

    fn presence(&self, resource: &str, address: &str) -> Option<Presence> {
        Some(self.attribute(resource, address)?.presence)
    }

    fn places(&self, resource: &str, address: &str) -> Option<(&str, &str)> {
        let attribute = self.attribute(resource, address)?;
        assert!(attribute.is_readable(), "{address} is not read");
        assert_eq!(attribute.sent, Sent::Always, "{address}");
        Some((&attribute.wire, &attribute.sent_at))
    }

    fn facts(&self, resource: &str) -> Vec<String> {
        let mut facts = surface(&self.model);
        facts.retain(|fact| fact.starts_with(&format!("acme_{resource}")));
        facts
    }
}

fn entry(resource: &str, address: &str, keys: &Value) -> Value {
    let own = json!({"at": format!("/{resource}s"), "attributes": {address: keys}});
    json!({"resources": {resource: own}})
}

fn rule(resource: &str, address: &str, keys: &Value) -> Value {
    let rule = with(keys, "match", format!("{resource}:{address}"));
    json!({"rules": [rule]})
}

fn with(object: &Value, key: &str, value: impl Into<Value>) -> Value {
    let mut object = object.clone();
    object[key] = value.into();
    object
}

fn restatements(from: &str, to: &str) -> [Value; 3] {
    [
        json!({"from": from}),
        json!({"to": to}),
        json!({"undocumented": true}),
    ]
}

#[test]
fn a_restated_place_changes_nothing() {
    let inferred = Lowered::of(&json!({}));
    for [resource, name, from, to] in MOVED {
        for keys in restatements(from, to) {
            for form in [entry, rule] {
                let stated = Lowered::of(&form(resource, name, &keys));
                assert_eq!(
                    stated.facts(resource),
                    inferred.facts(resource),
                    "{name}: {keys}"
                );
                assert_eq!(
                    stated.places(resource, name),
                    inferred.places(resource, name),
                    "{name}: {keys}"
                );
            }
        }
    }
}

#[test]
fn another_source_leaves_the_request_alone() {
    for form in [entry, rule] {
        let stated = Lowered::of(&form("pot", "clay", &json!({"from": "attributes.label"})));
        assert_eq!(
            stated.places("pot", "clay"),
            Some(("/attributes/label", "/attributes/clay"))
        );
        assert_eq!(stated.attribute("pot", "attributes_clay"), None);
        let stated = Lowered::of(&form("wheel", "name", &json!({"from": "label"})));
        assert_eq!(stated.places("wheel", "name"), Some(("label", "/name")));
    }
}

#[test]
fn a_rule_and_an_entry_each_state_one_direction() {
    let mut mapping = entry(
        "kiln",
        "name",
        &json!({"to": "title", "undocumented": true}),
    );
    mapping["rules"] = json!([{"match": "kiln:name", "from": "settings.tint"}]);
    assert_eq!(
        Lowered::of(&mapping).places("kiln", "name"),
        Some(("/settings/tint", "/title"))
    );
}

#[test]
fn an_exact_rule_makes_an_argument_as_an_entry_does() {
    let keys = json!({"default": "server"});
    let [of_entry, of_rule] =
        [entry, rule].map(|form| Lowered::of(&form("wheel", "updated_at", &keys)));
    assert_eq!(
        of_rule.places("wheel", "updated_at"),
        Some(("updated_at", ""))
    );
    assert_eq!(of_rule.facts("wheel"), of_entry.facts("wheel"));
}

#[test]
fn a_neighbour_keeps_its_read() {
    for (address, keys, neighbour, wire) in [
        (
            "settings",
            json!({"ignore": true}),
            "theme",
            "/settings/theme",
        ),
        (
            "settings.tint",
            json!({"sensitive": true}),
            "theme",
            "/settings/theme",
        ),
        ("boss", json!({"from": "owner.id"}), "owner_id", "/owner/id"),
        ("burning", json!({"from": "is_lit"}), "lit", "is_lit"),
    ] {
        let stated = Lowered::of(&entry("kiln", address, &keys));
        assert_eq!(
            stated.places("kiln", neighbour).unwrap().0,
            wire,
            "{address}"
        );
    }
}

/// Lines with which `inferred: undo` changes an attribute: the resource, the address, the keys, and that attribute.
fn undoable() -> [(&'static str, &'static str, Value, &'static str); 4] {
    [
        (
            "wheel",
            "updated_at",
            json!({"description": "When."}),
            "updated_at",
        ),
        ("kiln", "lit", json!({"to": "lit"}), "is_lit"),
        ("kiln", "owner_id", json!({"from": "owner.id"}), "owner"),
        ("glaze", "name", json!({"from": "label"}), "profile"),
    ]
}

#[test]
fn only_undo_turns_a_convention_off() {
    let inferred = Lowered::of(&json!({}));
    for (resource, address, keys, affected) in undoable() {
        let stating = |word| entry(resource, address, &with(&keys, "inferred", word));
        let usual = inferred.presence(resource, affected);
        let plain = Lowered::of(&entry(resource, address, &keys));
        assert_eq!(plain.presence(resource, affected), usual, "{address}");
        assert_eq!(
            Lowered::of(&stating("keep")).facts(resource),
            plain.facts(resource)
        );
        for lock in [None, Some(plain.model)] {
            let undone = Lowered::after(lock, DOCUMENT, &stating("undo"));
            assert_ne!(undone.presence(resource, affected), usual, "{address}");
        }
    }
}

#[test]
fn a_lock_keeps_the_side_effect_of_an_earlier_release_until_the_line_says_keep() {
    let inferred = Lowered::of(&json!({}));
    for (resource, address, keys, affected) in undoable() {
        let stating = |word| entry(resource, address, &with(&keys, "inferred", word));
        // Such a release has lowered the line as `undo` does, without that key among its reasons.
        let text = serde_json::to_string(&Lowered::of(&stating("undo")).model).unwrap();
        let text = text.replace(", `inferred`", "").replace("`inferred`, ", "");
        let released = Lowered {
            model: serde_json::from_str(&text).unwrap(),
        };
        assert!(!text.contains("`inferred`"));

        let mut kept = Lowered {
            model: released.model.clone(),
        };
        for _ in 0..2 {
            kept = Lowered::after(Some(kept.model), DOCUMENT, &entry(resource, address, &keys));
            assert_eq!(kept.facts(resource), released.facts(resource), "{address}");
        }
        let ended = Lowered::after(Some(kept.model), DOCUMENT, &stating("keep"));
        assert_eq!(
            ended.presence(resource, affected),
            inferred.presence(resource, affected),
            "{address}"
        );
    }
}

#[test]
fn an_address_that_only_the_document_has_turns_its_convention_off() {
    let keys = json!({"description": "Its rack."});
    let stated = Lowered::of(&entry("kiln", "rack.id", &keys));
    assert_eq!(
        stated.attribute("kiln", "rack.id").unwrap().description,
        "Its rack."
    );
    assert_eq!(stated.attribute("kiln", "rack_id"), None);
    assert!(stated.attribute("kiln", "owner_id").is_some());
}

#[test]
fn a_mapping_that_uses_the_duplicate_keeps_it() {
    let mut mapping = entry("pot", "clay", &json!({"from": "attributes.label"}));
    mapping["resources"]["pot"]["attributes"]["attributes_clay"] = json!({"rename": "body"});
    let stated = Lowered::of(&mapping);
    assert_eq!(stated.places("pot", "body"), Some(("/attributes/clay", "")));
    assert_eq!(
        stated.attribute("pot", "clay").unwrap().presence,
        Presence::Computed
    );
}

#[test]
fn a_list_reads_an_attribute_where_its_resource_does() {
    for (resource, name, keys, wire) in [
        (
            "wheel",
            "mode",
            json!({"from": "mode.value"}),
            "/mode/value",
        ),
        ("wheel", "mode", json!({"from": "speed"}), "speed"),
        (
            "pot",
            "clay",
            json!({"to": "attributes.clay"}),
            "/attributes/clay",
        ),
        (
            "pot",
            "clay",
            json!({"undocumented": true}),
            "/attributes/clay",
        ),
        (
            "kiln",
            "owner_id",
            json!({"undocumented": true}),
            "/owner/id",
        ),
    ] {
        for form in [entry, rule] {
            let model = Lowered::of(&form(resource, name, &keys)).model;
            let listed = model.data_sources[&format!("acme_{resource}s")]
                .attributes
                .get(name);
            assert_eq!(
                listed.map(|found| found.wire.as_str()),
                Some(wire),
                "{name}: {keys}"
            );
        }
    }
}

#[test]
fn another_target_inside_a_wrapper_leaves_it_flat() {
    let keys = json!({"to": "profile.shine", "undocumented": true});
    let stated = Lowered::of(&entry("glaze", "gloss", &keys));
    assert_eq!(
        stated.places("glaze", "gloss"),
        Some(("/profile/gloss", "/profile/shine"))
    );
    assert_eq!(stated.places("glaze", "name"), Some(("/profile/name", "")));
}

#[test]
fn a_converted_id_keeps_the_list_for_imports() {
    let document = DOCUMENT.replace("id: {type: string}", "id: {type: integer}");
    for form in [entry, rule] {
        let stated = Lowered::after(
            None,
            &document,
            &form("kiln", "id", &json!({"type": "string"})),
        );
        assert!(matches!(
            stated.attribute("kiln", "id").unwrap().kind,
            Kind::Scalar(_)
        ));
        assert!(
            stated.model.resources["acme_kiln"]
                .operations
                .list
                .is_some()
        );
    }
}

#[test]
fn a_restated_id_stays_computed() {
    let mapping = json!({"resources": {"wheel": {"at": "/wheels", "id": "id"}}});
    assert_eq!(
        Lowered::of(&mapping).presence("wheel", "id"),
        Some(Presence::Computed)
    );
}

#[test]
fn an_id_replaces_the_key_that_the_search_has_found() {
    let document = include_str!("local_lines_paired.yaml");
    for id in ["id", "name"] {
        let mapping = json!({"resources": {"firing": {"at": "/firings", "id": id}}});
        let model = Lowered::after(None, document, &mapping).model;
        let firing = &model.resources["acme_firing"];
        assert_eq!(firing.import, [id]);
        for call in [&firing.operations.read, &firing.operations.delete] {
            assert_eq!(call.as_ref().unwrap().path_parameters["job"], id);
        }
    }
}

#[test]
fn a_restated_replacement_keeps_the_default() {
    let document = include_str!("local_lines_paired.yaml");
    let reset = |lowered: &Lowered| lowered.attribute("firing", "cone").unwrap().reset.clone();
    let inferred = Lowered::after(None, document, &json!({}));
    assert!(matches!(reset(&inferred), Some(Reset::To(_))));
    for form in [entry, rule] {
        let mapping = form("firing", "cone", &json!({"replace": true}));
        let mut stated = Lowered::after(None, document, &mapping);
        assert_eq!(reset(&stated), reset(&inferred));

        // Earlier releases dropped it, and objects with another value must not be replaced now.
        let firing = stated.model.resources.get_mut("acme_firing").unwrap();
        firing.attributes.find_mut("cone").unwrap().reset = None;
        let locked = Lowered::after(Some(stated.model), document, &mapping);
        assert_eq!(reset(&locked), None);
    }
}

#[test]
fn a_list_keeps_an_attribute_that_the_type_does_not_fit() {
    let keys = json!({"type": "list(integer)", "rename": "staff"});
    let stated = Lowered::of(&entry("kiln", "editors", &keys));
    assert_eq!(
        stated.attribute("kiln", "staff").unwrap().kind,
        Kind::List(Box::new(Kind::Integer))
    );
    let listed = &stated.model.data_sources["acme_kilns"].attributes;
    assert!(listed.find("staff.name").is_some());
}

#[test]
fn an_extra_attribute_selects_its_own_member() {
    let case = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../../tests/scenarios/apply/mapping/named-step-becomes-any-member");
    let read = |name| std::fs::read_to_string(case.join(name)).unwrap();
    let mapping = serde_yaml::from_str(&read("mapping.yaml")).unwrap();
    let model = Lowered::after(None, &read("openapi.yaml"), &mapping).model;
    let note = &model.resources["boards_note"];
    assert_eq!(
        note.operations.read.as_ref().unwrap().unwraps,
        "/notes/{name}"
    );
    assert_eq!(note.import, ["shop", "name"]);
}

#[test]
fn the_source_of_a_member_leaves_its_namesake_outside_alone() {
    let document = DOCUMENT
        .replace("tint:", "owner_id:")
        .replace("settings:", "shelf:");
    let mapping = entry("kiln", "shelf.owner_id", &json!({"from": "owner_id"}));
    let stated = Lowered::after(None, &document, &mapping);
    assert_eq!(
        stated.places("kiln", "owner_id"),
        Some(("/owner/id", "/owner_id"))
    );
}
