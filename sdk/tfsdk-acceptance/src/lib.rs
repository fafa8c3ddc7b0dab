//! Lifecycle tests and sweepers for generated providers.
//!
//! A [`Case`] describes the test of one resource as data. [`run`] takes it through every [`Step`]
//! against a mock of the OpenAPI document. A [`Test`] adds the [`Checks`], and can use a
//! real server. Generated crates call it through [`Suite`], and hand-written tests use a [`Sandbox`].
//!
//! | Question | Modules |
//! | --- | --- |
//! | Where do generated and hand-written tests begin? | `suite`, `sandbox` |
//! | How is a test set up, and what plays Terraform? | `test`, `driver` |
//! | Which steps does it take? | `lifecycle` |
//! | What differs on the mock? | `placeholders` |
//! | Is a failure on the mock the provider's? | `origin`, `amend`, `stops` |
//! | What differs on a real server, and what cleans up there? | `live`, `sweep` |
//! | How does `gen test` run a crate's hooks? | `hook_process` |
//! | What is the result? | `outcome`, `report` |
//!
//! A failure on the mock is judged by its origin. `origin` traces an invalid value to a response or to the mapping, and
//! `amend` replaces a generated value and repeats the test. Whatever is left is the provider's.
#![deny(missing_docs)]

mod amend;
mod driver;
#[doc(hidden)]
pub mod hook_process;
mod lifecycle;
mod live;
mod origin;
mod outcome;
mod placeholders;
mod report;
mod sandbox;
mod stops;
mod suite;
pub mod sweep;
mod test;

pub use outcome::{Cause, Failure, Outcome, Verdict};
#[doc(hidden)]
pub use placeholders::overrides_for_mock;
pub use report::Report;
pub use sandbox::Sandbox;
pub use serde_json::json;
pub use suite::{DOCUMENT, KNOWN_FAILURES, OVERRIDES, Suite};
pub use test::{Target, Test, run};
pub use tfsdk_cases::{
    CASES, CHECKS, Case, Cases, Check, Checks, MOCK_URL, ResourceChecks, Step, UNIQUE, Values,
};
pub use tfsdk_testing::Action;

/// Runs `work` on a runtime of its own, and abandons the tasks that outlive it.
fn block_on<T>(work: impl Future<Output = T>) -> std::io::Result<T> {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()?;
    let result = runtime.block_on(work);
    runtime.shutdown_background();
    Ok(result)
}

/// The environment variable that makes a provider serve only its generated types and provider block, without the old
/// provider that it may wrap.
const WITHOUT_OLD_PROVIDER_ENV: (&str, &str) = (tfsdk_conventions::WITHOUT_OLD_PROVIDER, "1");
