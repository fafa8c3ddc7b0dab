//! Parses a resource's `lock` key in the mapping. Writes with the same lock key run one at a time.

use crate::mapping::Placed;
use crate::mapping::read::Reader;
use crate::source::{Position, Tree};
use tfsdk_conventions::Template;

impl Reader<'_> {
    /// `lock: "stand/{stand}"`
    pub(crate) fn lock(&mut self, tree: &Tree, at: &Position) -> Option<Placed<String>> {
        let text = tree.as_str().filter(|text| is_template(text));
        if text.is_none() {
            let wanted = "a string such as `stand/{stand}`, with attribute names in braces";
            self.reject(at, tree, wanted);
        }
        text.map(|text| Placed {
            value: text.to_owned(),
            position: at.clone(),
        })
    }
}

fn is_template(text: &str) -> bool {
    !text.is_empty() && Template::new(text).is_well_formed()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn braces_hold_names() {
        for text in ["all", "{stand}", "stand/{stand}/{a.b}"] {
            assert!(is_template(text), "{text}");
        }
        for text in [
            "",
            "{",
            "}",
            "{}",
            "stand/{stand",
            "stand}",
            "{a{b}}",
            "{a}}",
        ] {
            assert!(!is_template(text), "{text}");
        }
    }
}
