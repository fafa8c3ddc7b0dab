//! A new crate as its owner gets it: the code of the guides to hooks and hand-written resources, its first tests, and its place in a workspace.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;
use tempfile::TempDir;
use tests::build;

const PAGE: &str = include_str!("../../../docs/guides/rust.md");

fn blocks(fence: &str) -> impl Iterator<Item = &str> {
    let starts = PAGE.split(fence).skip(1);
    starts.filter_map(|rest| rest.split("```").next())
}

fn project() -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    let mapping = blocks("```yaml\n").next().unwrap();
    fs::write(folder.path().join("mapping.yaml"), mapping).unwrap();
    fs::write(
        folder.path().join("openapi.yaml"),
        include_str!("../live/shop.yaml"),
    )
    .unwrap();
    folder
}

#[track_caller]
fn succeed(command: &mut Command) -> String {
    let output = command.output().unwrap();
    let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    assert!(output.status.success(), "{text}");
    text
}

fn generator(folder: &Path, words: &str) -> Command {
    let mut command = Command::new(build::program("gen"));
    command
        .args(words.split(' '))
        .args(["--spec", "openapi.yaml"])
        .current_dir(folder);
    command
}

fn cargo(folder: &Path, words: &str) -> String {
    succeed(
        tfsdk_testing::cargo::command()
            .args(words.split(' '))
            .current_dir(folder),
    )
}

#[test]
#[ignore = "slow"]
fn the_code_of_the_page_compiles_and_passes() {
    let project = project();
    let folder = project.path();
    succeed(
        generator(folder, "provider --out .")
            .arg("--sdk")
            .arg(build::root().join("sdk")),
    );
    let mut tests = Vec::new();
    for block in blocks("```rust\n// ") {
        let (file, code) = block.split_once('\n').unwrap();
        fs::write(folder.join(file), code).unwrap();
        tests.extend(file.starts_with("tests/").then_some(file));
    }
    assert_eq!(tests.len(), 3);
    build::linked(folder);
    for file in tests {
        let report = succeed(&mut Command::new(build::linked_tests(folder, file)));
        assert!(report.contains("1 passed"), "{report}");
    }
}

#[test]
fn a_first_test_comes_only_with_a_new_hook_file() {
    let project = project();
    let test = project.path().join("tests/shelf_hooks.rs");
    let mut generate = generator(project.path(), "provider --out . --sdk 0.1");
    succeed(&mut generate);
    succeed(&mut generate);
    fs::remove_file(&test).expect("the first test");
    succeed(&mut generate);
    assert!(!test.exists());
}

#[test]
fn placeholders_of_the_live_test_do_not_break_the_mock() {
    let project = project();
    fs::write(project.path().join("mapping.yaml"), "{}").unwrap();
    let overrides =
        "resources: {shop_box: {create: {shelf_id: '{shop_shelf.id}', name: 'a{unique_number}'}}}";
    fs::write(project.path().join("overrides.yaml"), overrides).unwrap();
    let report = succeed(&mut generator(
        project.path(),
        "test box --overrides overrides.yaml",
    ));
    assert!(report.contains("1 passed"), "{report}");
}

#[test]
fn the_tests_of_a_new_crate_reuse_its_build() {
    let project = project();
    succeed(&mut generator(project.path(), "provider --out ."));
    let [built, tested] = ["no-dev", "normal,build,dev"].map(|edges| {
        let words = format!("tree --quiet --offline --locked --color=never --prefix=none --format={{p}}{{f}} --edges={edges}");
        let tree = cargo(project.path(), &words).replace(" (*)", "");
        BTreeSet::from_iter(tree.lines().map(str::to_owned))
    });
    let twice = &built - &tested;
    assert!(
        twice.is_empty(),
        "the tests enable further features of {twice:#?}; enable them in `tfsdk-rest`"
    );
}

#[test]
fn cargo_accepts_a_new_crate_inside_any_workspace() {
    let sdk = build::root().join("sdk/tfsdk-rest");
    let sdk = format!("dependencies.tfsdk-rest.path = '{}'", sdk.display());
    for (members, dependencies, inherits, warns) in [
        ("members = ['crates/*']", &*sdk, true, false),
        ("members = ['./crates/shop/']", &sdk, true, false),
        ("members = []", &sdk, false, false),
        (
            "members = ['crates/*']\nexclude = ['crates/shop']",
            &sdk,
            false,
            false,
        ),
        ("members = []", "", false, false),
        ("members = ['crates/*']", "", false, true),
    ] {
        let project = project();
        let workspace = format!("[workspace]\n{members}\n{dependencies}\n");
        fs::write(project.path().join("Cargo.toml"), &workspace).unwrap();
        let report = succeed(&mut generator(project.path(), "provider --out crates/shop"));
        assert_eq!(report.contains("under its `exclude`"), warns, "{workspace}");
        let folder = project.path().join("crates/shop");
        let manifest = fs::read_to_string(folder.join("Cargo.toml")).unwrap();
        assert_eq!(
            manifest.contains("tfsdk-rest.workspace"),
            inherits,
            "{workspace}"
        );
        cargo(&folder, "metadata --no-deps --offline --format-version=1");
    }
}
