//! Whether a 404 came from the API, or from a proxy in front of it.

use crate::declaration::{Method, Operation};
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::resource::RestResource;
use crate::wire::request::{Content, Phase, Request};
use crate::wire::response::Response;
use tfsdk::Value;

/// Phrases of gateways that return their own 404 as JSON.
const GATEWAY: [&str; 5] = ["route", "backend", "upstream", "gateway", "proxy"];

impl RestResource {
    /// Whether a 404 needs more evidence.
    pub(super) fn is_suspect(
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
    pub(super) async fn reach_api(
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
    pub(super) fn probes(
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
