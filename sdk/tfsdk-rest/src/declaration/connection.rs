//! The settings of the HTTP client: certificates, extra headers, retries and limits.

use super::Source;

/// TLS, header, retry and rate limit settings of the HTTP client.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Connection {
    /// The argument for CA certificates to trust in addition to the system's, as PEM or a path.
    pub authority: Option<Source>,
    /// The arguments for the client certificate and its key, as PEM or paths.
    pub certificate: Option<(Source, Source)>,
    /// The argument that disables TLS certificate verification.
    pub insecure: Option<Source>,
    /// The argument for headers to add to every request.
    pub extra_headers: Option<Source>,
    /// Status codes to retry; empty for 408, 429, 502, 503 and 504.
    pub retry_codes: &'static [u16],
    /// The maximum number of retries per request.
    pub retries: Option<u32>,
    /// The request timeout in seconds.
    pub timeout: Option<u32>,
    /// The rate limit, as a number of requests and a period in seconds.
    pub rate_limit: Option<(u32, u32)>,
    /// The maximum number of concurrent requests.
    pub concurrency: Option<u32>,
}

/// The default connection settings.
pub const fn connection() -> Connection {
    Connection {
        authority: None,
        certificate: None,
        insecure: None,
        extra_headers: None,
        retry_codes: &[],
        retries: None,
        timeout: None,
        rate_limit: None,
        concurrency: None,
    }
}

impl Connection {
    /// Adds a provider argument for CA certificates.
    pub const fn authority(mut self, source: Source) -> Self {
        self.authority = Some(source);
        self
    }

    /// Adds provider arguments for a client certificate and its key.
    pub const fn certificate(mut self, certificate: Source, key: Source) -> Self {
        self.certificate = Some((certificate, key));
        self
    }

    /// Adds a provider argument that disables TLS certificate verification.
    pub const fn insecure(mut self, source: Source) -> Self {
        self.insecure = Some(source);
        self
    }

    /// Adds a provider argument for extra request headers.
    pub const fn extra_headers(mut self, source: Source) -> Self {
        self.extra_headers = Some(source);
        self
    }

    /// Sets the status codes to retry.
    pub const fn retry_codes(mut self, codes: &'static [u16]) -> Self {
        self.retry_codes = codes;
        self
    }

    /// The maximum number of retries per request.
    pub const fn retries(mut self, most: u32) -> Self {
        self.retries = Some(most);
        self
    }

    /// The request timeout in seconds.
    pub const fn timeout(mut self, seconds: u32) -> Self {
        self.timeout = Some(seconds);
        self
    }

    /// Limits the provider process to `calls` requests in any period of `seconds`.
    pub const fn rate_limit(mut self, calls: u32, seconds: u32) -> Self {
        self.rate_limit = Some((calls, seconds));
        self
    }

    /// Limits the provider process to `most` concurrent requests.
    pub const fn concurrency(mut self, most: u32) -> Self {
        self.concurrency = Some(most);
        self
    }
}
