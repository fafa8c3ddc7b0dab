//! Checks the values of the overrides before the first request, by the provider's own validation.
//!
//! Each value is validated alone, in a provider whose arguments are all optional. That provider is never configured.

use super::with_sampler;
use crate::body;
use crate::options::{Options, Selection};
use crate::plan::{Planner, TestPlan, placeholders, suggestion};
use gen_lower::report::{Analysis, one_line};
use gen_model::model::{Attribute, AttributeMap, Kind, Presence, Provider};
use serde_json::{Value as Json, json};
use std::collections::BTreeSet;
use tfsdk_rest::RestProvider;
use tfsdk_testing::{Core, Failure};

/// One value of the overrides, as a block for the provider to validate.
struct Block {
    /// The argument and its type, for the message.
    subject: String,
    /// `resource` or `data`.
    keyword: &'static str,
    type_name: String,
    config: Json,
    /// Whether a part of it will come from another object, so that only its type can be checked.
    is_partly_unknown: bool,
    is_secret: bool,
}

struct Checker<'m> {
    model: &'m Provider,
    blocks: Vec<Block>,
    mistakes: BTreeSet<String>,
}

impl Options {
    /// The values in the overrides that the selected tests would use, and that cannot work. Each names its argument and
    /// its type. No request is sent.
    pub fn invalid_values(&self, analysis: &Analysis, selection: &Selection) -> Vec<String> {
        let planner = self.planner(analysis);
        let mut checker = Checker {
            model: &analysis.model,
            blocks: Vec::new(),
            mistakes: BTreeSet::new(),
        };
        for type_name in
            BTreeSet::from_iter(selection.tests.iter().flat_map(|(_, created)| created))
        {
            let is_tested = selection
                .tests
                .iter()
                .any(|(tested, _)| tested == type_name);
            if let Some(test_plan) = planner.test_plan(type_name) {
                checker.add_type(&planner, &test_plan, is_tested);
            }
        }
        let invalid = validate(checker.model, &checker.blocks);
        checker.mistakes.extend(invalid);
        checker
            .mistakes
            .iter()
            .map(|mistake| one_line(mistake))
            .collect()
    }
}

impl Checker<'_> {
    fn add_type(&mut self, planner: &Planner, test_plan: &TestPlan, is_tested: bool) {
        let stated = planner.rules.by_argument(self.model, &test_plan.type_name);
        for (path, value) in used_values(test_plan, is_tested) {
            let subject = format!("`{path}` of `{}`", test_plan.type_name);
            let (applied, stated) = (test_plan.rules.get(path), stated.get(path));
            // The planner makes rules of its own, as from the mapping's examples.
            let is_planners = applied.is_some_and(|rule| rule.has_source())
                && stated.is_none_or(|rule| !rule.has_source());
            let is_looked_up = applied.is_some_and(|rule| rule.lookup.is_some());
            if is_looked_up
                && let Some(rule) = stated
                && let Some((source, _)) = rule.target(self.model)
            {
                self.add_lookups(&source, &rule.values);
            } else if !is_planners && !value.is_null() {
                self.add_value(test_plan, subject, path, value);
            }
        }
    }

    fn add_lookups(&mut self, source: &str, searches: &[Json]) {
        self.blocks.extend(searches.iter().map(|search| Block {
            subject: format!("a lookup by `data.{source}`"),
            keyword: "data",
            type_name: source.to_owned(),
            config: search.clone(),
            is_partly_unknown: false,
            is_secret: false,
        }));
    }

    fn add_value(&mut self, test_plan: &TestPlan, subject: String, path: &str, value: &Json) {
        let text = with_sampler(test_plan, |sampler| sampler.expand(value)).to_string();
        let filled = self.fill_placeholders(&subject, &text);
        // The test gives a reference the shape of its argument.
        if filled != text && test_plan.references.contains_key(path) {
            return;
        }
        let mut config = json!({});
        body::set(
            &mut config,
            path,
            serde_json::from_str(&filled).unwrap_or_default(),
        );
        let root = test_plan.attribute(body::root(path));
        self.blocks.push(Block {
            subject,
            keyword: "resource",
            type_name: test_plan.type_name.clone(),
            config,
            is_partly_unknown: filled != text,
            is_secret: root.is_some_and(has_secret),
        });
    }

    /// Puts `1`, which is a string and a number, in place of each `{acme_team.id}`, and checks that its attribute exists.
    fn fill_placeholders(&mut self, subject: &str, text: &str) -> String {
        let mut filled = text.to_owned();
        for placeholder in placeholders(text) {
            let (type_name, key) = placeholder.split_once('.').unwrap_or_default();
            let Some(target) = self.model.resources.get(type_name) else {
                continue;
            };
            if !target.attributes.contains_key(body::root(key)) {
                let near = suggestion(target.attributes.keys(), key);
                self.mistakes.insert(format!(
                    "{subject}: `{type_name}` has no attribute `{key}`{near}"
                ));
            }
            filled = filled.replace(&format!("{{{placeholder}}}"), "1");
        }
        filled
    }
}

fn has_secret(attribute: &Attribute) -> bool {
    attribute.sensitive || attribute.write_only || attribute.kind.members().any(has_secret)
}

/// The overrides' values by argument. A type that is not tested gets only those of its create.
fn used_values(test_plan: &TestPlan, is_tested: bool) -> Vec<(&String, &Json)> {
    let of_step = |step: &str| test_plan.overrides[step].as_object().into_iter().flatten();
    let mut values = Vec::from_iter(of_step("create"));
    if is_tested {
        values.extend(of_step("update"));
        for (path, rule) in &test_plan.rules {
            values.extend(rule.values.iter().take(2).map(|value| (path, value)));
        }
    }
    values
}

/// The part of the provider that `blocks` need, in which each argument is valid without the others.
fn lenient_provider(model: &Provider, blocks: &[Block]) -> Provider {
    let is_used = |keyword: &str, name: &str| {
        blocks
            .iter()
            .any(|block| block.keyword == keyword && block.type_name == name)
    };
    let mut model = model.clone();
    model
        .resources
        .retain(|name, resource| is_used("resource", name) && !gen_declared::lacks_hooks(resource));
    model
        .data_sources
        .retain(|name, source| is_used("data", name) && source.hooks_of.is_empty());
    model.actions.clear();
    model.ephemeral.clear();
    model.objects.clear();
    for resource in model.resources.values_mut() {
        make_optional(&mut resource.attributes);
    }
    model
}

/// The test completes a single object with samples, but not the elements of a list.
fn make_optional(attributes: &mut AttributeMap) {
    for attribute in attributes.values_mut() {
        if attribute.presence == Presence::Required {
            attribute.presence = Presence::Optional;
        }
        attribute
            .validators
            .retain(|validator| !validator.is_relation());
        if let Kind::Object(members) = &mut attribute.kind {
            make_optional(members);
        }
    }
}

/// A provider that cannot start gives no mistakes here: the run itself reports why.
fn validate(model: &Provider, blocks: &[Block]) -> Vec<String> {
    if blocks.is_empty() {
        return Vec::new();
    }
    let model = lenient_provider(model, blocks);
    let provider = RestProvider::new(gen_declared::provider(&model));
    let blocks = Vec::from_iter(blocks.iter().filter(|block| match block.keyword {
        "data" => model.data_sources.contains_key(&block.type_name),
        _ => model.resources.contains_key(&block.type_name),
    }));
    let work = move || {
        let runtime = tokio::runtime::Builder::new_current_thread()
            .enable_all()
            .build()
            .ok()?;
        runtime.block_on(ask_provider(provider, &blocks))
    };
    // The caller may be inside a runtime, whose thread cannot start another.
    let mistakes = std::thread::scope(|scope| scope.spawn(work).join());
    mistakes.ok().flatten().unwrap_or_default()
}

async fn ask_provider(provider: RestProvider, blocks: &[&Block]) -> Option<Vec<String>> {
    let mut core = Core::direct(tfsdk::serve::service(provider)).await.ok()?;
    let mut mistakes = Vec::new();
    for block in blocks {
        let why = match core
            .validate_block(block.keyword, &block.type_name, &block.config)
            .await
        {
            Err(Failure::Refused(why)) => why,
            Err(Failure::Errors(messages)) if !block.is_partly_unknown => {
                let errors = messages.iter().filter(|message| message.is_error);
                Vec::from_iter(errors.map(|error| error.detail.as_str())).join(" ")
            }
            _ => continue,
        };
        let why = if block.is_secret {
            "its value does not fit its type or its validators"
        } else {
            why.as_str()
        };
        mistakes.push(format!("{}: {why}", block.subject));
    }
    Some(mistakes)
}
