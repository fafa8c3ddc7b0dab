//! The identity token that a platform gives a workload, which stands in for a stored secret at the token endpoint.

use super::given::{self, Given};
use super::grant::{self, TokenRequest};
use super::parameters::oidc_parameters;
use super::{assertion, file};
use crate::client::servers::Servers;
use crate::declaration::{Authentication, Grant, OidcFlow};
use crate::failure::Failure;

/// How the encoded header of a JWT begins.
const JWT_START: &str = "eyJ";

pub(super) struct Identity {
    pub flow: OidcFlow,
    pub given: Given,
    pub is_file: bool,
}

impl Identity {
    /// The token or its file, if `scheme` takes one and it is set. The provider block wins over the environment.
    pub(super) fn find(
        scheme: &Authentication,
        servers: Servers<'_>,
    ) -> Result<Option<Self>, Failure> {
        let Some((sources, flow)) = scheme.oidc() else {
            return Ok(None);
        };
        let [token, file] = oidc_parameters(sources)
            .map(|one| given::find(&one, servers.config, servers.environment));
        let [(token_name, _), (file_name, _)] = sources;
        let (given, is_file) = match (token?, file?) {
            (Some(token), Some(file)) if token.place == file.place => {
                let text = format!(
                    "Both {} and {} are set. Remove one of them.",
                    token.origin, file.origin
                );
                return Err(Failure::of_attribute(file_name, text));
            }
            (Some(token), Some(file)) if file.place < token.place => (file, true),
            (Some(token), _) => (token, false),
            (None, Some(file)) => (file, true),
            (None, None) => return Ok(None),
        };
        // Errors show a path.
        if is_file && given.text().trim_start().starts_with(JWT_START) {
            let text = format!(
                "The value of {} is a token, not a path. Set `{token_name}` instead.",
                given.origin
            );
            return Err(Failure::of_attribute(file_name, text));
        }
        Ok(Some(Self {
            flow,
            given,
            is_file,
        }))
    }

    /// The present token. Platforms rotate the file.
    pub(super) fn token(&self) -> Result<String, Failure> {
        let token = match self.is_file {
            true => file::read(self.given.text()),
            false => Ok(self.given.text().trim().to_owned()),
        };
        let is_bare = |token: &str| {
            !token.is_empty()
                && token
                    .bytes()
                    .all(|one| one.is_ascii_graphic() && one != b'"')
        };
        let why = match token {
            Ok(token) if is_bare(&token) => return Ok(token),
            Ok(_) => "it has spaces, line breaks, quotes or other characters that no token has"
                .to_owned(),
            Err(why) => why,
        };
        let text = format!(
            "The provider could not take an identity token from {}: {why}.",
            self.given.origin
        );
        Err(Failure::new(text).advise(match self.is_file {
            true => "Set it to the path of a readable file that holds only the token.",
            false => "Set it to only the token.",
        }))
    }
}

/// The fields of the token request that name the grant and carry `token`.
pub(super) fn fields<'a>(grant: &Grant, flow: OidcFlow, token: &'a str) -> Vec<(&'a str, &'a str)> {
    let mut fields = match flow {
        OidcFlow::ClientAssertion => vec![
            ("grant_type", "client_credentials"),
            ("client_assertion_type", assertion::TYPE),
            ("client_assertion", token),
        ],
        OidcFlow::JwtBearer => vec![
            ("grant_type", "urn:ietf:params:oauth:grant-type:jwt-bearer"),
            ("assertion", token),
        ],
        OidcFlow::TokenExchange => vec![
            (
                "grant_type",
                "urn:ietf:params:oauth:grant-type:token-exchange",
            ),
            ("subject_token", token),
            ("subject_token_type", "urn:ietf:params:oauth:token-type:jwt"),
        ],
    };
    // No parameter may repeat (RFC 6749, section 3.2).
    fields.retain(|(name, _)| grant.fields.iter().all(|(stated, _)| stated != name));
    fields
}

/// The request that renews an access token without the identity token (RFC 8693, section 2.2.1).
pub(super) fn refresh_request(
    grant: &Grant,
    refresh: &str,
    client: Option<(&str, &str)>,
) -> TokenRequest {
    let describes_exchange = |name: &str| name == "grant_type" || name.ends_with("_token_type");
    let mut fields = grant.fields.to_vec();
    fields.retain(|(name, _)| !describes_exchange(name));
    grant::renewal(grant, refresh, fields, client)
}

/// The error for an identity token of `scheme` that is set to the empty string, as by a pipeline that could not fetch it.
pub(super) fn empty_failure(scheme: &Authentication, servers: Servers<'_>) -> Option<Failure> {
    let (sources, _) = scheme.oidc()?;
    let mut parameters = oidc_parameters(sources).into_iter();
    let empty = parameters.find(|one| given::is_empty(one, servers.config, servers.environment))?;
    let (attribute, variable) = empty.source;
    let text = format!(
        "`{attribute}` or the environment variable {variable} is empty, and no other credential is set. Check \
         the step that fetches the identity token, or unset it."
    );
    Some(Failure::of_attribute(attribute, text))
}
