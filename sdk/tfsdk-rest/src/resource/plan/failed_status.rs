//! Warns of an object that has failed or expired. Its arguments are as configured, so the plan would be silent. For a
//! `kiosk_certificate`:
//!
//! | State | Warning |
//! | --- | --- |
//! | `status = "failed"`, `certificate_state = "expired"` | Yes |
//! | `last_run_status = "failed"` | No: that is the status of something else |
//! | `status = "failed"`, and a wait lists that value under `done` | No |

use crate::declaration::Resource;
use crate::failure::{Observation, Warning, paragraph};
use crate::resource::waiting::own_status::own_statuses;
use crate::value::plain_text::one_line;
use tfsdk::{Diagnostics, Value};
use tfsdk_conventions::is_listed;
use tfsdk_conventions::status::Activity;

/// Final statuses in which an object has no effect, and a new one would.
const LAPSED: &str = "expired revoked";

pub(crate) fn warn_of_failed_status(
    declaration: &'static Resource,
    state: &Value,
    diagnostics: &mut Diagnostics,
) {
    let (type_name, binding) = (declaration.type_name, declaration.binding);
    let mut statuses = own_statuses(declaration, state).into_iter();
    let Some(status) = statuses.find(|status| {
        !status.is_argument && matches!(status.activity, Activity::Failed | Activity::Ended)
    }) else {
        return;
    };
    let (name, value) = (status.address, one_line(&status.value, 80));
    // For a lapsed object, the warning suggests counting the status as deleted (`soft_delete`), so that plans create a
    // new one.
    let is_lapsed = is_listed(&value.to_lowercase(), LAPSED) && binding.soft_delete.is_none();
    let observed = is_lapsed.then(|| Observation::Lapsed([name.clone(), value.clone()]));
    Warning::Unusable.report(
        format!("{type_name} has a status of failure"),
        format!(
            "Its `{name}` is {value:?}. To create the object again, run `terraform apply -replace=ADDRESS`. If it is \
             no longer needed, remove it from the configuration.{}",
            paragraph(type_name, observed.as_ref())
        ),
        diagnostics,
    );
}
