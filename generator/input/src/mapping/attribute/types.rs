//! Parses an attribute's `type` key in the mapping, a Terraform type constraint such as `map(list(string))`.

use super::{AttributeMapping, Container, Primitive, Typed};
use crate::mapping::read::{Reader, syntax::reference_key};
use crate::naming;
use crate::source::{Position, Tree};

/// The maximum nesting of collections and objects in one type.
const MAX_DEPTH: usize = 8;

const WANTED: &str = "a type such as `string`, `integer`, `bool`, `json`, `dynamic`, `reference`, `set`, \
                      `map(list(string))` or `\"object({name = string, size = optional(number)})\"`";

/// A type that is complete without the document.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StatedType {
    Scalar(Primitive),
    Json,
    Collection(Container, Box<StatedType>),
    Object(Vec<StatedMember>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StatedMember {
    /// The API's name.
    pub property: String,
    pub is_optional: bool,
    pub of: StatedType,
}

impl StatedType {
    fn parse(text: &str) -> Option<Self> {
        let mut parser = Parser(text);
        let parsed = parser.constraint(0)?;
        parser.0.trim().is_empty().then_some(parsed)
    }
}

/// A recursive-descent parser that holds the remaining text.
struct Parser<'a>(&'a str);

impl<'a> Parser<'a> {
    fn take(&mut self, token: &str) -> Option<()> {
        self.0 = self.0.trim_start().strip_prefix(token)?;
        Some(())
    }

    fn word(&mut self) -> &'a str {
        let text = self.0.trim_start();
        let end = text.find(|one: char| !one.is_alphanumeric() && !"_-".contains(one));
        let (word, rest) = text.split_at(end.unwrap_or(text.len()));
        self.0 = rest;
        word
    }

    fn constraint(&mut self, depth: usize) -> Option<StatedType> {
        let container = match self.word() {
            "string" => return Some(StatedType::Scalar(Primitive::String)),
            "number" => return Some(StatedType::Scalar(Primitive::Number)),
            "integer" => return Some(StatedType::Scalar(Primitive::Integer)),
            "bool" => return Some(StatedType::Scalar(Primitive::Boolean)),
            "json" => return Some(StatedType::Json),
            // Terraform has no dynamic values in the collections of a provider.
            "any" if depth > 0 => return Some(StatedType::Json),
            _ if depth == MAX_DEPTH => return None,
            "list" => Some(Container::List),
            "set" => Some(Container::Set),
            "map" => Some(Container::Map),
            "object" => None,
            _ => return None,
        };
        self.take("(")?;
        let parsed = match container {
            Some(container) => {
                StatedType::Collection(container, Box::new(self.constraint(depth + 1)?))
            }
            None => StatedType::Object(self.members(depth + 1)?),
        };
        self.take(")")?;
        Some(parsed)
    }

    /// Parses an object's members. There must be at least one, and their attribute names must differ.
    fn members(&mut self, depth: usize) -> Option<Vec<StatedMember>> {
        self.take("{")?;
        let (mut members, mut names) = (Vec::new(), std::collections::BTreeSet::new());
        while members.is_empty() || self.take("}").is_none() {
            let member = self.member(depth)?;
            let is_new = names.insert(naming::property(&member.property).ok()?);
            members.push(is_new.then_some(member)?);
            self.take(",");
        }
        Some(members)
    }

    fn member(&mut self, depth: usize) -> Option<StatedMember> {
        let property = match self.take("\"") {
            Some(()) => {
                let (name, rest) = self.0.split_once('"')?;
                self.0 = rest;
                name
            }
            None => self.word(),
        };
        self.take("=").or_else(|| self.take(":"))?;
        let is_optional = self.take("optional(").is_some();
        let of = self.constraint(depth)?;
        if is_optional {
            self.take(")")?;
        }
        Some(StatedMember {
            property: property.to_owned(),
            is_optional,
            of,
        })
    }
}

impl Reader<'_> {
    /// Validates `type`, and returns a simple one. `stated_type` and `reference_key` read the others later.
    pub(crate) fn attribute_type(&mut self, tree: &Tree, at: &Position) -> Option<Typed> {
        let text = tree.as_str().unwrap_or_default();
        // Terraform's own names for values that only a dynamic attribute can hold.
        let is_dynamic = text == "any" || text.starts_with("tuple([") && text.ends_with("])");
        let simple = Typed::parse(text).or(is_dynamic.then_some(Typed::Dynamic));
        if simple.is_none() && StatedType::parse(text).is_none() && reference_key(text).is_none() {
            self.reject(at, tree, WANTED);
        }
        simple
    }
}

/// Accessors for keys without a field: the struct is public and cannot gain fields.
impl AttributeMapping {
    fn value(&self, key: &str) -> Option<&Tree> {
        let (_, value) = self.written.iter().find(|(name, _)| **name == *key)?;
        Some(value)
    }

    pub fn stated_type(&self) -> Option<StatedType> {
        StatedType::parse(self.value("type")?.as_str()?)
    }

    /// For `type: reference`, the property that identifies the other object; empty for its id.
    pub fn reference_key(&self) -> Option<&str> {
        reference_key(self.value("type")?.as_str()?)
    }

    pub fn is_undocumented(&self) -> bool {
        self.value("undocumented") == Some(&Tree::Boolean(true))
    }

    /// `default: null`
    pub fn defaults_to_null(&self) -> bool {
        self.value("default") == Some(&Tree::Null)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn spelled(of: &StatedType) -> String {
        match of {
            StatedType::Scalar(Primitive::Boolean) => "bool".to_owned(),
            StatedType::Scalar(scalar) => format!("{scalar:?}").to_lowercase(),
            StatedType::Json => "json".to_owned(),
            StatedType::Collection(container, element) => {
                format!("{container:?}").to_lowercase() + &format!("({})", spelled(element))
            }
            StatedType::Object(members) => {
                let members = members.iter().map(|one| match one.is_optional {
                    true => format!("\"{}\" = optional({})", one.property, spelled(&one.of)),
                    false => format!("{}: {}", one.property, spelled(&one.of)),
                });
                format!("object({{{}}})", Vec::from_iter(members).join(", "))
            }
        }
    }

    /// The type whose choices are the digits of `number`.
    fn numbered(number: usize) -> StatedType {
        let inner = || numbered(number / 9);
        let member = |property: &str, is_optional| StatedMember {
            property: property.to_owned(),
            is_optional,
            of: inner(),
        };
        match number % 9 {
            0 => StatedType::Scalar(Primitive::String),
            1 => StatedType::Scalar(Primitive::Integer),
            2 => StatedType::Scalar(Primitive::Boolean),
            3 => StatedType::Json,
            4 => StatedType::Collection(Container::List, inner().into()),
            5 => StatedType::Collection(Container::Set, inner().into()),
            6 => StatedType::Collection(Container::Map, inner().into()),
            7 => StatedType::Object(vec![member("diskSize", false)]),
            _ => StatedType::Object(vec![member("x.y", true), member("optional", false)]),
        }
    }

    #[test]
    fn every_short_type_is_read_back_and_no_part_of_it_is_a_type() {
        for of in (0..9_usize.pow(3)).map(numbered) {
            let text = spelled(&of);
            assert_eq!(StatedType::parse(&text), Some(of), "{text}");
            for end in 0..text.len() {
                assert_eq!(StatedType::parse(&text[..end]), None, "{}", &text[..end]);
            }
        }
    }

    #[test]
    fn empty_objects_equal_names_and_endless_nesting_are_refused() {
        let deep = format!("{}string{}", "list(".repeat(100_000), ")".repeat(100_000));
        for text in [
            "object({})",
            "object({diskSize = string, disk_size = string})",
            "object({\"\" = string})",
            "optional(string)",
            "list(string) x",
            &deep,
        ] {
            assert_eq!(StatedType::parse(text), None);
        }
    }
}
