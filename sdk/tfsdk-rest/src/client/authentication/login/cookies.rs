//! Keeps the cookies of one origin (RFC 6265). Pure.
//!
//! A browser would lose some cookies that a mapping names, so the jar departs from the RFC in these ways:
//!
//! | Cookie | Here | Because |
//! | --- | --- | --- |
//! | Without a `Path` | Is for all paths | A login at `/auth/login` means its session for `/drinks` too |
//! | With a `Domain`, or `Secure` | Ignores them | Users may reach the server by its address, or through a tunnel |
//! | With `Expires` | Goes by the server's clock | An appliance's clock may be years behind |

use crate::wire::response::rate_limit::server_time;
use cookie_store::{CookieStore, RawCookie};
use http::HeaderMap;
use http::header::SET_COOKIE;
use reqwest::Url;
use std::cmp::Reverse;
use std::time::{Duration, SystemTime};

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
        names.iter().any(|pattern| match pattern.strip_suffix(ALL) {
            Some(start) => self.name.starts_with(start),
            None => self.name == *pattern,
        })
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
        let lines = headers.get_all(SET_COOKIE).into_iter();
        let cookies = lines.filter_map(|line| parse(line.as_bytes(), server_time(headers)));
        self.0.store_response_cookies(cookies, &without_origin(url));
    }

    /// The cookies of all paths.
    pub(super) fn all(&self) -> Vec<Cookie> {
        in_order(self.0.iter_unexpired().collect())
    }

    /// The cookies for a request to `url`.
    pub(super) fn matching(&self, url: &Url) -> Vec<Cookie> {
        in_order(self.0.matches(&without_origin(url)))
    }
}

fn parse(line: &[u8], now: SystemTime) -> Option<RawCookie<'static>> {
    let mut cookie = RawCookie::parse(as_text(line)).ok()?;
    cookie.unset_domain();
    cookie.set_secure(false);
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
    cookies.sort_by_key(|one| (Reverse(one.path.len()), one.name().to_owned()));
    let owned = cookies.into_iter().map(|one| Cookie {
        name: String::from_utf8_lossy(&as_bytes(one.name())).into_owned(),
        value: as_bytes(one.value()),
        lifetime: one.max_age().map(|left| left.unsigned_abs()),
    });
    owned.collect()
}

/// The store files all cookies under one host, since the jar's owner decides who gets them.
fn without_origin(url: &Url) -> Url {
    Url::parse(&format!("http://jar{}", url.path())).unwrap_or_else(|_| url.clone())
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
