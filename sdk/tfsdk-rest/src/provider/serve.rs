//! The `main` function of a provider crate.

use super::RestProvider;
use crate::declaration::Provider;
use std::process::ExitCode;

/// Runs the provider that `declaration` describes: `fn main() -> ExitCode { serve(&PROVIDER) }`.
pub fn serve(declaration: &'static Provider) -> ExitCode {
    let provider = || Ok(RestProvider::new(declaration));
    tfsdk::serve::try_serve_wrapped(provider, RestProvider::closing, declaration.address)
}

/// Like [`serve`], and passes all other types to the old provider in the package.
#[cfg(feature = "beside")]
pub fn serve_beside(declaration: &'static Provider, beside: &tfsdk_beside::Beside) -> ExitCode {
    if std::env::var_os(tfsdk_conventions::WITHOUT_OLD_PROVIDER).is_some() {
        return serve(declaration);
    }
    let provider = || Ok(RestProvider::new(declaration));
    tfsdk_beside::serve(provider, declaration.address, beside, None)
}
