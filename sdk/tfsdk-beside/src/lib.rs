//! Serves one Terraform provider from two: a new one, and the executable of the old one that it replaces.
//!
//! An RPC for a type that the new provider has goes there. Every other RPC goes to the old provider, a child process
//! that speaks protocol 5 or 6. Messages are forwarded as bytes; only schemas and the provider block are combined.
//! `rpc.rs` has the routing table, and `combined/` applies it. Only the feature `beside` of `tfsdk-rest` links this
//! crate.
//!
//! `main` returns the result of [`serve`]. The old executable is in the folder [`FOLDER`] beside the new one.
#![deny(missing_docs)]

mod combined;
mod grpc;
mod old;
mod provider_block;
mod rpc;
mod wire;

pub use old::launcher::launch_if_asked;
pub use old::{Fault, Log, OldProvider, Schemas};
pub use provider_block::{Placeholder, Source};

use combined::Combined;
use provider_block::ProviderBlock;
use std::cell::Cell;
use std::process::ExitCode;
use std::sync::Arc;
use tfplugin6::handler::Handler;
use tfsdk::Diagnostics;
use tfsdk::provider::Provider;

/// The folder of the old executable in a package. Terraform looks for a provider only above it.
pub const FOLDER: &str = "beside";

/// Arguments of the new provider, each with the [`Source`]s of its value.
type Arguments = &'static [(&'static str, &'static [&'static str])];

/// The old provider, and how its provider block configures the new one.
#[derive(Clone, Copy, Debug)]
pub struct Beside {
    executable: &'static str,
    arguments: Arguments,
}

impl Beside {
    /// `executable` is the file name in [`FOLDER`], without `.exe`.
    pub const fn new(executable: &'static str) -> Self {
        Self {
            executable,
            arguments: &[],
        }
    }

    /// The arguments of the new provider that take the first [`Source`] with a value. All others are added to the old
    /// provider block, so each name that both providers have must be here. `headers.X-Team` names one entry of a map.
    #[must_use]
    pub const fn arguments(mut self, arguments: Arguments) -> Self {
        self.arguments = arguments;
        self
    }

    /// The handler of both providers. `handler` is that of `new`.
    pub fn combine(
        &self,
        new: &impl Provider,
        handler: Arc<dyn Handler>,
        old: OldProvider,
    ) -> Arc<dyn Handler> {
        let block = ProviderBlock::new(&new.schema().block, self.arguments);
        Arc::new(Combined::new(handler, old, block))
    }
}

/// Like [`tfsdk::serve::try_serve_with`], beside the old provider in the package. `started` is that provider, if the
/// caller has started it already.
pub fn serve<P: Provider>(
    build: impl FnOnce() -> Result<P, Diagnostics>,
    address: &str,
    beside: &Beside,
    started: Option<OldProvider>,
) -> ExitCode {
    launch_if_asked().unwrap_or_else(|| {
        let executable = format!("{}{}", beside.executable, std::env::consts::EXE_SUFFIX);
        let packaged = || OldProvider::packaged(executable.as_ref());
        // In debug mode, each connection has its own.
        let first = Cell::new(Some(started.unwrap_or_else(packaged)));
        let combine =
            |new: &P, handler| beside.combine(new, handler, first.take().unwrap_or_else(packaged));
        tfsdk::serve::try_serve_wrapped(build, combine, address)
    })
}
