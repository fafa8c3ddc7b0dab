//! Builds the schema that Terraform sees: each list becomes a map, and its key is no attribute. What the schema said of
//! the key then applies to the map.
//!
//! | Declared | Presented |
//! | --- | --- |
//! | `port` is an integer of at least 1 | Each key is such a number, in its usual spelling |
//! | `host` is allowed only if the key `type` is `tcp` | The same, for the entry `tcp` |
//! | The key forces replacement | A new key does |

use super::{Maps, Node};
use crate::declaration::{self, Kind};
use crate::value::{View, canonical_for, from_text, member};
use crate::wire::request::argument;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::mem::take;
use std::sync::Arc;
use tfsdk::schema::{
    Attribute, AttributeKind, Block, Change, DefaultValue, NestingMode, PlanRule, Validation,
    Validator,
};
use tfsdk::{AttributePath, Diagnostics, PathExpression, Type, Value};

type Attributes = BTreeMap<Cow<'static, str>, Attribute>;

const NOT_ALLOWED: &str = "Value is not allowed";

impl Maps {
    pub(super) fn present_block(&self, block: &mut Block) {
        self.present_attributes(&mut block.attributes);
        for (name, node) in &self.0 {
            if let Some(nested) = block.blocks.get_mut(*name) {
                node.inside.present_block(&mut nested.block);
            }
        }
    }

    fn present_attributes(&self, attributes: &mut Attributes) {
        for (name, node) in &self.0 {
            let Some(attribute) = attributes.get_mut(*name) else {
                continue;
            };
            node.present_attribute(attribute);
            if let Some(DefaultValue::Static(default)) = &mut attribute.default {
                let object = self.presented(Value::object([(*name, take(default))]));
                default.clone_from(member(&object.value, name));
            }
        }
    }

    /// Converts a plain type, such as that of the objects in a list of lists.
    fn present_type(&self, of: &mut Type) {
        match of {
            Type::List(element) | Type::Set(element) | Type::Map(element) => {
                self.present_type(element);
            }
            Type::Object(members) => {
                for (name, node) in &self.0 {
                    if let Some(member) = members.get_mut(*name) {
                        node.present_type(member);
                    }
                }
            }
            _ => {}
        }
    }
}

impl Node {
    fn present_attribute(&self, attribute: &mut Attribute) {
        let (mode, members) = match &mut attribute.kind {
            AttributeKind::Type(of) => return self.present_type(of),
            AttributeKind::Nested(mode, members) => (mode, members),
        };
        self.inside.present_attributes(members);
        let Some(key) = self.key else {
            return;
        };
        *mode = NestingMode::Map;
        let key_replaces =
            (members.get(key.name)).is_some_and(|one| one.follows(PlanRule::RequiresReplace));
        let keys = Keys::taken_from(key, members);
        if attribute.presence != tfsdk::schema::Presence::Computed {
            attribute.validators.push(Arc::new(keys));
        }
        if key_replaces {
            *attribute = (attribute.clone()).requires_replace_if("it gets a new key", has_new_key);
        }
    }

    fn present_type(&self, of: &mut Type) {
        self.inside.present_type(of);
        if let (Some(key), Type::List(element)) = (self.key, &mut *of) {
            if let Type::Object(members) = &mut **element {
                members.remove(key.name);
            }
            *of = Type::Map(element.clone());
        }
    }
}

fn has_new_key(change: &Change<'_>) -> bool {
    let mut keys = change.planned.as_map().into_iter().flat_map(BTreeMap::keys);
    change.planned.is_unknown() || keys.any(|key| member(change.prior, key).is_null())
}

/// Validates the keys of a map as values of the member that they stand for.
#[derive(Debug)]
struct Keys {
    key: &'static declaration::Attribute,
    /// The validators of the key, and those of other members that read it, each with the name of its member.
    validators: Vec<(String, Arc<dyn Validator>)>,
}

impl Keys {
    /// Removes the key from `members`, and every validator that needs it.
    fn taken_from(key: &'static declaration::Attribute, members: &mut Attributes) -> Self {
        let (mut validators, sibling) = (Vec::new(), PathExpression::sibling(key.name));
        for (name, member) in members.iter_mut() {
            let needs_key = |one: &mut Arc<dyn Validator>| {
                name == key.name || one.mentions().contains(&sibling)
            };
            let taken = member.validators.extract_if(.., needs_key);
            validators.extend(taken.map(|one| (name.to_string(), one)));
        }
        members.remove(key.name);
        Self { key, validators }
    }

    /// The value of the key `text`. Another spelling, such as `080`, would not come back from the API.
    fn parse(&self, text: &str) -> Result<Value, &'static str> {
        let value = from_text(&self.key.kind, text);
        match self.key.kind {
            _ if argument(&value).as_deref() == Some(text) => Ok(value),
            Kind::Boolean => Err("`true` or `false`"),
            Kind::Integer => Err("an integer without leading zeros, such as `80`"),
            _ => Err("a number without needless zeros, such as `1.5`"),
        }
    }

    /// Runs the validators on `element`, which has its key, as if that were the whole configuration.
    fn validate_element(
        &self,
        map: &Validation<'_>,
        path: &AttributePath,
        element: &Value,
    ) -> Diagnostics {
        let mut all = Diagnostics::new();
        for (name, validator) in &self.validators {
            let validation = Validation {
                path: &AttributePath::root().attribute(name),
                value: member(element, name),
                config: element,
                ..*map
            };
            let mut found = Diagnostics::new();
            validator.validate_within(&validation, &mut found);
            for mut diagnostic in found {
                diagnostic.path = Some(match name == self.key.name {
                    true => path.clone(),
                    false => path.attribute(name),
                });
                all.push(diagnostic);
            }
        }
        all
    }
}

impl Validator for Keys {
    fn describe(&self) -> String {
        format!("a map by `{}`", self.key.name)
    }

    fn validate_within(&self, map: &Validation<'_>, diagnostics: &mut Diagnostics) {
        let (key, mut seen) = (self.key, BTreeMap::new());
        for (text, entry) in map.value.as_map().into_iter().flatten() {
            let path = map.path.key(text);
            let value = match self.parse(text) {
                Ok(value) => value,
                Err(wanted) => {
                    let detail = format!(
                        "The key of `{path}` is its `{}`, and must be {wanted}.",
                        key.name
                    );
                    diagnostics.attribute_error(path, NOT_ALLOWED, detail);
                    continue;
                }
            };
            let meaning = canonical_for(key, &value, View::Whole);
            if let Some(other) = seen.insert(meaning, path.clone()) {
                let detail = format!(
                    "`{other}` and `{path}` have the same `{}` for the API. Remove one of them.",
                    key.name
                );
                diagnostics.attribute_error(path.clone(), "Duplicate key", detail);
            }
            match entry {
                Value::Null => {
                    let detail = format!(
                        "`{path}` must not be null. Give it an object, or leave the key out."
                    );
                    diagnostics.attribute_error(path, NOT_ALLOWED, detail);
                }
                Value::Object(members) => {
                    let mut members = members.clone();
                    members.insert(key.name.to_owned(), value);
                    diagnostics.extend(self.validate_element(map, &path, &Value::Object(members)));
                }
                _ => {}
            }
        }
    }
}
