//! Chooses the unchanged arguments that a partial body repeats, for a server that resets what a body omits, or that needs
//! the whole object.
//!
//! ```text
//! first update  PATCH {"name": "b"}               the server empties `note`, and the private state records that
//! later ones    PATCH {"name": "c", "note": "x"}
//! ```
//!
//! Repeating a secret would undo its rotation, so one that has survived the first update stays out of the later ones.

use super::before;
use crate::declaration::{Attribute, Body, Resource};
use crate::exchange::Exchange;
use crate::resource::RestResource;
use crate::resource::state::settle::Written;
use crate::resource::write::Write;
use crate::value::{is_empty, is_zero, member};
use crate::wire;
use crate::wire::request::{Content, Decision, is_secret, kind};
use tfsdk::Value;

/// Whether to repeat the arguments that no read returns. That overwrites a password that someone has rotated, so it is
/// only for a server that would reset it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Unreturned {
    Include,
    Exclude,
}

/// The top-level arguments that have a value, and that an update can change.
pub(crate) fn arguments_with_values(
    declaration: &'static Resource,
    content: Content<'_>,
    unreturned: Unreturned,
) -> Vec<&'static str> {
    let identity = wire::identity(declaration);
    let arguments = declaration.attributes.iter().filter(|attribute| {
        let is_updatable =
            attribute.is_argument() && !attribute.replaces && !identity.contains(&attribute.name);
        let is_included = attribute.returned
            || unreturned == Unreturned::Include && !attribute.is_kept_by_omission();
        is_updatable && is_included && has_value(content, attribute)
    });
    arguments.map(|attribute| attribute.name).collect()
}

/// Whether the attribute is configured, or planned as something else than null, `""`, 0 and the like.
pub(crate) fn has_value(content: Content<'_>, attribute: &Attribute) -> bool {
    !member(content.config, attribute.name).is_null()
        || !is_zero(member(content.plan, attribute.name))
}

/// The unchanged arguments to repeat for a server that has reset omitted ones before. That conclusion may have been
/// wrong, so a configured value that someone else has changed is not overwritten. If the server does reset it, a repair
/// follows.
pub(crate) fn unchanged_arguments(write: Write<'_>) -> Vec<&'static str> {
    let content = write.decision.content();
    let before = before::before_writes(write.resource, write.exchange);
    let mut names = arguments_with_values(write.resource.declaration, content, Unreturned::Include);
    names.retain(|name| {
        let is_contested = before.has_drifted(name) && !member(content.config, name).is_null();
        let is_unchanged = member(content.plan, name) == member(content.prior, name);
        is_unchanged && !is_contested && !is_kept_if_omitted(write.resource, name)
    });
    names
}

/// After the first update that has reset what it omitted, records the attributes with secrets that no request had, and
/// that the object has both before and `after` it.
pub(crate) fn note_kept_secrets(written: Written<'_>, after: &Value) {
    let Some(before) = written.exchange.pre_read().baseline() else {
        return;
    };
    let ledger = written.exchange.ledger().clone();
    for attribute in written.resource.declaration.attributes {
        let has_secret = is_secret(attribute) || attribute.kind.has(is_secret);
        let was_sent = ledger.accepted().any(|entry| entry.has(attribute));
        let is_shown = |object: &Value| !is_empty(member(object, attribute.name));
        if has_secret && !was_sent && is_shown(&before.value) && is_shown(after) {
            let mut record = written.resource.private.get();
            record.kept_if_omitted.insert(attribute.name.to_owned());
        }
    }
}

/// Whether [`note_kept_secrets`] has recorded the top-level attribute, and the update is still a partial one.
pub(crate) fn is_kept_if_omitted(resource: &RestResource, name: &str) -> bool {
    let update = resource.declaration.binding.update.as_ref();
    update.map(kind) == Some(Body::Changed) && resource.private.get().kept_if_omitted.contains(name)
}

/// Makes `decision` send the unconfigured values that someone else has set since the plan, so that a server which
/// resets omitted values keeps them.
pub(crate) fn resend_changes_of_others(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    content: Content<'_>,
    decision: &mut Decision,
) {
    let changes = exchange.concurrent_changes().unconfigured().cloned();
    let Some(changes) = changes else {
        return;
    };
    let before = before::before_writes(resource, exchange);
    for name in changes.names() {
        let is_configured = !member(content.config, name).is_null();
        let is_planned_change = member(content.plan, name) != member(content.prior, name);
        let current = member(&before.state, name);
        if !is_configured && !is_planned_change && !current.is_null() {
            // The decision gets their value, and sends it although the plan does not change it.
            decision.undo_reset(name, current.clone());
            decision.doubt(name);
        }
    }
}
