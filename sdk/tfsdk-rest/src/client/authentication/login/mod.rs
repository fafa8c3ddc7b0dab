//! Runs the steps of a login, and makes a session of their outputs.
//!
//! ```text
//! GET /login                           sets the cookie `sid`, and has the output `csrf` in its body
//! POST /login    X-CSRF: {csrf}        sends `sid` back, and gets a new one
//! each request   Cookie: sid=…         the session
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | What does a step send? | `request` |
//! | Which values does its response have? | `output`, `cookies` |
//! | When does the session end? | `expiry` |

mod cookies;
mod expiry;
mod output;
mod request;
#[cfg(test)]
mod tests;

pub(super) use expiry::is_expired;

use super::fetch;
use super::grant::{TokenRequest, TokenResponse};
use super::placeholders::Placeholders;
use super::token::TokenSource;
use super::{Credentials, jwt};
use crate::client::Settings;
use crate::declaration::{Extensions, Grant, Login, LoginOutput, LoginRequest};
use crate::failure::Failure;
use crate::value::secrets::SHORTEST_KEY;
use crate::wire::response::{Response, parse_quietly, reports_error};
use cookies::Jar;
use reqwest::Url;
use std::time::{Duration, SystemTime};
use tfsdk::Context;

/// The texts of the login of `grant` that may have placeholders, besides the grant's fields.
pub(super) fn templates(grant: &Grant, extensions: &Extensions) -> Vec<&'static str> {
    let Some(login) = extensions.login_of(grant.first.0) else {
        return Vec::from_iter(extensions.login_body_of(grant.first.0));
    };
    let requests = || login.steps.iter().chain(&login.logout);
    let parameters = requests().flat_map(|one| one.parameters).chain(login.sends);
    let texts = requests().flat_map(|one| [one.path, one.body]);
    texts.chain(parameters.map(|(_, text)| *text)).collect()
}

/// Whether the grant's first two arguments are a username and a password.
pub(super) fn has_user(grant: &Grant, login: Option<Login>) -> bool {
    login.is_none_or(|login| !login.needs.contains(&grant.first.0))
}

/// One run through the steps of a login.
pub(super) struct Run<'a> {
    source: &'a TokenSource,
    login: Login,
    settings: &'a Settings,
    context: &'a Context,
    /// The inputs, and the outputs so far.
    values: Placeholders,
    jar: Jar,
    /// The lifetimes that the responses have stated.
    lifetimes: Vec<Duration>,
}

impl<'a> Run<'a> {
    pub(super) fn new(
        source: &'a TokenSource,
        (login, inputs): (Login, Placeholders),
        settings: &'a Settings,
        context: &'a Context,
    ) -> Self {
        Self {
            source,
            login,
            settings,
            context,
            values: inputs,
            jar: Jar::default(),
            lifetimes: Vec::new(),
        }
    }

    pub(super) async fn session(mut self) -> Result<TokenResponse, Failure> {
        for (index, step) in self.login.steps.iter().enumerate() {
            self.step(step).await?;
            self.follow_cookies(&self.login.steps[..index]);
        }
        let cookies = self.jar.returned(self.login.cookies);
        self.lifetimes
            .extend(cookies.iter().filter_map(|cookie| cookie.max_age));
        let cookies = Vec::from_iter(cookies.iter().map(|cookie| cookie.pair()));
        let mut credentials = request::place(self.login.sends, &self.values, cookies)?;
        credentials.expired = self.login.expired;
        let logout = match self.login.logout {
            Some(logout) => Some(self.logout(&logout, &credentials).await?),
            None => None,
        };
        Ok(TokenResponse {
            lifetime: self.lifetimes.into_iter().min(),
            credentials: Some(credentials),
            logout,
            ..TokenResponse::default()
        })
    }

    async fn step(&mut self, step: &LoginRequest) -> Result<(), Failure> {
        let (source, url) = (self.source, self.url(step).await?);
        let request = self.request(step, self.jar.pairs_for(&url))?;
        let sent = source.send(&url, (&request, ""), self.settings, self.context);
        let (place, response) = sent.await.map_err(|denied| source.denied(&denied))?;
        self.jar.store(&url, &response);
        // A short cookie such as `lang=en` is no secret, unless it is an output.
        let long = self.jar.values().filter(|one| one.len() >= SHORTEST_KEY);
        long.for_each(|value| source.learned.add(value));

        let refusal = || source.denied(&source.refusal(&place, &response));
        // A login form sets its cookie, and then sends the browser to the start page.
        if !response.is_success() && !matches!(response.status, 302 | 303) {
            return Err(refusal());
        }
        for output in step.outputs {
            match output::value(output, &response, &self.jar) {
                Ok(value) => self.keep(output, value),
                Err(_) if is_rejection(&response) => return Err(refusal()),
                Err(what) => return Err(source.without_output(&place, &what)),
            }
        }
        let sent = Vec::from_iter(step.outputs.iter().filter(|one| self.is_sent(one)));
        let lifetime = expiry::lifetime(self.login.expires, &sent, &response);
        let values = sent.iter().filter_map(|one| self.values.get(one.name));
        let of_jwt = values.filter_map(|value| jwt::lifetime(value, SystemTime::now()));
        let lifetime = lifetime.or_else(|| of_jwt.min());
        self.lifetimes.extend(lifetime);
        Ok(())
    }

    /// Servers replace a CSRF cookie when the user logs in, so an output of the `earlier` steps follows its cookie.
    fn follow_cookies(&mut self, earlier: &[LoginRequest]) {
        let latest = |name: &str| {
            let steps = self.login.steps.iter().take(earlier.len() + 1);
            steps
                .flat_map(|step| step.outputs)
                .rfind(|one| one.name == name)
        };
        let outputs = earlier.iter().flat_map(|step| step.outputs);
        let outputs = Vec::from_iter(outputs.filter_map(|one| latest(one.name)));
        for output in outputs.into_iter().filter(|one| cookie_of(one).is_some()) {
            if let Ok(value) = output::value(output, &Response::default(), &self.jar) {
                self.keep(output, value);
            }
        }
    }

    fn keep(&mut self, output: &LoginOutput, value: String) {
        self.source.learned.add(&value);
        self.values.set(output.name, value);
    }

    /// Whether the session has `output`, unlike a nonce that only a later step needs.
    fn is_sent(&self, output: &LoginOutput) -> bool {
        let placeholder = format!("{{{}}}", output.name);
        let mut templates = self.login.sends.iter();
        cookie_of(output).is_some_and(|name| self.login.cookies.contains(&name))
            || templates.any(|(_, template)| template.contains(&placeholder))
    }

    async fn url(&self, step: &LoginRequest) -> Result<Url, Failure> {
        if step.path.is_empty() {
            let endpoint = self.source.endpoint(self.settings, self.context).await?;
            return Ok(endpoint.url);
        }
        let path = self.values.path(step.path).ok_or_else(|| {
            Failure::new(format!(
                "A value in the login's path `{}` is not set, or is no path segment. Check the provider's arguments.",
                step.path
            ))
        })?;
        let endpoint = self.settings.endpoint.clone()?;
        Ok(match step.is_from_host {
            true => endpoint.at("").join(&path),
            false => endpoint.join(&path),
        })
    }

    fn request(&self, step: &LoginRequest, cookies: Vec<String>) -> Result<TokenRequest, Failure> {
        let placed = request::place(step.parameters, &self.values, cookies)?;
        placed.secrets.teach(&self.source.learned);
        request::build(step, &self.values, placed)
    }

    /// The request that ends the session with these `credentials`.
    async fn logout(
        &self,
        logout: &LoginRequest,
        credentials: &Credentials,
    ) -> Result<(Url, TokenRequest), Failure> {
        let mut request = self.request(logout, Vec::new())?;
        for (name, value) in &credentials.headers {
            if !request.headers.iter().any(|(own, _)| own == name) {
                request.headers.push((name.clone(), value.clone()));
            }
        }
        for (name, value) in &credentials.query {
            if !request.query.iter().any(|(own, _)| own == name) {
                request.query.push((name.clone(), value.clone()));
            }
        }
        Ok((self.url(logout).await?, request))
    }
}

fn cookie_of(output: &LoginOutput) -> Option<&'static str> {
    output.from.strip_prefix("cookie:")
}

/// Whether a response without an output is an error. Any other may have a token in another place, and is never quoted.
fn is_rejection(response: &Response) -> bool {
    !response.is_success() || parse_quietly(&response.body).is_some_and(|json| reports_error(&json))
}

impl TokenSource {
    /// The failure of a response that, as `what` says, lacks an output.
    fn without_output(&self, place: &str, what: &str) -> Failure {
        let what = self.secrets().shown(what, 400);
        let text = format!("The response to the token request {place} {what}.");
        self.denied(&fetch::refused(text)).for_maintainer(
            "if the credentials are correct, correct the login's `token` or `outputs` in the mapping. A body that is not \
             JSON needs a `pattern`.",
        )
    }
}
