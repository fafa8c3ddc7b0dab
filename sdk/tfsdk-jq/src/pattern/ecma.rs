//! Matches the patterns that are valid only in ECMA-262, such as `\y` for `y`, because released mappings may have them.
//! `regress` cannot stop a search, so it gets other patterns only from a provider that behaves as 0.1.5.

use super::Match;
use regress::Regex;

pub(super) fn compile(source: &str, flags: &str) -> Option<Regex> {
    if flags.contains(|letter: char| !"gims".contains(letter)) {
        return None;
    }
    Regex::with_flags(source, flags.replace('g', "").as_str()).ok()
}

/// `regress` gives a name with the range of its group, but not with its number.
pub(super) fn convert(found: regress::Match) -> Match {
    let mut named = Vec::from_iter(found.named_groups());
    let mut names = Vec::new();
    for range in &found.captures {
        let position = named.iter().position(|(_, own)| own == range);
        names.push(position.map(|index| named.remove(index).0.to_owned()));
    }
    Match {
        range: found.range(),
        groups: found.captures.clone(),
        names: names.into(),
    }
}
