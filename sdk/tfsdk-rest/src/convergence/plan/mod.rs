//! Adjusts the plan of an update. Terraform keeps the prior value of an optional and computed argument that is removed,
//! and cannot know which computed values an update changes.
//!
//! ```text
//! prior state      name = "Tea", size = 5, url = "/drinks/tea"
//! configuration    name = "Coffee"
//! plan             name = "Coffee", size = 3 (its default), url = (known after apply)
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | What is planned for a removed argument? | `resets` |
//! | Which computed values become unknown? | `computed`; `identity` for ids and the object's own URL; `dependent_outputs` if the declaration names their arguments |
//! | Which unconfigured members of a new element are null, also in a create? | `new_elements` |
//! | What does a repair after the write expect of them? | `repair` |

mod computed;
mod dependent_outputs;
mod identity;
mod new_elements;
mod repair;
mod resets;

pub(crate) use computed::{expect_new_element_ids, predict_computed};
pub(crate) use dependent_outputs::expect_dependent_outputs;
pub(crate) use new_elements::omit_unconfigured_members;
pub(crate) use repair::take_server_choices;
pub(crate) use resets::{is_default, removed_create_only, reset_removed};

use super::memory::{Fact, Memory};
use super::visit::{Then, Traversal};
use crate::declaration::Attribute;
use tfsdk::Value;

/// Whether `plan` differs from `prior` only in the computed values that any update makes unknown. No update is needed
/// then.
pub(crate) fn changes_only_computed(
    attributes: &'static [Attribute],
    memory: &Memory,
    prior: &Value,
    plan: &Value,
) -> bool {
    let mut known = plan.clone();
    let traversal = Traversal::new(attributes, [prior]);
    traversal.visit(&mut known, |place, planned, [prior]| {
        // An unknown argument that was configured stands for its removal.
        if planned.is_unknown() && !memory.has(&place.key, Fact::Configured) {
            planned.clone_from(prior);
        }
        Then::Descend
    });
    known == *prior
}
