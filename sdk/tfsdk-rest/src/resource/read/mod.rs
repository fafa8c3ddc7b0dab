//! Reads an object from the API: `refresh` implements the read RPC, and the `fetch` functions serve all other RPCs. An
//! object may need *further reads* after the main one, for attributes that have an endpoint of their own.
//!
//! | Question | Module |
//! | --- | --- |
//! | Can one shared list request replace the reads of a refresh? | `from_list` |

mod from_list;

use super::identity::{self, instances};
use super::state::settle;
use super::update::unconfirmed;
use super::{RestResource, absence, import, lookup, waiting};
use crate::convergence::{compare_read, compare_refresh, order, substitutes, without_write_only};
use crate::declaration::{Method, Resource};
use crate::exchange::{Exchange, Reply, check_types, further_reads, warn_of_misfits};
use crate::failure::Failure;
use crate::hooks::Known;
use crate::value::{at, nothing, projection};
use crate::wire::response::{self, Decoded, is_error_body};
use std::borrow::Cow;
use std::sync::Arc;
use tfsdk::Value;
use tfsdk::resource::{ReadRequest, ReadResponse};
use tfsdk::value::json::Json;

/// The most extra reads to detect shuffling. Two shuffled elements keep their order that often once in 65,536 times.
const SHUFFLE_READS: usize = 16;

#[derive(Debug)]
pub(crate) enum Lookup {
    Found(Decoded),
    /// The API returned a list without the object, or the object marked as deleted.
    Absent,
    /// The response was "not found", null or an empty list, which need not come from the API.
    NotFound,
    /// The response was a 403 that the mapping lists under `gone`.
    Denied(Failure),
}

/// The result of a refresh.
pub(crate) enum Existence {
    Read(Decoded),
    /// The read does not find the object, but the list has it.
    Listed,
    Gone,
}

impl Lookup {
    pub(crate) fn found(self) -> Option<Decoded> {
        match self {
            Self::Found(decoded) => Some(decoded),
            Self::Absent | Self::NotFound | Self::Denied(_) => None,
        }
    }
}

/// Reads the object and sets `response.state`, to `None` if it is gone. First resumes an interrupted wait.
pub(super) async fn refresh(
    resource: &RestResource,
    request: ReadRequest<'_>,
    response: &mut ReadResponse,
) -> Result<(), Failure> {
    let declaration = resource.declaration;
    instances::note_new_plan(resource, request.prior);
    if declaration.binding.read.is_none() {
        return Ok(());
    }
    let loaded = resource.private.get().clone();
    let known = Known::nothing().prior(request.prior);
    let exchange = resource.exchange(resource.client()?, request.context, known);
    let Some(resumed) =
        waiting::steps::resume_saved_wait(resource, &exchange, request.prior, response).await?
    else {
        response.state = None;
        return Ok(());
    };
    let prior = &resumed;
    let diagnostics = &mut response.diagnostics;
    let existence = match from_list::read_from_list(resource, &exchange, prior).await {
        Some(decoded) => Existence::Read(decoded),
        None => absence::fetch_unless_gone(resource, &exchange, prior, diagnostics).await?,
    };
    let mut decoded = match existence {
        Existence::Read(decoded)
            if !instances::is_successor(
                declaration,
                &exchange,
                prior,
                &decoded.value,
                diagnostics,
            ) =>
        {
            decoded
        }
        Existence::Listed => {
            response.state = Some(resumed);
            return Ok(());
        }
        Existence::Read(_) | Existence::Gone => {
            response.state = None;
            return Ok(());
        }
    };
    instances::note_found(resource, exchange.client, prior);
    check_types(&exchange, &decoded)?;
    warn_of_misfits(&exchange, &decoded, &mut response.diagnostics);
    identity::keep_identity(declaration, &mut decoded.value, prior);
    let confirmed = unconfirmed::confirmed_by(resource, &decoded.value);
    let stored = if loaded.is_being_imported() {
        import::listed::imported_part(resource, prior, decoded.value)
    } else {
        settle::managed_part(declaration, prior, decoded.value)
    };
    let attributes = declaration.attributes;
    let (mut state, mut moves) = compare_refresh(attributes, &resource.memory(), prior, &stored);
    let objects = [prior, &state, &stored];
    if finds_shuffled(resource, &exchange, prior, objects).await {
        (state, moves) = compare_refresh(attributes, &resource.memory(), prior, &stored);
    }
    let is_first = loaded.is_being_imported() || resource.has_predecessor && loaded.is_foreign();
    let has_drifted = !is_same_state(declaration, &state, request.prior);
    if !is_first && !has_drifted {
        resource.private.get().revert_to(loaded);
    }
    (resource.private.get().unconfirmed).retain(|address| !confirmed.contains(address));
    if let Some(memory) =
        substitutes::without_outdated(attributes, &resource.memory(), [prior, &stored])
    {
        resource.private.get().memory = memory.into();
    }
    if let Some(memory) = without_write_only(attributes, &resource.memory(), prior) {
        resource.private.get().memory = memory.into();
    }
    if has_drifted {
        moves.apply(Arc::make_mut(&mut resource.private.get().memory));
    }
    response.state = Some(state);
    Ok(())
}

/// Whether two states are equal apart from `timeouts`, which no response has.
pub(super) fn is_same_state(declaration: &'static Resource, one: &Value, other: &Value) -> bool {
    let mut names = declaration.attributes.iter().map(|one| one.name);
    names.all(|name| at(one, name) == at(other, name))
}

/// If `read`, the state for `stored`, has a list in another order than `state`, reads again to see whether the
/// order changes by itself. Returns whether the memory has learned that.
pub(super) async fn finds_shuffled(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    [state, read, stored]: [&Value; 3],
) -> bool {
    let declaration = resource.declaration;
    let attributes = declaration.attributes;
    let (mut read, mut has_learned) = (Cow::Borrowed(read), false);
    for _ in 0..SHUFFLE_READS {
        if !order::differs_by_order(attributes, &resource.memory(), [state, &read, stored]) {
            break;
        }
        let etag = resource.private.etag();
        let again = Box::pin(fetch(declaration, exchange, known)).await;
        resource.private.get().etag = etag;
        let Ok(Some(again)) = again else {
            break;
        };
        let again = settle::managed_part(declaration, state, again.value);
        has_learned |= order::learn_shuffled(
            attributes,
            Arc::make_mut(&mut resource.private.get().memory),
            [state, stored, &again],
        );
        read = Cow::Owned(compare_read(attributes, &resource.memory(), state, stored));
    }
    has_learned
}

/// Reads the object that `known` identifies; `None` if it is not found.
pub(super) async fn fetch(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<Option<Decoded>, Failure> {
    Ok(look_up(declaration, exchange, known).await?.found())
}

pub(super) async fn look_up(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<Lookup, Failure> {
    let reader = further_reads::reader(declaration, exchange);
    let exchange = reader.as_deref().unwrap_or(exchange);
    let mut lookup = main_read(declaration, exchange, known).await?;
    if let Lookup::Found(object) = &mut lookup
        && has_further_reads(declaration)
    {
        let completed = further_reads::complete(declaration, exchange, known, object);
        if Box::pin(completed).await? == further_reads::Outcome::Deleted {
            return Ok(Lookup::Absent);
        }
    }
    Ok(lookup)
}

/// Whether no single response has the whole object.
pub(super) fn has_further_reads(declaration: &'static Resource) -> bool {
    further_reads::of(declaration).next().is_some()
}

/// Like `fetch`, without the further reads, which may fail until the object is ready.
pub(super) async fn fetch_main(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<Option<Decoded>, Failure> {
    Ok(main_read(declaration, exchange, known).await?.found())
}

/// The object with at least the attribute at `address`. A further read that does not return that one may fail.
pub(super) async fn fetch_with(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
    address: &str,
) -> Result<Option<Decoded>, Failure> {
    let mut supplied = further_reads::of(declaration).flat_map(further_reads::supplied);
    if supplied.any(|name| address.split('.').next() == Some(name)) {
        return fetch(declaration, exchange, known).await;
    }
    if further_reads::affect_others(declaration, exchange)
        && let Ok(found) = Box::pin(fetch(declaration, exchange, known)).await
    {
        return Ok(found);
    }
    fetch_main(declaration, exchange, known).await
}

async fn main_read(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<Lookup, Failure> {
    let Some(read) = &declaration.binding.read else {
        return Ok(Lookup::Absent);
    };
    let confirming = (read.method != Method::Get).then(|| exchange.confirming());
    let exchange = confirming.as_deref().unwrap_or(exchange);
    if !read.among.is_empty() {
        return lookup::find::search(declaration, exchange, read, known, None).await;
    }
    let accepted = match exchange.call(read, known, None).await? {
        Reply::Gone(failure) if failure.is_forbidden() => return Ok(Lookup::Denied(failure)),
        Reply::Gone(_) => return Ok(Lookup::NotFound),
        reply => reply.accepted()?,
    };
    if let Some(soft_delete) = declaration.binding.soft_delete
        && let Some(json) = exchange.json(read, &accepted, declaration.attributes)?
        && response::unwrap(&json, read.unwraps)
            .is_some_and(|object| response::is_deleted(soft_delete, object))
    {
        return Ok(Lookup::Absent);
    }
    let json = || response::parse_quietly(&accepted.response.body);
    let not_found = || {
        let request = exchange.request(read, known, None)?;
        exchange.note_nothing_found(request, accepted.response.clone());
        Ok(Lookup::NotFound)
    };
    if response::may_lack_object(read)
        && let Some(json) = json()
        && response::lacks_object(read, accepted.response.status, &json)
    {
        let status = accepted.response.status;
        let is_mapped = read.gone.iter().any(|gone| gone.status == status);
        return match !is_mapped && response::has_nothing(read, &json) {
            true => not_found(),
            false => Ok(Lookup::Absent),
        };
    }
    let attributes = declaration.attributes;
    let supplied = || further_reads::of(declaration).flat_map(further_reads::supplied);
    let is_elsewhere = |name| supplied().any(|one| *one == name);
    let mut returned = attributes.iter().filter(|one| one.returned);
    if returned.all(|one| is_elsewhere(one.name)) {
        // The response has no attribute to decode, so it only shows that the object exists.
        return Ok(Lookup::Found(Decoded {
            value: nothing(attributes),
            misfits: Vec::new(),
            lacks: Vec::new(),
        }));
    }
    let object = exchange.object(read, &accepted);
    // If the whole object is one list, null may mean an empty list.
    let is_list = || projection::is_object(attributes, &Json::Array(Vec::new()));
    if object.is_err()
        && !is_list()
        && json().is_some_and(|json| response::has_nothing(read, &json))
    {
        return not_found();
    }
    match object? {
        // An error in a 2xx response would decode as an object without values, and be planned for replacement.
        Some(decoded) if is_error_body(attributes, &decoded, &accepted.response) => {
            Err(exchange.error_in_success(&accepted, "the object"))
        }
        Some(decoded) => Ok(Lookup::Found(decoded)),
        None => {
            let failure = Failure::new(format!(
                "{} returned an empty response instead of the object. If this persists, report \
                 it to the provider's maintainer.",
                accepted.call
            ));
            Err(exchange.without_object(read, &accepted.response, failure))
        }
    }
}
