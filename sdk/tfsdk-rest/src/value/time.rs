//! Parses the durations and points in time that responses have.

use super::member;
use std::time::{Duration, SystemTime};
use tfsdk::Value;
use tfsdk::custom::TextKind;
use tfsdk_conventions::id;

pub(crate) fn seconds(text: &str) -> Option<Duration> {
    let seconds = text.trim().parse::<f64>().ok()?;
    Duration::try_from_secs_f64(seconds).ok()
}

/// Parses a Unix time in seconds or milliseconds, an RFC 3339 timestamp or an HTTP date.
pub(crate) fn moment(text: &str) -> Option<SystemTime> {
    let text = text.trim();
    if let Some(since) = seconds(text) {
        // As seconds, this would be past the year 5138, so it is milliseconds.
        let since = match since.as_secs() {
            100_000_000_000.. => since / 1000,
            _ => since,
        };
        return SystemTime::UNIX_EPOCH.checked_add(since);
    }
    if let Some(seconds) = rfc3339_seconds(text) {
        let since = seconds.checked_sub(rfc3339_seconds("1970-01-01T00:00:00Z")?)?;
        let since = Duration::from_secs(u64::try_from(since).ok()?);
        return SystemTime::UNIX_EPOCH.checked_add(since);
    }
    httpdate::parse_http_date(text).ok()
}

/// Like [`moment`], and also accepts a time without seconds or a zone, which is taken for UTC.
pub(crate) fn loose_moment(text: &str) -> Option<SystemTime> {
    let dated = text.trim().replacen(' ', "T", 1);
    let mut completed = ["", "Z", ":00Z"].iter().map(|end| [&dated, *end].concat());
    moment(text).or_else(|| completed.find_map(|text| moment(&text)))
}

const DAY: Duration = Duration::from_secs(86_400);

/// The creation time that an object reports.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CreationTime {
    pub time: SystemTime,
    has_zone: bool,
}

impl CreationTime {
    /// Ignores times around zero, which mean "none".
    pub(crate) fn parse(text: &str) -> Option<Self> {
        const EARLIEST: Duration = Duration::from_secs(20 * 365 * 86_400);
        let (time, has_zone) = (loose_moment(text)?, moment(text).is_some());
        (time > SystemTime::UNIX_EPOCH + EARLIEST).then_some(Self { time, has_zone })
    }

    /// Whether it is earlier than `other` by more than `margin`, in whichever time zone it is.
    pub(crate) fn is_before(self, other: SystemTime, margin: Duration) -> bool {
        let zones = Duration::from_secs(if self.has_zone { 0 } else { 15 * 3600 });
        let since = self.time.duration_since(SystemTime::UNIX_EPOCH);
        let seconds = since.unwrap_or_default().as_secs();
        let is_date = seconds.is_multiple_of(DAY.as_secs());
        let uncertainty = zones + if is_date { DAY } else { Duration::ZERO };
        let age = other.duration_since(self.time);
        age.is_ok_and(|age| age > margin + uncertainty)
    }

    /// Whether it could be `other`, within `margin`, written in the local time of some zone.
    pub(crate) fn is_local(self, other: SystemTime, margin: Duration) -> bool {
        // In minutes: whole hours, and the zones between them.
        let between = [150, 210, 270, 330, 345, 390, 570, 630];
        let mut offsets = (1..=14).map(|hours| hours * 60).chain(between);
        let age = other.duration_since(self.time).unwrap_or_default();
        offsets.any(|minutes| age.abs_diff(Duration::from_secs(minutes * 60)) <= margin)
    }

    /// Whether no wrong clock or time zone explains its age.
    pub(crate) fn is_old(self) -> bool {
        self.is_before(SystemTime::now(), DAY)
    }
}

/// A cheap prefilter for `created_at`, `creationTime` and the like, in a name or a whole body.
pub(crate) fn may_name_creation(text: &str) -> bool {
    text.contains("reat")
}

/// The creation time in the object or its metadata.
pub(crate) fn creation_time(object: &Value) -> Option<CreationTime> {
    let objects = [object, member(object, "metadata"), member(object, "meta")];
    let members = objects.into_iter().filter_map(Value::as_object).flatten();
    let mut named =
        members.filter(|(name, _)| may_name_creation(name) && id::is_creation_time(name));
    named.find_map(|(_, value)| match value.undynamic() {
        Value::Number(number) => CreationTime::parse(&number.to_string()),
        other => CreationTime::parse(other.as_str()?),
    })
}

/// The seconds of an RFC 3339 text, since the year 0.
fn rfc3339_seconds(text: &str) -> Option<i64> {
    let canonical = TextKind::Timestamp.canonical(text)?;
    let (minutes, seconds) = canonical.split_once(':')?;
    let (seconds, _) = seconds.split_once('.')?;
    let minutes: i64 = minutes.parse().ok()?;
    minutes.checked_mul(60)?.checked_add(seconds.parse().ok()?)
}
