//! Converts a resource's waits, timeouts, read retries and lock key to the runtime's declaration.

use super::{leak, text, texts};
use gen_model::model;
use std::time::Duration;
use tfsdk_rest::declaration as declared;

pub(crate) fn waiting(binding: declared::Binding, waiting: &model::Waiting) -> declared::Binding {
    let waits: Vec<_> = waiting.waits.iter().map(wait).collect();
    let timeouts: Vec<_> = waiting
        .timeouts
        .iter()
        .map(|(of, limit)| (step(*of), *limit))
        .collect();
    let consistency = waiting.consistency.map(|expected| -> &'static _ {
        let retry = declared::Consistency::read_retry(expected.read_retry);
        leak(retry.alike(expected.alike))
    });
    declared::Binding {
        waits: leak(waits),
        ignores_status: waiting.ignores_status,
        timeouts: leak(timeouts),
        consistency,
        lock: text(&waiting.lock),
        ..binding
    }
}

pub(crate) fn wait(wait: &model::Wait) -> declared::Wait {
    let built = match &wait.sign {
        model::Sign::Attribute(name) => declared::status(text(name)),
        model::Sign::Gone => declared::until_gone(),
        model::Sign::Header(name) => declared::operation_in_header(text(name)),
        model::Sign::Answer(place) => declared::operation_in_answer(text(place)),
        model::Sign::Path(path) => declared::operation_at(text(path)),
    };
    let steps: Vec<_> = wait.after.iter().map(|of| step(*of)).collect();
    declared::Wait {
        after: leak(steps),
        field: text(&wait.field),
        done: texts(&wait.done),
        fail: texts(&wait.fail),
        outcome: text(&wait.outcome),
        success: texts(&wait.success),
        message: text(&wait.message),
        error: text(&wait.error),
        result: text(&wait.result),
        every: wait.every.map(Duration::from_millis),
        delay: Duration::from_millis(wait.delay.unwrap_or_default()),
        ..built
    }
}

fn step(step: model::LifeStep) -> declared::Step {
    same_variant!(step, LifeStep => Step: Create Read Update Delete)
}
