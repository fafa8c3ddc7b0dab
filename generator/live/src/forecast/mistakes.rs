//! Checks the values of the overrides before the first request, by the provider's own validation.
//!
//! Each value is validated alone, in a provider whose arguments are all optional. That provider is never configured.

use super::certainty::{Use, fails_with_invalid_update, indispensable_types};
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
    /// Whether only the run decides a part of it, so that only its type can be checked.
    is_partly_unknown: bool,
    is_secret: bool,
    usage: Use,
}

/// The values in the overrides that cannot work.
#[derive(Debug, Default)]
pub struct InvalidValues {
    /// Each names its argument and its type.
    pub messages: BTreeSet<String>,
    /// Whether some resource is sure to fail because of them.
    pub fails_run: bool,
}

struct Checker<'m> {
    model: &'m Provider,
    blocks: Vec<Block>,
    mistakes: InvalidValues,
}

impl Options {
    /// Checks the values in the overrides that the selected tests may use. No request is sent.
    pub fn invalid_values(
        &self,
        analysis: &Analysis,
        selection: &Selection,
        is_quick: bool,
    ) -> InvalidValues {
        let planner = self.planner(analysis);
        let mut checker = Checker {
            model: &analysis.model,
            blocks: Vec::new(),
            mistakes: InvalidValues::default(),
        };
        let indispensable = indispensable_types(&planner, selection);
        let created = BTreeSet::from_iter(selection.tests.iter().flat_map(|(_, created)| created));
        for test_plan in created
            .into_iter()
            .filter_map(|name| planner.test_plan(name))
        {
            let type_name = &test_plan.type_name;
            let usage = Use::certain_if(indispensable.contains(type_name));
            let mut values = Vec::from_iter(
                values_of(&test_plan, "create").map(|(path, value)| (path, value, usage)),
            );
            if selection
                .tests
                .iter()
                .any(|(tested, _)| tested == type_name)
            {
                values.extend(self.later_values(&test_plan, is_quick));
            }
            checker.add_type(&planner, &test_plan, values);
        }
        for (message, usage) in validate(checker.model, &checker.blocks) {
            checker.mistakes.messages.insert(one_line(&message));
            checker.mistakes.fails_run |= usage == Use::Certain;
        }
        checker.mistakes
    }

    /// The values for updates and for drift, by argument.
    fn later_values<'p>(
        &self,
        test_plan: &'p TestPlan,
        is_quick: bool,
    ) -> Vec<(&'p String, &'p Json, Use)> {
        let mut values = Vec::new();
        for (path, value) in values_of(test_plan, "update") {
            let is_certain =
                !is_quick && fails_with_invalid_update(test_plan, path, self.most_arguments());
            values.push((path, value, Use::certain_if(is_certain)));
        }
        for (path, rule) in &test_plan.rules {
            values.extend(
                rule.values
                    .iter()
                    .take(2)
                    .map(|value| (path, value, Use::Possible)),
            );
        }
        values
    }
}

impl Checker<'_> {
    fn add_type(
        &mut self,
        planner: &Planner,
        test_plan: &TestPlan,
        values: Vec<(&String, &Json, Use)>,
    ) {
        let stated = planner.rules.by_argument(self.model, &test_plan.type_name);
        for (path, value, usage) in values {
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
                self.add_value(test_plan, path, value, usage);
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
            usage: Use::Certain,
        }));
    }

    fn add_value(&mut self, test_plan: &TestPlan, path: &str, value: &Json, usage: Use) {
        let subject = format!("`{path}` of `{}`", test_plan.type_name);
        let differs_by_run =
            placeholders(&value.to_string()).any(|name| ["sink", "unique_number"].contains(&name));
        let text = test_plan
            .with_sampler(|sampler| sampler.expand(value))
            .to_string();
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
            is_partly_unknown: filled != text || differs_by_run,
            is_secret: root.is_some_and(has_secret),
            usage,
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
                let message = format!("{subject}: `{type_name}` has no attribute `{key}`{near}");
                self.mistakes.messages.insert(one_line(&message));
            }
            filled = filled.replace(&format!("{{{placeholder}}}"), "1");
        }
        filled
    }
}

fn has_secret(attribute: &Attribute) -> bool {
    attribute.sensitive || attribute.write_only || attribute.kind.members().any(has_secret)
}

/// The overrides' values for `create` or `update`, by argument.
fn values_of<'p>(
    test_plan: &'p TestPlan,
    step: &str,
) -> impl Iterator<Item = (&'p String, &'p Json)> + use<'p> {
    test_plan.overrides[step].as_object().into_iter().flatten()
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
fn validate(model: &Provider, blocks: &[Block]) -> Vec<(String, Use)> {
    if blocks.is_empty() {
        return Vec::new();
    }
    let model = lenient_provider(model, blocks).with_lists();
    let provider = RestProvider::new(gen_declared::flat_provider(&model));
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

async fn ask_provider(provider: RestProvider, blocks: &[&Block]) -> Option<Vec<(String, Use)>> {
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
        mistakes.push((format!("{}: {why}", block.subject), block.usage));
    }
    Some(mistakes)
}
