//! Adds advice to a token request that has failed, by the `error` of its response (RFC 6749, 5.2).

use super::token::{Denied, TokenSource};
use crate::declaration::Flow;
use crate::failure::Failure;

impl TokenSource {
    pub(super) fn denied(&self, denied: &Denied) -> Failure {
        let failure = self.failure(&denied.text);
        match denied.error.as_deref() {
            None if denied.transient => failure
                .or_advise(
                    "Check that the token URL is correct and its server is available, then run \
                 Terraform again.",
                )
                .transient(),
            None => failure
                .or_advise("Check the token URL or `endpoint` in the provider configuration."),
            Some("invalid_scope") => failure.and(&format!(
                "The provider requested the scopes {:?}. Check that the client is allowed to use \
                 them.",
                self.grant().scopes
            )),
            Some("invalid_grant") if self.grant().flow == Flow::RefreshToken && self.identity.is_none() => failure.and(&format!(
                "The request used {}. Check that the refresh token is still valid. One that the server accepts only \
                 once cannot work: Terraform starts the provider again for the plan and for the apply, and each \
                 start sends the configured token. Use another credential then.", self.origins)),
            Some(_) if self.identity.is_some() => failure.and(&format!(
                "The request used {}. Check that the identity token has not expired, that the server trusts its issuer, \
                 subject and audience, and whether the server needs a client ID.", self.origins)),
            Some(_) => failure.and(&format!(
                "The request used {}. Check that the credentials are correct and still valid.",
                self.origins
            )),
        }
    }
}
