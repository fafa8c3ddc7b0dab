//! Caches access tokens for the life of the process. One request at a time renews a token, before it expires and
//! once after the API rejects it.

use super::assertion::ClientKey;
use super::discovery::TokenEndpoint;
use super::grant::{self, Inputs, Logout, TokenRequest, TokenResponse};
use super::oidc::{self, Identity};
use super::placeholders::Placeholders;
use super::{Credentials, Reception, command, file, fixed, jwt, login};
use crate::client::Settings;
use crate::client::servers::TokenAddress;
use crate::client::transport::HttpClient;
use crate::declaration::{Flow, Grant, Login, OidcFlow, Placement, gone};
use crate::failure::Failure;
use crate::value::secrets::{Learned, Secrets};
use base64::prelude::{BASE64_STANDARD, Engine};
use std::fmt;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant, SystemTime};
use tfsdk::Context;
use tokio::sync::{Mutex, OnceCell};

/// Obtains and caches the tokens of one security scheme.
pub(crate) struct TokenSource {
    grant: &'static Grant,
    /// The arguments' values, in the order of the scheme's parameters; empty if not set.
    values: Vec<Vec<String>>,
    pub(super) origins: String,
    address: Result<TokenAddress, Failure>,
    discovered: OnceCell<TokenEndpoint>,
    /// For `private_key_jwt`.
    pub(super) key: Option<ClientKey>,
    pub(super) identity: Option<Identity>,
    /// The request of a login that has only its grant, which is the same each time.
    login_request: Option<TokenRequest>,
    /// A login with its own requests, and its inputs.
    login: Option<(Login, Placeholders)>,
    /// One for each session so far.
    logouts: std::sync::Mutex<Vec<Logout>>,
    reception: std::sync::Mutex<Option<Reception>>,
    /// The audience of the assertions that the server has accepted.
    pub(super) audience: OnceCell<String>,
    secrets: Secrets,
    pub(super) learned: Learned,
    pub(super) http: OnceCell<HttpClient>,
    state: Mutex<State>,
    /// The number of the latest token that the API has refused. The next one may have the same text.
    refused: AtomicU64,
    /// How many tokens were obtained.
    count: AtomicU64,
}

#[derive(Default)]
struct State {
    token: Option<CachedToken>,
    /// The OAuth refresh token.
    refresh: Option<String>,
    failed: Option<(Instant, Failure)>,
}

struct CachedToken {
    number: u64,
    credentials: Credentials,
    renewed_at: Option<Instant>,
}

/// A token for one request.
pub(crate) struct Token {
    pub credentials: Credentials,
    number: u64,
    /// When it is due for renewal, unless it was due already when it was taken.
    renewed_at: Option<Instant>,
}

impl Token {
    pub(crate) fn is_due_for_renewal(&self) -> bool {
        self.renewed_at.is_some_and(|end| Instant::now() >= end)
    }
}

impl fmt::Debug for TokenSource {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("TokenSource")
    }
}

/// A failed token request.
pub(super) struct Denied {
    pub text: String,
    /// The `error` code of the response (RFC 6749).
    pub error: Option<String>,
    /// Whether a retry may succeed.
    pub transient: bool,
}

impl TokenSource {
    pub(super) fn new(
        grant: &'static Grant,
        values: Vec<Vec<String>>,
        origins: &[String],
        address: Result<TokenAddress, Failure>,
    ) -> Self {
        let mut secrets = Secrets::default();
        let value = |index: usize| values.get(index).and_then(|words| words.first());
        // Client ids, usernames, programs and paths are not secret.
        let secret: &[usize] = match grant.flow {
            Flow::ClientCredentials | Flow::Login => &[1],
            Flow::Password => &[1, 3],
            Flow::RefreshToken => &[0, 2],
            Flow::Command | Flow::File => &[],
        };
        for text in secret.iter().filter_map(|index| value(*index)) {
            secrets.add(text);
        }
        let pair = match grant.flow {
            Flow::ClientCredentials => value(0).zip(value(1)),
            Flow::Password => value(2).zip(value(3)),
            _ => value(1).zip(value(2)),
        };
        if let Some((id, secret)) = pair {
            secrets.add(grant::basic(id, secret).trim_start_matches("Basic "));
        }
        let learned = Learned::default();
        secrets.learn(&learned);
        Self {
            grant,
            values,
            origins: origins.join(" and "),
            address,
            discovered: OnceCell::new(),
            audience: OnceCell::new(),
            key: None,
            identity: None,
            login_request: None,
            login: None,
            logouts: Default::default(),
            reception: Default::default(),
            secrets,
            learned,
            http: OnceCell::new(),
            state: Mutex::default(),
            refused: AtomicU64::new(0),
            count: AtomicU64::new(0),
        }
    }

    /// Makes an identity token the grant, or the proof of the client.
    pub(super) fn use_identity(&mut self, identity: Identity) {
        if !identity.is_file {
            self.secrets.add(identity.given.text().trim());
        }
        self.identity = Some(identity);
    }

    /// Gives a login the `values` of its placeholders.
    pub(super) fn use_login(&mut self, values: Placeholders) {
        if let Some(login) = self.grant.login {
            self.login = Some((login, values));
            return;
        }
        let inputs = self.inputs(None);
        let mut request = match self.grant.login_body.map(|body| values.body(body)) {
            None => grant::request(self.grant, inputs),
            Some(Ok(body)) => TokenRequest::of_body(&body, self.grant.form),
            Some(Err(failure)) => return self.address = Err(failure),
        };
        if self.grant.is_basic_login {
            let pair = BASE64_STANDARD.encode(format!("{}:{}", inputs.first, inputs.second));
            self.secrets.add(&pair);
            request.authorization = Some(format!("Basic {pair}"));
        }
        self.login_request = Some(request);
    }

    /// Also masks the `secrets` that its requests may have.
    pub(super) fn mask(&mut self, secrets: &Secrets) {
        self.secrets.extend(secrets);
    }

    /// Makes the client's secret a private key, which signs assertions and is never sent.
    pub(super) fn use_private_key(&mut self) {
        let source = self.grant.client.map(|(_, key)| key).or(self.grant.second);
        let (client, text) = self.inputs(None).client.unwrap_or_default();
        if text.is_empty() && self.identity.is_some() {
            return;
        }
        let key_id = self.values.last().and_then(|words| words.first());
        let mut secrets = self.secrets.clone();
        let key = (source.unwrap_or(self.grant.first).0, text);
        match ClientKey::new(key, client, key_id.map_or("", String::as_str), &mut secrets) {
            Ok(key) => self.key = Some(key),
            // Without an address no token is requested, so the text is never sent as a secret.
            Err(failure) => self.address = Err(failure),
        }
        self.secrets = secrets;
    }

    /// The values to mask, including all past and future tokens.
    pub(crate) fn secrets(&self) -> &Secrets {
        &self.secrets
    }

    /// The error in the token URL or the private key, if the flow needs them.
    pub(super) fn fault(&self) -> Option<Failure> {
        let asks = !matches!(self.grant.flow, Flow::Command | Flow::File);
        self.address.as_ref().err().filter(|_| asks).cloned()
    }

    pub(super) fn grant(&self) -> &'static Grant {
        self.grant
    }

    /// The query parameters in which requests have what it obtains.
    pub(super) fn query_names(&self) -> Vec<&'static str> {
        match (&self.login, self.grant.placement) {
            (Some((login, _)), _) => {
                let places = login.sends.iter().map(|(place, _)| *place);
                places
                    .filter_map(|place| place.strip_prefix("query:"))
                    .collect()
            }
            (None, Placement::Query(name) | Placement::Form(name)) => vec![name],
            (None, _) => Vec::new(),
        }
    }

    /// The cached token, or a new one if that has expired or was rejected.
    pub(crate) async fn token(
        &self,
        settings: &Settings,
        context: &Context,
    ) -> Result<Token, Failure> {
        let asked = Instant::now();
        let mut state = self.state.lock().await;
        // Requests that waited for a failed renewal share its failure.
        if let Some((when, failure)) = &state.failed
            && *when >= asked
        {
            return Err(failure.clone());
        }
        let kept = state.token.take().filter(|kept| self.is_good(kept));
        let kept = match kept {
            Some(kept) => kept,
            None => match self.renew(&mut state, settings, context).await {
                Ok(kept) => kept,
                Err(failure) => {
                    state.failed = Some((Instant::now(), failure.clone()));
                    return Err(failure);
                }
            },
        };
        let credentials = kept.credentials.clone();
        let number = kept.number;
        let renewed_at = kept.renewed_at.filter(|end| Instant::now() < *end);
        state.token = Some(kept);
        Ok(Token {
            credentials,
            number,
            renewed_at,
        })
    }

    /// Marks `token` as rejected by the API, so that the next request gets a new one.
    pub(crate) fn refuse(&self, token: &Token) {
        self.refused.fetch_max(token.number, Ordering::Relaxed);
    }

    /// Makes the next request get a new token.
    pub(crate) fn refuse_all(&self) {
        let latest = self.count.load(Ordering::Relaxed);
        self.refused.fetch_max(latest, Ordering::Relaxed);
    }

    /// How the latest login with a session cookie was received.
    pub(crate) fn reception(&self) -> Option<Reception> {
        self.reception.lock().ok()?.clone()
    }

    pub(crate) fn take_logouts(&self) -> Vec<Logout> {
        let logouts = self.logouts.lock();
        logouts.map_or_else(|_| Vec::new(), |mut all| std::mem::take(&mut *all))
    }

    fn is_good(&self, kept: &CachedToken) -> bool {
        let refused = self.refused.load(Ordering::Relaxed) >= kept.number;
        let ends = kept.renewed_at.is_some_and(|end| Instant::now() >= end);
        let session = kept.credentials.session.as_ref();
        !refused && !ends && !session.is_some_and(|one| one.has_ended())
    }

    async fn renew(
        &self,
        state: &mut State,
        settings: &Settings,
        context: &Context,
    ) -> Result<CachedToken, Failure> {
        let obtained = self.obtain(state, settings, context).await?;
        let (token, lifetime, refresh) = (obtained.token, obtained.lifetime, obtained.refresh);
        for secret in [&token].into_iter().chain(&refresh) {
            self.learned.add(secret);
        }
        let credentials = obtained
            .credentials
            .map_or_else(|| self.placed(&token), Ok)?;
        credentials.secrets.teach(&self.learned);
        for spelling in self.secrets.spellings() {
            context.logger().add_secret(&spelling);
        }
        if refresh.is_some() {
            state.refresh = refresh;
        }
        let lifetime = lifetime.or_else(|| jwt::lifetime(&token, SystemTime::now()));
        if let (Ok(mut latest), Some(session)) = (self.reception.lock(), &credentials.session) {
            latest.clone_from(&session.reception);
        }
        if let Ok(mut logouts) = self.logouts.lock() {
            logouts.extend(obtained.logout);
        }
        Ok(CachedToken {
            number: self.count.fetch_add(1, Ordering::Relaxed) + 1,
            credentials,
            renewed_at: lifetime
                .and_then(|lifetime| Instant::now().checked_add(grant::renewed_after(lifetime))),
        })
    }

    fn placed(&self, token: &str) -> Result<Credentials, Failure> {
        let placed = fixed::placed(self.grant.first.0, self.grant.placement, token);
        let expired = const { &[gone(403)] };
        placed
            .map(|one| Credentials { expired, ..one })
            .map_err(|_| {
                Failure::new(format!(
                    "The token obtained with {} contains characters that cannot be sent in an HTTP \
                 header. Check that the source returns only the token.",
                    self.origins
                ))
            })
    }

    async fn obtain(
        &self,
        state: &mut State,
        settings: &Settings,
        context: &Context,
    ) -> Result<TokenResponse, Failure> {
        let first = self.values.first().map_or(&[][..], Vec::as_slice);
        let fixed = |token: Result<String, String>| match token {
            Ok(token) => Ok(TokenResponse {
                token,
                ..TokenResponse::default()
            }),
            Err(why) => Err(self
                .failure(&format!(
                    "The provider could not obtain a token from {}: {why}.",
                    self.origins
                ))
                .or_advise("Check that this source provides a token, then run Terraform again.")),
        };
        match self.grant.flow {
            Flow::File => return fixed(file::read(first.first().map_or("", String::as_str))),
            Flow::Command => {
                let limit = settings.limits.request.max(Duration::from_secs(1));
                return fixed(command::run(first, limit, &settings.authenticator.secrets()).await);
            }
            _ => {}
        }
        if let Some(login) = self.login.clone() {
            return Box::pin(login::Run::new(self, login, settings, context).session()).await;
        }
        let endpoint = self.endpoint(settings, context).await?;
        let grant = &Grant {
            client_in_body: self.grant.client_in_body || endpoint.client_in_body,
            ..*self.grant
        };
        // A refresh token may have expired while the configured credentials are still valid, and the reverse.
        if let Some(refresh) = state.refresh.clone()
            && let Some(request) = self.refresh_request(grant, &refresh)
        {
            match self
                .request_token(&endpoint, &request, settings, context)
                .await
            {
                Ok(mut response) => {
                    response.refresh = response.refresh.or(Some(refresh));
                    return Ok(response);
                }
                Err(denied) if denied.error.is_some() => state.refresh = None,
                Err(denied) if self.identity.is_none() => return Err(self.denied(&denied)),
                Err(_) => {}
            }
        }
        let request = self.first_request(grant)?;
        let response = self
            .request_token(&endpoint, &request, settings, context)
            .await;
        response.map_err(|denied| self.denied(&denied))
    }

    /// The token request with the configured credentials.
    fn first_request(&self, grant: &Grant) -> Result<TokenRequest, Failure> {
        let Some(identity) = &self.identity else {
            let of_grant = || grant::request(grant, self.inputs(None));
            return Ok(self.login_request.clone().unwrap_or_else(of_grant));
        };
        let token = identity.token()?;
        self.learned.add(&token);
        let fields = oidc::fields(grant, identity.flow, &token);
        Ok(grant::with_client(grant, fields, self.named_client()))
    }

    /// `None` if the identity token is the client's proof, which a refresh would need too.
    fn refresh_request(&self, grant: &Grant, refresh: &str) -> Option<TokenRequest> {
        match &self.identity {
            None => Some(grant::request(grant, self.inputs(Some(refresh)))),
            Some(identity) if identity.flow == OidcFlow::ClientAssertion => None,
            Some(_) => Some(oidc::refresh_request(grant, refresh, self.named_client())),
        }
    }

    fn named_client(&self) -> Option<(&str, &str)> {
        self.inputs(None).client.filter(|(id, _)| !id.is_empty())
    }

    /// The token endpoint. Discovery runs once in a process.
    pub(super) async fn endpoint(
        &self,
        settings: &Settings,
        context: &Context,
    ) -> Result<TokenEndpoint, Failure> {
        let (url, instead) = match self.address.clone()? {
            TokenAddress::Discovered(url, instead) => (url, instead),
            TokenAddress::Known(url) => {
                return Ok(TokenEndpoint {
                    url,
                    client_in_body: false,
                    issuer: None,
                });
            }
        };
        let discover = || self.discover(&url, settings, context);
        let found = self.discovered.get_or_try_init(discover).await;
        found.cloned().map_err(|denied| match instead {
            Some((attribute, variable)) => self.denied(&denied).advise(&format!(
                "Correct the discovery URL. To skip discovery instead, set `{attribute}` in the \
                 provider block, or the environment variable {variable}."
            )),
            None => self.denied(&denied),
        })
    }

    fn inputs<'a>(&'a self, refresh: Option<&'a str>) -> Inputs<'a> {
        let value = |index: usize| {
            let value = self.values.get(index).and_then(|words| words.first());
            value.map_or("", String::as_str)
        };
        let client_index = match self.grant.flow {
            Flow::RefreshToken => 1,
            _ => 2,
        };
        let is_client_flow = self.grant.flow == Flow::ClientCredentials;
        let id = if is_client_flow { 0 } else { client_index };
        let secret = match self.key {
            Some(_) => "",
            None => value(id + 1),
        };
        Inputs {
            first: value(0),
            second: value(1),
            client: Some((value(id), secret)).filter(|(id, _)| is_client_flow || !id.is_empty()),
            refresh,
        }
    }

    pub(super) fn failure(&self, text: &str) -> Failure {
        Failure::new(self.secrets.mask(text))
    }
}
