//! Finds the byte ranges of nodes in a JSON text, for diagnostics, and skips every value that contains none of them.

use super::Spans;
use crate::source::Pointer;
use std::ops::Range;

/// The spans of the `wanted` nodes, which must include their ancestors; `None` unless the text is JSON.
pub(in crate::source) fn spans(text: &str, wanted: &dyn Fn(&Pointer) -> bool) -> Option<Spans> {
    let mut walk = Walk {
        text,
        place: 0,
        wanted,
    };
    walk.value(&Pointer::root())
}

struct Walk<'t> {
    text: &'t str,
    place: usize,
    wanted: &'t dyn Fn(&Pointer) -> bool,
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
    fn value(&mut self, pointer: &Pointer) -> Option<Spans> {
        let first = self.next()?;
        let start = self.place;
        Some(match first {
            b'{' => Spans::new(start..start + 1, self.members(pointer)?),
            b'[' => Spans::new(start..start + 1, self.elements(pointer)?),
            _ => self.skipped()?,
        })
    }

    /// Skips a value, and returns its range alone.
    fn skipped(&mut self) -> Option<Spans> {
        self.next()?;
        let start = self.place;
        self.skip()?;
        Some(Spans::new(start..self.place, Vec::new()))
    }

    fn members(&mut self, pointer: &Pointer) -> Option<Vec<Spans>> {
        let mut members = Vec::new();
        self.eat(b'{')?;
        while self.has_more(b'}')? {
            let range = self.string()?;
            let key: String = serde_json::from_str(&self.text[range.clone()]).ok()?;
            let child = pointer.child(&key);
            self.eat(b':')?;
            if (self.wanted)(&child) {
                members.push(self.value(&child)?.of_member(key.into(), range));
            } else {
                self.skip()?;
            }
        }
        Some(members)
    }

    fn elements(&mut self, pointer: &Pointer) -> Option<Vec<Spans>> {
        let mut elements = Vec::new();
        self.eat(b'[')?;
        while self.has_more(b']')? {
            let child = pointer.child(&elements.len().to_string());
            let is_wanted = (self.wanted)(&child);
            elements.push(if is_wanted {
                self.value(&child)?
            } else {
                self.skipped()?
            });
        }
        Some(elements)
    }

    /// Goes to the next entry of a collection, or past its `end`.
    fn has_more(&mut self, end: u8) -> Option<bool> {
        self.eat(b',');
        self.next()?;
        Some(self.eat(end).is_none())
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
