//! Runs a model's lifecycle tests against the mock API for `gen test`, without compiling it.

mod statements;

use crate::model::Provider;
use crate::{declared, view};
use openapi_mock::Document;
use serde_json::Value as Json;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError, mpsc};
use std::time::Duration;
use tfsdk_acceptance::{Cases, Checks, Outcome, Report, Step, Target, Test, Verdict};
use tfsdk_conventions::collections::IntoMap;

/// The pause between two polls, in milliseconds.
const POLL: u64 = 10;

/// Runs all `cases`, several at a time, each within `limit`. Calls `finished` with each type name.
/// A resource that passes is tested again for each attribute down to `attribute_depth`, as `type_name.path`.
pub fn run(
    model: Provider,
    cases: &Cases,
    document: &Document,
    limit: Duration,
    attribute_depth: usize,
    finished: impl Fn(&str),
) -> BTreeMap<String, Outcome> {
    let tests = Tests {
        cases,
        checks: &Checks::default(),
        overrides: None,
        document,
        limit,
        attribute_depth,
    };
    let reports = tests.run(&model, finished).into_iter();
    reports
        .map(|(name, report)| (name, report.outcome))
        .collect()
}

/// The arguments of [`run`], and the checks.
#[derive(Clone, Copy)]
pub(crate) struct Tests<'a> {
    pub cases: &'a Cases,
    pub checks: &'a Checks,
    /// The owner's values, if all others are generated.
    pub overrides: Option<&'a Json>,
    pub document: &'a Document,
    pub limit: Duration,
    pub attribute_depth: usize,
}

impl<'a> Tests<'a> {
    pub fn run(self, model: &Provider, finished: impl Fn(&str)) -> BTreeMap<String, Report> {
        let subsets = Subsets::new(model);
        let test = |name: &str| {
            let read = self.checks.resources.get(name).map(|one| &one.data_sources);
            let sources = read.into_iter().flat_map(|all| all.keys());
            let mut types = Vec::from_iter(sources.map(String::as_str));
            types.push(name);
            types.extend(listed_children(model, name));
            self.of_resource(name, &subsets.with(&types))
        };
        let mut names = Vec::from_iter(model.resources.keys());
        names.retain(|name| self.cases.resources.contains_key(*name));
        in_parallel(names, test, finished)
    }

    /// Whether the create of one resource passes.
    pub fn creates(self, model: &Provider, name: &str) -> bool {
        let mut cases = self.cases.clone();
        cases.resources.retain(|own, _| own == name);
        let tests = Tests {
            cases: &cases,
            attribute_depth: 0,
            ..self
        };
        let mut reports = tests.run(model, |_| {}).into_values();
        reports.any(|report| report.outcome.steps.get(&Step::Create) == Some(&Verdict::Passed))
    }

    fn test<'t>(self, cases: &'t Cases, checks: &'t Checks, name: &'t str) -> Test<'t>
    where
        'a: 't,
    {
        let test = Test::new(cases, checks, name, self.limit);
        self.overrides
            .map_or(test, |overrides| test.generated_except(overrides))
    }

    /// The test of one resource, and those of its attributes.
    fn of_resource(self, name: &str, model: &Provider) -> Vec<(String, Report)> {
        let resource = &model.resources[name];
        if gen_declared::lacks_hooks(resource) {
            let reason = "its hooks need the compiled crate: add `--lock CRATE`";
            return vec![(name.to_owned(), Report::skipped(reason))];
        }
        let target = Target::Declaration(declared::provider(model));
        let run = |cases: &Cases, checks: &Checks| {
            let cases = without_unsent_credentials(cases, model);
            let test = self.test(&cases, checks, name);
            test.on_mock(self.document, target)
        };
        let alone = |case| Cases {
            provider: self.cases.provider.clone(),
            resources: [(name.to_owned(), case)].into(),
        };
        let mut report = run(self.cases, self.checks);
        let mut reports = Vec::new();
        if report.outcome.skipped.is_none() && report.failure().is_none() {
            let base = &self.cases.resources[name];
            statements::test(&mut report, resource, base, |case| {
                let (cases, checks) = (alone(case), Checks::default());
                let cases = without_unsent_credentials(&cases, model);
                let test = self.test(&cases, &checks, name);
                test.as_stated(self.document, target)
            });
            for (path, case) in view::attribute_cases(resource, base, self.attribute_depth) {
                let mut checks = Checks::default();
                if let Some(mut own) = self.checks.resources.get(name).cloned() {
                    let is_added = |name: &str| name == path && !base.create.contains_key(name);
                    own.remove = view::removal(resource, is_added);
                    checks.resources.insert(name.to_owned(), own);
                }
                reports.push((format!("{name}.{path}"), run(&alone(case), &checks)));
            }
        }
        reports.push((name.to_owned(), report));
        reports
    }
}

/// The types that the resource lists before a delete, unless their hooks need the compiled crate.
fn listed_children<'a>(model: &'a Provider, name: &str) -> Vec<&'a str> {
    let types = model.cascades(name).map(|cascades| cascades.types());
    let can_run = |child: &&str| {
        let resource = model.resources.get(*child);
        *child != name && resource.is_some_and(|resource| !gen_declared::lacks_hooks(resource))
    };
    types.into_iter().flatten().filter(can_run).collect()
}

/// A provider refuses credentials that none of its requests would send.
pub(crate) fn without_unsent_credentials<'a>(cases: &'a Cases, model: &Provider) -> Cow<'a, Cases> {
    let resources = model.resources.values().flat_map(|one| {
        let all = &one.operations;
        let further = all.then.iter().map(|then| &then.call);
        all.steps()
            .into_iter()
            .flatten()
            .chain(&all.list)
            .chain(&one.find)
            .chain(further)
    });
    let mut requests = resources
        .chain(model.data_sources.values().map(|one| &one.read))
        .chain(model.actions.values().map(|one| &one.call))
        .chain(model.ephemeral.values().map(|one| &one.open));
    if model.authentication.is_empty() || requests.any(|one| !one.anonymous) {
        return Cow::Borrowed(cases);
    }
    let mut cases = cases.clone();
    for name in model
        .authentication
        .iter()
        .flat_map(|scheme| scheme.attributes())
    {
        cases.provider.remove(name);
    }
    Cow::Owned(cases)
}

fn in_parallel(
    resources: Vec<&String>,
    test: impl Fn(&str) -> Vec<(String, Report)> + Copy + Send,
    finished: impl Fn(&str),
) -> BTreeMap<String, Report> {
    let queue = Mutex::new(resources.into_iter());
    let next = || queue.lock().unwrap_or_else(PoisonError::into_inner).next();
    // More threads than cores, because a test also waits.
    let threads = 2 * std::thread::available_parallelism().map_or(1, usize::from);
    let (sender, outcomes) = mpsc::channel();
    std::thread::scope(|scope| {
        let mut workers = Vec::new();
        for sender in std::iter::repeat_n(sender, threads) {
            workers.push(scope.spawn(move || {
                while let Some(name) = next() {
                    let _ = sender.send((name, test(name)));
                }
            }));
        }
        let reports = outcomes
            .iter()
            .inspect(|(name, _)| finished(name))
            .flat_map(|(_, outcomes)| outcomes)
            .into_map();
        // Dropping a handle would detach its thread, which can crash in glibc if the thread ends at that moment.
        for worker in workers {
            if let Err(panic) = worker.join() {
                std::panic::resume_unwind(panic);
            }
        }
        reports
    })
}

/// Makes providers for the mock with a few types each, so that the cost of a test does not grow with the API.
pub(crate) struct Subsets<'a> {
    model: &'a Provider,
    settings: Provider,
}

impl<'a> Subsets<'a> {
    pub fn new(model: &'a Provider) -> Self {
        let mut settings = with_types(model.clone(), model, &[]);
        settings.objects.clear();
        settings.skipped.clear();
        // The mock issues no tokens, but serves a login.
        settings
            .extensions
            .schemes
            .retain(|_, scheme| scheme.login_body.is_some() || scheme.login.is_some());
        if let Some(connection) = &mut settings.connection {
            connection.rate_limit = None;
        }
        Self { model, settings }
    }

    /// The provider with those of `names` that are its types.
    pub fn with(&self, names: &[&str]) -> Provider {
        let mut subset = with_types(self.settings.clone(), self.model, names);
        let resources = subset.resources.values_mut();
        for wait in resources.flat_map(|one| &mut one.waiting.waits) {
            (wait.every, wait.delay) = (Some(POLL), None);
        }
        subset
    }
}

fn with_types(settings: Provider, model: &Provider, names: &[&str]) -> Provider {
    Provider {
        resources: select(&model.resources, names),
        data_sources: select(&model.data_sources, names),
        actions: select(&model.actions, names),
        ephemeral: select(&model.ephemeral, names),
        ..settings
    }
}

fn select<T: Clone>(all: &BTreeMap<String, T>, names: &[&str]) -> BTreeMap<String, T> {
    let wanted = names.iter().filter_map(|name| all.get_key_value(*name));
    wanted
        .map(|(name, one)| (name.clone(), one.clone()))
        .into_map::<BTreeMap<_, _>>()
}
