//! Judges whether a 404 came from the API or from a proxy, by its wording and by the responses of nearby paths.

use super::Exchange;
use crate::failure::{ErrorBody, NotFound};
use crate::wire::request::{Request, path};
use crate::wire::response::Response;

/// Phrases of gateways that return their own 404 as JSON.
const GATEWAY: [&str; 5] = ["route", "backend", "upstream", "gateway", "proxy"];

impl Exchange<'_> {
    pub(super) fn error_body(&self, response: &Response) -> ErrorBody {
        let message = self.message(response);
        let first = response.body.trim_ascii_start().first();
        ErrorBody {
            is_json_or_empty: matches!(first, None | Some(b'{' | b'[' | b'"')),
            is_html: is_html(response),
            message: message.map_or_else(String::new, |said| said.as_str().to_lowercase()),
        }
    }

    /// Sends `probes` until one shows that the API itself responds near the path that returned 404.
    ///
    /// # Errors
    /// What the probes returned, each after a comma.
    pub(crate) async fn reach_api(
        &self,
        probes: Vec<Request>,
        missing: &NotFound,
        endpoint_changed: bool,
    ) -> Result<(), String> {
        let mut tried = String::new();
        for probe in probes {
            let Ok(other) = self.response(&probe).await else {
                continue;
            };
            // A proxy has one 404 for all paths; an API distinguishes objects from routes.
            let (method, probe_method) = (&missing.method, probe.method.http());
            let paths = format!("{method} {} {probe_method} {}", missing.path, probe.path);
            let differs = other.status == 404
                && Wording::without(&self.error_body(&other), &paths)
                    != Wording::without(&missing.body, &paths);
            if is_routed(&other) || differs && !endpoint_changed {
                return Ok(());
            }
            tried += &format!(", {} returned {}", self.describe(&probe), other.status);
            // The API may hide the object from a client without access, whatever the paths above return.
            if other.status == 401 {
                break;
            }
        }
        Err(tried)
    }
}

/// The paths above `path`, nearest first, down to the fixed start of its `template`.
pub(crate) fn ancestors(template: &str, path: &str) -> Vec<String> {
    let fixed = path::segments(template)
        .take_while(|segment| !segment.contains('{'))
        .count();
    let segments = Vec::from_iter(path::segments(path));
    let lengths = fixed.min(segments.len().saturating_sub(1))..segments.len();
    let join = |length| {
        let has_slash = length > 0 && path.ends_with('/');
        let slash = if has_slash { "/" } else { "" };
        format!("/{}{slash}", segments[..length].join("/"))
    };
    lengths.rev().map(join).collect()
}

/// Whether the API has a route for the path, even one that it refuses.
fn is_routed(response: &Response) -> bool {
    match response.status {
        200..=299 => !is_html(response),
        status => matches!(status, 400 | 403 | 405 | 406 | 410 | 415 | 422 | 501),
    }
}

fn is_html(response: &Response) -> bool {
    response.content_type.contains("html") && response.body.trim_ascii_start().starts_with(b"<")
}

/// The part of a 404 that does not vary with the request.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Wording {
    is_json_or_empty: bool,
    is_html: bool,
    words: Vec<String>,
}

impl Wording {
    pub(crate) fn of(missing: &NotFound) -> Self {
        Self::without(&missing.body, &missing.path)
    }

    fn without(body: &ErrorBody, paths: &str) -> Self {
        let paths = percent_encoding::percent_decode_str(paths).decode_utf8_lossy();
        let paths = paths.to_lowercase();
        let is_separator = |c: char| !c.is_alphanumeric() && !matches!(c, '-' | '_');
        // Echoed paths, times and request ids differ between two responses of one proxy.
        let words = body.message.split(is_separator).filter(|word| {
            !word.contains(char::is_numeric) && !paths.split(is_separator).any(|part| part == *word)
        });
        Self {
            is_json_or_empty: body.is_json_or_empty,
            is_html: body.is_html,
            words: words.map(str::to_owned).collect(),
        }
    }

    pub(crate) fn is_like_an_api(&self) -> bool {
        self.is_json_or_empty && !self.is_like_a_gateway()
    }

    pub(crate) fn is_like_a_gateway(&self) -> bool {
        let is_of_gateway = |word: &String| GATEWAY.contains(&word.as_str());
        self.is_html || self.words.iter().any(is_of_gateway)
    }
}
