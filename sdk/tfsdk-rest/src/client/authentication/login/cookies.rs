//! Keeps the cookies of a login (RFC 6265). Pure.
//!
//! A browser would lose some cookies that a mapping names, so the jar departs from the RFC in these ways:
//!
//! | Cookie | Here | Because |
//! | --- | --- | --- |
//! | Without a `Path` | Is for all paths | A login at `/auth/login` means its session for `/drinks` too |
//! | With `Expires` | Goes by the server's clock | An appliance's clock may be years behind |

use crate::wire::response::rate_limit::server_time;
use cookie_store::{CookieStore, RawCookie};
use http::HeaderMap;
use http::header::SET_COOKIE;
use reqwest::Url;
use std::cmp::Reverse;
use std::convert::Infallible;
use std::time::{Duration, SystemTime};
use tfsdk_conventions::collections::OrderBy;

/// The name that stands for every cookie.
pub(super) const ALL: &str = "*";

pub(super) struct Cookie {
    pub name: String,
    /// Exactly as it was set.
    value: Vec<u8>,
    pub lifetime: Option<Duration>,
}

impl Cookie {
    /// As a request has it.
    pub(super) fn pair(&self) -> Vec<u8> {
        [self.name.as_bytes(), b"=", &self.value].concat()
    }

    pub(super) fn text(&self) -> String {
        String::from_utf8_lossy(&self.value)
            .trim_matches('"')
            .to_owned()
    }

    /// Whether it has one of the `names`. `csrf*` stands for a name that differs between servers, such as `csrf_443`.
    pub(super) fn is_among(&self, names: &[&str]) -> bool {
        names.iter().any(|pattern| is_named(&self.name, pattern))
    }

    /// Servers give a CSRF token to anonymous clients too.
    pub(super) fn may_be_session(&self) -> bool {
        let name = self.name.to_lowercase();
        !self.text().is_empty()
            && !["csrf", "xsrf", "forgery"]
                .iter()
                .any(|word| name.contains(word))
    }
}

#[derive(Clone, Default)]
pub(super) struct Jar(CookieStore);

impl Jar {
    /// Takes the `Set-Cookie` lines among the `headers` of a response from `url`.
    pub(super) fn store(&mut self, url: &Url, headers: &HeaderMap) {
        for cookie in set_by(headers) {
            // The store refuses a cookie of another domain, as RFC 6265 requires.
            let _ = self.0.insert_raw(&cookie, url);
        }
    }

    /// The cookies whose `Domain` and `Secure` allow the host and scheme of `url`, whatever their path.
    pub(super) fn for_host(&self, url: &Url) -> Self {
        let allowed = self.0.iter_unexpired().filter(|cookie| {
            let mut at_its_path = url.clone();
            at_its_path.set_path(&cookie.path);
            cookie.matches(&at_its_path)
        });
        let allowed = allowed.cloned().map(Ok::<_, Infallible>);
        let Ok(store) = CookieStore::from_cookies(allowed, false);
        Self(store)
    }

    /// The cookies of all paths.
    pub(super) fn all(&self) -> Vec<Cookie> {
        in_order(self.0.iter_unexpired().collect())
    }

    /// The cookies for a request to `url`.
    pub(super) fn matching(&self, url: &Url) -> Vec<Cookie> {
        in_order(self.0.matches(url))
    }
}

/// Why a jar lacks the cookie that `headers` set and `pattern` names, as the end of a sentence.
pub(super) fn restriction(pattern: &str, headers: &HeaderMap) -> Option<String> {
    let cookie = set_by(headers).find(|cookie| {
        let is_live = cookie.max_age().is_none_or(|left| left.is_positive());
        is_live && !cookie.value().is_empty() && is_named(cookie.name(), pattern)
    })?;
    let hosts = match (cookie.domain(), cookie.secure()) {
        (Some(domain), Some(true)) => format!("HTTPS and the domain {domain:?}"),
        (Some(domain), _) => format!("the domain {domain:?}"),
        (None, Some(true)) => "HTTPS".to_owned(),
        (None, _) => return None,
    };
    Some(format!(
        "sets the cookie `{pattern}` only for {hosts}, so the provider needs such a URL"
    ))
}

fn is_named(name: &str, pattern: &str) -> bool {
    match pattern.strip_suffix(ALL) {
        Some(start) => name.starts_with(start),
        None => name == pattern,
    }
}

fn set_by(headers: &HeaderMap) -> impl Iterator<Item = RawCookie<'static>> {
    let lines = headers.get_all(SET_COOKIE).into_iter();
    lines.filter_map(move |line| parse(line.as_bytes(), server_time(headers)))
}

fn parse(line: &[u8], now: SystemTime) -> Option<RawCookie<'static>> {
    let mut cookie = RawCookie::parse(as_text(line)).ok()?;
    if !cookie.path().is_some_and(|path| path.starts_with('/')) {
        cookie.set_path("/");
    }
    if let (None, Some(end)) = (cookie.max_age(), cookie.expires_datetime()) {
        let left = SystemTime::from(end)
            .duration_since(now)
            .unwrap_or_default();
        cookie.set_max_age(Some(left.try_into().ok()?));
    }
    Some(cookie)
}

/// The longest path comes first (RFC 6265, 5.4).
fn in_order(mut cookies: Vec<&cookie_store::Cookie<'static>>) -> Vec<Cookie> {
    cookies.order_by_key(|one| (Reverse(one.path.len()), one.name().to_owned()));
    let owned = cookies.into_iter().map(|one| Cookie {
        name: String::from_utf8_lossy(&as_bytes(one.name())).into_owned(),
        value: as_bytes(one.value()),
        lifetime: one.max_age().map(|left| left.unsigned_abs()),
    });
    owned.collect()
}

/// A cookie may have any byte, but the store takes text. So the bytes from 128 on become letters from U+0180 on, none of
/// which is white space.
fn as_text(bytes: &[u8]) -> String {
    let letter =
        |byte: &u8| char::from_u32(u32::from(*byte) + if byte.is_ascii() { 0 } else { 0x100 });
    bytes.iter().filter_map(letter).collect()
}

fn as_bytes(text: &str) -> Vec<u8> {
    text.chars()
        .map(|letter| u32::from(letter).to_le_bytes()[0])
        .collect()
}
