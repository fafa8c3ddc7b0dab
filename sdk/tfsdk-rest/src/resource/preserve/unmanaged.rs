//! Preserves the properties that Terraform does not manage when a write replaces the whole object, as `PUT` does: reads
//! them first and sends them back. Warns of those that were lost anyway.

use super::{before, read_first};
use crate::client::edits::Recorded;
use crate::declaration::{Attribute, Body, Kind, Resource, Sent};
use crate::exchange::capture::Captured;
use crate::exchange::{Exchange, Retries, further_reads};
use crate::failure::Failure;
use crate::resource::concurrency::shared_object;
use crate::resource::members::{self, in_parent};
use crate::resource::ownership::shared_collections;
use crate::resource::side_effects::{hidden_losses, losses};
use crate::resource::update::shown;
use crate::resource::waiting::consistency;
use crate::resource::write::{self, Write};
use crate::resource::{RestResource, read, switches};
use crate::value::{at, decode_quietly, is_zero, pointer, untyped};
use crate::wire::request::kept::{self, Kept, Reason};
use crate::wire::request::{
    Decision, Effect, Masks, Phase, View, address, carries, is_form, is_json_object, kind,
};
use std::collections::BTreeSet;
use tfsdk::value::json::Json;
use tfsdk::{Diagnostics, Value};

/// What a read must show before a body is built from it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Awaited {
    /// A timestamp or revision that is not older than the state's.
    Revision,
    /// That, and each of the `members`.
    Members,
}

/// If `write` could erase unmanaged properties, reads and returns the object, and records what to send back.
pub(crate) async fn read_before_write(write: Write<'_>) -> Result<Option<Value>, Failure> {
    let resource = write.resource;
    let declaration = resource.declaration;
    let (exchange, operation, decision) = (write.exchange, write.operation, write.decision);
    let content = decision.content();
    let blanks_omitted = resource.memory().blanks_omitted() && exchange.is_main(operation);
    // Others may have members in an object, or in a document of which Terraform has a subset.
    let is_shared = |attribute: &&Attribute| {
        let json = || untyped::json(at(content.plan, attribute.name)).unwrap_or_default();
        let has_array = || json().to_string().contains('[');
        !attribute.kind.members().is_empty()
            || has_unoffered_parts(declaration, attribute)
            || kept::is_subset(attribute) && (View::of(operation) != View::Merge || has_array())
    };
    // A create has no prior state to find its changes by, so its echo is a full body.
    let is_first_echo = kind(operation) == Body::Echo && content.phase == Phase::Create;
    let is_full = kind(operation) == Body::Full || is_first_echo;
    let replaces_any = match is_full || blanks_omitted {
        true => (declaration.attributes.iter())
            .any(|attribute| carries(operation, attribute, content.phase)),
        false
            if exchange
                .transforms
                .is_some_and(|all| all.sees_unchanged(operation)) =>
        {
            write::in_body(declaration, operation).any(|attribute| is_shared(&attribute))
        }
        false => decision.replaced_by(operation).iter().any(is_shared),
    };
    // These read the object with each attempt.
    let is_read = declaration.binding.element.is_some()
        || content.phase == Phase::Update
            && !shared_collections::shared_in(declaration, operation, decision).is_empty();
    if blanks_omitted {
        exchange.pre_read().mark_blanks_omitted();
    }
    let is_part = |attribute: &Attribute| {
        let mut reads = further_reads::of(declaration);
        reads.any(|read| further_reads::supplied(read).contains(&attribute.name))
    };
    if read::has_further_reads(declaration) && is_json_object(operation) {
        let mut changes = Vec::from_iter(decision.changes());
        changes.retain(|attribute| {
            is_shared(attribute) && !members::has_members(declaration, attribute)
        });
        if changes.into_iter().any(is_part) {
            exchange.pre_read().require_parts();
        }
    }
    let is_converted_part = |attribute: &Attribute| {
        is_part(attribute)
            && exchange
                .transforms
                .is_some_and(|all| all.converts(attribute.name))
    };
    let mut replaced = decision.replaced_by(operation).into_iter();
    let repeats_converted = replaced.any(|attribute| {
        let has_items =
            attribute.kind.element().is_some() && !members::has_members(declaration, attribute);
        is_converted_part(attribute) && (has_items || decision.effect(attribute) == Effect::Keep)
    });
    // A full body needs the main read anyway, so one further read is all that its comparison costs.
    let has_one_part = further_reads::of(declaration).count() == 1;
    let is_repeated_part = |attribute: &Attribute| {
        is_part(attribute)
            && !members::has_members(declaration, attribute)
            && decision.effect(attribute) == Effect::Keep
    };
    let repeats_part = is_full
        && has_one_part
        && is_json_object(operation)
        && write::in_body(declaration, operation).any(is_repeated_part);
    if repeats_converted
        || repeats_part
        || blanks_omitted && write::in_body(declaration, operation).any(is_part)
    {
        exchange.pre_read().require_parts();
    }
    // A form has only what the document describes.
    let is_form =
        is_form(operation) && (declaration.attributes.iter()).any(Attribute::is_sent_back);
    let can_send_back = is_json_object(operation) || is_first_echo || is_form;
    if !replaces_any || !can_send_back || is_read {
        return Ok(None);
    }
    let found = Box::pin(read_fresh(write, Awaited::Members)).await?;
    Ok(found.map(|(current, captured)| {
        read_first::note_changes_of_others(write, &current);
        let json = shared_object::without_secrets_of_elements(write, captured.json);
        keep_unmanaged(resource, exchange, decision, &json);
        if is_form {
            exchange.pre_read().keep_only_computed();
        }
        current
    }))
}

/// Like `read_caught_up`, and again for as long as reads may lag if the object lacks what is `awaited`.
pub(crate) async fn read_fresh(
    write: Write<'_>,
    awaited: Awaited,
) -> Result<Option<(Value, Captured)>, Failure> {
    let declaration = write.resource.declaration;
    let mut retries = consistency::read_retries(declaration, write.exchange);
    loop {
        let found = read_caught_up(write).await?;
        let Some((current, _)) = &found else {
            return Ok(None);
        };
        if before::awaits_newer_read(declaration, write.exchange, current, &mut retries).await {
            continue;
        }
        let lacks_members =
            awaited == Awaited::Members && in_parent::lacks_elements(write, current);
        if !lacks_members || !retries.pause().await {
            return Ok(found);
        }
    }
}

/// Whether the property in which requests have `attribute` also holds values that are sent back.
fn has_unoffered_parts(declaration: &'static Resource, attribute: &Attribute) -> bool {
    let property = |one: &Attribute| {
        let place = pointer::in_request(one);
        place.split('/').nth(1).map(str::to_owned)
    };
    let mut all = declaration.attributes.iter();
    all.any(|other| other.is_sent_back() && property(other) == property(attribute))
}

/// Records which unmanaged properties of the object `json` to send back (`kept`), and which cannot be (`withheld`).
pub(crate) fn keep_unmanaged(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    decision: &Decision,
    json: &Json,
) {
    let declaration = resource.declaration;
    let content = decision.content();
    let (attributes, mut pre_read) = (declaration.attributes, exchange.pre_read());
    pre_read.renew();
    let mut writable = json.clone();
    for place in resource.options.read_only {
        pointer::remove_each(&mut writable, place);
    }
    for property in kept::of(attributes, content, &writable) {
        if !pre_read.is_withheld(&property) {
            match property.can_be_sent(attributes, content) {
                true => pre_read.keep([property]),
                false => pre_read.withhold([property]),
            }
        }
    }
    // A full body has the sets that the create takes as they are. Their own requests change them afterwards.
    let sets = attributes.iter().filter(|attribute| {
        attribute.sent == Sent::OnCreate
            && content.phase == Phase::Update
            && members::has_members(declaration, attribute)
            && !members::has_objects(declaration, attribute)
    });
    pre_read.keep(sets.filter_map(|set| Kept::as_read(set, json)));
    if content.phase == Phase::Update {
        pre_read.keep(switches::switched_to_send_back(resource, json));
    }
    // Objects keep their ids and all other properties, if the update takes them at all.
    for list in in_parent::lists_in_update(declaration) {
        let place = pointer::in_request(list.attribute);
        let elements = in_parent::list_to_send_back(resource, exchange, decision, &list, json);
        pre_read.keep(elements.map(|elements| Kept::new(place, elements, Reason::Elements)));
    }
}

/// The object and its JSON, with the further reads only if a request replaces what they return.
pub(crate) async fn read_whole(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<Option<(Value, Json)>, Failure> {
    let found = read_captured(resource, exchange, known, Vec::new()).await?;
    Ok(found.map(|(value, captured)| (value, captured.json)))
}

/// Like `read_whole`, for `write` to build on: the object has the edits of this run, also if the read lags.
pub(super) async fn read_caught_up(write: Write<'_>) -> Result<Option<(Value, Captured)>, Failure> {
    write.exchange.pre_read().mark_tried();
    let edits = shared_object::recent_edits(write);
    let found = read_captured(write.resource, write.exchange, write.arguments, edits);
    let found = found.await.map_err(unread)?;
    if let Some((value, captured)) = &found {
        write.exchange.note_read_before_write(value, captured);
    }
    Ok(found)
}

pub(crate) async fn read_captured(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    edits: Vec<Recorded>,
) -> Result<Option<(Value, Captured)>, Failure> {
    // Keep the ETag from the plan: this read may find a newer version than the state has.
    let planned = resource.private.etag();
    let has_parts = exchange.pre_read().needs_parts();
    let reader = exchange.capturing(edits, has_parts);
    let found = match has_parts {
        true => Box::pin(read::fetch(resource.declaration, &reader, known)).await,
        false => read::fetch_main(resource.declaration, &reader, known).await,
    };
    if planned.is_some() {
        resource.private.get().etag = planned;
    }
    Ok(found?.map(|found| (found.value, reader.into_captured())))
}

/// Reads the object's JSON until it shows the write. If the write changed nothing that reads return, a stale read
/// looks like a fresh one, so the last of a few reads is taken.
async fn read_written(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    decision: &Decision,
) -> Option<Json> {
    let mut retries = Retries::new(exchange, None);
    loop {
        let (stored, whole) = read_whole(resource, exchange, known).await.ok()??;
        if shown::shows_update(resource, decision, &stored) || !retries.pause().await {
            return Some(whole);
        }
    }
}

/// `json`, the object as just read, without its masks and hashes. Records it for `warn_of_erased` if it had any.
pub(crate) fn unmasked(exchange: &Exchange<'_>, masks: &Masks, json: &Json) -> Json {
    let stripped = masks.strip(json);
    if stripped != *json {
        exchange
            .omitted_secrets()
            .set_masked(masks.clone(), json.clone());
    }
    stripped
}

/// Warns of the values that the write could not send back, and that the object has lost or may have lost.
pub(crate) async fn warn_of_erased(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    decision: &Decision,
    diagnostics: &mut Diagnostics,
) {
    let declaration = resource.declaration;
    let content = decision.content();
    exchange.warn_of_starred(diagnostics);
    exchange.warn_of_rehashed(diagnostics);
    let mut erased = exchange.pre_read().take_withheld();
    let mut secrets = exchange.omitted_secrets().take_paths();
    let mut masked = exchange.omitted_secrets().take_masked();
    if masked.is_none() {
        masked = losses::masks_of_state(declaration, exchange, decision);
    }
    // The last response saves a read if it still has every mask.
    masked.take_if(|(masks, before)| {
        exchange
            .last_json()
            .is_some_and(|after| masks.erased(before, &after).is_empty())
    });
    let attributes = declaration.attributes;
    erased.retain(|property| !property.expands_changed(attributes, content));
    if (!erased.is_empty() || masked.is_some())
        && let Some(current) = Box::pin(read_written(resource, exchange, known, decision)).await
    {
        if let Some((masks, before)) = &masked {
            let unread = unread_own_secrets(declaration, exchange, masks, content.prior);
            let lost = masks.erased(before, &current).into_iter();
            secrets.extend(lost.filter(|path| !unread.contains(path)));
        }
        let now = kept::of(attributes, content, &current);
        erased.retain(|before| {
            if let Reason::Reference(key) = before.reason {
                let after = current.pointer(&before.pointer).unwrap_or(&Json::Null);
                return key.has_lost([&before.value, after], |pair| is_erased(pair, false));
            }
            let after = now.iter().find(|after| after.pointer == before.pointer);
            // The server computes a property that it rejects in requests.
            let is_derived = exchange.pre_read().was_rejected(&before.pointer) && after.is_some();
            let shown = current
                .pointer(&before.pointer)
                .filter(|shown| **shown == before.value);
            let after = after.map_or(shown.unwrap_or(&Json::Null), |after| &after.value);
            // An element with another key may be a new one, for which the server has chosen values of its own.
            let may_be_new = before.is_doubtful && !before.is_masked();
            !is_derived
                && is_erased(
                    [&before.value, after],
                    may_be_new || before.is_outdated(attributes, content),
                )
        });
    }
    let mut hidden = Box::pin(hidden_losses::hidden_losses(
        resource, exchange, known, decision,
    ))
    .await;
    hidden.retain(|path| {
        let mut named = erased
            .iter()
            .map(|property| &property.pointer)
            .chain(&secrets);
        named.all(|other| other.rsplit('/').next() != path.rsplit('/').next())
    });
    secrets.extend(hidden);
    if !secrets.is_empty() {
        forget_removed(declaration, decision, &mut secrets);
    }
    let mut names = Vec::from_iter(
        erased
            .iter()
            .map(|property| property.pointer[1..].to_owned()),
    );
    secrets.retain(|secret| !names.contains(secret));
    names.extend(secrets);
    let named = BTreeSet::from_iter(names.clone());
    let names = names.join("`, `");
    if !names.is_empty() {
        let failure = Failure::new(format!(
            "The request replaced the object, and the provider could not send back `{}`, which Terraform does not \
             manage. Check these values in the API, and set them again there.",
            exchange.shown_text(&names)
        ))
        .for_maintainer("describe them in an overlay, or name a partial `update` in the mapping.");
        diagnostics.warning(
            format!(
                "The API has reset values that are not configured: `{}`",
                exchange.shown_text(&names)
            ),
            failure.to_string(),
        );
    }
    Box::pin(losses::warn_of_losses(
        resource,
        exchange,
        known,
        decision,
        &named,
        diagnostics,
    ))
    .await;
}

/// The paths of the resource's own secrets that came from an earlier request of this run, not from the read. That
/// a later read lacks them too proves nothing.
fn unread_own_secrets(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    masks: &Masks,
    prior: &Value,
) -> Vec<String> {
    let objects = exchange
        .omitted_secrets()
        .take_caught_up()
        .unwrap_or_default();
    let [read, mut all] = objects.map(|json| masks.erased(&json, &masks.strip(&json)));
    all.retain(|path| {
        !read.contains(path) && !shared_collections::is_in_foreign_element(declaration, path, prior)
    });
    all
}

/// Takes the properties that the write removes, and their members, out of `names`.
fn forget_removed(
    declaration: &'static Resource,
    decision: &Decision,
    names: &mut BTreeSet<String>,
) {
    let content = decision.content();
    let is_foreign =
        |path: &str| shared_collections::is_in_foreign_element(declaration, path, content.prior);
    decision.walk(&mut |attribute, chain, step| {
        // The version of a write-only value that is no longer configured stays in the state.
        let mut versions = declaration.binding.versions.iter();
        let was_sent = versions.any(|(secret, version)| {
            *secret == address(chain) && !at(content.prior, version).is_null()
        });
        let is_dropped = was_sent && at(content.config, &address(chain)).is_null();
        if is_dropped || step.effect(attribute) == Effect::Remove {
            let place = pointer::of_attribute(attribute);
            let members = attribute.kind.members().iter().filter(|_| attribute.inline);
            for place in members.map(pointer::of_attribute).chain([place]) {
                let name = place.rsplit('/').next().unwrap_or_default();
                names.retain(|path| is_foreign(path) || path.split('/').all(|one| one != name));
            }
        }
        true
    });
}

/// Explains a failure of the read before a write.
pub(crate) fn unread(failure: Failure) -> Failure {
    failure.and("The provider must read the object before updating it. Nothing was changed.")
}

/// Whether the write has reset a property. Counters, times, ETags and derived values change with every write.
pub(crate) fn is_erased([before, after]: [&Json; 2], is_derived: bool) -> bool {
    let is_unset = |json| is_zero(&decode_quietly(&Kind::Dynamic, json));
    match (before, after) {
        (Json::Null, _) => false,
        (before, after) if before == after => false,
        (before, after) if is_unset(after) => !is_unset(before),
        (Json::Number(before), Json::Number(after)) => after < before,
        (Json::String(before), _) => !is_derived && !before.contains(char::is_numeric),
        (Json::Object(_), _) => false,
        _ => !is_derived,
    }
}
