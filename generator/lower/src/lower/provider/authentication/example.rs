//! Chooses the credential for the provider's first example, which most users copy.

use super::Way;
use crate::model::{Authentication, KeyLocation};
use crate::openapi::Api;

/// The first attribute of the best way; `None` if the pages choose that anyway.
pub fn scheme(api: &Api, ways: &[Way]) -> Option<String> {
    let usual = ways.iter().min_by_key(|way| is_cookie(way))?;
    let best = ways
        .iter()
        .min_by_key(|way| (is_deprecated(api, way), way.entry.is_none(), is_cookie(way)))?;
    let name = best.authentication.name();
    (name != usual.authentication.name()).then(|| name.to_owned())
}

fn is_cookie(way: &Way) -> bool {
    matches!(
        way.authentication,
        Authentication::ApiKey {
            location: KeyLocation::Cookie,
            ..
        }
    )
}

/// Whether each of its schemes is. Only OpenAPI 3.2 has a field for that.
fn is_deprecated(api: &Api, way: &Way) -> bool {
    let is_deprecated = |scheme: &String| {
        let place = api.scheme_places.get(scheme)?;
        let file = api.sources.file(place.file);
        let node = file.at(&place.pointer)?;
        let is_set = |key: &&str| node.get(key).and_then(|flag| flag.as_bool()) == Some(true);
        let description = node.get("description").and_then(|text| text.as_str());
        Some(
            ["deprecated", "x-deprecated"].iter().any(is_set)
                || description.is_some_and(says_deprecated),
        )
    };
    !way.schemes.is_empty()
        && way
            .schemes
            .iter()
            .all(|scheme| is_deprecated(scheme) == Some(true))
}

/// "Replaces the deprecated key" is about another scheme.
fn says_deprecated(description: &str) -> bool {
    let text = description.to_lowercase();
    let words = text
        .split(|letter: char| !letter.is_alphabetic())
        .filter(|word| !word.is_empty());
    let words = Vec::from_iter([""].into_iter().chain(words));
    words
        .windows(2)
        .any(|pair| pair[1] == "deprecated" && !["the", "not"].contains(&pair[0]))
}
