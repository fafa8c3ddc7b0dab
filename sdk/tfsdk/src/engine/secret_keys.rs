//! Keeps the keys of sensitive maps out of diagnostics, since a plan hides them too. Validators and providers can
//! therefore name any path.
//!
//! | If `rooms` is sensitive | Becomes |
//! | --- | --- |
//! | The attribute path `rooms["attic"].size` | `rooms` |
//! | That path in the summary or the detail | `rooms[*].size` |

use crate::path::Reader;
use crate::schema::Block;
use crate::schema::members::Members;
use crate::{AttributePath, Diagnostic, Diagnostics, Step};

/// `diagnostics` are about an object of the schema `block`.
pub(crate) fn hide(block: &Block, diagnostics: Diagnostics) -> Diagnostics {
    let root = Place {
        members: Some(Members::Block(block)),
        is_secret: false,
    };
    let hidden = |diagnostic: Diagnostic| Diagnostic {
        severity: diagnostic.severity,
        summary: in_text(root, diagnostic.summary),
        detail: in_text(root, diagnostic.detail),
        path: diagnostic.path.map(|path| in_path(root, &path)),
    };
    diagnostics.into_iter().map(hidden).collect()
}

/// Where a path has led in the schema.
#[derive(Clone, Copy)]
struct Place<'a> {
    /// `None` inside a plain type.
    members: Option<Members<'a>>,
    is_secret: bool,
}

impl Place<'_> {
    fn member(self, name: &str) -> Option<Self> {
        let member = self.members?.get(name)?;
        let is_write_only = member.attribute().is_some_and(|own| own.write_only);
        Some(Self {
            members: member.nested().map(|(_, inside)| inside),
            is_secret: self.is_secret || member.is_sensitive() || is_write_only,
        })
    }
}

fn in_path(root: Place<'_>, path: &AttributePath) -> AttributePath {
    let (mut place, mut shown) = (root, AttributePath::root());
    for step in path.steps() {
        match step {
            Step::Key(_) if place.is_secret => break,
            Step::Attribute(name) => match place.member(name) {
                Some(inside) => place = inside,
                // The names in a dynamic value are keys too.
                None if place.is_secret => break,
                None => {}
            },
            _ => {}
        }
        shown.push(step.clone());
    }
    shown
}

fn in_text(root: Place<'_>, text: String) -> String {
    if !text.contains("[\"") {
        return text;
    }
    let (mut reader, mut shown) = (Reader::new(&text), String::new());
    let mut place = root;
    while let Some(next) = reader.peek() {
        let start = reader.position;
        if let Some(name) = reader.identifier() {
            let outside_schema = if place.is_secret { place } else { root };
            place = place.member(&name).unwrap_or(outside_schema);
        } else if reader.characters[start..].starts_with(&['[', '"']) {
            reader.position += 2;
            // A key without its end has been cut short, and is hidden all the same.
            let _ = reader.string();
            if place.is_secret {
                shown.push_str("[*");
                continue;
            }
        } else {
            reader.take();
            if !matches!(next, '.' | '[' | ']' | '*' | '0'..='9') {
                place = root;
            }
        }
        shown.extend(&reader.characters[start..reader.position]);
    }
    shown
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Type;
    use crate::schema::Attribute;

    #[test]
    fn only_the_keys_inside_a_sensitive_attribute_are_hidden() {
        let room = || [("tags", Attribute::map(Type::String))];
        let keys = [("keys", Attribute::map(Type::String).sensitive())];
        let attributes = [
            ("rooms", Attribute::map_nested(room()).sensitive()),
            ("halls", Attribute::map_nested(room())),
            ("doors", Attribute::map_nested(keys)),
        ];
        let block = Block {
            attributes: attributes.map(|(name, own)| (name.into(), own)).into(),
            ..Block::default()
        };
        for (path, in_text, cut) in [
            (r#"rooms["a\"]`"].tags["b"]"#, "rooms[*].tags[*]", "rooms"),
            (
                r#"halls["rooms"].tags["b"]"#,
                r#"halls["rooms"].tags["b"]"#,
                r#"halls["rooms"].tags["b"]"#,
            ),
            (
                r#"doors["a"].keys["b"]"#,
                r#"doors["a"].keys[*]"#,
                r#"doors["a"].keys"#,
            ),
        ] {
            let mut diagnostics = Diagnostics::new();
            let text = |path: &str| format!(r#"`{path}`, {path} and halls["c"]."#);
            diagnostics.attribute_error(path.parse().unwrap(), text(path), text(path));
            let hidden = hide(&block, diagnostics).into_iter().next().unwrap();
            assert_eq!(
                [hidden.summary, hidden.detail],
                [text(in_text), text(in_text)]
            );
            assert_eq!(hidden.path.unwrap().to_string(), cut);
        }
    }
}
