//! Converts between seconds since 1970, texts, and jq's *broken-down times*: arrays of the year, the month from 0, the day,
//! hours, minutes, seconds, the weekday from Sunday, and the day of the year from 0. All are in UTC.

use super::time_formats;
use crate::number;
use crate::value::Val;
use jaq_core::ValR;
use time::{Date, Month, UtcDateTime};

const DAY: i64 = 86_400;

/// The time of a number of seconds or a broken-down time, without its fraction.
fn time_of(input: &Val) -> ValR<UtcDateTime, Val> {
    let seconds = match input {
        Val::Array(parts) => seconds_of_parts(&parts.items),
        _ => Some(number::index(input.as_number()?)),
    };
    let time = seconds.and_then(|seconds| UtcDateTime::from_unix_timestamp(seconds).ok());
    time.filter(|time| (1..=9999).contains(&time.year()))
        .ok_or_else(|| input.misused("a time between the years 1 and 9999"))
}

/// A part beyond its range carries over, so an expression can add days or months.
fn seconds_of_parts(parts: &[Val]) -> Option<i64> {
    let part = |index: usize| {
        let whole = number::index(parts.get(index)?.as_number().ok()?);
        i32::try_from(whole).ok().map(i64::from)
    };
    let months = part(0)? * 12 + part(1)?;
    let start = midnight(months.div_euclid(12), months.rem_euclid(12) + 1, 1)?;
    Some(start + (part(2)? - 1) * DAY + part(3)? * 3600 + part(4)? * 60 + part(5)?)
}

fn midnight(year: i64, month: i64, day: i64) -> Option<i64> {
    let month = Month::try_from(u8::try_from(month).ok()?).ok()?;
    let date = Date::from_calendar_date(year.try_into().ok()?, month, day.try_into().ok()?).ok()?;
    Some(date.midnight().as_utc().unix_timestamp())
}

fn broken_down(time: UtcDateTime, seconds: Val) -> Val {
    Val::from_iter([
        Val::number(time.year()),
        Val::number(u8::from(time.month()) - 1),
        Val::number(time.day()),
        Val::number(time.hour()),
        Val::number(time.minute()),
        seconds,
        Val::number(time.weekday().number_days_from_sunday()),
        Val::number(time.ordinal() - 1),
    ])
}

pub(super) fn gmtime(input: &Val) -> ValR<Val> {
    let (exact, time) = (input.as_number()?, time_of(input)?);
    let start_of_minute = time.unix_timestamp() - i64::from(time.second());
    Ok(broken_down(time, Val::number(exact - start_of_minute)))
}

pub(super) fn mktime(input: &Val) -> ValR<Val> {
    input.as_array()?;
    Ok(Val::number(time_of(input)?.unix_timestamp()))
}

pub(super) fn strftime(input: &Val, format: &Val) -> ValR<Val> {
    let text = time_formats::write(time_of(input)?, format.as_str()?);
    text.map(Val::from)
        .ok_or_else(|| format.misused("a time format"))
}

pub(super) fn strptime(input: &Val, format: &Val) -> ValR<Val> {
    let time = time_formats::read(input.as_str()?, format.as_str()?);
    let time = time.ok_or_else(|| input.misused("a time in the given format"))?;
    Ok(broken_down(time, Val::number(time.second())))
}

/// A fraction of a second is dropped.
pub(super) fn from_date(input: &Val) -> ValR<Val> {
    let seconds = seconds(&input.as_str()?.to_ascii_uppercase());
    (seconds.map(Val::number)).ok_or_else(|| input.misused("a timestamp of RFC 3339"))
}

fn seconds(text: &str) -> Option<i64> {
    let (date, rest) = text.split_once('T')?;
    let (time, zone) = rest.split_at(rest.find(['Z', '+', '-'])?);
    let [year, month, day] = fields(date, '-')?;
    let [hour, minute, second] = fields(time.split('.').next()?, ':')?;
    let offset = match zone.split_at(1) {
        ("Z", "") => 0,
        ("Z", _) => return None,
        (sign, offset) => {
            let [hours, minutes] = fields(offset, ':')?;
            (hours * 3600 + minutes * 60) * if sign == "-" { -1 } else { 1 }
        }
    };
    let is_valid = year > 0 && hour < 24 && minute < 60 && second <= 60;
    is_valid.then_some(midnight(year, month, day)? + hour * 3600 + minute * 60 + second - offset)
}

fn fields<const N: usize>(text: &str, separator: char) -> Option<[i64; N]> {
    let fields = text.split(separator);
    let fields = fields.map(|field| field.parse::<u16>().ok().map(i64::from));
    fields.collect::<Option<Vec<_>>>()?.try_into().ok()
}
