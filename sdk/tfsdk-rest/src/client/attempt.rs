//! The last step before the network: the `before_request` hook, then digest authentication.

use super::authentication::Credentials;
use super::endpoint::Endpoint;
use super::{Client, SendError, transport};
use crate::value::secrets::Secrets;
use crate::wire::request::Request;
use http::HeaderMap;
use http::header::USER_AGENT;
use reqwest::Url;

/// What a request and its redirects have in common.
pub(super) struct Sender<'a> {
    pub client: &'a Client,
    pub http: &'a reqwest::Client,
    pub endpoint: &'a Endpoint,
    pub request: &'a Request,
    pub headers: &'a HeaderMap,
    pub secrets: &'a Secrets,
}

impl Sender<'_> {
    pub(super) async fn send(
        &self,
        url: &Url,
        #[cfg_attr(not(feature = "digest"), expect(unused_variables))] credentials: &Credentials,
    ) -> Result<reqwest::Response, SendError> {
        #[cfg(feature = "digest")]
        if let Some(digest) = &credentials.digest {
            let (prepare, send) = (|| self.prepare(url), |built| self.execute(built));
            return Box::pin(digest.send(self.request.server, prepare, send)).await;
        }
        self.execute(self.prepare(url)?).await
    }

    fn prepare(&self, url: &Url) -> Result<reqwest::Request, SendError> {
        let (request, settings) = (self.request, &self.client.settings);
        let mut built = (self.http.request(request.method.http(), url.clone()))
            .header(USER_AGENT, settings.user_agent.as_bytes())
            .headers(self.headers.clone());
        if let Some(body) = &request.body {
            built = built.body(body.clone());
        }
        let mut built = built.build().map_err(|error| self.explain(&error))?;
        let hook = &settings.authenticator.hook;
        hook.apply(&mut built, request.anonymous, self.secrets)
            .map_err(|failure| {
                SendError::unsent(failure.unsent(&request.describe(self.secrets)))
            })?;
        Ok(built)
    }

    async fn execute(&self, built: reqwest::Request) -> Result<reqwest::Response, SendError> {
        let response = self.http.execute(built).await;
        response.map_err(|error| self.explain(&error))
    }

    fn explain(&self, error: &reqwest::Error) -> SendError {
        let settings = &self.client.settings;
        let mut explained =
            transport::explain(error, self.request, self.secrets, self.endpoint, settings);
        let limits = &settings.limits;
        if limits.offers_timeout && error.is_timeout() && !error.is_connect() {
            let limit = format!("The provider's `request_timeout` is {:?}.", limits.request);
            explained.failure = explained.failure.and(&limit);
        }
        explained
    }
}
