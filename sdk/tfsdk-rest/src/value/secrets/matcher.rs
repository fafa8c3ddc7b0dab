//! Finds secrets in a text, also where they are escaped or have other white space.

use super::escapes::spellings;
use std::collections::BTreeMap;

/// Whether a text is complete or truncated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Ending {
    Whole,
    /// The text may end in the beginning of a secret.
    Cut,
}

/// Secrets shorter than this are masked only where they stand alone, so that messages stay
/// readable.
const SHORT: usize = 4;

/// The secrets to search for, by their first character.
#[derive(Debug)]
pub(super) struct Matcher<'a>(BTreeMap<char, Vec<&'a str>>);

impl<'a> Matcher<'a> {
    pub(super) fn new(secrets: impl IntoIterator<Item = &'a String>) -> Self {
        let mut all = BTreeMap::<_, Vec<_>>::new();
        for secret in secrets {
            if let Some(first) = characters(secret).next() {
                all.entry(first).or_default().push(secret.as_str());
            }
        }
        Self(all)
    }

    /// The length of the longest secret at the start of `text`, which follows `before`.
    pub(super) fn length_at(
        &self,
        text: &str,
        before: Option<char>,
        ending: Ending,
    ) -> Option<usize> {
        let starts = spellings(text);
        (self.0.iter())
            .filter(|(first, _)| starts.iter().any(|(found, _)| is_same(**first, *found)))
            .flat_map(|(_, secrets)| secrets)
            .filter_map(|secret| length_at(secret, text, before, ending))
            .max()
    }
}

/// A run of white space is one space.
fn characters(secret: &str) -> impl Iterator<Item = char> {
    let mut was_space = true;
    secret.chars().filter_map(move |one| {
        let follows_space = std::mem::replace(&mut was_space, one.is_whitespace());
        match one.is_whitespace() {
            true => (!follows_space).then_some(' '),
            false => Some(one),
        }
    })
}

fn length_at(secret: &str, text: &str, before: Option<char>, ending: Ending) -> Option<usize> {
    // A character may be meant as it is or as an escape, so more than one end is possible.
    let mut ends = vec![0];
    for (nth, character) in characters(secret).enumerate() {
        if ending == Ending::Cut && nth > 1 && ends.contains(&text.len()) {
            return Some(text.len());
        }
        let mut next = Vec::new();
        for end in ends {
            push_ends(character, &text[end..], end, &mut next);
        }
        next.sort_unstable();
        next.dedup();
        if next.is_empty() {
            return None;
        }
        ends = next;
    }
    let end = ends.into_iter().max()?;
    let is_alone = || {
        !before.is_some_and(char::is_alphanumeric)
            && !text[end..].starts_with(char::is_alphanumeric)
    };
    (characters(secret).count() >= SHORT || is_alone()).then_some(end)
}

/// Adds the offset after each spelling of `character` at the start of `text`, which is at the offset `start`.
fn push_ends(character: char, text: &str, start: usize, ends: &mut Vec<usize>) {
    if character != ' ' {
        let all = spellings(text).into_iter();
        let same = all.filter(|(found, _)| is_same(character, *found));
        ends.extend(same.map(|(_, length)| start + length));
        return;
    }
    let mut at = 0;
    while let Some((_, length)) = space(&text[at..]) {
        at += length;
        ends.push(start + at);
    }
}

/// A replacement character matches any character outside ASCII, since invalid UTF-8 has lost its value.
fn is_same(wanted: char, found: char) -> bool {
    wanted == found || found == char::REPLACEMENT_CHARACTER && !wanted.is_ascii()
}

fn space(text: &str) -> Option<(char, usize)> {
    let mut all = spellings(text).into_iter();
    all.find(|(found, _)| found.is_whitespace() || *found == '+')
}
