//! Sends an unsorted list, to see whether the server sorts it.
//!
//! The test value of a list may be the document's example, which is often sorted or has one element: `["blue", "red"]`
//! comes back unchanged either way. So one more update has made-up words that are out of order.

use super::Experiment;
use super::encoding::Encoding;
use crate::plan::{is_harmless, unsorted};
use gen_model::model::Kind;
use serde_json::Value as Json;

impl Experiment<'_> {
    /// Returns the unsorted list and the read after it, and restores `test_value`. `None` if it was not sent, or
    /// rejected.
    pub(super) async fn try_unsorted(
        &mut self,
        encoding: &Encoding,
        path: &str,
        test_value: &Json,
    ) -> Option<(Json, Json)> {
        let attribute = self.test_plan.attribute(path)?;
        let is_sorted_example = matches!(attribute.kind, Kind::List(_))
            && attribute.example.is_some()
            && is_sorted_words(test_value);
        let takes_made_up_words = attribute.validators.is_empty()
            && is_harmless(path)
            && !self.test_plan.is_overridden(path)
            && !self.test_plan.is_reference(path);
        if !is_sorted_example || !takes_made_up_words {
            return None;
        }
        let value = unsorted(&self.object.instance.marker);
        let write = self.update(encoding, path, &value).await;
        let (_, after) = write.reads()?;
        self.update(encoding, path, test_value).await;
        Some((value, after.clone()))
    }
}

/// Whether it is a list of plain words in ascending order, such as `["blue", "dark-red"]`.
fn is_sorted_words(value: &Json) -> bool {
    let Some(elements) = value.as_array() else {
        return false;
    };
    let is_word = |text: &&str| {
        text.chars()
            .all(|character| character.is_alphanumeric() || "_-".contains(character))
    };
    let words: Option<Vec<_>> = elements
        .iter()
        .map(|element| element.as_str().filter(is_word))
        .collect();
    words.is_some_and(|words| words.is_sorted())
}
