//! The message for an error response, with a first sentence and advice by status and method.

use super::Client;
use crate::declaration::Method;
use crate::failure::{Failure, RETRY};
use crate::value::secrets::{Secrets, Shown};
use crate::wire::request::Request;
use crate::wire::response::Response;

impl Client {
    /// The failure of `request`, to which the API returned an error status.
    pub(crate) fn refusal(
        &self,
        request: &Request,
        response: &Response,
        secrets: &Secrets,
    ) -> Failure {
        let explanation = response.explanation(secrets);
        let message = explanation.as_ref().map_or("", Shown::as_str);
        self.refusal_with_message(request, response, secrets, message)
    }

    /// Like `refusal`, with only this `message` of the server, which must be masked.
    pub(crate) fn refusal_with_message(
        &self,
        request: &Request,
        response: &Response,
        secrets: &Secrets,
        message: &str,
    ) -> Failure {
        let (call, status) = (request.describe(secrets), response.status_text());
        let text = if status.ends_with(message) || message == "{}" {
            format!("{call} returned {status}.")
        } else {
            format!("{call} returned {status}: {message}")
        };
        let mut failure = Failure::new(text)
            .introduced_by(introduction(request, response))
            .with_status(response.status)
            .or_advise(&advice(request, response, self.settings.limits.offers_pace));
        if response.is_exhausted && !response.is_rate_limited() {
            failure = self.after_last_retry(failure);
        }
        if let Some(late) = &response.late {
            failure = failure.advise(late);
        }
        if let Some(reset) = response.reset() {
            failure = failure.and(&format!("The rate limit resets in {} s.", reset.as_secs()));
        }
        if matches!(response.status, 401 | 403) && !response.is_rate_limited() {
            failure = self.with_credentials_advice(failure, request, response);
        }
        failure
    }
}

fn introduction(request: &Request, response: &Response) -> &'static str {
    match (response.status, request.method) {
        _ if response.is_rate_limited() => "The API has received too many requests.",
        (401, _) => "The API did not accept the credentials.",
        (402 | 403 | 407, _) => "Access was denied.",
        (404 | 410, _) => "The API did not find an object.",
        (405 | 406 | 411 | 415 | 501, _) => "The API does not support this request.",
        (408 | 425 | 500.., _) => "The API failed.",
        (400..=499, Method::Delete) => "The API refused the deletion.",
        (409 | 412 | 423 | 424, _) => "The API reported a conflict.",
        (413 | 414 | 431, _) => "The values are too large for the API.",
        (400 | 422, _) => "The API rejected the values.",
        _ => "The API did not accept the request.",
    }
}

fn advice(request: &Request, response: &Response, offers_pace: bool) -> String {
    const OTHERWISE: &str = "report this to the provider's maintainer";
    let endpoint = request.address();
    match (response.status, request.method) {
        _ if response.is_rate_limited() && offers_pace => {
            "The API's rate limit is exceeded. In the provider block, set `requests_per_second` below \
             that limit, or raise `max_retries`."
                .into()
        }
        _ if response.is_rate_limited() => {
            "The API's rate limit is exceeded. Run Terraform again later, or send fewer requests \
             at a time with `-parallelism`."
                .into()
        }
        (401, _) => "Check the credentials in the provider configuration.".into(),
        (402, _) => "Check the account's plan and billing with the API's operator.".into(),
        (403, _) => "Use credentials that have permission for this request, or ask the API's \
                     operator to grant it."
            .into(),
        (404 | 410, _) => format!(
            "Check that the objects that the request refers to exist, and that the provider's \
             `{endpoint}` is correct, including its base path."
        ),
        (406, _) => format!(
            "If an argument or a configured header selects the format or version of the response, \
             correct or remove it. Otherwise, {OTHERWISE}."
        ),
        (405 | 411 | 415 | 501, _) => format!(
            "Check that the provider's `{endpoint}` points to a version of the API that supports \
             this request. If it does, {OTHERWISE}."
        ),
        (407, _) => "Check the proxy's credentials in HTTPS_PROXY or HTTP_PROXY.".into(),
        (408 | 425 | 500.., _) => RETRY.into(),
        (400 | 409 | 412 | 422 | 423 | 424, Method::Delete) => {
            "Check whether the object is in use, protected or busy. Resolve that, then apply again."
                .into()
        }
        (409 | 412 | 423 | 424, _) => "Check whether the object is busy or conflicts with another \
                                       one. Resolve that, then run Terraform again."
            .into(),
        (413 | 414 | 431, _) => "Reduce the size of the values in the configuration, or ask the \
                                 API's operator to raise the limit."
            .into(),
        (400..=499, Method::Get) => "Check the IDs and arguments that the request is built from.".into(),
        (400..=499, _) => "Correct the values that the API rejects in the configuration.".into(),
        _ => format!("Check the provider's `{endpoint}` and any proxy in front of the API."),
    }
}
