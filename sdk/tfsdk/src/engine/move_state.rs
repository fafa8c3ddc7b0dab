//! Runs `Resource::move_state` for a `moved` block whose source is of another resource type.

use super::create::Applied;
use super::upgrade::read_json;
use super::{Target, guard, identity, stored};
use crate::resource::{MoveStateRequest, MoveStateResponse};
use crate::{Diagnostics, Value};

/// Returns the moved state. It is never null, which would make Terraform create the object again.
///
/// # Errors
/// The provider does not accept the source, or returns an invalid state.
pub(crate) async fn move_state(
    target: Target<'_>,
    request: MoveStateRequest<'_>,
) -> Result<Applied, Diagnostics> {
    let source = request.source_type_name.to_owned();
    let mut response = MoveStateResponse::default();
    let work = target.resource.move_state(request, &mut response);
    guard::run(target.type_name, "moving the state", work).await?;
    let MoveStateResponse {
        state,
        json,
        private,
        identity,
        mut diagnostics,
    } = response;
    if diagnostics.has_errors() {
        return Err(diagnostics);
    }
    let state = match (state, json) {
        (Value::Null, Some(json)) => read_json(&target, &json)?.state,
        (Value::Null, None) => return Err(unsupported(target.type_name, &source)),
        (state, _) => {
            let state = stored::storable(target.members(), state);
            let faults = stored::check_known(&target, &state);
            if faults.has_errors() {
                return Err(faults);
            }
            state
        }
    };
    let identity = identity::for_import(&target, identity, &state, &mut diagnostics);
    if diagnostics.has_errors() {
        return Err(diagnostics);
    }
    Ok(Applied {
        state,
        private,
        identity,
        deferred: None,
        diagnostics,
    })
}

fn unsupported(type_name: &str, source: &str) -> Diagnostics {
    Diagnostics::from_error(
        "The state cannot be moved",
        format!(
            "The provider cannot move a resource of type {source} to type \
                 {type_name}. Replace the `moved` block with an \
                 `import` block, and a \
                 `removed` block that has `lifecycle \
                 {{ destroy = false }}`."
        ),
    )
}
