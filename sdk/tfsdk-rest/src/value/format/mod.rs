//! String and number formats, such as `date-time` and `uuid`: validation and canonical spelling.

use crate::declaration::Form;
use base64::Engine as _;
use base64::alphabet;
use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use reqwest::Url;
use tfsdk::custom::TextKind;
use tfsdk::{Number, Value};

mod duration;
pub(super) mod implied;
mod quantity;
pub(super) mod slug;
pub(crate) mod unit;

/// The canonical spelling of `value`; `None` if it is not valid in the format.
pub(crate) fn canonical(form: Form, value: &Value) -> Option<Value> {
    match value {
        Value::String(text) => of_text(form, text).map(Value::String),
        Value::Number(number) => of_number(form, number).map(Value::Number),
        _ => None,
    }
}

fn of_text(form: Form, text: &str) -> Option<String> {
    match form {
        Form::Timestamp => TextKind::Timestamp.canonical(text),
        Form::Date => date(text),
        Form::Duration => duration::canonical(text),
        Form::Uuid => uuid(text),
        Form::Ip => TextKind::Ip.canonical(text),
        Form::Ipv4 => TextKind::Ipv4.canonical(text),
        Form::Ipv6 => TextKind::Ipv6.canonical(text),
        Form::Cidr => range(TextKind::Cidr, text),
        Form::Ipv4Cidr => range(TextKind::Ipv4Cidr, text),
        Form::Ipv6Cidr => range(TextKind::Ipv6Cidr, text),
        Form::MacAddress => TextKind::MacAddress.canonical(text),
        Form::Base64 => base64(text),
        Form::Decimal => Number::parse(text).ok().map(|number| number.to_string()),
        Form::Url => url(text),
        Form::DnsName => Some(dns_name(text)),
        Form::Quantity => quantity::canonical(text),
        Form::Float32 | Form::Float64 => None,
        // Large integers are often sent as strings, for the sake of JavaScript.
        Form::Int32 | Form::Int64 | Form::Uint32 | Form::Uint64 => {
            let number = of_number(form, &Number::parse(text).ok()?)?;
            Some(number.to_string())
        }
    }
}

fn of_number(form: Form, number: &Number) -> Option<Number> {
    let within = |least: i128, most: i128| {
        let whole = number.to_i128()?;
        (least..=most).contains(&whole).then(|| number.clone())
    };
    match form {
        Form::Float32 => {
            let float: f32 = number.to_string().parse().ok()?;
            let finite = float.is_finite().then(|| format!("{float:e}"))?;
            Number::parse(&finite).ok()
        }
        Form::Float64 => Number::from_f64(number.to_f64()).ok(),
        Form::Int32 => within(i32::MIN.into(), i32::MAX.into()),
        Form::Int64 => within(i64::MIN.into(), i64::MAX.into()),
        Form::Uint32 => within(0, u32::MAX.into()),
        Form::Uint64 => within(0, u64::MAX.into()),
        Form::Decimal => Some(number.clone()),
        _ => None,
    }
}

/// Also accepts midnight, which servers return for a date that they store as a timestamp.
fn date(text: &str) -> Option<String> {
    let (day, rest) = text.split_at_checked(10)?;
    TextKind::Timestamp.canonical(&format!("{day}T00:00:00Z"))?;
    let zone = match rest.strip_prefix(['T', 't', ' ']) {
        None => rest,
        Some(time) => {
            let rest = time.strip_prefix("00:00:00")?;
            let fraction = rest.strip_prefix('.');
            fraction.map_or(rest, |digits| digits.trim_start_matches('0'))
        }
    };
    let midnight = ["", "Z", "z", "+00:00", "-00:00"].contains(&zone);
    (midnight && (rest.is_empty() || zone.len() < rest.len())).then(|| day.to_owned())
}

fn uuid(text: &str) -> Option<String> {
    let lower = text.to_ascii_lowercase();
    let bare = lower.strip_prefix("urn:uuid:").unwrap_or(&lower);
    let bare = match bare.strip_prefix('{') {
        Some(rest) => rest.strip_suffix('}')?,
        None => bare,
    };
    if bare.len() == 32 && bare.bytes().all(|byte| byte.is_ascii_hexdigit()) {
        return Some(bare.to_owned());
    }
    Some(TextKind::Uuid.canonical(bare)?.replace('-', ""))
}

/// A single address is a range of one.
fn range(kind: TextKind, text: &str) -> Option<String> {
    let single = |family: TextKind, bits: u8| {
        family.canonical(text)?;
        kind.canonical(&format!("{text}/{bits}"))
    };
    kind.canonical(text)
        .or_else(|| single(TextKind::Ipv4, 32))
        .or_else(|| single(TextKind::Ipv6, 128))
}

const LENIENT: GeneralPurposeConfig = GeneralPurposeConfig::new()
    .with_decode_padding_mode(DecodePaddingMode::Indifferent)
    .with_decode_allow_trailing_bits(true);
const STANDARD: GeneralPurpose = GeneralPurpose::new(&alphabet::STANDARD, LENIENT);

/// Accepts either alphabet, and line breaks as in mail and PEM.
fn base64(text: &str) -> Option<String> {
    let one_line: String = text
        .chars()
        .filter(|c| !matches!(c, '\r' | '\n'))
        .map(|c| match c {
            '-' => '+',
            '_' => '/',
            other => other,
        })
        .collect();
    let bytes = STANDARD.decode(one_line).ok()?;
    Some(STANDARD.encode(bytes))
}

/// The root, `.`, keeps its dot.
fn dns_name(text: &str) -> String {
    let relative = text.strip_suffix('.').filter(|rest| !rest.is_empty());
    relative.unwrap_or(text).to_lowercase()
}

/// Normalises as browsers do.
fn url(text: &str) -> Option<String> {
    let url = Url::parse(text).ok()?;
    Some(String::from(url))
}

/// Describes the format for messages, with an example.
pub(crate) fn describe(form: Form) -> &'static str {
    match form {
        Form::Timestamp => TextKind::Timestamp.wanted(),
        Form::Date => "a date, such as 2024-05-01",
        Form::Duration => "a duration, such as PT1H30M or 1h30m",
        Form::Uuid => TextKind::Uuid.wanted(),
        Form::Ip => TextKind::Ip.wanted(),
        Form::Ipv4 => TextKind::Ipv4.wanted(),
        Form::Ipv6 => TextKind::Ipv6.wanted(),
        Form::Cidr => TextKind::Cidr.wanted(),
        Form::Ipv4Cidr => TextKind::Ipv4Cidr.wanted(),
        Form::Ipv6Cidr => TextKind::Ipv6Cidr.wanted(),
        Form::MacAddress => TextKind::MacAddress.wanted(),
        Form::Base64 => "a base64 string, such as base64encode returns",
        Form::Decimal => "a decimal number, such as 12.50",
        Form::Url => "a URL, such as https://example.com/",
        Form::DnsName => "a DNS name, such as example.com",
        Form::Quantity => "a quantity, such as 500m or 1Gi",
        Form::Float32 => "a number from -3.4e38 to 3.4e38",
        Form::Float64 => "a number from -1.79e308 to 1.79e308",
        Form::Int32 => "an integer from -2147483648 to 2147483647",
        Form::Int64 => "an integer from -9223372036854775808 to 9223372036854775807",
        Form::Uint32 => "an integer from 0 to 4294967295",
        Form::Uint64 => "an integer from 0 to 18446744073709551615",
    }
}

/// Whether a validator accepts `value`. The empty string passes, since many APIs use it for "none".
pub(crate) fn allows(form: Form, value: &Value) -> bool {
    match value {
        Value::String(text) if text.is_empty() => true,
        Value::String(_) | Value::Number(_) => canonical(form, value).is_some(),
        _ => true,
    }
}

#[cfg(test)]
mod tests;
