//! Undoes differences that only the conversion between presented and declared values has caused. Terraform rejects a result
//! that differs from its plan, even if only by `[]` for null. So values are copied back from the plan or the state that
//! Terraform has passed in.
//!
//! ```text
//! plan: tags = [], note = ""    result: tags = null, note = null    restored: tags = [], note = ""
//! ```
//!
//! An *empty* value is null, `""`, 0, `false` or an empty collection. A *computed block* is one that the server may
//! fill in. Terraform sees it as one plain value, whose members the provider cannot plan singly (see `computed_blocks`).

use super::blocks::Blocks;
use super::copy_back::{Action, Difference, copy_back};
use crate::value::is_zero;
use tfsdk::Value;

/// After a read: keeps the empty values of `prior` where the response has none.
pub(super) fn keep_empty_values(blocks: &Blocks, prior: &Value, refreshed: &mut Value) {
    copy_back(blocks, prior, refreshed, |difference| {
        Action::copy_if(difference.result.is_null() && is_empty(difference.reference))
    });
}

/// After planning: keeps the empty values of the framework's proposal, and its computed blocks unless either is unknown.
pub(super) fn match_proposal(blocks: &Blocks, proposal: &Value, plan: &mut Value) {
    copy_back(blocks, proposal, plan, |difference| {
        let are_known = !difference.reference.is_unknown() && !difference.result.is_unknown();
        Action::copy_if(are_both_empty(difference) || (difference.is_computed_block && are_known))
    });
}

/// After a write: keeps the empty values of `plan`, and its known computed blocks.
pub(super) fn match_plan(blocks: &Blocks, plan: &Value, state: &mut Value) {
    copy_back(blocks, plan, state, |difference| {
        let is_fixed = difference.is_computed_block && difference.reference.is_wholly_known();
        Action::copy_if(are_both_empty(difference) || is_fixed)
    });
}

/// Before an update: gives the members that a planned computed block omits their prior values.
pub(super) fn fill_omitted_members(blocks: &Blocks, prior: &Value, plan: &mut Value) {
    copy_back(blocks, prior, plan, |difference| {
        if difference.is_computed_block {
            Action::FillNulls
        } else {
            Action::Descend
        }
    });
}

fn are_both_empty(difference: Difference<'_>) -> bool {
    is_empty(difference.reference) && is_empty(difference.result)
}

pub(super) fn is_empty(value: &Value) -> bool {
    value.as_object().is_none() && is_zero(value)
}
