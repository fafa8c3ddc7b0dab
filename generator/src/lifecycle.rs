//! Runs the lifecycle tests of a model without compiling it.

use crate::model::{Provider, Resource};
use crate::{declared, view};
use openapi_mock::Document;
use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError, mpsc};
use std::time::Duration;
use tfsdk_acceptance::{Cases, Outcome, Target};

/// The pause between two polls, in milliseconds.
const POLL: u64 = 10;

/// Runs all `cases`, several at a time, each within `limit`. Calls `finished` with each type name.
/// A resource that passes is tested again for each attribute down to `attribute_depth`, as `type_name.path`.
pub fn run(
    mut model: Provider,
    cases: &Cases,
    document: &Document,
    limit: Duration,
    attribute_depth: usize,
    finished: impl Fn(&str),
) -> BTreeMap<String, Outcome> {
    let mut resources = std::mem::take(&mut model.resources);
    resources.retain(|name, _| cases.resources.contains_key(name));
    // The provider's hook does not run here, so nothing declares its arguments.
    let mut cases = cases.clone();
    let arguments = &model.extensions.arguments;
    cases
        .provider
        .retain(|name, _| !arguments.contains_key(name));
    let cases = &cases;
    let base = only_settings(model);
    let queue = Mutex::new(resources.into_iter());
    let next = || queue.lock().unwrap_or_else(PoisonError::into_inner).next();
    let test = |name: &str, resource: Resource| {
        if !resource.hooks.is_empty() {
            let skipped =
                Some("its hooks need the compiled crate: run `cargo test` there".to_owned());
            let outcome = Outcome {
                skipped,
                ..Outcome::default()
            };
            return vec![(name.to_owned(), outcome)];
        }
        let more = view::attribute_cases(&resource, &cases.resources[name], attribute_depth);
        // With one resource, the cost of a test does not grow with the API.
        let resources = [(name.to_owned(), without_pauses(resource))].into();
        let provider = declared::provider(&Provider {
            resources,
            ..base.clone()
        });
        let run = |cases: &Cases| {
            tfsdk_acceptance::run(cases, name, document, Target::Declaration(provider), limit)
        };
        let outcome = run(cases);
        let passed = outcome.skipped.is_none() && outcome.failure().is_none();
        let more = more.into_iter().filter(|_| passed).map(|(path, case)| {
            let cases = Cases {
                provider: cases.provider.clone(),
                resources: [(name.to_owned(), case)].into(),
            };
            (format!("{name}.{path}"), run(&cases))
        });
        more.chain([(name.to_owned(), outcome)]).collect()
    };
    // More threads than cores, because a test also waits.
    let threads = 2 * std::thread::available_parallelism().map_or(1, usize::from);
    let (sender, outcomes) = mpsc::channel();
    std::thread::scope(|scope| {
        for sender in std::iter::repeat_n(sender, threads) {
            scope.spawn(move || {
                while let Some((name, resource)) = next() {
                    let outcomes = test(&name, resource);
                    let _ = sender.send((name, outcomes));
                }
            });
        }
        outcomes
            .iter()
            .inspect(|(name, _)| finished(name))
            .flat_map(|(_, outcomes)| outcomes)
            .collect()
    })
}

fn only_settings(mut model: Provider) -> Provider {
    model.data_sources.clear();
    model.actions.clear();
    model.ephemeral.clear();
    model.objects.clear();
    model.skipped.clear();
    if let Some(connection) = &mut model.connection {
        connection.rate_limit = None;
    }
    model
}

fn without_pauses(mut resource: Resource) -> Resource {
    for wait in &mut resource.waiting.waits {
        (wait.every, wait.delay) = (Some(POLL), None);
    }
    resource
}
