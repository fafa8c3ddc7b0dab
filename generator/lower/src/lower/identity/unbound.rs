//! Checks that attributes fill all path parameters.

use crate::infer;
use crate::model::Operations;

/// Fails if an operation has a path parameter that no attribute fills.
pub fn unbound(operations: &Operations) -> Result<(), String> {
    for operation in operations.steps().into_iter().flatten() {
        for parameter in infer::parameters(&operation.path) {
            if !operation.path_parameters.contains_key(&parameter) {
                return Err(format!(
                    "no attribute supplies `{{{parameter}}}` of `{}`",
                    operation.call()
                ));
            }
        }
    }
    Ok(())
}
