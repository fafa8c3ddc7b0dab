//! The message for an error response, with advice by status and method.

use super::Client;
use crate::declaration::Method;
use crate::failure::{Failure, RETRY};
use crate::value::secrets::Secrets;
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
        let status = response.status_text();
        let message = response
            .explanation(secrets)
            .filter(|said| !status.ends_with(said.as_str()) && said.as_str() != "{}")
            .map_or_else(|| ".".to_owned(), |said| format!(": {said}"));
        let call = request.describe(secrets);
        let mut failure = Failure::new(format!("{call} returned {status}{message}"))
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
        (400..=499, Method::Get) => format!(
            "Check the IDs and arguments that the request is built from. If they are valid, \
             {OTHERWISE}."
        ),
        (400..=499, _) => format!(
            "Correct the values that the API rejects in the configuration. If they are valid, \
             {OTHERWISE}."
        ),
        _ => format!("Check the provider's `{endpoint}` and any proxy in front of the API."),
    }
}
