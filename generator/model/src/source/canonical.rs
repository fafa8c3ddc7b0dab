//! Streams YAML in the layout of [`to_yaml`](super::to_yaml) into a value, without holding its text or a tree.
//!
//! This is a fast path and reports no errors: callers fall back to the general parser, which has positions.

use serde::de::value::{
    Error, MapAccessDeserializer, MapDeserializer, SeqDeserializer, StrDeserializer,
};
use serde::de::{
    DeserializeOwned, DeserializeSeed, Deserializer, Error as _, MapAccess, SeqAccess, Visitor,
};
use std::borrow::Cow;
use std::io::{BufRead, BufReader};
use std::path::Path;

/// Bounds the recursion.
const MAX_DEPTH: usize = 128;

/// Given the name of a struct, one of its fields and the field's depth (1 at the top): whether to leave it unread.
type Skip<'a> = &'a mut dyn FnMut(&str, &str, usize) -> bool;

/// The value in the file, or `None` if the file is unreadable, invalid or laid out in another way.
pub fn read<T: DeserializeOwned>(path: &Path, skip: Skip) -> Option<T> {
    let file = std::fs::File::open(path).ok()?;
    file.metadata()
        .ok()
        .filter(|one| one.len() <= super::limits::BYTES)?;
    parse(&mut BufReader::with_capacity(1 << 16, file), skip).ok()
}

fn parse<T: DeserializeOwned>(input: &mut dyn BufRead, skip: Skip) -> Result<T, Error> {
    let mut lines = Lines {
        input,
        skip,
        line: String::new(),
        column: 0,
        ended: false,
    };
    lines.advance()?;
    while lines.line.starts_with('#') {
        lines.advance()?;
    }
    let value = T::deserialize(Node {
        lines: &mut lines,
        parent: 0,
        depth: 0,
        follows_key: false,
    })?;
    require(lines.ended).map(|()| value)
}

fn unsupported() -> Error {
    Error::custom("not in the canonical layout")
}

fn require(holds: bool) -> Result<(), Error> {
    if holds { Ok(()) } else { Err(unsupported()) }
}

struct Lines<'a> {
    input: &'a mut dyn BufRead,
    skip: Skip<'a>,
    line: String,
    /// Where the unread part of the line starts.
    column: usize,
    ended: bool,
}

impl Lines<'_> {
    fn advance(&mut self) -> Result<(), Error> {
        self.line.clear();
        self.ended = self
            .input
            .read_line(&mut self.line)
            .map_err(Error::custom)?
            == 0;
        let line = match self.line.as_bytes() {
            [line @ .., b'\r', b'\n'] | [line @ .., b'\n'] | line @ [] => line,
            _ => return Err(unsupported()),
        };
        let mut content = line;
        while let [b' ', rest @ ..] = content {
            content = rest;
        }
        self.column = line.len() - content.len();
        self.line.truncate(line.len());
        Ok(())
    }

    fn rest(&self) -> &str {
        &self.line[self.column..]
    }

    fn is_blank(&self) -> bool {
        !self.ended && self.column == self.line.len()
    }

    fn is_element(&self) -> bool {
        matches!(self.rest().as_bytes(), [b'-', b' ', ..])
    }

    fn is_explicit_key(&self) -> bool {
        matches!(self.rest().as_bytes(), [b'?', b' ', ..])
    }

    /// Whether the line continues an entry of the collection at `indent`.
    fn is_inside(&self, indent: usize) -> bool {
        self.column > indent || self.is_blank()
    }

    /// Goes to the next line with content, and returns whether it is at `indent`.
    fn is_next_at(&mut self, indent: usize) -> Result<bool, Error> {
        while self.is_blank() {
            self.advance()?;
        }
        require(self.column <= indent)?;
        Ok(!self.ended && self.column == indent)
    }
}

/// The plain or simply quoted scalar that `text` starts with, and what follows it.
fn token(text: &str) -> Option<(&str, &str)> {
    let mut rest = text.as_bytes();
    match rest {
        [b'\'', ..] => return text[1..].split_once('\''),
        [b'-' | b'?' | b':'] | [b'-' | b'?' | b':', b' ', ..] | [] => return None,
        [first, ..] if !first.is_ascii_alphabetic() && b" ,[]{}#&*!|>\"%@`".contains(first) => {
            return None;
        }
        _ => {}
    }
    loop {
        match rest {
            [] | [b':'] | [b':', b' ', ..] => return Some(text.split_at(text.len() - rest.len())),
            [b' '] | [b' ', b'#' | b':', ..] | [..b' ', ..] => return None,
            [_, tail @ ..] => rest = tail,
        }
    }
}

/// The key that `text` starts with, and the value on the same line.
fn entry(text: &str) -> Option<(Cow<'_, str>, &str)> {
    if let Some((key, rest)) = token(text)
        && !rest.starts_with('\'')
    {
        return Some((key.into(), after_colon(rest)?));
    }
    // A key with escapes. One that also contains `:` or `#` is not supported.
    let (key, rest) = text.split_at(text.find(':')?);
    let value = after_colon(rest).filter(|_| {
        key.starts_with(['"', '\'']) && key.ends_with(&key[..1]) && !key.contains('#')
    })?;
    Some((super::from_yaml::<String>(key).ok()?.into(), value))
}

fn after_colon(rest: &str) -> Option<&str> {
    match rest.as_bytes() {
        [b':'] => Some(""),
        [b':', b' ', ..] => Some(&rest[2..]),
        _ => None,
    }
}

/// The value at the current position.
struct Node<'l, 'a> {
    lines: &'l mut Lines<'a>,
    /// The indentation of the collection that contains it.
    parent: usize,
    depth: usize,
    follows_key: bool,
}

impl<'l, 'a> Node<'l, 'a> {
    fn is_map(&self) -> bool {
        !self.follows_key && (self.lines.is_explicit_key() || entry(self.lines.rest()).is_some())
    }

    fn collection(self, of_struct: Option<&'static str>) -> Result<Collection<'l, 'a>, Error> {
        require(self.depth < MAX_DEPTH)?;
        Ok(Collection {
            indent: self.lines.column,
            lines: self.lines,
            depth: self.depth + 1,
            of_struct,
            keys: Vec::new(),
        })
    }

    fn scalar<'de, V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        let text = self.lines.rest();
        let value = match (text.as_bytes(), token(text)) {
            (b"{}", _) => visitor.visit_map(MapDeserializer::new(std::iter::empty::<((), ())>())),
            (b"[]", _) => visitor.visit_seq(SeqDeserializer::new(std::iter::empty::<()>())),
            (b"true", _) => visitor.visit_bool(true),
            (b"false", _) => visitor.visit_bool(false),
            (b"~" | b"null" | b"Null" | b"NULL", _) => Err(unsupported()),
            ([b'0'] | [b'1'..=b'9', ..], _) if let Ok(number) = text.parse() => {
                visitor.visit_u64(number)
            }
            (_, Some((string, ""))) => visitor.visit_str(string),
            _ => return visitor.visit_string(self.complex_string()?),
        };
        self.lines.advance()?;
        value
    }

    /// Escapes and block scalars are left to the general parser.
    fn complex_string(self) -> Result<String, Error> {
        require(self.lines.rest().starts_with(['"', '\'', '|']))?;
        let mut text = format!("{}- {}\n", " ".repeat(self.parent), self.lines.rest());
        self.lines.advance()?;
        while self.lines.is_inside(self.parent) {
            text.extend([&self.lines.line, "\n"]);
            self.lines.advance()?;
        }
        let [string]: [String; 1] = super::from_yaml(&text).map_err(Error::custom)?;
        Ok(string)
    }
}

impl<'de> Deserializer<'de> for Node<'_, '_> {
    type Error = Error;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        if self.is_map() {
            visitor.visit_map(self.collection(None)?)
        } else if !self.follows_key && self.lines.is_element() {
            visitor.visit_seq(self.collection(None)?)
        } else {
            self.scalar(visitor)
        }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        if self.lines.rest() != "null" {
            return visitor.visit_some(self);
        }
        self.lines.advance()?;
        visitor.visit_none()
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        name: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        match self.is_map() {
            true => visitor.visit_map(self.collection(Some(name))?),
            false => self.scalar(visitor),
        }
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        if self.is_map() {
            return visitor.visit_enum(MapAccessDeserializer::new(self.collection(None)?));
        }
        let Some((variant, "")) = token(self.lines.rest()) else {
            return Err(unsupported());
        };
        let value = visitor.visit_enum(StrDeserializer::new(variant));
        self.lines.advance()?;
        value
    }

    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 u8 u16 u32 u64 f32 f64 char str string bytes byte_buf unit unit_struct
        newtype_struct seq tuple tuple_struct map identifier ignored_any
    }
}

/// A block mapping or sequence.
struct Collection<'l, 'a> {
    lines: &'l mut Lines<'a>,
    indent: usize,
    depth: usize,
    of_struct: Option<&'static str>,
    /// To find duplicates, which structs reject by themselves.
    keys: Vec<String>,
}

impl<'a> Collection<'_, 'a> {
    fn node(&mut self, follows_key: bool) -> Node<'_, 'a> {
        Node {
            lines: self.lines,
            parent: self.indent,
            depth: self.depth,
            follows_key,
        }
    }

    /// Long keys are written `? key`, with the colon on the next line.
    fn explicit_key(&mut self) -> Result<String, Error> {
        self.lines.column += 2;
        let key: String = serde::Deserialize::deserialize(self.node(true))?;
        require(self.lines.is_next_at(self.indent)?)?;
        let value = after_colon(self.lines.rest()).ok_or_else(unsupported)?;
        self.lines.column = self.lines.line.len() - value.len();
        self.keys.push(key.clone());
        Ok(key)
    }

    /// A sequence is indented like the key that it belongs to.
    fn is_in_value(&self) -> bool {
        self.lines.is_inside(self.indent)
            || self.lines.column == self.indent && self.lines.is_element()
    }
}

impl<'de> MapAccess<'de> for Collection<'_, '_> {
    type Error = Error;

    fn next_key_seed<K: DeserializeSeed<'de>>(
        &mut self,
        seed: K,
    ) -> Result<Option<K::Value>, Error> {
        while self.lines.is_next_at(self.indent)? {
            if self.lines.is_explicit_key() {
                return seed
                    .deserialize(StrDeserializer::new(&self.explicit_key()?))
                    .map(Some);
            }
            let Lines {
                line, column, skip, ..
            } = &mut *self.lines;
            let (key, value) = entry(&line[*column..]).ok_or_else(unsupported)?;
            match self.of_struct {
                Some(name) if skip(name, &key, self.depth) => {
                    self.lines.advance()?;
                    while self.is_in_value() {
                        self.lines.advance()?;
                    }
                    continue;
                }
                Some(_) => {}
                None => self.keys.push(key.to_string()),
            }
            *column = line.len() - value.len();
            return seed.deserialize(StrDeserializer::new(&key)).map(Some);
        }
        self.keys.sort_unstable();
        require(self.keys.is_sorted_by(|one, next| one < next)).map(|()| None)
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, Error> {
        let follows_key = !self.lines.is_blank();
        if !follows_key {
            self.lines.advance()?;
            require(self.is_in_value())?;
        }
        seed.deserialize(self.node(follows_key))
    }
}

impl<'de> SeqAccess<'de> for Collection<'_, '_> {
    type Error = Error;

    fn next_element_seed<T: DeserializeSeed<'de>>(
        &mut self,
        seed: T,
    ) -> Result<Option<T::Value>, Error> {
        if !self.lines.is_next_at(self.indent)? || !self.lines.is_element() {
            return Ok(None);
        }
        self.lines.column += 2;
        seed.deserialize(self.node(false)).map(Some)
    }
}

#[cfg(test)]
mod tests;
