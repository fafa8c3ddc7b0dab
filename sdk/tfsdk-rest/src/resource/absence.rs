//! Evidence that an object is gone. A 404 is not enough: proxies, wrong base paths and lagging replicas return it too.

use super::RestResource;
use super::in_list::Listed;
use super::read::Lookup;
use crate::declaration::{Method, Operation};
use crate::exchange::{Accepted, Exchange, Retries};
use crate::failure::Failure;
use crate::wire::request::{Content, Phase, Request};
use crate::wire::response::{Decoded, Response, parse_quietly, reports_error};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::digest::{SHA256, digest};
use tfsdk::{Diagnostics, Value};

/// Phrases of gateways that return their own 404 as JSON.
const GATEWAY: [&str; 5] = ["route", "backend", "upstream", "gateway", "proxy"];

/// What a refresh has found out.
pub(super) enum Existence {
    Read(Decoded),
    /// The read does not find the object, but the list has it.
    Listed,
    Gone,
}

impl RestResource {
    /// Records that the object exists at the configured endpoint.
    pub(super) fn remember_endpoint(&self) {
        if let Some(digest) = self.endpoint_digest() {
            self.private.get().endpoint = Some(digest);
        }
    }

    /// The URL itself is not stored, because its path may hold a secret.
    fn endpoint_digest(&self) -> Option<String> {
        let binding = self.declaration.binding;
        let operation = binding.read.as_ref().or(binding.delete.as_ref())?;
        let url = self.client().ok()?.base_url(operation)?;
        let digest = digest(&SHA256, url.as_bytes());
        Some(URL_SAFE_NO_PAD.encode(&digest.as_ref()[..9]))
    }

    fn endpoint_changed(&self) -> bool {
        let seen = self.private.get().endpoint.clone();
        seen.zip(self.endpoint_digest())
            .is_some_and(|(seen, now)| seen != now)
    }

    /// Reads the object, which counts as gone only on evidence.
    pub(super) async fn fetch_unless_gone(
        &self,
        exchange: &Exchange<'_>,
        known: &Value,
        diagnostics: &mut Diagnostics,
    ) -> Result<Existence, Failure> {
        match self.look_up(exchange, known).await {
            Ok(Lookup::Found(found)) => Ok(Existence::Read(found)),
            Ok(lookup) => Box::pin(self.weigh_absence(exchange, &lookup, known, diagnostics)).await,
            Err(failure)
                if self.import_advice().is_none()
                    && Box::pin(self.means_gone(exchange, &failure, known)).await =>
            {
                diagnostics.warning(
                    format!("{} counts as deleted", self.declaration.type_name),
                    format!(
                        "{} The API's list lacks the object{}, so it was removed from the state. If the credentials have \
                         only lost access to it, restore that access before you apply.",
                        failure.cause(),
                        self.told(exchange, known)
                    ),
                );
                Ok(Existence::Gone)
            }
            Err(failure) => Err(failure),
        }
    }

    /// Whether `failure` is a 403 for an object that the complete list lacks. Some APIs hide in that way what is missing.
    pub(super) async fn means_gone(
        &self,
        exchange: &Exchange<'_>,
        failure: &Failure,
        known: &Value,
    ) -> bool {
        failure.is_forbidden()
            && !self.endpoint_changed()
            && self.listed(exchange, known).await == Listed::No
    }

    /// Reads again while the list has the object or the object is new, and checks that a 404 came from the API.
    async fn weigh_absence(
        &self,
        exchange: &Exchange<'_>,
        lookup: &Lookup,
        known: &Value,
        diagnostics: &mut Diagnostics,
    ) -> Result<Existence, Failure> {
        let missing = exchange
            .take_not_found()
            .filter(|_| matches!(lookup, Lookup::NotFound));
        let Some(read) = &self.declaration.binding.read else {
            return Ok(Existence::Gone);
        };
        let lag = self
            .lag_left(exchange)
            .filter(|_| missing.is_some() || !read.among.is_empty());
        if lag.is_some()
            && let Some(found) = self
                .fetch_again(exchange, Retries::new(exchange, lag), known)
                .await?
        {
            return Ok(Existence::Read(found));
        }
        let mut listed = match missing {
            Some(_) => self.listed(exchange, known).await,
            None => Listed::Unknown,
        };
        // Either the read or the list may lag.
        if listed == Listed::Yes {
            if let Some(found) = self
                .fetch_again(exchange, self.read_retries(exchange), known)
                .await?
            {
                return Ok(Existence::Read(found));
            }
            if self.listed(exchange, known).await == Listed::No {
                listed = Listed::No;
            }
        }
        let Some(missing) =
            missing.filter(|missing| listed == Listed::Yes || self.is_suspect(exchange, missing))
        else {
            return Ok(Existence::Gone);
        };
        match listed {
            Listed::Yes => return self.only_listed(exchange, &missing.0, diagnostics),
            Listed::No => {}
            Listed::Unknown => self.reach_api(exchange, read, &missing, known).await?,
        }
        // The route may have come back between the read and the probe.
        Ok(self
            .fetch(exchange, known)
            .await?
            .map_or(Existence::Gone, Existence::Read))
    }

    async fn fetch_again(
        &self,
        exchange: &Exchange<'_>,
        mut retries: Retries<'_>,
        known: &Value,
    ) -> Result<Option<Decoded>, Failure> {
        while retries.pause().await {
            if let Some(found) = self.fetch(exchange, known).await? {
                return Ok(Some(found));
            }
        }
        Ok(None)
    }

    fn only_listed(
        &self,
        exchange: &Exchange<'_>,
        read: &Request,
        diagnostics: &mut Diagnostics,
    ) -> Result<Existence, Failure> {
        let failure = Failure::new(format!(
            "{} returned 404 Not Found, but the API's list has the object.",
            exchange.describe(read)
        ));
        if self.import_advice().is_some() {
            return Err(failure.advise("Nothing was imported. Try again later."));
        }
        let failure = failure
            .advise(
                "It stays in the state as it was last read. If reads lag behind writes, plan again later. If the object \
                 is really gone, remove it with `terraform state rm`.",
            )
            .for_maintainer("if the list shows deleted objects, set `soft_delete` in the mapping.");
        diagnostics.warning(
            format!("{} was not refreshed", self.declaration.type_name),
            failure.to_string(),
        );
        Ok(Existence::Listed)
    }

    /// Checks that the object is gone after `write` was refused with `not_found` during a destroy.
    pub(super) async fn confirm_deleted(
        &self,
        exchange: &Exchange<'_>,
        write: &'static Operation,
        known: &Value,
        not_found: Failure,
    ) -> Result<(), Failure> {
        let Some(missing) = exchange.take_not_found() else {
            return Ok(());
        };
        if self.is_suspect(exchange, &missing) {
            self.reach_api(exchange, write, &missing, known).await?;
        }
        // A singleton stays readable. Some APIs return 404 for a missing permission.
        if !self.is_keyed() {
            return Ok(());
        }
        match self.occupant(exchange, known).await {
            Ok(Some(_)) => Err(not_found.advise(
                "The object can still be read, so it stays in the state. Check that the \
                 credentials have permission to delete it. If reads lag behind deletions, apply \
                 again later.",
            )),
            Err(failure) if exchange.context.is_cancelled() => Err(failure),
            _ if self.listed(exchange, known).await == Listed::Yes => Err(not_found.advise(
                "The API's list still has the object, so it stays in the state. Apply again later. If the object is \
                 really gone, remove it with `terraform state rm`.",
            )),
            _ => Ok(()),
        }
    }

    /// Fails if a delete reports an error in a successful response, and the object is still there.
    pub(super) async fn check_reported_error(
        &self,
        exchange: &Exchange<'_>,
        accepted: &Accepted,
        known: &Value,
    ) -> Result<(), Failure> {
        let is_refused =
            parse_quietly(&accepted.response.body).is_some_and(|body| reports_error(&body));
        if !is_refused
            || accepted.response.status == 202
            || !self.is_keyed()
            || !matches!(self.occupant(exchange, known).await, Ok(Some(_)))
        {
            return Ok(());
        }
        let message = exchange
            .message(&accepted.response)
            .map_or_else(String::new, |message| format!(": {message}"));
        Err(Failure::new(format!(
            "{} returned {} with an error{message}. The object still exists, so it stays in the \
             state. Resolve the cause that the API reports, then apply again.",
            accepted.call,
            accepted.response.status_text()
        )))
    }

    /// Whether a 404 needs more evidence.
    fn is_suspect(
        &self,
        exchange: &Exchange<'_>,
        (request, response): &(Request, Response),
    ) -> bool {
        // A list without parents is a cheap witness: it cannot be missing because its parent is.
        self.collection()
            .is_some_and(|list| !list.path.contains('{'))
            || self.endpoint_changed()
            || !Wording::of(exchange, response, &request.path).is_like_an_api()
    }

    /// Checks that the API itself responds near the path that returned 404.
    async fn reach_api(
        &self,
        exchange: &Exchange<'_>,
        operation: &Operation,
        (request, response): &(Request, Response),
        known: &Value,
    ) -> Result<(), Failure> {
        let moved = self.endpoint_changed();
        let mut tried = String::new();
        for probe in self.probes(exchange, operation, request, known) {
            let Ok(other) = exchange.response(&probe).await else {
                continue;
            };
            // A proxy has one 404 for all paths; an API distinguishes objects from routes.
            let paths = format!(
                "{} {} {} {}",
                request.method.http(),
                request.path,
                probe.method.http(),
                probe.path
            );
            let differs = other.status == 404
                && Wording::of(exchange, &other, &paths) != Wording::of(exchange, response, &paths);
            if is_routed(&other) || differs && !moved {
                return Ok(());
            }
            tried += &format!(", {} returned {}", exchange.describe(&probe), other.status);
        }
        if let Some(advice) = self.import_advice() {
            return Err(Failure::new(format!(
                "{} returned 404 Not Found, so nothing was imported. {advice} If the ID is \
                 correct, check the provider's `{}`.",
                exchange.describe(request),
                request.address()
            )));
        }
        Err(Failure::new(format!(
            "{} returned 404 Not Found{tried}, and the provider cannot confirm that the response \
             came from the API. The object stays in the state. Check the provider's `{}`{} and \
             any proxy in front of the API. If the object is really gone, remove it with \
                 `terraform state rm`.",
            exchange.describe(request),
            request.address(),
            if moved {
                ", which has changed since the object was last read,"
            } else {
                ""
            }
        )))
    }

    /// The list, then each path above `item` up to the first without parameters: parents may be gone too.
    fn probes(
        &self,
        exchange: &Exchange<'_>,
        operation: &Operation,
        item: &Request,
        known: &Value,
    ) -> Vec<Request> {
        let list = self
            .collection()
            .and_then(|list| query(exchange, list, &self.without_filters(list, known)).ok());
        let mut probes = Vec::from_iter(list);
        let create = self.declaration.binding.create.iter();
        let create = create.filter(|create| create.server == operation.server);
        let create =
            create.filter_map(|create| Some(exchange.request(create, known, None).ok()?.path));
        for path in ancestors(operation.path, &item.path)
            .into_iter()
            .chain(create)
        {
            let is_tried = |probe: &Request| probe.path == path && probe.query.is_empty();
            if (path != item.path || item.method != Method::Get) && !probes.iter().any(is_tried) {
                probes.push(Request {
                    path,
                    headers: item
                        .headers
                        .iter()
                        .filter(|(name, _)| name != http::header::IF_MATCH)
                        .cloned()
                        .collect(),
                    ..Request::get(operation)
                });
            }
        }
        probes
    }
}

/// The request of a read or a list, which has a body if it is a search.
fn query(
    exchange: &Exchange<'_>,
    operation: &'static Operation,
    known: &Value,
) -> Result<Request, Failure> {
    let content = Content {
        phase: Phase::Create,
        config: known,
        plan: known,
        prior: &Value::Null,
    };
    let is_search = operation.method == Method::Post;
    exchange.request(operation, known, is_search.then_some(content))
}

/// The paths above `path`, nearest first, down to the fixed start of its `template`.
fn ancestors(template: &str, path: &str) -> Vec<String> {
    let fixed = template.split('/').filter(|segment| !segment.is_empty());
    let fixed = fixed.take_while(|segment| !segment.contains('{')).count();
    let segments: Vec<_> = path
        .split('/')
        .filter(|segment| !segment.is_empty())
        .collect();
    let lengths = fixed.min(segments.len().saturating_sub(1))..segments.len();
    let join = |length| {
        let slash = if length > 0 && path.ends_with('/') {
            "/"
        } else {
            ""
        };
        format!("/{}{slash}", segments[..length].join("/"))
    };
    lengths.rev().map(join).collect()
}

/// Whether the API has a route for the path, even one that it refuses.
fn is_routed(response: &Response) -> bool {
    match response.status {
        200..=299 => !is_html(response),
        status => matches!(status, 400 | 401 | 403 | 405 | 406 | 410 | 415 | 422 | 501),
    }
}

fn is_html(response: &Response) -> bool {
    response.content_type.contains("html") && response.body.trim_ascii_start().starts_with(b"<")
}

/// The part of a 404 that does not vary with the request.
#[derive(Debug, PartialEq, Eq)]
struct Wording {
    is_json_or_empty: bool,
    is_html: bool,
    words: Vec<String>,
}

impl Wording {
    fn of(exchange: &Exchange<'_>, response: &Response, paths: &str) -> Self {
        let message = exchange
            .message(response)
            .map(|message| message.as_str().to_lowercase());
        let message = message.unwrap_or_default();
        let paths = percent_encoding::percent_decode_str(paths)
            .decode_utf8_lossy()
            .to_lowercase();
        let is_separator = |c: char| !c.is_alphanumeric() && !matches!(c, '-' | '_');
        // Echoed paths, times and request ids differ between two responses of one proxy.
        let words = message.split(is_separator).filter(|word| {
            !word.contains(char::is_numeric) && !paths.split(is_separator).any(|part| part == *word)
        });
        Self {
            is_json_or_empty: matches!(
                response.body.trim_ascii_start().first(),
                None | Some(b'{' | b'[' | b'"')
            ),
            is_html: is_html(response),
            words: words.map(str::to_owned).collect(),
        }
    }

    fn is_like_an_api(&self) -> bool {
        self.is_json_or_empty
            && !self
                .words
                .iter()
                .any(|word| GATEWAY.contains(&word.as_str()))
    }
}
