//! Makes up the values with which the live test changes an argument, by its [`Class`].

use super::probes::{Class, unsorted};
use super::validators::{choices, fits, has_form};
use super::values::{in_days, may_address};
use super::{Format, Sampler};
use crate::{body, marks};
use gen_model::model::{Attribute, Form, Kind, Literal, Validator};
use serde_json::{Value as Json, json};

/// The two samples of a map, as a key and the value's suffix. An update from one to the other must remove a key.
const KEYS: [(&str, &str); 2] = [("tfacc", "a"), ("tfaccb", "b")];

pub fn generated(sampler: &Sampler, path: &str, attribute: &Attribute, class: Class) -> Vec<Json> {
    let sample = || sampler.sample(path.rsplit('.').next().unwrap_or(path), attribute);
    let (marker, options) = (sampler.marker, choices(attribute).unwrap_or_default());
    let two_samples = || {
        ["a", "b"].into_iter().filter_map(|end| {
            let marker = &format!("{marker}{end}");
            Sampler { marker, ..*sampler }.sample(path.rsplit('.').next()?, attribute)
        })
    };
    match (class, &attribute.kind) {
        (Class::Text, _) => ["second", "outside"]
            .iter()
            .filter_map(|word| sampler.text(path, word))
            .collect(),
        (Class::Flag, _) => vec![true.into(), false.into()],
        (Class::Choice, Kind::Integer | Kind::Number) => {
            options.iter().filter_map(|one| one.parse().ok()).collect()
        }
        (Class::Formatted, _) => sample().into_iter().collect(),
        (Class::Choice, _) => options
            .iter()
            .filter(|one| !one.is_empty())
            .map(|one| json!(one))
            .collect(),
        (Class::Number, _) => {
            // Zero cannot be told from no value, and a negative minimum is often only that of the server's type.
            let one = Literal::Number("1".to_owned());
            let takes_one = attribute
                .validators
                .iter()
                .all(|check| check.refuses(&one).is_none());
            let first = sample().and_then(|first| match body::is_empty(&first) {
                true => takes_one.then(|| json!(1)),
                false if takes_one && attribute.example.is_none() && first.as_f64() < Some(0.0) => {
                    Some(json!(1))
                }
                false => Some(first),
            });
            let next = first
                .as_ref()
                .and_then(Json::as_i64)
                .map(|one| json!(one.saturating_add(1)));
            first.into_iter().chain(next).collect()
        }
        (Class::Time, _) if has_form(attribute, Form::Date) => {
            days(path).map(|days| in_days(days)[..10].into()).into()
        }
        (Class::Time, _) => days(path).map(|days| in_days(days).into()).into(),
        // The sampler keeps only an example that names nothing.
        (Class::Word, _) => two_samples()
            .filter(|value| {
                body::mentions(value, marker)
                    || is_example(attribute, value)
                    || is_own_address(value, marker, path)
                    || sampler.adjustments.formats.contains_key(path)
                    || has_strict_format(path, attribute)
            })
            .collect(),
        (Class::Labels | Class::Words, Kind::Map(_)) if attribute.validators.is_empty() => KEYS
            .map(|(key, end)| json!({key: format!("{marker}{end}")}))
            .into(),
        (_, Kind::Map(element)) if **element == Kind::Json && attribute.validators.is_empty() => {
            KEYS.map(|(key, end)| json!({key: format!("\"{marker}{end}\"")}))
                .into()
        }
        // In descending order, which shows a server that sorts.
        (Class::Labels | Class::Words, Kind::List(_) | Kind::Set(_)) if options.len() > 1 => {
            vec![json!([options[1], options[0]]), json!([options[0]])]
        }
        (Class::Labels | Class::Words, Kind::List(_) | Kind::Set(_))
            if attribute.validators.is_empty()
                && attribute.example.is_none()
                && !Format::of(path, attribute).is_some_and(Format::is_address) =>
        {
            vec![unsorted(marker), json!([format!("{marker}c")])]
        }
        (_, Kind::String) if attribute.sensitive => two_samples().collect(),
        (_, Kind::String | Kind::Scalar(_)) => Vec::new(),
        (_, Kind::List(element) | Kind::Set(element))
            if **element == Kind::Integer && options.is_empty() =>
        {
            let first = sample();
            let next = first
                .as_ref()
                .and_then(|all| all[0].as_i64())
                .map(|one| json!([one.saturating_add(1)]));
            first.into_iter().chain(next).collect()
        }
        (_, Kind::Json) if sample().is_some_and(|one| one == "{}") => KEYS
            .map(|(key, end)| json!({key: format!("{marker}{end}")}).to_string().into())
            .into(),
        (_, Kind::Dynamic) if sample().is_none_or(|value| body::is_empty(&value)) => KEYS
            .map(|(key, end)| json!({key: format!("{marker}{end}")}))
            .into(),
        _ => two_samples()
            .filter(|one| !has_empty_element(one))
            .collect(),
    }
}

/// How far ahead the two samples of a time are. The first period runs from day 1 to day 7, and must not become empty.
fn days(path: &str) -> [u64; 2] {
    if marks::is_lower_end(path) {
        [2, 3]
    } else {
        [8, 9]
    }
}

/// Whether its values may have no room for the marker, although they name neither an object nor a host.
pub fn has_strict_format(path: &str, attribute: &Attribute) -> bool {
    let has_pattern = attribute
        .validators
        .iter()
        .any(|one| matches!(one, Validator::Pattern(_)));
    has_pattern && !may_address(path, attribute)
}

fn is_example(attribute: &Attribute, value: &Json) -> bool {
    matches!(&attribute.example, Some(Literal::String(example)) if value == example)
}

/// Whether it is a placeholder such as `[{}]`, which proves nothing.
fn has_empty_element(collection: &Json) -> bool {
    let first = collection
        .get(0)
        .or_else(|| collection.as_object()?.values().next());
    first == Some(&json!({}))
}

/// Two values in the format that the argument's name suggests, for a setting such as a colour or a time zone.
pub fn settings(path: &str, attribute: &Attribute) -> Vec<Json> {
    let format = Format::of(path, attribute).filter(|format| format.is_setting());
    let samples = format
        .into_iter()
        .flat_map(|format| ["a", "b"].map(|end| format.sample(end, path)));
    samples
        .filter(|text| fits(attribute, text))
        .map(Json::from)
        .collect()
}

/// Whether it is one of the two samples of a single address. Those are from reserved ranges, unlike a network.
fn is_own_address(value: &Json, marker: &str, path: &str) -> bool {
    let host = value
        .as_str()
        .and_then(|text| text.split('/').next())
        .unwrap_or_default();
    ["a", "b"].iter().any(|end| {
        let marker = &format!("{marker}{end}");
        [marks::mac_address, marks::ipv4, marks::ipv6]
            .iter()
            .any(|sample| sample(marker, path) == host)
    })
}
