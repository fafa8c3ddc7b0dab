//! Draws expressions at each level with each kind of update, among failures and other writers.
//!
//! The server has `tags` as pairs and `spec.quota` in thousandths. Neither conversion can run twice unnoticed.

use super::{Dice, in_parallel, number, patch};
use crate::runtime::convergence::api::{Api, Response, Store, api, document};
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

const WIDGET: &str = "acme_widget.w";
const TO_PAIRS: &str = "to_entries | map(select(.value != null) | {name: .key, value})";

#[derive(Clone, Copy, Debug, PartialEq)]
enum Update {
    Put,
    Patch,
    MergePatch,
    Echo,
    JsonPatch,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Level {
    Attribute,
    Object,
    Operation,
}

#[derive(Clone, Copy, Debug)]
enum Event {
    Edit,
    /// Another writer changes the converted values.
    Drift,
    /// Another writer adds a property that no attribute has.
    Addition,
    FailedWrite,
    /// A read returns values that the expressions cannot take.
    WrongRead,
    Import,
}

#[derive(Clone, Copy, Debug)]
pub struct Draw {
    update: Update,
    level: Level,
}

impl Draw {
    pub fn new(dice: &mut Dice) -> Self {
        use Update::*;
        let level = dice.pick(&[Level::Attribute, Level::Object, Level::Operation]);
        // A JSON Patch has commands, and no object.
        let all = [Put, Patch, MergePatch, Echo, JsonPatch];
        let update = dice.pick(&all[..all.len() - usize::from(level != Level::Attribute)]);
        Self { update, level }
    }

    fn method(self) -> &'static str {
        match self.update {
            Update::Put | Update::Echo => "PUT",
            _ => "PATCH",
        }
    }

    fn document(self) -> Json {
        let text = json!({"type": "string"});
        let pair = json!({"type": "object", "properties": {"name": text, "value": text}});
        let properties = json!({
            "tags": {"type": "array", "items": pair},
            "spec": {"type": "object", "properties": {"quota": {"type": "integer"}, "tier": text}},
        });
        let method = self.method().to_lowercase();
        let mut document = document(&method, properties);
        if self.update == Update::MergePatch {
            let content = &mut document["paths"]["/widgets/{id}"][method]["requestBody"]["content"];
            *content = json!({"application/merge-patch+json": content["application/json"]});
        }
        document
    }

    /// The mapping's entry for the resource.
    pub fn resource(self) -> Json {
        let mut resource = json!({
            "create": {"call": "POST /widgets"},
            "read": {"call": "GET /widgets/{id}"},
            "update": {"call": format!("{} /widgets/{{id}}", self.method())},
            "attributes": {"tags": {"type": "map(string)"}},
        });
        match self.update {
            Update::Echo => resource["update"]["body"] = json!("echo"),
            Update::JsonPatch => resource["update"]["body"] = json!("json_patch"),
            _ => {}
        }
        let both = |tags: &str, quota: &str| json!({"jq": format!("(select(.tags).tags |= ({tags})) | (select(.spec.quota).spec.quota |= {quota})")});
        let (to, from) = (both(TO_PAIRS, ". * 1000"), both("from_entries", ". / 1000"));
        match self.level {
            Level::Attribute => {
                let attributes = &mut resource["attributes"];
                attributes["tags"]["to"] = json!({"jq": TO_PAIRS});
                attributes["tags"]["from"] = json!({"jq": "from_entries"});
                attributes["spec.quota"] =
                    json!({"to": {"jq": ". * 1000"}, "from": {"jq": ". / 1000"}});
            }
            Level::Object => (resource["to"], resource["from"]) = (to, from),
            Level::Operation => {
                for role in ["create", "read", "update"] {
                    resource[role]["from"] = from.clone();
                }
                (resource["create"]["to"], resource["update"]["to"]) = (to.clone(), to);
            }
        }
        resource
    }

    /// A write fails while `store.count` is 1.
    fn respond(self, store: &mut Store, line: &str, body: &Json) -> Response {
        if !line.starts_with(self.method()) {
            return store.respond(line, body);
        }
        if store.count == 1 {
            return (500, json!({"message": "try later"}));
        }
        let widget = store.widgets.get_mut("w1").unwrap();
        match self.update {
            Update::Put | Update::Echo => *widget = body.clone(),
            Update::Patch | Update::MergePatch => patch::merge(widget, body),
            Update::JsonPatch => patch::commands(widget, body).expect("the commands apply"),
        }
        widget["id"] = json!("w1");
        (200, widget.clone())
    }
}

fn edit(config: &mut Json, dice: &mut Dice) {
    let new = dice.below(1_000_000) + 1;
    match dice.below(4) {
        0 => config["name"] = json!(format!("n{new}")),
        1 => config["spec"]["quota"] = json!(new),
        2 => config["spec"]["tier"] = json!(format!("t{new}")),
        _ => {
            let key = dice.pick(&["a", "b", "c"]);
            let tags = config["tags"].as_object_mut().unwrap();
            if tags.remove(key).is_none() || dice.chance(50) {
                tags.insert(key.to_owned(), json!(format!("v{new}")));
            }
        }
    }
}

/// Applies `config`, and compares it with what the server then stores.
async fn converge(api: &mut Api, config: &Json) {
    api.converges(config).await;
    let stored = api.first();
    let mut pairs = stored["tags"].as_array().unwrap().clone();
    pairs.sort_by_key(|pair| pair["name"].to_string());
    let mut wanted = Vec::from_iter(config["tags"].as_object().unwrap());
    wanted.sort_by_key(|(name, _)| *name);
    let wanted = wanted
        .iter()
        .map(|(name, value)| json!({"name": name, "value": value}));
    assert_eq!(pairs, Vec::from_iter(wanted));
    let quota = config["spec"]["quota"].as_u64().unwrap() * 1000;
    assert_eq!(
        stored["spec"],
        json!({"quota": quota, "tier": config["spec"]["tier"]})
    );
    assert_eq!(stored["name"], config["name"]);
}

async fn run(seed: u64) {
    use Event::*;
    let mut dice = Dice(seed);
    let draw = Draw::new(&mut dice);
    let mapping = json!({"version": 5, "provider": {"http": {"retry": {"max": 0}}},
        "resources": {"widget": draw.resource()}});
    let respond = move |store: &mut Store, line: &str, body: &Json| draw.respond(store, line, body);
    let mut api = api(&draw.document(), &mapping.to_string(), respond).await;
    let mut config = json!({"name": "n", "tags": {"a": "1"}, "spec": {"quota": 2, "tier": "t"}});
    converge(&mut api, &config).await;
    for _ in 0..6 {
        let event = dice.pick(&[Edit, Edit, Drift, Addition, FailedWrite, WrongRead, Import]);
        println!("{seed}: {draw:?}, {event:?}");
        match event {
            Edit => edit(&mut config, &mut dice),
            Drift => {
                api.set("tags", json!([{"name": "z", "value": "other"}]));
                api.set(
                    "spec",
                    json!({"quota": 5_000_000_000_u64, "tier": config["spec"]["tier"]}),
                );
                api.plan(&config).await.expect(Action::Update);
            }
            Addition => {
                api.set("other", json!(seed));
                edit(&mut config, &mut dice);
                converge(&mut api, &config).await;
                assert!(draw.update == Update::Put || api.first()["other"] == seed);
            }
            FailedWrite => {
                edit(&mut config, &mut dice);
                api.store().count = 1;
                api.try_apply(&config).await.unwrap_err();
                api.store().count = 0;
            }
            WrongRead => {
                let tags = api.first()["tags"].take();
                api.set("tags", json!("s3cret"));
                let error = api.core.refresh(WIDGET).await.err().unwrap().to_string();
                assert!(
                    error.contains("from") && !error.contains("s3cret"),
                    "{error}"
                );
                assert!(api.core.state(WIDGET).is_some());
                api.set("tags", tags);
            }
            Import => api.import("w1").await,
        }
        converge(&mut api, &config).await;
    }
}

#[test]
fn a_converted_value_is_stored_as_planned() {
    let (first, count) = (number("SEED", 0), number("DRAWS", 84));
    let failed = in_parallel(first, count, |seed| {
        let mut builder = tokio::runtime::Builder::new_current_thread();
        let work = move || builder.enable_all().build().unwrap().block_on(run(seed));
        let result = std::panic::catch_unwind(std::panic::AssertUnwindSafe(work));
        result.is_err().then(|| (seed, Draw::new(&mut Dice(seed))))
    });
    let failed = Vec::from_iter(failed.into_iter().flatten());
    assert!(
        failed.is_empty(),
        "repeat one with SEED and DRAWS=1: {failed:?}"
    );
}
