//! Checks that attributes fill all path parameters.

use crate::infer;
use crate::lower::context::Subject;
use crate::model::Operations;

/// Fails if an operation has a path parameter that no attribute fills.
pub fn unbound(subject: Subject<'_>, operations: &Operations) -> Result<(), String> {
    for operation in operations.steps().into_iter().flatten() {
        let mut parameters = infer::parameters(&operation.path).into_iter();
        let Some(parameter) = parameters.find(|one| !operation.path_parameters.contains_key(one))
        else {
            continue;
        };
        let (call, written) = (operation.call(), format!("{{{parameter}}}"));
        let mut problem = format!("no attribute supplies `{written}` of `{call}`");
        if subject.user_entry().is_some() {
            let settled = call.replace(&written, "{ATTRIBUTE}");
            problem += &format!("; to name one, write the operation as `{settled}`");
        }
        return Err(problem);
    }
    Ok(())
}
