//! Parses the keys of one attribute, from its own entry or from a rule.

use super::contradiction::Section;
use super::shape::literal;
use super::{Reader, stated};
use crate::mapping::attribute::equality::{EQUALITIES, SIMILAR, equality};
use crate::mapping::keys::BlockKey;
use crate::mapping::{AttributeMapping, Order, keys};
use crate::model::data::MappedEntry;
use crate::model::{Presence, Reason};
use crate::source::{Position, Tree};

impl Reader<'_> {
    pub(crate) fn attribute(&mut self, tree: &Tree, at: &Position) -> AttributeMapping {
        let has_twin = tree.get("write_only").and_then(Tree::as_str) == Some("twin");
        let mut written = tree.members().to_vec();
        written.retain(|(key, _)| !has_twin || &**key != "write_only");
        written.retain(|(key, _)| &**key != keys::AttributeKey::Reference.name());
        let keys = written.iter().map(|(key, _)| &**key);
        let reasons = vec![Reason::of(MappedEntry(keys.collect()))];
        let mut attribute = AttributeMapping {
            position: at.clone(),
            written,
            reasons,
            has_twin: has_twin && self.is_of_resource("a twin", &at.child("write_only")),
            // These two have no other purpose.
            undoes_conventions: tree.members().is_empty()
                || tree.get("ignore") == Some(&Tree::Boolean(false)),
            ..Default::default()
        };
        self.contradictions(Section::Attribute, tree, at);
        self.entry_keys(tree, at, &mut attribute);
        self.settings(tree, at, &mut attribute);
        self.check_hide(&mut attribute, tree);
        attribute
    }

    fn entry_keys(&mut self, tree: &Tree, at: &Position, attribute: &mut AttributeMapping) {
        use keys::AttributeKey as Key;
        for (key, value, place) in self.members::<Key>(tree, at) {
            match key {
                Key::Extra => attribute.extra = self.flag(value, &place),
                Key::RenameFrom => attribute.from = self.text(value, &place),
                Key::From => attribute.from = self.wire(value, &place),
                Key::To => attribute.to = self.wire(value, &place),
                Key::As => self.check_wire_form(value, &place),
                Key::Rename => attribute.rename = self.text(value, &place),
                Key::Block => attribute.block = self.nesting(value, &place),
                Key::Own => attribute.own_listed = self.own_listed(value, &place),
                Key::KeptBy => _ = self.keyword(value, &place, ["omission", "mask"], [(), ()]),
                Key::Reference => attribute.reference = self.reference(value, &place),
                Key::Version => attribute.version = self.new_name(value, &place),
                Key::Inferred => match value.as_str() {
                    Some(word @ ("keep" | "undo")) => attribute.undoes_conventions = word == "undo",
                    _ => self.reject(&place, value, "`keep` or `undo`"),
                },
                Key::Undocumented => drop(self.flag(value, &place)),
                Key::Variants => attribute.variants = self.variants_of_attribute(value, &place),
                Key::MaxDepth => match value {
                    Tree::Number(digits) if matches!(digits.parse(), Ok(1..=10)) => {
                        attribute.max_depth = digits.parse().ok();
                    }
                    _ => self.reject(&place, value, "an integer from 1 to 10"),
                },
            }
        }
    }

    fn settings(&mut self, tree: &Tree, at: &Position, attribute: &mut AttributeMapping) {
        use keys::SettingsKey as Key;
        let (mut optional, mut computed) = (false, false);
        for (key, value, place) in stated::<Key>(tree, at) {
            match key {
                Key::Ignore => attribute.ignore = self.flag(value, &place),
                Key::Validate if *value == Tree::Boolean(false) => attribute.unchecked = true,
                Key::Validate => {
                    attribute.validators = self.validate(value, &place);
                    attribute.constraint = self.constraint(value, &place);
                }
                Key::Deprecated => match value {
                    Tree::Boolean(false) => attribute.deprecated = Some(String::new()),
                    Tree::String(text) => attribute.deprecated = Some(text.to_string()),
                    _ => self.reject(&place, value, "a message, or `false`"),
                },
                Key::Required if self.flag(value, &place) => {
                    attribute.presence = Some(Presence::Required)
                }
                Key::Required => {}
                Key::Optional => optional = self.flag(value, &place),
                Key::Computed => computed = self.flag(value, &place),
                Key::Sensitive => attribute.sensitive = Some(self.flag(value, &place)),
                Key::Replace => self.replace(value, &place, attribute),
                Key::WriteOnly => match value {
                    Tree::Boolean(flag) => attribute.write_only = Some(*flag),
                    _ if value.as_str() == Some("twin") => {}
                    _ => self.reject(&place, value, "`true`, `false` or `twin`"),
                },
                Key::Stable => attribute.stable = Some(self.flag(value, &place)),
                Key::Volatile => self.volatile(value, &place, attribute),
                Key::Read => match value.as_str() {
                    Some("never") => attribute.returned = Some(false),
                    Some("always") => attribute.returned = Some(true),
                    _ => self.reject(&place, value, "`never` or `always`"),
                },
                Key::Default => match value {
                    Tree::String(text) if text.as_ref() == "server" => {
                        attribute.server_default = true
                    }
                    Tree::Null => {}
                    value => attribute.default = Some(literal(value)),
                },
                Key::Equal if value.as_str() == Some(SIMILAR) => {}
                Key::Equal if Self::is_canonical_form(value) => {
                    self.canonical_form(value, &place);
                }
                Key::Equal => match value.as_str().and_then(equality) {
                    Some(equality) => attribute.equality = Some(equality),
                    None => self.reject(&place, value, EQUALITIES),
                },
                Key::Order => match (value.as_str(), value.get("key").and_then(Tree::as_str)) {
                    (Some("ignore"), _) => attribute.order = Some(Order::Ignored),
                    (Some("keep"), _) => attribute.order = Some(Order::Kept),
                    (_, Some(key)) => {
                        self.check_keys(value, &place, &keys::ORDER);
                        attribute.order = Some(Order::Key(key.to_owned()));
                    }
                    _ => self.reject(&place, value, "`keep`, `ignore` or `{key: PROPERTY}`"),
                },
                Key::Type => attribute.of = self.attribute_type(value, &place),
                // Lowering reads it, because it must fit the final type.
                Key::Example => {}
                Key::Clear => attribute.clear = self.clear(value, &place),
                Key::Const => attribute.constant = Some(literal(value)),
                Key::Hide => attribute.hide = self.flag(value, &place),
                Key::Description => attribute.description = self.text(value, &place),
            }
        }
        match (optional, computed) {
            (true, true) => attribute.presence = Some(Presence::OptionalComputed),
            (true, false) => attribute.presence = Some(Presence::Optional),
            (false, true) => attribute.presence = Some(Presence::Computed),
            (false, false) => {}
        }
    }
}
