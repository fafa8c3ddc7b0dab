//! Draws outputs that change with some arguments (`volatile: {with: …}`), beside elements whose defaults plans leave out.
//!
//! The server derives `handle` from the drawn arguments, each rule's `id` from the whole list, and its `label` from its
//! port. Every apply must leave the server's outputs in the state, and no plan may make one unknown without a cause.

use super::{Dice, in_parallel, number};
use crate::runtime::convergence::api::{Api, api, document};
use serde_json::{Value as Json, json};
use tfsdk_testing::{Action, changes, unknown};

const WIDGET: &str = "acme_widget.w";
const ARGUMENTS: [&str; 4] = ["name", "note", "size", "rules"];

#[derive(Clone, Copy, Debug, PartialEq)]
enum Shape {
    List,
    KeyedList,
    UnorderedList,
    Map,
}

#[derive(Clone, Copy, Debug)]
struct Draw {
    method: &'static str,
    shape: Shape,
    sources: [&'static str; 2],
}

impl Draw {
    fn new(dice: &mut Dice) -> Self {
        Self {
            method: dice.pick(&["put", "patch"]),
            shape: dice.pick(&[
                Shape::List,
                Shape::KeyedList,
                Shape::UnorderedList,
                Shape::Map,
            ]),
            sources: [dice.pick(&ARGUMENTS), dice.pick(&ARGUMENTS)],
        }
    }

    async fn start(self) -> Api {
        let (text, output) = (
            json!({"type": "string"}),
            json!({"type": "string", "readOnly": true}),
        );
        let rule = json!({"type": "object", "required": ["name", "port"], "properties": {
            "id": output, "label": output, "name": text, "port": {"type": "integer"},
            "is_logged": {"type": "boolean"}, "retries": {"type": "integer", "default": 3}}});
        let properties = json!({"note": text, "size": {"type": "integer", "default": 3}, "handle": output,
            "rules": {"type": "array", "items": rule}});
        let rules = match self.shape {
            Shape::List => json!({"order": "keep"}),
            Shape::KeyedList => json!({"order": {"key": "name"}}),
            Shape::UnorderedList => json!({"order": "ignore"}),
            Shape::Map => json!({"type": "map", "order": {"key": "name"}}),
        };
        let attributes = json!({"rules": rules, "handle": {"volatile": {"with": self.sources}},
            "rules.id": {"volatile": {"with": "rules"}}, "rules.label": {"volatile": {"with": "rules.port"}}});
        let mapping = json!({"resources": {"widget": {"attributes": attributes}}});
        api(
            &document(self.method, properties),
            &mapping.to_string(),
            move |store, line, body| store.editing(line, body, |widget| self.derive(widget)),
        )
        .await
    }

    fn derive(self, widget: &mut Json) {
        let settings = with_defaults(widget);
        widget["size"] = settings["size"].clone();
        widget["handle"] = digest(&json!(self.sources.map(|name| &settings[name])));
        for rule in widget["rules"].as_array_mut().into_iter().flatten() {
            *rule = rule_with_defaults(rule);
            rule["id"] = digest(&json!([rule["name"], settings["rules"]]));
            rule["label"] = digest(&rule["port"]);
        }
    }

    /// `settings` as users write them.
    fn config(self, settings: &Json) -> Json {
        let mut config = settings.clone();
        if let Some(rules) = settings["rules"].as_array()
            && self.shape == Shape::Map
        {
            config["rules"] = json!({});
            for rule in rules {
                let mut members = rule.as_object().unwrap().clone();
                let name = members.remove("name").unwrap();
                config["rules"][name.as_str().unwrap()] = Json::Object(members);
            }
        }
        config
    }
}

fn digest(value: &Json) -> Json {
    let bytes = value.to_string().into_bytes().into_iter();
    let sum = bytes.fold(7_u32, |sum, byte| {
        sum.wrapping_mul(31).wrapping_add(byte.into())
    });
    json!(format!("d{sum}"))
}

fn or(value: &Json, default: Json) -> Json {
    if value.is_null() {
        default
    } else {
        value.clone()
    }
}

fn rule_with_defaults(rule: &Json) -> Json {
    json!({"name": rule["name"], "port": rule["port"],
        "is_logged": or(&rule["is_logged"], json!(false)), "retries": or(&rule["retries"], json!(3))})
}

/// The arguments of a configuration or of a stored widget, with the rules by name.
fn with_defaults(widget: &Json) -> Json {
    let rules = widget["rules"].as_array().into_iter().flatten();
    let mut rules: Vec<Json> = rules.map(rule_with_defaults).collect();
    rules.sort_by_key(|rule| rule["name"].to_string());
    json!({"name": widget["name"], "note": or(&widget["note"], json!("")),
        "size": or(&widget["size"], json!(3)), "rules": rules})
}

fn new_value(dice: &mut Dice, argument: &str) -> Json {
    match argument {
        "name" => json!(dice.pick(&["ash", "birch", "cedar"])),
        "note" => json!(dice.pick(&[None, Some("one"), Some("two")])),
        "size" => json!(dice.pick(&[None, Some(3), Some(5)])),
        _ => {
            let mut rules = Vec::new();
            for name in ["web", "mail", "ssh"] {
                if dice.chance(65) {
                    rules.push(json!({"name": name, "port": dice.pick(&[1, 1, 2]),
                        "is_logged": dice.pick(&[None, None, Some(true), Some(false)]),
                        "retries": dice.pick(&[None, None, Some(3), Some(8)])}));
                }
            }
            json!(rules)
        }
    }
}

/// The ids and labels of the rules, in any shape.
fn rule_outputs(widget: &Json) -> Vec<String> {
    let listed = widget["rules"].as_array().into_iter().flatten();
    let mapped = widget["rules"].as_object().into_iter();
    let mut outputs: Vec<String> = listed
        .chain(mapped.flat_map(|rules| rules.values()))
        .map(|rule| format!("{} {}", rule["id"], rule["label"]))
        .collect();
    outputs.sort();
    outputs
}

async fn run(seed: u64) {
    let mut dice = Dice(seed);
    let draw = Draw::new(&mut dice);
    let mut api = draw.start().await;
    let mut settings = json!({"name": "ash", "rules": new_value(&mut dice, "rules")});
    api.converges(&draw.config(&settings)).await;
    for _ in 0..6 {
        // An import cannot know that an empty list was configured.
        if dice.chance(15) && settings["rules"] != json!([]) {
            api.import("w1").await;
        }
        let argument = dice.pick(&ARGUMENTS);
        settings[argument] = new_value(&mut dice, argument);
        let config = draw.config(&settings);
        let mut first = config.clone();
        if dice.chance(25) {
            first[argument] = unknown();
        }

        let (before, plan) = (api.first(), api.plan(&first).await);
        let planned = changes::json(&plan.planned);
        if !draw.sources.contains(&argument) {
            assert_eq!(planned["handle"], before["handle"], "{first}");
        }
        if argument != "rules" {
            assert_eq!(rule_outputs(&planned), rule_outputs(&before), "{first}");
        }

        let warnings = api.core.apply_plan(&plan, config.clone()).await.unwrap();
        assert!(warnings.is_empty(), "{warnings:?}");
        let (stored, state) = (api.first(), api.core.state(WIDGET).unwrap().json());
        assert_eq!(with_defaults(&stored), with_defaults(&settings));
        assert_eq!(state["handle"], stored["handle"], "{config}");
        assert_eq!(rule_outputs(&state), rule_outputs(&stored), "{config}");
        assert_eq!(api.plan(&config).await.action, Action::NoOp, "{config}");
    }
}

#[test]
fn outputs_are_unknown_only_if_their_arguments_change() {
    let (first, count) = (number("SEED", 0), number("DRAWS", 60));
    let failed = in_parallel(first, count, |seed| {
        let mut builder = tokio::runtime::Builder::new_current_thread();
        let work = move || builder.enable_all().build().unwrap().block_on(run(seed));
        let result = std::panic::catch_unwind(std::panic::AssertUnwindSafe(work));
        result.is_err().then(|| (seed, Draw::new(&mut Dice(seed))))
    });
    let failed: Vec<_> = failed.into_iter().flatten().collect();
    assert!(
        failed.is_empty(),
        "repeat one with SEED and DRAWS=1: {failed:?}"
    );
}
