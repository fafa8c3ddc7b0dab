//! Decides, in a refresh or a destroy, whether an object is really gone. Proxies, wrong base paths and lagging replicas
//! return 404 too, so the API's list, the parent object and the paths above serve as further evidence.
//!
//! | Question | Module |
//! | --- | --- |
//! | Does a 403 mean a deleted object, or a loss of access? | `denial` |
//! | Is the object's parent gone? | `parent` |
//! | Did the 404 come from the API, or from a proxy? | `proxy` |
//! | How do the missing objects of one refresh share one read of their list? | `shared_walk` |

mod denial;
mod parent;
mod proxy;
mod shared_walk;

use super::identity::{self, evidence};
use super::lookup::in_list::{self, Listed};
use super::lookup::occupant;
use super::read::{self, Existence, Lookup};
use super::waiting::consistency;
use super::write::Write;
use super::{RestResource, import};
use crate::declaration::Resource;
use crate::exchange::{Accepted, Exchange, Retries, gone_with};
use crate::failure::{Failure, Observation};
use crate::wire::request::Request;
use crate::wire::response::{
    Decoded, Response, deletion_mark, parse_quietly, reports_error, with_own_statuses,
};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::digest::{SHA256, digest};
use shared_walk::SharedWalk;
use tfsdk::value::json::Json;
use tfsdk::{Diagnostics, Value};
use tfsdk_conventions::suggestion;

/// Saves in the private state that the object exists at the configured endpoint.
pub(super) fn remember_endpoint(resource: &RestResource) {
    if let Some(digest) = endpoint_digest(resource) {
        resource.private.get().endpoint = Some(digest);
    }
}

/// A digest of the base URL. The URL itself is not stored, because its path may hold a secret.
fn endpoint_digest(resource: &RestResource) -> Option<String> {
    let binding = resource.declaration.binding;
    let operation = binding.read.as_ref().or(binding.delete.as_ref())?;
    let url = resource.client().ok()?.base_url(operation)?;
    let digest = digest(&SHA256, url.as_bytes());
    Some(URL_SAFE_NO_PAD.encode(&digest.as_ref()[..9]))
}

fn endpoint_changed(resource: &RestResource) -> bool {
    let seen = resource.private.get().endpoint.clone();
    seen.zip(endpoint_digest(resource))
        .is_some_and(|(seen, now)| seen != now)
}

/// Reads the object. Returns `Gone` only if other evidence supports the 404 or 403.
pub(super) async fn fetch_unless_gone(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    diagnostics: &mut Diagnostics,
) -> Result<Existence, Failure> {
    let declaration = resource.declaration;
    match read::look_up(declaration, exchange, known).await {
        Ok(Lookup::Found(found)) => Ok(Existence::Read(found)),
        Ok(Lookup::Denied(denial)) => {
            let listed = Box::pin(listed_in_refresh(declaration, exchange, known)).await;
            Box::pin(denial::verify_denial(
                resource, exchange, denial, known, listed,
            ))
            .await
        }
        Ok(lookup) => {
            Box::pin(verify_absence(
                resource,
                exchange,
                &lookup,
                known,
                diagnostics,
            ))
            .await
        }
        Err(failure)
            if import::import_advice(resource).is_none()
                && may_hide_absence(resource, &failure) =>
        {
            let listed = Box::pin(listed_in_refresh(declaration, exchange, known)).await;
            let Some(sign) = Box::pin(sign_of_absence(resource, exchange, known, listed)).await
            else {
                return Err(failure);
            };
            diagnostics.warning(
                format!("{} counts as deleted", declaration.type_name),
                format!(
                    "{} {sign}{}, so it was removed from the state. If the credentials have \
                     only lost access to it, restore that access before you apply.",
                    failure.cause(),
                    identity::shown_ids(declaration, exchange, known)
                ),
            );
            Ok(Existence::Gone)
        }
        Err(failure) => {
            Err(Box::pin(explain_empty_read(declaration, exchange, known, failure)).await)
        }
    }
}

/// Whether `failure` is a 403 that the API returns in place of a 404.
pub(super) async fn means_gone(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    failure: &Failure,
    known: &Value,
) -> bool {
    may_hide_absence(resource, failure) && {
        let listed = in_list::listed(resource.declaration, exchange, known).await;
        let sign = sign_of_absence(resource, exchange, known, listed).await;
        sign.is_some()
    }
}

/// The evidence that an object whose read returned 403 does not exist, as the start of a message.
async fn sign_of_absence(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    listed: Listed,
) -> Option<String> {
    match listed {
        Listed::Yes => None,
        Listed::No => Some("The API's list lacks the object".to_owned()),
        Listed::Unknown => {
            let read = parent::gone_parent(resource, exchange, known).await?;
            Some(format!("{read} does not find the parent of the object"))
        }
    }
}

/// Adds a suggestion for the mapping if the read returned an empty response and the list lacks the object. Without
/// the list, the empty response could be a fault of the server.
async fn explain_empty_read(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
    failure: Failure,
) -> Failure {
    let read = declaration.binding.read.as_ref();
    match read.zip(failure.empty_status()) {
        Some((read, status))
            if listed_in_refresh(declaration, exchange, known).await == Listed::No =>
        {
            let gone = gone_with(read, status, suggestion::Value::Null);
            let observation = Observation::EmptyWhenUnlisted(gone);
            failure.suggest(declaration.type_name, Some(observation))
        }
        _ => failure,
    }
}

fn may_hide_absence(resource: &RestResource, failure: &Failure) -> bool {
    failure.is_forbidden() && !endpoint_changed(resource)
}

async fn listed_in_refresh(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Listed {
    let shared = shared_walk::shared_walk(declaration, exchange, known);
    shared_walk::listed_in(declaration, &shared, exchange, known, &mut None).await
}

/// Decides whether an object that the read did not find is gone. Reads again while the list has the object or the
/// object is new, and then checks that the 404 came from the API and not from a proxy.
async fn verify_absence(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    lookup: &Lookup,
    known: &Value,
    diagnostics: &mut Diagnostics,
) -> Result<Existence, Failure> {
    let declaration = resource.declaration;
    let missing = exchange
        .take_not_found()
        .filter(|_| matches!(lookup, Lookup::NotFound));
    let Some(read) = &declaration.binding.read else {
        return Ok(Existence::Gone);
    };
    let (shared, mut element) = (shared_walk::shared_walk(declaration, exchange, known), None);
    if (missing.is_some() || !read.among.is_empty())
        && consistency::lag_left(resource, exchange).is_some()
        && let Some(found) = await_new(resource, &shared, exchange, known).await?
    {
        return Ok(Existence::Read(found));
    }
    let mut listed = match missing {
        Some(_) => {
            shared_walk::listed_in(declaration, &shared, exchange, known, &mut element).await
        }
        None => Listed::Unknown,
    };
    // Either the read or the list may lag.
    if listed == Listed::Yes {
        let retries = consistency::read_retries(declaration, exchange);
        if let Some(found) = fetch_again(declaration, exchange, retries, known).await? {
            return Ok(Existence::Read(found));
        }
        if in_list::listed(declaration, exchange, known).await == Listed::No {
            listed = Listed::No;
        }
    }
    let Some(missing) = missing
        .filter(|missing| listed == Listed::Yes || proxy::is_suspect(resource, exchange, missing))
    else {
        return Ok(Existence::Gone);
    };
    if listed == Listed::Yes {
        return keep_listed_object(resource, exchange, &missing, element.as_ref(), diagnostics);
    }
    let wording = Some(exchange.wording(&missing));
    let mut verified_404 = match in_list::listed_id(declaration, known) {
        Some((_, id)) => shared.proof_for(id).await,
        None => None,
    };
    if verified_404.as_deref() == Some(&wording) {
        return Ok(Existence::Gone);
    }
    if listed == Listed::Unknown {
        proxy::reach_api(resource, exchange, read, &missing, known).await?;
    }
    // The route may have come back between the read and the probe.
    let found = read::fetch(declaration, exchange, known).await?;
    let is_doubtful = found.is_none()
        && listed == Listed::Unknown
        && proxy::warn_of_web_page(resource, exchange, read, &missing, diagnostics);
    if let (None, Some(verified_404), false) = (&found, &mut verified_404, is_doubtful) {
        **verified_404 = wording;
    }
    Ok(found.map_or(Existence::Gone, Existence::Read))
}

/// Polls for a recently created object, one resource at a time. One that had to wait for its turn reads at once.
async fn await_new(
    resource: &RestResource,
    shared: &SharedWalk,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<Option<Decoded>, Failure> {
    let (_polling, has_waited) = match shared.polling.try_lock() {
        Ok(polling) => (polling, false),
        Err(_) => (shared.polling.lock().await, true),
    };
    if has_waited && let Some(found) = read::fetch(resource.declaration, exchange, known).await? {
        return Ok(Some(found));
    }
    let lag = consistency::lag_left(resource, exchange).unwrap_or_default();
    fetch_again(
        resource.declaration,
        exchange,
        Retries::new(exchange, Some(lag)),
        known,
    )
    .await
}

async fn fetch_again(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    mut retries: Retries<'_>,
    known: &Value,
) -> Result<Option<Decoded>, Failure> {
    while retries.pause().await {
        if let Some(found) = read::fetch(declaration, exchange, known).await? {
            return Ok(Some(found));
        }
    }
    Ok(None)
}

/// Keeps the state and warns, for an object that is listed but cannot be read. An import fails instead.
fn keep_listed_object(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    (read, response): &(Request, Response),
    element: Option<&Json>,
    diagnostics: &mut Diagnostics,
) -> Result<Existence, Failure> {
    let declaration = resource.declaration;
    let failure = Failure::new(format!(
        "{} returned {}, but the API's list has the object.",
        exchange.describe(read),
        as_missing(response)
    ));
    if import::import_advice(resource).is_some() {
        return Err(failure.advise("Nothing was imported. Try again later."));
    }
    let element = element.map(|one| with_own_statuses(declaration.type_name, one));
    let mark = element
        .as_ref()
        .and_then(deletion_mark)
        .filter(|(place, value)| {
            let mut texts = value.iter().chain([place]);
            texts.all(|text| exchange.shown_text(text).as_str() == text)
        });
    let observation = (mark.zip(declaration.binding.read.as_ref())).map(|((path, value), read)| {
        Observation::MarkedInList(evidence::place(declaration, read, "", path), value)
    });
    let failure = failure
        .advise(
            "It stays in the state as it was last read. If reads lag behind writes, plan again later. If the object \
             is really gone, remove it with `terraform state rm`.",
        )
        .suggest(declaration.type_name, observation);
    diagnostics.warning(
        format!("{} was not refreshed", declaration.type_name),
        failure.to_string(),
    );
    Ok(Existence::Listed)
}

/// Checks that the object is gone after `write` was refused with `not_found` during a destroy.
pub(super) async fn confirm_deleted(
    write: Write<'_>,
    not_found: Failure,
    diagnostics: &mut Diagnostics,
) -> Result<(), Failure> {
    let resource = write.resource;
    let declaration = resource.declaration;
    let (exchange, operation, known) = (write.exchange, write.operation, write.arguments);
    if not_found.is_forbidden() {
        let listed = in_list::listed(declaration, exchange, known).await;
        let existence = Box::pin(denial::verify_denial(
            resource, exchange, not_found, known, listed,
        ))
        .await;
        return existence.map(drop);
    }
    let Some(missing) = exchange.take_not_found() else {
        return Ok(());
    };
    if proxy::is_suspect(resource, exchange, &missing) {
        proxy::reach_api(resource, exchange, operation, &missing, known).await?;
    }
    // A singleton stays readable. Some APIs return 404 for a missing permission.
    if !occupant::is_keyed(declaration) {
        proxy::warn_of_web_page(resource, exchange, operation, &missing, diagnostics);
        return Ok(());
    }
    match occupant::occupant(declaration, exchange, known).await {
        Ok(Some(_)) => {
            return Err(not_found.advise(
                "The object can still be read, so it stays in the state. Check that the \
             credentials have permission to delete it. If reads lag behind deletions, apply \
             again later.",
            ));
        }
        Err(failure) if exchange.context.is_cancelled() => return Err(failure),
        _ => {}
    }
    match in_list::listed(declaration, exchange, known).await {
        Listed::Yes => Err(not_found.advise(
            "The API's list still has the object, so it stays in the state. Apply again later. If the object is \
             really gone, remove it with `terraform state rm`.",
        )),
        Listed::Unknown => {
            proxy::warn_of_web_page(resource, exchange, operation, &missing, diagnostics);
            Ok(())
        }
        Listed::No => Ok(()),
    }
}

/// Fails if a delete reports an error in a successful response, and the object is still there.
pub(super) async fn check_reported_error(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    accepted: &Accepted,
    known: &Value,
) -> Result<(), Failure> {
    let is_refused =
        parse_quietly(accepted.response.report()).is_some_and(|body| reports_error(&body));
    if !is_refused
        || accepted.response.status == 202
        || !occupant::is_keyed(declaration)
        || !matches!(
            occupant::occupant(declaration, exchange, known).await,
            Ok(Some(_))
        )
    {
        return Ok(());
    }
    let message = exchange
        .explanation(&accepted.response)
        .map_or_else(String::new, |message| format!(": {message}"));
    Err(Failure::new(format!(
        "{} returned {} with an error{message}. The object still exists, so it stays in the \
         state. Resolve the cause that the API reports, then apply again.",
        accepted.call,
        accepted.response.status_text()
    ))
    .in_use(exchange.says_in_use(&accepted.response)))
}

/// Describes a response that means "missing", for messages.
fn as_missing(response: &Response) -> &'static str {
    match response.is_success() {
        true => "no object",
        false => "404 Not Found",
    }
}
