//! What is known of an object just before the writes of one RPC. All conclusions about who has changed a value rest on it.

use crate::declaration::{Attribute, Equality, Resource};
use crate::exchange::{Exchange, Retries, further_reads};
use crate::resource::RestResource;
use crate::resource::state::settle;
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
    /// The top-level arguments that were as in the prior state, by that read or by the condition of the update.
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
    let is_guarded = exchange.concurrent_changes().is_guarded();
    let (stored, read) = merged_reads(declaration, exchange, &prior);
    let state = settle::refreshed(resource, &prior, stored.clone());
    let is_intact = |argument: &&Attribute| match read.contains(argument.name) {
        true => has_same_content(argument, [&state, &prior]),
        false => is_guarded && !is_from_further_read(declaration, argument),
    };
    let intact = readable_arguments(declaration).filter(is_intact);
    Before {
        intact: intact.map(|argument| argument.name).collect(),
        stored: settle::managed_part(declaration, &prior, stored),
        state,
        read,
    }
}

/// Whether the timestamp or revision of `read` shows that it is older than the state that was planned with.
pub(super) fn predates_state(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    read: &Value,
) -> bool {
    let prior = exchange.concurrent_changes().prior().clone();
    has_earlier_stamp(declaration.attributes, [read, &prior])
}

/// Pauses if `read`, from which a body is to be built, predates the state. Returns whether to read again.
pub(crate) async fn awaits_newer_read(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    read: &Value,
    retries: &mut Retries<'_>,
) -> bool {
    if !predates_state(declaration, exchange, read) {
        return false;
    }
    let has_paused = retries.pause().await;
    if !has_paused {
        exchange.concurrent_changes().mark_outdated();
    }
    has_paused
}

/// The object from the reads before the writes, and the arguments that they had.
pub(crate) fn merged_reads(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    prior: &Value,
) -> (Value, BTreeSet<&'static str>) {
    let (mut stored, mut names) = (prior.clone(), BTreeSet::new());
    if let Some(baseline) = exchange.pre_read().baseline() {
        let is_read = |argument: &&Attribute| {
            baseline.has_parts || !is_from_further_read(declaration, argument)
        };
        names.extend(
            readable_arguments(declaration)
                .filter(is_read)
                .map(|argument| argument.name),
        );
        stored.clone_from(&baseline.value);
    }
    for (name, value) in exchange.concurrent_changes().late_reads() {
        if names.insert(*name) {
            put(&mut stored, name, value.clone());
        }
    }
    (stored, names)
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

/// Another order alone does not show a change of others, since some servers shuffle a list in each response.
fn has_same_content(argument: &Attribute, objects: [&Value; 2]) -> bool {
    let [left, right] = objects.map(|object| member(object, argument.name));
    !changed(argument, left, right)
        || !value_changed(&argument.kind, Equality::Unordered, left, right)
}

fn has_earlier_stamp(attributes: &[Attribute], objects: [&Value; 2]) -> bool {
    attributes.iter().any(|attribute| {
        let values = objects.map(|object| member(object, attribute.name));
        // Any other nested object may describe another thing than before.
        if matches!(attribute.name, "meta" | "metadata") {
            return has_earlier_stamp(attribute.kind.members(), values);
        }
        !attribute.is_argument() && stamp::changes_with_writes(attribute.name) && is_earlier(values)
    })
}

fn is_earlier(stamps: [&Value; 2]) -> bool {
    let times = stamps.map(|value| value.as_str().and_then(time::loose_moment));
    match (stamps, times) {
        ([Value::Number(read), Value::Number(known)], _) => read < known,
        // Some responses lack the fractions of a second.
        (_, [Some(read), Some(known)]) => known
            .duration_since(read)
            .is_ok_and(|age| age >= Duration::from_secs(1)),
        _ => false,
    }
}
