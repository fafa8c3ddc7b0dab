//! The settings of the HTTP client: certificates, extra headers, retries and limits.

use super::Source;

builder! {
    /// TLS, header, retry and rate limit settings of the HTTP client.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
    pub struct Connection {}
    defaults {
        /// The argument for CA certificates to trust in addition to the system's, as PEM or a path.
        pub authority: Option<Source> = None => authority(Some(Source)),
        /// The arguments for the client certificate and its key, as PEM or paths.
        pub certificate: Option<(Source, Source)> = None,
        /// The argument that disables TLS certificate verification.
        pub insecure: Option<Source> = None => insecure(Some(Source)),
        /// The argument for headers to add to every request.
        pub extra_headers: Option<Source> = None => extra_headers(Some(Source)),
        /// Status codes to retry; empty for 408, 429, 502, 503 and 504.
        pub retry_codes: &'static [u16] = &[] => retry_codes(_),
        /// The maximum number of retries per request.
        pub retries: Option<u32> = None => retries(Some(u32)),
        /// The request timeout in seconds.
        pub timeout: Option<u32> = None => timeout(Some(u32)),
        /// The rate limit, as a number of requests and a period in seconds.
        pub rate_limit: Option<(u32, u32)> = None,
        /// The maximum number of concurrent requests of the provider process.
        pub concurrency: Option<u32> = None => concurrency(Some(u32)),
    }
}

/// The default connection settings.
pub const fn connection() -> Connection {
    Connection::new()
}

impl Connection {
    /// Adds provider arguments for a client certificate and its key.
    pub const fn certificate(mut self, certificate: Source, key: Source) -> Self {
        self.certificate = Some((certificate, key));
        self
    }

    /// Limits the provider process to `calls` requests in any period of `seconds`.
    pub const fn rate_limit(mut self, calls: u32, seconds: u32) -> Self {
        self.rate_limit = Some((calls, seconds));
        self
    }
}
