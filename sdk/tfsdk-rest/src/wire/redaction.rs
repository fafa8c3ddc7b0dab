//! Masks the secrets in a request or a response, for the log.
//!
//! A response may hold a secret that the provider has not seen, such as a new key. So properties are also masked by
//! name, and a body that is not JSON is not shown.

use crate::declaration::{Attribute, Kind};
use crate::value::pointer;
use crate::value::secrets::{Ending, MASK, Secrets};
use http::header::{HeaderName, HeaderValue};
use std::collections::BTreeSet;
use tfsdk::value::json::Json;
use tfsdk_conventions::secret;

/// Terraform splits longer lines of its plugins' logs and takes the parts for plain text.
const LIMIT: usize = 16 << 10;

/// A body as text.
pub(crate) fn body(bytes: &[u8], secrets: &Secrets) -> String {
    if bytes.is_empty() {
        return String::new();
    }
    let Ok(mut json) = Json::parse_bytes(bytes) else {
        return format!("({} bytes that are not JSON)", bytes.len());
    };
    // A raw body has no property names to mask it by.
    let is_raw = |all: &&[Attribute]| matches!(all, [only] if only.whole && only.sensitive);
    if secrets.attributes().iter().any(is_raw) {
        return MASK.to_owned();
    }
    mask_by_name(&mut json, secrets);
    let text = secrets.mask_start(&json.to_string(), Ending::Whole, 5 * LIMIT);
    match text.char_indices().nth(LIMIT) {
        Some((end, _)) => format!("{}… ({} bytes)", &text[..end], bytes.len()),
        None => text,
    }
}

/// Masks the members that are named like a secret or a sensitive attribute.
pub(super) fn mask_by_name(json: &mut Json, secrets: &Secrets) {
    let mut names = BTreeSet::new();
    for attributes in secrets.attributes() {
        collect_secret_names(attributes, &mut names);
    }
    mask(json, &names);
}

/// `name=value` pairs as one text.
pub(crate) fn headers<'a>(
    headers: impl Iterator<Item = (&'a HeaderName, &'a HeaderValue)>,
    secrets: &Secrets,
) -> String {
    let shown = headers.map(|(name, value)| {
        let text = value.to_str().ok().filter(|_| !value.is_sensitive());
        pair(name.as_str(), text.unwrap_or(MASK), secrets)
    });
    shown.collect::<Vec<_>>().join(" ")
}

/// `name=value` pairs as one text.
pub(crate) fn query<'a>(
    pairs: impl Iterator<Item = &'a (String, String)>,
    secrets: &Secrets,
) -> String {
    let shown = pairs.map(|(name, value)| pair(name, value, secrets));
    shown.collect::<Vec<_>>().join(" ")
}

fn pair(name: &str, value: &str, secrets: &Secrets) -> String {
    let value = match secret::is_masked(name) {
        true => MASK.to_owned(),
        false => secrets.mask(value),
    };
    format!("{name}={value}")
}

/// Collects the API's names of all sensitive attributes and likely secrets, at any depth.
fn collect_secret_names(attributes: &[Attribute], names: &mut BTreeSet<String>) {
    for attribute in attributes {
        let is_likely = !matches!(attribute.kind, Kind::Boolean | Kind::Integer | Kind::Number)
            && secret::is_masked_attribute(attribute.name, attribute.doc);
        if attribute.sensitive || attribute.write_only || is_likely {
            for place in [pointer::of_attribute, pointer::in_request] {
                let pointer = place(attribute);
                let last = pointer.rsplit('/').next().unwrap_or_default();
                names.insert(pointer::unescape(last));
            }
        }
        collect_secret_names(attribute.kind.members(), names);
    }
}

fn mask(json: &mut Json, names: &BTreeSet<String>) {
    match json {
        Json::Array(elements) => elements.iter_mut().for_each(|json| mask(json, names)),
        Json::Object(members) => {
            for (name, member) in members {
                if member.is_null() {
                    continue;
                }
                if names.contains(name) || secret::is_masked(name) {
                    *member = Json::from(MASK);
                } else {
                    mask(member, names);
                }
            }
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::{list, object_of, string};

    static INNER: &[Attribute] = &[string("pin").wire("PIN").sensitive()];
    static INNER_KIND: Kind = object_of(INNER);
    static ATTRIBUTES: &[Attribute] = &[
        string("name"),
        string("code").wire("/door/code~1x").sensitive(),
        list("people", &INNER_KIND),
    ];

    fn secrets() -> Secrets {
        let mut secrets = Secrets::of(ATTRIBUTES);
        secrets.add("hunter22");
        secrets
    }

    #[test]
    fn members_are_masked_by_value_and_by_name() {
        let text = r#"{"name":"said hunter22","door":{"code/x":"1","a":"b"},"people":[{"PIN":7}],
            "accessToken":"t","api-key":["k"],"password":null}"#;
        assert_eq!(
            body(text.as_bytes(), &secrets()),
            r#"{"name":"said (sensitive)","door":{"code/x":"(sensitive)","a":"b"},"people":[{"PIN":"(sensitive)"}],"accessToken":"(sensitive)","api-key":"(sensitive)","password":null}"#
        );
    }

    #[test]
    fn a_secret_with_a_quote_is_masked_in_a_quoted_request() {
        let mut secrets = secrets();
        secrets.add("open\"sesame");
        assert_eq!(
            body(br#"{"message":"bad {\"a\":\"open\\\"sesame\"}"}"#, &secrets),
            r#"{"message":"bad {\"a\":\"(sensitive)\"}"}"#
        );
    }

    #[test]
    fn what_cannot_be_taken_apart_is_not_shown() {
        assert_eq!(body(b"", &secrets()), "");
        assert_eq!(
            body(br#"{"token":"new"#, &secrets()),
            "(13 bytes that are not JSON)"
        );
    }

    #[test]
    fn long_bodies_are_cut() {
        let long = format!("\"{}\"", "é".repeat(20_000));
        let shown = body(long.as_bytes(), &secrets());
        assert!(shown.ends_with("é… (40002 bytes)"), "{}", shown.len());
    }

    #[test]
    fn headers_and_queries_keep_their_names() {
        let mut hidden = HeaderValue::from_static("a");
        hidden.set_sensitive(true);
        let map = [
            (
                HeaderName::from_static("x-auth-token"),
                "b".parse().unwrap(),
            ),
            (
                HeaderName::from_static("x-plain"),
                "hunter22".parse().unwrap(),
            ),
            (HeaderName::from_static("x-note"), hidden),
            (HeaderName::from_static("accept"), "text".parse().unwrap()),
        ];
        let pairs = map.iter().map(|(name, value)| (name, value));
        assert_eq!(
            headers(pairs, &secrets()),
            "x-auth-token=(sensitive) x-plain=(sensitive) x-note=(sensitive) accept=text"
        );
        let pairs = [
            ("api_key".to_owned(), "k".to_owned()),
            ("q".to_owned(), "tea".to_owned()),
        ];
        assert_eq!(query(pairs.iter(), &secrets()), "api_key=(sensitive) q=tea");
    }
}
