//! Recognises a *gap* in the state: a value that the object has, and that no read or import could put there. A plan then
//! differs from the state although nothing changes. The private state (`record`) says which gaps are possible.
//!
//! | State | Plan | Possible if |
//! | --- | --- | --- |
//! | `password = null`, which no read returns | `"secret"` | Terraform has not created the object |
//! | `password = "****"` | `"secret"` | The object was imported |
//! | `size = 1`, the server's default | null | It has just been imported |
//! | The JSON text `{"a": 1, "b": null}` | `{"a": 1}` | It has just been imported |

use crate::convergence::{differs_only_by_import, is_unread};
use crate::declaration::{Attribute, Kind};
use crate::private_state::Record;
use tfsdk::Value;

/// Which values the state may lack although the object has them.
#[derive(Clone, Copy)]
pub(super) struct StateGaps {
    /// Terraform has not created the object, so null in an attribute that no read returns does not mean "unset".
    may_lack_unreturned: bool,
    /// The object was imported at some time, so a secret in the state may be a mask or a hash.
    pub may_lack_secrets: bool,
    /// No update has followed the import. Lists are still in the server's order, and values include its defaults.
    pub is_just_imported: bool,
}

impl StateGaps {
    pub(super) fn of(record: &Record) -> Self {
        Self {
            may_lack_unreturned: !record.created,
            may_lack_secrets: record.was_imported(),
            is_just_imported: record.memory.is_imported(),
        }
    }

    /// Whether the difference between the prior and the planned value may be only a gap.
    pub(super) fn may_explain(self, attribute: &Attribute, prior: &Value, plan: &Value) -> bool {
        if self.may_lack_unreturned && prior.is_null() && is_never_returned(attribute) {
            return true;
        }
        let is_mask_or_hash = || is_unread(attribute, prior, plan);
        if self.may_lack_secrets && is_mask_or_hash() {
            return true;
        }
        if !self.is_just_imported {
            return false;
        }
        let is_unconfigured_default =
            plan.is_null() && attribute.server_default().as_ref() == Some(prior);
        is_unconfigured_default || differs_only_by_import(attribute, plan, prior)
    }
}

/// Whether no read returns `attribute`, or any of its members.
fn is_never_returned(attribute: &Attribute) -> bool {
    match attribute.kind {
        _ if !attribute.returned => true,
        Kind::Object(members) => !members.is_empty() && members.iter().all(is_never_returned),
        _ => false,
    }
}
