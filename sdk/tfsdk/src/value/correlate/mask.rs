//! Blanks every position at which any template has an unknown (a wildcard). The rest is a cheap hash key that groups
//! templates with the candidates that may fit them.

use crate::Value;
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;

/// The attributes at which some template is unknown. All elements of a collection share one mask.
#[derive(Debug, Default)]
pub(super) struct Mask {
    masked: bool,
    attributes: BTreeMap<String, Mask>,
    elements: Option<Box<Mask>>,
}

impl Mask {
    /// The places at which any of `templates` has unknowns.
    pub(super) fn of<'a>(templates: impl IntoIterator<Item = &'a Value>) -> Self {
        let mut mask = Self::default();
        for template in templates {
            mask.add(template);
        }
        mask
    }

    fn add(&mut self, template: &Value) {
        match template {
            Value::Unknown(_) => self.masked = true,
            Value::Dynamic(_) if !template.is_wholly_known() => self.masked = true,
            Value::List(elements) | Value::Set(elements) => {
                let inside = self.elements.get_or_insert_default();
                elements.iter().for_each(|element| inside.add(element));
            }
            Value::Map(entries) => {
                let inside = self.elements.get_or_insert_default();
                entries.values().for_each(|entry| inside.add(entry));
            }
            Value::Object(members) => {
                for (name, member) in members {
                    if let Some(inside) = self.attributes.get_mut(name) {
                        inside.add(member);
                    } else if !member.is_wholly_known() {
                        self.attributes.entry(name.clone()).or_default().add(member);
                    }
                }
            }
            _ => {}
        }
    }

    /// The value with the masked parts null: equal for a template and each candidate that fits it.
    pub(super) fn apply(&self, value: &Value) -> Value {
        if self.masked {
            return Value::Null;
        }
        let inside = |value: &Value| match &self.elements {
            Some(mask) => mask.apply(value),
            None => value.clone(),
        };
        match value {
            Value::List(elements) => Value::list(elements.iter().map(inside)),
            Value::Set(elements) => Value::set(elements.iter().map(inside)),
            Value::Map(entries) => Value::Map(
                entries
                    .iter()
                    .map(|(key, entry)| (key.clone(), inside(entry)))
                    .into_map(),
            ),
            Value::Object(members) => Value::Object(
                members
                    .iter()
                    .map(|(name, member)| {
                        let member = match self.attributes.get(name) {
                            Some(mask) => mask.apply(member),
                            None => member.clone(),
                        };
                        (name.clone(), member)
                    })
                    .into_map(),
            ),
            other => other.clone(),
        }
    }
}
