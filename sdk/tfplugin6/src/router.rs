//! Routes each gRPC request by its path: to the provider, or to one of go-plugin's own services.

mod codec;
pub(crate) mod provider;

use std::convert::Infallible;
use std::future::Future;
use std::pin::Pin;
use std::sync::Arc;

use http::{Request, Response};
use hyper::body::Incoming;
use tokio_util::sync::CancellationToken;
use tonic::Status;
use tonic::body::Body;
use tonic::codegen::Service;

use crate::handler::Handler;
use crate::proto::health::health_server::HealthServer;
use crate::proto::plugin::grpc_broker_server::GrpcBrokerServer;
use crate::proto::plugin::grpc_controller_server::GrpcControllerServer;
use crate::proto::plugin::grpc_stdio_server::GrpcStdioServer;
use crate::services::{Broker, Controller, Healthy, Stdio};

pub(crate) struct Router {
    provider: Arc<dyn Handler>,
    controller: GrpcControllerServer<Controller>,
    broker: GrpcBrokerServer<Broker>,
    stdio: GrpcStdioServer<Stdio>,
    health: HealthServer<Healthy>,
}

impl Router {
    /// A router whose controller cancels `stop`.
    pub(crate) fn new(provider: Arc<dyn Handler>, stop: CancellationToken) -> Self {
        Self {
            controller: GrpcControllerServer::new(Controller {
                provider: Arc::clone(&provider),
                stop,
            }),
            provider,
            broker: GrpcBrokerServer::new(Broker),
            stdio: GrpcStdioServer::new(Stdio),
            health: HealthServer::new(Healthy),
        }
    }
}

type ResponseFuture = Pin<Box<dyn Future<Output = Result<Response<Body>, Infallible>> + Send>>;

impl hyper::service::Service<Request<Incoming>> for Router {
    type Response = Response<Body>;
    type Error = Infallible;
    type Future = ResponseFuture;

    fn call(&self, request: Request<Incoming>) -> ResponseFuture {
        let request = request.map(Body::new);
        match request.uri().path().split('/').nth(1).unwrap_or_default() {
            "tfplugin6.Provider" => {
                let response = Arc::clone(&self.provider).call(request);
                Box::pin(async { Ok(response.await) })
            }
            "plugin.GRPCController" => self.controller.clone().call(request),
            "plugin.GRPCBroker" => self.broker.clone().call(request),
            "plugin.GRPCStdio" => self.stdio.clone().call(request),
            "grpc.health.v1.Health" => self.health.clone().call(request),
            _ => Box::pin(async {
                Ok(Status::unimplemented("the plugin has no such service").into_http())
            }),
        }
    }
}
