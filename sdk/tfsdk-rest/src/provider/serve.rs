//! The `main` function of a provider crate.

use super::RestProvider;
use crate::declaration::{Extensions, Provider};
use std::process::ExitCode;

/// Runs the provider that `declaration` describes: `fn main() -> ExitCode { serve(&PROVIDER) }`.
pub fn serve(declaration: &'static Provider) -> ExitCode {
    tfsdk::serve(RestProvider::new(declaration), declaration.address)
}

/// Like [`serve`], for a provider with extensions.
pub fn serve_extended(declaration: &'static Provider, extensions: &Extensions) -> ExitCode {
    let provider = RestProvider::new(declaration).extended(extensions);
    tfsdk::serve(provider, declaration.address)
}
