//! Decides whether a write has *reset* an argument that its plan left alone. Documents often offer as arguments the values
//! that a server derives, so most changes are no loss.
//!
//! ```text
//! argument               before    after    reset
//! owner                  "ann"     ""       yes
//! retention_days         365       30       if 30 is its default, and the request omitted it
//! deletion_protection    true      false    yes
//! verified               true      false    only if the server resets what a request omits
//! word_count             365       212      the same
//! ```

use crate::convergence::Memory;
use crate::convergence::losses::{Evidence, changes_by_itself, is_switched_off};
use crate::convergence::plan::is_default;
use crate::declaration::{Attribute, Equality};
use crate::value::changes::value_changed;
use crate::value::secrets::may_be_secret;
use crate::value::{is_zero, untyped};
use std::collections::BTreeSet;
use std::sync::Arc;
use tfsdk::Value;

/// What is known about the writes of one RPC.
pub(crate) struct Resets {
    pub evidence: Evidence,
    /// The top-level attributes that a request had.
    pub sent: BTreeSet<&'static str>,
    /// From before the writes.
    pub memory: Arc<Memory>,
}

impl Resets {
    /// Whether the value to which the attributes of `chain` lead was reset.
    pub(in crate::convergence) fn is_reset(
        &self,
        chain: &[&Attribute],
        before: &Value,
        after: &Value,
    ) -> bool {
        let attribute = chain[chain.len() - 1];
        let [old, new] = [before, after].map(|value| untyped::json(value).unwrap_or_default());
        let differs_by = |equality| value_changed(&attribute.kind, equality, before, after);
        let has_changed = differs_by(attribute.sameness()) && differs_by(Equality::Unordered);
        if !has_changed || changes_by_itself(attribute.name, &old, &new) {
            return false;
        }
        if is_switched_off(attribute.name, &old, &new, self.evidence) {
            return true;
        }
        if self.evidence == Evidence::MayFollow {
            return false;
        }
        let resets_omitted = self.evidence == Evidence::MayBeReset;
        if is_zero(after) {
            let is_flag = matches!(before, Value::Bool(_));
            return !is_zero(before) && (resets_omitted || !is_flag);
        }
        // A server that replaces a value which it was sent derives it. A secret may be a salted hash.
        if self.sent.contains(chain[0].name) || may_be_secret(attribute) {
            return false;
        }
        resets_omitted || self.is_default(chain, after)
    }

    fn is_default(&self, chain: &[&Attribute], value: &Value) -> bool {
        match chain {
            [attribute] => is_default(attribute, &self.memory, value),
            [.., nested] => nested.server_default().as_ref() == Some(value),
            [] => false,
        }
    }
}
