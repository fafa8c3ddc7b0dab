//! Recognises the masks that a document's examples show in place of a secret.
//!
//! | Example | Mask |
//! | --- | --- |
//! | `********`, `<redacted>` | Whole |
//! | `sk_****c41f` | Partial |
//! | `*/5 * * * *`, `***bold***` | None |

use crate::openapi::Schema;
use crate::source::Tree;

/// The fewest characters such as `*` that count as a mask.
const SHORTEST_MASK: usize = 3;

/// Whether the response's example, default or enum shows a mask in place of the value.
pub fn is_masked(response: &Schema) -> bool {
    let shown = [&response.example, &response.default].into_iter().flatten();
    shown.filter_map(Tree::as_str).any(is_mask)
        || response.values.iter().filter_map(Tree::as_str).any(is_mask)
}

/// Whether the example shows only an end of the value, as `sk_****c41f` does. A glob or a cron line has no run of three
/// stars, and `***text***` is Markdown's emphasis.
pub fn is_partly_masked(schema: &Schema) -> bool {
    let Some(example) = schema.example.as_ref().and_then(Tree::as_str) else {
        return false;
    };
    let mut masks = example.split(|letter| !is_mask_character(letter));
    let is_emphasis =
        example.starts_with(is_mask_character) && example.ends_with(is_mask_character);
    let is_of_token = |letter: char| letter.is_ascii_alphanumeric() || "_- =".contains(letter);
    masks.any(|mask| mask.chars().count() >= SHORTEST_MASK)
        && !is_emphasis
        && example
            .chars()
            .all(|letter| is_mask_character(letter) || is_of_token(letter))
}

fn is_mask_character(letter: char) -> bool {
    matches!(letter, '*' | '\u{2022}' | '\u{25cf}')
}

/// `********`, `••••`, `<redacted>`.
fn is_mask(text: &str) -> bool {
    let lower = text.to_lowercase();
    let word = lower.trim_matches(|c: char| !c.is_alphanumeric());
    let is_all_hidden =
        text.chars().count() >= SHORTEST_MASK && text.chars().all(is_mask_character);
    let is_bracketed_word = matches!(word, "redacted" | "masked") && word.len() < text.len();
    is_all_hidden || is_bracketed_word
}
