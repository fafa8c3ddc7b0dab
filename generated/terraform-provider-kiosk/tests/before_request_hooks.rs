//! Tests of `src/hooks/before_request.rs`. This file is yours: `gen provider` wrote it once and never touches it again.

use tfsdk_acceptance::{Action, sandbox};

const TYPE: &str = "kiosk_card";

#[test]
fn the_example_is_created() -> Result<(), String> {
    let mut sandbox = sandbox!(TYPE);
    let config = sandbox.example();
    sandbox.apply(&config)?;
    // Check your hook here, for example in `sandbox.last_request("POST")["body"]`.
    assert_eq!(sandbox.plan(&config)?, Action::NoOp);
    Ok(())
}
