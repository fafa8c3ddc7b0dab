//! Checks whether a partial update erases the arguments that it omits.
//!
//! ```text
//! PATCH {"motto": "a"}   GET {"motto": "a"}
//! PATCH {"note": "b"}    GET {"note": "b"}    `motto` is gone, so updates need a full body
//! ```
//!
//! The updates of single arguments may not show this, because each optional one is removed again before the next is
//! set.

use super::Experiment;
use crate::body;
use crate::plan::is_harmless;
use serde_json::Value as Json;

impl Experiment<'_> {
    /// Sets two optional arguments in turn.
    pub(super) async fn check_merging(&mut self) {
        // The values stay in the object, and a flag such as `deletion_protection` may prevent its deletion.
        let may_stay_harmful = |path: &str, value: &Json| value.is_boolean() && !is_harmless(path);
        let mut usable = Vec::new();
        for (path, argument) in &self.table.arguments {
            let is_unset = body::get(&self.object.instance.config, path).is_null();
            // Removals are tried only after an update has stored the value. `call` is set if that was another
            // operation. The update cannot erase what a follow-up request stores apart.
            let was_stored_by_update = argument.call.is_none()
                && !argument.removals.is_empty()
                && self.follow_up_for(path).is_none();
            let is_independent = !path.contains('.') && self.fixture.companions(path).is_empty();
            if is_unset
                && was_stored_by_update
                && is_independent
                && !may_stay_harmful(path, &argument.value)
                && !body::is_empty(&argument.value)
            {
                usable.push((path.clone(), argument.value.clone()));
            }
        }
        // The loss of a made-up string is the easiest to see.
        usable.sort_by_key(|(_, value)| !body::mentions(value, &self.table.token));
        if self.is_partial() && usable.len() > 1 {
            for (path, value) in &usable[..2] {
                // This records an erased value in the table's `erases_omitted`.
                self.set(path, value).await;
            }
        }
    }
}
