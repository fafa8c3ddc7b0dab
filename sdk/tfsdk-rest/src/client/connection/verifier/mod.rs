//! Verification of the server's certificate, and advice for when it fails.

use self::Rejection::{Untrusted, Unusable};
use super::p521::PROVIDER;
use super::x509;
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::crypto::{verify_tls12_signature, verify_tls13_signature};
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use rustls::{CertificateError, DigitallySignedStruct, Error, SignatureScheme};

#[derive(Debug)]
pub(super) enum Verifier {
    /// Accepts any server.
    Insecure,
    /// Accepts a chain to a trusted CA, or one of the configured certificates itself.
    Trusting {
        chains: rustls_platform_verifier::Verifier,
        configured: Vec<CertificateDer<'static>>,
    },
}

impl Verifier {
    /// Trusts `configured` in addition to the system's CAs.
    pub(super) fn trusting(configured: &[CertificateDer<'static>]) -> Result<Self, Error> {
        use rustls_platform_verifier::Verifier as Platform;
        let chains = match configured {
            [] => Platform::new(PROVIDER.clone()),
            roots => Platform::new_with_extra_roots(roots.iter().cloned(), PROVIDER.clone()),
        };
        Ok(Self::Trusting {
            chains: chains?,
            configured: configured.to_vec(),
        })
    }
}

impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        certificate: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        name: &ServerName<'_>,
        ocsp: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        let Self::Trusting { chains, configured } = self else {
            return Ok(ServerCertVerified::assertion());
        };
        if !configured.contains(certificate) {
            return chains.verify_server_cert(certificate, intermediates, name, ocsp, now);
        }
        // Chain building rejects a leaf that is marked as a CA, which `openssl req -x509` produces.
        check_validity(certificate, now)?;
        rustls::client::verify_server_name(&certificate.try_into()?, name)?;
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        let algorithms = &PROVIDER.signature_verification_algorithms;
        match self {
            Self::Insecure if is_v1(certificate) => Ok(HandshakeSignatureValid::assertion()),
            _ => verify_tls12_signature(message, certificate, signed, algorithms),
        }
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        let algorithms = &PROVIDER.signature_verification_algorithms;
        match self {
            Self::Insecure if is_v1(certificate) => Ok(HandshakeSignatureValid::assertion()),
            _ => verify_tls13_signature(message, certificate, signed, algorithms),
        }
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        PROVIDER
            .signature_verification_algorithms
            .supported_schemes()
    }
}

/// Whether it is X.509 v1, whose key rustls cannot read. With verification off, skipping its signature loses nothing.
pub(super) fn is_v1(certificate: &[u8]) -> bool {
    x509::parse(certificate).is_ok_and(|fields| fields.is_v1)
}

fn check_validity(certificate: &[u8], time: UnixTime) -> Result<(), CertificateError> {
    let fields = x509::parse(certificate).map_err(|_| CertificateError::BadEncoding)?;
    let (not_before, not_after) = (fields.not_before, fields.not_after);
    if time < not_before {
        return Err(CertificateError::NotValidYetContext { time, not_before });
    }
    if time > not_after {
        return Err(CertificateError::ExpiredContext { time, not_after });
    }
    Ok(())
}

/// Why a TLS handshake has failed.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Rejection {
    /// Users can end it by trusting a certificate.
    Untrusted(&'static str),
    /// The text has the fix too.
    Unusable(&'static str),
}

/// Keyed by part of the error's text, because rustls erases the types of several of these.
const REJECTIONS: &[(&str, Rejection)] = &[
    (
        "UnsupportedCertVersion",
        Unusable("the server's certificate is X.509 v1; reissue it as v3 with a subjectAltName"),
    ),
    (
        "CaUsedAsEndEntity",
        Untrusted("the server presents a self-signed or CA certificate"),
    ),
    (
        "UnknownIssuer",
        Untrusted("the certificate's issuer is not trusted"),
    ),
    (
        "not valid for any names",
        Unusable("the certificate's common name is not used; reissue it with a subjectAltName"),
    ),
    (
        "UnsupportedSignatureAlgorithm",
        Unusable(
            "the certificate is signed with an unsupported algorithm, such as SHA-1; reissue it",
        ),
    ),
    (
        "HandshakeFailure",
        Unusable(
            "the TLS handshake failed: the server may require a client certificate, offer only \
             outdated ciphers, or use a P-521 key without TLS 1.3",
        ),
    ),
    (
        "CertificateRequired",
        Unusable("the server requires a client certificate"),
    ),
    // Windows and macOS report most unknown issuers by a code of their own.
    (
        "invalid peer certificate: Other(",
        Untrusted("the system rejects the certificate, as it does one of a private CA"),
    ),
];

impl Rejection {
    /// `None` if `error` is no TLS error, or explains itself.
    pub(crate) fn of(error: &str) -> Option<Self> {
        let mut all = REJECTIONS.iter();
        all.find_map(|(part, rejection)| error.contains(part).then_some(*rejection))
    }

    pub(crate) fn cause(self) -> &'static str {
        match self {
            Untrusted(cause) | Unusable(cause) => cause,
        }
    }

    /// How to trust the server. `argument` is the provider's argument for CA certificates, if it has one.
    pub(crate) fn advice(self, argument: Option<&str>) -> Option<String> {
        match (self, argument) {
            (Unusable(_), _) => None,
            (Untrusted(_), Some(argument)) => Some(format!(
                "To trust the server, set `{argument}` in the provider block to its certificate or its CA's."
            )),
            (Untrusted(_), None) => Some(
                "To trust the server, add its CA to the system's, or on Linux name the CA's file in SSL_CERT_FILE. \
                 For a self-signed certificate, ask the provider's maintainer to add the argument `ca_certificate`."
                    .to_owned(),
            ),
        }
    }
}

#[cfg(test)]
mod tests;
