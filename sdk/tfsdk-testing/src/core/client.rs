//! The core's gRPC client. Framing costs as much as a small RPC, so the frequent ones skip it on a direct channel.

use crate::channel::{Channel, MESSAGE_LIMIT};
use std::ops::{Deref, DerefMut};
use tfplugin6::proto::{self, provider_client::ProviderClient};
use tonic::{Request, Response, Status};

#[derive(Debug)]
pub(super) struct Client {
    channel: Channel,
    framed: ProviderClient<Channel>,
}

macro_rules! unframed {
    ($($rpc:ident),*) => {$(
        pub(super) async fn $rpc(
            &mut self,
            request: proto::$rpc::Request,
        ) -> Result<Response<proto::$rpc::Response>, Status> {
            let Channel::Direct(service, _) = &self.channel else {
                // Boxed, or each caller's future would grow by its kilobytes.
                return Box::pin(self.framed.$rpc(request)).await;
            };
            check_size(&request)?;
            let response = service.$rpc(Request::new(request)).await?;
            check_size(response.get_ref()).map(|()| response)
        }
    )*};
}

impl Client {
    pub(super) fn new(channel: Channel) -> Self {
        let framed = ProviderClient::new(channel.clone())
            .max_decoding_message_size(MESSAGE_LIMIT)
            .max_encoding_message_size(MESSAGE_LIMIT);
        Self { channel, framed }
    }

    unframed!(validate_provider_config, configure_provider);
    unframed!(get_provider_schema, get_resource_identity_schemas);
    unframed!(upgrade_resource_state, upgrade_resource_identity);
    unframed!(validate_resource_config, read_resource);
    unframed!(plan_resource_change, apply_resource_change);
}

fn check_size(message: &impl prost::Message) -> Result<(), Status> {
    match message.encoded_len() {
        ..=MESSAGE_LIMIT => Ok(()),
        _ => Err(Status::out_of_range("the message is too large")),
    }
}

impl Deref for Client {
    type Target = ProviderClient<Channel>;

    fn deref(&self) -> &Self::Target {
        &self.framed
    }
}

impl DerefMut for Client {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.framed
    }
}
