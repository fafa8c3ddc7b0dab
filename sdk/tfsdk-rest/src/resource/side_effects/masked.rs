//! Finds the secrets that a write has erased because it could not send back their masks.
//!
//! | Before the write | After it | Result |
//! | --- | --- | --- |
//! | `"pin": "****"` | `"pin": "****"` | The secret remains |
//! | `"pin": "****"` | `"pin": ""`, or no `pin` | It is lost |

use super::AfterWrites;
use crate::resource::ownership::shared_collections::is_in_foreign_element;
use crate::value::member;
use crate::wire::request::Masks;
use tfsdk::value::json::Json;

/// An object as it was read before the write, and the means to recognise its masks.
pub(super) struct Masked {
    masks: Masks,
    object: Json,
}

impl Masked {
    /// The objects whose masks a read must check: none if the writes have left out no mask, or if the last response
    /// still has them all.
    pub(super) fn take_unchecked(rpc: AfterWrites<'_>) -> Vec<Self> {
        // A write that was built from a read has recorded that read if it had to strip masks from it.
        let recorded = rpc.exchange.omitted_secrets().take_masked().into_iter();
        let mut all = Vec::from_iter(recorded.map(|(masks, object)| Self { masks, object }));
        if all.is_empty() {
            all.extend(Self::baseline_if_state_has_masks(rpc));
        }
        if let Some(response) = rpc.exchange.written_json() {
            all.retain(|masked| !masked.masks.erased(&masked.object, &response).is_empty());
        }
        all
    }

    /// The read before the write, if a request has replaced a secret for which the state has only a mask, as after an
    /// import. The body has then omitted that secret.
    fn baseline_if_state_has_masks(rpc: AfterWrites<'_>) -> Option<Self> {
        let (declaration, content) = (rpc.resource.declaration, rpc.decision.content());
        // The write of an element checks all masks of its parent.
        if declaration.binding.element.is_some() {
            return None;
        }
        let baseline = rpc.exchange.pre_read().baseline()?;
        // An attribute has a mask if omitting the masks changes its planned value.
        let mut without_masks = rpc.decision.clone();
        without_masks.omit_masks(content.config);
        let has_mask =
            |name| member(content.plan, name) != member(without_masks.content().plan, name);
        let ledger = rpc.exchange.ledger().clone();
        let entries = ledger.entries().iter();
        let mut replaced = entries.flat_map(|entry| entry.decision.replaced_by(entry.operation));
        if !replaced.any(|attribute| has_mask(attribute.name)) {
            return None;
        }
        Some(Self {
            masks: Masks::of(declaration.attributes, content, &baseline.value),
            object: baseline.captured.json.clone(),
        })
    }

    /// The paths of the masks that `after` has lost.
    pub(super) fn lost_in(&self, after: &Json, rpc: AfterWrites<'_>) -> Vec<String> {
        let (declaration, prior) = (rpc.resource.declaration, rpc.decision.content().prior);
        // The paths of all masks in `json` are those that stripping it would lose.
        let masked_paths = |json: Json| self.masks.erased(&json, &self.masks.strip(&json));
        // If the read lagged, this run's earlier edits were applied to it, and may have added secrets of the resource
        // itself. A later read may lag and lack them too, so those do not count as lost.
        let caught_up = rpc.exchange.omitted_secrets().caught_up();
        let [as_read, with_edits] = caught_up.unwrap_or_default().map(masked_paths);
        let is_own_edit = |path: &String| {
            with_edits.contains(path)
                && !as_read.contains(path)
                && !is_in_foreign_element(declaration, path, prior)
        };
        let mut lost = self.masks.erased(&self.object, after);
        lost.retain(|path| !is_own_edit(path));
        lost
    }
}
