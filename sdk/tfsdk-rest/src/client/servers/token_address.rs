//! Resolves the URL of a token endpoint.

use super::Servers;
use crate::client::endpoint::http_url;
use crate::declaration::{Grant, Source};
use crate::failure::Failure;
use reqwest::Url;

#[derive(Clone, Debug)]
pub(crate) enum TokenAddress {
    Known(Url),
    /// The URL of an issuer or its metadata, and the argument that would set the token URL instead.
    Discovered(Url, Option<Source>),
}

impl Servers<'_> {
    /// The URL at which `grant` requests tokens.
    ///
    /// # Errors
    /// The URL is missing or invalid, or would send secrets to another host than the configured one.
    pub(crate) fn token_address(&self, grant: &Grant) -> Result<TokenAddress, Failure> {
        let is_set = match grant.address {
            Some((attribute, variable)) => self.given(attribute, variable)?.is_some(),
            None => false,
        };
        if let Some((source, default)) = grant.discovery.filter(|_| !is_set) {
            let url = self.url("discovery URL", source, default)?;
            return Ok(TokenAddress::Discovered(url, grant.address));
        }
        Ok(TokenAddress::Known(match grant.address {
            Some(source) => self.url("token URL", source, grant.default_address)?,
            None => self.relative(grant.default_address)?,
        }))
    }

    /// The URL of a login at `path` below the endpoint.
    pub(crate) fn login_address(&self, path: &str) -> Result<TokenAddress, Failure> {
        Ok(TokenAddress::Known(self.endpoint()?.join(path)))
    }

    pub(super) fn url(
        &self,
        what: &str,
        (attribute, variable): Source,
        default: &str,
    ) -> Result<Url, Failure> {
        if let Some((text, origin)) = self.given(attribute, variable)? {
            if is_relative(&text) {
                return self.relative(&text);
            }
            return parse(attribute, &text, &origin);
        }
        let text = self.filled(default)?;
        if text.is_empty() {
            return Err(Failure::of_attribute(
                attribute,
                format!(
                    "The {what} is not configured. Set `{attribute}` in the provider block, \
                     or the environment variable {variable}."
                ),
            ));
        }
        if is_relative(&text) {
            return self.relative(&text);
        }
        if let Some(argument) = self.overriding_argument(default)? {
            return Err(Failure::of_attribute(
                attribute,
                format!(
                    "The provider's `{argument}` is set, so the {what} must be set too. Set \
                     `{attribute}` in the provider block, or the environment variable {variable}. \
                     Its default, {text}, applies only when `{argument}` is not set."
                ),
            ));
        }
        parse(attribute, &text, &format!("The provider's default {what}"))
    }

    /// A path, perhaps with a query: `/token` is at the root of the host of `endpoint`, and `./token` below `endpoint`.
    fn relative(&self, path: &str) -> Result<Url, Failure> {
        let path = if path.starts_with('.') {
            path.to_owned()
        } else {
            // A path alone: `//other.example` would be another host.
            format!("/{}", path.trim_start_matches(['/', '\\']))
        };
        self.endpoint()?.join("/").join(&path).map_err(|_| {
            Failure::new(format!(
                "The token URL path {path:?} is invalid. Configure a valid path or an absolute \
                 URL."
            ))
        })
    }
}

fn is_relative(url: &str) -> bool {
    ["/", "./", "../"]
        .iter()
        .any(|start| url.starts_with(start))
}

fn parse(attribute: &'static str, text: &str, origin: &str) -> Result<Url, Failure> {
    http_url(text).map_err(|what| {
        let text =
            format!("{origin} {what}. Use a URL such as \"https://login.example.com/token\".");
        Failure::of_attribute(attribute, text)
    })
}
