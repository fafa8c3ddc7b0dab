//! Applies the example on the resource's page, and corrects it with values that the server has accepted.
//!
//! | An argument of the example | Result |
//! | --- | --- |
//! | The overrides give it for a create, or the server has demanded it | It gets the value of the test's first object. The test sends no other in place of the user's |
//! | The lifecycle has proven it: a reference, a free text, a flag, or the first object's value | It stays |
//! | It has another value | One more object is created with it. After a rejection, the arguments that the error names get the first object's values, or are dropped, and the rest is tried again |
//!
//! `--fix` writes the corrected arguments as `docs.example`. Other runs have the line in a note. No check fails for it,
//! because the provider is not at fault.

use super::ResourceTest;
use crate::body;
use crate::fix::derive::Fix;
use crate::fixture::Fixture;
use crate::instance::Instance;
use crate::outcome::Step;
use crate::plan::{Class, Sampler, TestPlan, conflicting_attributes, is_stated};
use crate::table::blame::named_arguments;
use gen_emit::view::example_arguments;
use gen_model::model::{Presence, Provider};
use serde_json::{Map, Value as Json};
use std::collections::{BTreeMap, BTreeSet};

/// The statuses with which servers reject values.
const REJECTIONS: [u16; 4] = [400, 404, 422, 500];

/// The example while it is corrected.
struct Example {
    /// By name. Null stands for a reference or a variable.
    arguments: Map<String, Json>,
    /// The top-level arguments whose values merely pass the validators.
    invented: BTreeSet<String>,
    /// The arguments of the test's first object, as far as a page may show them.
    accepted: Json,
    /// What was wrong with it.
    faults: Vec<String>,
}

/// What the server has made of a create with the example's values.
enum Verdict {
    Accepted,
    /// With the arguments that its error names.
    Rejected(BTreeSet<String>),
    /// The create was not sent, or has failed for another reason.
    Unknown,
}

impl ResourceTest<'_, '_> {
    /// The line that corrects the example, if it needs one and this run may write it. Any other becomes a note.
    pub(super) async fn check_example(&mut self) -> Option<Fix> {
        let Example {
            arguments, faults, ..
        } = self.corrected_example().await?;
        if faults.is_empty() {
            return None;
        }
        let evidence = format!("the page's example {}", faults.join(", and "));
        let fix = Fix::new(&["docs", "example"], arguments, &evidence);
        if self.may_add_without_trial(&fix) {
            return Some(fix);
        }
        let note = format!(
            "{evidence}; this line corrects it: {}",
            self.line_text(&fix)
        );
        self.best.outcome.note(note);
        None
    }

    async fn corrected_example(&self) -> Option<Example> {
        let first = self.best.outcome.first_object.as_ref()?;
        let is_created = self.best.outcome.is_proven(Step::Create, "");
        if !is_created || self.is_stopped() || self.context.effort.is_quick {
            return None;
        }
        let test_plan = self.test_plan()?;
        let mut example = self.read_example(&test_plan, first)?;
        self.add_demanded(&test_plan, &mut example);
        self.replace_invalid(&test_plan, first, &mut example);
        if !self.has_stated_example() {
            example.take_overrides(&self.best.analysis.model, &test_plan);
        }
        let mut unproven = self.unproven_arguments(&test_plan, first, &example);
        while !unproven.is_empty() && self.may_apply_example(&test_plan) {
            match self.apply_example(&example, &unproven).await {
                Verdict::Accepted | Verdict::Unknown => break,
                Verdict::Rejected(named) => example.take_back(&mut unproven, &named),
            }
        }
        (!self.is_stopped()).then_some(example)
    }

    fn read_example(&self, test_plan: &TestPlan, first: &Instance) -> Option<Example> {
        let (analysis, server) = (&self.best.analysis, &self.context.server);
        let mut page = example_arguments(&analysis.model, self.type_name)?;
        let is_secret = |name: &str, value: &Json| {
            let is_private =
                |text: &str| server.mask(text) != text || self.is_of_other_object(text, first);
            server.is_hidden(name, value) || body::texts(value).into_iter().any(is_private)
        };
        let mut accepted = self.with_sampler(test_plan, first, |sampler| {
            sampler.configure_example(&mut page.values);
            sampler.published(&first.config, analysis.short(self.type_name), &is_secret)
        });
        accepted
            .as_object_mut()?
            .retain(|name, _| !self.is_better_omitted(test_plan, name));
        let invented = page.invented.iter().map(|path| body::root(path).to_owned());
        Some(Example {
            arguments: page.values.as_object()?.clone(),
            invented: invented.collect(),
            accepted,
            faults: Vec::new(),
        })
    }

    /// Whether the argument is optional, and a create has failed its check. The server has taken the value, but an apply with
    /// it would fail.
    fn is_better_omitted(&self, test_plan: &TestPlan, name: &str) -> bool {
        let outcome = &self.best.outcome;
        let is_optional = test_plan
            .attribute(name)
            .is_some_and(|attribute| attribute.presence != Presence::Required);
        is_optional
            && (outcome.has_failed(Step::Create, name) || outcome.has_failed(Step::Plan, name))
    }

    /// Whether the text has the marker of a test object other than `first`, as a parent's name does.
    fn is_of_other_object(&self, text: &str, first: &Instance) -> bool {
        let rest = text.replace(&self.context.sink, "").to_lowercase();
        rest.replace(&first.marker, "")
            .contains(&self.context.server.token)
    }

    fn has_stated_example(&self) -> bool {
        let page = self.best.analysis.model.pages.get(self.type_name);
        page.is_some_and(|page| !page.arguments.is_empty())
    }

    /// Adds the optional arguments without which the server has rejected a create.
    fn add_demanded(&self, test_plan: &TestPlan, example: &mut Example) {
        for path in self.context.adjustments(self.type_name).added {
            let name = body::root(&path);
            let is_lacking = !example.arguments.contains_key(name);
            if is_lacking && example.take_accepted(test_plan, name) {
                example.faults.push(format!("lacks `{name}`"));
            }
        }
    }

    /// Replaces the invented strings that break a pattern or a format which only the document has.
    fn replace_invalid(&self, test_plan: &TestPlan, first: &Instance, example: &mut Example) {
        let Some(resource) = self.best.analysis.model.resources.get(self.type_name) else {
            return;
        };
        for name in &example.invented {
            let valid = self.with_sampler(test_plan, first, |sampler| {
                sampler.stricter_example(name, resource.attributes.get(name)?)
            });
            if let (Some(valid), Some(own)) = (valid, example.arguments.get_mut(name))
                && own.is_string()
                && *own != valid
            {
                *own = valid;
                example.faults.push(format!("has an invalid `{name}`"));
            }
        }
    }

    /// The arguments whose values differ from those that the lifecycle has proven, and that the test may send.
    fn unproven_arguments(
        &self,
        test_plan: &TestPlan,
        first: &Instance,
        example: &Example,
    ) -> BTreeSet<String> {
        let is_proven = |name: &str| {
            let class = test_plan
                .attribute(name)
                .map(|attribute| Class::of(name, attribute));
            matches!(class, Some(Class::Text | Class::Flag))
                && self.best.outcome.is_proven(Step::Create, name)
        };
        self.with_sampler(test_plan, first, |sampler| {
            let differs = |name: &str, value: &Json| {
                let sent = sampler.example_value(name, value, &first.config);
                *value != example.accepted[name]
                    && sent.is_some_and(|sent| sent != first.config[name])
            };
            example
                .arguments
                .iter()
                .filter(|(name, value)| !is_proven(name) && differs(name, value))
                .map(|(name, _)| name.clone())
                .collect()
        })
    }

    fn may_apply_example(&self, test_plan: &TestPlan) -> bool {
        test_plan.can_delete()
            && !test_plan.is_singleton()
            && self.best.outcome.is_proven(Step::Destroy, "")
            && self.context.stuck_count(self.type_name) == 0
            && self.may_start_trial()
    }

    /// Creates and destroys an object with the smallest configuration, and the example's values of the `unproven`
    /// arguments.
    async fn apply_example(&self, example: &Example, unproven: &BTreeSet<String>) -> Verdict {
        let analysis = &self.best.analysis;
        let Ok(test_plans) = self.context.test_plans(analysis, self.type_name) else {
            return Verdict::Unknown;
        };
        let Ok(mut fixture) = Fixture::start(self.context, analysis, &test_plans).await else {
            return Verdict::Unknown;
        };
        fixture.report("example");
        let mut instance = fixture.instance(fixture.test_plan);
        let verdict = Box::pin(create(&mut fixture, &mut instance, example, unproven)).await;
        fixture.tear_down(vec![instance]).await;
        verdict
    }

    /// Calls `work` with the generator of the values of an earlier object.
    fn with_sampler<T>(
        &self,
        test_plan: &TestPlan,
        instance: &Instance,
        work: impl FnOnce(&Sampler) -> T,
    ) -> T {
        work(&Sampler {
            test_plan,
            adjustments: &self.context.adjustments(self.type_name),
            suspects: &self.context.withheld_arguments(self.type_name),
            marker: &instance.marker,
            sink: &self.context.sink,
            parents: &BTreeMap::new(),
        })
    }
}

async fn create(
    fixture: &mut Fixture<'_>,
    instance: &mut Instance,
    example: &Example,
    unproven: &BTreeSet<String>,
) -> Verdict {
    let (test_plan, context) = (fixture.test_plan, fixture.context);
    if fixture.configure(test_plan, instance).await.is_err() {
        return Verdict::Unknown;
    }
    let smallest = instance.config.clone();
    for name in unproven {
        let value = fixture.with_sampler(test_plan, &instance.marker, false, |sampler| {
            sampler.example_value(name, example.arguments.get(name)?, &smallest)
        });
        if let Some(value) = value {
            fixture.note_change(instance, name, &value);
            body::set(&mut instance.config, name, value);
        }
    }
    context.server.take_traffic();
    let result = fixture.apply_creating(test_plan, instance).await;
    let traffic = context.server.traffic();
    let is_held_back = context.server.take_collision().is_some();
    let is_rejected = fixture.is_rejected(instance).await;
    if result.is_ok() {
        fixture.settle(instance).await;
        return Verdict::Accepted;
    }
    match traffic.iter().rfind(|exchange| exchange.is_write()) {
        Some(write) if is_rejected && !is_held_back && REJECTIONS.contains(&write.status) => {
            let named = named_arguments(test_plan, &write.body).into_iter();
            Verdict::Rejected(named.map(|(name, _)| name.clone()).collect())
        }
        _ => Verdict::Unknown,
    }
}

impl Example {
    /// Puts the values of the overrides in place of those that the test has therefore never sent.
    fn take_overrides(&mut self, model: &Provider, test_plan: &TestPlan) {
        let mut replaced = Vec::new();
        for (name, attribute) in test_plan.resource.attributes.iter() {
            let mut given = test_plan.overrides["create"]
                .as_object()
                .into_iter()
                .flatten();
            let is_given = given.any(|(path, value)| body::root(path) == name && !value.is_null())
                || test_plan.has_always(name);
            let is_reference = self.arguments.contains_key(name)
                && model.reference(&test_plan.type_name, name).is_some();
            let is_settled = is_reference
                || Class::of(name, attribute) == Class::Text
                || is_stated(attribute, &["example"])
                || test_plan.resource.from_provider.contains_key(name);
            if is_given
                && !is_settled
                && self.is_bettered(name)
                && self.take_accepted(test_plan, name)
            {
                replaced.push(name.as_str());
            }
        }
        if !replaced.is_empty() {
            let names = replaced.join("`, `");
            self.faults
                .push(format!("lacks the tested value of `{names}`"));
        }
    }

    /// A variable is better than an invented value, but no better than one of the document.
    fn is_bettered(&self, name: &str) -> bool {
        match self.arguments.get(name) {
            None => true,
            Some(own) if *own == self.accepted[name] => false,
            Some(_) => !self.accepted[name].is_null() || self.invented.contains(name),
        }
    }

    /// Gives the argument its value in the first object. Returns whether that has the argument.
    fn take_accepted(&mut self, test_plan: &TestPlan, name: &str) -> bool {
        let Some(value) = self.accepted.get(name) else {
            return false;
        };
        for rival in conflicting_attributes(&test_plan.resource.attributes, name) {
            self.arguments.remove(&rival);
        }
        self.arguments.insert(name.to_owned(), value.clone());
        true
    }

    /// After a rejection, takes back the `unproven` values that the error has `named`, or else all.
    fn take_back(&mut self, unproven: &mut BTreeSet<String>, named: &BTreeSet<String>) {
        let mut blamed: BTreeSet<String> = unproven.intersection(named).cloned().collect();
        if blamed.is_empty() {
            blamed.clone_from(unproven);
        }
        for name in &blamed {
            unproven.remove(name);
            match self.accepted.get(name) {
                Some(value) => self.arguments.insert(name.clone(), value.clone()),
                None => self.arguments.remove(name),
            };
        }
        let names: Vec<String> = blamed.into_iter().collect();
        let names = names.join("`, `");
        self.faults
            .push(format!("was rejected with its value of `{names}`"));
    }
}
