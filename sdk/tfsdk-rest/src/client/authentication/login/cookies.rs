//! Keeps the cookies of a login's responses (RFC 6265, section 5.2), each for the origin that has set it. Pure.

use crate::wire::response::Response;
use http::header::SET_COOKIE;
use reqwest::Url;
use std::time::Duration;

/// The name that stands for every cookie.
pub(super) const ALL: &str = "*";

pub(super) struct Cookie {
    origin: String,
    pub name: String,
    pub value: String,
    pub max_age: Option<Duration>,
}

impl Cookie {
    /// As a request has it, which is exactly as it was set.
    pub(super) fn pair(&self) -> String {
        format!("{}={}", self.name, self.value)
    }
}

#[derive(Default)]
pub(super) struct Jar {
    cookies: Vec<Cookie>,
    /// That of the latest response.
    origin: String,
}

impl Jar {
    /// A cookie of `response` replaces or deletes its namesake.
    pub(super) fn store(&mut self, url: &Url, response: &Response) {
        self.origin = origin(url);
        let lines = response.headers.get_all(SET_COOKIE).into_iter();
        for line in lines.filter_map(|line| line.to_str().ok()) {
            let mut parts = line.split(';').map(|part| {
                let (name, value) = part.split_once('=').unwrap_or((part, ""));
                (name.trim(), value.trim())
            });
            let (name, value) = parts.next().unwrap_or_default();
            let max_age = parts.find(|(key, _)| key.eq_ignore_ascii_case("max-age"));
            let seconds = max_age.and_then(|(_, seconds)| seconds.parse::<i64>().ok());
            self.cookies
                .retain(|earlier| (&*earlier.origin, &*earlier.name) != (&*self.origin, name));
            if name.is_empty() || value.is_empty() || seconds.is_some_and(|left| left <= 0) {
                continue;
            }
            self.cookies.push(Cookie {
                origin: self.origin.clone(),
                name: name.to_owned(),
                value: value.to_owned(),
                max_age: seconds.map(|left| Duration::from_secs(left.unsigned_abs())),
            });
        }
    }

    /// The cookies with these `names` of the origin that has responded last. Those of an identity provider, which an
    /// earlier step has asked, are not for the API.
    pub(super) fn returned(&self, names: &[&str]) -> Vec<&Cookie> {
        let is_named = |name: &str| names.iter().any(|pattern| matches(pattern, name));
        let own = self.cookies.iter().filter(|one| one.origin == self.origin);
        own.filter(|one| is_named(&one.name)).collect()
    }

    pub(super) fn pairs_for(&self, url: &Url) -> Vec<String> {
        let origin = origin(url);
        let own = self.cookies.iter().filter(|one| one.origin == origin);
        own.map(Cookie::pair).collect()
    }

    pub(super) fn values(&self) -> impl Iterator<Item = &str> {
        self.cookies.iter().map(|one| one.value.trim_matches('"'))
    }
}

/// `csrf*` stands for a name that differs between servers, such as `csrf_443`.
fn matches(pattern: &str, name: &str) -> bool {
    match pattern.strip_suffix(ALL) {
        Some(start) => name.starts_with(start),
        None => name == pattern,
    }
}

fn origin(url: &Url) -> String {
    url.origin().ascii_serialization()
}
