//! Regular expressions, in the dialect of OpenAPI's `pattern` (ECMA-262).

use crate::budget;
use crate::value::Val;
use jaq_core::ValR;
use regress::Regex;
use std::ops::Range;

/// The matches, as objects like those of jq's `match`.
pub(super) fn matches(input: &Val, pattern: &Val, flags: &Val) -> ValR<Val> {
    let (text, source) = (input.as_str()?, pattern.as_str()?);
    let letters = match flags {
        Val::Null => "",
        _ => flags.as_str()?,
    };
    if letters.contains(|letter| !"gims".contains(letter)) {
        return Err(flags.misused("flags, which are `g`, `i`, `m` and `s`"));
    }
    budget::spend(20 + source.len());
    let regex = Regex::with_flags(source, letters.replace('g', "").as_str())
        .map_err(|_| pattern.misused("a regular expression"))?;
    let most = if letters.contains('g') { usize::MAX } else { 1 };
    let all = regex.find_iter(text).take(most).map(|found| {
        let mut names = Vec::from_iter(found.named_groups());
        let captures = found.captures.iter().map(|range| {
            let named = names.iter().position(|(_, own)| own == range);
            let name = named.map_or(Val::Null, |at| Val::string(names.remove(at).0));
            described(text, range.clone(), ("name", name))
        });
        described(text, Some(found.range()), ("captures", captures.collect()))
    });
    Ok(all.collect())
}

/// Offsets and lengths count characters.
fn described(text: &str, range: Option<Range<usize>>, further: (&str, Val)) -> Val {
    let (offset, part) = match range {
        Some(range) => {
            budget::spend_on_bytes(range.start);
            let offset = text[..range.start].chars().count();
            (Val::count(offset), Some(&text[range]))
        }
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
