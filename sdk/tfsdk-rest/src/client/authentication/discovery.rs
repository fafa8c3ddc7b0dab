//! OpenID Connect discovery: finds the token endpoint in an issuer's metadata (also RFC 8414). No IO.

use crate::value::secrets::Secrets;
use reqwest::Url;
use tfsdk::value::json::Json;

const WELL_KNOWN: &str = "/.well-known/";

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct TokenEndpoint {
    pub url: Url,
    /// Whether it accepts a client secret only in the body.
    pub client_in_body: bool,
    /// As the metadata spells it; `None` without discovery.
    pub issuer: Option<String>,
}

impl TokenEndpoint {
    /// The values to try as the `aud` of a client assertion, in order.
    ///
    /// FAPI 2.0 (5.3.2.1) requires the issuer. Some servers accept only their token URL, but metadata that names another
    /// server's token URL could then use the assertion there.
    pub(super) fn audiences(&self) -> Vec<&str> {
        let issuer = self.issuer.as_deref();
        let is_own = issuer.is_none_or(|issuer| {
            Url::parse(issuer).is_ok_and(|issuer| issuer.origin() == self.url.origin())
        });
        Vec::from_iter(issuer.into_iter().chain(is_own.then(|| self.url.as_str())))
    }
}

/// The URL of the metadata, which `url` is already unless it names the issuer.
pub(super) fn metadata_url(url: &Url) -> Url {
    let mut url = url.clone();
    if !url.path().contains(WELL_KNOWN) {
        let issuer = url.path().trim_end_matches('/');
        url.set_path(&format!("{issuer}{WELL_KNOWN}openid-configuration"));
    }
    url
}

/// The issuer whose metadata is at `url`, without a final slash.
fn issuer(url: &Url) -> String {
    let (before, after) = url.path().split_once(WELL_KNOWN).unwrap_or_default();
    let after = after.find('/').map_or("", |start| &after[start..]);
    let issuer = format!("{}{before}{after}", url.origin().ascii_serialization());
    issuer.trim_end_matches('/').to_owned()
}

/// The token endpoint in `body`, the metadata from `url`.
///
/// # Errors
/// Why the metadata is not used, as the end of a sentence.
pub(super) fn token_endpoint(
    url: &Url,
    body: &[u8],
    secrets: &Secrets,
) -> Result<TokenEndpoint, String> {
    let json = Json::parse_bytes(body).map_err(|_| "did not return JSON")?;
    let text = |name: &str| {
        let text = json.get(name).and_then(Json::as_str);
        text.ok_or_else(|| format!("returned no `{name}`"))
    };
    let (stated, expected) = (text("issuer")?, issuer(url));
    if !Url::parse(stated).is_ok_and(|stated| stated.as_str().trim_end_matches('/') == expected) {
        let stated = secrets.shown(stated, 200);
        return Err(format!(
            "returned the issuer {stated} instead of {expected}"
        ));
    }
    let endpoint = Url::parse(text("token_endpoint")?).ok();
    let endpoint = endpoint
        .filter(|one| matches!(one.scheme(), "http" | "https") && !one.authority().contains('@'))
        .ok_or("returned a `token_endpoint` that is not an HTTP URL without credentials")?;
    if endpoint.scheme() == "http" && (url.scheme() != "http" || endpoint.host() != url.host()) {
        let origin = secrets.shown(&endpoint.origin().ascii_serialization(), 200);
        return Err(format!(
            "returned a `token_endpoint` on {origin}, which would receive credentials without TLS"
        ));
    }
    let supports = |method: &str| match json.get("token_endpoint_auth_methods_supported") {
        Some(Json::Array(methods)) => methods.iter().any(|one| one.as_str() == Some(method)),
        _ => false,
    };
    Ok(TokenEndpoint {
        url: endpoint,
        issuer: Some(stated.to_owned()),
        client_in_body: supports("client_secret_post") && !supports("client_secret_basic"),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(url: &str, issuer: &str, endpoint: &str) -> Result<String, String> {
        let body = format!(r#"{{"issuer":"{issuer}","token_endpoint":"{endpoint}"}}"#);
        let url = metadata_url(&url.parse().unwrap());
        token_endpoint(&url, body.as_bytes(), &Secrets::default()).map(|found| found.url.into())
    }

    #[test]
    fn the_issuer_must_be_the_one_of_the_url() {
        for url in [
            "https://a.test/r",
            "https://a.test/r/",
            "https://a.test/r/.well-known/openid-configuration?p=1",
            "https://a.test/.well-known/oauth-authorization-server/r",
        ] {
            let with = |issuer| found(url, issuer, "https://b.test/t");
            for issuer in ["https://a.test/r", "https://a.test:443/r/"] {
                assert_eq!(with(issuer).as_deref(), Ok("https://b.test/t"), "{url}");
            }
            for issuer in ["https://a.test", "http://a.test/r", "https://b.test/r", "r"] {
                assert!(
                    with(issuer)
                        .unwrap_err()
                        .contains("instead of https://a.test/r")
                );
            }
        }
    }

    #[test]
    fn a_token_url_is_an_audience_only_on_the_origin_of_its_issuer() {
        for (issuer, url, expected) in [
            (None, "https://b.test/t", &["https://b.test/t"][..]),
            (
                Some("https://a.test"),
                "https://a.test/t",
                &["https://a.test", "https://a.test/t"],
            ),
            (
                Some("https://a.test"),
                "https://b.test/t",
                &["https://a.test"],
            ),
        ] {
            let endpoint = TokenEndpoint {
                url: url.parse().unwrap(),
                client_in_body: false,
                issuer: issuer.map(str::to_owned),
            };
            assert_eq!(endpoint.audiences(), expected);
        }
    }

    #[test]
    fn plain_http_is_accepted_only_from_the_same_host_without_tls() {
        for (issuer, endpoint, accepted) in [
            ("http://a.test", "http://a.test:81/t", true),
            ("http://a.test", "https://b.test/t", true),
            ("http://a.test", "http://b.test/t", false),
            ("https://a.test", "http://a.test/t", false),
            ("https://a.test", "https://user@a.test/t", false),
            ("https://a.test", "unix:///t", false),
            ("https://a.test", "/t", false),
        ] {
            let result = found(issuer, issuer, endpoint);
            assert_eq!(result.is_ok(), accepted, "{endpoint}: {result:?}");
        }
    }
}
