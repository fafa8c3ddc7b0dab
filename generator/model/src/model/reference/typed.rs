//! Finds the target of a pair such as `owner_type = "store.shelf"` and `owner_id = 1`, in which a value names the type.
//! It differs between objects, so the model has no reference for it.

use super::shape;
use crate::model::{AttributeMap, Kind, Provider};
use crate::naming::{self, fold};
use std::collections::BTreeMap;
use tfsdk_conventions::id;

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

/// The resource types, by the nouns of their names and of their collections.
pub struct TypeNames<'a>(BTreeMap<String, Vec<Named<'a>>>);

#[derive(Clone)]
struct Named<'a> {
    type_name: &'a str,
    /// Of its name.
    noun: String,
    /// The nouns of its path before the collection.
    areas: Vec<String>,
}

impl<'a> TypeNames<'a> {
    pub fn new(provider: &'a Provider) -> Self {
        let mut all = BTreeMap::<String, Vec<Named<'a>>>::new();
        for (type_name, resource) in provider.possible_targets() {
            let segments = shape(&resource.operations.create).into_iter();
            let mut areas: Vec<String> = segments
                .filter(|segment| is_word(segment))
                .map(noun)
                .collect();
            let collection = areas.pop();
            let named = Named {
                type_name,
                noun: noun(provider.without_prefix(type_name)),
                areas,
            };
            if let Some(collection) = collection.filter(|collection| *collection != named.noun) {
                all.entry(collection).or_default().push(named.clone());
            }
            all.entry(named.noun.clone()).or_default().push(named);
        }
        Self(all)
    }

    /// The one resource type that a text such as `store.shelf`, `Shelf` or `shelves` names.
    pub fn find(&self, text: &str) -> Option<&'a str> {
        let (area, rest) = text.rsplit_once('.').unwrap_or(("", text));
        let (whole, last) = (noun(text), noun(rest.rsplit([':', '/', '\\']).next()?));
        let mut found: Vec<&Named<'a>> = self.with_noun(&whole).iter().collect();
        found.retain(|named| named.noun == whole);
        if found.is_empty() {
            found.extend(self.with_noun(&last));
            found.retain(|named| {
                area.is_empty() || named.areas.is_empty() || named.areas.contains(&noun(area))
            });
        }
        match found[..] {
            [only] => Some(only.type_name),
            _ => None,
        }
    }

    fn with_noun(&self, noun: &str) -> &[Named<'a>] {
        self.0.get(noun).map(Vec::as_slice).unwrap_or_default()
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
