//! No key is without effect, and a warning's line removes the warning.

use super::*;
use generator::diagnostic::{Severity, Target};
use generator::model::{AttributeMap, Literal};

const CALLS: &str =
    "post /widgets name!,size,tags[],spec@Spec Widget=id,name,size,tags[],spec@Spec,made
    get /widgets?limit&after - *Widget=id,name,size,tags[],spec@Spec,made
    get /widgets/{id}?view - Widget=id,name,size,tags[],spec@Spec,made
    patch /widgets/{id}?fields name,size,spec@Spec Widget=id,name,size,tags[],spec@Spec,made
    delete /widgets/{id} - -
    get /widgets/{id}/usage - visits
    post /widgets/{id}/paint Spec=colour -
    post /widgets/{id}/ping note pong
    get /widgets/{id}/fans - *login
    put /widgets/{id}/fans/{login} - -
    delete /widgets/{id}/fans/{login} - -
    post /leases ttl id,secret
    delete /leases/{id} - -";

/// Mappings in which `@` is the place of one more line, by the block of keys that it takes.
const POSITIONS: [(&str, &str); 19] = [
    (
        "call",
        "resources: {widget: {create: {call: POST /widgets, @}}}",
    ),
    (
        "call",
        "resources: {widget: {read: {call: 'GET /widgets/{id}', @}}}",
    ),
    (
        "call",
        "resources: {widget: {update: {call: 'PATCH /widgets/{id}', @}}}",
    ),
    (
        "call",
        "resources: {widget: {delete: {call: 'DELETE /widgets/{id}', @}}}",
    ),
    (
        "call",
        "resources: {widget: {list: {call: GET /widgets, @}}}",
    ),
    (
        "call",
        "resources: {widget: {find: {list: GET /widgets, where: {name: name}, @}}}",
    ),
    (
        "then",
        "resources: {widget: {then: [{call: 'POST /widgets/{id}/paint', @}]}}",
    ),
    (
        "further_read",
        "resources: {widget: {read: ['GET /widgets/{id}', {call: 'GET /widgets/{id}/usage', @}]}}",
    ),
    (
        "call",
        "resources: {widget: {members: {fans: {list: 'GET /widgets/{id}/fans', key: login, remove: 'DELETE /widgets/{id}/fans/{login}', add: {call: 'PUT /widgets/{id}/fans/{login}', @}}}}}",
    ),
    ("resource", "resources: {widget: {at: /widgets, @}}"),
    (
        "attribute",
        "resources: {widget: {attributes: {name: {@}}}}",
    ),
    (
        "attribute",
        "resources: {widget: {attributes: {tags: {@}}}}",
    ),
    (
        "attribute",
        "resources: {widget: {attributes: {made: {@}}}}",
    ),
    (
        "attribute",
        "resources: {widget: {attributes: {spec.colour: {@}}}}",
    ),
    (
        "attribute",
        "actions: {ping: {call: 'POST /widgets/{id}/ping', attributes: {note: {@}}}}",
    ),
    (
        "action",
        "actions: {ping: {call: 'POST /widgets/{id}/ping', @}}",
    ),
    (
        "data_source",
        "data_sources: {usage: {call: 'GET /widgets/{id}/usage', @}}",
    ),
    ("ephemeral", "ephemeral: {lease: {open: POST /leases, @}}"),
    (
        "call",
        "ephemeral: {lease: {open: POST /leases, close: {call: 'DELETE /leases/{id}', @}}}",
    ),
];

/// Keys that name what is inferred anyway, and keep it when the document changes.
const PINS: [&str; 9] = [
    "at", "call", "create", "read", "update", "delete", "list", "import", "identity",
];

/// The values that the schema of a key suggests: each word, both flags, and its examples.
fn samples(schema: &Json) -> Vec<Json> {
    let listed = ["enum", "examples"]
        .iter()
        .filter_map(|key| schema[key].as_array())
        .flatten()
        .cloned();
    let flags = (schema["type"] == "boolean").then(|| [true, false].map(Json::from));
    let texts = (schema["type"] == "string").then(|| ["name", "spec"].map(Json::from));
    let inner = schema["anyOf"]
        .as_array()
        .into_iter()
        .flatten()
        .chain(["then", "else"].iter().filter_map(|key| schema.get(key)));
    listed
        .chain(flags.into_iter().flatten())
        .chain(texts.into_iter().flatten())
        .chain(inner.flat_map(samples))
        .collect()
}

fn examples(attributes: &AttributeMap) -> Vec<&Literal> {
    let nested = attributes
        .values()
        .filter_map(|one| one.kind.object())
        .flat_map(|one| examples(one));
    attributes
        .values()
        .filter_map(|one| one.example.as_ref())
        .chain(nested)
        .collect()
}

/// The declarations, which are all that Terraform and the API get to see, and the additions to pages.
fn behaviour(model: &Provider) -> String {
    let hooks = generator::declared::hand_written(model);
    let arguments = model
        .resources
        .values()
        .map(|one| &one.attributes)
        .chain(model.actions.values().map(|one| &one.arguments));
    let examples = Vec::from_iter(arguments.flat_map(|one| examples(one)));
    format!(
        "{:?}{:?}{hooks:?}{examples:?}",
        generator::declared::provider(model),
        model.pages
    )
}

#[test]
fn a_harmful_line_is_reported_at_its_place_with_the_line_that_corrects_it() {
    let rpc = "post /v1/add name!,size -\npost /v1/get crew size\npost /v1/drop crews[] -";
    let named = "create: POST /v1/add, delete: {call: POST /v1/drop}, read: {call: POST /v1/get";
    for (document, entry, place) in [
        (
            named_document("size", "size"),
            "read: {unwrap: a.b, undocumented: true}".to_owned(),
            "/read/unwrap",
        ),
        (document(rpc), format!("{named}}}"), "/read"),
        (
            document(rpc),
            format!("{named}, body: {{crew: '{{name}}'}}}}"),
            "/delete",
        ),
    ] {
        let at_place = |mapping: &str| {
            lowered(&document, mapping).1.into_iter().find(|one| {
                let is_there = |target: &Target| matches!(target, Target::Node(at, _) if at.pointer.as_str() == format!("/resources/widget{place}"));
                one.labels.first().is_some_and(|label| is_there(&label.target)) && !one.message.contains("no effect")
            })
        };
        let help = at_place(&mapping(3, &entry))
            .and_then(|one| one.help)
            .unwrap_or_else(|| panic!("{entry}"));
        let line = help
            .split('`')
            .find(|part| part.starts_with("resources: {") || part.starts_with("version: "));
        let [mut merged, line]: [Json; 2] = [
            &mapping(3, &entry),
            line.unwrap_or_else(|| panic!("{help}")),
        ]
        .map(|text| serde_yaml::from_str(text).unwrap());
        merge(&mut merged, line);
        assert_eq!(at_place(&merged.to_string()), None, "{merged}");
    }
}

fn merge(into: &mut Json, line: Json) {
    match (into, line) {
        (Json::Object(into), Json::Object(line)) => {
            for (key, value) in line {
                merge(into.entry(key).or_insert(Json::Null), value);
            }
        }
        (into, line) => *into = line,
    }
}

#[test]
fn a_very_large_entry_is_checked_without_its_attributes_and_says_so() {
    use serde_json::json;
    for (size, is_checked) in [(5, true), (150, false)] {
        let each = |value: serde_json::Value| {
            (0..size).map(move |index| (format!("p{index}"), value.clone()))
        };
        let document = crate::runtime::convergence::api::document(
            "put",
            each(json!({"type": "string"})).collect(),
        );
        let project = crate::commands::Project::new(&document.to_string());
        let attributes = serde_json::Value::from_iter(each(json!({"hide": false})));
        let mapping = json!({"resources": {"widget": {"hooks": [], "attributes": attributes}}});
        project.write("mapping.yaml", &mapping.to_string());
        let output = project
            .command("model --verbose")
            .output()
            .expect("gen runs");
        let messages = String::from_utf8_lossy(&output.stderr);
        assert!(messages.contains("`hooks` has no effect"), "{messages}");
        assert_eq!(messages.contains("`hide` has no effect"), is_checked);
        assert_eq!(messages.contains("too large to check"), !is_checked);
    }
}

mod slow {
    use super::*;

    #[test]
    fn each_key_in_each_position_takes_effect_or_is_reported() {
        let (document, schema) = (document(CALLS), generator::mapping::schema());
        let (mut tried, mut idle) = (0, Vec::new());
        for (block, position) in POSITIONS {
            let lower = |line: &str| {
                lowered(
                    &document,
                    &format!("version: 4\n{}", position.replace('@', line)),
                )
            };
            let (without, known) = lower("");
            let without = behaviour(&without.unwrap_or_else(|| panic!("{position}: {known:#?}")));
            for (key, values) in schema["$defs"][block]["properties"].as_object().unwrap() {
                // Alone, `inferred` keeps what is inferred anyway. `local_lines` tests it beside the keys that it qualifies.
                let is_pin =
                    PINS.contains(&key.as_str()) && block != "attribute" || key == "inferred";
                let (mut restated, mut has_effect) = (Vec::new(), false);
                for value in samples(values)
                    .iter()
                    .filter(|_| !is_pin && !position.contains(&format!("{key}: ")))
                {
                    let (model, messages) = lower(&format!("{key}: {value}"));
                    let is_reported = messages
                        .iter()
                        .filter(|one| !known.contains(one))
                        .any(|one| one.severity != Severity::Note);
                    let is_same = messages.len() == known.len()
                        && model.is_some_and(|model| behaviour(&model) == without);
                    // An attribute that is so already has no other value of these keys to try.
                    let states_presence = ["required", "optional", "computed"]
                        .contains(&key.as_str())
                        && value.as_bool() == Some(true);
                    if is_same && !is_reported && !states_presence {
                        restated.push(position.replace('@', &format!("{key}: {value}")));
                    }
                    let is_idle = messages
                        .iter()
                        .any(|one| one.message.contains("has no effect:"));
                    has_effect |= !is_same && !is_idle;
                    tried += 1;
                }
                // A value may restate what is inferred, if another one of its key changes that.
                idle.extend(restated.into_iter().filter(|_| !has_effect));
            }
        }
        assert_eq!(idle, [""; 0]);
        assert!(tried > 500, "{tried}");
    }
}
