//! The provider's hook: the API wants to know its client.

use tfsdk_rest::hooks::{Attempt, Outcome};

pub fn before_request(attempt: &mut Attempt<'_>) -> Outcome {
    attempt.set_header("X-Client", "harbour")
}
