//! Finds the node of a stored `model.yaml` that a failed check should point at.

use crate::source::{Pointer, Tree};

/// The deepest node on the way to `key` of `subject`, which is a type or an attribute of one.
pub(super) fn locate(model: &Tree, section: &str, subject: &str, key: &str) -> Pointer {
    let has = |pointer: &Pointer| model.at(pointer).is_some();
    let mut names = subject.split('.');
    let mut at = Pointer::root()
        .child(section)
        .child(names.next().unwrap_or_default());
    if !has(&at) {
        return Pointer::root().child(section);
    }
    for name in names {
        let mut kind = at.child("kind");
        while let Some([(only, _)]) = model.at(&kind).map(Tree::members) {
            kind = kind.child(only);
            if &**only == "object" {
                break;
            }
        }
        if let Some(shared) = model.at(&kind).and_then(Tree::as_str) {
            kind = Pointer::root().child("objects").child(shared);
        }
        let holders = [at.child("arguments"), at.child("attributes"), kind];
        match holders.iter().map(|holder| holder.child(name)).find(has) {
            Some(inner) => at = inner,
            None => return at,
        }
    }
    let key = match key {
        "import" => "import_formats",
        "replace" => "replaces",
        "computed" => "presence",
        "stable" => "plan",
        "volatile" => "changes_with",
        "equal" | "order" => "equality",
        "from" => "wire",
        same => same,
    };
    let holders = [at.clone(), at.child("operations"), at.child("state")];
    holders
        .iter()
        .map(|holder| holder.child(key))
        .find(has)
        .unwrap_or(at)
}
