//! Indexes what a `$ref` can name: schemas by `$anchor`, by the older `$id: "#name"` or by the URI in `$id`, and the
//! document by its `$self`.

use crate::source::{Pointer, SourceFile, Tree};
use std::collections::HashMap;
use url::Url;

/// Places by name.
pub(crate) type Anchors = HashMap<String, Pointer>;

/// Collects all names of a file, with each URI as written and resolved. Of two equal ones, that with the smaller
/// pointer wins.
pub(crate) fn all(file: &SourceFile) -> Anchors {
    let mut found = Anchors::new();
    if let Some(written) = file.tree.get("$self").and_then(Tree::as_str) {
        let resolved = base_uri(file, Some(&file.tree)).map(String::from);
        for uri in resolved.as_deref().into_iter().chain([written]) {
            found.insert(address(uri), Pointer::root());
        }
    }
    let mut open = vec![(Pointer::root(), &file.tree)];
    while let Some((place, node)) = open.pop() {
        let mut names = names(node);
        if let Some(written) = resource_id(node) {
            names.push(address(written));
            names.extend(base_at(file, &place).map(|uri| address(uri.as_str())));
        }
        if let Some(name) = node.get("$dynamicAnchor").and_then(Tree::as_str) {
            let is_repeated = found.contains_key(&dynamic(name, 1));
            names.push(dynamic(name, if is_repeated { 2 } else { 1 }));
        }
        for name in names {
            let known = found.entry(name).or_insert_with(|| place.clone());
            if place < *known {
                *known = place.clone();
            }
        }
        open.extend(children(&place, node));
    }
    found
}

/// The schema with the anchor `name` in the schema `resource`, which is at `place`.
pub(crate) fn within(resource: &Tree, place: &Pointer, name: &str) -> Option<Pointer> {
    let mut open = vec![(place.clone(), resource)];
    while let Some((place, node)) = open.pop() {
        if names(node).iter().any(|own| own == name) {
            return Some(place);
        }
        open.extend(children(&place, node).filter(|(_, child)| resource_id(child).is_none()));
    }
    None
}

/// The innermost schema around `pointer` that has a URI in `$id`.
pub(crate) fn resource_around(file: &SourceFile, pointer: &Pointer) -> Option<Pointer> {
    resources(file, pointer).pop().map(|(place, _)| place)
}

/// The URI against which a reference at `pointer` is resolved.
pub(crate) fn base_at(file: &SourceFile, pointer: &Pointer) -> Option<Url> {
    let mut base = base_uri(file, Some(&file.tree))?;
    for (_, id) in resources(file, pointer) {
        base = base.join(id).ok()?;
    }
    Some(base)
}

/// The location of `file` as a URI, or the `$self` of its `root`.
pub(crate) fn base_uri(file: &SourceFile, root: Option<&Tree>) -> Option<Url> {
    let location = match &file.url {
        Some(url) => url.clone(),
        None => Url::from_file_path(std::path::absolute(&file.path).ok()?).ok()?,
    };
    let own = root.and_then(|root| root.get("$self")?.as_str());
    // `std::path::absolute` keeps `..`, which parsing removes.
    let location = Url::parse(location.as_str()).ok()?;
    location.join(own.unwrap_or_default()).ok()
}

/// The schemas with a URI in `$id` from the root to `pointer`.
fn resources<'a>(file: &'a SourceFile, pointer: &Pointer) -> Vec<(Pointer, &'a str)> {
    let mut places = vec![Pointer::root()];
    for segment in pointer.segments() {
        let inner = places[places.len() - 1].child(&segment);
        places.push(inner);
    }
    let with_id = |place: Pointer| {
        let id = resource_id(file.at(&place)?)?;
        Some((place, id))
    };
    places.into_iter().filter_map(with_id).collect()
}

fn resource_id(node: &Tree) -> Option<&str> {
    node.get("$id")?.as_str().filter(|id| !id.starts_with('#'))
}

fn names(node: &Tree) -> Vec<String> {
    let text = |key: &str| node.get(key).and_then(Tree::as_str);
    let id = text("$id").and_then(|id| id.strip_prefix('#'));
    let names = [text("$anchor"), text("$dynamicAnchor"), id];
    names.into_iter().flatten().map(str::to_owned).collect()
}

/// The objects and lists in `node`.
fn children<'a>(place: &Pointer, node: &'a Tree) -> impl Iterator<Item = (Pointer, &'a Tree)> {
    let members = node.members().iter().filter(|(_, member)| !is_leaf(member));
    let members = members.map(move |(key, member)| (place.child(key), member));
    let elements = node.elements().iter().enumerate();
    let elements = elements.filter(|(_, element)| !is_leaf(element));
    members.chain(elements.map(move |(index, element)| (place.child(&index.to_string()), element)))
}

/// The index key for the first or a further (2) declaration of a `$dynamicAnchor`.
pub(crate) fn dynamic(name: &str, number: u8) -> String {
    format!("$dynamicAnchor {number} {name}")
}

/// The index key for a URL. It cannot collide with an anchor, which has no space.
pub(crate) fn address(id: &str) -> String {
    format!("$id {}", id.trim_end_matches('#'))
}

fn is_leaf(node: &Tree) -> bool {
    !matches!(node, Tree::Object(_) | Tree::Array(_))
}
