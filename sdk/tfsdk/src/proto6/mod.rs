//! Implements the gRPC service of plugin protocol 6: decodes each request, calls the `engine`, and encodes its
//! response. Start at `service`, which dispatches to the `*_calls` modules. Terraform's rules are in the engine; only
//! this module names `tfplugin6`.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which module handles an RPC? | `service` |
//! | Which handle those of the provider and of managed resources? | `provider_calls`, `resource_calls`, `import_calls`, `identity_calls` |
//! | Which handle those of the other kinds of types? | `data_source_calls`, `ephemeral_calls`, `list_calls`, `action_calls`, `function_calls`, `state_store_calls` |
//! | What do these share? | `subject`, `streams`, `additions` |
//! | How are messages decoded and encoded? | `from_proto`, `to_proto`, `schema` |
//! | Which lines does Terraform print for a diagnostic? | `source_lines` |
//! | How are an RPC's values written for debugging? | `data_dump` |
//! | Do the engine's checks agree with those of `tfsdk-testing`? | `differential` |

mod action_calls;
mod additions;
mod data_dump;
mod data_source_calls;
mod ephemeral_calls;
mod from_proto;
mod function_calls;
mod identity_calls;
mod import_calls;
mod list_calls;
mod provider_calls;
mod resource_calls;
mod schema;
mod service;
mod source_lines;
mod state_store_calls;
mod streams;
mod subject;
mod to_proto;

#[cfg(test)]
pub(crate) mod differential;
#[cfg(test)]
mod tests;

use crate::engine::guard;
use crate::log::Logger;
use crate::provider::Provider;
use data_dump::DataDump;
use service::Service;
use std::process::ExitCode;
use std::sync::Arc;

pub(crate) use tfplugin6::handler::Handler;
pub(crate) use tfplugin6::{Mode, log};

/// The gRPC service for `provider`, for serving in process in tests.
pub fn service<P: Provider>(
    provider: P,
) -> impl tfplugin6::proto::provider_server::Provider + Clone {
    service_logged(provider, Logger::default())
}

/// As [`service`], with a logger.
pub fn service_logged<P: Provider>(
    provider: P,
    logger: Logger,
) -> impl tfplugin6::proto::provider_server::Provider + Clone {
    Service::new(provider).logging(logger)
}

/// Serves the provider that `build` returns until Terraform shuts it down. If `build` panics or fails, every RPC
/// returns that error.
pub(crate) fn serve<P: Provider>(
    build: impl FnOnce() -> Result<P, crate::Diagnostics>,
    wrap: impl Fn(&P, Arc<dyn Handler>) -> Arc<dyn Handler>,
    address: &str,
    mode: Mode,
) -> ExitCode {
    let options = tfplugin6::ServeOptions {
        mode,
        address: address.to_owned(),
    };
    let name = address.rsplit('/').next().unwrap_or_default();
    let logger = Logger::from_environment(name).with_field("tf_provider_addr", address);
    let dump = DataDump::from_environment(&logger).map(Arc::new);
    logger.listen_to_tracing();
    tfplugin6::install_panic_hook(&logger);
    let provider = guard::run_now("provider", "starting", || build().map(Arc::new)).flatten();
    let decoding = |service: Service| {
        let service = service.logging(logger.clone()).dumping(dump.clone());
        tfplugin6::handler::decoding(Arc::new(service))
    };
    let handler = || match &provider {
        Ok(provider) => wrap(provider, decoding(Service::of(Arc::clone(provider)))),
        Err(why) => decoding(Service::broken(why.clone())),
    };
    tfplugin6::handler::serve_each(&handler, &options, &logger)
}
