//! Authenticates requests, with credentials from the provider block or the environment.
//!
//! | Question | Modules |
//! | --- | --- |
//! | What can the practitioner configure? | `parameters` declares the arguments, and `given` reads them; `unsent` reports those that no request would use |
//! | Which schemes authenticate a request? | `schemes` |
//! | How are credentials applied? | `fixed` for keys, basic and bearer; `digest`; `hook` for hand-written code |
//! | Where does a token come from? | `command`, `file`, or a `grant`, which `placeholders` completes and `fetch` sends to the endpoint that `discovery` may find |
//! | What does a failed token request advise? | `denial` |
//! | What does a login send, and what does it return? | `login` |
//! | What proves the client's identity in place of a secret? | `assertion`, `oidc` |
//! | When is a token renewed? | `token` caches it, and `jwt` reads its lifetime |

mod assertion;
mod command;
mod denial;
#[cfg(feature = "digest")]
mod digest;
mod discovery;
mod fetch;
mod file;
mod fixed;
mod given;
mod grant;
mod hook;
mod jwt;
mod login;
mod oidc;
mod parameters;
mod placeholders;
mod schemes;
mod token;
mod unsent;

pub(crate) use login::{Reception, Session};
pub(crate) use parameters::{
    Parameter, Secrecy, Shape, hook_parameters, oidc_parameters, parameters,
};
pub(crate) use schemes::{Authenticator, Choice};
pub(crate) use token::{Token, TokenSource};

use crate::declaration::Gone;
use crate::failure::Failure;
use crate::value::secrets::Secrets;
use crate::wire::request::Request;
use crate::wire::response::Response;
use http::header::{HeaderName, HeaderValue};
use std::fmt;

/// The headers and query parameters that authenticate a request, and the secrets in them.
#[derive(Clone, Default)]
pub(crate) struct Credentials {
    pub headers: Vec<(HeaderName, HeaderValue)>,
    pub query: Vec<(String, String)>,
    /// The names in `query` that go into the body instead, if that is a form.
    pub form_fields: Vec<&'static str>,
    pub secrets: Secrets,
    /// The responses besides a 401 that reject a token among them as expired.
    pub expired: &'static [Gone],
    /// Has further headers, which depend on the URL and on earlier responses.
    pub session: Option<std::sync::Arc<Session>>,
    #[cfg(feature = "digest")]
    pub digest: Option<std::sync::Arc<digest::Digest>>,
}

impl Credentials {
    /// Whether `response` may reject a token among them as expired.
    pub(crate) fn is_expired(&self, response: &Response) -> bool {
        login::is_expired(self.expired, response)
    }

    /// `request` with the credentials that belong into its form, and the remaining ones. `None` if nothing moves.
    pub(crate) fn moved_to_form(&self, request: &Request) -> Option<(Request, Self)> {
        let (fields, query): (Vec<_>, Vec<_>) = (self.query.iter().cloned())
            .partition(|(name, _)| self.form_fields.contains(&name.as_str()));
        if fields.is_empty() {
            return None;
        }
        let add =
            |request: Request, (name, value): &(String, String)| request.with_field(name, value);
        let request = fields.iter().try_fold(request.clone(), add)?;
        Some((
            request,
            Self {
                query,
                ..self.clone()
            },
        ))
    }

    /// Adds the credentials of another scheme.
    pub(crate) fn extend(&mut self, other: &Credentials) {
        self.headers.extend(other.headers.iter().cloned());
        self.query.extend(other.query.iter().cloned());
        self.form_fields.extend(&other.form_fields);
        self.secrets.extend(&other.secrets);
        self.session = other.session.clone().or(self.session.take());
        if !other.expired.is_empty() {
            self.expired = other.expired;
        }
        #[cfg(feature = "digest")]
        if other.digest.is_some() {
            self.digest.clone_from(&other.digest);
        }
    }
}

impl fmt::Debug for Credentials {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Credentials")
    }
}

/// 128 random bits as text.
fn nonce() -> Result<String, Failure> {
    let bytes: [u8; 16] = ring::rand::generate(&ring::rand::SystemRandom::new())
        .map_err(|_| {
            Failure::new(
                "The system's random number generator failed. Check this system's random number \
             source, then run Terraform again.",
            )
        })?
        .expose();
    Ok(format!("{:032x}", u128::from_be_bytes(bytes)))
}

/// Environment variables by name; passed in so that tests need not change the process.
pub(crate) type Environment<'a> = &'a dyn Fn(&str) -> Option<String>;

#[cfg(test)]
pub(crate) mod tests;
#[cfg(test)]
mod token_tests;
