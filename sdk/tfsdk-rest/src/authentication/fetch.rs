//! Asking for a token over HTTP.

use super::asking::{self, Answered, Asking};
use super::token::{Denied, TokenSource};
use crate::client::{Settings, transport};
use crate::endpoint::Endpoint;
use http::HeaderMap;
use http::header::{ACCEPT, AUTHORIZATION, CONTENT_TYPE};
use reqwest::Url;
use std::time::Duration;
use tfsdk::Context;
use tfsdk::log::Level;

const MOST_REPETITIONS: u32 = 2;
/// More than any answer with a token has.
const MOST_BYTES: usize = 1 << 20;

/// An answer of the place that gives tokens, or why there is none.
enum Outcome {
    Answered(u16, HeaderMap, Vec<u8>),
    /// Trying again may help.
    Passing(String),
    Lasting(String),
}

impl TokenSource {
    /// The answer to `asking`. Asking for a token twice does no harm.
    pub(super) async fn ask(
        &self,
        address: &Url,
        asking: &Asking,
        settings: &Settings,
        context: &Context,
    ) -> Result<Answered, Denied> {
        let place = self.place(address);
        let mut pause = settings.limits.pause;
        for repetition in 0.. {
            let outcome = self.asked(address, asking, settings).await;
            let patience = context.time_left().unwrap_or(settings.limits.longest_asked);
            let asked = match &outcome {
                Outcome::Answered(status, headers, _) => asked_pause(headers).or_else(|| {
                    let reset = crate::client::rate_limit::reset(*status, headers)?;
                    reset.checked_add(pause).filter(|wait| *wait < patience)
                }),
                _ => None,
            };
            let outcome = match outcome {
                Outcome::Answered(status @ (408 | 429 | 502..=504), ..)
                    if repetition < MOST_REPETITIONS
                        && asked.is_none_or(|asked| asked < patience) =>
                {
                    Outcome::Passing(format!("returned {status}"))
                }
                other => other,
            };
            let passing = matches!(outcome, Outcome::Passing(_));
            match outcome {
                Outcome::Answered(status, headers, body) => {
                    context
                        .logger()
                        .at(Level::Debug)
                        .field("http_status", status)
                        .emit("requested an access token");
                    return self.understood(&place, status, &headers, &body);
                }
                Outcome::Passing(_) if repetition < MOST_REPETITIONS => {
                    tokio::time::sleep(asked.unwrap_or(pause)).await;
                    pause = (pause * 2).min(Duration::from_secs(10));
                }
                Outcome::Passing(what) | Outcome::Lasting(what) => {
                    return Err(Denied {
                        passing,
                        ..denied(format!("The token request {place} {what}."))
                    });
                }
            }
        }
        Err(denied(
            "The provider sent no token request. Report this to the provider's maintainer."
                .to_owned(),
        ))
    }

    /// `POST https://login.example/token`: never the query.
    fn place(&self, address: &Url) -> String {
        let origin = address.origin().ascii_serialization();
        let place = format!("POST {origin}{}", address.path());
        self.secrets().shown(&place, 300).to_string()
    }

    async fn asked(&self, address: &Url, asking: &Asking, settings: &Settings) -> Outcome {
        let endpoint = Endpoint::of(address);
        let build = || async { transport::build(&endpoint, settings) };
        let http = match self.http.get_or_try_init(build).await {
            Ok(http) => http,
            Err(failure) => return Outcome::Lasting(format!("was not sent: {failure}")),
        };
        let mut request = http
            .post(address.clone())
            .headers(usual_headers(address, settings))
            .header(ACCEPT, "application/json")
            .header(CONTENT_TYPE, asking.media_type)
            .body(asking.body.clone());
        if let Some(authorization) = &asking.authorization {
            request = request.header(AUTHORIZATION, authorization);
        }
        let failed = |error: &reqwest::Error| {
            let cause = transport::cause(error, self.secrets());
            match error.is_connect() {
                true => format!("could not connect ({cause})"),
                false => format!("got no valid response ({cause})"),
            }
        };
        let mut response = match request.send().await {
            Ok(response) => response,
            Err(error) => return Outcome::Passing(failed(&error)),
        };
        let status = response.status().as_u16();
        let headers = response.headers().clone();
        let mut body = Vec::new();
        loop {
            match response.chunk().await {
                Ok(Some(chunk)) if body.len() + chunk.len() > MOST_BYTES => {
                    return Outcome::Lasting("returned more than 1 MiB".to_owned());
                }
                Ok(Some(chunk)) => body.extend_from_slice(&chunk),
                Ok(None) => return Outcome::Answered(status, headers, body),
                Err(error) => return Outcome::Passing(failed(&error)),
            }
        }
    }

    fn understood(
        &self,
        place: &str,
        status: u16,
        headers: &HeaderMap,
        body: &[u8],
    ) -> Result<Answered, Denied> {
        if (200..300).contains(&status) {
            return asking::token(self.grant(), headers, body).map_err(|what| {
                denied(format!(
                    "The response to the token request {place} {what}. Check the provider's \
                     token URL or endpoint."
                ))
            });
        }
        if (300..400).contains(&status) {
            return Err(denied(format!(
                "The token request {place} was redirected ({status}). The provider did not \
                 follow the redirect because the request contains credentials. Configure the \
                 redirect's target URL instead."
            )));
        }
        let content_type = headers.get(CONTENT_TYPE);
        let content_type = content_type.and_then(|text| text.to_str().ok());
        let content_type = content_type.unwrap_or_default();
        let said = asking::refusal(content_type, body, self.secrets());
        let said = said.map_or_else(String::new, |said| format!(": {said}"));
        // A server in trouble says nothing of the credentials, and a refresh token is kept.
        let passing = matches!(status, 408 | 429) || status >= 500;
        let error = asking::error(body).filter(|_| !passing);
        let refused = (400..500).contains(&status) && !matches!(status, 404 | 405 | 408 | 429);
        Err(Denied {
            text: format!("The token request {place} returned {status}{said}"),
            passing,
            error: error.or_else(|| refused.then(|| "refused".to_owned())),
        })
    }
}

fn denied(text: String) -> Denied {
    Denied {
        text,
        error: None,
        passing: false,
    }
}

fn asked_pause(headers: &HeaderMap) -> Option<Duration> {
    let text = headers.get(http::header::RETRY_AFTER)?.to_str().ok()?;
    crate::client::retry::retry_after(text, std::time::SystemTime::now())
}

/// The headers of each request, which a gateway in front of the API wants of this one too. No other host gets them.
fn usual_headers(address: &Url, settings: &Settings) -> HeaderMap {
    let endpoint = settings.endpoint.as_ref();
    if !endpoint.is_ok_and(|own| own.join("/").origin() == address.origin()) {
        return HeaderMap::new();
    }
    let mut headers = settings.headers.clone();
    if let Ok(connections) = &settings.connections {
        headers.extend(connections.headers.clone());
    }
    for own in [ACCEPT, AUTHORIZATION, CONTENT_TYPE] {
        headers.remove(own);
    }
    headers
}
