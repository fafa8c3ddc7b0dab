//! The runtime: a provider executable that serves the model beside it, and links no generator.
//!
//! `gen install` and `gen package` copy it under a provider's name, such as `terraform-provider-acme_v1.2.0`. `gen`
//! links this crate too, so a `gen` without the file `gen-runtime` can copy itself instead.
//!
//! | Question | Modules |
//! | --- | --- |
//! | How is the model stored and read? | `model_file` |
//! | How is it served? | `serve` |

pub mod model_file;
mod serve;

pub use serve::{PREFIX, is_executable, serve_if_provider};

use std::process::ExitCode;

/// Terraform's name for the platform of this build, such as `linux_amd64`.
pub const PLATFORM: &str = env!("RUNTIME_PLATFORM");

/// The version, a digest of the sources, and the platform. `gen` finds this text in an executable that it cannot run.
pub const STAMP: &str = concat!(
    "gen-runtime (",
    env!("CARGO_PKG_VERSION"),
    " ",
    env!("RUNTIME_SOURCES"),
    " ",
    env!("RUNTIME_PLATFORM"),
    ")"
);

/// Serves the provider. Under its own name, the program only says what it is.
pub fn main() -> ExitCode {
    // A build for `cargo gen` has the features of the tests, which would show secrets.
    tfsdk::Value::hide_from_debug();
    serve_if_provider().unwrap_or_else(|| {
        // The optimiser must keep the stamp in one piece.
        println!("{}", std::hint::black_box(STAMP));
        if std::env::args_os()
            .nth(1)
            .is_some_and(|one| one == "--version")
        {
            return ExitCode::SUCCESS;
        }
        eprintln!(
            "`gen install` and `gen package` make a provider of this program; keep it beside `gen`"
        );
        ExitCode::from(2)
    })
}
