//! Finds out whether a write stored an argument's test value, from the reads before and after it.
//!
//! | Sent for `colour` | Before | After | Trace |
//! | --- | --- | --- | --- |
//! | `xqza` | `{}` | `{"shade": "xqza"}` | `At(shade)`, stored |
//! | `xqza` | `{}` | `{"colour": "#7f"}` | `Altered(colour)`, stored |
//! | `xqza` | `{"colour": "red"}` | `{"colour": "red"}` | `Ignored` |
//! | `xqza` | `{}` | `{}` | `Absent` |

use crate::body;
use crate::fix::derive::Facts;
use crate::table::trace::{Trace, select};
use crate::table::{Argument, Write};

/// Where the read after an update has the test value; `None` if no update was accepted.
pub fn in_update<'a>(facts: &Facts<'a>, path: &str, argument: &'a Argument) -> Option<Trace> {
    argument.trace(&facts.tracer(path, &argument.value))
}

/// Where the read after a create has the test value; `None` if no create with it was accepted.
pub fn in_create<'a>(facts: &Facts<'a>, path: &str, argument: &'a Argument) -> Option<Trace> {
    // The first object already has a unique name, so that needs no create of its own.
    if facts.test_plan.name.as_deref() == Some(path) {
        return facts.trace_in_first_read(path);
    }
    let trace = facts
        .tracer(path, &argument.value)
        .in_create(argument.create.as_ref()?)?;
    match &trace {
        Trace::Altered(keys) if is_generated(facts, argument, keys) => Some(Trace::Ignored),
        _ => Some(trace),
    }
}

/// Whether the value at `keys` is one that the server generates for every object, and not an altered test value.
fn is_generated(facts: &Facts, argument: &Argument, keys: &[String]) -> bool {
    if let Some((first, second)) = facts.table.twin_reads()
        && select(first, keys) != select(second, keys)
    {
        return true;
    }
    let Some((without_it, with_it)) = argument.create.as_ref().and_then(Write::reads) else {
        return false;
    };
    let has_lost_token =
        facts.has_token(&argument.value) && !facts.has_token(&select(with_it, keys));
    has_lost_token && !body::is_empty(&select(without_it, keys))
}

pub fn is_stored_by_update<'a>(facts: &Facts<'a>, path: &str, argument: &'a Argument) -> bool {
    in_update(facts, path, argument).is_some_and(|trace| trace.is_stored())
}

pub fn is_stored_by_create<'a>(facts: &Facts<'a>, path: &str, argument: &'a Argument) -> bool {
    in_create(facts, path, argument).is_some_and(|trace| trace.is_stored())
}

/// Whether a create stored the test value, and an update was accepted without storing it.
pub fn is_ignored_by_update<'a>(facts: &Facts<'a>, path: &str, argument: &'a Argument) -> bool {
    matches!(in_create(facts, path, argument), Some(Trace::At(_)))
        && in_update(facts, path, argument).is_some_and(|trace| !trace.is_stored())
}

/// Whether the model's own update has stored some argument.
pub fn updates_anything(facts: &Facts) -> bool {
    facts.table.arguments.iter().any(|(path, argument)| {
        let used_own_update = argument.call.is_none();
        used_own_update && is_stored_by_update(facts, path, argument)
    })
}

/// Whether the first and the second object, which were created alike, have different values for the attribute.
pub fn differs_between_objects(facts: &Facts, path: &str) -> bool {
    let reads = facts.table.twin_reads();
    reads.is_some_and(|(first, second)| facts.value_in(first, path) != facts.value_in(second, path))
}
