//! Reads a response from the connection, up to a size limit.

use super::{SendError, Settings, transport};
use crate::declaration::Method;
use crate::failure::Failure;
use crate::value::secrets::Secrets;
use crate::wire::request::Request;
use crate::wire::response::Answer;

/// All of a refusal is searched for secrets, and one line of it is shown.
const REFUSAL_BYTES: usize = 1 << 20;

impl Answer {
    pub(super) async fn read(
        mut response: reqwest::Response,
        request: &Request,
        secrets: &Secrets,
        settings: &Settings,
    ) -> Result<Self, SendError> {
        let mut answer = Self::new(response.status().as_u16(), response.headers());
        loop {
            let chunk = match response.chunk().await {
                Ok(chunk) => chunk,
                // The status alone says that a refusal is one.
                Err(error) if !answer.is_success() => {
                    answer.cut_off = Some(transport::cause(&error, secrets));
                    return Ok(answer);
                }
                // A look can be repeated. A change has happened, and its answer may say elsewhere
                // where the object is.
                Err(error) if request.method == Method::Get => {
                    let status = answer.status_text();
                    return Err(transport::cut_off(&error, &status, request, secrets));
                }
                Err(error) => {
                    answer.body.clear();
                    answer.cut_off = Some(transport::cause(&error, secrets));
                    return Ok(answer);
                }
            };
            let Some(chunk) = chunk else {
                return Ok(answer);
            };
            let most = match answer.is_success() {
                true => settings.limits.answer_bytes,
                false => settings.limits.answer_bytes.min(REFUSAL_BYTES),
            };
            if answer.body.len() + chunk.len() > most {
                let most = most >> 20;
                if answer.is_success() && request.method == Method::Get {
                    return Err(SendError::lasting(Failure::new(format!(
                        "{} returned more than {most} MiB, which exceeds the provider's limit. \
                         Narrow the request, or report this to the provider's maintainer.",
                        request.describe(secrets),
                    ))));
                }
                if answer.is_success() {
                    answer.body.clear();
                }
                let cause = format!("it exceeds the limit of {most} MiB");
                answer.cut_off = Some(secrets.shown(&cause, 200));
                return Ok(answer);
            }
            answer.body.extend_from_slice(&chunk);
        }
    }

    /// A `303 See Other` without its body, which is only a note for browsers.
    pub(super) fn see_other(response: &reqwest::Response) -> Self {
        Self {
            status: 303,
            location: Self::new(303, response.headers()).location,
            headers: response.headers().clone(),
            ..Self::default()
        }
    }
}
