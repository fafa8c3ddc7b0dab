//! Dispatches each RPC of `tfplugin6.Provider` to its trait method.
//!
//! Replaces the generated `ProviderServer`, which instantiates tonic's generics for each RPC. Here all RPCs share one
//! type-erased codec, for a smaller binary.

use std::sync::Arc;
use std::task::{Context, Poll};

use futures_util::TryStreamExt as _;
use prost::Message;
use prost::bytes::Bytes;
use tonic::body::Body;
use tonic::codec::Codec;
use tonic::codegen::{BoxFuture, BoxStream, Service};
use tonic::server::Grpc;
use tonic::{Request, Response, Status};

use super::codec::{AnyCodec, AnyMessage, decoded};
use crate::connection::MESSAGE_LIMIT;
use crate::proto::provider_server::Provider;

type Shared = Arc<dyn Provider>;
type Method<In, Out> = fn(Shared, Request<In>) -> BoxFuture<Response<Out>, Status>;

pub(crate) async fn call(provider: Shared, request: http::Request<Body>) -> http::Response<Body> {
    let path = request.uri().path();
    let name = path.strip_prefix("/tfplugin6.Provider/").unwrap_or(path);
    if let Some(method) = unary(name) {
        grpc(AnyCodec).unary(Call(provider, method), request).await
    } else if let Some(method) = streaming(name) {
        let call = Call(provider, method);
        grpc(AnyCodec).server_streaming(call, request).await
    } else if name == "WriteStateBytes" {
        let call = Call(provider, |provider, request| {
            Box::pin(async move { provider.write_state_bytes(request).await })
        });
        let codec = tonic_prost::ProstCodec::default();
        grpc(codec).client_streaming(call, request).await
    } else {
        Status::unimplemented("the provider has no such call").into_http()
    }
}

fn grpc<C: Codec>(codec: C) -> Grpc<C> {
    Grpc::new(codec).apply_max_message_size_config(Some(MESSAGE_LIMIT), Some(MESSAGE_LIMIT))
}

macro_rules! method {
    ($name:ident, $erase:ident: $($call:literal => $method:ident,)*) => {
        Some(match $name {
            $($call => |provider, request| {
                Box::pin(async move { Ok(provider.$method(decoded(request)?).await?.map($erase)) })
            },)*
            _ => return None,
        })
    };
}

fn unary(name: &str) -> Option<Method<Bytes, AnyMessage>> {
    method! { name, any_message:
        "GetMetadata" => get_metadata,
        "GetProviderSchema" => get_provider_schema,
        "ValidateProviderConfig" => validate_provider_config,
        "ValidateResourceConfig" => validate_resource_config,
        "ValidateDataResourceConfig" => validate_data_resource_config,
        "UpgradeResourceState" => upgrade_resource_state,
        "GetResourceIdentitySchemas" => get_resource_identity_schemas,
        "UpgradeResourceIdentity" => upgrade_resource_identity,
        "ConfigureProvider" => configure_provider,
        "ReadResource" => read_resource,
        "PlanResourceChange" => plan_resource_change,
        "ApplyResourceChange" => apply_resource_change,
        "ImportResourceState" => import_resource_state,
        "MoveResourceState" => move_resource_state,
        "ReadDataSource" => read_data_source,
        "GenerateResourceConfig" => generate_resource_config,
        "ValidateEphemeralResourceConfig" => validate_ephemeral_resource_config,
        "OpenEphemeralResource" => open_ephemeral_resource,
        "RenewEphemeralResource" => renew_ephemeral_resource,
        "CloseEphemeralResource" => close_ephemeral_resource,
        "ValidateListResourceConfig" => validate_list_resource_config,
        "GetFunctions" => get_functions,
        "CallFunction" => call_function,
        "ValidateStateStoreConfig" => validate_state_store_config,
        "ConfigureStateStore" => configure_state_store,
        "LockState" => lock_state,
        "UnlockState" => unlock_state,
        "GetStates" => get_states,
        "DeleteState" => delete_state,
        "PlanAction" => plan_action,
        "ValidateActionConfig" => validate_action_config,
        "StopProvider" => stop_provider,
    }
}

fn streaming(name: &str) -> Option<Method<Bytes, BoxStream<AnyMessage>>> {
    method! { name, any_stream:
        "ListResource" => list_resource,
        "ReadStateBytes" => read_state_bytes,
        "InvokeAction" => invoke_action,
    }
}

fn any_message<M: Message + 'static>(message: M) -> AnyMessage {
    Box::new(message)
}

fn any_stream<M: Message + 'static>(stream: BoxStream<M>) -> BoxStream<AnyMessage> {
    Box::pin(stream.map_ok(any_message))
}

struct Call<In, Out>(Shared, Method<In, Out>);

impl<In, Out> Service<Request<In>> for Call<In, Out> {
    type Response = Response<Out>;
    type Error = Status;
    type Future = BoxFuture<Response<Out>, Status>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Status>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: Request<In>) -> Self::Future {
        (self.1)(Arc::clone(&self.0), request)
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn every_call_of_the_protocol_is_routed() {
        let generated = include_str!("../generated/tfplugin6.rs");
        let paths = generated.split("\"/tfplugin6.Provider/").skip(1);
        let names = paths.filter_map(|rest| rest.split('"').next());
        let is_apart =
            |name: &&str| super::unary(name).is_none() && super::streaming(name).is_none();
        let mut apart = Vec::from_iter(names.filter(is_apart));
        apart.dedup();
        assert_eq!(apart, ["WriteStateBytes"]);
    }
}
