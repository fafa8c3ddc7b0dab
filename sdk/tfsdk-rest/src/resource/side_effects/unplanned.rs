//! Warns of each argument that the writes have changed although the plan showed no change. It sends no write.

use crate::client::observe::Adaptation;
use crate::convergence::unplanned::{self, Converted, Sides, Unplanned};
use crate::convergence::{observations, unconfigured};
use crate::declaration::Resource;
use crate::exchange::Exchange;
use crate::exchange::ledger::Entry;
use crate::failure::Failure;
use crate::resource::members::{self, adoption};
use crate::resource::preserve::before;
use crate::resource::state::settle::{self, Observed, Written};
use crate::resource::{RestResource, read};
use crate::value::{member, places, projection};
use crate::wire::request::{Content, Phase, View};
use crate::wire::response;
use std::collections::BTreeSet;
use tfsdk::value::json::Json;
use tfsdk::{Diagnostics, Value};

/// Leaves out the addresses that other warnings have `named`, or will name as differences from the plan.
pub(crate) fn warn_of_unplanned(
    written: Written<'_>,
    observed: &Observed,
    mut named: BTreeSet<String>,
    diagnostics: &mut Diagnostics,
) {
    let declaration = written.resource.declaration;
    let differences = observed
        .compared
        .differences
        .iter()
        .chain(&observed.compared.similar);
    named
        .extend(differences.map(|difference| observations::address(declaration, &difference.path)));
    let mut changes = hidden_by_conversions(declaration, written.exchange).unwrap_or_default();
    if written.content.phase == Phase::Create {
        let (attributes, config) = (declaration.attributes, written.content.config);
        changes.retain(|address, _| {
            let configured = places::values(&places::chain(attributes, address), config);
            configured.into_iter().all(Value::is_null)
        });
    }
    changes.extend(unplanned_changes(written, &observed.stored));
    for (address, values) in changes {
        if !named.iter().any(|other| is_within(&address, other)) {
            warn(written.exchange, &address, values, diagnostics);
        }
    }
    warn_of_unchecked(written, diagnostics);
    warn_of_unread(declaration, written.exchange, diagnostics);
    written.exchange.concurrent_changes().mark_reported();
}

/// For an update that ends without a read: names the changes of others for which its requests had the planned values.
pub(crate) fn warn_of_overwritten(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    content: Content<'_>,
    diagnostics: &mut Diagnostics,
) {
    let (before, ledger) = (
        before::before_writes(resource, exchange),
        exchange.ledger().clone(),
    );
    let replacing = ledger
        .entries()
        .iter()
        .filter(|entry| View::of(entry.operation) != View::Merge);
    let mut sent = BTreeSet::from_iter(replacing.flat_map(Entry::names));
    sent.extend(ledger.edited_collections());
    let mut arguments = Vec::from_iter(before::readable_arguments(resource.declaration));
    arguments.retain(|argument| before.has_drifted(argument.name) && sent.contains(argument.name));
    let mut expected = content.plan.clone();
    if let Some(theirs) = exchange.concurrent_changes().unconfigured() {
        theirs.put_into(&mut expected);
    }
    let sides = Sides {
        plan: content.plan,
        prior: content.prior,
        refreshed: &before.state,
        before: &before.state,
        after: &expected,
    };
    for address in
        unplanned::find(resource.declaration.attributes, &arguments, content, sides).keys()
    {
        diagnostics.warning(
            format!("The update may have overwritten `{address}`"),
            format!(
                "The read before the update showed that `{address}` had changed since the plan, and no read shows \
                 what the update has left of that change. Check the value in the API."
            ),
        );
    }
}

/// After a failed update, reads the object for the changes that a conversion would hide from every later plan.
pub(crate) async fn warn_of_rounded(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    diagnostics: &mut Diagnostics,
) {
    let has_baseline = exchange.pre_read().baseline().is_some();
    let is_reported = exchange.concurrent_changes().is_reported();
    if exchange.transforms.is_none() || !has_baseline || is_reported {
        return;
    }
    // The state does not get this read, so it must not get its ETag.
    let etag = resource.private.etag();
    let is_read = matches!(
        read::fetch_main(resource.declaration, exchange, known).await,
        Ok(Some(_))
    );
    resource.private.get().etag = etag;
    if is_read {
        for (address, values) in
            hidden_by_conversions(resource.declaration, exchange).unwrap_or_default()
        {
            warn(exchange, &address, values, diagnostics);
        }
    }
}

fn unplanned_changes(written: Written<'_>, after: &Value) -> Unplanned {
    let declaration = written.resource.declaration;
    let (before, content) = (
        before::before_writes(written.resource, written.exchange),
        written.content,
    );
    let mut arguments = Vec::from_iter(before::readable_arguments(declaration));
    arguments.retain(|argument| before.read.contains(argument.name));
    let sides = Sides {
        plan: content.plan,
        prior: content.prior,
        refreshed: &before.state,
        before: &before.stored,
        after,
    };
    let attributes = declaration.attributes;
    let is_adoption = written.exchange.concurrent_changes().is_adoption();
    let mut changes = Unplanned::new();
    if is_adoption || content.phase == Phase::Create && adoption::always_exists(declaration) {
        changes = unconfigured::find(
            attributes,
            &arguments,
            [content.plan, &before.stored, after],
        );
    }
    // The prior state of an adoption lacks the members that it updates.
    arguments.retain(|argument| !is_adoption || !members::has_members(declaration, argument));
    changes.extend(unplanned::find(attributes, &arguments, content, sides));
    changes
}

/// After a failed update, names the unconfigured values that the last response shows as changed. A refresh would take
/// them into the state without a diff.
pub(crate) fn warn_of_reset_before_failure(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    content: Content<'_>,
    diagnostics: &mut Diagnostics,
) {
    let declaration = resource.declaration;
    let is_reported = exchange.concurrent_changes().is_reported();
    let (Some(json), false) = (exchange.last_json(), is_reported) else {
        return;
    };
    let (attributes, before) = (
        declaration.attributes,
        before::before_writes(resource, exchange),
    );
    let mut arguments = Vec::from_iter(before::readable_arguments(declaration));
    arguments.retain(|argument| {
        let is_shown = !before::is_from_further_read(declaration, argument)
            && projection::read(argument, &json).is_some();
        is_shown && member(content.plan, argument.name) == member(content.prior, argument.name)
    });
    let after = settle::managed_part(
        declaration,
        content.prior,
        response::decode(attributes, &json, "").value,
    );
    for (address, values) in unconfigured::find(
        attributes,
        &arguments,
        [content.config, &before.stored, &after],
    ) {
        warn(exchange, &address, values, diagnostics);
    }
}

/// Names the arguments that a destroy has changed beside those that it has given the values `wanted`.
pub(crate) fn warn_of_reset_on_destroy(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    [wanted, before, after]: [&Value; 3],
    diagnostics: &mut Diagnostics,
) {
    let mut arguments = Vec::from_iter(before::readable_arguments(declaration));
    arguments.retain(|argument| wanted.attribute(argument.name).is_none());
    let mut changes = hidden_by_conversions(declaration, exchange).unwrap_or_default();
    changes.retain(|address, _| {
        arguments
            .iter()
            .any(|argument| is_within(address, argument.name))
    });
    changes.extend(unconfigured::find(
        declaration.attributes,
        &arguments,
        [wanted, before, after],
    ));
    for (address, values) in changes {
        warn(exchange, &address, values, diagnostics);
    }
}

pub(super) fn hidden_by_conversions(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
) -> Option<Unplanned> {
    let before = exchange.pre_read().baseline()?;
    let after = exchange.last_captured()?;
    let received = exchange.pre_read().as_received();
    let compare = |old: &Json, new: &Json| {
        let reads = [(old, &before.captured.json), (new, &after.json)];
        unplanned::find_raw(
            declaration.attributes,
            reads.map(|(raw, json)| Converted { raw, json }),
        )
    };
    let (old, new) = (before.raw(), after.original.as_ref()?);
    let mut changes = compare(old, new);
    if let [Some(old), received] = &received {
        changes.extend(compare(old, received.as_ref().unwrap_or(new)));
    }
    Some(changes)
}

fn warn_of_unread(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    diagnostics: &mut Diagnostics,
) {
    if exchange.concurrent_changes().is_unread() {
        diagnostics.warning(
            format!("{} could not be read before it was written", declaration.type_name),
            "The read before the write failed, so the request may have erased values that the plan did not show. \
             Check the object in the API.",
        );
    }
}

/// No comparison shows what such an update has reverted, because the reads before and after it agree.
pub(crate) fn warn_of_outdated_read(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    diagnostics: &mut Diagnostics,
) {
    let has_written = exchange.ledger().has_written();
    let is_outdated = exchange.concurrent_changes().is_outdated();
    if has_written && is_outdated {
        let failure = Failure::new(
            "Before the update, the API kept returning an older revision of the object than the state has. The \
             request was built from that revision, so it may have reverted recent changes to values that \
             Terraform does not manage. Check the object in the API.",
        )
        .for_maintainer("give reads more time with `consistency.read_retry` in the mapping.");
        diagnostics.warning(
            format!(
                "{} was updated from an outdated read",
                declaration.type_name
            ),
            failure.to_string(),
        );
    }
}

/// Names the unchanged arguments that an adaptation has added to a body, if the read before it has failed.
fn warn_of_unchecked(written: Written<'_>, diagnostics: &mut Diagnostics) {
    let (exchange, content) = (written.exchange, written.content);
    let has_baseline = exchange.pre_read().baseline().is_some();
    if has_baseline || exchange.concurrent_changes().is_guarded() {
        return;
    }
    let mut names = BTreeSet::new();
    for entry in exchange.ledger().accepted() {
        if entry.adaptations.has(Adaptation::RepeatUnchanged) {
            names.extend(entry.names());
        }
    }
    names.retain(|name| member(content.plan, name) == member(content.prior, name));
    if !names.is_empty() {
        let names = Vec::from_iter(names).join("`, `");
        diagnostics.warning(
            format!("The update sent `{names}` again"),
            format!(
                "The plan did not change `{names}`, but the API has once reset what an update omitted. The object \
                 could not be read first, so if someone else has changed such a value since the plan, set it again."
            ),
        );
    }
}

fn is_within(address: &str, outer: &str) -> bool {
    address
        .strip_prefix(outer)
        .is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}

/// The summary has the address, because Terraform folds warnings with equal summaries.
pub(super) fn warn(
    exchange: &Exchange<'_>,
    address: &str,
    values: Option<[Value; 2]>,
    diagnostics: &mut Diagnostics,
) {
    let reads = match &values {
        Some(values) => {
            let [before, after] = exchange.shown_pair(values.each_ref());
            format!("{before} before the write and {after} after it")
        }
        None => "another value after the write than before it".to_owned(),
    };
    diagnostics.warning(
        format!("`{address}` has changed although the plan did not show it"),
        format!(
            "For `{address}`, the API returned {reads}. If the earlier value was right, configure it."
        ),
    );
}
