//! The SDK's `api-level` follows the words of the declaration, and the view of `specs/kiosk` has something in every field.

use crate::generation::golden::{inputs, model_of, root, sdk};
use serde_json::Value as Json;
use std::collections::BTreeMap;

/// Fields of the view that are empty for the kiosk, and why.
const EMPTY: &[(&str, &str)] = &[
    ("actions[].page.timeouts[]", "a section of resources"),
    ("data_sources[].page.timeouts[]", "a section of resources"),
    ("ephemeral[].page.timeouts[]", "a section of resources"),
    ("lists[].timeouts[]", "a section of resources"),
    (
        "provider.manifest.standalone[]",
        "the golden crates are members of this workspace",
    ),
    (
        "provider.manifest.excluded[]",
        "the golden crates vendor no SDK",
    ),
    (
        "data_sources[].page.imports[]",
        "data sources are not imported",
    ),
    ("actions[].page.imports[]", "actions are not imported"),
    (
        "ephemeral[].page.categories[]",
        "the kiosk's ephemeral resources have no tag",
    ),
    ("lists[].imports[]", "lists are not imported"),
    (
        "ephemeral[].page.imports[]",
        "ephemeral resources are not imported",
    ),
];

/// The source of each file of the declaration, except that of its macro.
fn sources() -> Vec<String> {
    let folder = root().join("sdk/tfsdk-rest/src/declaration");
    let entries = std::fs::read_dir(folder).expect("the declaration's source");
    entries
        .map(|entry| entry.expect("readable").path())
        .filter(|path| !path.ends_with("builder.rs"))
        .map(|path| std::fs::read_to_string(path).expect("readable"))
        .collect()
}

/// The number of hand-written functions, methods and constants. A method that only reads a declaration is no word of it.
fn builders(source: &str) -> usize {
    let items = source
        .lines()
        .filter_map(|line| line.trim_start().strip_prefix("pub const "));
    items.filter(|item| !item.contains("(&self")).count()
}

/// The number of constructors and setters that `builder!` declares.
fn table_entries(source: &str) -> usize {
    let is_setter = |line: &str| line.starts_with("        pub") && line.contains(" => ");
    source
        .lines()
        .filter(|line| *line == "builder! {" || is_setter(line))
        .count()
}

/// The number of variants of public enums.
fn variants(source: &str) -> usize {
    let enums = source.split("\npub enum ").skip(1);
    enums
        .flat_map(|item| item.lines().skip(1).take_while(|line| *line != "}"))
        .filter(|line| line.trim_start().starts_with(char::is_uppercase))
        .count()
}

/// `gen-declared` could call such a method, but the `static` of a crate could not.
#[test]
fn no_builder_lacks_const() {
    let sources = sources();
    let lines = sources.iter().flat_map(|source| source.lines());
    let faults: Vec<_> = lines
        .filter(|line| line.trim_start().starts_with("pub fn ") && !line.contains("(&self"))
        .collect();
    assert_eq!(faults, [""; 0]);
}

/// The number of words in the SDK of each `api-level`.
const LEVELS: &[(usize, usize)] = &[
    (5, 498),
    (6, 499),
    (7, 499),
    (8, 503),
    (9, 512),
    (10, 516),
    (11, 535),
    (12, 541),
    (13, 553),
    (14, 560),
    (15, 567),
    (16, 588),
];

#[test]
fn a_new_word_raises_the_api_level() {
    let manifest = std::fs::read_to_string(root().join("sdk/tfsdk-rest/Cargo.toml"));
    let manifest = manifest.expect("a manifest");
    let mut lines = manifest.lines();
    let level = lines.find_map(|line| line.strip_prefix("api-level = ")?.parse().ok());
    let sources = sources();
    let words = sources
        .iter()
        .map(|source| builders(source) + table_entries(source) + variants(source));
    let present = (level.expect("an API level"), words.sum());
    assert!(LEVELS.is_sorted_by(|earlier, later| earlier.0 < later.0));
    assert_eq!(
        LEVELS.last(),
        Some(&present),
        "an older SDK cannot compile a new word: raise `api-level`, and add a row to `LEVELS`"
    );
}

#[test]
fn the_kiosk_fills_every_field_of_the_view() {
    let (document, mapping) = inputs("kiosk");
    let model = model_of(document, mapping, "kiosk");
    let sdk = sdk();
    let whole = generator::view::Crate::new(&model, &sdk);
    let mut fields = BTreeMap::new();
    let files = [
        ("provider", serde_json::to_value(whole.provider())),
        (
            "resources",
            serde_json::to_value(whole.resources().collect::<Vec<_>>()),
        ),
        (
            "data_sources",
            serde_json::to_value(whole.data_sources().collect::<Vec<_>>()),
        ),
        (
            "lists",
            serde_json::to_value(whole.lists().collect::<Vec<_>>()),
        ),
        (
            "actions",
            serde_json::to_value(whole.actions().collect::<Vec<_>>()),
        ),
        (
            "ephemeral",
            serde_json::to_value(whole.ephemeral().collect::<Vec<_>>()),
        ),
        (
            "hooks",
            serde_json::to_value(whole.hooks().collect::<Vec<_>>()),
        ),
        (
            "keys",
            serde_json::to_value(whole.keys().collect::<Vec<_>>()),
        ),
        ("custom", serde_json::to_value(whole.custom())),
        (
            "shared",
            serde_json::to_value(whole.shared().collect::<Vec<_>>()),
        ),
        (
            "examples",
            serde_json::to_value(whole.examples().collect::<Vec<_>>()),
        ),
    ];
    for (name, file) in files {
        walk(&file.expect("a view is data"), name, &mut fields);
    }
    assert!(fields.len() > 30, "{fields:?}");
    for (field, filled) in &fields {
        let excused = EMPTY.iter().any(|(name, _)| name == field);
        assert_ne!(*filled, excused, "{field}: filled is {filled}");
    }
}

/// Which fields there are, and whether each has something in it somewhere.
fn walk(json: &Json, path: &str, fields: &mut BTreeMap<String, bool>) {
    match json {
        Json::Object(members) => {
            for (name, member) in members {
                walk(member, &format!("{path}.{name}"), fields);
            }
        }
        Json::Array(elements) => {
            let path = format!("{path}[]");
            *fields.entry(path.clone()).or_default() |= !elements.is_empty();
            for element in elements {
                walk(element, &path, fields);
            }
        }
        scalar => {
            let filled = scalar.as_str().is_none_or(|text| !text.is_empty());
            *fields.entry(path.to_owned()).or_default() |= filled;
        }
    }
}
