//! Runs the lifecycle tests of a model without compiling it.

use crate::declared;
use crate::model::{Provider, Resource};
use openapi_mock::Document;
use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError, mpsc};
use std::time::Duration;
use tfsdk_acceptance::{Cases, Outcome, Target};

/// The pause between two polls, in milliseconds.
const POLL: u64 = 10;

/// Runs all `cases`, several at a time, each within `limit`. Calls `finished` with each type name.
pub fn run(
    mut model: Provider,
    cases: &Cases,
    document: &Document,
    limit: Duration,
    finished: impl Fn(&str),
) -> BTreeMap<String, Outcome> {
    let mut resources = std::mem::take(&mut model.resources);
    resources.retain(|name, _| cases.resources.contains_key(name));
    let base = only_settings(model);
    let queue = Mutex::new(resources.into_iter());
    let next = || queue.lock().unwrap_or_else(PoisonError::into_inner).next();
    let test = |name: &str, resource: Resource| {
        if !resource.hooks.is_empty() {
            let skipped =
                Some("its hooks need the compiled crate: run `cargo test` there".to_owned());
            return Outcome {
                skipped,
                ..Outcome::default()
            };
        }
        // With one resource, the cost of a test does not grow with the API.
        let resources = [(name.to_owned(), without_pauses(resource))].into();
        let provider = declared::provider(&Provider {
            resources,
            ..base.clone()
        });
        tfsdk_acceptance::run(cases, name, document, Target::Declaration(provider), limit)
    };
    // More threads than cores, because a test also waits.
    let threads = 2 * std::thread::available_parallelism().map_or(1, usize::from);
    let (sender, outcomes) = mpsc::channel();
    std::thread::scope(|scope| {
        for sender in std::iter::repeat_n(sender, threads) {
            scope.spawn(move || {
                while let Some((name, resource)) = next() {
                    let outcome = test(&name, resource);
                    let _ = sender.send((name, outcome));
                }
            });
        }
        outcomes
            .iter()
            .inspect(|(name, _)| finished(name))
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
