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
//! | Has the server refused the credentials without an error status? | `refusal` |
//! | What does each request of the API get? | `session` |
//! | When does the session end? | `expiry` |

mod cookies;
mod expiry;
mod output;
mod refusal;
mod request;
mod session;
#[cfg(test)]
mod tests;

pub(super) use expiry::is_expired;
pub(crate) use session::{Reception, Session};

use super::fetch;
use super::grant::{Logout, TokenRequest, TokenResponse};
use super::placeholders::Placeholders;
use super::token::TokenSource;
use super::{Credentials, jwt};
use crate::client::Settings;
use crate::declaration::{Grant, Login, LoginOutput, LoginRequest};
use crate::failure::Failure;
use crate::wire::response::{Response, parse_quietly, reports_error};
use cookies::{ALL, Cookie, Jar};
use reqwest::Url;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, SystemTime};
use tfsdk::Context;

/// The texts of the login of `grant` that may have placeholders, besides the grant's fields.
pub(super) fn templates(grant: &Grant) -> Vec<&'static str> {
    let Some(login) = grant.login else {
        return Vec::from_iter(grant.login_body);
    };
    let requests = || login.steps.iter().chain(&login.logout);
    let parameters = requests().flat_map(|one| one.parameters).chain(login.sends);
    let texts = requests().flat_map(|one| [one.path, one.body]);
    texts.chain(parameters.map(|(_, text)| *text)).collect()
}

/// Whether the grant's first two arguments are a username and a password.
pub(super) fn has_user(grant: &Grant) -> bool {
    grant
        .login
        .is_none_or(|login| !login.needs.contains(&grant.first.0))
}

/// A request as messages describe it, and its response.
type Received<'a> = (&'a str, &'a Response);

/// One run through the steps of a login.
pub(super) struct Run<'a> {
    source: &'a TokenSource,
    login: Login,
    settings: &'a Settings,
    context: &'a Context,
    /// The inputs, and the outputs so far.
    values: Placeholders,
    /// The cookies by port. RFC 6265 ignores ports, but an identity provider on the API's host shares no cookie with it.
    jars: BTreeMap<Option<u16>, Jar>,
    reception: Reception,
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
            jars: BTreeMap::new(),
            reception: Reception {
                outline: String::new(),
                is_page: false,
            },
            lifetimes: Vec::new(),
        }
    }

    pub(super) async fn session(mut self) -> Result<TokenResponse, Failure> {
        let mut jar = Jar::default();
        for index in 0..self.login.steps.len() {
            jar = self.step(index).await?;
        }
        let mut cookies = jar.all();
        cookies.retain(|one| one.is_among(self.login.cookies));
        self.lifetimes
            .extend(cookies.iter().filter_map(|one| one.lifetime));
        self.reception
            .outline
            .extend(cookies.iter().map(|one| format!(" {}", one.name)));

        let logout = match &self.login.logout {
            Some(logout) => Some((self.url(logout).await?, self.request(logout, Vec::new())?)),
            None => None,
        };
        // The headers depend on the request, so only the session has them.
        let Credentials { query, secrets, .. } =
            request::place(self.login.sends, &self.values, Vec::new())?;
        let learned = self.source.learned.clone();
        let session = Arc::new(Session::new(
            self.login,
            learned,
            (self.values, jar),
            self.reception,
        ));
        Ok(TokenResponse {
            lifetime: self.lifetimes.into_iter().min(),
            logout: logout.map(|(url, request)| Logout {
                url,
                request,
                session: session.clone(),
            }),
            credentials: Some(Credentials {
                query,
                secrets,
                expired: self.login.expired,
                session: Some(session),
                ..Credentials::default()
            }),
            ..TokenResponse::default()
        })
    }

    /// Sends the step at `index`. Returns the cookies for its host.
    async fn step(&mut self, index: usize) -> Result<Jar, Failure> {
        let (source, step) = (self.source, &self.login.steps[index]);
        let url = self.url(step).await?;
        let mut jar = self.jars.remove(&url.port()).unwrap_or_default();
        let request = self.request(step, jar.matching(&url).iter().map(Cookie::pair).collect())?;
        let sent = source.send(&url, (&request, ""), self.settings, self.context);
        let (place, response) = sent.await.map_err(|denied| source.denied(&denied))?;
        jar.store(&url, &response.headers);
        session::learn_cookies(&jar, &source.learned);
        self.jars.insert(url.port(), jar.clone());
        let jar = jar.for_host(&url);

        // A login form sets its cookie, and then sends the browser to the start page.
        if !response.is_success() && !matches!(response.status, 302 | 303) {
            return Err(source.denied(&source.refusal(&place, &response)));
        }
        self.take_outputs(step, (&place, &response), &jar)?;
        if self.has_last_credentials(index) {
            self.check_acceptance(step, &url, (&place, &response), &jar)?;
        }
        let outputs = self.login.steps[..=index]
            .iter()
            .flat_map(|step| step.outputs);
        session::follow_cookies(outputs.collect(), &jar, &mut self.values, &source.learned);
        self.note_lifetime(step, &response);
        self.reception.outline += &refusal::outline(&response);
        Ok(jar)
    }

    fn take_outputs(
        &mut self,
        step: &LoginRequest,
        (place, response): Received<'_>,
        jar: &Jar,
    ) -> Result<(), Failure> {
        let source = self.source;
        for output in step.outputs {
            let value =
                output::value(output, response, jar).map_err(|what| {
                    match is_rejection(response) {
                        true => source.denied(&source.refusal(place, response)),
                        false => source.without_output(place, &what),
                    }
                })?;
            source.learned.add(&value);
            self.values.set(output.name, value);
        }
        Ok(())
    }

    /// Whether the step at `index` is the last one that sends an input. An earlier one may rightly return a login form.
    fn has_last_credentials(&self, index: usize) -> bool {
        let inputs = Vec::from_iter(
            ["password"]
                .iter()
                .chain(self.login.needs)
                .map(|name| format!("{{{name}}}")),
        );
        let sends_input = |step: &LoginRequest| {
            let parameters = step.parameters.iter().map(|(_, text)| *text);
            let mut texts = parameters.chain([step.path, step.body]);
            texts.any(|text| inputs.iter().any(|input| text.contains(input)))
        };
        self.login.steps.iter().rposition(sends_input) == Some(index)
    }

    /// A cookie alone does not show that the server has accepted the credentials, as a token in the response does.
    fn check_acceptance(
        &mut self,
        step: &LoginRequest,
        url: &Url,
        (place, response): Received<'_>,
        jar: &Jar,
    ) -> Result<(), Failure> {
        let has_token = |one: &LoginOutput| cookie_of(one).is_none() && one.pattern.is_empty();
        if self.login.cookies.is_empty() || step.outputs.iter().any(has_token) {
            return Ok(());
        }
        let takes_any_cookie = step.outputs.iter().any(|one| cookie_of(one) == Some(ALL));
        let lacks_session = takes_any_cookie && !jar.all().iter().any(Cookie::may_be_session);
        let sign = refusal::sign(step, url, response);
        if let Some(sign) = sign.or(lacks_session.then_some("sets no cookie but a CSRF token")) {
            let text = format!("The login was not accepted: the response to {place} {sign}.");
            return Err(self.source.denied(&fetch::refused(text)));
        }
        let has_text =
            !response.body.trim_ascii().is_empty() && parse_quietly(&response.body).is_none();
        let has_only_cookies = step.outputs.iter().all(|one| cookie_of(one).is_some());
        self.reception.is_page = response.is_success() && has_text && has_only_cookies;
        Ok(())
    }

    fn note_lifetime(&mut self, step: &LoginRequest, response: &Response) {
        let sent = Vec::from_iter(step.outputs.iter().filter(|one| self.is_sent(one)));
        let lifetime = expiry::lifetime(self.login.expires, &sent, response);
        let values = sent.iter().filter_map(|one| self.values.get(one.name));
        let of_jwt = values.filter_map(|value| jwt::lifetime(value, SystemTime::now()));
        let lifetime = lifetime.or_else(|| of_jwt.min());
        self.lifetimes.extend(lifetime);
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

    fn request(&self, step: &LoginRequest, cookies: Vec<Vec<u8>>) -> Result<TokenRequest, Failure> {
        let placed = request::place(step.parameters, &self.values, cookies)?;
        placed.secrets.teach(&self.source.learned);
        request::build(step, &self.values, placed)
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
