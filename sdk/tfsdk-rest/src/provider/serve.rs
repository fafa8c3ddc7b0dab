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
    let provider = || Ok(RestProvider::new(declaration).extended(extensions));
    tfsdk::serve::try_serve_wrapped(provider, RestProvider::closing, declaration.address)
}

/// Like [`serve_extended`], and passes all other types to the old provider in the package.
#[cfg(feature = "beside")]
pub fn serve_beside(
    declaration: &'static Provider,
    extensions: &Extensions,
    beside: &tfsdk_beside::Beside,
) -> ExitCode {
    if std::env::var_os(tfsdk_conventions::WITHOUT_OLD_PROVIDER).is_some() {
        return serve_extended(declaration, extensions);
    }
    let provider = || Ok(RestProvider::new(declaration).extended(extensions));
    tfsdk_beside::serve(provider, declaration.address, beside, None)
}
