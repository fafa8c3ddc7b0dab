//! Native functions of numbers and strings.

use crate::value::Val;
use crate::{json, number};
use base64::Engine;
use base64::engine::general_purpose::{STANDARD, STANDARD_NO_PAD};
use bigdecimal::RoundingMode;
use jaq_core::ValR;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

fn rounded(input: &Val, mode: RoundingMode) -> ValR<Val> {
    Ok(Val::number(number::whole(input.as_number()?, mode)))
}

pub(super) fn floor(input: &Val) -> ValR<Val> {
    rounded(input, RoundingMode::Floor)
}

pub(super) fn ceil(input: &Val) -> ValR<Val> {
    rounded(input, RoundingMode::Ceiling)
}

pub(super) fn round(input: &Val) -> ValR<Val> {
    rounded(input, RoundingMode::HalfUp)
}

pub(super) fn trunc(input: &Val) -> ValR<Val> {
    rounded(input, RoundingMode::Down)
}

pub(super) fn pow(base: &Val, exponent: &Val) -> ValR<Val> {
    base.as_number()?;
    if !exponent.as_number()?.is_integer() {
        return Err(exponent.misused("an exponent, because it is not an integer"));
    }
    let exponent = number::index(exponent.as_number()?);
    let mut power = Val::count(1);
    for _ in 0..exponent.unsigned_abs() {
        crate::budget::spend(1);
        power = (power * base.clone())?;
    }
    match exponent < 0 {
        true => Val::count(1) / power,
        false => Ok(power),
    }
}

pub(super) fn to_number(input: &Val) -> ValR<Val> {
    let parsed = match input {
        Val::Number(_) => return Ok(input.clone()),
        Val::String(_) => number::parse(input.as_str()?.trim()),
        _ => None,
    };
    (parsed.map(Val::number)).ok_or_else(|| input.misused("a number"))
}

pub(super) fn to_boolean(input: &Val) -> ValR<Val> {
    match input {
        Val::Bool(_) => Ok(input.clone()),
        Val::String(text) if let Ok(value) = text.parse() => Ok(Val::Bool(value)),
        _ => Err(input.misused("a boolean")),
    }
}

pub(super) fn to_json(input: &Val) -> ValR<Val> {
    Ok(json::text(input).into())
}

pub(super) fn from_json(input: &Val) -> ValR<Val> {
    json::parse(input.as_str()?).ok_or_else(|| input.misused("JSON"))
}

pub(super) fn explode(input: &Val) -> ValR<Val> {
    let signs = input.as_str()?.chars();
    Ok(signs.map(|sign| Val::count(sign as usize)).collect())
}

pub(super) fn implode(input: &Val) -> ValR<Val> {
    let mut text = String::new();
    for code in input.as_array()? {
        crate::budget::spend(1);
        let point = u32::try_from(number::index(code.as_number()?)).ok();
        let sign = point.and_then(char::from_u32);
        text.push(sign.ok_or_else(|| code.misused("a code point"))?);
    }
    Ok(text.into())
}

pub(super) fn byte_length(input: &Val) -> ValR<Val> {
    Ok(Val::count(input.as_str()?.len()))
}

pub(super) fn downcase(input: &Val) -> ValR<Val> {
    Ok(input.as_str()?.to_ascii_lowercase().into())
}

pub(super) fn upcase(input: &Val) -> ValR<Val> {
    Ok(input.as_str()?.to_ascii_uppercase().into())
}

pub(super) fn starts_with(input: &Val, start: &Val) -> ValR<Val> {
    Ok(input.as_str()?.starts_with(start.as_str()?).into())
}

pub(super) fn ends_with(input: &Val, end: &Val) -> ValR<Val> {
    Ok(input.as_str()?.ends_with(end.as_str()?).into())
}

pub(super) fn trim_start(input: &Val) -> ValR<Val> {
    Ok(Val::string(input.as_str()?.trim_start()))
}

pub(super) fn trim_end(input: &Val) -> ValR<Val> {
    Ok(Val::string(input.as_str()?.trim_end()))
}

pub(super) fn encode_base64(input: &Val) -> ValR<Val> {
    Ok(STANDARD.encode(input.as_str()?).into())
}

pub(super) fn decode_base64(input: &Val) -> ValR<Val> {
    let bytes = STANDARD_NO_PAD.decode(input.as_str()?.trim_end_matches('='));
    let text = bytes.ok().and_then(|bytes| String::from_utf8(bytes).ok());
    (text.map(Val::from)).ok_or_else(|| input.misused("Base64 of UTF-8"))
}

pub(super) fn encode_uri(input: &Val) -> ValR<Val> {
    const RESERVED: &AsciiSet = &NON_ALPHANUMERIC
        .remove(b'-')
        .remove(b'_')
        .remove(b'.')
        .remove(b'~');
    let encoded = utf8_percent_encode(input.as_str()?, RESERVED);
    Ok(encoded.to_string().into())
}

pub(super) fn decode_uri(input: &Val) -> ValR<Val> {
    match percent_decode_str(input.as_str()?).decode_utf8() {
        Ok(text) => Ok(Val::string(&text)),
        Err(_) => Err(input.misused("percent-encoded UTF-8")),
    }
}
