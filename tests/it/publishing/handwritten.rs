//! Hand-written files survive regeneration, and the compiler names the one that no longer fits.

use super::{GENERATE, Repository, assert_has};
use tests::build;

fn mapping(variable: &str) -> String {
    format!(
        "resources:\n  variable: {{{variable}}}\ncustom: {{resources: [a], data_sources: [b], functions: [c]}}\n"
    )
}

#[test]
fn regeneration_neither_overwrites_nor_removes_them() {
    let repository = Repository::new(&mapping("hooks: [plan]"));
    repository.write("docs/guides/upgrading.md", "# Upgrading\n");
    let edited = [
        ".github/workflows/release.yml",
        "docs/functions/c.md",
        "docs/guides/upgrading.md",
        "docs/resources/a.md",
        "src/custom/a_resource.rs",
        "src/custom/b_data_source.rs",
        "src/custom/c_function.rs",
        "src/hooks/variable.rs",
    ]
    .map(|file| (file, repository.read(file) + "edited\n"));
    for (file, text) in &edited {
        repository.write(file, text);
    }
    repository.shell(&format!("{GENERATE} --check"), 0);
    for mapping in [&mapping("hooks: [plan, before_read]"), "version: 1"] {
        repository.regenerate(mapping);
        for (file, text) in &edited {
            assert_eq!(&repository.read(file), text, "{file}");
        }
    }
}

/// Checks types against the SDK that is built already, without generating code.
#[track_caller]
fn type_check(repository: &Repository, code: i32) -> String {
    let arguments = build::link_arguments(&["tfsdk_rest"]);
    let quoted = String::from_iter(arguments.iter().map(|one| format!(" {one:?}")));
    repository.shell(
        &format!(
            "CARGO_PKG_VERSION=0.1.0 rustc src/main.rs --edition 2024 --emit metadata{quoted}"
        ),
        code,
    )
}

const HOOK: &str = "use tfsdk_rest::hooks::{Maybe, Outcome, Planning};
pub fn plan(planning: &mut Planning<'_>) -> Outcome {
    let _: Maybe<Vec<String>> = planning.plan().get(crate::keys::variable::TAGS);
    Ok(())
}
";

#[test]
fn compile_errors_name_the_hook_to_change() {
    let repository = Repository::new(&mapping("hooks: [plan]"));
    repository.write("src/hooks/variable.rs", HOOK);
    type_check(&repository, 0);
    for (change, expected) in [
        (
            "hooks: [plan], attributes: {tags: {type: json}}",
            ["src/hooks/variable.rs:3:", "mismatched types"],
        ),
        (
            "hooks: [plan], attributes: {tags: {rename: labels}}",
            ["src/hooks/variable.rs:3:", "`TAGS`"],
        ),
        (
            "hooks: [plan, before_read]",
            ["`before_read`", "Define it in src/hooks/variable.rs"],
        ),
    ] {
        repository.regenerate(&mapping(change));
        assert_has(&type_check(&repository, 1), &expected);
    }
}

#[test]
fn a_hook_that_is_listed_later_is_printed_ready_to_paste() {
    let repository = Repository::new(&mapping("hooks: [plan]"));
    repository.write(
        "src/hooks/variable.rs",
        &format!("{HOOK}// pub fn before_read\n"),
    );
    repository.write(
        "mapping.yaml",
        &mapping("hooks: [plan, before_read, encode.name]"),
    );
    let warning = repository.shell(&format!("{GENERATE} >/dev/null"), 0);
    assert_has(&warning, &["src/hooks/variable.rs` lacks a hook"]);
    let (_, code) = warning.split_once("add this to the file:").expect("code");
    repository.write("src/hooks/variable.rs", &format!("{HOOK}{code}"));
    type_check(&repository, 0);
    assert!(!repository.shell(GENERATE, 0).contains("lacks a hook"));
}

#[test]
fn a_stub_is_reported_until_it_has_code() {
    const STUB: &str = "src/hooks/before_request.rs";
    let repository = Repository::new("provider: {hooks: [before_request]}");
    let stub = repository.read(STUB);
    repository.write(STUB, &format!("// To do.\n{stub}"));
    let note = "before_request.rs` is a stub without your code, so the `before_request` hook \
        signs no request";
    assert_has(&repository.shell(GENERATE, 0), &[note]);
    repository.shell(&format!("rm Cargo.toml {STUB}"), 0);
    let first = repository.shell(GENERATE, 0);
    assert_has(&first, &[note, &format!("Next: $EDITOR ./{STUB}")]);
    repository.write(STUB, &stub.replace("let _ = attempt;", "sign(attempt)?;"));
    assert!(!repository.shell(GENERATE, 0).contains("stub"));
}
