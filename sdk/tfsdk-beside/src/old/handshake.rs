//! Parses the go-plugin handshake line that the old provider prints, and connects to the address in it.

use super::protocol::Protocol;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD_NO_PAD;
use std::io;
use std::net::SocketAddr;
use tfplugin6::client::{Channel, Identity};
use tokio::io::{AsyncRead, AsyncWrite};

#[derive(Debug, PartialEq, Eq)]
pub(super) struct Handshake {
    pub protocol: Protocol,
    address: Address,
    /// `None` for a connection without TLS.
    certificate: Option<Vec<u8>>,
}

#[derive(Debug, PartialEq, Eq)]
enum Address {
    #[cfg(unix)]
    Unix(String),
    Tcp(SocketAddr),
}

impl Handshake {
    /// Reads `1|5|unix|/path|grpc|CERTIFICATE`. The error completes "did not start: ".
    pub(super) fn parse(line: &str, needs_tls: bool) -> Result<Self, String> {
        let fields = Vec::from_iter(line.trim().split('|'));
        let ["1", version, network, address, transport, ref rest @ ..] = fields[..] else {
            return Err(format!(
                "it printed \"{}\" instead of a provider's handshake",
                line.trim()
            ));
        };
        let protocol = match (version, transport) {
            ("5", "grpc") => Protocol::Five,
            ("6", "grpc") => Protocol::Six,
            _ => {
                return Err(format!(
                    "it speaks protocol {version} over {transport}, not 5 or 6 over gRPC"
                ));
            }
        };
        let address = match (network, address.parse::<SocketAddr>()) {
            #[cfg(unix)]
            ("unix", _) => Address::Unix(address.to_owned()),
            ("tcp", Ok(address)) if address.ip().is_loopback() => Address::Tcp(address),
            _ => {
                return Err(format!(
                    "it listens on {network} {address}, which is not local"
                ));
            }
        };
        let certificate = match rest.first().filter(|text| !text.is_empty()) {
            Some(text) => Some(
                STANDARD_NO_PAD
                    .decode(text)
                    .map_err(|_| "its certificate is malformed")?,
            ),
            None if needs_tls => return Err("it offers no TLS".to_owned()),
            None => None,
        };
        Ok(Self {
            protocol,
            address,
            certificate,
        })
    }

    pub(super) async fn connect(self, identity: Identity) -> io::Result<Channel> {
        match self.address {
            #[cfg(unix)]
            Address::Unix(path) => {
                let stream = tokio::net::UnixStream::connect(path).await?;
                channel(stream, identity, self.certificate).await
            }
            Address::Tcp(address) => {
                let stream = tokio::net::TcpStream::connect(address).await?;
                stream.set_nodelay(true)?;
                channel(stream, identity, self.certificate).await
            }
        }
    }
}

async fn channel<C>(
    stream: C,
    identity: Identity,
    certificate: Option<Vec<u8>>,
) -> io::Result<Channel>
where
    C: AsyncRead + AsyncWrite + Send + Unpin + 'static,
{
    match certificate {
        Some(certificate) => identity.connect(stream, certificate).await,
        None => Channel::connect(stream).await.map_err(io::Error::other),
    }
}

#[cfg(test)]
mod tests {
    use super::{Handshake, Protocol};

    #[test]
    fn only_a_local_provider_with_tls_is_accepted() {
        let read = Handshake::parse("1|5|tcp|127.0.0.1:10000|grpc|AQID|false\n", true)
            .expect("a handshake");
        assert_eq!(
            (read.protocol, read.certificate),
            (Protocol::Five, Some(vec![1, 2, 3]))
        );
        for (line, reason) in [
            ("Usage: ls", "instead of a provider's handshake"),
            ("1|4|tcp|127.0.0.1:1|netrpc|AQID", "protocol 4"),
            ("1|6|tcp|192.0.2.1:1|grpc|AQID", "not local"),
            ("1|6|tcp|127.0.0.1:1|grpc|", "no TLS"),
            ("1|6|tcp|127.0.0.1:1|grpc|?", "malformed"),
        ] {
            let error = Handshake::parse(line, true).expect_err(line);
            assert!(error.contains(reason), "{error}");
        }
        assert!(Handshake::parse("1|6|tcp|127.0.0.1:1|grpc", false).is_ok());
    }
}
