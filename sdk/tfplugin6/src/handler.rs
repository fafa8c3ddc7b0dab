//! The provider's service as HTTP requests and responses, for code that forwards RPCs without decoding them.

use std::sync::Arc;

use futures_util::future::BoxFuture;
use http::{Request, Response};
use tonic::body::Body;

use crate::proto::provider_server::Provider;

pub use crate::connection::serve_handler as serve_connection;
pub use crate::serve::serve_handlers as serve_each;

/// Responds to the RPCs of `tfplugin6.Provider`.
pub trait Handler: Send + Sync + 'static {
    /// The response to one gRPC request.
    fn call(self: Arc<Self>, request: Request<Body>) -> BoxFuture<'static, Response<Body>>;

    /// Runs when Terraform calls `Shutdown`, before the process ends.
    fn close(&self) -> BoxFuture<'_, ()> {
        Box::pin(std::future::ready(()))
    }
}

/// The handler that decodes each request for `service`.
pub fn decoding(service: Arc<dyn Provider>) -> Arc<dyn Handler> {
    Arc::new(Decoding(service))
}

struct Decoding(Arc<dyn Provider>);

impl Handler for Decoding {
    fn call(self: Arc<Self>, request: Request<Body>) -> BoxFuture<'static, Response<Body>> {
        Box::pin(crate::router::provider::call(Arc::clone(&self.0), request))
    }
}
