//! The cryptography behind TLS.

/// The algorithms of *ring*, which every TLS connection to an API uses.
#[allow(
    deprecated,
    reason = "ring has no post-quantum key exchange; ARCHITECTURE.md says why it is still used"
)]
pub fn crypto_provider() -> rustls::crypto::CryptoProvider {
    rustls::crypto::ring::default_provider()
}
