//! Prints a resource's waits, timeouts and lock as builder calls of its `Binding`, such as
//! `.waits(&[status("state").done(&["READY"])])`.

use super::expression::{Expression, atom, call, reference, slice, string, tuple};
use crate::model::{LifeStep, Sign, Wait, Waiting};

pub fn with_waiting(mut chain: Expression, waiting: &Waiting) -> Expression {
    if !waiting.waits.is_empty() {
        let waits = waiting.waits.iter().map(wait).collect();
        chain = chain.method("waits", [slice(waits)]);
    }
    if waiting.ignores_status {
        chain = chain.method("ignoring_status", []);
    }
    if !waiting.timeouts.is_empty() {
        let limits = waiting.timeouts.iter();
        let limits = limits.map(|(of, seconds)| tuple([step(*of), digits(*seconds)]));
        chain = chain.method("timeouts", [slice(limits.collect())]);
    }
    if let Some(consistency) = &waiting.consistency {
        let mut expected = call("Consistency::read_retry", [digits(consistency.read_retry)]);
        if consistency.alike != 1 {
            expected = expected.method("alike", [digits(consistency.alike.into())]);
        }
        chain = chain.method("consistency", [reference(expected)]);
    }
    if !waiting.lock.is_empty() {
        chain = chain.method("lock", [string(&waiting.lock)]);
    }
    chain
}

pub fn wait(wait: &Wait) -> Expression {
    use LifeStep::{Create, Delete, Update};
    let (mut chain, usual): (_, &[LifeStep]) = match &wait.sign {
        Sign::Attribute(name) => (call("status", [string(name)]), &[Create, Update]),
        Sign::Gone => (call("until_gone", []), &[Delete]),
        Sign::Header(name) => {
            let chain = call("operation_in_header", [string(name)]);
            (chain, &[Create, Update, Delete])
        }
        Sign::Answer(place) => {
            let chain = call("operation_in_answer", [string(place)]);
            (chain, &[Create, Update, Delete])
        }
        Sign::Path(path) => (
            call("operation_at", [string(path)]),
            &[Create, Update, Delete],
        ),
    };
    if wait.after != usual {
        let steps = wait.after.iter().map(|of| step(*of)).collect();
        chain = chain.method("after", [slice(steps)]);
    }
    for (method, place) in [("field", &wait.field), ("message", &wait.message)] {
        if !place.is_empty() {
            chain = chain.method(method, [string(place)]);
        }
    }
    for (method, states) in [("done", &wait.done), ("fail", &wait.fail)] {
        if !states.is_empty() {
            let states = states.iter().map(|state| string(state)).collect();
            chain = chain.method(method, [slice(states)]);
        }
    }
    if !wait.outcome.is_empty() {
        let success = wait.success.iter().map(|value| string(value)).collect();
        chain = chain.method("outcome", [string(&wait.outcome), slice(success)]);
    }
    for (method, place) in [("error", &wait.error), ("result", &wait.result)] {
        if !place.is_empty() {
            chain = chain.method(method, [string(place)]);
        }
    }
    for (method, milliseconds) in [("every", wait.every), ("delay", wait.delay)] {
        if let Some(milliseconds) = milliseconds {
            chain = chain.method(method, [digits(milliseconds)]);
        }
    }
    chain
}

/// Digits in groups, as clippy asks for.
pub fn digits(number: u64) -> Expression {
    let text = number.to_string();
    let mut grouped = String::new();
    for (position, digit) in text.chars().enumerate() {
        if position > 0 && text.len() > 4 && (text.len() - position).is_multiple_of(3) {
            grouped.push('_');
        }
        grouped.push(digit);
    }
    atom(grouped)
}

fn step(step: LifeStep) -> Expression {
    atom(format!("Step::{step:?}"))
}
