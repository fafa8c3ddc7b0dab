//! Decides when a session ends: by what its login has returned, or by a later response. Pure.

use super::cookies::Jar;
use super::output;
use crate::declaration::{Gone, LoginOutput};
use crate::value::time;
use crate::wire::response::{Response, rate_limit, says_gone};
use std::time::Duration;

/// The properties that have the expiry if the login names none.
const EXPIRY: [&str; 4] = ["expires_in", "expiresIn", "expires_at", "expiresAt"];

/// A larger number of seconds is a Unix time.
const LONGEST_LIFETIME: Duration = Duration::from_secs(1_000_000_000);

/// Whether `response` may reject a token as expired: it is a 401, or one of the `stated` ones.
pub(in crate::client::authentication) fn is_expired(stated: &[Gone], response: &Response) -> bool {
    let is_stated = !stated.is_empty() && says_gone(stated, response);
    (response.status == 401 || is_stated) && !response.is_rate_limited()
}

/// The lifetime that `response` has at the `stated` location, or else in a usual property beside one of its `sent` outputs
/// or at its top.
pub(super) fn lifetime(
    stated: &str,
    sent: &[&LoginOutput],
    response: &Response,
) -> Option<Duration> {
    let at = |location: &str| {
        let expiry = output::at(location, response, &Jar::default()).ok()?;
        remaining(&expiry, response)
    };
    if !stated.is_empty() {
        return at(stated);
    }
    let holders = sent.iter().flat_map(|output| {
        let (holder, _) = output.from.rsplit_once('/').unwrap_or_default();
        [holder, ""]
    });
    let mut usual = holders.flat_map(|holder| EXPIRY.map(|name| format!("{holder}/{name}")));
    usual.find_map(|location| at(&location))
}

/// The time until `expiry`, which is a number of seconds or a point in time. `None` if that has passed, because a clock or a
/// time zone is then wrong.
fn remaining(expiry: &str, response: &Response) -> Option<Duration> {
    let left = match time::seconds(expiry) {
        Some(seconds) if seconds < LONGEST_LIFETIME => seconds,
        _ => {
            // The `Date` header is rounded down.
            let now = rate_limit::server_time(&response.headers) + Duration::from_secs(1);
            time::loose_moment(expiry)?.duration_since(now).ok()?
        }
    };
    (!left.is_zero()).then_some(left)
}
