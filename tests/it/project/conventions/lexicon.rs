//! The word lists of `generator/lower` are in `lexicon`.

use super::layers::is_test;
use super::{files, report};

const SOURCES: &str = "generator/lower/src/";

/// The lists that only findings use. No rule can reach them, because their crate depends on that of the rules.
const ADVISORY: &str = "generator/review/src/findings/checks/words.rs";

/// Lists that judge no name and no prose, and so stay with their code: the reason, then files with their constants.
const SYNTAX: [(&str, &[(&str, &str)]); 4] = [
    (
        "keys of the mapping or the model, and ids of rules",
        &[
            ("evolve/diff/beside.rs", "KINDS"),
            ("evolve/diff/structure.rs", "BY_ATTRIBUTE"),
            ("lower/lifecycle/hooks.rs", "ATTRIBUTE_HOOKS"),
            ("lower/provider/authentication/mapped/login/mod.rs", "USER"),
            ("replay/references.rs", "HOOKS"),
        ],
    ),
    (
        "keywords of OpenAPI and its extensions, JSON:API, HTTP, HTML or jq",
        &[
            ("lower/attribute/extensions.rs", "NAMES SECRET"),
            ("lower/field/conventions/json_api.rs", "MEMBERS"),
            ("lower/operation/parameter.rs", "MANAGED_HEADERS"),
            ("lower/schema/description.rs", "ENTITIES"),
            ("lower/schema/formats.rs", "TEXTS NUMBERS CASELESS"),
            ("lower/schema/suggested.rs", "FORMATS OTHER_FORMATS"),
        ],
    ),
    (
        "names that the generator gives or reserves",
        &[
            ("lower/attribute/additional_properties.rs", "NAMES"),
            (
                "lower/provider/authentication/keys.rs",
                "DIGEST DISCOVERY OAUTH",
            ),
            ("lower/provider/authentication/oidc.rs", "ROLES"),
            ("lower/provider/mod.rs", "RESERVED"),
            ("lower/union/speakeasy.rs", "ORDINALS"),
        ],
    ),
    (
        "text that the generator writes",
        &[
            ("evolve/changelog.rs", "HEADINGS"),
            ("infer/names/publishable.rs", "STEPS"),
            ("infer/names/standalone.rs", "STEPS"),
            ("lower/identity/path_example.rs", "USUAL"),
            ("lower/overrides/canonical_form.rs", "TEXTS"),
        ],
    ),
];

/// The files below `folder` of the crate, by their paths in it, without tests and comments.
fn sources(folder: &str) -> Vec<(String, String)> {
    let code = |text: &str| {
        let text = text.split("#[cfg(test)]\nmod tests {").next();
        let lines = text.unwrap_or_default().lines().map(str::trim);
        Vec::from_iter(lines.filter(|line| !line.starts_with("//"))).join(" ")
    };
    files(&format!("{SOURCES}{folder}"), ".rs")
        .into_iter()
        .filter(|(name, _)| !is_test(name))
        .map(|(name, text)| (name[SOURCES.len()..].to_owned(), code(&text)))
        .collect()
}

/// The names of the constants that are arrays or slices with strings, or strings that are searched for a word.
fn lists(code: &str) -> Vec<&str> {
    let is_searched = |name: &str| {
        let compact = code.replace(' ', "").replace(",)", ")");
        let mut calls = compact.split("is_listed(").skip(1);
        let is_argument = |call: &str| {
            let statement = call.split([';', '{']).next().unwrap_or_default();
            statement.contains(&format!(",{name})"))
        };
        calls.any(is_argument) || compact.contains(&format!("{name}.split"))
    };
    let is_constant = |name: &str| {
        name.chars()
            .all(|letter| matches!(letter, 'A'..='Z' | '0'..='9' | '_'))
    };
    ["const ", "static "]
        .into_iter()
        .flat_map(|keyword| code.split(keyword).skip(1))
        .filter_map(|item| item.split_once(" =")?.0.split_once(": "))
        .filter(|(name, kind)| {
            is_constant(name) && kind.starts_with(['&', '[']) && kind.contains("str")
        })
        .filter(|(name, kind)| kind.contains('[') || is_searched(name))
        .map(|(name, _)| name)
        .collect()
}

#[test]
fn word_lists_are_in_the_lexicon() {
    let mut allowed = Vec::new();
    for (reason, places) in SYNTAX {
        for (file, names) in places {
            allowed.extend(names.split(' ').map(|name| (*file, name, reason)));
        }
    }
    let mut faults = Vec::new();
    for (file, code) in sources("") {
        if file.starts_with("lexicon/") {
            continue;
        }
        for name in lists(&code) {
            match allowed.iter().position(|entry| entry.0 == file && entry.1 == name) {
                Some(index) => _ = allowed.remove(index),
                None => faults.push(format!(
                    "{SOURCES}{file}: `{name}` is a list of strings; move it to `lexicon/`, or to `{ADVISORY}` if \
                     only findings use it; add it to `SYNTAX` if it judges no name and no prose"
                )),
            }
        }
    }
    for (file, name, reason) in allowed {
        faults.push(format!(
            "{SOURCES}{file} has no list `{name}` ({reason}); remove it from `SYNTAX`"
        ));
    }
    report(&faults);
}

/// The first step of each path that leaves the folder of a module. A group of imports gives an empty step.
fn outside_modules<'a>(file: &str, code: &'a str) -> Vec<&'a str> {
    let parent = if file.ends_with("/mod.rs") {
        "super::"
    } else {
        "super::super::"
    };
    ["crate::", parent]
        .into_iter()
        .flat_map(|start| code.split(start).skip(1))
        .filter_map(|path| {
            path.split(|letter: char| !letter.is_alphanumeric() && letter != '_')
                .next()
        })
        .collect()
}

#[test]
fn the_lexicon_uses_no_other_layer() {
    // All but the first are modules of the crates below.
    const ALLOWED: [&str; 4] = ["lexicon", "naming", "openapi", "source"];
    let mut faults = Vec::new();
    for (file, code) in sources("lexicon") {
        for module in outside_modules(&file, &code) {
            if !ALLOWED.contains(&module) {
                faults.push(format!(
                    "{SOURCES}{file}: uses `crate::{module}`; import only {ALLOWED:?}, one by one"
                ));
            }
        }
    }
    report(&faults);
}

#[test]
fn lists_and_layers_are_recognised() {
    assert_eq!(lists(r#"pub const A: [&str; 1] = ["a"];"#), ["A"]);
    assert_eq!(lists(r#"static B: &[(&str, bool)] = &[];"#), ["B"]);
    assert_eq!(
        lists(r#"const C: &str = "a b"; is_listed(&fold(name), C)"#),
        ["C"]
    );
    assert_eq!(lists(r#"const D: &str = "a b"; D .split(' ')"#), ["D"]);
    assert!(lists(r#"const HELP: &str = "remove it"; const SIZES: [u8; 1] = [1];"#).is_empty());
    assert_eq!(
        outside_modules(
            "lexicon/ids.rs",
            "use super::split; use crate::infer::flat;"
        ),
        ["infer"]
    );
    assert_eq!(
        outside_modules("lexicon/mod.rs", "use super::lower;"),
        ["lower"]
    );
}
