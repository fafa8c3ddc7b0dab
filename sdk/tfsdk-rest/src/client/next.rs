//! Builds the request for a link in a response, such as the next page or an operation to poll. Only links to the API's
//! own host are followed, because the request carries its credentials.

use super::Client;
use crate::declaration::Signing;
use crate::failure::Failure;
use crate::value::secrets::Secrets;
use crate::wire::request::Request;
use crate::wire::response::Response;
use percent_encoding::percent_decode_str;

impl Client {
    /// `address` without the query parameters that hold credentials, which the API may echo, whole or masked.
    pub(crate) fn without_credentials(&self, signing: Signing, address: &str) -> String {
        let Some((path, query)) = address.split_once('?') else {
            return address.to_owned();
        };
        let choice = self.settings.authenticator.choose(signing);
        let names = choice.map_or_else(|_| Vec::new(), |choice| choice.parameters());
        let is_secret = |pair: &&str| {
            let name = pair.split('=').next().unwrap_or_default();
            names
                .iter()
                .any(|one| *one == percent_decode_str(name).decode_utf8_lossy())
        };
        let kept: Vec<_> = query.split('&').filter(|pair| !is_secret(pair)).collect();
        format!("{path}?{}", kept.join("&"))
    }

    /// `request` with the path that has given `response`, against which relative links are resolved (RFC 3986, 5.1.3).
    pub(crate) fn as_answered(
        &self,
        request: &Request,
        response: &Response,
        secrets: &Secrets,
    ) -> Request {
        let target = response
            .redirected_to
            .as_ref()
            .and_then(|url| self.next(request, url, secrets).ok());
        let (path, from) = target.map_or_else(
            || (request.path.clone(), request.from),
            |target| (target.path, target.from),
        );
        Request {
            path,
            from,
            ..request.clone()
        }
    }

    /// A copy of `request` for `address`, a link in its response.
    pub(crate) fn next(
        &self,
        request: &Request,
        address: &str,
        secrets: &Secrets,
    ) -> Result<Request, Failure> {
        let endpoint = self.endpoint(request)?;
        let address = &self.without_credentials(request.signing, address);
        let found = endpoint.resolve(&request.path, address).map_err(|host| {
            let (place, why) = match host.as_str() {
                "" | "null" => ("an invalid URL", "it cannot be resolved"),
                host => (host, "it is on another host"),
            };
            Failure::new(format!(
                "The response to {} links to {}. The provider did not follow the link because \
                 {why}. Check the provider's `{}`.",
                request.describe(secrets),
                secrets.shown(place, 200),
                request.address()
            ))
        })?;
        let mut next = request.clone();
        // A link relative to a host-based path is host-based too.
        if request.from == crate::wire::request::From::Endpoint {
            next.from = found.from;
        }
        next.path = found.path;
        next.fixed_query = None;

        let pairs = found.query.split('&').filter(|pair| !pair.is_empty());
        next.query = pairs
            .map(|pair| pair.split_once('=').unwrap_or((pair, "")))
            .map(|(name, value)| (name.to_owned(), value.to_owned()))
            .collect();
        Ok(next)
    }
}
