//! Deserialises a value from the tree of a file, with the position of each error.

use super::{Place, Pointer, SourceFile, Tree};
use serde::de::value::{MapAccessDeserializer, StrDeserializer};
use serde::de::{DeserializeOwned, DeserializeSeed, Deserializer, MapAccess, SeqAccess, Visitor};
use std::fmt;
use std::ops::Range;

/// A value from a file as [`to_yaml`](super::to_yaml) writes it, or what is wrong and at which bytes.
pub fn typed<T: DeserializeOwned>(file: &SourceFile) -> Result<T, (String, Range<usize>)> {
    // In a file that `gen` wrote, Unicode spaces are content.
    if let Some(Ok(value)) = file.as_written().map(|file| of_file(&file)) {
        return Ok(value);
    }
    of_file(file).map_err(|error| {
        let (pointer, place) = error.at.unwrap_or((Pointer::root(), Place::Value));
        let bytes = file.locate_one(&pointer, place);
        let owner = match place {
            Place::Key => pointer.parent(),
            Place::Value => pointer,
        };
        let path: Vec<String> = owner.segments().collect();
        if path.is_empty() {
            return (error.message, bytes);
        }
        (format!("{}: {}", path.join("."), error.message), bytes)
    })
}

fn of_file<T: DeserializeOwned>(file: &SourceFile) -> Result<T, Error> {
    T::deserialize(&Node {
        file,
        tree: &file.tree,
        parent: None,
    })
}

#[derive(Debug)]
struct Error {
    message: String,
    at: Option<(Pointer, Place)>,
}

impl fmt::Display for Error {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.write_str(&self.message)
    }
}

impl std::error::Error for Error {}

impl serde::de::Error for Error {
    fn custom<T: fmt::Display>(message: T) -> Self {
        Self {
            message: message.to_string(),
            at: None,
        }
    }
}

struct Node<'a> {
    file: &'a SourceFile,
    tree: &'a Tree,
    /// The collection around it, and its index there.
    parent: Option<(&'a Node<'a>, usize)>,
}

impl<'a> Node<'a> {
    fn pointer(&self) -> Pointer {
        let Some((parent, index)) = self.parent else {
            return Pointer::root();
        };
        match parent.tree.members().get(index) {
            Some((key, _)) => parent.pointer().child(key),
            None => parent.pointer().child(&index.to_string()),
        }
    }

    /// Gives this node's position to an error that has none from further inside.
    fn blame(&self, mut error: Error, place: Place) -> Error {
        error.at.get_or_insert_with(|| (self.pointer(), place));
        error
    }

    fn entries(&'a self) -> Entries<'a> {
        Entries {
            node: self,
            index: 0,
        }
    }

    /// A scalar that is no string as it is written, such as `1.0`.
    fn spelling(&self) -> Option<String> {
        let value = self.tree.scalar_text()?;
        let written = &self.file.text[self.file.locate_one(&self.pointer(), Place::Value)];
        // An alias or a merge key has no spelling of its own.
        let is_own = super::parse::means(written, self.tree);
        Some(if is_own { written.to_owned() } else { value })
    }
}

impl<'de> Deserializer<'de> for &Node<'_> {
    type Error = Error;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.tree {
            Tree::Null => visitor.visit_unit(),
            Tree::Boolean(value) => visitor.visit_bool(*value),
            Tree::Number(digits) if let Ok(number) = digits.parse() => visitor.visit_u64(number),
            Tree::Number(digits) if let Ok(number) = digits.parse() => visitor.visit_i64(number),
            Tree::Number(digits) => visitor.visit_f64(digits.parse().unwrap_or(f64::NAN)),
            Tree::String(text) => visitor.visit_str(text),
            Tree::Array(_) => visitor.visit_seq(self.entries()),
            Tree::Object(_) => visitor.visit_map(self.entries()),
        }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.tree {
            Tree::Null => visitor.visit_none(),
            _ => visitor.visit_some(self),
        }
    }

    /// `version: 1.0` needs no quotes.
    fn deserialize_string<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.tree {
            Tree::Null => visitor.visit_str(""),
            Tree::Boolean(_) | Tree::Number(_) => {
                visitor.visit_string(self.spelling().unwrap_or_default())
            }
            _ => self.deserialize_any(visitor),
        }
    }

    /// A key without a value is an empty list.
    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.tree {
            Tree::Null | Tree::Array(_) => visitor.visit_seq(self.entries()),
            other => Err(mismatch(other, &visitor)),
        }
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.tree {
            Tree::Null | Tree::Object(_) => visitor.visit_map(self.entries()),
            other => Err(mismatch(other, &visitor)),
        }
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        self.deserialize_map(visitor)
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        visitor: V,
    ) -> Result<V::Value, Error> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        match self.tree {
            Tree::String(variant) => visitor.visit_enum(StrDeserializer::new(variant)),
            Tree::Object(members) if members.len() == 1 => {
                visitor.visit_enum(MapAccessDeserializer::new(self.entries()))
            }
            other => Err(mismatch(other, &visitor)),
        }
    }

    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 u8 u16 u32 u64 f32 f64 char str bytes byte_buf unit unit_struct
        tuple tuple_struct identifier ignored_any
    }
}

fn mismatch(found: &Tree, expected: &dyn serde::de::Expected) -> Error {
    serde::de::Error::invalid_type(serde::de::Unexpected::Other(found.kind()), expected)
}

/// The members or elements of a node, from `index` on.
struct Entries<'a> {
    node: &'a Node<'a>,
    index: usize,
}

impl<'a> Entries<'a> {
    fn current(&self, tree: &'a Tree) -> Node<'a> {
        Node {
            file: self.node.file,
            tree,
            parent: Some((self.node, self.index)),
        }
    }

    fn value<'de, V: DeserializeSeed<'de>>(
        &mut self,
        tree: &'a Tree,
        seed: V,
    ) -> Result<V::Value, Error> {
        let node = self.current(tree);
        self.index += 1;
        seed.deserialize(&node)
            .map_err(|error| node.blame(error, Place::Value))
    }
}

impl<'de> MapAccess<'de> for Entries<'_> {
    type Error = Error;

    fn next_key_seed<K: DeserializeSeed<'de>>(
        &mut self,
        seed: K,
    ) -> Result<Option<K::Value>, Error> {
        let Some((key, value)) = self.node.tree.members().get(self.index) else {
            return Ok(None);
        };
        seed.deserialize(StrDeserializer::new(key))
            .map(Some)
            .map_err(|error| self.current(value).blame(error, Place::Key))
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, Error> {
        self.value(&self.node.tree.members()[self.index].1, seed)
    }
}

impl<'de> SeqAccess<'de> for Entries<'_> {
    type Error = Error;

    fn next_element_seed<T: DeserializeSeed<'de>>(
        &mut self,
        seed: T,
    ) -> Result<Option<T::Value>, Error> {
        let element = self.node.tree.elements().get(self.index);
        element.map(|tree| self.value(tree, seed)).transpose()
    }
}
