//! Repeats a write that the API refuses because it does not see an object yet which this run has just created.

use super::consistency;
use crate::declaration::{Presence, Resource};
use crate::exchange::{Exchange, Refusal, Reply, Retries};
use crate::failure::Rejection;
use crate::value::{at, member};
use crate::wire;
use crate::wire::request::{Decision, Phase, argument};
use std::time::Duration;
use tfsdk::Value;
use tfsdk_conventions::id;

/// How long a write is repeated for a new parent or another new object: three pauses, or as the mapping allows.
pub(crate) fn patience_for_new(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
) -> Duration {
    let mapped = declaration.binding.consistency.map(|own| own.read_retry);
    mapped
        .unwrap_or_default()
        .max(exchange.client.first_pause() * 7)
}

/// The object's key, ids and names, and what the server has assigned in the shape of a URL, a URN or an address.
pub(crate) fn referable_values(
    declaration: &'static Resource,
    state: &Value,
) -> impl Iterator<Item = String> {
    let others = declaration.attributes.iter().filter(|one| {
        let is_locator = || {
            member(state, one.name)
                .as_str()
                .is_some_and(|text| text.contains([':', '/', '@']))
        };
        !one.sensitive
            && (id::KEYS.contains(&one.name)
                || id::is_name(one.name)
                || one.presence == Presence::Computed && is_locator())
    });
    let names = others
        .map(|one| one.name)
        .chain(wire::identity(declaration).pop());
    names.filter_map(|name| argument(at(state, name)))
}

/// Pauses and returns true if the write is to be sent again. The first such refusal starts the `retries`.
pub(crate) async fn awaits_reference<'a>(
    declaration: &'static Resource,
    exchange: &'a Exchange<'a>,
    decision: &Decision,
    (reply, rejection): (&Reply, &Rejection),
    retries: &mut Option<Retries<'a>>,
) -> bool {
    let content = decision.content();
    let says_absent = match reply {
        // With `patience`, the request has been repeated already.
        Reply::Gone(_) if content.phase == Phase::Create && exchange.patience().is_none() => true,
        Reply::Refused(failure, Refusal::Other | Refusal::Conflict) if !failure.is_transient() => {
            rejection.reports_absence()
        }
        _ => return false,
    };
    let is_missed = |key: &str| {
        let is_named = |word| rejection.mentions(word);
        let is_unknown = is_named(key) && (is_named("unknown") || is_named("invalid"));
        (says_absent || is_unknown)
            && exchange
                .client
                .recent
                .has_key_within(key, consistency::lag(declaration, exchange))
    };
    let changes = Vec::from_iter(decision.changes());
    let is_due = retries.is_some() && says_absent
        || changes
            .iter()
            .any(|attribute| has_scalar(member(content.plan, attribute.name), &is_missed));
    let start = || Retries::new(exchange, Some(patience_for_new(declaration, exchange)));
    is_due && !exchange.is_doubtful() && retries.get_or_insert_with(start).pause().await
}

fn has_scalar(value: &Value, fits: &dyn Fn(&str) -> bool) -> bool {
    match value.undynamic() {
        Value::Object(all) | Value::Map(all) => all.values().any(|one| has_scalar(one, fits)),
        Value::List(all) | Value::Set(all) => all.iter().any(|one| has_scalar(one, fits)),
        // JSON text, such as a policy, has the value in quotes.
        scalar => argument(scalar).is_some_and(|text| text.split('"').any(fits)),
    }
}
