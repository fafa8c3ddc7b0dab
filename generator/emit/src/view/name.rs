//! Derives the names of Rust modules, statics and files from Terraform names, without collisions.

use crate::naming::identifier;
pub use crate::naming::package;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::IntoMap;

const KEYWORDS: &str = " abstract as async await become box break const continue crate do dyn else \
    enum extern false final fn for gen if impl in let loop macro match mod move mut override priv \
    pub ref return self static struct super trait true try type typeof union unsafe unsized use \
    virtual where while yield ";

/// Names of devices, which Windows gives to no file.
const DEVICES: &str = " aux con nul prn com1 com2 com3 com4 com5 com6 com7 com8 com9 lpt1 lpt2 \
    lpt3 lpt4 lpt5 lpt6 lpt7 lpt8 lpt9 ";

/// Names that a file of declarations has or imports.
const TAKEN: &[&str] = &[
    "ACTION",
    "ACTIONS",
    "ARGUMENTS",
    "ATTRIBUTES",
    "BINDING",
    "BOOLEAN",
    "DATA_SOURCE",
    "DATA_SOURCES",
    "ENDPOINT",
    "EPHEMERAL",
    "EPHEMERALS",
    "INTEGER",
    "JSON",
    "NUMBER",
    "PROVIDER",
    "RESOURCE",
    "RESOURCES",
    "STRING",
];

/// Longer names are cut.
const LENGTH: usize = 56;

fn is_listed(list: &str, name: &str) -> bool {
    list.contains(&format!(" {name} "))
}

/// FNV-1a: short, and the same on all machines.
fn digest(text: &str) -> u64 {
    text.bytes().fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
        (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
    })
}

/// Removes the provider's prefix: `acme_pet` becomes `pet`.
pub fn without_prefix<'a>(provider: &str, type_name: &'a str) -> &'a str {
    type_name
        .strip_prefix(provider)
        .and_then(|rest| rest.strip_prefix('_'))
        .filter(|rest| !rest.is_empty())
        .unwrap_or(type_name)
}

/// The module in `src/hooks` that has a resource's hooks.
pub fn hook_module(model: &crate::model::Provider, type_name: &str) -> String {
    let names = model
        .resources
        .keys()
        .map(|name| without_prefix(&model.name, name));
    modules(names)
        .remove(without_prefix(&model.name, type_name))
        .unwrap_or_default()
}

pub(crate) fn is_module_name(name: &str) -> bool {
    identifier(name) == name && !is_listed(KEYWORDS, name)
}

/// Maps each name to a module name.
pub fn modules<'a>(names: impl Iterator<Item = &'a str>) -> BTreeMap<&'a str, String> {
    distinct(names, |name| {
        let mut module = identifier(name);
        if is_listed(KEYWORDS, &module) || is_listed(DEVICES, &module) {
            module.push('_');
        }
        module
    })
}

/// Maps each name to a file name without extension.
pub fn files<'a>(names: impl Iterator<Item = &'a str>) -> BTreeMap<&'a str, String> {
    distinct(names, |name| {
        let mut file = identifier(name);
        if is_listed(DEVICES, &file) {
            file.push('_');
        }
        file
    })
}

/// Maps each object path (`owner.address`) to the name of a static.
pub fn statics<'a>(paths: impl Iterator<Item = &'a str>) -> BTreeMap<&'a str, String> {
    distinct(paths, |path| {
        let name = identifier(path).to_ascii_uppercase();
        if TAKEN.contains(&name.as_str()) {
            return format!("{name}_ATTRIBUTES");
        }
        name
    })
}

/// Names that would collide or be too long get a digest of their source.
fn distinct<'a>(
    sources: impl Iterator<Item = &'a str>,
    spell: impl Fn(&str) -> String,
) -> BTreeMap<&'a str, String> {
    disambiguate(sources.map(|source| (source, spell(source))).collect())
}

fn disambiguate(spelled: Vec<(&str, String)>) -> BTreeMap<&str, String> {
    let spelled: BTreeMap<_, _> = spelled.into_map();
    let mut count: BTreeMap<String, usize> = BTreeMap::new();
    for name in spelled.values() {
        *count.entry(name.clone()).or_default() += 1;
    }
    let mut used: BTreeSet<String> = count.keys().cloned().collect();
    let mut names = BTreeMap::new();
    for (source, name) in spelled {
        if count[&name] == 1 && name.len() <= LENGTH {
            names.insert(source, name);
            continue;
        }
        let start: String = name.chars().take(LENGTH - 17).collect();
        // Two underscores in a row are no snake case to rustc.
        let start = start.trim_end_matches('_');
        let upper = name.bytes().any(|byte| byte.is_ascii_uppercase());
        let mut salt = source.to_owned();
        let unique = loop {
            let digits = format!("{:016x}", digest(&salt));
            let digits = if upper {
                digits.to_ascii_uppercase()
            } else {
                digits
            };
            let candidate = format!("{start}_{digits}");
            if used.insert(candidate.clone()) {
                break candidate;
            }
            salt.push('.');
        };
        names.insert(source, unique);
    }
    names
}
