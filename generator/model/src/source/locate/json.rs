//! Finds the byte ranges of nodes in a JSON text, for diagnostics, and skips every value that contains none of them.
//!
//! A YAML parser would buffer all tokens of the outermost object.

use super::Found;
use crate::source::Pointer;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// The byte ranges of the `wanted` nodes, which must include their ancestors; `None` unless the text is JSON.
pub(crate) fn find(text: &str, wanted: &BTreeSet<Pointer>) -> Option<BTreeMap<Pointer, Found>> {
    let mut walk = Walk {
        text,
        place: 0,
        wanted,
        found: BTreeMap::new(),
    };
    match walk.next()? {
        b'{' | b'[' => walk.value(&Pointer::root())?,
        _ => return None,
    }
    Some(walk.found)
}

struct Walk<'t> {
    text: &'t str,
    place: usize,
    wanted: &'t BTreeSet<Pointer>,
    found: BTreeMap<Pointer, Found>,
}

impl<'t> Walk<'t> {
    fn peek(&self) -> Option<u8> {
        self.text.as_bytes().get(self.place).copied()
    }

    /// Skips whitespace, and returns the next byte without consuming it.
    fn next(&mut self) -> Option<u8> {
        self.seek(|byte| !matches!(byte, b' ' | b'\t' | b'\r' | b'\n'))
    }

    /// Goes to the next wanted byte, and returns it.
    fn seek(&mut self, is_wanted: impl Fn(u8) -> bool) -> Option<u8> {
        let rest = self.text.as_bytes().get(self.place..)?;
        self.place += rest.iter().position(|byte| is_wanted(*byte))?;
        self.peek()
    }

    fn eat(&mut self, byte: u8) -> Option<()> {
        (self.next()? == byte).then(|| self.place += 1)
    }

    /// Reads a value on the way to wanted ones.
    fn value(&mut self, pointer: &Pointer) -> Option<()> {
        let first = self.next()?;
        let start = self.place;
        let end = match first {
            b'{' | b'[' => start + 1,
            _ => {
                self.skip()?;
                self.place
            }
        };
        self.found.entry(pointer.clone()).or_default().value = Some(start..end);
        match first {
            b'{' => self.members(pointer),
            b'[' => self.elements(pointer),
            _ => Some(()),
        }
    }

    fn members(&mut self, pointer: &Pointer) -> Option<()> {
        self.eat(b'{')?;
        if self.next()? == b'}' {
            return self.eat(b'}');
        }
        loop {
            self.next()?;
            let range = self.string()?;
            let raw = &self.text[range.clone()];
            let child = match raw.contains('\\') {
                true => pointer.child(&serde_json::from_str::<String>(raw).ok()?),
                false => pointer.child(&raw[1..raw.len() - 1]),
            };
            self.eat(b':')?;
            if self.wanted.contains(&child) {
                self.found.entry(child.clone()).or_default().key = Some(range);
                self.value(&child)?;
            } else {
                self.skip()?;
            }
            if self.next()? == b'}' {
                return self.eat(b'}');
            }
            self.eat(b',')?;
        }
    }

    fn elements(&mut self, pointer: &Pointer) -> Option<()> {
        self.eat(b'[')?;
        if self.next()? == b']' {
            return self.eat(b']');
        }
        for index in 0_usize.. {
            let child = pointer.child(&index.to_string());
            match self.wanted.contains(&child) {
                true => self.value(&child)?,
                false => self.skip()?,
            }
            if self.next()? == b']' {
                break;
            }
            self.eat(b',')?;
        }
        self.eat(b']')
    }

    /// The bytes of the string that begins here.
    fn string(&mut self) -> Option<Range<usize>> {
        let start = self.place;
        if self.peek()? != b'"' {
            return None;
        }
        self.place += 1;
        while self.seek(|byte| matches!(byte, b'"' | b'\\'))? == b'\\' {
            self.place += 2;
        }
        self.place += 1;
        Some(start..self.place)
    }

    fn skip(&mut self) -> Option<()> {
        let mut depth = 0_usize;
        loop {
            match self.next()? {
                b'"' => {
                    self.string()?;
                }
                b'{' | b'[' => {
                    depth += 1;
                    self.place += 1;
                    continue;
                }
                b'}' | b']' => {
                    depth = depth.checked_sub(1)?;
                    self.place += 1;
                }
                b',' | b':' if depth > 0 => {
                    self.place += 1;
                    continue;
                }
                b',' | b':' => return None,
                _ => {
                    while !matches!(
                        self.peek()?,
                        b',' | b'}' | b']' | b' ' | b'\r' | b'\n' | b'\t'
                    ) {
                        self.place += 1;
                    }
                }
            }
            if depth == 0 {
                return Some(());
            }
        }
    }
}
