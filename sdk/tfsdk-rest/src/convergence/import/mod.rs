//! Handles values that an object has although Terraform never set them: after an import, an adoption, or a provider
//! upgrade that adds attributes. Such values may move from the state to the memory, so that plans do not show them and
//! updates do not erase them.
//!
//! ```text
//! adopted object    {"name": "Tea", "colour": "blue"}
//! configuration     name = "Tea"
//! state             name = "Tea", colour = null
//! memory            "/colour": {"sent": null, "stored": "blue"}
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | Which imported values would be invalid in a configuration? | `configurable` |
//! | Which other values must plans leave alone? | `unmanaged` |
//! | What does the first plan after an import really change? | `first_plan` |

mod configurable;
mod first_plan;
mod unmanaged;

pub(crate) use configurable::make_configurable;
pub(crate) use first_plan::{
    differs_only_by_import, is_unchanged_import, reduce_to_managed_part, unconfigured_changes,
    unconfigured_secrets,
};

pub(crate) use unmanaged::{hide_added, hide_unconfigured, record_imported_defaults};
