//! Headers that a user adds to each request.

use super::Given;
use crate::declaration::Source;
use crate::failure::Failure;
use crate::value::secrets::Secrets;
use crate::wire::request::TRANSPORT_HEADERS;
use http::HeaderMap;
use http::header::{HeaderName, HeaderValue};
use tfsdk::Value;

pub(super) fn read(
    source: Source,
    given: Given<'_>,
    secrets: &mut Secrets,
) -> Result<HeaderMap, Failure> {
    let (attribute, variable) = source;
    let mut pairs: Vec<(String, String)> = Vec::new();
    if let Value::Map(members) = given.value(attribute)? {
        let members = members.iter();
        pairs.extend(
            members.filter_map(|(name, value)| Some((name.clone(), value.as_str()?.to_owned()))),
        );
    } else {
        let text = (given.environment)(variable).unwrap_or_default();
        for line in text.lines().filter(|line| !line.trim().is_empty()) {
            let Some((name, value)) = line.split_once(':') else {
                return Err(Failure::new(format!(
                    "A line of the environment variable {variable} is not a header: write `Name: \
                     value`."
                )));
            };
            pairs.push((name.trim().to_owned(), value.trim().to_owned()));
        }
    }
    let mut headers = HeaderMap::new();
    for (name, value) in pairs {
        let wrong = |what: &str| {
            Failure::of_attribute(
                attribute,
                format!("The header {name:?} {what}. Correct it in `{attribute}`, or remove it."),
            )
        };
        let known: HeaderName = name.parse().map_err(|_| wrong("has an invalid name"))?;
        if TRANSPORT_HEADERS.contains(&known) {
            return Err(wrong("is managed by the HTTP client and cannot be set"));
        }
        let mut text = HeaderValue::from_bytes(value.as_bytes())
            .map_err(|_| wrong("has a value with invalid characters"))?;
        text.set_sensitive(true);
        secrets.add(&value);
        headers.insert(known, text);
    }
    Ok(headers)
}
