//! Chooses a valid literal for an argument of which neither the document nor the name suggests a realistic one.

use super::literals;
use super::sample::{self, Sample};
use crate::model::reference;
use crate::model::{Attribute, Kind};
use tfsdk_conventions::is_listed;

/// The last words of arguments whose values only a program can make.
const MATERIAL: &str = "cert certificate csr fingerprint key keys pem signature";
/// The year of a time that must lie in the future. It is a leap year, so it has every date.
const FUTURE_YEAR: &str = "2036";
/// The words in the name of such a time.
const FUTURE: &str =
    "deadline due end ends expiration expire expires expiry scheduled start starts until valid";

/// `"example-branch"` for `branch`, or else the smallest valid `sample`. `None` if a made-up value would mislead.
pub fn of(name: &str, attribute: &Attribute, sample: &Sample) -> Option<Sample> {
    if let Sample::Encoded(_) = sample {
        return Some(sample.clone());
    }
    let last = name.rsplit('_').next().unwrap_or_default();
    let is_opaque = matches!(attribute.kind.innermost(), Kind::Json | Kind::Dynamic);
    if is_opaque || name != "key" && is_listed(last, MATERIAL) {
        return None;
    }
    let sample = &without_placeholder(attribute, sample)?;
    let better = match sample {
        Sample::Number(digits) if literals::is_time(name, digits) => return None,
        Sample::List(all) if all.is_empty() => return None,
        Sample::List(all) if all.len() == 1 => {
            Sample::List(vec![scalar(&crate::naming::singular(name), &all[0])])
        }
        one => scalar(name, one),
    };
    let passes = sample::passes(&better, &attribute.kind, &attribute.validators);
    Some(if passes { better } else { sample.clone() })
}

/// The same for the key of the object `noun`: `"example-alias"`. An object that the example also declares may have an
/// argument of this name, whose value would then be taken.
pub fn of_key(name: &str, noun: &str, attribute: &Attribute, sample: &Sample) -> Option<Sample> {
    let plain = of(name, attribute, sample)?;
    let own = scalar(noun, &Sample::Text("example".to_owned()));
    let is_made_up = plain == scalar(name, &Sample::Text("example".to_owned()));
    if is_made_up && sample::passes(&own, &attribute.kind, &attribute.validators) {
        return Some(own);
    }
    Some(plain)
}

/// The document's example is not realistic, so it is a placeholder such as `"string"`. A time is of use nonetheless, and
/// so is a key that was fitted to its path parameter.
fn without_placeholder(attribute: &Attribute, sample: &Sample) -> Option<Sample> {
    let is_time = sample
        .single()
        .is_some_and(|text| literals::is_time("", &text));
    if attribute.example.is_none() || is_time || reference::is_in_path(attribute) {
        return Some(sample.clone());
    }
    let undocumented = Attribute {
        example: None,
        ..attribute.clone()
    };
    sample::nth(&undocumented, 0)
}

fn scalar(name: &str, sample: &Sample) -> Sample {
    match sample {
        Sample::Text(text) if text == "example" => {
            Sample::Text(format!("example-{}", name.replace('_', "-")))
        }
        Sample::Text(text) if literals::is_time("", text) => Sample::Text(not_expired(name, text)),
        Sample::Number(digits) if digits == "0" => Sample::Number("1".to_owned()),
        other => other.clone(),
    }
}

/// The date or timestamp, in a later year if a server would refuse a past one.
fn not_expired(name: &str, time: &str) -> String {
    match name.split('_').any(|word| is_listed(word, FUTURE)) {
        true => format!("{FUTURE_YEAR}{}", &time[FUTURE_YEAR.len()..]),
        false => time.to_owned(),
    }
}
