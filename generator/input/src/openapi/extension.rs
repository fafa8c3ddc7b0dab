//! Translates vendor extensions such as `x-ms-secret` into the standard properties of a `Schema`. Only the families
//! that the mapping lists under `extensions` are interpreted. An extension without a standard equivalent stays on the
//! schema, for the rules that build attributes.

mod dependencies;
mod known;
mod lint;

pub use known::is_known as is_known_extension;
pub use lint::report_ineffective;

use super::schema::{Schema, Shape};
use super::{Api, Scalars};
use crate::source::{Position, Tree};
use known::{CREATE_ONLY, IGNORED, KEPT, NAMES, READ_ONLY, SECRET, WRITE_ONLY};
use std::collections::BTreeSet;

/// The normalised extension that names the key property of an array's elements.
pub const LIST_KEY: &str = "x-list-key";

/// The families that are understood: `x-ms`, `x-speakeasy` and others.
pub type Families = BTreeSet<String>;

fn is_understood(families: &Families, name: &str) -> bool {
    families.iter().any(|family| {
        let rest = name.strip_prefix(family.as_str());
        rest.is_some_and(|rest| rest.starts_with('-'))
    })
}

/// Whether one of the extensions `names` is enabled and `true` in `node`.
fn has_flag(families: &Families, node: &Tree, names: &[&str]) -> bool {
    let mut names = names.iter().filter(|name| is_understood(families, name));
    names.any(|name| node.get(name).and_then(Tree::as_bool) == Some(true))
}

/// Adds what the values of an enumeration mean to its description.
fn describe_enum_values(families: &Families, schema: &mut Schema, node: &Tree) {
    let find = |name: &str| node.get(name).filter(|_| is_understood(families, name));
    let text = |value: &Tree| match value {
        Tree::String(text) | Tree::Number(text) => Some(text.to_string()),
        _ => None,
    };
    let names: Vec<String> = schema.values.iter().filter_map(text).collect();
    let mut meanings: Vec<(String, String)> = Vec::new();
    let stated = find("x-enum-descriptions").or_else(|| {
        node.get("x-enumDescriptions")
            .filter(|_| families.contains("x-enum"))
    });
    let stated = stated.or_else(|| find("x-speakeasy-enum-descriptions"));
    match stated {
        Some(Tree::Array(list)) if list.len() == names.len() => {
            let pairs = names.iter().zip(list);
            meanings
                .extend(pairs.filter_map(|(name, meaning)| Some((name.clone(), text(meaning)?))));
        }
        Some(Tree::Object(members)) => meanings.extend(
            members
                .iter()
                .filter_map(|(name, meaning)| Some((name.to_string(), text(meaning)?))),
        ),
        _ => {}
    }
    let listed = find("x-ms-enum").and_then(|of| of.get("values"));
    for value in listed.map(Tree::elements).unwrap_or_default() {
        let (name, meaning) = (value.get("value"), value.get("description"));
        if let (Some(name), Some(meaning)) = (name.and_then(text), meaning.and_then(text)) {
            meanings.push((name, meaning));
        }
    }
    meanings.retain(|(name, meaning)| names.contains(name) && !meaning.trim().is_empty());
    if meanings.is_empty() {
        return;
    }
    let lines = meanings
        .iter()
        .map(|(name, meaning)| format!("- `{name}`: {}", meaning.trim()));
    let lines = lines.collect::<Vec<_>>().join("\n");
    schema.description = format!("{}\n\n{lines}", schema.description.trim_end());
    schema.description = schema.description.trim_start().to_owned();
}

impl Api {
    /// The value of the extension `name` at `position`, if its family is enabled.
    pub fn stated(&self, position: &Position, name: &str) -> Option<Tree> {
        if !is_understood(&self.families, name) {
            return None;
        }
        let file = self.sources.file(position.file);
        file.at(&position.pointer)?.get(name).cloned()
    }

    /// Whether the extensions of `family`, such as `x-speakeasy`, are understood.
    pub fn reads_family(&self, family: &str) -> bool {
        self.families.contains(family)
    }

    /// Whether any vendor's extensions are understood.
    pub fn reads_extensions(&self) -> bool {
        !self.families.is_empty()
    }
}

/// Keeps on the schema the enabled extensions that affect attributes. A name override on a named schema names a type,
/// not an attribute, and is dropped.
fn keep(families: &Families, schema: &mut Schema, node: &Tree) {
    let is_type = schema.name().is_some() && node.get("$ref").is_none();
    let counts = |name: &str| {
        is_understood(families, name) && !(is_type && NAMES.contains(&name))
            || !KEPT.contains(&name)
    };
    schema.extensions.retain(|name, _| counts(name));
    for (name, value) in node.members() {
        if KEPT.contains(&name.as_ref()) && counts(name) {
            schema.extensions.insert(name.to_string(), value.clone());
        }
    }
}

/// Whether an extension excludes this property or operation from the provider.
pub fn is_ignored(families: &Families, node: &Tree) -> bool {
    has_flag(families, node, &IGNORED)
}

/// Whether slashes in the value of a path's parameter stay as they are.
pub fn keeps_slashes(families: &Families, parameter: &Tree) -> bool {
    has_flag(families, parameter, &["x-ms-skip-url-encoding"])
}

/// Applies the extensions of `node` to its schema.
pub fn translate(families: &Families, schema: &mut Schema, node: &Tree) {
    if families.is_empty() {
        return;
    }
    let has_flag = |names: &[&str]| has_flag(families, node, names);
    if has_flag(&SECRET) && matches!(schema.shape, Shape::String | Shape::Any) {
        schema.format = "password".to_owned();
    }
    schema.read_only |= has_flag(&READ_ONLY);
    schema.write_only |= has_flag(&WRITE_ONLY);
    schema.create_only |= has_flag(&CREATE_ONLY);
    if is_understood(families, "x-ms-mutability")
        && let Some(Tree::Array(allowed)) = node.get("x-ms-mutability")
    {
        let may = |word| allowed.iter().any(|one| one.as_str() == Some(word));
        schema.read_only |= may("read") && !may("create") && !may("update");
        schema.write_only |= !may("read") && (may("create") || may("update"));
        schema.create_only |= may("create") && !may("update");
    }
    if has_flag(&["x-kubernetes-int-or-string"]) {
        schema.shape = Shape::Scalar(Scalars {
            text: true,
            integer: true,
            ..Scalars::default()
        });
    }
    let is_free_form = has_flag(&["x-kubernetes-preserve-unknown-fields"])
        || has_flag(&["x-kubernetes-embedded-resource"]);
    if is_free_form && schema.properties().is_empty() {
        schema.shape = Shape::Any;
    }
    dependencies::read(families, schema, node);
    keep(families, schema, node);
    describe_enum_values(families, schema, node);
    let text = |name: &str| node.get(name).filter(|_| is_understood(families, name));
    if text("x-speakeasy-type-override").and_then(Tree::as_str) == Some("any") {
        schema.shape = Shape::Any;
    }
    if text("x-kubernetes-list-type").and_then(Tree::as_str) == Some("set") {
        schema.unique_items = true;
    }
    if text("x-kubernetes-list-type").and_then(Tree::as_str) == Some("map")
        && let Some(keys) = text("x-kubernetes-list-map-keys")
        // With several keys, elements are matched by their order.
        && let [key] = keys.elements()
    {
        schema.extensions.insert(LIST_KEY.to_owned(), key.clone());
    }
    let open = [
        text("x-ms-enum")
            .and_then(|of| of.get("modelAsString"))
            .and_then(Tree::as_bool)
            == Some(true),
        text("x-speakeasy-unknown-values").and_then(Tree::as_str) == Some("allow"),
    ];
    if open.contains(&true) {
        // Values that are not listed may come as well.
        let name = "x-extensible-enum".to_owned();
        schema.extensions.insert(name, Tree::Boolean(true));
    }
}
