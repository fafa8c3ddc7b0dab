//! The provider's hook. This file is yours: `gen provider` wrote it once and never touches it again.

use tfsdk_rest::hooks::{Attempt, Outcome};

/// A relay forwards only requests that name it, its key and their own target.
pub fn before_request(attempt: &mut Attempt<'_>) -> Outcome {
    let Some(name) = attempt.optional_argument("relay_name")? else {
        return Ok(());
    };
    let key = attempt.argument("relay_key")?;
    attempt.set_header("X-Relay", &format!("{name} {key} {}", attempt.target()))
}
