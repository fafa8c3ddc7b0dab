//! The API's base URL: the provider's `endpoint`, validated once.

use crate::failure::Failure;
use crate::wire::request::From;
use percent_encoding::percent_decode_str;
use reqwest::Url;

/// An absolute `http` or `https` address without query, fragment or credentials, or a Unix socket.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Endpoint {
    url: Url,
    base: String,
    /// The path of the Unix socket that serves `url`.
    socket: Option<String>,
}

/// An address on the API's own host.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Resolved {
    pub from: From,
    pub path: String,
    /// Without its question mark.
    pub query: String,
}

/// Parses an absolute `http` or `https` URL without credentials. The error continues a sentence.
pub(super) fn http_url(text: &str) -> Result<Url, &'static str> {
    let url = Url::parse(text.trim()).map_err(|_| "is not an absolute URL")?;
    match url.scheme() {
        "http" | "https" if !url.has_host() => Err("has no host"),
        "http" | "https" if !url.username().is_empty() || url.password().is_some() => Err(
            "must not contain a username or password; set credentials in their own provider \
             arguments",
        ),
        "http" | "https" => Ok(url),
        _ => Err("must start with http:// or https://"),
    }
}

impl Endpoint {
    /// Checks `text`, the value of `attribute`, which came from `origin` (`The provider's endpoint`, say).
    pub(crate) fn parse(
        attribute: &'static str,
        text: &str,
        origin: &str,
    ) -> Result<Self, Failure> {
        if let Some(rest) = text.trim().strip_prefix("unix:") {
            return Self::on_socket(attribute, rest, origin);
        }
        let wrong = |what: &str| {
            Failure::of_attribute(
                attribute,
                format!("{origin} {what}. Use a URL such as \"https://api.example.com/v1\"."),
            )
        };
        let url = http_url(text).map_err(wrong)?;
        if url.query().is_some() || url.fragment().is_some() {
            return Err(wrong("must not contain a query or fragment"));
        }
        let base = url.path().trim_end_matches('/').to_owned();
        Ok(Self {
            base,
            ..Self::of(&url)
        })
    }

    /// `rest` is `///run/api.sock`, or `///run/api.sock:/v1` with a base path.
    fn on_socket(attribute: &'static str, rest: &str, origin: &str) -> Result<Self, Failure> {
        let wrong = |what: &str| Failure::of_attribute(attribute, format!("{origin} {what}."));
        if cfg!(not(unix)) {
            return Err(wrong(
                "is a Unix socket, which the provider does not support on this system",
            ));
        }
        let rest = rest.strip_prefix("//").unwrap_or(rest);
        let (path, base) = rest.split_once(":/").unwrap_or((rest, ""));
        let path = percent_decode_str(path).decode_utf8().ok();
        let Some(path) = path.filter(|path| {
            path.starts_with('/') && !path.ends_with('/') && !path.contains(char::is_control)
        }) else {
            return Err(wrong(
                "does not have the absolute path of a socket. Use a URL such as \
                 \"unix:///run/api.sock\", or \"unix:///run/api.sock:/v1\" with a base path",
            ));
        };
        Ok(Self {
            socket: Some(path.into_owned()),
            ..Self::parse(attribute, &format!("http://localhost/{base}"), origin)?
        })
    }

    pub(crate) fn socket(&self) -> Option<&str> {
        self.socket.as_deref()
    }

    /// The scheme, host and port, or the socket.
    pub(crate) fn origin(&self) -> String {
        match &self.socket {
            Some(path) => format!("unix://{path}"),
            None => self.url.origin().ascii_serialization(),
        }
    }

    /// The endpoint at the root of `url`, which must be valid.
    pub(crate) fn of(url: &Url) -> Self {
        Self {
            url: url.clone(),
            base: String::new(),
            socket: None,
        }
    }

    /// The URL of `path`, which starts with `/`, below this endpoint.
    pub(crate) fn join(&self, path: &str) -> Url {
        let mut url = self.url.clone();
        url.set_path(&format!("{}{path}", self.base));
        url
    }

    /// Whether it has no base path.
    pub(crate) fn is_bare(&self) -> bool {
        self.base.is_empty()
    }

    /// This endpoint with `path` appended to its base path.
    pub(crate) fn below(&self, path: &str) -> Self {
        let mut endpoint = self.clone();
        endpoint.base.push_str(path.trim_end_matches('/'));
        endpoint
    }

    /// This endpoint with `path` as its base path.
    pub(crate) fn at(&self, path: &str) -> Self {
        let mut endpoint = self.clone();
        endpoint.base = path.trim_end_matches('/').to_owned();
        endpoint
    }

    /// Resolves `address`, a link in the response to a request for `path`.
    ///
    /// # Errors
    /// The link's origin if it is not the endpoint's, or an empty string if the link is invalid.
    pub(crate) fn resolve(&self, path: &str, address: &str) -> Result<Resolved, String> {
        let from = self.join(path);
        let mut url = from.join(address.trim()).map_err(|_| String::new())?;
        // A server behind a TLS-terminating proxy links to http.
        let is_downgraded = url.scheme() == "http" && url.port().is_none() && self.is_encrypted();
        if is_downgraded && url.host() == from.host() {
            url.set_scheme("https").map_err(|()| String::new())?;
            let _ = url.set_port(from.port());
        }
        if url.origin() != from.origin() {
            return Err(url.origin().ascii_serialization());
        }
        let query = url.query().unwrap_or_default().to_owned();
        let found = url.path();
        let below = found
            .strip_prefix(&self.base)
            .filter(|rest| rest.starts_with('/'))
            // Some servers link to the same path without the base path.
            .or_else(|| Some(found).filter(|found| from.path() == format!("{}{found}", self.base)));
        Ok(Resolved {
            from: match below {
                Some(_) => From::Endpoint,
                None => From::Host,
            },
            path: below.unwrap_or(found).to_owned(),
            query,
        })
    }

    pub(crate) fn is_encrypted(&self) -> bool {
        self.url.scheme() == "https"
    }

    /// Whether the API runs on this machine, so that no proxy should be used.
    pub(crate) fn is_local(&self) -> bool {
        let host = self.url.host_str().unwrap_or_default();
        let address = host.trim_matches(['[', ']']).parse::<std::net::IpAddr>();
        host == "localhost" || address.is_ok_and(|address| address.is_loopback())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(text: &str) -> Result<Endpoint, Failure> {
        Endpoint::parse("endpoint", text, "The attribute `endpoint`")
    }

    #[test]
    fn paths_join_with_one_slash() {
        for (endpoint, joined) in [
            ("https://h", "https://h/a%2Fb/c/"),
            ("https://h/", "https://h/a%2Fb/c/"),
            ("http://h:81/v1", "http://h:81/v1/a%2Fb/c/"),
            ("http://h/v1/ ", "http://h/v1/a%2Fb/c/"),
        ] {
            assert_eq!(parse(endpoint).unwrap().join("/a%2Fb/c/").as_str(), joined);
        }
    }

    #[test]
    #[cfg(unix)]
    fn a_socket_may_have_a_base_path() {
        for (text, socket, joined) in [
            ("unix:///run/a.sock", "/run/a.sock", "http://localhost/x"),
            ("unix:/a%20b:/v1/", "/a b", "http://localhost/v1/x"),
        ] {
            let endpoint = parse(text).unwrap();
            assert_eq!(endpoint.socket(), Some(socket));
            assert_eq!(endpoint.join("/x").as_str(), joined);
        }
        for text in ["unix:", "unix://a.sock", "unix:///", "unix:///a%00"] {
            let failure = parse(text).unwrap_err().to_string();
            assert!(failure.contains("absolute path"), "{text}: {failure}");
        }
    }

    #[test]
    fn wrong_addresses_are_explained() {
        for (endpoint, words) in [
            ("", "not an absolute URL"),
            ("api.example.com", "not an absolute URL"),
            ("/v1", "not an absolute URL"),
            ("ftp://h", "http:// or https://"),
            ("file:///etc/passwd", "http:// or https://"),
            ("https://user:pw@h", "username or password"),
            ("https://h?x=1", "query"),
            ("https://h#x", "fragment"),
        ] {
            let failure = parse(endpoint).unwrap_err().to_string();
            assert!(failure.contains(words), "{endpoint}: {failure}");
            assert!(!failure.contains("pw"), "{failure}");
        }
    }

    #[test]
    fn addresses_of_answers_stay_on_the_host() {
        let at = |endpoint: &str, address: &str| {
            let resolved = parse(endpoint).unwrap().resolve("/drinks", address)?;
            let from = match resolved.from {
                From::Endpoint => "",
                From::Host => "host:",
            };
            Ok::<_, String>(format!("{from}{}?{}", resolved.path, resolved.query))
        };
        for (endpoint, address, found) in [
            (
                "https://h/v1",
                "https://h/v1/drinks?page=2",
                "/drinks?page=2",
            ),
            (
                "https://h/v1",
                "http://h/v1/drinks?page=2",
                "/drinks?page=2",
            ),
            ("https://h:444/v1", "http://h/v1/drinks?a", "/drinks?a"),
            ("https://h/v1", "/v1/drinks?page=2", "/drinks?page=2"),
            ("https://h/v1", "/drinks?page=2", "/drinks?page=2"),
            (
                "https://h/v1",
                "/v12/drinks?page=2",
                "host:/v12/drinks?page=2",
            ),
            ("https://h/v1", "/other", "host:/other?"),
            ("https://h/v1", "?c=a%2Fb%3D", "/drinks?c=a%2Fb%3D"),
            ("https://h", "//h/drinks?page=2#x", "/drinks?page=2"),
            ("https://h", "../x/./y", "/x/y?"),
            ("https://h", "https://user:pw@h/drinks", "/drinks?"),
        ] {
            assert_eq!(at(endpoint, address).as_deref(), Ok(found), "{address}");
        }
        for (endpoint, address, origin) in [
            (
                "https://h",
                "https://evil.example/drinks",
                "https://evil.example",
            ),
            ("https://h", "//evil.example/drinks", "https://evil.example"),
            ("https://h", "https://h:444/drinks", "https://h:444"),
            ("http://h", "https://h/drinks", "https://h"),
            ("https://h", "http://h:81/drinks", "http://h:81"),
            ("https://h", "javascript:alert(1)", "null"),
            ("https://h", "https://", ""),
        ] {
            assert_eq!(at(endpoint, address).unwrap_err(), origin, "{address}");
        }
    }

    #[test]
    fn this_machine_is_known() {
        for endpoint in ["http://127.0.0.1:1", "http://[::1]/", "http://localhost"] {
            assert!(parse(endpoint).unwrap().is_local(), "{endpoint}");
        }
        assert!(!parse("http://example.com").unwrap().is_local());
    }
}
