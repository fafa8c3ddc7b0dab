//! Sums up the reads before the writes of one RPC as a [`Before`]: which arguments were read, and which were still as
//! in the prior state. Repairs and warnings use it to tell the server's changes from someone else's.
//!
//! | Argument | Prior state | Read | In `read` | In `intact` |
//! | --- | --- | --- | --- | --- |
//! | `size` | 1 | 1 | Yes | Yes |
//! | `note` | `"a"` | `"b"` | Yes | No: it has drifted |
//! | `owner`, of a further read that was not sent | `"ann"` | | No | No: nothing is known |
//!
//! A read with an earlier `updated_at` or `revision` than the prior state has lagged, and *predates* it.

use crate::declaration::{Attribute, Equality, Resource};
use crate::exchange::{Exchange, Retries, further_reads};
use crate::failure::{Failure, Observation, Stop};
use crate::resource::RestResource;
use crate::resource::state::settle;
use crate::resource::wrappers::default_values::IgnoredEntries;
use crate::value::changes::value_changed;
use crate::value::{changed, member, put, time};
use crate::wire;
use std::collections::BTreeSet;
use std::time::Duration;
use tfsdk::Value;
use tfsdk_conventions::stamp;

pub(crate) struct Before {
    /// Terraform's part of the object, as the server returned it.
    pub stored: Value,
    /// The state that a refresh would have given.
    pub state: Value,
    /// The top-level arguments that a read has shown. The objects above say nothing of any other.
    pub read: BTreeSet<&'static str>,
    /// The top-level arguments that were as in the prior state.
    pub intact: BTreeSet<&'static str>,
}

impl Before {
    /// Whether someone else has changed the argument since the plan, unless the read has lagged.
    pub(crate) fn has_drifted(&self, name: &str) -> bool {
        self.read.contains(name) && !self.intact.contains(name)
    }
}

pub(crate) fn before_writes(resource: &RestResource, exchange: &Exchange<'_>) -> Before {
    let declaration = resource.declaration;
    let prior = exchange.concurrent_changes().prior().clone();
    let MergedReads {
        object,
        arguments: read,
    } = merged_reads(declaration, exchange, &prior);
    let mut state = settle::refreshed(resource, &prior, object.clone());
    if let Some([_, plan]) = exchange.concurrent_changes().planned() {
        IgnoredEntries::of(resource, plan, &prior).copy(&prior, &mut state);
    }
    let intact = readable_arguments(declaration).filter(|argument| {
        read.contains(argument.name) && has_same_content(argument, &state, &prior)
    });
    Before {
        intact: intact.map(|argument| argument.name).collect(),
        stored: settle::managed_part(resource, &prior, object),
        state,
        read,
    }
}

/// Whether the argument is the same apart from its order. Some servers shuffle a list in each response.
fn has_same_content(argument: &Attribute, state: &Value, prior: &Value) -> bool {
    let (new, old) = (member(state, argument.name), member(prior, argument.name));
    !changed(argument, new, old) || !value_changed(&argument.kind, Equality::Unordered, new, old)
}

/// The baseline (the read before the first write), plus the collections under `members` that were read only later, just
/// before their own requests.
pub(crate) struct MergedReads {
    /// It starts from the prior state if there is no baseline.
    pub object: Value,
    /// The top-level arguments that these reads had.
    pub arguments: BTreeSet<&'static str>,
}

pub(crate) fn merged_reads(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    prior: &Value,
) -> MergedReads {
    let (mut object, mut arguments) = (prior.clone(), BTreeSet::new());
    if let Some(baseline) = exchange.pre_read().baseline() {
        // `has_parts` says whether the baseline included the further reads.
        let read = readable_arguments(declaration)
            .filter(|argument| baseline.has_parts || !is_from_further_read(declaration, argument));
        arguments.extend(read.map(|argument| argument.name));
        object.clone_from(&baseline.value);
    }
    for (name, value) in exchange.concurrent_changes().late_reads() {
        // The baseline is earlier, so it takes precedence.
        if arguments.insert(*name) {
            put(&mut object, name, value.clone());
        }
    }
    MergedReads { object, arguments }
}

/// The top-level arguments that reads return, apart from the identity.
pub(crate) fn readable_arguments(
    declaration: &'static Resource,
) -> impl Iterator<Item = &'static Attribute> {
    let identity = wire::identity(declaration);
    declaration.attributes.iter().filter(move |attribute| {
        attribute.is_argument()
            && attribute.returned
            && !attribute.write_only
            && !identity.contains(&attribute.name)
    })
}

pub(crate) fn is_from_further_read(declaration: &'static Resource, attribute: &Attribute) -> bool {
    further_reads::of(declaration)
        .any(|read| further_reads::supplied(read).contains(&attribute.name))
}

/// Pauses if `read`, on which a write is to rely, predates the state. Returns whether to read again, and fails once the
/// retries are used up.
pub(crate) async fn awaits_newer_read(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    read: &Value,
    retries: &mut Retries<'_>,
) -> Result<bool, Failure> {
    if !predates_state(declaration, exchange, read) {
        return Ok(false);
    }
    match retries.pause().await {
        true => Ok(true),
        false => Err(lagging(
            declaration,
            "an older revision of the object than the state has",
        )),
    }
}

/// The error for a write that was not sent, because each read has `returned` something outdated.
pub(crate) fn lagging(declaration: &Resource, returned: &str) -> Failure {
    Failure::new(format!(
        "The update was not sent, because the API kept returning {returned}."
    ))
    .or_advise("Plan and apply again later.")
    .suggest(declaration.type_name, Some(Observation::NewObjectNotFound))
    .stopping(Stop::StaleRead)
}

pub(super) fn predates_state(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    read: &Value,
) -> bool {
    let prior = exchange.concurrent_changes().prior().clone();
    has_earlier_stamp(declaration.attributes, read, &prior)
}

/// Whether a computed attribute that changes with each write, such as `updated_at` or `revision`, is earlier in `read`.
pub(crate) fn has_earlier_stamp(attributes: &[Attribute], read: &Value, prior: &Value) -> bool {
    attributes.iter().any(|attribute| {
        let (read, prior) = (member(read, attribute.name), member(prior, attribute.name));
        // Only these nested objects describe the object itself. Another, such as `owner`, may have a timestamp of its
        // own.
        if matches!(attribute.name, "meta" | "metadata") {
            return has_earlier_stamp(attribute.kind.members(), read, prior);
        }
        !attribute.is_argument()
            && stamp::changes_with_writes(attribute.name)
            && is_earlier(read, prior)
    })
}

/// Compares two revisions, or two timestamps.
fn is_earlier(read: &Value, prior: &Value) -> bool {
    if let (Value::Number(read), Value::Number(prior)) = (read, prior) {
        return read < prior;
    }
    let moment = |stamp: &Value| stamp.as_str().and_then(time::loose_moment);
    let (Some(read), Some(prior)) = (moment(read), moment(prior)) else {
        return false;
    };
    // Some responses lack the fractions of a second.
    prior
        .duration_since(read)
        .is_ok_and(|age| age >= Duration::from_secs(1))
}
