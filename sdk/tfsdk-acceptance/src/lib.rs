//! Lifecycle tests and sweepers for generated providers.
//!
//! A [`Case`] describes the test of one resource as data. [`run`] takes it through every [`Step`]
//! against a mock that knows only the OpenAPI document. Generated crates call it through [`Suite`].
#![deny(missing_docs)]

mod driver;
mod lifecycle;
mod outcome;
mod suite;
pub mod sweep;

pub use lifecycle::{Target, run};
pub use outcome::{Cause, Failure, Outcome, Verdict};
pub use suite::{DOCUMENT, KNOWN_FAILURES, OVERRIDES, Suite};
pub use tfsdk_cases::{CASES, Case, Cases, MOCK_URL, Step, Values};

/// Runs `work` on a runtime of its own, and abandons the tasks that outlive it.
fn block_on<T>(work: impl Future<Output = T>) -> std::io::Result<T> {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()?;
    let result = runtime.block_on(work);
    runtime.shutdown_background();
    Ok(result)
}
