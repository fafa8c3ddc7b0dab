//! What a login gives each request. The API's responses may replace its cookies, and the outputs that come from those.
//!
//! ```text
//! GET /drinks    Cookie: sid=1; xsrf=a    X-XSRF: a    ->  Set-Cookie: xsrf=b
//! GET /drinks    Cookie: sid=1; xsrf=b    X-XSRF: b
//! ```

use super::super::Credentials;
use super::super::placeholders::Placeholders;
use super::cookies::{ALL, Cookie, Jar};
use super::{cookie_of, output, request};
use crate::declaration::{Login, LoginOutput};
use crate::failure::Failure;
use crate::value::secrets::{Learned, SHORTEST_KEY};
use crate::wire::response::Response;
use http::HeaderMap;
use reqwest::Url;
use std::sync::{Mutex, MutexGuard, PoisonError};

pub(crate) struct Session {
    login: Login,
    learned: Learned,
    /// The names of the cookies that may be the session's key.
    keys: Vec<String>,
    /// `None` if the session has no such cookie.
    pub reception: Option<Reception>,
    state: Mutex<(Placeholders, Jar)>,
}

/// How the server has responded to a login that returns cookies, which an anonymous client may get too.
#[derive(Clone, Debug)]
pub(crate) struct Reception {
    /// The statuses, targets and names in the responses, without any value. A wrong password usually changes them.
    pub outline: String,
    /// Whether the credentials got a 200 with text, which may as well be an error message.
    pub is_page: bool,
}

impl Session {
    pub(super) fn new(
        login: Login,
        learned: Learned,
        (values, jar): (Placeholders, Jar),
        reception: Reception,
    ) -> Self {
        let cookies = jar.all().into_iter();
        let keys = cookies.filter(|one| one.is_among(login.cookies) && one.may_be_session());
        let keys = Vec::from_iter(keys.map(|one| one.name));
        Self {
            login,
            learned,
            reception: (!keys.is_empty()).then_some(reception),
            keys,
            state: Mutex::new((values, jar)),
        }
    }

    /// The headers and the query for a request to `url`.
    pub(in crate::client) fn credentials(&self, url: &Url) -> Result<Credentials, Failure> {
        let (values, jar) = &*self.state();
        let of_host = jar.for_host(url).all();
        if self.login.sends.is_empty() && self.has_key(&jar.all()) && !self.has_key(&of_host) {
            return Err(Failure::new(format!(
                "The login's session cookie is not valid for {}: the server has set it for another host, or only for HTTPS. \
                 Configure the login and the API with URLs that the cookie allows.",
                url.origin().ascii_serialization()
            )));
        }
        let mut cookies = jar.matching(url);
        cookies.retain(|one| one.is_among(self.login.cookies));
        // A proxy may have changed the paths, so a cookie that the mapping names is sent to all of them.
        let named = Vec::from_iter(
            self.login
                .cookies
                .iter()
                .copied()
                .filter(|name| *name != ALL),
        );
        for cookie in of_host {
            if cookie.is_among(&named) && !cookies.iter().any(|one| one.name == cookie.name) {
                cookies.push(cookie);
            }
        }
        let pairs = cookies.iter().map(Cookie::pair).collect();
        let placed = request::place(self.login.sends, values, pairs)?;
        placed.secrets.teach(&self.learned);
        Ok(placed)
    }

    /// Takes the cookies among the `headers` of a response from `url`.
    pub(in crate::client) fn receive(&self, url: &Url, headers: &HeaderMap) {
        if !headers.contains_key(http::header::SET_COOKIE) {
            return;
        }
        let (values, jar) = &mut *self.state();
        jar.store(url, headers);
        learn_cookies(jar, &self.learned);
        let outputs = self.login.steps.iter().flat_map(|step| step.outputs);
        follow_cookies(outputs.collect(), jar, values, &self.learned);
    }

    /// Whether the server has deleted its cookies, or they have expired. A request would then be anonymous.
    pub(in crate::client) fn has_ended(&self) -> bool {
        let cookies = self.state().1.all();
        !self.keys.is_empty() && !self.has_key(&cookies)
    }

    fn has_key(&self, cookies: &[Cookie]) -> bool {
        let is_key = |cookie: &Cookie| cookie.may_be_session() && self.keys.contains(&cookie.name);
        cookies.iter().any(is_key)
    }

    fn state(&self) -> MutexGuard<'_, (Placeholders, Jar)> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// A short cookie such as `lang=en` is no secret, unless it is an output.
pub(super) fn learn_cookies(jar: &Jar, learned: &Learned) {
    let texts = jar.all().into_iter().map(|one| one.text());
    texts
        .filter(|text| text.len() >= SHORTEST_KEY)
        .for_each(|text| learned.add(&text));
}

/// Servers replace a CSRF cookie, as when the user logs in. Of the `outputs` with one name, the last counts.
pub(super) fn follow_cookies(
    outputs: Vec<&LoginOutput>,
    jar: &Jar,
    values: &mut Placeholders,
    learned: &Learned,
) {
    for (index, output) in outputs.iter().enumerate() {
        let is_replaced = outputs[index + 1..]
            .iter()
            .any(|later| later.name == output.name);
        if !is_replaced
            && cookie_of(output).is_some()
            && let Ok(value) = output::value(output, &Response::default(), jar)
        {
            learned.add(&value);
            values.set(output.name, value);
        }
    }
}
