//! Matches the patterns that are valid only in ECMA-262, such as `\y` for `y`, because released mappings may have them.

use super::Match;
use crate::budget;
use regress::{BudgetedMatch, Regex};

pub(super) fn compile(source: &str, flags: &str) -> Option<Regex> {
    if flags.contains(|letter: char| !"gims".contains(letter)) {
        return None;
    }
    Regex::with_flags(source, flags.replace('g', "").as_str()).ok()
}

/// The first match at or after `start`. A search that needs more backtracks ends the run.
pub(super) fn find(regex: &Regex, text: &str, start: usize, most_backtracks: u64) -> Option<Match> {
    budget::check_time();
    match regex.find_from_budgeted(text, start, most_backtracks) {
        BudgetedMatch::Match(found) => Some(convert(found)),
        BudgetedMatch::NoMatch => None,
        BudgetedMatch::BudgetExhausted => budget::stop(budget::TOO_MUCH_WORK),
    }
}

/// `regress` gives a name with the range of its group, but not with its number.
fn convert(found: regress::Match) -> Match {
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_search_that_backtracks_too_often_ends_the_run() {
        let outcome = |length| {
            let regex = compile(r"^(a|aa)+\y", "").unwrap();
            budget::isolated(0, move || {
                find(&regex, &"a".repeat(length), 0, 1000).is_some()
            })
        };
        assert_eq!(outcome(3), Ok(false));
        assert_eq!(outcome(99), Err(budget::TOO_MUCH_WORK.to_owned()));
    }
}
