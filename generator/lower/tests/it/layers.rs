//! The folders of `lower` have no import cycles, and `infer` depends on the document alone.

use std::fs;
use std::path::{Path, PathBuf};

fn source(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("src").join(path)
}

/// The Rust files at or below `path`.
fn files(path: PathBuf) -> Vec<PathBuf> {
    match fs::read_dir(&path) {
        Ok(entries) => entries
            .flat_map(|entry| files(entry.expect("readable").path()))
            .collect(),
        Err(_) => Vec::from_iter(
            path.extension()
                .is_some_and(|end| end == "rs")
                .then_some(path),
        ),
    }
}

/// The names that follow `prefix` in the code, also in braces.
fn imports(text: &str, prefix: &str) -> Vec<String> {
    let code: String = text
        .lines()
        .filter(|line| !line.trim().starts_with("//"))
        .collect();
    let paths = code
        .split(prefix)
        .skip(1)
        .flat_map(|rest| match rest.strip_prefix('{') {
            Some(group) => group[..group.find(';').expect("a use")]
                .split(',')
                .collect(),
            None => vec![rest],
        });
    let name = |path: &str| {
        path.trim()
            .chars()
            .take_while(|c| c.is_alphanumeric() || *c == '_')
            .collect()
    };
    paths
        .map(name)
        .filter(|name: &String| !name.is_empty())
        .collect()
}

#[test]
fn imports_are_found() {
    let text = "// x::no\nuse x::a::B;\nuse x::{\n    c_d, e::F,\n};\nfn f() { x::g::h() }";
    assert_eq!(imports(text, "x::"), ["a", "c_d", "e", "g"]);
}

#[test]
fn folders_of_lower_use_only_those_listed_before_them() {
    let index = source("lower/mod.rs");
    let listed = fs::read_to_string(&index).expect("readable");
    let order: Vec<&str> = listed
        .lines()
        .filter_map(|line| {
            line.strip_prefix("//! |")?
                .strip_suffix("` |")?
                .rsplit('`')
                .next()
        })
        .collect();
    for file in files(source("lower")).iter().filter(|file| **file != index) {
        let module = file
            .strip_prefix(source("lower"))
            .expect("inside")
            .with_extension("");
        let steps: Vec<_> = module.iter().filter(|step| *step != "mod").collect();
        let rank = order.iter().position(|name| steps[0] == *name);
        let rank = rank.unwrap_or_else(|| panic!("list {:?} in lower/mod.rs", steps[0]));
        let text = fs::read_to_string(file).expect("readable");
        let code = text.split("mod tests {").next().unwrap_or_default();
        for prefix in ["crate::lower::", &"super::".repeat(steps.len())] {
            for used in imports(code, prefix) {
                assert!(
                    order[..=rank].contains(&used.as_str()),
                    "{module:?} uses `{used}`, which lower/mod.rs does not list before it"
                );
            }
        }
    }
}

#[test]
fn the_audit_uses_no_rule_and_not_the_mapping() {
    let allowed = [
        "audit", "fit", "lexicon", "model", "naming", "openapi", "source",
    ];
    let folders = ["audit", "../../review/src/findings/checks"].map(|folder| files(source(folder)));
    assert!(folders.iter().all(|files| !files.is_empty()));
    for file in folders.concat() {
        // A repair names keys, whose table says nothing about a user's mapping.
        let text = fs::read_to_string(&file).expect("readable");
        for used in imports(&text.replace("crate::mapping::keys::", ""), "crate::") {
            assert!(allowed.contains(&used.as_str()), "{file:?} uses `{used}`");
        }
    }
}

#[test]
fn inference_uses_neither_the_mapping_nor_diagnostics() {
    let allowed = ["infer", "lexicon", "model", "naming", "openapi", "source"];
    let all = files(source("infer"));
    assert!(!all.is_empty());
    for file in all {
        for used in imports(&fs::read_to_string(&file).expect("readable"), "crate::") {
            assert!(allowed.contains(&used.as_str()), "{file:?} uses `{used}`");
        }
    }
}
