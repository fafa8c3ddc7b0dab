//! Converts between seconds since 1970 and the timestamps of RFC 3339.

use crate::number;
use crate::value::Val;
use jaq_core::ValR;

const DAY: i64 = 86_400;

fn is_leap(year: i64) -> bool {
    year % 4 == 0 && (year % 100 != 0 || year % 400 == 0)
}

/// The days from 1970 to the start of `year`.
fn start_of(year: i64) -> i64 {
    let since_year_one = |year: i64| {
        let past = year - 1;
        past * 365 + past / 4 - past / 100 + past / 400
    };
    since_year_one(year) - since_year_one(1970)
}

fn month_lengths(year: i64) -> [i64; 12] {
    let february = 28 + i64::from(is_leap(year));
    [31, february, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31]
}

pub(super) fn to_date(input: &Val) -> ValR<Val> {
    let seconds = number::index(input.as_number()?);
    let (days, time) = (seconds.div_euclid(DAY), seconds.rem_euclid(DAY));
    if !(start_of(1)..start_of(10_000)).contains(&days) {
        return Err(input.misused("a time between the years 1 and 9999"));
    }
    let mut year = (days - start_of(1)) / 366 + 1;
    while start_of(year + 1) <= days {
        year += 1;
    }
    let (mut month, mut day) = (0, days - start_of(year));
    while day >= month_lengths(year)[month] {
        day -= month_lengths(year)[month];
        month += 1;
    }
    let (hour, minute, second) = (time / 3600, time / 60 % 60, time % 60);
    let (month, day) = (month + 1, day + 1);
    Ok(format!("{year:04}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}Z").into())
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
    let (lengths, month) = (month_lengths(year), usize::try_from(month - 1).ok()?);
    let is_valid = year > 0 && (1..=*lengths.get(month)?).contains(&day);
    let days = start_of(year) + lengths[..month].iter().sum::<i64>() + day - 1;
    (is_valid && hour < 24 && minute < 60 && second <= 60)
        .then_some(days * DAY + hour * 3600 + minute * 60 + second - offset)
}

fn fields<const N: usize>(text: &str, separator: char) -> Option<[i64; N]> {
    let fields = text.split(separator);
    let fields = fields.map(|field| field.parse::<u16>().ok().map(i64::from));
    fields.collect::<Option<Vec<_>>>()?.try_into().ok()
}
