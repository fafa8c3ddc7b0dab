//! The property names that may stand for a path parameter.

use super::fixed_segments;
use crate::lexicon::split;
use crate::naming;
use crate::openapi::{Api, Schema};
use tfsdk_conventions::id;

/// The attribute names that may fill an item's last path parameter, best first.
pub fn candidates(parameter: &str, noun: &str) -> Vec<String> {
    let name = naming::attribute(parameter).unwrap_or_default();
    let stripped = |name: &str| -> Vec<String> {
        [noun.to_owned(), noun.replace('_', "")]
            .iter()
            .filter_map(|noun| name.strip_prefix(&format!("{noun}_")))
            .map(str::to_owned)
            .collect()
    };
    let mut candidates = vec![name.clone()];
    if let Some((id, other)) = name.split_once("_or_") {
        // For `id_or_slug`, prefer the id: it stays the same when the slug changes.
        candidates.push(id.to_owned());
        candidates.extend(stripped(id));
        candidates.extend(id.rsplit_once('_').map(|(_, tail)| tail.to_owned()));
        candidates.push(other.to_owned());
    }
    candidates.extend(stripped(&name));
    if let Some((_, tail)) = name.rsplit_once('_') {
        candidates.push(tail.to_owned());
    }
    candidates.extend(
        id::PRIMARY
            .iter()
            .chain(id::NATURAL)
            .map(ToString::to_string),
    );
    if name == noun {
        candidates.push("label".to_owned());
    }
    candidates
}

/// `external_id` for the parameter `external_tenant_id` of a tenant.
pub fn without_inner_noun(parameter: &str, noun: &str) -> Option<String> {
    let name = naming::attribute(parameter).ok()?;
    let (qualifier, key) = name.split_once(&format!("_{noun}_"))?;
    id::KEYS
        .contains(&key)
        .then(|| format!("{qualifier}_{key}"))
}

/// Whether `name` is `acme_id` in the "Acme API". If a path has that word, it may be the id of another object.
pub fn is_vendor_id(api: &Api, name: &str) -> bool {
    let words = split(name);
    let [vendor, key] = &words[..] else {
        return false;
    };
    let is_in_paths = || {
        let noun = naming::singular(vendor);
        api.operations
            .iter()
            .flat_map(|operation| fixed_segments(&operation.path))
            .flat_map(split)
            .any(|word| naming::singular(&word) == noun)
    };
    key == "id" && split(&api.title).first() == Some(vendor) && !is_in_paths()
}

/// The property of a list element that matches `parameter`: `user_id` matches `user_id` or `id`. The match is strict,
/// because an object that is not found in the list counts as deleted.
pub fn in_element(element: &Schema, parameter: &str) -> Option<String> {
    let name = naming::attribute(parameter).ok()?;
    if name.contains("_or_") {
        return None;
    }
    let tail = name.rsplit_once('_').map(|(_, tail)| tail);
    let tail = tail.filter(|tail| id::KEYS.contains(tail));
    let named = |wanted: &str| {
        let mut properties = element.properties().iter();
        let same = |name: &str| naming::attribute(name).is_ok_and(|name| name == wanted);
        properties.find(|property| same(&property.name))
    };
    let found = [Some(name.as_str()), tail]
        .into_iter()
        .flatten()
        .find_map(named);
    found.map(|property| property.name.clone())
}
