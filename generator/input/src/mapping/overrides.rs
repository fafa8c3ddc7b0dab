//! Reads the references that the overrides of the tests state, which count as if the mapping had them.
//!
//! ```text
//! rules: [{match: "*:place", reference: shelf}]
//! resources: {acme_coupon: {create: {place: "{acme_shelf.id}"}}}
//! ```
//!
//! `gen test` reports the mistakes in that file, so this passes over them.

use super::attribute::reference::is_target;
use crate::source::{Sources, Tree, glob};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use tfsdk_conventions::collections::IntoMap;

#[derive(Clone, Debug)]
pub struct OverriddenReference {
    /// Patterns of type names, with or without the provider's prefix.
    types: Vec<String>,
    /// Patterns of addresses.
    arguments: Vec<String>,
    /// A resource, and after a dot its attribute.
    pub target: String,
}

impl OverriddenReference {
    pub fn matches_type(&self, name: &str) -> bool {
        self.types.iter().any(|pattern| glob::text(pattern, name))
    }

    pub fn matches_argument(&self, address: &str) -> bool {
        let mut patterns = self.arguments.iter();
        patterns.any(|pattern| glob::segments(pattern, address, '.'))
    }
}

/// Those of the file beside the `mapping`, and then those of the file in the crate of the lock.
pub fn overridden_references(
    mapping: &Path,
    lock_folder: Option<&Path>,
    provider: &str,
) -> Vec<OverriddenReference> {
    let sources = Sources::default();
    let read = |path: PathBuf| sources.read_file(&path).ok();
    let beside = read(mapping.with_file_name("overrides.yaml"))
        .or_else(|| read(mapping.with_file_name("overrides.yml")));
    let in_crate = lock_folder.and_then(|folder| read(folder.join("tests").join("overrides.yaml")));
    let mut found = Vec::new();
    for number in beside.into_iter().chain(in_crate) {
        found.extend(parse(&sources.file(number).tree, provider));
    }
    found
}

fn parse(overrides: &Tree, provider: &str) -> Vec<OverriddenReference> {
    let mut found: Vec<_> = overrides.list("rules").iter().filter_map(of_rule).collect();
    let resources = overrides.get("resources").map(Tree::members);
    for (type_name, entry) in resources.unwrap_or_default() {
        for step in ["update", "create"] {
            let arguments = entry.get(step).map(Tree::members);
            for (address, value) in arguments.unwrap_or_default() {
                add_placeholders(type_name, address, value, &mut found);
            }
        }
    }
    let forms = forms(overrides, provider);
    for reference in &mut found {
        let end = reference.target.find('.').unwrap_or(reference.target.len());
        if let Some(type_name) = forms.get(short(&reference.target[..end], provider)) {
            reference.target.replace_range(..end, type_name);
        }
    }
    found.retain(|reference| is_target(&reference.target));
    found
}

fn of_rule(rule: &Tree) -> Option<OverriddenReference> {
    let target = rule.get("reference")?.as_str()?;
    let (types, arguments) = rule.get("match")?.as_str()?.split_once(':')?;
    Some(OverriddenReference {
        types: glob::alternatives(types.trim())?,
        arguments: glob::alternatives(arguments.trim())?,
        target: target.to_owned(),
    })
}

/// Adds each value within `value` that is nothing but a placeholder such as `{acme_shelf.id}`.
fn add_placeholders(
    type_name: &str,
    address: &str,
    value: &Tree,
    found: &mut Vec<OverriddenReference>,
) {
    let inside = value
        .as_str()
        .and_then(|text| text.strip_prefix('{')?.strip_suffix('}'));
    if let Some(target) = inside.filter(|text| text.contains('.')) {
        found.push(OverriddenReference {
            types: vec![type_name.to_owned()],
            arguments: vec![address.to_owned()],
            target: target.to_owned(),
        });
    }
    for element in value.elements() {
        add_placeholders(type_name, address, element, found);
    }
    for (name, member) in value.members() {
        add_placeholders(type_name, &format!("{address}.{name}"), member, found);
    }
}

/// The resource of each entry such as `{name: blade, of: device}` under `fixtures`, by its name.
fn forms<'a>(overrides: &'a Tree, provider: &str) -> BTreeMap<&'a str, &'a str> {
    let form = |entry: &'a Tree| {
        let name = short(entry.get("name")?.as_str()?, provider);
        Some((name, entry.get("of")?.as_str()?))
    };
    overrides
        .list("fixtures")
        .iter()
        .filter_map(form)
        .into_map()
}

fn short<'a>(type_name: &'a str, provider: &str) -> &'a str {
    let rest = type_name.strip_prefix(provider);
    rest.and_then(|rest| rest.strip_prefix('_'))
        .unwrap_or(type_name)
}
