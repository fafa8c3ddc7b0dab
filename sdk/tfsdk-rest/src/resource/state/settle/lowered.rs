//! Warns of *lowered* flags: unconfigured booleans that were true on the server, and are not after an update.
//!
//! A new `email` may reset `verified`. If the server had filled that flag in, the state has null for it, and so the
//! comparison with the plan finds no difference. Only the memory knows that it was true.

use super::{Observed, Written};
use crate::convergence::{replace_lowered, restore_filled};
use std::collections::BTreeSet;
use tfsdk::{Diagnostics, Value};

/// Warns of each lowered flag that the state hides, and returns their addresses.
pub(super) fn warn_of_lowered(
    written: Written<'_>,
    observed: &Observed,
    diagnostics: &mut Diagnostics,
) -> BTreeSet<String> {
    let (attributes, content) = (written.resource.declaration.attributes, written.content);
    let (write, memory) = ((content, &observed.stored), written.resource.memory());
    if !memory.has_values() {
        return BTreeSet::new();
    }
    // A lowered flag that the plan shows is a difference from it, and has its own warning. So it is set to false here.
    let mut expected = content.plan.clone();
    replace_lowered(attributes, write, &Value::Bool(false), &mut expected);
    // The memory adds the hidden values. Of the second replacement, only the addresses are needed.
    restore_filled(attributes, &memory, content.prior, &mut expected);
    let lowered = replace_lowered(attributes, write, &Value::Null, &mut expected);
    for address in &lowered {
        diagnostics.warning(
            "The API has a value that was not planned",
            format!(
                "`{address}` is not configured, and is no longer true after the update. If it must be true, \
                 configure it."
            ),
        );
    }
    lowered
}
