//! The layers of `tfsdk-rest`: each uses only those below it, and only one touches the private state.

use super::files;
use super::layers::is_test;

const SOURCE: &str = "sdk/tfsdk-rest/src/";

/// From the bottom up. Modules of one row do not see each other.
const LAYERS: &[&[&str]] = &[
    &["declaration", "failure"],
    &["value"],
    &["wire"],
    &["schema", "hooks"],
    &["client", "convergence"],
    &["private_state"],
    &["exchange"],
    &["resource", "data_source", "action", "ephemeral", "custom"],
    &["provider"],
];

const PURE: [&str; 6] = [
    "declaration",
    "value",
    "wire",
    "schema",
    "convergence",
    "private_state",
];

/// Released declarations hold function pointers, whose signatures name public types of higher layers.
const SIGNATURES: [(&str, &str); 4] = [
    ("declaration/custom.rs", "client"),
    ("declaration/hooks.rs", "hooks"),
    ("declaration/layout.rs", "hooks"),
    ("declaration/provider.rs", "hooks"),
];

/// The path below `src` and the code of each file, without comments and tests.
fn sources() -> Vec<(String, String)> {
    let all = files(SOURCE, ".rs").into_iter().filter_map(|(name, text)| {
        let path = name.strip_prefix(SOURCE)?;
        let is_other =
            ["lib.rs", "mock.rs", "random.rs"].contains(&path) || path.contains("_tests/");
        let code = text.split("mod tests {").next()?.lines();
        let code = code.filter(|line| !line.trim_start().starts_with("//"));
        (!is_other && !is_test(&name)).then(|| (path.to_owned(), code.collect()))
    });
    let all: Vec<_> = all.collect();
    assert!(all.len() > 100, "{SOURCE} has moved");
    all
}

fn module(path: &str) -> &str {
    path.split(['/', '.']).next().unwrap_or_default()
}

fn faults(path: &str, code: &str) -> Vec<String> {
    let layer = |module: &str| LAYERS.iter().position(|row| row.contains(&module));
    let own = module(path);
    let Some(own_layer) = layer(own) else {
        return vec![format!(
            "{path}: give `{own}` a layer here and in the crate's lib.rs"
        )];
    };
    let to_root = "super::".repeat(path.trim_end_matches("/mod.rs").split('/').count());
    let paths = code
        .split("crate::")
        .skip(1)
        .chain(code.split(&to_root).skip(1));
    // A group in braces or a re-export of the root has no layer, so it is a fault too.
    let used = paths.filter_map(|rest| {
        rest.split(|c: char| !c.is_alphanumeric() && c != '_')
            .next()
    });
    used.filter(|used| *used != own && !SIGNATURES.contains(&(path, used)))
        .filter(|used| layer(used).is_none_or(|layer| layer >= own_layer))
        .map(|used| format!("{path}: `{own}` uses `{used}`, which is not a layer below it"))
        .collect()
}

#[test]
fn each_layer_uses_only_those_below_it() {
    let all = sources();
    let faults: Vec<_> = all
        .iter()
        .flat_map(|(path, code)| faults(path, code))
        .collect();
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn pure_layers_do_no_io() {
    for (path, code) in sources() {
        let code = code.replace("reqwest::Url", "");
        for word in ["reqwest", "tokio::", "std::fs", "std::net", "async "] {
            let is_pure = PURE.contains(&module(&path));
            assert!(
                !is_pure || !code.contains(word),
                "{path} names `{word}`; move IO to `client`"
            );
        }
    }
}

#[test]
fn only_the_record_has_keys_in_the_private_state() {
    for (path, code) in sources() {
        let has_keys = code.contains(".get_key(") || code.contains(".set_key(");
        assert_eq!(
            has_keys,
            path == "private_state/mod.rs",
            "{path}: use a field of `Record`"
        );
    }
}

#[test]
fn the_order_can_be_broken() {
    for (path, code, count) in [
        (
            "wire/a.rs",
            "use crate::value::at; use super::b; use crate::wire::c;",
            0,
        ),
        ("wire/a.rs", "let a = crate::client::why();", 1),
        ("wire/a.rs", "use super::super::client::Client;", 1),
        ("wire/mod.rs", "use super::client::Client;", 1),
        (
            "wire/a.rs",
            "use crate::Client; use crate::{value, client};",
            2,
        ),
        ("action/mod.rs", "use crate::resource::waiting;", 1),
        ("declaration/kind.rs", "use crate::hooks::Plan;", 1),
        ("new.rs", "", 1),
    ] {
        assert_eq!(faults(path, code).len(), count, "{path}: {code}");
    }
}

/// A hook's own warnings are its author's: `planning` passes them on, and `remote` those of a hook in another process.
#[test]
fn the_runtime_warns_only_through_its_enum() {
    let exempt = [
        "failure/warning.rs",
        "hooks/planning.rs",
        "hooks/remote/forward.rs",
    ];
    let calls = [".warning(", ".attribute_warning(", "Severity::Warning"];
    let mut paths: Vec<_> = sources()
        .into_iter()
        .filter(|(_, code)| calls.iter().any(|call| code.contains(call)))
        .map(|(path, _)| path)
        .collect();
    paths.sort();
    assert_eq!(paths, exempt, "fail, log, or name a kind of `Warning`");
}

#[test]
fn the_manual_lists_each_kind_of_warning() {
    let text_of = |folder, name| files(folder, name).into_iter().next().unwrap().1;
    let code = text_of("sdk/tfsdk-rest/src/failure/", "warning.rs");
    let variants = code
        .lines()
        .skip_while(|line| !line.contains("enum Warning"))
        .take_while(|line| *line != "}")
        .filter(|line| !line.contains("///"))
        .filter_map(|line| line.trim().strip_suffix(','));
    let page = text_of("docs/reference/runtime/", "errors.md");
    let rows = page
        .lines()
        .skip_while(|line| *line != "## Warnings")
        .skip_while(|line| !line.starts_with("| ---"))
        .skip(1)
        .map_while(|line| line.strip_prefix("| ")?.split(" |").next());
    let declared: Vec<_> = variants.map(str::to_lowercase).collect();
    let listed: Vec<_> = rows
        .map(|kind| kind.replace(' ', "").to_lowercase())
        .collect();
    assert!(declared.len() > 5, "the enum has moved");
    assert_eq!(listed, declared);
}
