//! Parses `provider.tls` and `provider.http` in the mapping: TLS arguments, retries, timeout and rate limit.

use crate::mapping::read::Reader;
use crate::mapping::{ConnectionMapping, keys};
use crate::source::{Position, Tree};

const RATE: &str = "a rate such as `10/s`, `300/m` or `5000/h`, of at most 100000 requests";
const WORDS: &str = "one of `ca_certificate`, `client_certificate`, `insecure`";

impl Reader<'_> {
    /// `tls: [ca_certificate, insecure]`: the TLS arguments that the provider block offers.
    pub(crate) fn tls(&mut self, tree: &Tree, at: &Position, connection: &mut ConnectionMapping) {
        if !matches!(tree, Tree::Array(_)) {
            self.reject(
                at,
                tree,
                &format!("a list in which each element is {WORDS}"),
            );
        }
        for word in self.strings(tree, at, WORDS) {
            match word.value.as_str() {
                "ca_certificate" => connection.authority = true,
                "client_certificate" => connection.certificate = true,
                "insecure" => connection.insecure = true,
                text => self.reject(&word.position, &Tree::String(text.into()), WORDS),
            }
        }
    }

    /// `http: {retry: {codes: [429, 503], max: 5}, timeout: 30s, rate_limit: 10/s, concurrency: 4}`
    pub(crate) fn http(&mut self, tree: &Tree, at: &Position, connection: &mut ConnectionMapping) {
        use keys::HttpKey as Key;
        for (key, value, place) in self.members::<Key>(tree, at) {
            match key {
                Key::Timeout => {
                    connection.timeout = value.as_str().and_then(seconds);
                    if connection.timeout.is_none() {
                        self.reject(
                            &place,
                            value,
                            "a duration such as `30s` or `5m`, at most a day",
                        );
                    }
                }
                Key::RateLimit => {
                    connection.rate_limit = value.as_str().and_then(rate);
                    if connection.rate_limit.is_none() {
                        self.reject(&place, value, RATE);
                    }
                }
                Key::Concurrency => match value {
                    Tree::Number(digits) if matches!(digits.parse(), Ok(1..=1_000)) => {
                        connection.concurrency = digits.parse().ok();
                    }
                    _ => self.reject(&place, value, "an integer from 1 to 1000"),
                },
                Key::Retry => self.retry(value, &place, connection),
            }
        }
    }

    fn retry(&mut self, tree: &Tree, at: &Position, connection: &mut ConnectionMapping) {
        use keys::RetryKey as Key;
        for (key, value, place) in self.members::<Key>(tree, at) {
            match (key, value) {
                (Key::Max, Tree::Number(digits)) if matches!(digits.parse(), Ok(0..=20)) => {
                    connection.retries = digits.parse().ok();
                }
                (Key::Max, _) => self.reject(&place, value, "an integer from 0 to 20"),
                (Key::Codes, _) => {
                    for (element, at) in self.elements_of(value, &place, "a list of status codes") {
                        let code = match element {
                            Tree::Number(digits) => digits.parse::<u16>().ok(),
                            _ => None,
                        };
                        match code.filter(|code| (400..600).contains(code)) {
                            Some(code) => connection.retry_codes.push(code),
                            None => self.reject(&at, element, "an HTTP status from 400 to 599"),
                        }
                    }
                }
            }
        }
        connection.retry_codes.sort_unstable();
        connection.retry_codes.dedup();
    }
}

/// Parses `10/s`, `300/m` or `5000/h` into requests and seconds.
fn rate(text: &str) -> Option<(u32, u32)> {
    let (calls, unit) = text.split_once('/')?;
    let time = match unit.trim() {
        "s" => 1,
        "m" => 60,
        "h" => 3600,
        _ => return None,
    };
    let calls = calls.trim().parse().ok()?;
    (1..=100_000).contains(&calls).then_some((calls, time))
}

/// `30s`, `5m`, `1h`
fn seconds(text: &str) -> Option<u32> {
    let (digits, unit) = text.split_at_checked(text.len().checked_sub(1)?)?;
    let factor = match unit {
        "s" => 1,
        "m" => 60,
        "h" => 3600,
        _ => return None,
    };
    let seconds = digits.parse::<u32>().ok()?.checked_mul(factor)?;
    (1..=86_400).contains(&seconds).then_some(seconds)
}
