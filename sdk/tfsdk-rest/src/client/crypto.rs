//! The cryptography behind TLS.

/// The algorithms of *ring*, which every TLS connection to an API uses.
#[allow(
    deprecated,
    reason = "ring has no post-quantum key exchange, but aws-lc-rs is a much larger C build"
)]
pub fn crypto_provider() -> rustls::crypto::CryptoProvider {
    rustls::crypto::ring::default_provider()
}
