//! Writes a resource that is one element of a list or map in a parent object, such as a rule of a firewall: reads the
//! parent, changes the element, and writes the parent back. Other elements and unmanaged properties are preserved.
//!
//! | Question | Module |
//! | --- | --- |
//! | What has the write done to the rest of the parent, and to the other elements? | `neighbours` |

pub(crate) mod neighbours;

use super::{Write, current, echo};
use crate::client::observe::Adaptation;
use crate::convergence::unplanned::has_another_id;
use crate::declaration::{Element, Equality, Kind, Method, Operation};
use crate::exchange::{Accepted, Exchange, Refusal, Reply};
use crate::failure::Failure;
use crate::resource::concurrency::shared_object;
use crate::resource::lookup::find;
use crate::resource::ownership::shared_collections;
use crate::resource::preserve::read_first;
use crate::resource::state::settle;
use crate::resource::waiting::consistency;
use crate::resource::{identity, write};
use crate::value::changes::value_changed;
use crate::value::{decode_quietly, entries, look_up, pointer};
use crate::wire::edit::{Edit, Matcher};
use crate::wire::request::{
    Content, Masks, Phase, Request, argument, is_merge_patch, unseen_secrets,
};
use crate::wire::response::{parent_omits_collection, parse_quietly, unwrap};
use neighbours::{Omitted, ParentWrite};
use std::sync::Arc;
use tfsdk::Value;
use tfsdk::value::json::Json;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Intent {
    /// Create or update it.
    Put,
    /// Remove it.
    Remove,
}

/// Reads the parent, applies `intent` and writes the parent back. Starts over once if it has changed meanwhile.
async fn write_element(
    write: Write<'_>,
    element: &Element,
    intent: Intent,
) -> Result<Reply, Failure> {
    let resource = write.resource;
    let declaration = resource.declaration;
    let (exchange, operation) = (write.exchange, write.operation);
    let Some(read) = &declaration.binding.read else {
        return Err(Failure::new(
            "The resource has no operation to read its parent object. This is a bug in the \
             provider; report it to the provider's maintainer.",
        ));
    };
    let _turn = shared_object::take_turn(resource, exchange, write.arguments).await?;
    let mut pauses = consistency::read_retries(declaration, exchange);
    let (mut has_retried, mut omitted) = (false, Omitted::default());
    loop {
        let accepted = match exchange.call(read, write.arguments, None).await? {
            gone @ Reply::Gone(_) if intent == Intent::Remove => return Ok(gone),
            reply => parent_read(reply)?,
        };
        let mut shown = parent_in(write, (read, element), &accepted)?;
        let was_stale = exchange.catch_up(&shared_object::recent_edits(write), &mut shown);
        let masks = masks_of_parent(write, &shown, (read, element))?;
        let mut parent = masks.strip(&shown);
        // A key such as `*` is no mask.
        let at = pointer::of(element.at);
        if let Some(keys) = entries::bare_key(read).and(shown.pointer(&at)) {
            parent.insert(&at, keys.clone());
        }
        let before = parent.clone();
        let place = (read, element, &accepted);
        if let Some(gone) = change_element(write, place, &shown, &mut parent, intent)? {
            return Ok(Reply::Gone(gone));
        }
        let others = other_properties(&parent, &at);
        let mut body = parent.clone();
        if is_merge_patch(operation) {
            entries::mark_removed(&mut body, &before);
        }
        let has_others = elements_of(&body, element).count() > usize::from(intent == Intent::Put);
        if let Json::Object(properties) = &mut body {
            properties.retain(|name, _| !omitted.contains(name));
        }
        let of_siblings = shared_object::unseen_secrets_of_siblings(resource, &body);
        let note_erased = |after: Option<&Json>| {
            // Without the parent in the response, any secret that was left out may be gone.
            let mut erased = masks.erased(&shown, after.unwrap_or(&masks.strip(&shown)));
            if has_others && !(is_merge_patch(operation) && read.entries.is_some()) {
                let attributes = declaration.attributes;
                erased.extend(unseen_secrets(attributes, &shown, element.at));
            }
            if let Some(after) = after {
                let mut paths = masks.overwritten(&shown, after);
                paths.extend(masks_sent_back(write, (read, element), [&before, after]));
                paths.retain(|path| {
                    shared_collections::is_in_foreign_element(declaration, path, write.arguments)
                });
                erased.extend(paths);
            }
            erased.extend(of_siblings);
            exchange.omitted_secrets().add_paths(erased);
        };
        let mut request = exchange.request_for_parent(operation, write.arguments, &body)?;
        request.require_version(accepted.response.header("etag"));
        match exchange.send(&request).await? {
            Reply::Refused(failure, Refusal::Conflict | Refusal::Stale) => {
                // A read that lags has the old ETag too.
                let awaits_read = was_stale && pauses.pause().await;
                if !awaits_read && std::mem::replace(&mut has_retried, true) {
                    return Err(failure.and(&format!(
                        "The provider tried twice to update the parent object {}, and another client changed it \
                         each time.",
                        accepted.call.trim_start_matches("GET ")
                    )));
                }
                exchange.adapt(Adaptation::NewVersion);
            }
            Reply::Refused(failure, Refusal::Other)
                if operation.method == Method::Patch && failure.is_invalid_request() =>
            {
                let Some(adaptation) = omitted.follow(failure.rejection(), others) else {
                    return Ok(Reply::Refused(failure, Refusal::Other));
                };
                has_retried = false;
                exchange.adapt(adaptation);
            }
            Reply::Accepted(accepted) => {
                let json = parse_quietly(&accepted.response.body).unwrap_or_default();
                let after = json.pointer(&pointer::of(element.parent));
                let after = after.filter(|one| one.pointer(&at).is_some());
                note_erased(after);
                record_element(write, (read, element), [&shown, &before, &parent], after);
                let written = ParentWrite {
                    read,
                    element,
                    before: &before,
                    intended: &parent,
                    omitted: &omitted,
                    was_stale,
                };
                Box::pin(neighbours::compare_parent(write, &written, after)).await;
                return Ok(Reply::Accepted(accepted));
            }
            reply @ Reply::Refused(_, Refusal::Fault) => {
                note_erased(None);
                return Ok(reply);
            }
            reply => return Ok(reply),
        }
    }
}

/// The parent object in the response to its read.
fn parent_in(
    write: Write<'_>,
    (read, element): (&'static Operation, &Element),
    accepted: &Accepted,
) -> Result<Json, Failure> {
    let json = (write.exchange).json(read, accepted, write.resource.declaration.attributes)?;
    let is_notice =
        |json: &Json| unwrap(json, read.unwraps).is_none() && !parent_omits_collection(read, json);
    if json.as_ref().is_some_and(is_notice) {
        let failure = write
            .exchange
            .error_in_success(accepted, "the parent object");
        return Err(failure.and("Nothing was changed."));
    }
    let parent = json.and_then(|mut json| {
        let found = json.pointer_mut(&pointer::of(element.parent))?;
        Some(std::mem::take(found))
    });
    parent
        .filter(|one| one.as_object().is_some())
        .ok_or_else(|| {
            Failure::new(format!(
                "{} returned no parent object to update. Nothing was changed. Report this to \
             the provider's maintainer.",
                accepted.call
            ))
        })
}

/// Records the accepted change of the element. The parent was `shown`, then `stripped` of its masks, and `sent` with the
/// change. If it was `returned`, that has what the server has added to the element.
fn record_element(
    write: Write<'_>,
    (read, element): (&'static Operation, &Element),
    [shown, stripped, sent]: [&Json; 3],
    returned: Option<&Json>,
) {
    let Some(object) =
        shared_object::shared_object(write.resource, write.exchange, write.arguments)
    else {
        return;
    };
    let at = pointer::of(element.at);
    if read.entries.is_some() && entries::bare_key(read).is_none() {
        let empty = Json::object();
        let map = |parent| Json::pointer(parent, &at).filter(|one| !one.is_null());
        let [before, after] = [stripped, sent].map(|parent| map(parent).unwrap_or(&empty));
        return (write.exchange).record_edits(&object, Edit::between(&at, before, after));
    }
    let (attributes, known) = (
        write.resource.declaration.attributes,
        write.arguments.clone(),
    );
    let is_own: Matcher = Arc::new(move |json| {
        let keyed = entries::bare_key(read).map(|place| entries::element(json.clone(), place));
        let wanted = find::criteria(attributes, read, &known).unwrap_or_default();
        !wanted.is_empty()
            && wanted
                .iter()
                .all(|one| one.is_in(keyed.as_ref().unwrap_or(json)))
    });
    let own = |parent: &Json| {
        elements_of(parent, element)
            .find(|one| is_own(one))
            .cloned()
    };
    let before = own(shown).unwrap_or_default();
    let returned = returned.and_then(own).filter(|one| *one != before);
    let edit = Edit {
        pointer: at,
        after: own(sent)
            .map(|sent| returned.unwrap_or(sent))
            .unwrap_or_default(),
        before,
        element: Some(is_own),
    };
    write.exchange.record_edits(&object, vec![edit]);
}

/// What the read `parent` masks, judged by this resource's own element. Hides the secrets that it shows.
fn masks_of_parent(
    write: Write<'_>,
    parent: &Json,
    (read, element): (&'static Operation, &Element),
) -> Result<Masks, Failure> {
    let attributes = write.resource.declaration.attributes;
    let wanted = find::criteria(attributes, read, write.arguments)?;
    let mut stored = Value::Null;
    for one in elements_of(parent, element) {
        write
            .exchange
            .mask_secrets_of(&decode_quietly(&Kind::Object(attributes), one));
        let one = &as_read(write.exchange, one);
        let decoded = decode_quietly(&Kind::Object(attributes), one);
        write.exchange.mask_secrets_of(&decoded);
        if wanted.iter().all(|wanted| wanted.is_in(one)) {
            stored = decoded;
        }
    }
    if !stored.is_null() {
        read_first::note_changes_of_others(write, &stored);
    }
    Ok(Masks::of(attributes, write.decision.content(), &stored))
}

/// If the secret of a new element reads back as something else, those that were `sent` for its siblings were no values
/// either, whatever they look like. Returns their paths.
fn masks_sent_back(
    write: Write<'_>,
    (read, element): (&'static Operation, &Element),
    [sent, returned]: [&Json; 2],
) -> Vec<String> {
    if write.decision.phase != Phase::Create || write.exchange.transforms.is_some() {
        return Vec::new();
    }
    let attributes = write.resource.declaration.attributes;
    let keys = find::criteria(attributes, read, write.arguments).unwrap_or_default();
    let is_own = |json: &&Json| !keys.is_empty() && keys.iter().all(|key| key.is_in(json));
    let Some(own) = elements_of(returned, element).find(is_own) else {
        return Vec::new();
    };
    let written = Content::unchanged(write.decision.content().config);
    let masks = Masks::of(
        attributes,
        written,
        &decode_quietly(&Kind::Object(attributes), own),
    );
    masks.erased(sent, &masks.strip(sent))
}

/// Applies `intent` to the element in `parent`, which is `shown` without its masks.
/// Returns `Ok(Some(failure))` if the element is missing.
fn change_element(
    write: Write<'_>,
    (read, element, accepted): (&'static Operation, &Element, &Accepted),
    shown: &Json,
    parent: &mut Json,
    intent: Intent,
) -> Result<Option<Failure>, Failure> {
    let declaration = write.resource.declaration;
    let (exchange, arguments) = (write.exchange, write.arguments);
    let decision = write.decision;
    let attributes = declaration.attributes;
    let at = pointer::of(element.at);
    let map = read.entries.filter(|_| entries::bare_key(read).is_none());
    if parent.pointer(&at).is_none_or(Json::is_null) {
        let map = map.map(|_| Json::object());
        parent.insert(&at, map.unwrap_or(Json::Array(Vec::new())));
    }
    let wanted = find::criteria(attributes, read, arguments)?;
    let which = find::describe_criteria(exchange, &wanted);
    let call = &accepted.call;
    let is_new = decision.phase == Phase::Create;
    let gone = || {
        Failure::new(format!("{call} returned no element with {which}."))
            .or_advise("Plan and apply again to recreate it.")
    };
    let intended = |current: Option<&Json>| match intent {
        _ if is_new && current.is_some() => Err(Failure::new(format!(
            "An element with {which} already exists in the response to {call}. Import it \
             instead of creating it."
        ))),
        Intent::Put => {
            if let Some(current) = current {
                // A secret that someone has rotated is stripped like a mask, but the comparison needs it.
                let is_own = |json: &&Json| {
                    read.entries.is_none()
                        && wanted.iter().all(|key| key.is_in(&as_read(exchange, json)))
                };
                let whole = elements_of(shown, element).find(is_own);
                exchange.note_json_before_write(whole.unwrap_or(current))?;
            }
            exchange
                .element_to_send(write.operation, &echo::decision_for_echo(write), current)
                .map(Some)
        }
        Intent::Remove if current.is_some_and(|json| is_another_element(write, json)) => {
            Err(Failure::new(format!(
                "Someone else has replaced the element with {which} since the plan: {call} returned it with another \
             ID and other values. Nothing was changed. Plan again to see that element."
            )))
        }
        Intent::Remove => Ok(None),
    };
    match (parent.pointer_mut(&at), read.entries, read.among) {
        (Some(Json::Array(keys)), Some(place), _) if map.is_none() => {
            let is_wanted = |key: &Json| {
                let element = as_read(exchange, &entries::element(key.clone(), place));
                wanted.iter().all(|one| one.is_in(&element))
            };
            match (keys.iter().find(|key| is_wanted(key)), intent) {
                (current, _) if is_new => {
                    let added = intended(current)?.unwrap_or_default();
                    keys.extend(added.pointer(&pointer::of(place)).cloned());
                }
                (None, _) => return Ok(Some(gone())),
                (Some(_), Intent::Remove) => keys.retain(|key| !is_wanted(key)),
                (Some(_), Intent::Put) => {}
            }
        }
        (Some(Json::Array(elements)), None, _) => {
            let is_wanted = |json: &Json| {
                let element = as_read(exchange, json);
                wanted.iter().all(|wanted| wanted.is_in(&element))
            };
            let mut indexes = (0..elements.len()).filter(|index| is_wanted(&elements[*index]));
            match (indexes.next(), indexes.next()) {
                (None, _) if is_new => elements.extend(intended(None)?),
                (None, _) => return Ok(Some(gone())),
                (Some(index), None) => {
                    let element = intended(Some(&elements[index]))?;
                    elements.splice(index..=index, element);
                }
                (Some(_), Some(_)) => {
                    return Err(Failure::new(format!(
                        "{call} returned several elements with {which}, so the provider \
                         cannot identify the one to change. Nothing was changed. Remove the \
                         duplicates in the API."
                    )));
                }
            }
        }
        (Some(Json::Object(members)), Some(place), [(property, name)]) => {
            let found = members.iter().find(|(key, value)| {
                let keyed = entries::element(key.as_str().into(), property);
                !value.is_null() && wanted.iter().all(|wanted| wanted.is_in(&keyed))
            });
            let (key, current) = match (found, look_up(arguments, name).and_then(argument)) {
                (Some((key, value)), _) => {
                    (key.clone(), Some(entries::element(value.clone(), place)))
                }
                (None, Some(key)) if is_new => (key, None),
                (None, _) => return Ok(Some(gone())),
            };
            let mut element = intended(current.as_ref())?;
            // A merge patch keeps a removed value that no read shows, unless it has null there.
            let update = declaration.binding.update.as_ref();
            if let (Some(now), Intent::Put) = (&mut element, intent)
                && !is_new
                && update.is_some_and(is_merge_patch)
            {
                let unchanged = Content::unchanged(decision.content().prior);
                let before = exchange.element_body(&write::decision(declaration, unchanged))?;
                entries::mark_removed(now, &before);
            }
            match element.and_then(|one| one.pointer(&pointer::of(place)).cloned()) {
                Some(value) => members.insert(key, value),
                None => members.shift_remove(&key),
            };
        }
        _ => {
            return Err(Failure::new(format!(
                "The response to {call} has no {} at `{}`. Nothing was changed. Report this \
                 to the provider's maintainer.",
                map.map_or("list", |_| "map"),
                element.at
            )));
        }
    }
    Ok(None)
}

/// Whether `json` has only its key in common with the state. The write of a sibling may renew an id alone.
fn is_another_element(write: Write<'_>, json: &Json) -> bool {
    let resource = write.resource;
    let (attributes, state) = (
        resource.declaration.attributes,
        write.decision.content().prior,
    );
    let mut stored = decode_quietly(&Kind::Object(attributes), &as_read(write.exchange, json));
    identity::keep_identity(resource.declaration, &mut stored, state);
    let current = settle::refreshed(resource, state, stored);
    has_another_id(attributes, &[], [state, &current])
        && value_changed(&Kind::Object(attributes), Equality::Exact, &current, state)
}

/// Sends the request or, for an element, applies `intent` to its parent.
pub(crate) async fn send_as(write: Write<'_>, intent: Intent) -> Result<Reply, Failure> {
    match write.resource.declaration.binding.element {
        None => current::send_onto(write, None).await,
        Some(element) => write_element(write, element, intent).await,
    }
}

/// An element as a refresh sees it, with its key in Terraform's form. One of others may not fit the expressions.
fn as_read(exchange: &Exchange<'_>, element: &Json) -> Json {
    let converted = exchange.after_hooks(element).ok().flatten();
    converted.unwrap_or_else(|| element.clone())
}

/// The response to the read of a parent that is to be written.
fn parent_read(reply: Reply) -> Result<Accepted, Failure> {
    match reply {
        Reply::Gone(failure) => Err(failure.advise(
            "The parent object does not exist. Nothing was changed. Create it first, or correct the arguments that \
             refer to it.",
        )),
        reply => reply.accepted().map_err(|failure| {
            failure.and("The provider must read the parent object before updating it. Nothing was changed.")
        }),
    }
}

/// The top-level properties of `parent` that do not lead to the pointer `at`.
fn other_properties(parent: &Json, at: &str) -> Vec<String> {
    let own = pointer::unescape(at.split('/').nth(1).unwrap_or_default());
    let names = parent.as_object().into_iter().flat_map(|all| all.keys());
    names
        .filter(|name| !at.is_empty() && **name != own)
        .cloned()
        .collect()
}

fn elements_of<'a>(parent: &'a Json, element: &Element) -> impl Iterator<Item = &'a Json> {
    let all = parent.pointer(&pointer::of(element.at));
    let entries = all.and_then(Json::as_object).into_iter().flatten();
    (entries.map(|(_, one)| one)).chain(all.and_then(Json::as_array).unwrap_or_default())
}

impl Request {
    /// Sets the parent's ETag `version` as `If-Match`, unless that is weak (RFC 9110, 13.1.1).
    fn require_version(&mut self, version: Option<String>) {
        self.headers
            .retain(|(name, _)| *name != http::header::IF_MATCH);
        let strong = version.filter(|version| version.starts_with('"'));
        if let Some(value) = strong.and_then(|tag| http::HeaderValue::from_str(&tag).ok()) {
            self.headers.push((http::header::IF_MATCH, value));
        }
    }
}
