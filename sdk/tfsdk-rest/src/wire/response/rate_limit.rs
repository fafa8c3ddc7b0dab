//! Reads from the headers of a response how long the next request must wait.
//!
//! ```text
//! 429    X-RateLimit-Reset: 90                      90 seconds
//! 403    RateLimit: "hour";r=0;t=90, "day";r=8;t=9  90 seconds, for the quota that has nothing remaining
//! 403    X-RateLimit-Reset: 90                      none: nothing shows that the quota is exhausted
//! ```

use crate::value::time::moment;
use http::HeaderMap;
use std::time::{Duration, SystemTime};

/// A reset of at least this many seconds (31 years) is a Unix time, not a delay.
const EPOCH_THRESHOLD: f64 = 1e9;

/// One limit. A response may describe several, such as per minute and per day.
struct Quota {
    remaining: Option<f64>,
    reset: Duration,
}

/// The time until the quotas that caused this response have reset.
pub(crate) fn reset(status: u16, headers: &HeaderMap) -> Option<Duration> {
    if !matches!(status, 403 | 429) {
        return None;
    }
    let quotas = Vec::from_iter(separate_headers(headers).chain(combined_header(headers)));
    let exhausted =
        (quotas.iter()).filter(|quota| quota.remaining.is_some_and(|count| count < 1.0));
    if let Some(longest) = exhausted.map(|quota| quota.reset).max() {
        return Some(longest);
    }
    // The headers accompany every response, so a 403 needs a count that proves exhaustion.
    if status == 403 {
        return None;
    }
    // No quota is known to be exhausted, so the 429 is due to one without a count. The shortest wait is tried first.
    let uncounted = quotas.iter().filter(|quota| quota.remaining.is_none());
    uncounted.map(|quota| quota.reset).min()
}

/// The server's clock, which its absolute times refer to; the local one may be skewed.
pub(crate) fn server_time(headers: &HeaderMap) -> SystemTime {
    let date = text(headers, "date").and_then(|date| httpdate::parse_http_date(date).ok());
    date.unwrap_or_else(SystemTime::now)
}

/// The quotas that have a header for their reset, such as `X-RateLimit-Reset` or `X-RateLimit-Reset-Requests`. The
/// count is in the header with `remaining` in place of `reset`, and without a final `-After`.
fn separate_headers(headers: &HeaderMap) -> impl Iterator<Item = Quota> {
    let names = headers.keys().map(http::HeaderName::as_str);
    names
        .filter(|name| name.contains("reset") && name.replace('-', "").contains("ratelimit"))
        .filter_map(|name| {
            let counter = name
                .trim_end_matches("-after")
                .replace("reset", "remaining");
            Some(Quota {
                remaining: text(headers, &counter).and_then(|count| count.parse().ok()),
                reset: delay(text(headers, name)?, server_time(headers))?,
            })
        })
}

/// The IETF drafts' `RateLimit: "day";r=0;t=30` and `RateLimit: limit=5, remaining=0, reset=30`.
fn combined_header(headers: &HeaderMap) -> impl Iterator<Item = Quota> {
    let values = headers.get_all("ratelimit").into_iter();
    let values = values.filter_map(|value| value.to_str().ok());
    values.flat_map(policies).filter_map(|policy| {
        let parameter = |names: [&str; 2]| {
            let mut pairs = policy
                .split([',', ';'])
                .filter_map(|pair| pair.trim().split_once('='));
            pairs.find_map(|(name, value)| names.contains(&name).then_some(value))
        };
        Some(Quota {
            remaining: parameter(["r", "remaining"]).and_then(|count| count.parse().ok()),
            reset: delay(parameter(["t", "reset"])?, server_time(headers))?,
        })
    })
}

/// In the older draft, commas separate the parameters of one policy; in the newer one, they separate policies.
fn policies(header: &str) -> Vec<&str> {
    if header.contains("reset=") {
        return vec![header];
    }
    header.split(',').collect()
}

/// Parses seconds, a Go duration (`1m30s`) or a point in time.
fn delay(text: &str, now: SystemTime) -> Option<Duration> {
    if let Some(seconds) = text.parse().ok().filter(|number| *number < EPOCH_THRESHOLD) {
        return Duration::try_from_secs_f64(seconds).ok();
    }
    if let Ok(duration) = tfsdk::custom::Duration::parse(text) {
        let nanoseconds = u64::try_from(duration.nanoseconds()).ok()?;
        return Some(Duration::from_nanos(nanoseconds));
    }
    Some(moment(text)?.duration_since(now).unwrap_or_default())
}

fn text<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
    Some(headers.get(name)?.to_str().ok()?.trim())
}

/// The wait that a `Retry-After` header asks for: seconds or a date.
pub(crate) fn retry_after(text: &str, now: SystemTime) -> Option<Duration> {
    let text = text.trim();
    if text.starts_with(|c: char| c.is_ascii_digit()) {
        let seconds = text.parse::<f64>().ok()?;
        return Duration::try_from_secs_f64(seconds.min(u32::MAX.into())).ok();
    }
    let date = httpdate::parse_http_date(text).ok()?;
    Some(date.duration_since(now).unwrap_or(Duration::ZERO))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The server's clock reads 1,000,000,000.
    fn seconds(status: u16, lines: &str) -> Option<u64> {
        let lines = lines.lines().chain(["date: Sun, 09 Sep 2001 01:46:40 GMT"]);
        let pairs = lines.map(|line| line.split_once(": ").unwrap());
        let headers = pairs.map(|(name, value)| (name.parse().unwrap(), value.parse().unwrap()));
        reset(status, &headers.collect()).map(|delay| delay.as_secs())
    }

    #[test]
    fn every_convention_is_measured_on_the_servers_clock() {
        for lines in [
            "X-RateLimit-Reset: 1000000090",
            "X-Rate-Limit-Reset: 1000000090000",
            "RateLimit-Reset: 90",
            "X-RateLimit-Reset-After: 90.5\nX-RateLimit-Remaining: 0.0",
            "X-RateLimit-Reset: 2001-09-09T01:48:10Z",
            "RateLimit-ResetTime: Sun, 09 Sep 2001 01:48:10 GMT",
            "x-ratelimit-reset-requests: 1m30s\nx-ratelimit-reset-tokens: 2s\nx-ratelimit-remaining-tokens: 7",
            "RateLimit: limit=5, remaining=0, reset=90",
            r#"RateLimit: "second";r=0;t=1, "hour";r=0;t=90, "day";r=8;t=9000"#,
        ] {
            assert_eq!(seconds(429, lines), Some(90), "{lines}");
        }
    }

    #[test]
    fn only_an_exhausted_quota_is_waited_for() {
        assert_eq!(seconds(403, "RateLimit: a;r=0;t=9"), Some(9));
        assert_eq!(seconds(403, "RateLimit-Reset: 9"), None);
        assert_eq!(seconds(429, "RateLimit: a;r=3;t=9"), None);
        assert_eq!(seconds(200, "RateLimit: a;r=0;t=9"), None);
    }

    proptest::proptest! {
        #![proptest_config(proptest::test_runner::Config {
            rng_seed: proptest::test_runner::RngSeed::Fixed(1),
            ..Default::default()
        })]

        #[test]
        fn a_malformed_header_does_not_hide_a_valid_one(value in "-?[0-9]{0,25}(e[0-9]{1,3}|h|NaN|inf|[ -~]{0,9})") {
            let lines = format!("X-RateLimit-Reset: {value}\nRateLimit: a;r=0;t=9");
            proptest::prop_assert_eq!(seconds(429, &lines), Some(9));
        }
    }
}
