//! Compiles and runs regular expressions. `fancy-regex` matches them, after `dialect` has translated jq's syntax.
//! `ecma` takes those that this refuses.

mod dialect;
mod ecma;

use crate::budget;
use dialect::Options;
use fancy_regex::{Input, Regex, RegexBuilder};
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::{Arc, Mutex, PoisonError};

const FLAGS: &str = "gimnpsx";
pub(crate) const WANTED_FLAGS: &str = "flags, which are `g`, `i`, `m`, `n`, `p`, `s` and `x`";

const MOST_CACHED: usize = 64;
const USUAL_AUTOMATON: usize = 1 << 20;
/// For a look-behind, whose repetitions the matcher cannot count.
const LARGEST_AUTOMATON: usize = 32 << 20;
/// For a search that backtracks without reading its text, which the budget does not see.
const MOST_BACKTRACKS: usize = 50_000_000;

/// The name of each group.
type Names = Arc<[Option<String>]>;

/// The bytes of a whole match, and of each group that took part in it.
pub(crate) struct Match {
    pub range: Range<usize>,
    pub groups: Vec<Option<Range<usize>>>,
    pub names: Names,
}

pub(crate) struct Pattern {
    matcher: Matcher,
    is_global: bool,
}

enum Matcher {
    Jq(Box<Regex>, Names),
    Ecma(Box<regress::Regex>),
}

pub(crate) fn are_flags(letters: &str) -> bool {
    letters.chars().all(|letter| FLAGS.contains(letter))
}

impl Pattern {
    /// The pattern for searching `text`.
    ///
    /// # Errors
    /// What is wrong with `source`, which may quote it.
    pub(crate) fn compile(source: &str, flags: &str, text: &str) -> Result<Arc<Self>, String> {
        type Cache = BTreeMap<(String, String, bool), Arc<Pattern>>;
        static COMPILED: Mutex<Cache> = Mutex::new(BTreeMap::new());
        let cache = || COMPILED.lock().unwrap_or_else(PoisonError::into_inner);

        let has_final_newline = text.ends_with('\n');
        let key = (source.to_owned(), flags.to_owned(), has_final_newline);
        if let Some(known) = cache().get(&key) {
            return Ok(Arc::clone(known));
        }
        budget::check_time();
        let pattern = Arc::new(Self::build(source, flags, has_final_newline)?);
        let mut cache = cache();
        if cache.len() >= MOST_CACHED {
            cache.clear();
        }
        cache.insert(key, Arc::clone(&pattern));
        Ok(pattern)
    }

    fn build(source: &str, flags: &str, has_final_newline: bool) -> Result<Self, String> {
        let is_global = flags.contains('g');
        let attempt = |has_atomic_classes, size_limit| -> Result<Matcher, String> {
            let options = Options {
                is_extended: flags.contains('x'),
                has_final_newline,
                has_atomic_classes,
            };
            let translation = dialect::translate(source, options)?;
            let regex = RegexBuilder::new(&translation.text)
                .case_insensitive(flags.contains('i'))
                .multi_line(flags.contains('m'))
                .dot_matches_new_line(flags.contains(['s', 'p']))
                .ignore_whitespace(options.is_extended)
                .find_not_empty(flags.contains('n'))
                .delegate_size_limit(size_limit)
                .backtrack_limit(MOST_BACKTRACKS)
                .build()
                .map_err(describe)?;
            Ok(Matcher::Jq(Box::new(regex), translation.names.into()))
        };
        let translated = attempt(false, USUAL_AUTOMATON)
            .or_else(|_| attempt(true, USUAL_AUTOMATON))
            .or_else(|_| attempt(false, LARGEST_AUTOMATON));
        let matcher = match translated {
            Ok(matcher) => matcher,
            Err(problem) => Matcher::Ecma(Box::new(ecma::compile(source, flags).ok_or(problem)?)),
        };
        Ok(Self { matcher, is_global })
    }

    /// The first match, or all with the flag `g`. As in jq, an empty match may directly follow another match.
    pub(crate) fn find<'a>(&'a self, text: &'a str) -> impl Iterator<Item = Match> + 'a {
        let most = if self.is_global { usize::MAX } else { 1 };
        let mut next = Some(0);
        let matches = std::iter::from_fn(move || {
            let found = self.matcher.find_from(text, next.take()?)?;
            let end = found.range.end;
            if found.range.is_empty() {
                next = (end < text.len()).then(|| text.advance_position(end));
            } else {
                next = Some(end);
            }
            Some(found)
        });
        matches.take(most)
    }
}

impl Matcher {
    fn find_from(&self, text: &str, start: usize) -> Option<Match> {
        match self {
            Self::Jq(regex, names) => find_metered(regex, names, text, start),
            Self::Ecma(regex) => ecma::find(regex, text, start, MOST_BACKTRACKS as u64),
        }
    }
}

fn find_metered(regex: &Regex, names: &Names, text: &str, start: usize) -> Option<Match> {
    let metered = MeteredText(text);
    let outcome = regex.captures_from_pos(&metered, start);
    let captures = outcome.unwrap_or_else(|_| budget::stop(budget::TOO_MUCH_WORK))?;
    let groups = (1..=names.len()).map(|group| captures.get(group));
    Some(Match {
        range: captures.get(0)?,
        groups: groups.collect(),
        names: Arc::clone(names),
    })
}

/// Without a position, which would be one in the translation.
fn describe(error: fancy_regex::Error) -> String {
    use fancy_regex::{CompileError, Error};
    match error {
        Error::ParseError(_, problem) => problem.to_string(),
        Error::CompileError(problem) if matches!(*problem, CompileError::InnerError(_)) => {
            "it is too large, or has an invalid range or an unknown Unicode property".to_owned()
        }
        Error::CompileError(problem) => problem.to_string(),
        other => other.to_string(),
    }
}

/// A text that charges the budget whenever the matcher looks at it, and so can end a search.
struct MeteredText<'a>(&'a str);

impl Input for MeteredText<'_> {
    type Match<'t>
        = Range<usize>
    where
        Self: 't;

    fn len(&self) -> usize {
        self.0.len()
    }

    fn as_bytes(&self) -> &[u8] {
        budget::spend_on_matching();
        self.0.as_bytes()
    }

    fn is_char_boundary(&self, index: usize) -> bool {
        self.0.is_char_boundary(index)
    }

    fn is_ascii(&self) -> bool {
        self.0.is_ascii()
    }

    fn prev_codepoint_ix(&self, index: usize) -> usize {
        self.0.prev_codepoint_ix(index)
    }

    fn make_match(&self, start: usize, end: usize) -> Range<usize> {
        start..end
    }

    fn advance_position(&self, index: usize) -> usize {
        self.0.advance_position(index)
    }
}
