//! Reads the lifetime of a JSON Web Token (RFC 7519). The token is not verified: its claims only decide when to renew it.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use tfsdk::value::json::Json;

/// The remaining lifetime of `token`. `None` if it is no JWT, has no `exp`, or seems expired because a clock is wrong;
/// it is then renewed when the API rejects it.
pub(super) fn lifetime(token: &str, now: SystemTime) -> Option<Duration> {
    let mut parts = token.split('.');
    let (_, claims, _) = (parts.next()?, parts.next()?, parts.next()?);
    if parts.next().is_some() {
        return None;
    }
    let claims = URL_SAFE_NO_PAD.decode(claims.trim_end_matches('=')).ok()?;
    let claims = Json::parse_bytes(&claims).ok()?;
    let end = claims.get("exp")?.as_number()?.to_f64();
    let now = now.duration_since(UNIX_EPOCH).ok()?;
    let left = Duration::try_from_secs_f64(end.floor()).ok()?;
    left.checked_sub(now).filter(|left| !left.is_zero())
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn token(claims: &str) -> String {
        format!("e30.{}.c2ln", URL_SAFE_NO_PAD.encode(claims))
    }

    fn seconds(seconds: u64) -> Duration {
        Duration::from_secs(seconds)
    }

    #[test]
    fn an_end_is_read() {
        let now = UNIX_EPOCH + seconds(1_000);
        let lifetime = |claims: &str| super::lifetime(&token(claims), now);
        assert_eq!(lifetime(r#"{"exp":1600,"iat":900}"#), Some(seconds(600)));
        assert_eq!(lifetime(r#"{"exp":1600.9}"#), Some(seconds(600)));
        for none in [
            r#"{"exp":1000}"#,
            r#"{"exp":10}"#,
            r#"{"exp":"1600"}"#,
            r#"{"exp":-5}"#,
            r#"{"exp":1e400}"#,
            "{}",
            "[]",
            "no JSON",
        ] {
            assert_eq!(lifetime(none), None, "{none}");
        }
        for other in ["", "opaque", "a.b", "a.b.c.d.e", "..", "e30.%%.x"] {
            assert_eq!(super::lifetime(other, now), None, "{other}");
        }
    }

    proptest! {
        #[test]
        fn no_token_does_harm(text in ".{0,60}", claims in ".{0,60}", end in any::<f64>()) {
            let now = SystemTime::now();
            let _ = lifetime(&text, now);
            let _ = lifetime(&token(&claims), now);
            let _ = lifetime(&token(&format!(r#"{{"exp":{end}}}"#)), now);
        }
    }
}
