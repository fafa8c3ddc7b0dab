//! Loads the trusted CA certificates and the client certificate.

use super::p521::PROVIDER;
use super::verifier::{Verifier, is_v1};
use crate::failure::Failure;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::sign::{CertifiedKey, SingleCertAndKey};
use rustls::{ClientConfig, Error};
use std::fmt;
use std::io::Read;
use std::sync::Arc;

/// The size limit of a certificate file.
const LIMIT: u64 = 4 << 20;

const UNSUPPORTED_KEY: &str = "the client key must be RSA (2048 to 4096 bits), P-256, P-384 or Ed25519; \
                               P-521 client keys are not supported";

#[derive(Clone, Default)]
pub(crate) struct Certificates {
    /// Trusted in addition to the system's.
    pub authorities: Vec<CertificateDer<'static>>,
    pub client: Option<(Vec<CertificateDer<'static>>, Arc<PrivateKeyDer<'static>>)>,
    pub unchecked: bool,
}

impl fmt::Debug for Certificates {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Certificates")
    }
}

impl Certificates {
    /// The TLS configuration with these certificates.
    pub(crate) fn tls_config(&self) -> Result<ClientConfig, Error> {
        let verifier = match self.unchecked {
            true => Verifier::Insecure,
            false => Verifier::trusting(&self.authorities)?,
        };
        let builder = ClientConfig::builder_with_provider(PROVIDER.clone())
            .with_safe_default_protocol_versions()?
            .dangerous()
            .with_custom_certificate_verifier(Arc::new(verifier));
        let Some((chain, key)) = &self.client else {
            return Ok(builder.with_no_client_auth());
        };
        let key = PROVIDER.key_provider.load_private_key(key.clone_key());
        let key = key.map_err(|_| Error::General(UNSUPPORTED_KEY.to_owned()))?;
        let identity = CertifiedKey::new(chain.clone(), key);
        // Whether an X.509 v1 certificate will do is for the server to decide.
        if !is_v1(identity.end_entity_cert()?) {
            identity.keys_match()?;
        }
        Ok(builder.with_client_cert_resolver(Arc::new(SingleCertAndKey::from(identity))))
    }
}

/// The text of a value that is PEM or the path of a file with it.
pub(super) fn pem(attribute: &'static str, text: &str) -> Result<String, Failure> {
    if text.contains("-----BEGIN") {
        return Ok(text.to_owned());
    }
    let path = text.trim();
    // The text is not shown: if it is no path, it may be a secret.
    let wrong = |what: &str| {
        Failure::of_attribute(
            attribute,
            format!(
                "`{attribute}` is neither PEM (`-----BEGIN …`) nor the path of a file that can \
                 be read: {what}. Set it to the PEM text, or correct the path."
            ),
        )
    };
    let file = std::fs::File::open(path).map_err(|error| wrong(&error.kind().to_string()))?;
    let mut read = String::new();
    file.take(LIMIT)
        .read_to_string(&mut read)
        .map_err(|error| wrong(&error.kind().to_string()))?;
    Ok(read)
}

/// The certificates of a value.
pub(super) fn read(
    attribute: &'static str,
    text: &str,
) -> Result<Vec<CertificateDer<'static>>, Failure> {
    let text = pem(attribute, text)?;
    let found: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(text.as_bytes()).collect();
    match found {
        Ok(found) if !found.is_empty() => Ok(found),
        _ => Err(Failure::of_attribute(
            attribute,
            format!(
                "`{attribute}` contains no valid PEM certificate. Set it to text that starts \
                 with `-----BEGIN CERTIFICATE-----`, or to the path of such a file."
            ),
        )),
    }
}

/// The key in `pem`.
pub(super) fn key(
    attribute: &'static str,
    pem: &str,
) -> Result<Arc<PrivateKeyDer<'static>>, Failure> {
    let found = PrivateKeyDer::from_pem_slice(pem.as_bytes());
    found.map(Arc::new).map_err(|_| {
        Failure::of_attribute(
            attribute,
            format!(
                "`{attribute}` contains no valid PEM private key. Set it to a key without a \
                 passphrase, or to the path of such a file."
            ),
        )
    })
}
