//! Draws values of the drawn types, and gives their JSON.

use super::draw::{Mark, Object, Type};
use crate::random::sweep::Dice;
use serde_json::{Map, Value as Json, json};
use std::collections::BTreeMap;

#[derive(Clone, Debug)]
pub enum Value {
    Scalar(Json),
    List(Vec<Value>),
    Map(BTreeMap<String, Value>),
    Object(Members),
    /// The variant of a union that is no object.
    Whole(Box<Value>),
}

#[derive(Clone, Debug, Default)]
pub struct Members {
    pub properties: BTreeMap<String, Value>,
    pub variant: Option<Box<Variant>>,
}

#[derive(Clone, Debug)]
pub struct Variant {
    pub word: String,
    pub tag: Option<Tag>,
    pub members: Members,
}

#[derive(Clone, Copy, Debug)]
pub struct Tag {
    pub property: &'static str,
    pub is_optional: bool,
}

/// Whether JSON has the constants that the document leaves optional.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OptionalTags {
    Present,
    Absent,
}

impl Tag {
    pub fn is_in(self, tags: OptionalTags) -> bool {
        !self.is_optional || tags == OptionalTags::Present
    }
}

impl Value {
    pub fn json(&self, tags: OptionalTags) -> Json {
        match self {
            Self::Scalar(json) => json.clone(),
            Self::List(all) => all.iter().map(|element| element.json(tags)).collect(),
            Self::Map(all) => object(all, tags).into(),
            Self::Object(members) => members.json(tags).into(),
            Self::Whole(value) => value.json(tags),
        }
    }
}

impl Members {
    pub fn json(&self, tags: OptionalTags) -> Map<String, Json> {
        let mut json = object(&self.properties, tags);
        if let Some(variant) = &self.variant {
            json.extend(variant.members.json(tags));
            if let Some(tag) = variant.tag
                && tag.is_in(tags)
            {
                json.insert(tag.property.to_owned(), json!(variant.word));
            }
        }
        json
    }
}

fn object(all: &BTreeMap<String, Value>, tags: OptionalTags) -> Map<String, Json> {
    Map::from_iter((all.iter()).map(|(name, value)| (name.clone(), value.json(tags))))
}

/// Draws values that resemble earlier ones. Scalars have few values, so that two variants often have the same.
pub struct Values<'a> {
    pub dice: &'a mut Dice,
    /// The chance of each optional property.
    pub percent: u64,
}

impl Values<'_> {
    pub fn members(&mut self, object: &Object, old: Option<&Members>) -> Members {
        let mut members = Members::default();
        for property in &object.properties {
            let is_mark = property.name.starts_with(&object.word);
            if property.is_required || is_mark || self.dice.chance(self.percent) {
                let old = old.and_then(|old| old.properties.get(&property.name));
                let value = self.value(&property.ty, old);
                members.properties.insert(property.name.clone(), value);
            }
        }
        if let Some(union) = &object.union {
            let old = old.and_then(|old| old.variant.as_deref());
            let mut variant =
                &union.variants[self.dice.below(union.variants.len() as u64) as usize];
            if let Some(old) = old
                && self.dice.chance(40)
            {
                let mut all = union.variants.iter();
                variant = all.find(|variant| variant.word == old.word).unwrap();
            }
            let same = old.filter(|old| old.word == variant.word);
            members.variant = Some(Box::new(Variant {
                word: variant.word.clone(),
                tag: union.mark.is_tag().then_some(Tag {
                    property: union.tag,
                    is_optional: union.mark == Mark::OptionalConstant,
                }),
                members: self.members(variant, same.map(|old| &old.members)),
            }));
        }
        members
    }

    fn value(&mut self, ty: &Type, old: Option<&Value>) -> Value {
        if let Some(old) = old
            && self.dice.chance(25)
        {
            return old.clone();
        }
        match (ty, old) {
            (Type::Text, _) => Value::Scalar(json!(self.dice.pick(&["north", "sea", "quay"]))),
            (Type::Integer, _) => Value::Scalar(json!(self.dice.pick(&[0, 7, 41]))),
            (Type::Boolean, _) => Value::Scalar(json!(self.dice.chance(60))),
            (Type::List(element), _) => {
                let old = |index| match old {
                    Some(Value::List(all)) => all.get(index),
                    _ => None,
                };
                let indexes = 0..=self.dice.below(2) as usize;
                let mut all = Vec::from_iter(indexes.map(|index| self.value(element, old(index))));
                all.dedup_by_key(|value| value.json(OptionalTags::Present));
                Value::List(all)
            }
            (Type::Map(element), _) => {
                let old = |key: &str| match old {
                    Some(Value::Map(all)) => all.get(key),
                    _ => None,
                };
                let keys: &[&str] = self.dice.pick(&[&["a"][..], &["b"], &["a", "b"]]);
                let entries = keys
                    .iter()
                    .map(|key| ((*key).to_owned(), self.value(element, old(key))));
                Value::Map(entries.collect())
            }
            (Type::Object(object), _)
                if let Some(whole) = object.union.as_ref().and_then(|all| all.whole.as_ref())
                    && self.dice.chance(35) =>
            {
                Value::Whole(Box::new(self.value(whole, None)))
            }
            (Type::Object(object), Some(Value::Object(old))) => {
                Value::Object(self.members(object, Some(old)))
            }
            (Type::Object(object), _) => Value::Object(self.members(object, None)),
        }
    }
}
