//! Takes the provider of a draw through its steps, and judges each by what the server then stores.

use super::document::document;
use super::draw::{Draw, Update};
use super::values::{Members, OptionalTags, Value, Values};
use super::{server, spelling};
use crate::random::sweep::Dice;
use fake_api::FakeApi;
use generator::diagnostic::Sink;
use generator::model::AttributeMap;
use generator::source::Sources;
use generator::{Inputs, declared};
use serde_json::{Value as Json, json};
use std::path::Path;
use tfsdk_rest::RestProvider;
use tfsdk_testing::{Action, Core, Failure, Message, Plan};

const WIDGET: &str = "acme_widget.w";

/// The provider of a document, and its server.
pub struct Run {
    core: Core,
    api: FakeApi<Json>,
    attributes: AttributeMap,
    is_verbose: bool,
    /// The body of the last write.
    pub last_write: Json,
}

fn text(failure: Failure) -> String {
    failure.to_string()
}

fn no_warnings(warnings: &[Message]) -> Result<(), String> {
    (warnings.first()).map_or(Ok(()), |warning| Err(format!("warns: {warning}")))
}

impl Run {
    pub async fn new(document: &Json, update: Update, is_verbose: bool) -> Result<Self, String> {
        let (sources, mut sink) = (Sources::default(), Sink::default());
        let add = |name, json: &Json| sources.add(Path::new(name), json.to_string()).unwrap();
        let inputs = Inputs {
            document: add("openapi.json", document),
            ..Inputs::default()
        };
        let model = generator::understand(sources, &inputs, &mut sink).1;
        let model = model.map_err(|_| format!("rejected: {:?}", sink.diagnostics()))?;
        let resource = model.resources.get("acme_widget");
        let resource = resource.ok_or("there is no resource")?;
        let provider = RestProvider::new(declared::provider(&model));
        let service = tfsdk::serve::service(provider);
        let mut core = Core::direct(service).await.map_err(text)?;
        let api = server::start(update);
        let block = json!({"endpoint": api.url});
        core.configure(block).await.map_err(text)?;
        Ok(Self {
            core,
            api,
            attributes: AttributeMap::clone(&resource.attributes),
            is_verbose,
            last_write: Json::Null,
        })
    }

    fn trace(&self, line: impl FnOnce() -> String) {
        for request in self.api.take_requests() {
            if self.is_verbose && request.method() != "GET" {
                println!("    {} {}", request.line, request.body);
            }
        }
        if self.is_verbose {
            println!("{}", line());
        }
    }

    async fn plan(&mut self, config: &Json) -> Result<Plan, String> {
        let plan = self.core.plan(WIDGET, config.clone()).await.map_err(text)?;
        self.trace(|| format!("  {:?} {}\n  to {}", plan.action, plan.prior, plan.planned));
        no_warnings(self.core.read_warnings())?;
        Ok(plan)
    }

    async fn expect_empty_plan(&mut self, config: &Json) -> Result<(), String> {
        match self.plan(config).await?.action {
            Action::NoOp => Ok(()),
            action => Err(format!("the next plan is {action:?}")),
        }
    }

    /// Applies `config` without a replacement or a warning. Returns what the server then stores.
    pub async fn apply(&mut self, config: &Json) -> Result<Json, String> {
        self.trace(|| format!("\napply {config}"));
        let plan = self.plan(config).await?;
        if plan.action == Action::Replace {
            return Err(format!("{:?} replaces the object", plan.replace_paths));
        }
        no_warnings(&plan.warnings)?;
        let result = self.core.apply_plan(&plan, config.clone()).await;
        let requests = self.api.requests();
        if let Some(write) = requests.iter().rfind(|one| one.method() != "GET") {
            self.last_write = write.json();
        }
        let stored = self.api.state().clone();
        self.trace(|| format!("  server: {stored}"));
        no_warnings(&result.map_err(text)?)?;
        self.expect_empty_plan(config).await?;
        Ok(stored)
    }

    /// Imports the object `stored`, which `config` describes.
    pub async fn import(&mut self, stored: Json, config: &Json) -> Result<(), String> {
        self.trace(|| format!("\nimport {stored}\n  as {config}"));
        *self.api.state() = stored;
        self.core.set_state(WIDGET, None);
        self.core.import(WIDGET, "7").await.map_err(text)?;
        no_warnings(self.core.read_warnings())?;
        self.expect_empty_plan(config).await
    }

    /// Another client replaces the object.
    pub fn overwrite(&self, stored: Json) {
        self.trace(|| format!("\noverwrite {stored}"));
        *self.api.state() = stored;
    }

    async fn step(&mut self, draw: &Draw, step: Step, value: &Members) -> Result<(), String> {
        if let Step::Import(tags) = step {
            let config = spelling::object(&self.attributes, value, tags)?;
            return self.import(value.json(tags).into(), &config).await;
        }
        let config = spelling::object(&self.attributes, value, OptionalTags::Present)?;
        let stored = self.apply(&config).await?;
        let [full, lean] =
            [OptionalTags::Present, OptionalTags::Absent].map(|tags| value.json(tags).into());
        let leeway = Leeway {
            any_order: draw.has_sets,
            after_others: step == Step::Restore,
        };
        match is_between(leeway, [&lean, &stored, &full]) {
            true => Ok(()),
            false => Err(format!("the server has {stored}, not {full}")),
        }
    }
}

#[derive(Clone, Copy)]
struct Leeway {
    any_order: bool,
    /// It is no drift if another client sets an unconfigured number, or drops a zero, which many servers omit.
    after_others: bool,
}

/// Whether `stored` has all of `least`, and only what `most` has. A removal may leave an empty value.
fn is_between(leeway: Leeway, [least, stored, most]: [&Json; 3]) -> bool {
    match (stored, most) {
        (Json::Object(all), Json::Object(wanted)) => (all.keys().chain(wanted.keys()))
            .all(|name| is_between(leeway, [&least[name], &stored[name], &most[name]])),
        (Json::Array(all), Json::Array(wanted)) if all.len() == wanted.len() => {
            (0..all.len()).all(|index| {
                let places = if leeway.any_order {
                    &all[..]
                } else {
                    &all[index..=index]
                };
                (places.iter()).any(|one| is_between(leeway, [&least[index], one, &most[index]]))
            })
        }
        (Json::Null, _) if *most == json!(0) || *most == json!(false) => leeway.after_others,
        (Json::Number(_), Json::Null) => leeway.after_others,
        (_, Json::Null) => {
            [Json::Null, json!(""), json!(false), json!([]), json!({})].contains(stored)
        }
        _ => stored == most || stored == least,
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    Create,
    Change,
    /// Drops the optional properties.
    Remove,
    /// Applies the same configuration after another client has replaced the object.
    Restore,
    /// Imports an object that another client has made.
    Import(OptionalTags),
    /// Changes only the name.
    Rename,
}

pub async fn run(seed: u64, is_verbose: bool) -> Result<(), String> {
    let dice = &mut Dice(seed);
    let draw = Draw::new(dice);
    let document = document(&draw);
    if is_verbose {
        println!("{document}");
    }
    let failed = |step: &str, fault| format!("{:?} {step}: {fault}", draw.update);
    let run = Run::new(&document, draw.update, is_verbose).await;
    let mut run = run.map_err(|fault| failed("Generate", fault))?;
    let tags = dice.pick(&[OptionalTags::Present, OptionalTags::Absent]);
    let steps = [
        Step::Create,
        Step::Change,
        Step::Change,
        Step::Remove,
        Step::Import(tags),
        Step::Rename,
        Step::Change,
        Step::Restore,
    ];
    let mut value = Members::default();
    for step in steps {
        let percent = if step == Step::Remove { 0 } else { 70 };
        let mut name = "yard";
        match step {
            Step::Rename => name = "porch",
            Step::Restore => {
                let mut other = Values { dice, percent: 0 }
                    .members(&draw.root, None)
                    .json(OptionalTags::Present);
                other.insert("name".to_owned(), json!(name));
                run.overwrite(other.into());
            }
            _ => value = Values { dice, percent }.members(&draw.root, Some(&value)),
        }
        (value.properties).insert("name".to_owned(), Value::Scalar(json!(name)));
        let result = run.step(&draw, step, &value).await;
        result.map_err(|fault| failed(&format!("{step:?}"), fault))?;
    }
    Ok(())
}
