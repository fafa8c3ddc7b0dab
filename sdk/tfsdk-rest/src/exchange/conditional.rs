//! Conditional requests: sending `If-Match` and recording the `ETag` of the response.

use super::{Exchange, Reply, etag};
use crate::declaration::{IfMatch, Operation};
use crate::failure::{Failure, Observation, REPORT};
use crate::wire::request::Request;
use crate::wire::response::Response;
use http::header::{ACCEPT_ENCODING, HeaderValue, IF_MATCH};

impl Exchange<'_> {
    /// Sends a request, with `If-Match` if `operation` takes it, and saves the response's `ETag` in the private state.
    /// A weak `ETag`, or any in the create of a singleton, is sent only after the server has demanded one.
    pub(super) async fn send_conditional(
        &self,
        operation: &Operation,
        mut request: Request,
    ) -> Result<Reply, Failure> {
        let Some((binding, private)) = &self.object else {
            return self.send(&request).await;
        };
        // A proxy that compresses a response weakens its ETag.
        if etag::is_used(binding) {
            let identity = HeaderValue::from_static("identity");
            request.headers.push((ACCEPT_ENCODING, identity));
        }
        let update = self.update_behind(operation);
        let takes_tag = update.unwrap_or(operation).if_match.filter(IfMatch::is_tag);
        let version = takes_tag.and_then(|_| private.etag());
        let version = version.and_then(|tag| HeaderValue::from_bytes(tag.as_bytes()).ok());
        let mut condition = version.map(|tag| (IF_MATCH, tag));
        if update.is_none() && !etag::is_withheld(operation, private) {
            request.headers.extend(condition.take());
        }
        let response = loop {
            let response = self.response(&request).await?;
            match condition.take() {
                Some(withheld) if demands_condition(&response) => request.headers.push(withheld),
                _ => break response,
            }
        };
        let observation = self.gone_by_error(operation, &request.path, &response);
        let reply = self.with_observation(self.reply(&request, response), observation);
        if let Reply::Accepted(accepted) = &reply {
            etag::learn(private, binding, operation, &accepted.response);
        }
        Ok(reply)
    }

    /// The update, if `operation` is a create with the same method and path, as that of a singleton is.
    pub(crate) fn update_behind(&self, operation: &Operation) -> Option<&'static Operation> {
        let binding = self.resource?.binding;
        let (create, update) = binding.create.as_ref().zip(binding.update.as_ref())?;
        let is_same = (create.method, create.path) == (update.method, update.path);
        (is_same && std::ptr::eq(create, operation)).then_some(update)
    }

    pub(super) fn explain_missing_precondition(
        &self,
        failure: Failure,
        request: &Request,
    ) -> Failure {
        if request.headers.iter().any(|(name, _)| name == IF_MATCH) {
            return failure.advise(REPORT);
        }
        let failure = failure
            .and("The API requires an If-Match header, which the provider does not send.")
            .advise(REPORT);
        self.suggest(failure, Some(Observation::PreconditionRequired))
    }
}

/// Whether a request was rejected for lacking `If-Match`.
fn demands_condition(response: &Response) -> bool {
    match response.status {
        412 | 428 => true,
        400..500 => {
            let body = String::from_utf8_lossy(&response.body).to_ascii_lowercase();
            body.contains("if-match") || body.contains("etag")
        }
        _ => false,
    }
}

pub(super) fn explain_failed_precondition(
    failure: Failure,
    request: &Request,
    response: &Response,
) -> Failure {
    let is_conditional = request.headers.iter().any(|(name, _)| name == IF_MATCH);
    match (is_conditional, response.doubtful) {
        (false, _) => failure,
        (true, false) => failure.advise(etag::CHANGED),
        (true, true) => failure.advise(
            "The object has changed since Terraform last read it, either by an earlier attempt \
             of this request or outside Terraform. Plan again to see its current state, then \
             apply.",
        ),
    }
}
