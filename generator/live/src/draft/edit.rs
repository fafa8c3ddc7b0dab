//! Adds entries to the text of a mapping. Comments and existing values stay as they are.

pub use gen_input::yaml_edit::parse;

use gen_input::yaml_edit::{self, Comment, Edit, nested, ordered, suggested};
use gen_lower::report::one_line;
use gen_model::source::Tree;
use serde_json::{Value as Json, json};
use tfsdk_conventions::suggestion::Suggestion;

/// One entry to add: its keys from the mapping's root, its value, and the reason, which becomes a comment.
#[derive(Clone, Debug, PartialEq)]
pub struct Addition {
    pub keys: Vec<String>,
    pub value: Json,

    pub evidence: String,
}

impl Addition {
    pub fn suggestion(&self) -> Suggestion {
        let value = suggested(&nested(&self.keys[1..], &ordered(&self.value)));
        Suggestion::at::<&str>([]).set(&self.keys[0], value)
    }

    /// The keys of the attribute's entry, and the key that it sets there.
    fn in_attribute(&self) -> Option<(&[String], &String)> {
        let (key, entry) = self.keys.split_last()?;
        matches!(entry, [_, _, section, _] if section == "attributes").then_some((entry, key))
    }

    fn edit(&self) -> Edit {
        Edit {
            keys: self.keys.clone(),
            value: ordered(&self.value),
            comment: Some(Comment::Evidence(format!(
                "live: {}",
                one_line(&self.evidence)
            ))),
        }
    }
}

/// Returns the mapping with the additions. `None` if a key has a value already, or the edit would change anything else.
pub fn apply(mapping: &str, additions: &[Addition]) -> Option<String> {
    let edits = Vec::from_iter(additions.iter().map(Addition::edit));
    let mut parsed = yaml_edit::read(mapping).ok()?;
    for edit in &edits {
        edit.set_in(&mut parsed).filter(|old| *old == Tree::Null)?;
    }
    yaml_edit::apply(mapping, &edits)
}

/// Joins the keys of each attribute for a suggestion, so that nobody pastes half of `{default: 19, clear: reset}`.
pub fn by_attribute(additions: Vec<Addition>) -> Vec<Addition> {
    let mut joined: Vec<Addition> = Vec::new();
    for addition in additions {
        let Some((entry, key)) = addition.in_attribute() else {
            joined.push(addition);
            continue;
        };
        match joined.iter_mut().find(|earlier| earlier.keys == entry) {
            Some(earlier) => earlier.value[key] = addition.value.clone(),
            None => joined.push(Addition {
                keys: entry.to_vec(),
                value: json!({key: addition.value}),
                evidence: addition.evidence.clone(),
            }),
        }
    }
    joined
}

/// The additions as one line.
pub fn line(additions: &[Addition]) -> String {
    let all = overrule("", additions)
        .and_then(|text| parse(&text))
        .unwrap_or_default();
    let all = all.as_object().into_iter().flatten();
    let line = all.fold(Suggestion::at::<&str>([]), |line, (key, value)| {
        line.set(key, suggested(&ordered(value)))
    });
    line.line()
}

/// The mapping as JSON, with the additions in place of the values that it has.
pub fn overrule(mapping: &str, additions: &[Addition]) -> Option<String> {
    let mut all = yaml_edit::read(mapping).ok()?;
    for addition in additions {
        addition.edit().set_in(&mut all)?;
    }
    Some(all.to_json())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn added(mapping: &str, keys: &str) -> Option<String> {
        let keys = keys.split(' ').map(str::to_owned).collect();
        apply(
            mapping,
            &[Addition {
                keys,
                value: "full".into(),
                evidence: "seen\nhere".to_owned(),
            }],
        )
    }

    #[test]
    fn entries_are_added_in_the_style_that_surrounds_them() {
        let keys = "resources pet update body";
        for (before, after) in [
            (
                "",
                "resources:\n  pet:\n    update:\n      body: full  # live: seen here\n",
            ),
            (
                "resources:\n    pet: /pets  # mine\n# end\nignore: [a]",
                "resources:\n    pet:  # mine\n      at: /pets\n      update:\n        body: full  # live: seen here\n# end\nignore: [a]\n",
            ),
            (
                "resources:\n  pet: {at: \"/a/{b}\", update: PUT /x} # it's mine\n",
                "resources:\n  # live: seen here\n  pet: {at: \"/a/{b}\", update: {call: PUT /x, body: full}} # it's mine\n",
            ),
            (
                "{resources: {}}\r\n",
                "# live: seen here\r\n{resources: {pet: {update: {body: full}}}}\r\n",
            ),
        ] {
            assert_eq!(added(before, keys).as_deref(), Some(after));
        }
        assert_eq!(
            added("a:\n  b: c\n  # d: e\n# end\n", "f").as_deref(),
            Some("a:\n  b: c\n  # d: e\nf: full  # live: seen here\n# end\n")
        );
        assert_eq!(
            added("rules:\n- a\nb: c\n", "rules -").as_deref(),
            Some("rules:\n- a\n- full  # live: seen here\nb: c\n")
        );
    }

    #[test]
    fn existing_and_inherited_values_are_left_alone() {
        let keys = "resources pet update body";
        assert_eq!(
            added("resources: {pet: {update: {body: echo}}}", keys),
            None
        );
        assert_eq!(
            added(
                "resources:\n  cat: &all {update: {body: echo}}\n  pet: {<<: *all}\n",
                keys
            ),
            None
        );
    }
}
