//! Mutates every part of a model. The record notices each mutation, unless it is on the list of what cannot matter, or
//! the runtime gets the same declaration.

use gen_review::Behaviour;
use generator::declared;
use generator::model::{Fact, Provider};
use serde_json::{Value as Json, json};
use std::collections::BTreeSet;

/// The example that uses every declaration.
const KIOSK: &str = include_str!("../../../../generated/terraform-provider-kiosk/model.yaml");

const TYPES: [&str; 4] = ["resources", "data_sources", "actions", "ephemeral"];

/// What the runtime gets, and what cannot matter all the same: at the top of the model, and anywhere.
const IGNORED_AT_TOP: &str = "name registry version title";
const IGNORED_ANYWHERE: &str = "description deprecated formats";

/// The first means one of the others, so an exchange among them may change nothing.
const BODIES_OF_METHODS: &str = "by_method full changed none";

/// The fields whose keys are names.
const MAPS: &str = "resources data_sources actions ephemeral objects attributes arguments object query headers path_parameters pages";

fn is_among(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

/// The provider block alone, and each type alone with its shared objects in their places. Small models are quick to read.
fn small_models() -> Vec<Json> {
    let whole: Provider = generator::source::from_yaml(KIOSK).expect("a model");
    let whole = json!(whole);
    let mut block = whole.clone();
    for key in TYPES.into_iter().chain(["objects"]) {
        block[key] = json!({});
    }
    let mut models = vec![block];
    for kind in TYPES {
        for (name, definition) in whole[kind].as_object().expect(kind) {
            let mut model = json!({});
            for key in ["name", "registry", "version", "title", "endpoint"] {
                model[key] = whole[key].clone();
            }
            model[kind][name] = definition.clone();
            inline(&mut model, &whole);
            models.push(model);
        }
    }
    models
}

fn inline(value: &mut Json, whole: &Json) {
    for (key, member) in value.as_object_mut().into_iter().flatten() {
        let shared = match (key.as_str(), member.as_str()) {
            ("object", Some(name)) => &whole["objects"][name],
            ("attributes", Some(name)) => &whole["resources"][name]["attributes"],
            _ => &Json::Null,
        };
        if shared.is_object() {
            *member = shared.clone();
        }
        inline(member, whole);
    }
}

fn read(stored: &Json) -> Result<Provider, String> {
    serde_json::from_str(&stored.to_string()).map_err(|error| error.to_string())
}

fn declaration(model: &Provider) -> String {
    format!("{:?}", declared::provider(model))
}

/// A value in a model.
#[derive(Clone, Default)]
struct Place {
    pointer: String,
    /// The fields that lead to it, with `*` for names and indexes, and with the rule of a reason.
    fields: Vec<String>,
}

impl Place {
    fn child(&self, key: &str, field: &str) -> Self {
        let key = key.replace('~', "~0").replace('/', "~1");
        let mut child = self.clone();
        child.pointer += &format!("/{key}");
        child.fields.push(field.to_owned());
        child
    }

    fn add_descendants(&self, value: &Json, places: &mut Vec<Self>) {
        let has_names = self
            .fields
            .last()
            .is_some_and(|field| is_among(MAPS, field));
        let mut children = Vec::new();
        for (key, member) in value.as_object().into_iter().flatten() {
            let field = if has_names { "*" } else { key.as_str() };
            children.push((self.child(key, field), member));
        }
        for (index, element) in value.as_array().into_iter().flatten().enumerate() {
            let fact = Fact::ALL.iter().find(|fact| element["rule"] == fact.rule());
            let field = fact.map_or("*", |fact| fact.rule());
            children.push((self.child(&index.to_string(), field), element));
        }
        for (child, value) in children {
            child.add_descendants(value, places);
            places.push(child);
        }
    }

    /// Equal for places that are the same field of the same struct.
    fn class(&self) -> Vec<String> {
        self.fields.iter().rev().take(3).cloned().collect()
    }

    fn is_ignored(&self) -> bool {
        is_among(IGNORED_AT_TOP, &self.fields[0])
            || self
                .fields
                .iter()
                .any(|field| is_among(IGNORED_ANYWHERE, field))
    }
}

/// The model with another value at `pointer`. `None` if it has no other that is valid.
fn mutated(stored: &Json, pointer: &str) -> Option<Provider> {
    let with = |value: Json| {
        let mut copy = stored.clone();
        *copy.pointer_mut(pointer).expect(pointer) = value;
        read(&copy)
    };
    match stored.pointer(pointer)? {
        Json::Null => None,
        Json::Bool(flag) => with(json!(!flag)).ok(),
        Json::Number(number) => with(json!(number.as_i64()? + 7)).ok(),
        Json::Array(elements) => with(json!(elements.get(1..)?)).ok(),
        Json::Object(_) => with(json!({})).ok(),
        Json::String(text) => match with(json!(format!("{text}1"))) {
            Ok(model) => Some(model),
            // The error of an enum quotes its variants.
            Err(error) => {
                let variants = error.split('`').skip(1).step_by(2);
                variants
                    .filter(|variant| {
                        *variant != text.as_str() && !is_among(BODIES_OF_METHODS, variant)
                    })
                    .find_map(|variant| with(json!(variant)).ok())
            }
        },
    }
}

fn is_noticed(before: &Provider, after: &Provider) -> bool {
    Behaviour::new(before).of_all_sheets() != Behaviour::new(after).of_all_sheets()
}

#[test]
fn every_field_is_covered_or_cannot_matter() {
    let mut models = small_models();
    models.sort_by_cached_key(|stored| stored.to_string().len());
    let (mut classes, mut noticed, mut missed) = (BTreeSet::new(), 0, Vec::new());
    for stored in &models {
        let model = read(stored).expect("a model");
        let mut places = Vec::new();
        Place::default().add_descendants(stored, &mut places);
        places.retain(|place| classes.insert(place.class()));
        for place in places {
            let Some(mutant) = mutated(stored, &place.pointer) else {
                continue;
            };
            if is_noticed(&model, &mutant) {
                noticed += 1;
            } else if !place.is_ignored() && declaration(&model) != declaration(&mutant) {
                missed.push(place.pointer);
            }
        }
    }
    assert!(missed.is_empty(), "not noticed: {missed:#?}");
    assert!(noticed > 200, "only {noticed} mutations were noticed");
}

#[test]
fn no_reason_changes_what_the_runtime_gets() {
    let call = json!({"method": "PUT", "path": "/lamp"});
    let colour = json!({"presence": "optional_computed", "sent": "never", "reset": "server"});
    let lamp = json!({
        "attributes": {"colour": colour},
        "operations": {"update": call},
        "from_provider": {"colour": "colour"},
    });
    let model = lamps(&json!({"resources": {"acme_lamp": lamp}}));
    for fact in Fact::ALL {
        for data in ["2", "to: .", r#"{"path": "/tasks", "then": 0, "sets": {}}"#] {
            let mut mutant = model.clone();
            let lamp = mutant.resources.get_mut("acme_lamp").expect("a resource");
            lamp.reasons.push(fact.because(data));
            let colour = lamp.attributes.get_mut("colour").expect("an attribute");
            colour.reasons.push(fact.because(data));
            let stored = read(&json!(mutant)).expect("a model");
            assert_eq!(declaration(&model), declaration(&stored), "{fact:?}");
        }
    }
}

/// A provider with one resource, after the JSON Merge Patch `patch`.
fn lamps(patch: &Json) -> Provider {
    let mut stored = json!({
        "name": "acme", "registry": "acme/acme", "version": "1.0.0", "title": "Acme",
        "endpoint": {"default": "", "environment": "ACME_ENDPOINT"},
        "resources": {"acme_lamp": {
            "attributes": {"colour": {"wire": "colour", "kind": "string", "presence": "optional", "reasons": []}},
            "operations": {"create": {"method": "PUT", "path": "/lamp"}},
            "import": [],
            "reasons": [],
        }},
    });
    json_patch::merge(&mut stored, patch);
    read(&stored).expect("a model")
}

#[test]
fn similar_models_that_behave_differently_stay_apart() {
    let lamp = |patch: Json| json!({"resources": {"acme_lamp": patch}});
    let call = |patch: Json| lamp(json!({"operations": {"create": patch}}));
    let gone = |statuses: &[u16]| {
        let responses = Vec::from_iter(statuses.iter().map(|status| json!({"status": status})));
        call(json!({"gone": responses}))
    };
    let beside = |arguments: Json| json!({"extensions": {"beside": {"executable": "old", "arguments": arguments}}});
    let patches = [
        json!({}),
        gone(&[404]),
        gone(&[410]),
        gone(&[400]),
        gone(&[400, 404]),
        gone(&[400, 404, 410]),
        call(json!({"body": "changed"})),
        call(json!({"body": "none"})),
        call(json!({"body": {"fixed": "[100000000000000000001]"}})),
        call(json!({"body": {"fixed": "[100000000000000000002]"}})),
        call(json!({"content": {"text": "colour"}})),
        call(json!({"content": {"text": "colour"}, "media_type": "application/json"})),
        lamp(json!({"attributes": {"colour": {"description": "The password."}}})),
        beside(json!({})),
        beside(json!({"scopes": []})),
        beside(json!({"scopes": ["first", "second"]})),
        beside(json!({"scopes": ["second", "first"]})),
    ];
    for (index, left) in patches.iter().enumerate() {
        for right in &patches[..index] {
            assert!(
                is_noticed(&lamps(left), &lamps(right)),
                "{left} and {right}"
            );
        }
    }
    assert!(!is_noticed(&lamps(&json!({})), &lamps(&gone(&[410, 404]))));
}
