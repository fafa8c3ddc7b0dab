//! Recognises a string that a server has returned in another spelling, without knowing its format.

use super::equality::json_text;
use super::secrets::mask;
use super::{format, time};
use crate::declaration::{Equality, Form};
use percent_encoding::percent_decode_str;
use std::time::UNIX_EPOCH;
use tfsdk::{Number, Value};

/// Formats whose values have several spellings that share no words.
const FORMATS: [Form; 7] = [
    Form::Date,
    Form::Duration,
    Form::Uuid,
    Form::Cidr,
    Form::MacAddress,
    Form::Url,
    Form::Quantity,
];

/// Whether `stored` is recognisably the value `sent`. A truncated or an unrelated value is not.
pub(crate) fn is_respelling(sent: &str, stored: &str) -> bool {
    if let (Ok(sent), Ok(stored)) = (Number::parse(sent.trim()), Number::parse(stored.trim())) {
        return sent == stored;
    }
    let [plain_sent, plain_stored] = [sent, stored].map(plain);
    has_same_words(&plain_sent, &plain_stored)
        || has_same_items(&plain_sent, &plain_stored)
        || is_qualified(&plain_sent, &plain_stored)
        || has_same_meaning(sent.trim(), stored.trim())
        || mask::covers(stored, sent)
}

/// In lower case, without the escapes of URLs and HTML.
fn plain(text: &str) -> String {
    const ENTITIES: [(&str, &str); 5] = [
        ("&lt;", "<"),
        ("&gt;", ">"),
        ("&quot;", "\""),
        ("&#39;", "'"),
        ("&amp;", "&"),
    ];
    let text = percent_decode_str(text.trim()).decode_utf8_lossy();
    let unescape = |text: String, (entity, sign): &(&str, &str)| text.replace(entity, sign);
    ENTITIES.iter().fold(text.to_lowercase(), unescape)
}

fn is_separator(sign: char) -> bool {
    sign.is_whitespace() || "-_.,:;/()[]{}\"'".contains(sign)
}

/// Other signs, such as `*` and `+`, belong to the value.
fn words(text: &str) -> Vec<&str> {
    let all = text.split(is_separator);
    all.filter(|word| !word.is_empty()).collect()
}

/// `My Shop`, `my-shop` and `myshop`, but not `1.10.0` and `11.0.0`.
fn has_same_words(sent: &str, stored: &str) -> bool {
    let (left, right) = (words(sent), words(stored));
    let is_joined = left.len() == 1 || right.len() == 1;
    let unspaced = |text: &str| text.replace(char::is_whitespace, "");
    !left.is_empty() && (left == right || is_joined && left.concat() == right.concat())
        || unspaced(sent) == unspaced(stored)
}

/// A sorted enumeration, or a document with sorted lines.
fn has_same_items(sent: &str, stored: &str) -> bool {
    ['\n', ',', ' '].into_iter().any(|separator| {
        let [sent, stored] = [sent, stored].map(|text| {
            let mut items: Vec<_> = text.split(separator).map(words).collect();
            items.retain(|item| !item.is_empty());
            items.sort_unstable();
            items
        });
        sent.len() > 1 && sent == stored
    })
}

/// `main` and `refs/heads/main`, or `www` and `www.example.com`. A server may also drop a prefix; a dropped suffix
/// cannot be distinguished from truncation.
fn is_qualified(sent: &str, stored: &str) -> bool {
    let is_boundary = |sign: Option<char>| sign.is_none_or(|sign| "-_.:/@#?()[]<>".contains(sign));
    let mut places = stored.match_indices(sent).map(|(at, _)| at);
    let gains = !words(sent).is_empty()
        && places.any(|at| {
            is_boundary(stored[..at].trim_end().chars().next_back())
                && is_boundary(stored[at + sent.len()..].trim_start().chars().next())
        });
    let prefix = sent.strip_suffix(stored).filter(|_| !stored.is_empty());
    let loses =
        prefix.is_some_and(|prefix| prefix.ends_with(['/', ':']) || matches!(prefix, "#" | "@"));
    // A wildcard or the length of a network widens a value.
    let is_network = |text| format::canonical(Form::Cidr, &Value::string(text)).is_some();
    let widens = sent.matches('*').count() != stored.matches('*').count()
        || is_network(sent) && is_network(stored);
    (gains || loses) && !widens
}

/// The same time, quantity, address or JSON document.
fn has_same_meaning(sent: &str, stored: &str) -> bool {
    let agree = |meaning: &dyn Fn(&str) -> Option<Value>| {
        meaning(sent).is_some_and(|one| meaning(stored) == Some(one))
    };
    let in_format = |form, text: &str| format::canonical(form, &Value::string(usual(form, text)));
    FORMATS
        .iter()
        .any(|form| agree(&|text| in_format(*form, text)))
        || agree(&|text| {
            json_text::within(text).map(|one| json_text::canonical(one, Equality::Json))
        })
        || agree(&|text| {
            let since = time::loose_moment(text)?.duration_since(UNIX_EPOCH).ok()?;
            Some(Value::string(since.as_secs().to_string()))
        })
        || sent.trim_end_matches('=') == stored.trim_end_matches('=')
}

/// Rewrites the units that the parser of a format lacks: seconds without a unit, days, weeks and bytes.
fn usual(form: Form, text: &str) -> String {
    let digits = text.trim_end_matches(['d', 'w']);
    match form {
        Form::Duration if text.parse::<u32>().is_ok() => format!("{text}s"),
        Form::Duration if digits.parse::<u32>().is_ok() => format!("P{}", text.to_uppercase()),
        Form::Quantity => text.trim_end_matches('B').replace(' ', ""),
        _ => text.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::is_respelling;
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    #[test]
    fn other_spellings_are_recognised() {
        for (sent, stored) in [
            (" Two  Words ", "two words"),
            ("My Shop", "my-shop"),
            ("+1 (555) 010-9999", "+15550109999"),
            ("a=1, b=2", "a=1,b=2"),
            ("1.50", "1.5"),
            ("write read", "read write"),
            ("b: 1\na: 'x'", "a: x\nb: 1\n"),
            ("a & b", "a &amp; b"),
            ("/a b", "/a%20b"),
            ("main", "refs/heads/main"),
            ("refs/heads/main", "main"),
            ("www", "www.example.com."),
            ("nginx", "docker.io/library/nginx:latest"),
            ("ann@example.com", "Ann <ann@example.com>"),
            ("#FFAA00", "ffaa00"),
            ("10.0.0.1", "10.0.0.1/32"),
            ("10:00", "10:00:00"),
            ("90m", "1h30m0s"),
            ("1d", "86400"),
            ("1GiB", "1024Mi"),
            ("10.0.0.1/32", "10.0.0.1"),
            ("2001:db8:0:0:0:0:0:1", "2001:db8::1"),
            ("https://example.com:443", "https://example.com/"),
            ("2030-01-01T01:00:00+01:00", "2030-01-01T00:00:00.000Z"),
            ("2030-01-01 10:00", "2030-01-01T10:00:00Z"),
            ("2030-01-01T00:00:00Z", "1893456000"),
            ("2030-01-01", "2030-01-01T00:00:00Z"),
            (r#"{"b": 1.0, "a": [2]}"#, r#"{"a":[2],"b":1}"#),
            ("https://ann:pw@example.com", "https://ann:***@example.com"),
        ] {
            assert!(is_respelling(sent, stored), "{sent} as {stored}");
        }
    }

    #[test]
    fn fallbacks_and_truncations_are_not() {
        for (sent, stored) in [
            ("Eruope/Rome", "UTC"),
            ("Eruope/Rome", "Europe/Oslo"),
            ("eu-west-9", "eu-west-1"),
            ("a long description", "a long"),
            ("a-long-name", "a-long"),
            ("abcdefgh", "abcde..."),
            ("read", "readonly"),
            ("read", "read,write"),
            ("public", "not public"),
            ("*.example.com", "example.com"),
            ("/tmp", "/tmp/*"),
            ("*/5 * * * *", "5 * * * *"),
            ("0.0.0.0", "0.0.0.0/0"),
            ("C++", "C"),
            ("-5", "5"),
            ("1.5", "15"),
            ("1", "1.5"),
            ("1.10.0", "11.0.0"),
            ("10.0.1.2", "10.0.2.1"),
            ("48h", "24h"),
            ("2030-01-01T10:00:00Z", "2030-01-01"),
            ("latest", "1.2.3"),
            ("-", "_"),
            ("x", ""),
            ("", "x"),
        ] {
            assert!(!is_respelling(sent, stored), "{sent} as {stored}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(26), ..ProptestConfig::default() })]

        #[test]
        fn a_value_that_lost_its_last_letter_is_another(start in "[a-z /.-]{0,12}", odd: String, other: String) {
            let sent = format!("x{start}q");
            prop_assert!(!is_respelling(&sent, &sent[..sent.len() - 1]));
            prop_assert!(is_respelling(&odd, &odd));
            is_respelling(&odd, &other);
        }
    }
}
