//! Draws `equal` with an expression, for an object or the resource, with each kind of update.
//!
//! The server lets every writer read, and runs the newest minor release of an `engine`. Some servers list the writers
//! among the readers, and others store the readers as they were sent.

use super::{Dice, in_parallel, number, patch};
use crate::runtime::convergence::api::{Api, Response, Store, api, document};
use serde_json::{Value as Json, json};
use std::collections::BTreeSet;
use tfsdk_testing::{Action, unknown};

const READERS: &str = "{readers: (.readers + .writers | unique)}";

#[derive(Clone, Copy, Debug, PartialEq)]
enum Update {
    Put,
    Patch,
    MergePatch,
    Echo,
    JsonPatch,
}

#[derive(Clone, Copy, Debug)]
enum Event {
    Edit,
    /// The configuration gets another spelling of the same values.
    Respelling,
    /// The same, in a plan that does not know the writers yet.
    UnknownWriters,
    /// Someone adds a reader.
    Drift,
    /// The server moves to another minor release.
    MinorUpgrade,
    Import,
}

#[derive(Clone, Copy, Debug)]
pub struct Draw {
    update: Update,
    is_nested: bool,
    /// Whether the expression for nested lists is the resource's.
    is_of_resource: bool,
    lists_writers: bool,
}

impl Draw {
    pub fn new(dice: &mut Dice) -> Self {
        use Update::*;
        Self {
            update: dice.pick(&[Put, Patch, MergePatch, Echo, JsonPatch]),
            is_nested: dice.chance(60),
            is_of_resource: dice.chance(40),
            lists_writers: dice.chance(70),
        }
    }

    fn method(self) -> &'static str {
        match self.update {
            Update::Put | Update::Echo => "PUT",
            _ => "PATCH",
        }
    }

    fn document(self) -> Json {
        let ids = json!({"type": "array", "items": {"type": "integer"}});
        let mut properties = json!({"readers": ids, "writers": ids});
        if self.is_nested {
            properties = json!({"access": {"type": "object", "properties": properties}});
        }
        properties["engine"] = json!({"type": "string"});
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
            "update": {"call": format!("{} /widgets/{{id}}", self.method())},
            "attributes": {"engine": {"equal": {"jq": "split(\".\")[0]"}}},
        });
        match self.update {
            Update::Echo => resource["update"]["body"] = json!("echo"),
            Update::JsonPatch => resource["update"]["body"] = json!("json_patch"),
            _ => {}
        }
        if self.is_nested && self.is_of_resource {
            resource["equal"] = json!({"jq": format!("{{access: (.access | {READERS})}}")});
        } else if self.is_nested {
            resource["attributes"]["access"] = json!({"equal": {"jq": READERS}});
        } else {
            resource["equal"] = json!({"jq": READERS});
        }
        resource
    }

    /// The object with `readers` and `writers`.
    fn access(self, widget: &mut Json) -> &mut Json {
        if self.is_nested {
            &mut widget["access"]
        } else {
            widget
        }
    }

    fn respond(self, store: &mut Store, line: &str, body: &Json) -> Response {
        if !line.starts_with(self.method()) {
            return store.editing(line, body, |widget| self.normalise(widget));
        }
        let widget = store.widgets.get_mut("w1").unwrap();
        match self.update {
            Update::Put | Update::Echo => *widget = body.clone(),
            Update::Patch | Update::MergePatch => patch::merge(widget, body),
            Update::JsonPatch => patch::commands(widget, body).expect("the commands apply"),
        }
        widget["id"] = json!("w1");
        self.normalise(widget);
        (200, widget.clone())
    }

    fn normalise(self, widget: &mut Json) {
        widget["engine"] = json!(format!("{}.4", major(widget)));
        if self.lists_writers {
            let access = self.access(widget);
            access["readers"] = json!(all_readers(access));
        }
    }

    fn edit(self, config: &mut Json, dice: &mut Dice) {
        let ids: BTreeSet<_> = (0..dice.below(3)).map(|_| dice.below(4) + 1).collect();
        match dice.below(4) {
            0 => config["name"] = json!(format!("n{}", dice.below(1000))),
            1 => config["engine"] = json!(format!("{}", dice.below(9) + 10)),
            2 => self.access(config)["readers"] = json!(ids),
            _ => self.access(config)["writers"] = json!(ids),
        }
    }

    /// Adds the writers to the configured readers, or takes them out.
    fn respell(self, config: &mut Json) {
        let access = self.access(config);
        let (all, writers) = (all_readers(access), ids(&access["writers"]));
        if ids(&access["readers"]) == all {
            access["readers"] = json!(&all - &writers);
        } else {
            access["readers"] = json!(all);
        }
        config["engine"] = json!(format!("{}.1", major(config)));
    }

    /// Applies `config` with one write at most, and compares it with what the server then stores.
    async fn converge(self, api: &mut Api, config: &Json) {
        api.lines();
        api.converges(config).await;
        let lines = api.lines();
        let writes = lines.iter().filter(|line| !line.starts_with("GET"));
        assert!(writes.count() <= 1, "{lines:?}");
        let [stored, wanted] = [api.first(), config.clone()].map(|mut widget| {
            let (name, engine) = (widget["name"].clone(), major(&widget));
            let access = self.access(&mut widget);
            (name, engine, all_readers(access), ids(&access["writers"]))
        });
        assert_eq!(stored, wanted);
    }
}

fn ids(list: &Json) -> BTreeSet<u64> {
    let elements = list.as_array().into_iter().flatten();
    elements.filter_map(Json::as_u64).collect()
}

fn all_readers(access: &Json) -> BTreeSet<u64> {
    &ids(&access["readers"]) | &ids(&access["writers"])
}

fn major(widget: &Json) -> String {
    let engine = widget["engine"].as_str().unwrap();
    engine.split('.').next().unwrap().to_owned()
}

async fn run(seed: u64) {
    use Event::*;
    let mut dice = Dice(seed);
    let draw = Draw::new(&mut dice);
    let mapping = json!({"version": 7, "resources": {"widget": draw.resource()}});
    let respond = move |store: &mut Store, line: &str, body: &Json| draw.respond(store, line, body);
    let mut api = api(&draw.document(), &mapping.to_string(), respond).await;
    let mut config = json!({"name": "n", "engine": "16"});
    draw.access(&mut config)["readers"] = json!([1]);
    draw.access(&mut config)["writers"] = json!([2]);
    draw.converge(&mut api, &config).await;
    for _ in 0..8 {
        let events = [
            Edit,
            Edit,
            Edit,
            Respelling,
            UnknownWriters,
            Drift,
            MinorUpgrade,
            Import,
        ];
        let event = dice.pick(&events);
        println!("{seed}: {draw:?}, {event:?} for {config}");
        match event {
            Edit => draw.edit(&mut config, &mut dice),
            Respelling => {
                draw.respell(&mut config);
                api.plan(&config).await.expect(Action::NoOp);
            }
            UnknownWriters => {
                draw.respell(&mut config);
                let mut first = config.clone();
                draw.access(&mut first)["writers"] = unknown();
                let plan = api.plan(&first).await;
                let warnings = api.core.apply_plan(&plan, config.clone()).await.unwrap();
                assert!(warnings.is_empty(), "{warnings:?}");
            }
            Drift => {
                let mut widget = api.first();
                let access = draw.access(&mut widget);
                access["readers"] = json!(&ids(&access["readers"]) | &BTreeSet::from([7]));
                api.store().widgets.insert("w1".to_owned(), widget);
                api.plan(&config).await.expect(Action::Update);
            }
            MinorUpgrade => {
                api.set("engine", json!(format!("{}.9", major(&config))));
                api.plan(&config).await.expect(Action::NoOp);
            }
            Import => api.import("w1").await,
        }
        draw.converge(&mut api, &config).await;
    }
}

#[test]
fn values_with_one_canonical_form_are_equal() {
    let (first, count) = (number("SEED", 0), number("DRAWS", 40));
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
