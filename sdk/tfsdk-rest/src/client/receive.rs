//! Reads a response from the connection, up to a size limit.

use super::{SendError, Settings, transport};
use crate::declaration::Method;
use crate::failure::{Failure, UNUSABLE_RESPONSE};
use crate::value::secrets::{Secrets, Shown};
use crate::wire::request::Request;
use crate::wire::response::Response;

/// All of an error response is searched for secrets, and one line of it is shown.
const REFUSAL_BYTES: usize = 1 << 20;

impl Response {
    pub(super) async fn read(
        mut incoming: reqwest::Response,
        request: &Request,
        secrets: &Secrets,
        settings: &Settings,
    ) -> Result<Self, SendError> {
        let mut response = Self::new(incoming.status().as_u16(), incoming.headers());
        loop {
            let chunk = match incoming.chunk().await {
                Ok(Some(chunk)) => chunk,
                Ok(None) => return Ok(response),
                // A read can be repeated. A write has happened, and its headers may still say
                // where the object is.
                Err(error) if response.is_success() && request.method == Method::Get => {
                    let status = response.status_text();
                    return Err(transport::cut_off(&error, &status, request, secrets));
                }
                Err(error) => return Ok(response.truncated(transport::cause(&error, secrets))),
            };
            let most = match response.is_success() {
                true => settings.limits.response_bytes,
                false => settings.limits.response_bytes.min(REFUSAL_BYTES),
            };
            if response.body.len() + chunk.len() > most {
                let most = most >> 20;
                if response.is_success() && request.method == Method::Get {
                    return Err(SendError::permanent(
                        Failure::new(format!(
                            "{} returned more than {most} MiB, which exceeds the provider's limit. \
                         Narrow the request, or report this to the provider's maintainer.",
                            request.describe(secrets),
                        ))
                        .introduced_by(UNUSABLE_RESPONSE),
                    ));
                }
                let cause = format!("it exceeds the limit of {most} MiB");
                return Ok(response.truncated(secrets.shown(&cause, 200)));
            }
            response.body.extend_from_slice(&chunk);
        }
    }

    /// The start of an error's body is still worth showing; that of an object is not.
    fn truncated(mut self, cause: Shown) -> Self {
        if self.is_success() {
            self.body.clear();
        }
        self.cut_off = Some(cause);
        self
    }

    /// A `303 See Other` without its body, which is only a note for browsers.
    pub(super) fn see_other(incoming: &reqwest::Response) -> Self {
        Self {
            status: 303,
            location: Self::new(303, incoming.headers()).location,
            headers: incoming.headers().clone(),
            ..Self::default()
        }
    }
}
