//! The gRPC transport from the simulated Terraform core to a provider: HTTP/2 over any stream, or direct calls in this
//! process.

use hyper::client::conn::http2;
use hyper_util::rt::{TokioExecutor, TokioIo};
use std::future::Future;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use tfplugin6::handler::{self, Handler};
use tfplugin6::proto::provider_server::Provider;
use tokio::io::{AsyncRead, AsyncWrite};
use tonic::body::Body;
use tonic::codegen::{Service, http};

/// As large as Terraform allows messages to be.
pub(crate) const MESSAGE_LIMIT: usize = 256 << 20;

/// A connection that generated clients call on. Clones share it.
#[derive(Clone)]
pub(crate) enum Channel {
    Http(http2::SendRequest<Body>),
    Direct(Arc<dyn Provider>, Arc<dyn Handler>),
}

type Reply = Pin<Box<dyn Future<Output = Result<http::Response<Body>, hyper::Error>> + Send>>;

impl std::fmt::Debug for Channel {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Channel")
    }
}

impl Channel {
    pub(crate) async fn connect<S>(stream: S) -> Result<Self, String>
    where
        S: AsyncRead + AsyncWrite + Send + Unpin + 'static,
    {
        let (sender, connection) = http2::handshake(TokioExecutor::new(), TokioIo::new(stream))
            .await
            .map_err(|error| error.to_string())?;
        tokio::spawn(connection);
        Ok(Self::Http(sender))
    }

    /// Hands the encoded messages to `service` without a connection.
    pub(crate) fn direct(service: impl Provider) -> Self {
        let service = Arc::new(service);
        Self::Direct(service.clone(), handler::decoding(service))
    }

    /// A connection to `service`, which is served on the current runtime.
    pub(crate) async fn in_process(service: impl Provider) -> Result<Self, String> {
        Self::connect(tfplugin6::in_process(service)).await
    }
}

impl Service<http::Request<Body>> for Channel {
    type Response = http::Response<Body>;
    type Error = hyper::Error;
    type Future = Reply;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), hyper::Error>> {
        match self {
            Self::Http(sender) => sender.poll_ready(context),
            Self::Direct(..) => Poll::Ready(Ok(())),
        }
    }

    fn call(&mut self, mut request: http::Request<Body>) -> Self::Future {
        let sender = match self {
            Self::Http(sender) => sender,
            Self::Direct(_, handler) => {
                let response = Arc::clone(handler).call(request);
                return Box::pin(async { Ok(response.await) });
            }
        };
        // Generated clients name a path only; HTTP/2 wants a scheme and an authority too.
        let path = request.uri().path().to_owned();
        if let Ok(uri) = format!("http://localhost{path}").parse() {
            *request.uri_mut() = uri;
        }
        let response = sender.send_request(request);
        Box::pin(async move { Ok(response.await?.map(Body::new)) })
    }
}
