//! Recognises a value that came back in another notation, so that the warning can suggest the format or conversion.
//!
//! ```text
//! sent              stored                    trait
//! "60s"             "1m"                      ConvertedDuration
//! "1.5"             "1.50"                    PaddedDecimal
//! 0.1               0.10000000149011612       RoundedToFloat("float32")
//! "in_progress"     "IN-PROGRESS"             RespelledMember
//! true              "yes"                     FlagAsWord
//! ```

use crate::declaration::{Attribute, Equality, Form, Kind};
use crate::failure::Trait;
use crate::value::{View, enum_members, equal, format};
use tfsdk::{Number, Value};
use tfsdk_conventions::fold;

/// Words for true and false.
const FLAGS: [[&str; 2]; 7] = [
    ["yes", "no"],
    ["on", "off"],
    ["y", "n"],
    ["t", "f"],
    ["enabled", "disabled"],
    ["enable", "disable"],
    ["active", "inactive"],
];

/// Only a calculation, such as `1 / 3`, gives a number more digits than this. Nobody has written them.
const MAX_WRITTEN_DIGITS: usize = 20;

/// Recognises a string in another notation of a known format. A server that only drops a zero, a unit or a dot may have
/// misread it, as `1.1` for the version `1.10`, so that does not count.
pub(super) fn other_format(attribute: &Attribute, sent: &Value, stored: &Value) -> Option<Trait> {
    if !matches!(attribute.kind, Kind::String) || attribute.sameness() != Equality::Exact {
        return None;
    }
    let is_equal_as = |form| {
        equal(
            &Kind::String,
            Equality::Form(form),
            sent,
            stored,
            View::Returned,
        )
    };
    let (sent, stored) = (sent.as_str()?, stored.as_str()?);
    if is_equal_as(Form::Decimal) {
        // `1.50` for `1.5` shows a fixed number of decimals. A single one, as in `1.0`, may be a version.
        let has_scale = (stored.split_once('.')).is_some_and(|(_, decimals)| decimals.len() > 1);
        return (has_scale && stored.starts_with(sent)).then_some(Trait::PaddedDecimal);
    }
    // The server has only added or dropped a unit, which is no conversion.
    if amount(sent) == amount(stored) {
        return None;
    }
    is_equal_as(Form::Duration).then_some(Trait::ConvertedDuration)
}

/// The number before the unit.
fn amount(text: &str) -> Option<Number> {
    let unit = text.find(|character: char| !character.is_ascii_digit() && character != '.');
    Number::parse(&text[..unit.unwrap_or(text.len())]).ok()
}

/// Recognises a number that the server has rounded to a float. There is no suggestion for an integer, or if the float
/// has lost digits that someone wrote on purpose, since the advice would hide that loss.
pub(super) fn rounding(sent: &Value, stored: &Value) -> Option<Trait> {
    let Value::Number(number) = sent else {
        return None;
    };
    let is_equal_as = |form| {
        let canonical = format::canonical(form, sent);
        canonical.is_some() && canonical == format::canonical(form, stored)
    };
    let (name, kept_digits) = if is_equal_as(Form::Float64) {
        ("float64", 15)
    } else if is_equal_as(Form::Float32) {
        ("float32", 6)
    } else {
        return None;
    };
    let loses_written_digits =
        (kept_digits + 1..=MAX_WRITTEN_DIGITS).contains(&significant_digits(number));
    if number.is_integer() || loses_written_digits {
        return None;
    }
    Some(Trait::RoundedToFloat(name))
}

fn significant_digits(number: &Number) -> usize {
    let text = number.to_string().to_lowercase();
    let mantissa = text.chars().take_while(|character| *character != 'e');
    let digits = mantissa.filter(char::is_ascii_digit);
    String::from_iter(digits).trim_matches('0').len()
}

/// Whether `stored` is the enum member `sent`, and no other, with other separators or in another case.
pub(super) fn is_respelled_member(attribute: &Attribute, sent: &str, stored: &str) -> bool {
    let alike = (enum_members(attribute).iter()).filter(|member| fold(member) == fold(stored));
    alike.eq([&sent])
}

/// Recognises a word for a flag. For a flag such as `disabled`, the words may mean the opposite.
pub(super) fn flag_as_word(flag: &Attribute, words: [String; 2]) -> Option<Trait> {
    let is_negative = flag.name.contains("disable") || flag.name.contains("inactive");
    (!is_negative).then_some(Trait::FlagAsWord(words))
}

/// The words for true and false of which `word` is one, in its letter case.
pub(super) fn flag_words(word: &str) -> Option<[String; 2]> {
    let capitalised = |text: &str| text[..1].to_uppercase() + &text[1..];
    let cases: [fn(&str) -> String; 3] = [str::to_owned, str::to_uppercase, capitalised];
    let mut pairs = FLAGS
        .iter()
        .flat_map(|pair| cases.map(|case| pair.map(case)));
    pairs.find(|pair| pair.iter().any(|known| known == word))
}
