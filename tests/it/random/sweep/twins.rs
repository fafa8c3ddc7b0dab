//! Random histories of a secret with a write-only twin. Each step uses `password` or `password_wo`, with an old or a new
//! value and version, and may rename the widget.
//!
//! After each, the server has the value that the configuration stands for, no state has a write-only value, and only a
//! new value replaces the widget. The provider may stop only if a value has changed without its version.

use super::stops::{StopLog, Tally};
use super::transcript::private_state;
use super::{Dice, in_parallel, number};
use crate::runtime::convergence::api::{Api, Response, Store, document, text_of};
use crate::runtime::convergence::declare;
use fake_api::FakeApi;
use serde_json::{Value as Json, json};
use std::path::Path;
use std::sync::Arc;
use tfsdk_rest::RestProvider;
use tfsdk_rest::observe::Stop;
use tfsdk_testing::Action;

const WIDGET: &str = "acme_widget.w";
const STEPS: usize = 6;

#[derive(Clone, Copy, Debug, PartialEq)]
enum Place {
    Top,
    Object,
    List,
    Map,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Shown {
    Plain,
    Masked,
    Omitted,
}

#[derive(Clone, Copy, Debug)]
struct Shape {
    place: Place,
    shown: Shown,
    method: &'static str,
    is_required: bool,
    replaces: bool,
}

/// How a configuration sets one secret. The twin has a version.
#[derive(Clone, Debug, PartialEq)]
struct Setting {
    value: String,
    version: Option<u64>,
}

impl Shape {
    fn new(dice: &mut Dice) -> Self {
        Self {
            place: dice.pick(&[Place::Top, Place::Object, Place::List, Place::Map]),
            shown: dice.pick(&[Shown::Plain, Shown::Masked, Shown::Omitted]),
            method: dice.pick(&["put", "patch"]),
            is_required: dice.pick(&[true, false]),
            replaces: dice.pick(&[true, false, false]),
        }
    }

    /// The JSON pointers of the objects that have a password.
    fn holders(self) -> &'static [&'static str] {
        match self.place {
            Place::Top => &[""],
            Place::Object => &["/login"],
            Place::List => &["/login/0", "/login/1"],
            Place::Map => &["/login/ann", "/login/bob"],
        }
    }

    fn document(self) -> Json {
        let password = json!({"type": "string", "format": "password", "writeOnly": self.shown == Shown::Omitted});
        let login = json!({"type": "object", "required": ["name"],
            "properties": {"name": {"type": "string"}, "password": password}});
        let properties = match self.place {
            Place::Top => json!({"password": password}),
            Place::Object => json!({"login": login}),
            Place::List => json!({"login": {"type": "array", "items": login}}),
            Place::Map => json!({"login": {"type": "object", "additionalProperties": login}}),
        };
        document(self.method, properties)
    }

    fn mapping(self) -> String {
        let address = match self.place {
            Place::Top => "password",
            _ => "login.password",
        };
        let mut entry = json!({"sensitive": true});
        if self.is_required {
            entry["required"] = json!(true);
        }
        if self.replaces {
            entry["replace"] = json!(true);
        }
        let mapping = json!({"rules": [{"match": "*:**", "write_only": "twin"}],
            "resources": {"widget": {"attributes": {address: entry}}}});
        mapping.to_string()
    }

    fn config(self, name: &str, settings: &[Setting]) -> Json {
        let [ann, bob] = ["ann", "bob"].map(|name| json!({"name": name}));
        let mut config = match self.place {
            Place::Top => json!({}),
            Place::Object => json!({"login": ann}),
            Place::List => json!({"login": [ann, bob]}),
            Place::Map => json!({"login": {"ann": ann, "bob": bob}}),
        };
        config["name"] = json!(name);
        for (pointer, setting) in self.holders().iter().zip(settings) {
            let holder = config.pointer_mut(pointer).unwrap();
            match setting.version {
                None => holder["password"] = json!(setting.value),
                Some(version) => {
                    holder["password_wo"] = json!(setting.value);
                    holder["password_wo_version"] = json!(version);
                }
            }
        }
        config
    }

    /// A `PUT` replaces the widget, and a `PATCH` each top-level property.
    fn respond(self, store: &mut Store, line: &str, body: &Json) -> Response {
        if let Some(id) = line.strip_prefix("PUT /widgets/") {
            store.widgets.insert(id.to_owned(), json!({}));
        }
        let (status, mut widget) = store.respond(line, body);
        for pointer in self.holders() {
            let holder = widget.pointer_mut(pointer).and_then(Json::as_object_mut);
            match (
                holder.filter(|one| one.contains_key("password")),
                self.shown,
            ) {
                (Some(holder), Shown::Masked) => holder["password"] = json!("********"),
                (Some(holder), Shown::Omitted) => drop(holder.remove("password")),
                _ => {}
            }
        }
        (status, widget)
    }

    fn stored(self, api: &Api) -> Vec<String> {
        let widget = api.store().widgets.values().last().cloned().unwrap();
        let password = |pointer: &&str| widget.pointer(pointer).unwrap()["password"].clone();
        let all = self.holders().iter().map(password);
        Vec::from_iter(all.map(|one| one.as_str().unwrap_or_default().to_owned()))
    }
}

/// Each holder has values of its own.
fn next_setting(dice: &mut Dice, holder: usize, step: usize, last: Option<&Setting>) -> Setting {
    let fresh = format!("open-sesame-{holder}-{step}");
    let value = match last {
        Some(last) if dice.below(3) > 0 => last.value.clone(),
        _ => fresh,
    };
    let kept = last.and_then(|last| last.version);
    let version = dice.pick(&[None, Some(step as u64), kept, kept.or(Some(99))]);
    Setting { value, version }
}

async fn start(shape: Shape, stops: Arc<StopLog>) -> Api {
    let respond =
        move |store: &mut Store, line: &str, body: &Json| shape.respond(store, line, body);
    let server = FakeApi::scripted_with(Store::default(), respond);
    let declaration = declare(Path::new(""), &shape.document(), &shape.mapping());
    let core = stops
        .start(RestProvider::new(declaration), &server.url)
        .await;
    Api { core, server }
}

async fn run(seed: u64) -> Result<Tally, String> {
    let dice = &mut Dice(seed);
    let shape = Shape::new(dice);
    let (stops, mut tally) = (Arc::<StopLog>::default(), Tally::default());
    let mut api = start(shape, stops.clone()).await;
    let (mut applied, mut stored) = (Vec::<Setting>::new(), Vec::<String>::new());
    let mut history = format!("SEED={seed} {shape:?}");
    for step in 0..STEPS {
        let holders = 0..shape.holders().len();
        let settings =
            Vec::from_iter(holders.map(|at| next_setting(dice, at, step, applied.get(at))));
        let config = shape.config(dice.pick(&["a", "b"]), &settings);
        history += &format!("\n  {config}");
        let wanted = Vec::from_iter(settings.iter().enumerate().map(|(at, new)| {
            let is_same_version =
                |old: &Setting| old.version.is_some() && old.version == new.version;
            match applied.get(at).is_some_and(is_same_version) {
                true => stored[at].clone(),
                false => new.value.clone(),
            }
        }));
        let configured = Vec::from_iter(settings.iter().map(|one| one.value.clone()));
        let has_new_version = (settings.iter().zip(&applied))
            .any(|(new, old)| new.version.zip(old.version).is_some_and(|(a, b)| a != b));
        let fault = |what: String| Err(format!("{history}\n  {what}"));
        let result = apply(&mut api, &config).await;
        let has_stopped = stops.take().contains(&Stop::Secret);
        tally.count(has_stopped);
        match result {
            Err(_) if has_stopped && wanted != configured => {
                if shape.stored(&api) != stored {
                    return fault(format!("a stop has left {:?}", shape.stored(&api)));
                }
                history += " stops";
                continue;
            }
            Err(error) => return fault(error),
            Ok(action) => {
                let is_due = step > 0 && shape.replaces && (wanted != stored || has_new_version);
                if (action == Action::Replace) != is_due {
                    return fault(format!("the plan is {action:?}"));
                }
                stored = if is_due { configured } else { wanted };
            }
        }
        if shape.stored(&api) != stored {
            return fault(format!("the server has {:?}", shape.stored(&api)));
        }
        if let Err(error) = expect_settled(&mut api, &config, &settings, &stored).await {
            return fault(error);
        }
        applied = settings;
    }
    Ok(tally)
}

/// A warning counts as an error.
async fn apply(api: &mut Api, config: &Json) -> Result<Action, String> {
    let plan = api.core.plan(WIDGET, config.clone()).await;
    let plan = plan.map_err(|failure| failure.to_string())?;
    let warnings = api.core.apply_plan(&plan, config.clone()).await;
    let warnings = text_of(&warnings.map_err(|failure| failure.to_string())?);
    match warnings + &text_of(&plan.warnings) {
        none if none.is_empty() => Ok(plan.action),
        warnings => Err(warnings),
    }
}

/// The next plan is empty, and the state has no value of a twin, also after its refresh.
async fn expect_settled(
    api: &mut Api,
    config: &Json,
    settings: &[Setting],
    stored: &[String],
) -> Result<(), String> {
    let kept = |api: &Api| {
        let instance = api.core.state(WIDGET).unwrap();
        format!(
            "{} {}",
            instance.attributes,
            private_state(&instance.private)
        )
    };
    let before = kept(api);
    let action = apply(api, config).await?;
    if action != Action::NoOp {
        return Err(format!("the next plan is {action:?}"));
    }
    let state = before + &kept(api);
    let mut twins = settings
        .iter()
        .zip(stored)
        .filter(|(one, _)| one.version.is_some());
    match twins.any(|(one, sent)| state.contains(&one.value) || state.contains(sent)) {
        true => Err(format!("the state has a write-only value: {state}")),
        false => Ok(()),
    }
}

#[test]
fn a_secret_moves_between_its_two_arguments_without_loss_or_leak() {
    let check = |seed| {
        let mut builder = tokio::runtime::Builder::new_current_thread();
        builder.enable_all().build().unwrap().block_on(run(seed))
    };
    let results = in_parallel(number("SEED", 0), number("DRAWS", 32), check);
    let tally: Tally = results.iter().flatten().copied().sum();
    let faults: Vec<_> = results.into_iter().filter_map(Result::err).collect();
    assert!(
        faults.is_empty(),
        "{} fail:\n{}",
        faults.len(),
        faults.join("\n")
    );
    tally.require_within_limit("twins");
}
