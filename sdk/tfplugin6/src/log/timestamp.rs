//! Formats log timestamps as Terraform requires: RFC 3339 with exactly six fractional digits.

use std::time::{SystemTime, UNIX_EPOCH};
use time::{Duration, UtcDateTime};

pub(super) fn text(time: SystemTime) -> String {
    let elapsed = time.duration_since(UNIX_EPOCH).unwrap_or_default();
    let time = UtcDateTime::UNIX_EPOCH.saturating_add(elapsed.try_into().unwrap_or(Duration::MAX));
    let (date, (hours, minutes, seconds, micros)) = (time.date(), time.as_hms_micro());
    format!("{date}T{hours:02}:{minutes:02}:{seconds:02}.{micros:06}Z")
}
