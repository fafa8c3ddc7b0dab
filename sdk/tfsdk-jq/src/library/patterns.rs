//! Native functions of regular expressions. Each takes time in proportion to its text, however many matches that has.

use crate::budget;
use crate::pattern::{self, Match, Pattern};
use crate::value::Val;
use jaq_core::ValR;
use std::ops::Range;
use std::sync::Arc;

fn compile(text: &str, source: &Val, flags: &Val) -> ValR<Arc<Pattern>, Val> {
    let letters = match flags {
        Val::Null => "",
        _ => flags.as_str()?,
    };
    if !pattern::are_flags(letters) {
        return Err(flags.misused(pattern::WANTED_FLAGS));
    }
    budget::spend(10);
    Pattern::compile(source.as_str()?, letters, text)
        .map_err(|_| source.misused("a regular expression"))
}

pub(super) fn test(input: &Val, source: &Val, flags: &Val) -> ValR<Val> {
    let text = input.as_str()?;
    Ok(compile(text, source, flags)?
        .find(text)
        .next()
        .is_some()
        .into())
}

/// The matches, as objects like those of jq's `match`.
pub(super) fn matches(input: &Val, source: &Val, flags: &Val) -> ValR<Val> {
    let text = input.as_str()?;
    let pattern = compile(text, source, flags)?;
    let mut cursor = Cursor {
        text,
        byte: 0,
        character: 0,
    };
    let all = pattern.find(text).map(|found| {
        let groups = found.groups.into_iter().zip(found.names.iter());
        let captures = Val::from_iter(groups.map(|(range, name)| {
            cursor.describe(
                range,
                ("name", name.as_deref().map_or(Val::Null, Val::string)),
            )
        }));
        cursor.describe(Some(found.range), ("captures", captures))
    });
    Ok(all.collect())
}

/// Two arrays: the texts around the matches, and the named groups of each match.
pub(super) fn cut(input: &Val, source: &Val, flags: &Val) -> ValR<Val> {
    let text = input.as_str()?;
    let pattern = compile(text, source, flags)?;
    let (mut gaps, mut start) = (Vec::new(), 0);
    let groups = Val::from_iter(pattern.find(text).map(|found| {
        gaps.push(Val::string(
            text.get(start..found.range.start).unwrap_or_default(),
        ));
        start = found.range.end;
        named_groups(found, text)
    }));
    gaps.push(Val::string(&text[start..]));
    Ok(Val::from_iter([Val::from_iter(gaps), groups]))
}

/// Of several groups with one name, one that took part in the match counts.
fn named_groups(found: Match, text: &str) -> Val {
    let mut members = indexmap::IndexMap::new();
    for (name, range) in found.names.iter().zip(found.groups) {
        let member = name.as_deref().map(|name| members.entry(name).or_default());
        if let Some((member, range)) = member.zip(range) {
            *member = Val::string(&text[range]);
        }
    }
    Val::object(members)
}

/// Joins the `gaps` by the first of each match's `replacements`, then by the second, and so on.
pub(super) fn splice(replacements: &Val, gaps: &Val) -> ValR<Val> {
    let replacements = replacements.as_array()?.iter().map(Val::as_array);
    let replacements = replacements.collect::<Result<Vec<_>, _>>()?;
    let count = replacements.iter().map(|choices| choices.len()).min();
    let spliced = |choice: usize| {
        let mut text = String::new();
        for (index, gap) in gaps.as_array()?.iter().enumerate() {
            text.push_str(gap.to_copy()?);
            match replacements.get(index).map(|choices| &choices[choice]) {
                None | Some(Val::Null) => {}
                Some(replacement) => text.push_str(replacement.to_copy()?),
            }
        }
        Ok(Val::from(text))
    };
    (0..count.unwrap_or(1)).map(spliced).collect()
}

/// Converts offsets in bytes to offsets in characters, counting from the previous one.
struct Cursor<'a> {
    text: &'a str,
    byte: usize,
    character: usize,
}

impl Cursor<'_> {
    fn move_to(&mut self, byte: usize) -> usize {
        budget::spend_on_bytes(byte.abs_diff(self.byte));
        if byte < self.byte {
            self.character -= self.text[byte..self.byte].chars().count();
        } else {
            self.character += self.text[self.byte..byte].chars().count();
        }
        self.byte = byte;
        self.character
    }

    fn describe(&mut self, range: Option<Range<usize>>, further: (&str, Val)) -> Val {
        let (offset, part) = match range {
            Some(range) => (
                Val::count(self.move_to(range.start)),
                Some(&self.text[range]),
            ),
            None => (Val::number(-1), None),
        };
        let length = part.map_or(0, |part| part.chars().count());
        Val::object([
            ("offset", offset),
            ("length", Val::count(length)),
            ("string", part.map_or(Val::Null, Val::string)),
            further,
        ])
    }
}
