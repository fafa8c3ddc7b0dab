//! Shortens the name of a parent parameter that takes either key: `{organization_id_or_slug}` is `organization`.

use super::path_parameters::Paths;
use super::{same_value, standalone_name};
use crate::lower::context::Subject;
use crate::lower::decided;
use crate::model::AttributeMap;
use crate::openapi::Operation;
use crate::{infer, naming};
use tfsdk_conventions::id;

/// The parent's noun, unless the mapping refers to the parameter by its full name.
pub fn of(subject: Subject<'_>, path: &str, parameter: &str) -> Option<String> {
    let full = naming::attribute(parameter).ok()?;
    if is_mentioned(subject, parameter) {
        return None;
    }
    if let Some(name) = standalone_name::of_parent(subject, path, parameter) {
        return Some(name);
    }
    let noun = match stem(&full)? {
        "" => collection(path, parameter)?,
        stem => stem.to_owned(),
    };
    (!naming::is_reserved(&noun)).then_some(noun)
}

/// Like [`of`], unless an attribute has that name: such a property holds only one of the keys.
pub(super) fn if_free(
    paths: &Paths<'_>,
    call: &Operation,
    parameter: &str,
    attributes: &AttributeMap,
) -> Option<String> {
    let full = naming::attribute(parameter).ok()?;
    of(paths.subject, &call.path, parameter)
        .filter(|name| !attributes.contains_key(name) && !attributes.contains_key(&full))
        .or_else(|| same_value::unnamed_parent(paths, &call.path, parameter, attributes))
}

pub(super) fn is_mentioned(subject: Subject<'_>, parameter: &str) -> bool {
    let full = naming::attribute(parameter).unwrap_or_default();
    let provider = &subject.context.mapping.provider;
    decided::has_attribute_entry(subject.entry, &full)
        || provider.parameters.contains_key(parameter)
}

/// The noun before the alternative keys: `organization` in `organization_id_or_slug`. `None` unless they are keys.
fn stem(name: &str) -> Option<&str> {
    let (first, others) = name.split_once("_or_")?;
    let (stem, key) = first.rsplit_once('_').unwrap_or(("", first));
    let last_words = others
        .split("_or_")
        .filter_map(|one| one.rsplit('_').next());
    let keys = Vec::from_iter(last_words.chain([key]));
    let is_key = |word: &&str| id::KEYS.contains(word) || id::OPAQUE.contains(word);
    // In `pool_path_or_id` the word `path` is a key too, and in `user_or_group_id` the word `user` is not.
    let share_stem = keys.iter().any(is_key) && !stem.is_empty() && !others.contains('_');
    (is_key(&key) || share_stem).then_some(stem)
}

/// The singular of the segment before the parameter.
pub(super) fn collection(path: &str, parameter: &str) -> Option<String> {
    let (above, _) = path.split_once(&format!("/{{{parameter}}}"))?;
    let segment = infer::fixed_segments(above).pop()?;
    let noun = naming::attribute(segment)
        .ok()
        .filter(|_| above.ends_with(segment))?;
    Some(naming::singular(&noun))
}

#[cfg(test)]
mod tests {
    use super::stem;

    #[test]
    fn only_alternative_keys_are_left_out() {
        for (name, wanted) in [
            ("organization_id_or_slug", Some("organization")),
            ("project_key_or_project_id", Some("project")),
            ("node_pool_path_or_id", Some("node_pool")),
            ("id_or_name", Some("")),
            ("user_or_group_id", None),
            ("team_id", None),
        ] {
            assert_eq!(stem(name), wanted, "{name}");
        }
    }
}
