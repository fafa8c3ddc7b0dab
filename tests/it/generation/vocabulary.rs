//! `specs/kiosk` shows everything: its crate uses every word of the declaration, and its view has
//! something in every field.

use crate::generation::golden::{inputs, model_of, root, sdk};
use serde_json::Value as Json;
use std::collections::BTreeMap;

const OLD_LOGINS: &str = "only the logins of earlier models have it";
const SESSIONS: &str = "see `authentication::sessions`";

/// Words that the kiosk does not use, and why.
const UNUSED: &[(&str, &str)] = &[
    ("Form::Quantity", "see `api_quirks::conventions`"),
    ("then::further_read", "see `api_quirks::several_requests`"),
    ("then::member_edit", "see `api_quirks::several_requests`"),
    ("Attribute::equal_by", "see `convergence::canonical_forms`"),
    (
        "canonical::canonical_forms",
        "see `convergence::canonical_forms`",
    ),
    ("Attribute::accepts_similar", "see `convergence::verdicts`"),
    (
        "Attribute::may_default_to_true",
        "see `convergence::imports`",
    ),
    (
        "Attribute::keeps_unconfigured",
        "see `convergence::imports`",
    ),
    ("Attribute::lock_version", "see `convergence::written`"),
    ("Attribute::starts_null", "see `convergence::new_elements`"),
    ("Attribute::never_read", "see `convergence::written`"),
    ("Element::moved", "see `convergence::written`"),
    ("Attribute::identifies", "see `convergence::addressing`"),
    ("Attribute::kept_by_mask", "see `convergence::stops`"),
    ("Attribute::kept_by_omission", "see `convergence::stops`"),
    ("Attribute::map_by", "see `convergence::keyed_maps`"),
    ("Migration::Translate", "see `language::value_names`"),
    ("Migration::ToMap", "see `convergence::keyed_maps`"),
    ("Migration::ToList", "see `convergence::keyed_maps`"),
    ("Attribute::maybe_returned", "see `api_quirks::evidence`"),
    ("Attribute::sent_back", "see `sweep::inferred`"),
    (
        "Binding::changes_with",
        "see `convergence::dependent_outputs`",
    ),
    ("Operation::scim", "see `api_quirks::standards`"),
    ("content::exploded", "see `api_quirks::standards`"),
    ("content::bracketed", "see `api_quirks::standards`"),
    ("Binding::inexact_writes", "see `api_quirks::applies`"),
    ("Binding::twins", "see `sweep::twins`"),
    ("Binding::constraints", "see `convergence::argument_rules`"),
    ("Constraint::of", "see `convergence::argument_rules`"),
    ("Constraint::at", "see `convergence::argument_rules`"),
    (
        "constraint::constraint",
        "see `convergence::argument_rules`",
    ),
    ("Binding::read_only", "see `sweep::inferred`"),
    ("DataSource::expressions", "see `sweep::expressions`"),
    ("Action::expressions", "see `sweep::expressions`"),
    ("Ephemeral::expressions", "see `sweep::expressions`"),
    ("Action::polls", "see `sweep::inferred`"),
    ("Binding::expressions", "see `sweep::expressions`"),
    ("Grant::basic_login", "see `authentication::login`"),
    ("Grant::names", OLD_LOGINS),
    ("Grant::as_form", OLD_LOGINS),
    ("Grant::token", OLD_LOGINS),
    ("Login::needs", SESSIONS),
    ("Login::returns_cookies", SESSIONS),
    ("Login::expires", SESSIONS),
    ("Login::expired", SESSIONS),
    ("Login::logout", SESSIONS),
    ("LoginRequest::at_host", SESSIONS),
    ("LoginOutput::matching", SESSIONS),
    ("LoginOutput::url_decoded", SESSIONS),
    (
        "Provider::literal_braces",
        "see `authentication::login_bodies`",
    ),
    ("Grant::login_body", "see `authentication::login_bodies`"),
    ("switch::switch", "see `sweep::whole::pump`"),
    (
        "Binding::ignoring_status",
        "see `api_quirks::applies::statuses`",
    ),
    (
        "Provider::requiring_credentials",
        "see `api_quirks::applies::evidence`",
    ),
    ("Binding::polls", "see `sweep::inferred`"),
    ("Attribute::survives_renames", "see `convergence::origins`"),
    ("Binding::deactivation", "see `advice::runtime::refusals`"),
    ("Binding::max_properties", "see `convergence::constraints`"),
    ("Binding::keeping_omitted", "see `convergence::writes`"),
    ("Binding::unused_updates", "see `convergence::replacing`"),
    (
        "Binding::refreshed_from_list",
        "see `convergence::shared_lists`",
    ),
    ("Resource::safeguards", "see `convergence::safeguards`"),
    (
        "Resource::default_values",
        "see `convergence::default_values`",
    ),
    ("Placement::Form", "see `authentication::forms`"),
    ("Body::ByMethod", "the default, which is left out"),
    ("Equality::Exact", "the default, which is left out"),
    (
        "Style::Tabs",
        "only documents of 2.0 can ask for it, and the kiosk is one of 3.1",
    ),
    ("Style::Cookie", "only documents of 3.2 can ask for it"),
    (
        "Style::CookieCommas",
        "only documents of 3.2 can ask for it",
    ),
    ("Wait::outcome", "see `api_quirks::applies::task_outcomes`"),
    ("Clear::ByBody", "the default, which is left out"),
    ("OnDestroy::Delete", "the default, which is left out"),
    ("OnConflict::AsAnswered", "the default, which is left out"),
];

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

/// Enums whose variants a declaration names; the others have functions.
const NAMED: &[&str] = &[
    "Body",
    "Change",
    "Clear",
    "Equality",
    "Form",
    "IfMatch",
    "Mask",
    "Migration",
    "OnConflict",
    "OnDestroy",
    "Placement",
    "Step",
    "Style",
];

/// A word of the vocabulary and how it looks where it is used.
#[derive(Debug)]
struct Word {
    /// `Attribute::wire`, `operation::get`, `kind::STRING`.
    name: String,
    /// `.wire(`, `get(`, `STRING`.
    spelling: String,
    /// The type of the statics that it belongs into; empty for any.
    item: &'static str,
}

fn words() -> Vec<Word> {
    let folder = root().join("sdk/tfsdk-rest/src/declaration");
    let mut words = Vec::new();
    for entry in std::fs::read_dir(folder).expect("the declaration's source") {
        let path = entry.expect("readable").path();
        let stem = path
            .file_stem()
            .expect("a name")
            .to_string_lossy()
            .into_owned();
        let text = std::fs::read_to_string(&path).expect("readable");
        let (mut owner, mut listed) = (None, None);
        for line in text.lines() {
            if let Some(name) = line.strip_prefix("impl ") {
                owner = name.strip_suffix(" {").filter(|name| !name.contains(' '));
            } else if let Some(name) = line.strip_prefix("pub enum ") {
                listed = name.strip_suffix(" {").filter(|name| NAMED.contains(name));
            } else if line == "}" {
                (owner, listed) = (None, None);
            }
            let declared = line.trim_start();
            if let Some(rest) = declared.strip_prefix("pub const fn ") {
                let name = before(rest, '(');
                let spelling = match (owner, receiver(&text, name)) {
                    // What only reads a declaration is no word of it.
                    (_, Receiver::Borrowed) => continue,
                    (_, Receiver::Taken) => format!(".{name}("),
                    (Some(owner), Receiver::None) => format!("{owner}::{name}("),
                    (None, Receiver::None) => format!("{name}("),
                };
                words.push(Word {
                    name: format!("{}::{name}", owner.unwrap_or(&stem)),
                    spelling,
                    item: item(owner, &stem),
                });
            } else if let Some(rest) = declared.strip_prefix("pub const ") {
                let name = before(rest, ':').to_owned();
                words.push(Word {
                    name: format!("{stem}::{name}"),
                    spelling: name,
                    item: item(None, &stem),
                });
            } else if let Some(listed) = listed
                && line.starts_with("    ")
                && declared.starts_with(|c: char| c.is_ascii_uppercase())
            {
                let name = format!("{listed}::{}", before(declared, '(').trim_end_matches(','));
                words.push(Word {
                    spelling: name.clone(),
                    name,
                    item: "",
                });
            }
        }
    }
    words
}

enum Receiver {
    None,
    Taken,
    Borrowed,
}

fn receiver(text: &str, name: &str) -> Receiver {
    let start = text
        .find(&format!("const fn {name}("))
        .expect("declared here");
    let parameters = before(&text[start..], ')');
    match () {
        () if parameters.contains("mut self") => Receiver::Taken,
        () if parameters.contains("self") => Receiver::Borrowed,
        () => Receiver::None,
    }
}

fn before(text: &str, end: char) -> &str {
    text.split(end).next().unwrap_or(text).trim()
}

/// The type of the statics in which the words of a type or file stand.
fn item(owner: Option<&str>, stem: &str) -> &'static str {
    match (owner, stem) {
        (Some("Resource"), _) => "Resource",
        (Some("Binding"), _) => "Binding",
        (Some("Login" | "LoginRequest" | "LoginOutput"), _) => "Provider",
        (Some("DataSource"), _) => "DataSource",
        (Some("Action"), _) => "Action",
        (Some("Ephemeral"), _) => "Ephemeral",
        (Some("Provider"), _) | (_, "authentication") => "Provider",
        (Some("Attribute"), _) | (_, "attribute" | "kind" | "literal" | "validator") => {
            "&[Attribute]"
        }
        _ => "",
    }
}

/// The right sides of all statics of the kiosk's crate, with their types and without texts.
fn statics() -> Vec<(String, String)> {
    let folder = root().join("generated/terraform-provider-kiosk/src");
    let mut found = Vec::new();
    for folder in [
        folder.clone(),
        folder.join("resources"),
        folder.join("data_sources"),
        folder.join("actions"),
        folder.join("ephemeral_resources"),
        folder.join("objects"),
        folder.join("custom"),
    ] {
        for entry in std::fs::read_dir(folder).expect("the generated crate") {
            let path = entry.expect("readable").path();
            if !path.is_file() {
                continue;
            }
            let text = std::fs::read_to_string(path).expect("readable");
            for item in text.split("static ").skip(1) {
                let item = item.split(";\n").next().unwrap_or(item);
                if let Some((left, right)) = item.split_once(" =") {
                    let (_, of_type) = left.split_once(": ").expect("statics have types");
                    found.push((of_type.to_owned(), without_texts(right)));
                }
            }
        }
    }
    found
}

fn without_texts(code: &str) -> String {
    let mut plain = String::new();
    let (mut inside, mut escaped) = (false, false);
    for character in code.chars() {
        match character {
            '"' if !escaped => {
                inside = !inside;
                plain.push('"');
            }
            other if !inside => plain.push(other),
            _ => {}
        }
        escaped = inside && character == '\\' && !escaped;
    }
    plain
}

fn uses(code: &str, spelling: &str) -> bool {
    code.match_indices(spelling).any(|(start, found)| {
        let end = start + found.len();
        let free = spelling.starts_with('.')
            || !code[..start].ends_with(|c: char| c.is_alphanumeric() || "_.:".contains(c));
        let whole = spelling.ends_with('(')
            || !code[end..].starts_with(|c: char| c.is_alphanumeric() || c == '_');
        free && whole
    })
}

#[test]
fn the_kiosk_uses_every_word_of_the_declaration() {
    let (words, statics) = (words(), statics());
    assert!(words.len() > 80, "only {} words: {words:?}", words.len());
    let mut faults = Vec::new();
    for word in &words {
        let used = statics
            .iter()
            .filter(|(of_type, _)| word.item.is_empty() || of_type == word.item)
            .any(|(_, code)| uses(code, &word.spelling));
        let excused = UNUSED.iter().any(|(name, _)| *name == word.name);
        match (used, excused) {
            (false, false) => faults.push(format!("{} is not used", word.name)),
            (true, true) => faults.push(format!("{} is used after all", word.name)),
            _ => {}
        }
    }
    for (name, _) in UNUSED {
        if !words.iter().any(|word| word.name == *name) {
            faults.push(format!("{name} is no word of the declaration"));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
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
    (16, 572),
];

#[test]
fn a_new_word_raises_the_api_level() {
    let manifest = std::fs::read_to_string(root().join("sdk/tfsdk-rest/Cargo.toml"));
    let manifest = manifest.expect("a manifest");
    let mut lines = manifest.lines();
    let level = lines.find_map(|line| line.strip_prefix("api-level = ")?.parse().ok());
    let present = (
        level.expect("an API level"),
        words().len() + other_variants(),
    );
    assert!(LEVELS.is_sorted_by(|earlier, later| earlier.0 < later.0));
    assert_eq!(
        LEVELS.last(),
        Some(&present),
        "an older SDK cannot compile a new word: raise `api-level`, and add a row to `LEVELS`"
    );
}

/// The number of variants in the declaration's enums that are not among `NAMED`.
fn other_variants() -> usize {
    let folder = root().join("sdk/tfsdk-rest/src/declaration");
    let mut count = 0;
    for entry in std::fs::read_dir(folder).expect("the declaration's source") {
        let text = std::fs::read_to_string(entry.expect("readable").path()).expect("readable");
        for item in text.split("\npub enum ").skip(1) {
            if NAMED.contains(&before(item, '{')) {
                continue;
            }
            let body = item.lines().skip(1).take_while(|line| *line != "}");
            let is_variant = |line: &&str| line.trim_start().starts_with(char::is_uppercase);
            count += body.filter(is_variant).count();
        }
    }
    count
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

#[test]
fn these_rules_can_fail() {
    assert!(uses(".create(post(\"\"))", "post("));
    assert!(!uses("repost(\"\")", "post("));
    assert!(!uses(".delete(x)", "delete("));
    assert!(uses("list(\"\", &JSON)", "JSON"));
    assert!(!uses("JSON_TEXT", "JSON"));
    assert_eq!(
        without_texts(r#"doc("say \"get(\" now").x"#),
        r#"doc("").x"#
    );
}
