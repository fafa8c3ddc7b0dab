//! ECDSA verification over P-521, which ring lacks.

use crate::client::crypto::crypto_provider;
use p521::ecdsa::signature::hazmat::PrehashVerifier;
use p521::ecdsa::{Signature, VerifyingKey};
use ring::digest::{self, SHA256, SHA384, SHA512};
use rustls::SignatureScheme;
use rustls::crypto::{CryptoProvider, WebPkiSupportedAlgorithms};
use rustls::pki_types::{
    AlgorithmIdentifier, InvalidSignature, SignatureVerificationAlgorithm, alg_id,
};
use std::sync::{Arc, LazyLock};

/// Handshakes use the first; a CA may sign with any.
static ALGORITHMS: &[&dyn SignatureVerificationAlgorithm] = &[
    &P521(&SHA512, alg_id::ECDSA_SHA512),
    &P521(&SHA384, alg_id::ECDSA_SHA384),
    &P521(&SHA256, alg_id::ECDSA_SHA256),
];

/// [`crate::crypto_provider`] with P-521 added.
pub(super) static PROVIDER: LazyLock<Arc<CryptoProvider>> = LazyLock::new(|| {
    let mut provider = crypto_provider();
    let ring = provider.signature_verification_algorithms;
    let scheme = (SignatureScheme::ECDSA_NISTP521_SHA512, &ALGORITHMS[..1]);
    provider.signature_verification_algorithms = WebPkiSupportedAlgorithms {
        all: [ring.all, ALGORITHMS].concat().leak(),
        mapping: [ring.mapping, &[scheme]].concat().leak(),
    };
    Arc::new(provider)
});

#[derive(Debug)]
struct P521(&'static digest::Algorithm, AlgorithmIdentifier);

impl SignatureVerificationAlgorithm for P521 {
    fn verify_signature(
        &self,
        key: &[u8],
        message: &[u8],
        signature: &[u8],
    ) -> Result<(), InvalidSignature> {
        let key = VerifyingKey::from_sec1_bytes(key).map_err(|_| InvalidSignature)?;
        let signature = Signature::from_der(signature).map_err(|_| InvalidSignature)?;
        key.verify_prehash(digest::digest(self.0, message).as_ref(), &signature)
            .map_err(|_| InvalidSignature)
    }

    fn public_key_alg_id(&self) -> AlgorithmIdentifier {
        alg_id::ECDSA_P521
    }

    fn signature_alg_id(&self) -> AlgorithmIdentifier {
        self.1
    }
}
