//! Finds the target of a pair such as `owner_type = "store.shelf"` and `owner_id = 1`, in which a value names the type.

use super::References;
use super::nouns::possible_targets;
use super::parents::shape;
use crate::model::{AttributeMap, Kind};
use crate::naming::{self, fold};
use crate::view::name::without_prefix;
use tfsdk_conventions::id;

impl<'a> References<'a> {
    /// The address of the attribute that may give the type of the id at `address`.
    pub fn type_argument(attributes: &AttributeMap, address: &str) -> Option<String> {
        let last = address.rsplit(['.', '_']).next()?;
        let stem = address.strip_suffix(last)?;
        if stem.is_empty() || !id::OPAQUE.contains(&last.trim_end_matches('s')) {
            return None;
        }
        let mut names = Vec::from(
            ["type", "kind", "object_type", "content_type"].map(|end| format!("{stem}{end}")),
        );
        names.extend(
            stem.strip_suffix("object_")
                .map(|start| format!("{start}content_type")),
        );
        names.into_iter().find(|name| {
            attributes
                .find(name)
                .is_some_and(|attribute| attribute.kind == Kind::String)
        })
    }

    /// The one resource type that a text such as `store.shelf`, `Shelf` or `shelves` names.
    pub fn named_type(&self, text: &str) -> Option<&'a str> {
        let (area, rest) = text.rsplit_once('.').unwrap_or(("", text));
        let wanted = noun(rest.rsplit([':', '/', '\\']).next()?);
        let short = |type_name| noun(without_prefix(&self.provider.name, type_name));
        let mut found = Vec::new();
        for type_name in possible_targets(self.provider).map(|(name, _)| name) {
            let path = shape(&self.provider.resources[type_name].operations.create);
            let mut segments = Vec::from_iter(
                path.into_iter()
                    .filter(|segment| is_word(segment))
                    .map(noun),
            );
            let is_named = segments.pop().as_ref() == Some(&wanted) || short(type_name) == wanted;
            let is_in_area =
                area.is_empty() || segments.is_empty() || segments.contains(&noun(area));
            if is_named && is_in_area || short(type_name) == noun(text) {
                found.push(type_name);
            }
        }
        if found.len() > 1 {
            found.retain(|type_name| short(type_name) == noun(text));
        }
        match found[..] {
            [only] => Some(only),
            _ => None,
        }
    }
}

fn noun(text: &str) -> String {
    fold(&naming::singular(
        &naming::words(text).unwrap_or_default().join("_"),
    ))
}

/// Whether a segment of a path names an area or a collection, unlike `api`, `v1` and parameters.
fn is_word(segment: &str) -> bool {
    let is_version = segment
        .trim_start_matches('v')
        .starts_with(|c: char| c.is_ascii_digit());
    !is_version && !["{}", "api"].contains(&segment)
}
