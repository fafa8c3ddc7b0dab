//! Updates a plan with the values that the server has chosen in the write, so that a repair (a further request that
//! corrects the result) does not send outdated ones.
//!
//! ```text
//! not configured    plan       stored    the repair's plan
//! revision          unknown    8         8
//! slug              "tea"      "cafe"    "cafe"
//! colour            "blue"     ""        "blue": the write has blanked it
//! ```

use crate::convergence::visit::{Traversal, descend_if};
use crate::declaration::{Attribute, Presence};
use crate::value::is_zero_for;
use tfsdk::Value;

/// Copies the values that the server chooses from `stored` to `plan`, unless the server has blanked them.
pub(crate) fn take_server_choices(
    attributes: &'static [Attribute],
    config: &Value,
    stored: &Value,
    plan: &mut Value,
) {
    let traversal = Traversal::new(attributes, [stored, config]);
    traversal.visit(plan, |place, planned, [stored, config]| {
        let attribute = place.attribute;
        let is_chosen_by_server = match attribute.presence {
            Presence::Computed => true,
            Presence::OptionalComputed => {
                // An argument with a default, or one that is being removed, has a planned value that the repair must
                // still reach.
                let has_default = attribute.default.is_some() || attribute.is_enforced();
                let is_removal = planned.is_null() && attribute.is_removable();
                let is_blanked = is_zero_for(attribute, stored);
                config.is_null() && !has_default && !is_removal && !is_blanked
            }
            _ => false,
        };
        if is_chosen_by_server && attribute.returned {
            planned.clone_from(stored);
        }
        descend_if(planned != stored)
    });
}
