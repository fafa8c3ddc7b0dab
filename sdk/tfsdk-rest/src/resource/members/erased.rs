//! Reads an element after its update, and records what that update has erased. `side_effects` warns of it.
//!
//! | The update has omitted | The read shows | Recorded |
//! | --- | --- | --- |
//! | The unchanged secret `token`, and `note` | An empty `note`, and no `token` | `pools.token` may be erased |
//! | A masked `key`, for which there is no attribute | No `key` | `pools/*/key` is erased |

use super::session::Session;
use crate::failure::Failure;
use crate::value::{at, is_empty, member, pointer};
use crate::wire::request::Element;
use crate::wire::request::kept::Kept;
use tfsdk::Value;

impl Session<'_> {
    /// Records, for a warning, the secrets that a partial update has probably erased. No read shows a secret, so the evidence
    /// is another omitted member that had a value `before` and is empty now.
    pub(super) async fn note_reset_secrets(
        &mut self,
        slot: usize,
        element: &Element,
        before: &Value,
    ) -> Result<(), Failure> {
        let (decision, list) = (&element.decision, self.list);
        let omitted_secrets =
            &decision.unchanged_secrets() - &decision.secrets_sent_by(&element.style);
        if omitted_secrets.is_empty() {
            return Ok(());
        }
        let Some(after) = self.locate(slot).await?.map(|stored| stored.value) else {
            return Ok(());
        };
        let sent = decision.sent_by(&element.style);
        let resets_omitted = list.members().iter().any(|attribute| {
            let is_omitted = attribute.is_argument() && !sent.contains(&attribute.name);
            is_omitted
                && !is_empty(member(before, attribute.name))
                && is_empty(member(&after, attribute.name))
        });
        for (address, _) in omitted_secrets {
            if resets_omitted && is_empty(at(&after, &address)) {
                let address = format!("{}.{address}", list.attribute.name);
                self.parent.exchange.omitted_secrets().add_reset(address);
            }
        }
        Ok(())
    }

    /// Records, for a warning, the properties that the update has erased. The `withheld` ones have no attribute and could
    /// not be sent back, for example because the read had `****` for them.
    pub(super) async fn note_erased(
        &mut self,
        slot: usize,
        withheld: &[Kept],
    ) -> Result<(), Failure> {
        if withheld.is_empty() {
            return Ok(());
        }
        self.await_sent_edits().await?;
        let after = self.locate(slot).await?.unwrap_or_default().json;
        let erased = withheld.iter().filter(|property| {
            let is_gone = after
                .pointer(&property.pointer)
                .is_none_or(|value| value.is_null());
            is_gone && !property.value.is_null()
        });
        // A path such as `pools/*/token`, without the pointer's leading slash.
        let list_pointer = pointer::of_attribute(self.list.attribute);
        let paths = erased.map(|property| format!("{}/*{}", &list_pointer[1..], property.pointer));
        self.parent.exchange.omitted_secrets().add_paths(paths);
        Ok(())
    }
}
