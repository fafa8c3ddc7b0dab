//! The fault matrix's loopback server. It passes requests to the `Api`, and fails those that the `Injector` selects.

use crate::api::Api;
use crate::injector::Injector;
use crate::kind::Fault;
use crate::reply::{self, End};
use anyhow::{Context, Result};
use rustls::pki_types::PrivateKeyDer;
use std::net::SocketAddr;
use std::sync::Arc;
use tokio::io::{AsyncRead, AsyncWrite, AsyncWriteExt};
use tokio::net::{TcpListener, TcpSocket, TcpStream};
use tokio_rustls::TlsAcceptor;

/// The server's URL, and its CA certificate if it uses TLS.
#[derive(Clone, Debug)]
pub struct Endpoint {
    pub address: String,
    pub authority: Option<String>,
}

/// Serves `api` on the current runtime; without an injector, it never fails.
pub async fn listen(api: Arc<Api>, injector: Option<Arc<Injector>>) -> Result<Endpoint> {
    let listener = TcpListener::bind("127.0.0.1:0").await?;
    let address = listener.local_addr()?;
    let is_encrypted = injector
        .as_ref()
        .is_some_and(|injector| injector.fault == Fault::Encryption);
    let encryption = is_encrypted.then(encryption).transpose()?;
    let (acceptor, authority) = encryption.unzip();
    let scheme = if is_encrypted { "https" } else { "http" };
    let endpoint = Endpoint {
        address: format!("{scheme}://{address}"),
        authority,
    };
    tokio::spawn(serve(listener, address, api, injector, acceptor));
    // A server that refuses from the start must not listen when the provider connects: that would be a reset.
    tokio::task::yield_now().await;
    Ok(endpoint)
}

fn encryption() -> Result<(TlsAcceptor, String)> {
    let made = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()])?;
    let key = PrivateKeyDer::try_from(made.signing_key.serialize_der());
    let key = key.map_err(|why| anyhow::anyhow!(why))?;
    let provider = Arc::new(tfsdk_rest::crypto_provider());
    let config = rustls::ServerConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()?
        .with_no_client_auth()
        .with_single_cert(vec![made.cert.der().clone()], key)?;
    Ok((TlsAcceptor::from(Arc::new(config)), made.cert.pem()))
}

async fn serve(
    mut listener: TcpListener,
    address: SocketAddr,
    api: Arc<Api>,
    injector: Option<Arc<Injector>>,
    acceptor: Option<TlsAcceptor>,
) -> Result<()> {
    let refuses = async |injector: &Option<Arc<Injector>>| match injector {
        Some(injector) => injector.until_refusing().await,
        None => std::future::pending().await,
    };
    loop {
        tokio::select! {
            accepted = listener.accept() => {
                let (stream, _) = accepted?;
                tokio::spawn(handle_connection(stream, api.clone(), injector.clone(), acceptor.clone()));
            }
            () = refuses(&injector) => {
                drop(listener);
                // Bound without listening, so that no other test's server gets the port.
                let socket = TcpSocket::new_v4()?;
                socket.set_reuseaddr(true)?;
                socket.bind(address).context("the port is gone")?;
                if let Some(injector) = &injector {
                    injector.until_accepting().await;
                }
                listener = socket.listen(1024)?;
            }
        }
    }
}

async fn handle_connection(
    mut stream: TcpStream,
    api: Arc<Api>,
    injector: Option<Arc<Injector>>,
    acceptor: Option<TlsAcceptor>,
) {
    let injector = injector.as_deref();
    if let Some(injector) = injector.filter(|injector| injector.hits_encryption()) {
        injector.trigger();
        injector.hold().await;
        // The client may have gone.
        let _ = stream.write_all(b"this is no handshake\r\n\r\n").await;
        return;
    }
    let end = match acceptor {
        None => handle_request(&mut stream, &api, injector).await,
        Some(acceptor) => {
            if let Ok(mut stream) = acceptor.accept(stream).await {
                handle_request(&mut stream, &api, injector).await;
                let _ = stream.shutdown().await;
            }
            return;
        }
    };
    match end {
        End::Reset => {
            let _ = stream.set_zero_linger();
        }
        End::Graceful => {
            let _ = stream.shutdown().await;
        }
    }
}

async fn handle_request<S>(stream: &mut S, api: &Api, injector: Option<&Injector>) -> End
where
    S: AsyncRead + AsyncWrite + Unpin,
{
    let Some(request) = reply::read(stream).await else {
        return End::Graceful;
    };
    let act = || {
        let named = request.if_match.as_deref();
        api.handle(&request.method, &request.path, &request.body, named)
    };
    if let Some(injector) = injector.filter(|injector| injector.hits(&request.method)) {
        if injector.fault == Fault::Overtaken {
            api.bump_version(&request.path);
        }
        let answer = injector.fault.is_processed().then(act);
        injector.trigger();
        injector.hold().await;
        return reply::fail(stream, injector.fault, answer).await;
    }
    let answer = act();
    if let Some(injector) = injector {
        injector.before_response(&request.method).await;
    }
    let _ = reply::write(stream, &answer).await;
    let _ = stream.flush().await;
    End::Graceful
}
