//! Parses the durations and points in time that responses have.

use std::time::{Duration, SystemTime};
use tfsdk::custom::TextKind;

pub(crate) fn seconds(text: &str) -> Option<Duration> {
    let seconds = text.trim().parse::<f64>().ok()?;
    Duration::try_from_secs_f64(seconds).ok()
}

/// A point in time in one of the forms that APIs use.
pub(crate) fn moment(text: &str) -> Option<SystemTime> {
    let text = text.trim();
    if let Some(since) = seconds(text) {
        // As many seconds would be in the year 5138: these are milliseconds.
        let since = match since.as_secs() {
            100_000_000_000.. => since / 1000,
            _ => since,
        };
        return SystemTime::UNIX_EPOCH.checked_add(since);
    }
    if let Some(seconds) = written(text) {
        let since = seconds.checked_sub(written("1970-01-01T00:00:00Z")?)?;
        let since = Duration::from_secs(u64::try_from(since).ok()?);
        return SystemTime::UNIX_EPOCH.checked_add(since);
    }
    httpdate::parse_http_date(text).ok()
}

/// The seconds of an RFC 3339 text, since the year 0.
fn written(text: &str) -> Option<i64> {
    let canonical = TextKind::Timestamp.canonical(text)?;
    let (minutes, seconds) = canonical.split_once(':')?;
    let (seconds, _) = seconds.split_once('.')?;
    let minutes: i64 = minutes.parse().ok()?;
    minutes
        .checked_mul(60)?
        .checked_add(seconds.parse::<i64>().ok()?)
}
