//! Parses an attribute's `from`, `to` and `as` in the mapping: its path and representation in responses and requests.

use super::AttributeMapping;
use crate::mapping::keys;
use crate::mapping::read::Reader;
use crate::model::WireForm;
use crate::source::{Position, Tree};

impl Reader<'_> {
    /// The property path, if one is given.
    pub(crate) fn wire(&mut self, tree: &Tree, at: &Position) -> Option<String> {
        use keys::WireKey as Key;
        if tree.members().is_empty() {
            return self.text(tree, at);
        }
        let mut path = None;
        for (key, value, place) in self.members::<Key>(tree, at) {
            match key {
                Key::At => path = self.text(value, &place),
                Key::Jq if tree.get("as").is_some() => {
                    self.reject(at, tree, "an object with either `as` or `jq`");
                }
                Key::Jq => self.expression(value, &place),
                Key::As => self.check_wire_form(value, &place),
            }
        }
        path
    }

    /// Checks the value of an `as`.
    pub(crate) fn check_wire_form(&mut self, tree: &Tree, at: &Position) {
        if wire_form(tree).is_none() {
            let wanted = "`string`, `number`, `uppercase`, `lowercase`, or a map from Terraform's \
                values to distinct scalars of the API; to name the values of an enum, give each \
                name its own value, as in `{slow: 1, fast: 2}`";
            self.reject(at, tree, wanted);
        }
    }
}

impl AttributeMapping {
    /// The entry's own `as`, which is for both directions.
    pub fn shared_form(&self) -> Option<WireForm> {
        let (_, form) = self.written.iter().find(|(name, _)| **name == *"as")?;
        wire_form(form)
    }

    /// Whether it has any `as`.
    pub fn has_wire_form(&self) -> bool {
        self.shared_form().is_some() || self.wire_forms().iter().any(Option::is_some)
    }

    /// The `as` under `from` and under `to`. The keys of a value table are always strings.
    pub fn wire_forms(&self) -> [Option<WireForm>; 2] {
        ["from", "to"].map(|key| {
            let (_, wire) = self.written.iter().find(|(name, _)| **name == *key)?;
            wire_form(wire.get("as")?)
        })
    }
}

fn wire_form(tree: &Tree) -> Option<WireForm> {
    let rows = tree.members().iter();
    let rows =
        Vec::from_iter(rows.map(|(natural, wire)| (natural.to_string().into(), wire.to_value())));
    let is_distinct_scalar = |(at, (_, wire)): (usize, &(_, serde_json::Value))| {
        !wire.is_array() && !wire.is_object() && rows[..at].iter().all(|(_, other)| other != wire)
    };
    match tree.as_str() {
        Some("string") => Some(WireForm::String),
        Some("number") => Some(WireForm::Number),
        Some("uppercase") => Some(WireForm::Uppercase),
        Some("lowercase") => Some(WireForm::Lowercase),
        _ if rows.is_empty() || !rows.iter().enumerate().all(is_distinct_scalar) => None,
        _ => Some(WireForm::Values(rows)),
    }
}
