//! Signing in for one call, and what is said when the API does not take it.

use super::authentication::{Choice, Credentials, Token, TokenSource};
use super::endpoint::Endpoint;
use super::{Client, SendError, why};
use crate::failure::Failure;
use crate::value::secrets::Secrets;
use crate::wire::request::Request;
use crate::wire::response::Response;
use std::sync::Arc;
use tfsdk::Context;

/// What one request carries, and which tokens it took for that.
pub(super) struct Signed {
    pub credentials: Credentials,
    tokens: Vec<(Arc<TokenSource>, Token)>,
}

impl Signed {
    /// Whether a token has come to its end since it was taken, while the request waited for its turn.
    pub(super) fn has_aged(&self) -> bool {
        self.tokens.iter().any(|(_, token)| token.has_aged())
    }

    /// Whether the API has refused a token that can be got anew.
    pub(super) fn is_refused(&self, result: &Result<Response, SendError>) -> bool {
        let refused = matches!(result, Ok(response) if response.status == 401);
        if refused {
            for (source, token) in &self.tokens {
                source.refuse(token);
            }
        }
        refused && !self.tokens.is_empty()
    }
}

impl Client {
    /// What `request` signs in with.
    pub(super) fn choice(&self, request: &Request) -> Result<Choice, Failure> {
        let settings = &self.settings;
        let origin =
            |endpoint: &Result<Endpoint, Failure>| endpoint.as_ref().ok().map(Endpoint::origin);
        match settings.servers.get(request.server) {
            _ if request.anonymous => Ok(Choice::default()),
            Some(server) if origin(server) != origin(&settings.endpoint) => {
                settings.authenticator.choose_elsewhere(request.signing)
            }
            _ => settings.authenticator.choose(request.signing),
        }
    }

    pub(super) async fn signed(
        &self,
        context: &Context,
        request: &Request,
        secrets: &Secrets,
        choice: &Choice,
    ) -> Result<Signed, Failure> {
        let mut signed = Signed {
            credentials: choice.fixed.clone(),
            tokens: Vec::new(),
        };
        for source in &choice.tokens {
            let token = tokio::select! {
                biased;
                token = source.token(&self.settings, context) => token.map_err(|failure| {
                    failure.unsent(&request.describe(secrets))
                })?,
                () = context.cancelled() => return Err(Failure::new(format!(
                    "{} was not sent because {}.",
                    request.describe(secrets),
                    why(context)
                )).or_advise(super::resume(context))),
            };
            signed.credentials.extend(&token.credentials);
            signed.tokens.push((source.clone(), token));
        }
        Ok(signed)
    }

    /// What to look at when the API lets nobody, or not everybody, do that.
    pub(super) fn explained(
        &self,
        failure: Failure,
        request: &Request,
        response: &Response,
    ) -> Failure {
        let authenticator = &self.settings.authenticator;
        let choice = match authenticator.choose(request.signing) {
            Ok(choice) if !request.anonymous => choice,
            _ => return failure,
        };
        if !choice.lacking.is_empty() {
            return failure.advise(&format!(
                "This operation requires its own credentials, which are not configured: set {}.",
                choice.lacking
            ));
        }
        if response.status != 401 {
            return failure;
        }
        let ways = authenticator.ways();
        let origins = choice
            .origins
            .iter()
            .cloned()
            .chain(authenticator.hook.origins());
        let origins = Vec::from_iter(origins).join(" and ");
        match (origins.is_empty(), choice.tokens.is_empty()) {
            (true, _) if ways.is_empty() => failure,
            (true, _) => failure.advise(&format!("No credentials are configured: set {ways}.")),
            (false, true) => failure.advise(&format!(
                "The request used {origins}. Check that the credentials are correct and still \
                 valid."
            )),
            (false, false) => failure.advise(&format!(
                "The API rejected a token obtained with {origins}, and then a new one. Check \
                 that these tokens are valid for this API."
            )),
        }
    }
}
