//! HTTP digest authentication (RFC 7616): responds to challenges, and keeps their nonces for later requests.

mod challenge;

use super::Credentials;
use crate::client::SendError;
use crate::failure::Failure;
use crate::hooks::attempt;
use challenge::{Challenge, Message};
use http::StatusCode;
use http::header::{AUTHORIZATION, HeaderValue};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// The first challenge of a request, and two more for stale nonces.
const MOST_CHALLENGES: usize = 3;

pub(crate) struct Digest {
    username: String,
    password: String,
    /// Challenges that no request is using, by server. A request has its nonce to itself, so the server sees each
    /// nonce's counts in order.
    idle: Mutex<Vec<(&'static str, Challenge)>>,
}

pub(super) fn credentials(username: &str, password: &str) -> Credentials {
    let mut credentials = Credentials::default();
    credentials.secrets.add(password);
    credentials.digest = Some(Arc::new(Digest {
        username: username.to_owned(),
        password: password.to_owned(),
        idle: Mutex::default(),
    }));
    credentials
}

impl Digest {
    /// Sends the request that `prepare` builds, and again after the first challenge and each stale nonce.
    pub(crate) async fn send<Sent>(
        &self,
        server: &'static str,
        prepare: impl Fn() -> Result<reqwest::Request, SendError>,
        send: impl Fn(reqwest::Request) -> Sent,
    ) -> Result<reqwest::Response, SendError>
    where
        Sent: Future<Output = Result<reqwest::Response, SendError>>,
    {
        let mut current = self.take(server);
        let mut challenges = 0;
        loop {
            let mut request = prepare()?;
            if let Some(challenge) = &mut current {
                self.authorize(&mut request, challenge)?;
            }
            let response = send(request).await?;
            if response.status() != StatusCode::UNAUTHORIZED {
                let kept = current.and_then(|challenge| challenge.continued(response.headers()));
                self.idle().extend(kept.map(|kept| (server, kept)));
                return Ok(response);
            }
            current = match Challenge::strongest(response.headers()) {
                // Not every server marks an expired nonce as stale, so a kept one always gets a second try.
                Some(next) if challenges == 0 => Some(next),
                Some(next) if next.stale && challenges < MOST_CHALLENGES => Some(next),
                None if challenges == 0 => return Err(unsupported_challenge()),
                _ => return Ok(response),
            };
            challenges += 1;
        }
    }

    fn idle(&self) -> MutexGuard<'_, Vec<(&'static str, Challenge)>> {
        self.idle.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn take(&self, server: &str) -> Option<Challenge> {
        let mut idle = self.idle();
        let newest = idle.iter().rposition(|(own, _)| *own == server)?;
        Some(idle.remove(newest).1)
    }

    fn authorize(
        &self,
        request: &mut reqwest::Request,
        challenge: &mut Challenge,
    ) -> Result<(), SendError> {
        let client_nonce = super::nonce().map_err(SendError::unsent)?;
        let text = challenge.authorization(&Message {
            username: &self.username,
            password: &self.password,
            method: request.method().as_str(),
            target: &attempt::target(request.url()),
            body: attempt::body(request),
            client_nonce: &client_nonce,
        });
        let mut value = HeaderValue::try_from(text).map_err(|_| unsupported_challenge())?;
        value.set_sensitive(true);
        request.headers_mut().insert(AUTHORIZATION, value);
        Ok(())
    }
}

fn unsupported_challenge() -> SendError {
    SendError::unsent(Failure::new(
        "The API returned 401 Unauthorized without a supported digest challenge (MD5, SHA-256 or \
         SHA-512-256). Check the provider's `endpoint`, and that the API uses digest \
         authentication.",
    ))
}
