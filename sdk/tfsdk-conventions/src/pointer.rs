//! The escapes of JSON Pointers (RFC 6901).

use std::borrow::Cow;

/// A key as a segment of a pointer: `a/b` → `a~1b`.
pub fn escape(key: &str) -> Cow<'_, str> {
    match key.bytes().any(|byte| matches!(byte, b'~' | b'/')) {
        true => key.replace('~', "~0").replace('/', "~1").into(),
        false => key.into(),
    }
}

/// The key that a segment names: `a~1b` → `a/b`.
pub fn unescape(segment: &str) -> Cow<'_, str> {
    if !segment.bytes().any(|byte| byte == b'~') {
        return Cow::Borrowed(segment);
    }
    let (mut key, mut start) = (String::with_capacity(segment.len()), 0);
    for (at, pair) in segment.as_bytes().windows(2).enumerate() {
        if let [b'~', digit @ (b'0' | b'1')] = pair {
            key.push_str(&segment[start..at]);
            key.push(if *digit == b'0' { '~' } else { '/' });
            start = at + 2;
        }
    }
    Cow::Owned(key + &segment[start..])
}
