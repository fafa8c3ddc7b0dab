//! Finds the edits that merge a printed line into a file.
//!
//! | The file has | The line has | Result |
//! | --- | --- | --- |
//! | `pet: /pets` | `pet: {skip: [update]}` | `pet: {at: /pets, skip: [update]}` |
//! | `pet: /pets` | `pet: /animals` | `pet: /animals` |
//! | `ignore: [a]` | `ignore: [b]` | `ignore: [a, b]` |
//! | `body: {a: 1}` | `body: {b: 2}` | `body: {b: 2}` |
//! | `read: {call: GET /a, unwrap: x}` | `read: GET /b` | `read: GET /b` |

use super::{Edit, ITEM, nested, object, read, shorthand, value_at};
use crate::mapping::keys::{self as table, Trait};
use crate::source::Tree;

/// Reads a line as `gen` prints it: perhaps in backticks, and with commas between its top-level keys.
///
/// # Errors
/// Why it is not an object with keys.
pub fn parse_line(line: &str) -> Result<Tree, String> {
    let line = line.trim_matches(['`', '\n', '\r', '\u{feff}']);
    let with_keys = |text: &str| match read(text)? {
        parsed if parsed.members().is_empty() => Err(format!("it is {}", parsed.kind())),
        parsed => Ok(parsed),
    };
    with_keys(line).or_else(|why| match line.contains(": ") {
        true => with_keys(&format!("{{{line}\n}}")).map_err(|_| why),
        false => Err(why),
    })
}

/// The edits after which the parsed `file` says what `line` says. There are none if it does already.
pub fn edits(file: &Tree, line: &Tree) -> Vec<Edit> {
    let mut edits = Vec::new();
    merge(&[], file, line, &mut edits);
    edits
}

fn merge(keys: &[String], old: &Tree, new: &Tree, edits: &mut Vec<Edit>) {
    let (long_old, long_new) = (expanded(keys, old), expanded(keys, new));
    match (&long_old, &long_new) {
        _ if long_old.says_the_same(&long_new) => {}
        _ if old.as_str().and(new.as_str()).is_some() => edits.push(edit(keys, new.clone())),
        (_, Tree::Array(elements)) if is_collection(keys) && !elements.is_empty() => {
            append(keys, old, elements, edits);
        }
        (Tree::Array(reads), Tree::Object(_))
            if shorthand(keys) == Some("call") && !reads.is_empty() =>
        {
            edits.extend(with_first_merged(keys, reads, new).map(|reads| edit(keys, reads)));
        }
        (Tree::Object(_), Tree::Object(members)) if is_merged(keys, &long_old, &long_new) => {
            for (key, member) in members {
                let known = long_old.get(key).unwrap_or(&Tree::Null);
                merge(&below(keys, key), known, member, edits);
            }
        }
        (Tree::Null, _) if is_block(keys, new) => {
            for (key, member) in new.members() {
                merge(&below(keys, key), &Tree::Null, member, edits);
            }
        }
        _ => edits.push(edit(keys, new.clone())),
    }
}

/// The keys of the values in `file` that `line` states, for [`super::remove`] in this order. A null in the line stands for
/// any value, and an object or a list that would become empty stands for its members.
pub fn stated_places(file: &Tree, line: &Tree) -> Vec<Vec<String>> {
    places_in_members(&[], file, line)
}

fn places_in_members(keys: &[String], old: &Tree, line: &Tree) -> Vec<Vec<String>> {
    let members = line.members().iter();
    let known = members.filter_map(|(key, stated)| Some((key, old.get(key)?, stated)));
    known
        .flat_map(|(key, old, stated)| places(&below(keys, key), old, stated))
        .collect()
}

fn places(keys: &[String], old: &Tree, stated: &Tree) -> Vec<Vec<String>> {
    let (old, stated) = (expanded(keys, old), expanded(keys, stated));
    let is_listed = |one: &Tree| stated.elements().iter().any(|own| own.says_the_same(one));
    let (inner, count) = match &old {
        _ if stated == Tree::Null || old.says_the_same(&stated) => return vec![keys.to_vec()],
        Tree::Array(elements) if is_collection(keys) => {
            let indexes = (0..elements.len()).rev();
            let listed = indexes.filter(|index| is_listed(&elements[*index]));
            let inner = listed.map(|index| below(keys, &index.to_string()));
            (inner.collect(), elements.len())
        }
        single if is_collection(keys) && is_listed(single) => return vec![keys.to_vec()],
        Tree::Object(members) if is_merged(keys, &old, &stated) => {
            (places_in_members(keys, &old, &stated), members.len())
        }
        _ => return Vec::new(),
    };
    let whole_members = inner.iter().filter(|place| place.len() == keys.len() + 1);
    match count > 0 && whole_members.count() == count {
        true => vec![keys.to_vec()],
        false => inner,
    }
}

fn edit(keys: &[String], value: Tree) -> Edit {
    Edit {
        keys: keys.to_vec(),
        value,
        comment: None,
    }
}

pub(super) fn below(keys: &[String], key: &str) -> Vec<String> {
    [keys, &[key.to_owned()]].concat()
}

pub(super) fn expanded(keys: &[String], value: &Tree) -> Tree {
    match shorthand(keys) {
        Some(key) if value.as_str().is_some() => object(key, value.clone()),
        _ => value.clone(),
    }
}

/// Whether the value at `keys` is, or is an entry of, a key with the trait.
fn has(keys: &[String], wanted: Trait) -> bool {
    table::at(keys).is_some_and(|(key, _)| key.is(wanted))
}

pub(super) fn is_collection(keys: &[String]) -> bool {
    has(keys, Trait::Appended)
}

/// The settings of one operation do not fit another.
pub(super) fn is_merged(keys: &[String], old: &Tree, new: &Tree) -> bool {
    let operation = |request: &Tree| {
        let mut named = ["call", "list"].into_iter();
        named.find_map(|key| Some((key, request.get(key)?.clone())))
    };
    let operations = operation(old).zip(operation(new));
    let is_other =
        shorthand(keys) == Some("call") && operations.is_some_and(|(old, new)| old != new);
    !is_other && !has(keys, Trait::Replaced)
}

/// Whether the members of a new value get lines of their own, as those of sections, entries and `attributes` do.
fn is_block(keys: &[String], value: &Tree) -> bool {
    let is_outer = keys.len() <= 2 || matches!(keys, [_, _, key] if key == "attributes");
    is_outer && !value.members().is_empty()
}

fn append(keys: &[String], old: &Tree, elements: &[Tree], edits: &mut Vec<Edit>) {
    let known = match old {
        Tree::Null => &[],
        Tree::Array(known) => &known[..],
        single => std::slice::from_ref(single),
    };
    let mut added: Vec<Tree> = Vec::new();
    for element in elements {
        if !known
            .iter()
            .chain(&added)
            .any(|one| one.says_the_same(element))
        {
            added.push(element.clone());
        }
    }
    let gets_items = match old {
        // A short list of words reads best on one line.
        Tree::Null => keys.len() == 1 || added.iter().any(|one| one.as_str().is_none()),
        other => matches!(other, Tree::Array(_)),
    };
    if gets_items {
        let item = below(keys, ITEM);
        edits.extend(added.into_iter().map(|element| edit(&item, element)));
    } else if !added.is_empty() {
        edits.push(edit(keys, Tree::Array([known, &added].concat())));
    }
}

/// A line about `read` means the first of several reads. `None` if that says the same already.
fn with_first_merged(keys: &[String], reads: &[Tree], new: &Tree) -> Option<Tree> {
    let mut own = Vec::new();
    merge(keys, &reads[0], new, &mut own);
    let mut file = nested(keys, &reads[0]);
    for edit in &own {
        edit.set_in(&mut file)?;
    }
    let all = std::iter::once(value_at(&file, keys)?).chain(&reads[1..]);
    (!own.is_empty()).then(|| Tree::Array(all.cloned().collect()))
}
