//! The client's side of mutual TLS with a plugin.

use std::io;
use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime};
use rustls::server::danger::ClientCertVerifier;
use rustls::{ClientConfig, DigitallySignedStruct, Error, SignatureScheme};
use tokio::io::{AsyncRead, AsyncWrite};
use tokio_rustls::TlsConnector;

use super::pinned::Pinned;
use crate::client::Channel;

/// A key and a certificate for the connection to one plugin process.
pub struct Identity {
    certificate: CertificateDer<'static>,
    key: PrivateKeyDer<'static>,
}

impl Identity {
    /// Generates a new one.
    ///
    /// # Errors
    /// The system has no source of random numbers.
    pub fn generate() -> io::Result<Self> {
        let generated = super::self_signed(rcgen::ExtendedKeyUsagePurpose::ClientAuth);
        let (certificate, key) = generated.map_err(io::Error::other)?;
        Ok(Self { certificate, key })
    }

    /// The value of the plugin's `PLUGIN_CLIENT_CERT`.
    pub fn pem(&self) -> String {
        let lines = self.certificate.chunks(48);
        let lines = String::from_iter(lines.map(|line| STANDARD.encode(line) + "\n"));
        format!("-----BEGIN CERTIFICATE-----\n{lines}-----END CERTIFICATE-----\n")
    }

    /// Connects to the holder of `server`, the DER certificate in the plugin's handshake line.
    ///
    /// # Errors
    /// The carrier fails, or either side refuses the other's certificate.
    pub async fn connect<C>(self, carrier: C, server: Vec<u8>) -> io::Result<Channel>
    where
        C: AsyncRead + AsyncWrite + Send + Unpin + 'static,
    {
        let mut config = ClientConfig::builder_with_provider(Arc::new(crate::crypto_provider()))
            .with_safe_default_protocol_versions()
            .map_err(io::Error::other)?
            .dangerous()
            .with_custom_certificate_verifier(Arc::new(Pinned::new(server.into())))
            .with_client_auth_cert(vec![self.certificate], self.key)
            .map_err(io::Error::other)?;
        config.alpn_protocols = vec![b"h2".to_vec()];
        let name = ServerName::try_from("localhost").map_err(io::Error::other)?;
        let connector = TlsConnector::from(Arc::new(config));
        let stream = connector.connect(name, carrier).await?;
        Channel::connect(stream).await.map_err(io::Error::other)
    }
}

impl ServerCertVerifier for Pinned {
    fn verify_server_cert(
        &self,
        end_entity: &CertificateDer<'_>,
        _: &[CertificateDer<'_>],
        _: &ServerName<'_>,
        _: &[u8],
        _: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        self.check(end_entity)
            .map(|()| ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        ClientCertVerifier::verify_tls12_signature(self, message, certificate, signed)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signed: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        ClientCertVerifier::verify_tls13_signature(self, message, certificate, signed)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        ClientCertVerifier::supported_verify_schemes(self)
    }
}
