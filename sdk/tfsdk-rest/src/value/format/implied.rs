//! Compares strings without a declared format by the one that their syntax shows: timestamp, UUID, CIDR, PEM.

use super::canonical;
use crate::declaration::{Equality, Form};
use crate::value::equality::json_text;
use crate::value::time;
use percent_encoding::percent_decode_str;
use std::time::UNIX_EPOCH;
use tfsdk::Value;
use tfsdk::custom::TextKind;

/// Whether both strings are one value in a format that their syntax leaves no doubt about.
pub(crate) fn is_certainly_same(left: &str, right: &str) -> bool {
    const UNAMBIGUOUS: [Form; 5] = [
        Form::Timestamp,
        Form::Date,
        Form::Uuid,
        Form::Cidr,
        Form::MacAddress,
    ];
    let pair = [left, right];
    let document = |text| {
        json_text::parse_document(text).map(|json| json_text::canonical(json, Equality::Json))
    };
    // Without a unit, `3.1` and `3.10` may be versions.
    let has_unit = pair
        .into_iter()
        .any(|text| text.trim_end_matches('B').ends_with(char::is_alphabetic));
    let agree_in = |form| agree(pair, |text| in_form(form, text));
    UNAMBIGUOUS.into_iter().any(agree_in)
        || agree(pair, duration)
        || agree(pair, document)
        || agree(pair, public_key)
        || is_same_pem(pair)
        || has_unit && agree(pair, quantity)
        || has_unit && agree(pair, |text| duration(text).or_else(|| clock_duration(text)))
        || agree(pair, time_of_day)
        || agree(pair, date_and_time)
        || agree(pair, host_name)
        || agree(pair, whole_number)
        || agree(pair, colour)
        || left.contains("://") && agree_in(Form::Url)
}

/// The parts in which the syntax gives letter case a meaning: a document, a key, a path, and a URL apart from its
/// scheme and host.
pub(crate) fn cased_parts(text: &str) -> Vec<String> {
    if json_text::parse_document(text).is_some() || text.starts_with("-----BEGIN ") {
        return vec![text.to_owned()];
    }
    if let Some([_, key]) = public_key(text) {
        return vec![key.to_owned()];
    }
    // A path may be relative, and may have spaces.
    let is_path = |word: &str| word.contains(['/', '\\']) && !word.contains("://");
    if text.split_whitespace().any(is_path) {
        return vec![percent_decode_str(text).decode_utf8_lossy().into_owned()];
    }
    let cased = |word: &str| {
        let rest = word.split_once("://")?.1;
        let (authority, path) = rest.split_at(rest.find(['/', '?', '#']).unwrap_or(rest.len()));
        let user = authority.rsplit_once('@').map_or("", |(user, _)| user);
        // The digits of an escape have no case.
        let path = percent_decode_str(path).decode_utf8_lossy();
        Some(format!("{user}{path}"))
    };
    text.split_whitespace().filter_map(cased).collect()
}

/// Whether they are one value if a missing unit is seconds, a missing zone UTC, or digits are a number.
pub(crate) fn is_possibly_same(left: &str, right: &str) -> bool {
    let second = |text| {
        let since = time::loose_moment(text)?.duration_since(UNIX_EPOCH);
        Some(since.ok()?.as_secs())
    };
    let with_unit = |text| duration(text).or_else(|| duration(&format!("{text}s")));
    let pair = [left, right];
    agree(pair, second) || agree(pair, with_unit) || agree(pair, quantity)
}

fn agree<'a, T: PartialEq>(
    [left, right]: [&'a str; 2],
    meaning: impl Fn(&'a str) -> Option<T>,
) -> bool {
    meaning(left).is_some_and(|one| meaning(right) == Some(one))
}

fn in_form(form: Form, text: &str) -> Option<Value> {
    canonical(form, &Value::string(text))
}

/// Also whole days and weeks.
fn duration(text: &str) -> Option<Value> {
    match text.strip_suffix(['d', 'w']).map(str::parse::<u32>) {
        Some(Ok(_)) => in_form(Form::Duration, &format!("P{}", text.to_uppercase())),
        _ => in_form(Form::Duration, text).filter(|_| text.ends_with(char::is_alphabetic)),
    }
}

/// `01:30:00` as a duration.
fn clock_duration(text: &str) -> Option<Value> {
    let (hours, rest) = text.split_once(':')?;
    let (minutes, seconds) = rest.split_once(':')?;
    in_form(Form::Duration, &format!("PT{hours}H{minutes}M{seconds}S"))
}

/// `9:30` as `09:30:00`, and its zone if it has one.
fn time_of_day(text: &str) -> Option<String> {
    date_and_time(&format!("2000-01-01T{text}"))
}

/// A timestamp that may lack its seconds or its zone. One without a zone equals only another such.
fn date_and_time(text: &str) -> Option<String> {
    let (date, time) = text.split_once(['T', ' '])?;
    let (clock, zone) = time.split_at(time.find(['Z', '+', '-']).unwrap_or(time.len()));
    let (hours, rest) = clock.split_once(':')?;
    let seconds = if rest.contains(':') { "" } else { ":00" };
    let (prefix, zone) = if zone.is_empty() {
        ("local ", "Z")
    } else {
        ("", zone)
    };
    let whole = format!("{date}T{hours:0>2}:{rest}{seconds}{zone}");
    Some(format!(
        "{prefix}{}",
        TextKind::Timestamp.canonical(&whole)?
    ))
}

/// A DNS name of several labels, without its final dot. Numbers may precede it, as in `10 mail.example.com`.
fn host_name(text: &str) -> Option<String> {
    let text = text.strip_suffix('.').unwrap_or(text);
    let (numbers, name) = text.rsplit_once(' ').unwrap_or(("", text));
    let (_, top_level) = name.rsplit_once('.')?;
    let is_label = |label: &str| {
        !label.is_empty()
            && label
                .chars()
                .all(|sign| sign.is_ascii_alphanumeric() || "-_*".contains(sign))
    };
    let is_name = name.split('.').all(is_label)
        && top_level.starts_with(char::is_alphabetic)
        && numbers
            .chars()
            .all(|sign| sign.is_ascii_digit() || sign == ' ');
    is_name.then(|| text.to_ascii_lowercase())
}

/// `10` for `10.00`, which is the same amount and the same version.
fn whole_number(text: &str) -> Option<&str> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, "0"));
    let is_whole = !fraction.is_empty() && fraction.bytes().all(|digit| digit == b'0');
    (is_whole && whole.parse::<i64>().is_ok()).then_some(whole)
}

/// `ffaa00` for `#FA0`.
fn colour(text: &str) -> Option<String> {
    let digits = text.strip_prefix('#')?.to_ascii_lowercase();
    match digits.len() {
        _ if !digits.bytes().all(|digit| digit.is_ascii_hexdigit()) => None,
        3 => Some(digits.chars().flat_map(|digit| [digit, digit]).collect()),
        6 => Some(digits),
        _ => None,
    }
}

fn quantity(text: &str) -> Option<Value> {
    in_form(Form::Quantity, &text.trim_end_matches('B').replace(' ', ""))
}

/// The type and the key of one OpenSSH public key, without its comment.
fn public_key(text: &str) -> Option<[&str; 2]> {
    let mut fields = text.split_whitespace();
    let (algorithm, key) = (fields.next()?, fields.next()?);
    let is_algorithm = ["ssh-", "ecdsa-", "sk-"]
        .iter()
        .any(|start| algorithm.starts_with(start));
    (is_algorithm && key.starts_with("AAAA") && !text.contains(['\n', '\r']))
        .then_some([algorithm, key])
}

/// The same base64 with other line breaks, or once without the `BEGIN` and `END` lines around it.
fn is_same_pem(pair: [&str; 2]) -> bool {
    let is_armoured = |text: &&str| text.starts_with("-----BEGIN ");
    let armoured = pair.into_iter().filter(is_armoured).count();
    let content = |text: &str| {
        let counts = |line: &&str| armoured == 2 || !line.starts_with("-----");
        let lines = text.lines().filter(counts);
        Some(String::from_iter(lines.flat_map(str::split_whitespace)))
    };
    armoured > 0 && agree(pair, content)
}
