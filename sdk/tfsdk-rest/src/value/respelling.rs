//! Grades a stored string against the sent one: equal (`Tea`, `tea `), similar (`main`, `refs/heads/main`) or not.

use super::format::{self, implied, slug, unit::lowercase_outside_units};
use super::secrets::mask;
use crate::declaration::Form;
use percent_encoding::percent_decode_str;
use tfsdk::{Number, Value};
use unicode_normalization::{UnicodeNormalization as _, char::is_combining_mark};

/// How well a stored value matches the sent one. Ordered from worst to best, so `min` combines several parts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Resemblance {
    /// A truncated or another value.
    Different,
    /// A list with elements that were not sent.
    Extended,
    /// Recognisably made from the sent value, but it may mean something else.
    Similar,
    /// The sent values in another order, or beside further keys or known elements.
    Rearranged,
    Equal,
}

impl Resemblance {
    pub(crate) fn of(sent: &str, stored: &str) -> Self {
        let (sent, stored) = (sent.trim(), stored.trim());
        let is_recased = lowercase_outside_units(sent) == lowercase_outside_units(stored);
        if is_recased && implied::cased_parts(sent) == implied::cased_parts(stored)
            || sent.split_whitespace().eq(stored.split_whitespace())
            || implied::is_certainly_same(sent, stored)
        {
            Self::Equal
        } else if is_recased
            || sent.to_lowercase() != stored.to_lowercase() && is_similar(sent, stored)
        {
            Self::Similar
        } else {
            Self::Different
        }
    }
}

fn is_similar(sent: &str, stored: &str) -> bool {
    if let (Ok(sent), Ok(stored)) = (Number::parse(sent), Number::parse(stored)) {
        return sent == stored;
    }
    let [left, right] = [sent, stored].map(plain);
    has_same_parts(&left, &right)
        || is_qualified(&left, &right)
        || slug::is_of(sent, stored)
        || mask::covers(stored, sent)
        || implied::is_possibly_same(sent, stored)
}

/// In lower case, without accents, padding and the escapes of URLs and HTML.
fn plain(text: &str) -> String {
    const ENTITIES: [(&str, &str); 5] = [
        ("&lt;", "<"),
        ("&gt;", ">"),
        ("&quot;", "\""),
        ("&#39;", "'"),
        ("&amp;", "&"),
    ];
    let text = percent_decode_str(text).decode_utf8_lossy();
    let text = String::from_iter(text.nfd().filter(|sign| !is_combining_mark(*sign)));
    let unescape = |text: String, (entity, sign): &(&str, &str)| text.replace(entity, sign);
    ENTITIES
        .iter()
        .fold(text.trim_end_matches('=').to_lowercase(), unescape)
}

/// Splits at spaces and punctuation. Other characters, such as `*` and `+`, belong to the value.
fn words(text: &str) -> Vec<&str> {
    let all = text.split(|sign: char| sign.is_whitespace() || "-_.,:;/()[]{}\"'".contains(sign));
    all.filter(|word| !word.is_empty()).collect()
}

/// Whether they differ only in separators, or in the order of lines or items. But `1.10.0` is not `11.0.0`, and
/// `10.0.1.2` is not `10.0.2.1`.
fn has_same_parts(sent: &str, stored: &str) -> bool {
    let is_reordered = |separator| {
        let [sent, stored] = [sent, stored].map(|text| {
            let mut items: Vec<_> = text.split(separator).map(words).collect();
            items.retain(|item| !item.is_empty());
            items.sort_unstable();
            items
        });
        !sent.is_empty() && sent == stored
    };
    let (left, right) = (words(sent), words(stored));
    let unspaced = |text: &str| text.replace(char::is_whitespace, "");
    !left.is_empty()
        && (left == right || left.len().min(right.len()) == 1 && left.concat() == right.concat())
        || unspaced(sent) == unspaced(stored)
        || ['\n', ',', ' '].into_iter().any(is_reordered)
}

/// Whether the server added a qualifier (`main` to `refs/heads/main`, `read` to `read-write`) or dropped a prefix. A
/// dropped suffix does not count, because it looks like truncation.
fn is_qualified(sent: &str, stored: &str) -> bool {
    let is_boundary = |sign: Option<char>| sign.is_none_or(|sign| "-_.:/@#?()[]<>".contains(sign));
    let gains = !words(sent).is_empty()
        && stored.match_indices(sent).any(|(at, _)| {
            is_boundary(stored[..at].trim_end().chars().next_back())
                && is_boundary(stored[at + sent.len()..].trim_start().chars().next())
        });
    let prefix = sent.strip_suffix(stored).filter(|_| !stored.is_empty());
    let loses =
        prefix.is_some_and(|prefix| prefix.ends_with(['/', ':']) || matches!(prefix, "#" | "@"));
    // A wildcard or the length of a network widens a value.
    let is_network = |text| format::canonical(Form::Cidr, &Value::string(text)).is_some();
    let widens = sent.matches('*').count() != stored.matches('*').count()
        || is_network(sent) && is_network(stored);
    (gains || loses) && !widens
}

#[cfg(test)]
mod tests;
