//! The main function of a provider program.

use crate::Diagnostics;
use crate::proto6::{self, Handler};
use crate::provider::Provider;
use std::io::Write;
use std::process::ExitCode;
use std::sync::Arc;

pub use crate::proto6::{service, service_logged};

/// Runs a provider program: serves Terraform, which starts it, or a developer, who starts it with
/// `--debug`. `address` is the source address under which configurations require the provider,
/// `namespace/name`, or with a host before it where it is not the tool's own registry.
///
/// Understands `--debug`, `--version` and `--help`. Nothing else may write to standard output.
///
/// A panic while the provider lists its types, or in any RPC, becomes an error diagnostic. A panic
/// before this call does not: use [`serve_with`] if constructing the provider may panic.
pub fn serve<P: Provider>(provider: P, address: &str) -> ExitCode {
    serve_with(|| provider, address)
}

/// Like [`serve`], but also constructs the provider, so that a panic in `build` becomes an error
/// diagnostic.
pub fn serve_with<P: Provider>(build: impl FnOnce() -> P, address: &str) -> ExitCode {
    try_serve_with(|| Ok(build()), address)
}

/// Like [`serve_with`], for a provider that may fail to load. Terraform then gets the diagnostics.
pub fn try_serve_with<P: Provider>(
    build: impl FnOnce() -> Result<P, Diagnostics>,
    address: &str,
) -> ExitCode {
    try_serve_wrapped(build, |_, handler| handler, address)
}

/// Like [`try_serve_with`], but Terraform's RPCs go to the handler that `wrap` builds around the provider's own.
pub fn try_serve_wrapped<P: Provider>(
    build: impl FnOnce() -> Result<P, Diagnostics>,
    wrap: impl Fn(&P, Arc<dyn Handler>) -> Arc<dyn Handler>,
    address: &str,
) -> ExitCode {
    let mut mode = proto6::Mode::Plugin;
    for argument in std::env::args().skip(1) {
        match argument.as_str() {
            "--debug" | "-debug" => mode = proto6::Mode::Debug,
            "--version" | "-version" => {
                let Ok(provider) = build() else {
                    eprintln!("the provider cannot be loaded; `terraform validate` shows why");
                    return ExitCode::FAILURE;
                };
                let (name, version) = (provider.type_name(), provider.version());
                return print(&format!("terraform-provider-{name} {version}\n"));
            }
            "--help" | "-help" | "-h" => return print(&help(address)),
            other => {
                let shown: String = other.escape_debug().take(60).collect();
                eprintln!("unknown argument \"{shown}\"; use --help to list the options");
                return ExitCode::from(2);
            }
        }
    }
    proto6::serve(build, wrap, address, mode)
}

fn help(address: &str) -> String {
    format!(
        "A provider for Terraform and OpenTofu: {address}\n\n\
         Terraform starts this program by itself. Started by hand it does nothing, except with:\n  \
         --debug    serve until Ctrl-C, and print what to put into TF_REATTACH_PROVIDERS\n  \
         --version  print the version\n  \
         --help     print this text\n"
    )
}

fn print(text: &str) -> ExitCode {
    match std::io::stdout().write_all(text.as_bytes()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(_) => ExitCode::FAILURE,
    }
}
