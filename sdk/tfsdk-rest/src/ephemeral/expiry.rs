//! Computes when an ephemeral resource expires, and when to renew it. No IO.

use crate::declaration::Expires;
use crate::value::look_up;
use crate::value::time::{moment, seconds};
use crate::wire::request::argument;
use std::time::{Duration, SystemTime};
use tfsdk::Value;

/// The longest time by which a renewal precedes the expiry.
const MARGIN: Duration = Duration::from_secs(5 * 60);

/// Renews with a quarter of the lifetime left, at most five minutes early. `None` if the expiry is unknown or past.
pub(super) fn renew_at(expires: Expires, answer: &Value, now: SystemTime) -> Option<SystemTime> {
    let left = end(expires, answer, now)?.duration_since(now).ok()?;
    now.checked_add(left - (left / 4).min(MARGIN))
        .filter(|_| !left.is_zero())
}

/// The expiry time in the returned object `answer`.
pub(super) fn end(expires: Expires, answer: &Value, now: SystemTime) -> Option<SystemTime> {
    let text = |name| look_up(answer, name).and_then(argument);
    match expires {
        Expires::In(name) => now.checked_add(seconds(&text(name)?)?),
        Expires::At(name) => moment(&text(name)?),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn now() -> SystemTime {
        SystemTime::UNIX_EPOCH + Duration::from_secs(784_111_770)
    }

    fn left(expires: Expires, value: Value) -> Option<u64> {
        let answer = Value::object([("end", value)]);
        let at = renew_at(expires, &answer, now())?;
        at.duration_since(now()).ok().map(|left| left.as_secs())
    }

    #[test]
    fn ends_are_read_in_all_forms() {
        let at = |text: &str| left(Expires::At("end"), Value::string(text));
        // A hundred seconds from now.
        for text in [
            "1994-11-06T08:51:10Z",
            "1994-11-06T09:51:10.5+01:00",
            "1994-11-06 08:51:10Z",
            "Sun, 06 Nov 1994 08:51:10 GMT",
            "784111870",
        ] {
            assert_eq!(at(text), Some(75), "{text}");
        }
        assert_eq!(at("784115370"), Some(3600 - 300));
        assert_eq!(at("784111770000"), None, "now, in milliseconds");
        for text in ["1994-11-06T08:00:00Z", "784111770", "soon", "", "-5"] {
            assert_eq!(at(text), None, "{text}");
        }
        let number = |text: &str| Value::from(text.parse::<i64>().unwrap());
        assert_eq!(left(Expires::At("end"), number("784111870")), Some(75));
        assert_eq!(left(Expires::In("end"), number("100")), Some(75));
        assert_eq!(left(Expires::In("end"), number("86400")), Some(86_100));
        assert_eq!(left(Expires::In("end"), number("0")), None);
        assert_eq!(left(Expires::In("end"), number("-1")), None);
        assert_eq!(left(Expires::In("end"), Value::Null), None);
    }

    proptest! {
        #[test]
        fn any_text_is_survived(text in ".*") {
            let value = Value::string(text);
            left(Expires::At("end"), value.clone());
            left(Expires::In("end"), value);
        }

        #[test]
        fn renewal_comes_before_the_end(seconds in 4_u64..10_000_000) {
            let at = left(Expires::In("end"), Value::string(seconds.to_string())).unwrap();
            prop_assert!(at > 0 && at < seconds);
        }
    }
}
