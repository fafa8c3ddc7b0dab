//! Decides whether a `pattern` can become a validator: it must be valid ECMA-262, without catastrophic backtracking.
//!
//! A backtracking matcher takes exponential time when a loop can match the same text in two ways, as in `(a+)+`. Such a
//! pattern would hang a provider, so it is reported and not enforced. `parse` builds the pattern's automaton; a loop is
//! ambiguous if two different paths match one text and return to their common start. `slow` finds polynomial
//! backtracking.
//!
//! The parser is our own: `regex-syntax` rejects look-around and backreferences, and `regress` exposes no tree.

mod parse;
mod slow;

use parse::Automaton;
use std::cell::RefCell;
use std::collections::BTreeMap;

/// The most pairs of states to examine. A larger pattern is accepted if it has no nested loops.
const MAX_PAIRS: usize = 60_000;

/// Why a pattern is not checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unfit {
    /// It is not an ECMA-262 regular expression.
    Malformed,
    /// Matching may take exponential time.
    Exponential,
    /// Matching may take cubic time or more, and strings may be long.
    Slow,
}

/// Why `pattern` must not be matched against strings of up to `longest` characters, if so.
pub fn unfit(pattern: &str, longest: Option<u64>) -> Option<Unfit> {
    thread_local! {
        /// A document has the same few patterns in hundreds of operations.
        static KNOWN: RefCell<BTreeMap<(String, bool), Option<Unfit>>> = RefCell::default();
    }
    let is_long = longest.is_none_or(|longest| longest > slow::LONGEST);
    KNOWN.with_borrow_mut(|known| {
        let entry = known.entry((pattern.to_owned(), is_long));
        *entry.or_insert_with(|| examine(pattern, is_long))
    })
}

fn examine(pattern: &str, is_long: bool) -> Option<Unfit> {
    if regress::Regex::new(pattern).is_err() || is_of_another_dialect(pattern) {
        return Some(Unfit::Malformed);
    }
    let automata = parse::read(pattern)?;
    if automata.iter().any(is_ambiguous) {
        return Some(Unfit::Exponential);
    }
    let is_slow = |automaton: &Automaton| slow::power(automaton, pattern) >= slow::SLOW_DEGREE;
    (is_long && automata.iter().any(is_slow)).then_some(Unfit::Slow)
}

/// Whether `pattern` is valid, and fast to match against a short string.
pub fn is_safe_pattern(pattern: &str) -> bool {
    unfit(pattern, Some(0)).is_none()
}

/// Whether it has syntax of Java, Python or POSIX, such as `\Z` or `[[:alpha:]]`. Annex B of ECMA-262 reads
/// these as plain characters, so the check would refuse what the API takes.
fn is_of_another_dialect(pattern: &str) -> bool {
    let mut in_class = false;
    let mut has_property = false;
    let mut letters = pattern.chars();
    while let Some(letter) = letters.next() {
        let rest = letters.as_str();
        match letter {
            '\\' => match letters.next() {
                Some('p' | 'P') => has_property = true,
                Some('x') if rest.starts_with("x{") => return true,
                Some('A' | 'E' | 'G' | 'H' | 'K' | 'Q' | 'R' | 'X' | 'Z' | 'h' | 'z') => {
                    return true;
                }
                _ => {}
            },
            '[' if in_class => {
                let name = rest.strip_prefix(':').unwrap_or_default();
                if name
                    .trim_start_matches(char::is_alphabetic)
                    .starts_with(":]")
                {
                    return true;
                }
            }
            '&' if in_class && rest.starts_with("&[") => return true,
            '[' | ']' => in_class = letter == '[',
            _ => {}
        }
    }
    // `\p{L}` is a Unicode property only in a pattern that the `u` flag allows as a whole.
    has_property && regress::Regex::with_flags(pattern, "u").is_err()
}

/// Whether two different paths match one text and return to their common start.
fn is_ambiguous(automaton: &Automaton) -> bool {
    let count = automaton.sets.len();
    let mut doubled = automaton.doubled.iter();
    if doubled.any(|(from, to)| from == to || reached(&automaton.follow, *to)[*from]) {
        return true;
    }
    let steps: usize = automaton.follow.iter().map(Vec::len).sum();
    if count * count > MAX_PAIRS || steps * steps > MAX_PAIRS {
        return automaton.nested;
    }
    // A node is a pair of states; both advance on a character that both accept.
    let next = |pair: usize| {
        let (one, other) = (pair / count, pair % count);
        let mut pairs = Vec::new();
        for first in &automaton.follow[one] {
            for second in &automaton.follow[other] {
                if automaton.sets[*first].intersects(&automaton.sets[*second]) {
                    pairs.push(first * count + second);
                }
            }
        }
        pairs
    };
    let edges: Vec<Vec<usize>> = (0..count * count).map(next).collect();
    let mut back: Vec<Vec<usize>> = vec![Vec::new(); edges.len()];
    for (from, targets) in edges.iter().enumerate() {
        for to in targets {
            back[*to].push(from);
        }
    }
    (0..count).any(|position| {
        let start = position * count + position;
        let ahead = reached(&edges, start);
        let behind = reached(&back, start);
        (0..edges.len()).any(|pair| ahead[pair] && behind[pair] && pair / count != pair % count)
    })
}

fn reached(edges: &[Vec<usize>], start: usize) -> Vec<bool> {
    let mut seen = vec![false; edges.len()];
    let mut open = vec![start];
    while let Some(node) = open.pop() {
        for to in &edges[node] {
            if !seen[*to] {
                seen[*to] = true;
                open.push(*to);
            }
        }
    }
    seen
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn loops_that_read_a_text_in_two_ways_are_found() {
        for pattern in [
            "(a+)+$",
            "^(([a-z])+.)+[A-Z]([a-z])+$",
            "^(a|aa)+$",
            "^(a|a?)+$",
            "^([a-zA-Z0-9]+)*$",
            "^(\\w+\\s?)*$",
            "^([a-z0-9-]*[a-z0-9])*$",
            "^(?=.*x)(\\d+)*y$",
            "^(?!(a+)+b).*$",
            "(x{1,9})+y",
            "^(a?){30}a{30}$",
            "^([a-z]?){5,20}[a-z]$",
            "^(a*){4}$",
        ] {
            assert_eq!(unfit(pattern, None), Some(Unfit::Exponential), "{pattern}");
        }
    }

    #[test]
    fn syntax_of_other_dialects_is_not_taken_for_letters() {
        for pattern in [
            r"^\p{Alnum}+$",
            r"\A[a-z]+\z",
            r"^a\Z",
            "^[[:alpha:]]+$",
            "[a-z&&[^b]]",
            r"^[\p{L}\_]+$",
            r"\x{41}",
        ] {
            assert_eq!(unfit(pattern, None), Some(Unfit::Malformed), "{pattern}");
        }
        for pattern in [r"^\p{L}+$", r"^\\A$", r"^[a\_\-]$", "^[[:]$", "^a&&[b]$"] {
            assert_eq!(unfit(pattern, None), None, "{pattern}");
        }
    }

    #[test]
    fn usual_patterns_are_taken() {
        for pattern in [
            "^[a-z]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$",
            "^([a-z0-9]+(-[a-z0-9]+)*)$",
            "^(\\d{1,3}\\.){3}\\d{1,3}$",
            "^#([0-9a-fA-F]{2}){3}$",
            "^[^/]+/[^/]+(/[^/]+)*$",
            "^arn:aws:[a-z]+:(\\w+-)*\\d+:.*$",
            "^[\\w.+-]+@[\\w-]+(\\.[\\w-]+)+$",
            "^(?:[A-Z]|[a-z])+$",
            "^$|^\\p{L}+( \\p{L}+)*$",
            "^\\[[^\\]]*\\]$",
            "^(GET|POST)(,(GET|POST))*$",
            "^([A-Z]?){3}[0-9]$",
            "^.*\\.example\\..*$",
            ".*foo.*",
            "^.+:.+:.+$",
            "^[a-z]+$|^[0-9]+(-[0-9]+)*$",
            "^\\s*\\S.*\\S\\s*$",
            "[a-z]+[0-9]$",
        ] {
            assert_eq!(unfit(pattern, None), None, "{pattern}");
        }
    }

    #[test]
    fn loops_one_after_the_other_are_slow_with_long_texts_only() {
        for pattern in [
            ".*a.*b.*c",
            "^.*a.*b.*c$",
            "^\\s*\\w*\\s*\\w*\\w*!$",
            "^[a-z]*[a-z]*[a-z]*[0-9]$",
        ] {
            assert_eq!(unfit(pattern, None), Some(Unfit::Slow), "{pattern}");
            assert_eq!(unfit(pattern, Some(5_000)), Some(Unfit::Slow), "{pattern}");
            assert_eq!(unfit(pattern, Some(255)), None, "{pattern}");
        }
    }

    #[test]
    fn what_is_no_pattern_is_malformed() {
        assert_eq!(unfit("^([a-z]$", None), Some(Unfit::Malformed));
    }

    proptest! {
        #[test]
        fn no_text_is_a_panic(text in "[a-c()|*+?{}\\[\\]\\\\^$.0-9,:=!<-]{0,30}") {
            let _ = unfit(&text, None);
        }
    }
}
