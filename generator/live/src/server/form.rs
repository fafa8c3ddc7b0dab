//! Parses `name=value` pairs in form bodies, queries and other text, where the live test looks for ids and secrets.

use super::exchange::decoded;
use serde_json::Value as Json;

/// The decoded names and the verbatim values of `name=value` pairs and of multipart fields.
pub fn pairs(text: &str) -> Vec<(String, &str)> {
    let is_name = |c: char| c.is_ascii_alphanumeric() || "_-.%[]".contains(c);
    let ends_value = |c: char| c.is_whitespace() || "&\"\\".contains(c);
    let assignments = text.match_indices('=').filter_map(|(at, _)| {
        let name = text[..at].rsplit(|c| !is_name(c)).next()?;
        let value = text[at + 1..].split(ends_value).next()?;
        Some((decoded(name), value))
    });
    let parts = text.split("form-data; name=\"").skip(1).filter_map(|part| {
        let (name, rest) = part.split_once('"')?;
        let value = rest.split_once("\r\n\r\n")?.1.split("\r\n--").next()?;
        Some((name.to_owned(), value))
    });
    let all = assignments.chain(parts);
    all.filter(|(name, value)| !name.is_empty() && !value.is_empty())
        .collect()
}

/// The query parameters of a URL, still encoded.
pub fn query_of(link: &str) -> Option<Vec<(String, String)>> {
    let pairs = link
        .split_once('?')?
        .1
        .split('&')
        .filter_map(|pair| pair.split_once('='));
    Some(
        pairs
            .map(|(name, value)| (name.to_owned(), value.to_owned()))
            .collect(),
    )
}

pub fn value(verbatim: &str) -> String {
    decoded(&verbatim.replace('+', " "))
}

/// A request's body as JSON, also if it is a form. A field that is repeated is a list.
pub fn fields(body: &[u8]) -> Json {
    let parsed = super::exchange::parse(body);
    let pairs = parsed.as_str().map(pairs).unwrap_or_default();
    if pairs.is_empty() {
        return parsed;
    }
    let all = |name: &String| {
        let own = pairs.iter().filter(|(own, _)| own == name);
        match &own.map(|(_, one)| value(one)).collect::<Vec<_>>()[..] {
            [only] => Json::from(only.as_str()),
            several => several.into(),
        }
    };
    pairs
        .iter()
        .map(|(name, _)| (name.clone(), all(name)))
        .collect()
}
