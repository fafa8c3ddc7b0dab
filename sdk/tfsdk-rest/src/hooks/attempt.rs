//! One attempt of a request, as the `before_request` hook sees it.

use super::Outcome;
use crate::declaration::Source;
use crate::wire::request::TRANSPORT_HEADERS;
use http::header::{self, HeaderName, HeaderValue};
use reqwest::Url;

/// A request that is about to be sent, with its credentials and its encoded body.
///
/// Each retry and redirect is a new attempt, without the changes to the previous one. Changes are not logged.
///
/// # Examples
///
/// ```
/// use tfsdk_rest::hooks::{Attempt, Outcome};
///
/// # fn sign(_key: &str, _parts: &[&[u8]]) -> String { String::new() }
/// pub fn before_request(attempt: &mut Attempt<'_>) -> Outcome {
///     let key = attempt.argument("secret_key")?;
///     let signature = sign(key, &[attempt.url().as_bytes(), attempt.body()]);
///     attempt.set_header("X-Signature", &signature)
/// }
/// ```
pub struct Attempt<'a> {
    pub(crate) request: &'a mut reqwest::Request,
    pub(crate) arguments: &'a [(Source, Option<&'a str>)],
    pub(crate) anonymous: bool,
}

impl std::fmt::Debug for Attempt<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Attempt").finish_non_exhaustive()
    }
}

impl<'a> Attempt<'a> {
    /// The value of one of the mapping's `provider.arguments`, from the provider block or the environment.
    ///
    /// # Errors
    /// It is not set or not declared. The message names the argument and its environment variable.
    pub fn argument(&self, name: &str) -> Result<&'a str, String> {
        let (variable, value) = self.declared(name)?;
        value.ok_or_else(|| {
            format!(
                "`{name}` is not configured. Set it in the provider block, or the environment \
                 variable {variable}."
            )
        })
    }

    /// Like [`argument`](Self::argument), for one that users may leave out.
    ///
    /// # Errors
    /// It is not declared.
    pub fn optional_argument(&self, name: &str) -> Result<Option<&'a str>, String> {
        Ok(self.declared(name)?.1)
    }

    /// The environment variable and the value of an argument.
    fn declared(&self, name: &str) -> Result<(&'static str, Option<&'a str>), String> {
        let found = self.arguments.iter().find(|(source, _)| source.0 == name);
        let (source, value) = found.ok_or_else(|| {
            format!(
                "The `before_request` hook reads the argument `{name}`, which the provider does \
                 not declare."
            )
        })?;
        Ok((source.1, *value))
    }

    /// Whether the operation takes no credentials (`security: []`).
    pub fn is_anonymous(&self) -> bool {
        self.anonymous
    }

    /// The method, such as `POST`.
    pub fn method(&self) -> &str {
        self.request.method().as_str()
    }

    /// Replaces the method. Whether the request is retried still depends on the original one.
    ///
    /// # Errors
    /// It is not a valid method name.
    pub fn set_method(&mut self, method: &str) -> Outcome {
        let method = method.parse();
        *self.request.method_mut() = method.map_err(|_| bug("an invalid method"))?;
        Ok(())
    }

    /// The absolute, percent-encoded URL.
    pub fn url(&self) -> &str {
        self.request.url().as_str()
    }

    /// The value of the `Host` header: the host, and the port unless it is the scheme's default.
    pub fn host(&self) -> &str {
        self.request.url().authority()
    }

    /// The percent-encoded path and query, as in the request line: `/pets?limit=10`.
    pub fn target(&self) -> String {
        target(self.request.url())
    }

    /// Replaces the URL. A relative one is resolved against the current URL.
    ///
    /// # Errors
    /// It is invalid, or has another scheme, host or port, which must not get the request's credentials.
    pub fn set_url(&mut self, url: &str) -> Outcome {
        let current = self.request.url();
        let url = current.join(url).map_err(|_| bug("an invalid URL"))?;
        if (url.scheme(), url.authority()) != (current.scheme(), current.authority()) {
            return Err(bug("a URL on another host"));
        }
        *self.request.url_mut() = url;
        Ok(())
    }

    /// The headers, with lower-case names. The client adds `Host`, `Content-Length` and `Accept-Encoding` later.
    pub fn headers(&self) -> impl Iterator<Item = (&str, &str)> {
        let headers = self.request.headers().iter();
        let headers = headers.filter(|(name, _)| !TRANSPORT_HEADERS.contains(name));
        headers.filter_map(|(name, value)| {
            Some((name.as_str(), str::from_utf8(value.as_bytes()).ok()?))
        })
    }

    /// The value of a header. Names are not case-sensitive.
    pub fn header(&self, name: &str) -> Option<&str> {
        let mut headers = self.headers();
        headers.find_map(|(own, value)| own.eq_ignore_ascii_case(name).then_some(value))
    }

    /// Sets a header, replacing an existing value.
    ///
    /// # Errors
    /// The name or value is invalid, or the name is `Host`, `Content-Length`, `Connection`, `Transfer-Encoding` or
    /// `Upgrade`.
    pub fn set_header(&mut self, name: &str, value: &str) -> Outcome {
        let header = HeaderName::try_from(name).ok();
        let header = header.filter(|header| !TRANSPORT_HEADERS.contains(header));
        let Some((header, mut value)) = header.zip(HeaderValue::from_bytes(value.as_bytes()).ok())
        else {
            return Err(bug(&format!(
                "the header {name:?}, whose name or value is not allowed"
            )));
        };
        value.set_sensitive(true);
        self.request.headers_mut().insert(header, value);
        Ok(())
    }

    /// Removes a header, if the request has it.
    pub fn remove_header(&mut self, name: &str) {
        if self.header(name).is_some() {
            self.request.headers_mut().remove(name);
        }
    }

    /// The encoded body, such as JSON, a form or multipart data; empty if there is none.
    pub fn body(&self) -> &[u8] {
        body(self.request)
    }

    /// Replaces the body.
    pub fn set_body(&mut self, body: impl Into<Vec<u8>>) {
        let body: Vec<u8> = body.into();
        let headers = self.request.headers_mut();
        headers.insert(header::CONTENT_LENGTH, body.len().into());
        *self.request.body_mut() = Some(body.into());
    }
}

pub(crate) fn target(url: &Url) -> String {
    match url.query() {
        Some(query) => format!("{}?{query}", url.path()),
        None => url.path().to_owned(),
    }
}

pub(crate) fn body(request: &reqwest::Request) -> &[u8] {
    let body = request.body().and_then(reqwest::Body::as_bytes);
    body.unwrap_or_default()
}

fn bug(what: &str) -> String {
    format!("The provider's `before_request` hook set {what}, which is a bug.")
}
