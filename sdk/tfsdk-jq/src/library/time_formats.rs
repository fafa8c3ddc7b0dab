//! The `%` specifiers of `strftime` and `strptime`.
//!
//! The `time` crate knows most of them, but reads only what it would write. An expression also reads `5 mar 2015` with
//! `%d %B %Y`, as jq does, so each specifier is read by a lenient description.

use time::error::TryFromParsed;
use time::format_description::{parse_owned, parse_strftime_borrowed};
use time::parsing::Parsed;
use time::{Date, Month, Time, UtcDateTime};

enum Piece<'a> {
    Literal(char),
    /// Without its `%`, as in `-d` or `.3f`.
    Specifier(&'a str),
}

/// `None` if the format ends within a specifier.
fn pieces(mut format: &str) -> Option<Vec<Piece<'_>>> {
    let mut all = Vec::new();
    while let Some(first) = format.chars().next() {
        format = &format[first.len_utf8()..];
        if first != '%' {
            all.push(Piece::Literal(first));
            continue;
        }
        let after_modifiers =
            format.trim_start_matches(['-', '_', '0', '.', '3', '6', '9', ':', '#']);
        let letter = after_modifiers.chars().next()?;
        let (specifier, rest) =
            format.split_at(format.len() - after_modifiers.len() + letter.len_utf8());
        match abbreviated_by(specifier) {
            Some(longer) => all.extend(pieces(longer)?),
            None => all.push(Piece::Specifier(specifier)),
        }
        format = rest;
    }
    Some(all)
}

fn abbreviated_by(specifier: &str) -> Option<&'static str> {
    Some(match specifier {
        "c" => "%a %b %e %T %Y",
        "D" | "x" => "%m/%d/%y",
        "F" => "%Y-%m-%d",
        "n" => "\n",
        "r" => "%I:%M:%S %p",
        "R" => "%H:%M",
        "t" => "\t",
        "T" | "X" => "%H:%M:%S",
        "v" => "%e-%b-%Y",
        _ => return None,
    })
}

pub(crate) fn is_time_format(format: &str) -> bool {
    write(UtcDateTime::UNIX_EPOCH, format).is_some()
}

/// `None` if the format has an unknown specifier.
pub(super) fn write(time: UtcDateTime, format: &str) -> Option<String> {
    let written = pieces(format)?.into_iter().map(|piece| match piece {
        Piece::Literal(character) => Some(character.to_string()),
        Piece::Specifier(specifier) => write_specifier(time, specifier),
    });
    written.collect()
}

/// A time is in UTC and has no fraction of a second, so the specifiers of those are constants.
fn write_specifier(time: UtcDateTime, specifier: &str) -> Option<String> {
    let constant = match specifier {
        ".f" => "",
        ".3f" => ".000",
        ".6f" => ".000000",
        ".9f" => ".000000000",
        "3f" => "000",
        "6f" => "000000",
        "9f" | "f" | "0f" => "000000000",
        "_f" => "        0",
        "-f" => "0",
        "Z" => "UTC",
        ":z" | "#z" => "+00:00",
        "::z" => "+00:00:00",
        ":::z" => "+00",
        "+" => return write(time, "%FT%T%:z"),
        "q" | "-q" | "_q" | "0q" => return Some(u8::from(time.month()).div_ceil(3).to_string()),
        // `time` counts Sunday as 1.
        "w" | "-w" | "_w" | "0w" => {
            return Some(time.weekday().number_days_from_sunday().to_string());
        }
        _ if specifier.ends_with(|letter: char| letter.is_ascii_alphabetic() || letter == '%') => {
            return time
                .format(&parse_strftime_borrowed(&format!("%{specifier}")).ok()?)
                .ok();
        }
        _ => return None,
    };
    Some(constant.to_owned())
}

/// As in jq, an offset is not applied, and a missing part has its first value.
pub(super) fn read(mut text: &str, format: &str) -> Option<UtcDateTime> {
    let mut parsed = Parsed::new();
    for piece in pieces(format)? {
        text = match piece {
            Piece::Literal(space) if space.is_whitespace() => text.trim_start(),
            Piece::Literal(character) => text.strip_prefix(character)?,
            Piece::Specifier("%") => text.strip_prefix('%')?,
            Piece::Specifier("Z") => {
                text.trim_start_matches(|letter: char| !letter.is_whitespace())
            }
            Piece::Specifier(specifier) => read_specifier(text, specifier, &mut parsed)?,
        };
    }
    if !text.is_empty() {
        return None;
    }
    match parsed.unix_timestamp_nanos() {
        Some(nanoseconds) => UtcDateTime::from_unix_timestamp_nanos(nanoseconds).ok(),
        None => Some(UtcDateTime::new(date_of(parsed)?, time_of_day(&parsed)?)),
    }
}

/// Returns the rest of the text.
fn read_specifier<'a>(text: &'a str, specifier: &str, parsed: &mut Parsed) -> Option<&'a str> {
    let description = lenient_description(specifier.trim_start_matches(['-', '_', '0']))?;
    let items = parse_owned::<2>(description).ok()?;
    let text = if specifier.starts_with('.') {
        text
    } else {
        text.trim_start()
    };
    let rest = parsed.parse_item(text.as_bytes(), &items).ok()?;
    text.get(text.len() - rest.len()..)
}

fn lenient_description(specifier: &str) -> Option<&'static str> {
    Some(match specifier {
        "Y" => "[year padding:none]",
        "C" => "[year repr:century padding:none]",
        "y" => "[year repr:last_two padding:none]",
        "G" => "[year base:iso_week padding:none]",
        "g" => "[year base:iso_week repr:last_two padding:none]",
        "q" => "[first [1] [2] [3] [4]]",
        "m" => "[month padding:none]",
        "b" | "h" | "B" => {
            "[first [[month repr:long case_sensitive:false]] [[month repr:short case_sensitive:false]]]"
        }
        "d" | "e" => "[day padding:none]",
        "j" => "[ordinal padding:none]",
        "a" | "A" => {
            "[first [[weekday case_sensitive:false]] [[weekday repr:short case_sensitive:false]]]"
        }
        "w" => "[weekday repr:sunday one_indexed:false]",
        "u" => "[weekday repr:monday]",
        "U" => "[week_number repr:sunday padding:none]",
        "W" => "[week_number repr:monday padding:none]",
        "V" => "[week_number padding:none]",
        "H" | "k" => "[hour padding:none]",
        "I" | "l" => "[hour repr:12 padding:none]",
        "p" | "P" => "[period case_sensitive:false]",
        "M" => "[minute padding:none]",
        "S" => "[second padding:none]",
        ".f" | ".3f" | ".6f" | ".9f" => "[optional [.[subsecond]]]",
        "3f" => "[subsecond digits:3]",
        "6f" => "[subsecond digits:6]",
        "9f" | "f" => "[subsecond]",
        "z" | ":z" | "::z" | ":::z" | "#z" => {
            "[first [Z] [z] [UTC] [[offset_hour sign:mandatory][optional [[optional [:]][offset_minute]]]]]"
        }
        "s" => "[unix_timestamp]",
        "+" => concat!(
            "[year]-[month padding:none]-[day padding:none][first [T] [t] [ ]]",
            "[hour padding:none]:[minute padding:none]:[second padding:none][optional [.[subsecond]]][optional [ ]]",
            "[first [Z] [z] [UTC] [utc] [[offset_hour sign:mandatory][optional [:]][offset_minute]]]"
        ),
        _ => return None,
    })
}

fn date_of(mut parsed: Parsed) -> Option<Date> {
    if parsed.year().is_none() {
        let year = match (parsed.year_century(), parsed.year_last_two()) {
            (Some(century), Some(last_two)) => i32::from(century) * 100 + i32::from(last_two),
            (_, last_two) => last_two.map_or(1900, year_of_two_digits),
        };
        parsed.set_year(year)?;
    }
    if let Some(last_two) = parsed.iso_year_last_two() {
        parsed.set_iso_year(parsed.iso_year().unwrap_or(year_of_two_digits(last_two)))?;
    }
    let week = parsed.sunday_week_number().or(parsed.monday_week_number());
    if week.is_some() && parsed.weekday().is_some() {
        return day_of_week(&parsed);
    }
    match Date::try_from(parsed) {
        Err(TryFromParsed::InsufficientInformation) => {
            let month = parsed.month().unwrap_or(Month::January);
            Date::from_calendar_date(parsed.year()?, month, parsed.day().map_or(1, u8::from)).ok()
        }
        date => date.ok(),
    }
}

/// `Date::try_from` is a day late with `%U` in a year that starts on a Sunday.
fn day_of_week(parsed: &Parsed) -> Option<Date> {
    let year = parsed.year()?;
    (1..=366)
        .filter_map(|ordinal| Date::from_ordinal_date(year, ordinal).ok())
        .filter(|date| Some(date.weekday()) == parsed.weekday())
        .find(|date| {
            Some(date.sunday_based_week()) == parsed.sunday_week_number()
                || Some(date.monday_based_week()) == parsed.monday_week_number()
        })
}

fn year_of_two_digits(last_two: u8) -> i32 {
    i32::from(last_two) + if last_two < 70 { 2000 } else { 1900 }
}

fn time_of_day(parsed: &Parsed) -> Option<Time> {
    let half = if parsed.hour_12_is_pm() == Some(true) {
        12
    } else {
        0
    };
    let hour_of_half = parsed.hour_12().map_or(0, |hour| hour.get() % 12);
    let hour = parsed.hour_24().unwrap_or(half + hour_of_half);
    Time::from_hms(
        hour,
        parsed.minute().unwrap_or(0),
        parsed.second().unwrap_or(0),
    )
    .ok()
}
