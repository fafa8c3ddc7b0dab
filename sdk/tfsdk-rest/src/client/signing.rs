//! Chooses and obtains the credentials for one request, and adds advice to authentication errors.

use super::authentication::{Choice, Credentials, Token, TokenSource};
use super::endpoint::Endpoint;
use super::{Client, SendError, Settings, cancelled_before_sending};
use crate::failure::Failure;
use crate::value::secrets::Secrets;
use crate::wire::request::Request;
use crate::wire::response::Response;
use std::sync::Arc;
use tfsdk::Context;
use tfsdk_conventions::secret;

/// The credentials of one request, and the tokens among them with their sources.
pub(super) struct Signed {
    pub credentials: Credentials,
    tokens: Vec<(Arc<TokenSource>, Token)>,
}

impl Signed {
    /// Whether a token has expired while the request was queued.
    pub(super) fn is_due_for_renewal(&self) -> bool {
        self.tokens
            .iter()
            .any(|(_, token)| token.is_due_for_renewal())
    }

    /// Whether the API may have rejected a token as expired. If so, discards the token.
    pub(super) fn is_refused(&self, result: &Result<Response, SendError>) -> bool {
        let mut is_refused = false;
        for (source, token) in &self.tokens {
            if matches!(result, Ok(response) if token.credentials.is_expired(response)) {
                source.refuse(token);
                is_refused = true;
            }
        }
        is_refused
    }
}

impl Settings {
    /// Whether users have set any credential: that of a scheme, a client certificate, or a header with such a name. An
    /// unknown value may be one.
    pub(crate) fn has_credentials(&self) -> bool {
        let Ok(connections) = &self.connections else {
            return true;
        };
        let is_credential = |name: &str| {
            secret::mentions_credential(name)
                || ["auth", "cookie", "key", "token"]
                    .iter()
                    .any(|word| name.contains(word))
        };
        self.authenticator.has_credentials()
            || connections.certificates.client.is_some()
            || connections
                .headers
                .keys()
                .any(|name| is_credential(name.as_str()))
    }

    /// Tells users how to set a credential.
    pub(crate) fn credentials_advice(&self) -> String {
        match self.authenticator.describe_options().as_str() {
            "" => "Set the credentials in the provider block.".to_owned(),
            options => format!("Set {options}."),
        }
    }
}

impl Client {
    pub(crate) fn has_credentials(&self) -> bool {
        self.settings.has_credentials()
    }

    pub(crate) fn credentials_advice(&self) -> String {
        self.settings.credentials_advice()
    }

    /// Selects the security schemes for `request`.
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

    /// Obtains the credentials for `choice`, and fetches tokens where needed.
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
                () = context.cancelled() => {
                    return Err(cancelled_before_sending(context, request, secrets));
                }
            };
            signed.credentials.extend(&token.credentials);
            signed.tokens.push((source.clone(), token));
        }
        Ok(signed)
    }

    /// The outcome of a request whose new session was rejected too. Its callers would take a 200 for the object, or a 404
    /// for its absence.
    pub(super) fn after_renewal(
        request: &Request,
        response: Response,
        (signed, secrets): (&Signed, &Secrets),
    ) -> Result<Response, SendError> {
        if matches!(response.status, 401 | 403) || !signed.credentials.is_expired(&response) {
            return Ok(response);
        }
        let said = response.explanation(secrets);
        let said = said.map_or_else(|| ".".to_owned(), |said| format!(": {said}"));
        let failure = Failure::new(format!(
            "{} returned {} for an expired session, also after a new login{said}",
            request.describe(secrets),
            response.status_text()
        ))
        .introduced_by("The API did not accept the session.");
        let advice =
            "Check that the credentials are correct, and have permission for this request.";
        Err(SendError::unsent(failure.advise(advice)))
    }

    /// Adds advice on the credentials to a rejected request.
    pub(super) fn with_credentials_advice(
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
        let ways = authenticator.describe_options();
        let of_hook = authenticator.hook.origins();
        let of_hook = of_hook.filter(|origin| !choice.origins.contains(origin));
        let origins = Vec::from_iter(choice.origins.iter().cloned().chain(of_hook)).join(" and ");
        match (origins.is_empty(), choice.tokens.is_empty()) {
            (true, _) if ways.is_empty() => failure,
            (true, _) => failure.advise(&format!("No credentials are configured: set {ways}.")),
            // A 403 for known credentials is about their permissions.
            (false, _) if response.status != 401 => failure,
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
