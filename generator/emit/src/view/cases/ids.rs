//! Gives each id in a test case a value of its own, so that a request with the wrong id finds nothing on the mock.

use crate::model::reference;
use crate::model::{Attribute, AttributeMap, Literal, Presence, Resource};
use crate::view::examples::sample::{self, Sample};
use gen_input::mapping::keys::SettingsKey;
use tfsdk_conventions::collections::OrderBy;

/// How many samples are tried for one id.
const MOST_TRIES: usize = 12;

/// Changes the examples of the required ids that would coincide: `pier_id = 1, owner_id = 1` gives `1` and `2`.
pub fn separate(resource: &Resource, attributes: &mut AttributeMap) {
    let mut ids = Vec::from_iter(attributes.iter_mut().filter(|(name, one)| {
        let is_id = resource.import.contains(name)
            || reference::is_in_path(one)
            || reference::is_id(name, one);
        is_id && one.presence == Presence::Required
    }));
    // The mapping's examples stay, and so does that of the outermost parent.
    ids.order_by_key(|(name, one)| {
        let depth = resource.import.iter().position(|key| key == *name);
        (
            !one.has_mapped(SettingsKey::Example),
            depth.unwrap_or(usize::MAX),
        )
    });
    let mut taken = Vec::new();
    for (_, attribute) in ids {
        let Some(mut text) = sample::nth(attribute, 0).and_then(|one| one.single()) else {
            continue;
        };
        if taken.contains(&text)
            && !attribute.has_mapped(SettingsKey::Example)
            && let Some((free, example)) = another(attribute, &taken)
        {
            (text, attribute.example) = (free, Some(example));
        }
        taken.push(text);
    }
}

/// A valid value that is not taken, as text and as an example.
fn another(attribute: &Attribute, taken: &[String]) -> Option<(String, Literal)> {
    let mut candidates = match &attribute.example {
        Some(Literal::String(example)) => similar(example, attribute),
        _ => Vec::from_iter((1..MOST_TRIES).filter_map(|which| sample::nth(attribute, which))),
    };
    candidates.retain(|one| one.single().is_some_and(|text| !taken.contains(&text)));
    match candidates.into_iter().next()? {
        Sample::Number(digits) => Some((digits.clone(), Literal::Number(digits))),
        Sample::Text(text) => Some((text.clone(), Literal::String(text))),
        _ => None,
    }
}

/// The next numbers, or the example with another last character of its class. It may obey a schema of its path parameter that the model
/// does not have, such as that of an integer or a UUID.
fn similar(example: &str, attribute: &Attribute) -> Vec<Sample> {
    let all: Vec<String> = match (example.parse::<u64>(), example.chars().last()) {
        // Upwards, because the example may be the parameter's minimum.
        (Ok(number), _) => (1..=MOST_TRIES as u64)
            .map(|step| number.saturating_add(step).to_string())
            .collect(),
        (_, Some('0'..='9')) => with_endings(example, "23456789"),
        (_, Some('a'..='z')) => with_endings(example, "abcdef"),
        (_, Some('A'..='Z')) => with_endings(example, "ABCDEF"),
        _ => Vec::new(),
    };
    let all = all.into_iter().map(Sample::Text);
    all.filter(|one| sample::passes(one, &attribute.kind, &attribute.validators))
        .collect()
}

/// `example` ends in an ASCII character.
fn with_endings(example: &str, endings: &str) -> Vec<String> {
    let start = &example[..example.len() - 1];
    endings.chars().map(|end| format!("{start}{end}")).collect()
}
