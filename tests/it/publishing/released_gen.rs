//! A `gen` that is built as a release is, from a local git repository, and the crates that take the SDK from there.

use super::{Repository, assert_has};
use std::path::{Path, PathBuf};
use tests::build;

const GENERATE: &str = "./gen provider --spec openapi.yaml --out crate";

/// Fixed, so that the same files give the same commit, and Cargo keeps one checkout of them.
const COMMIT: &str = "GIT_AUTHOR_DATE='@0 +0000' GIT_COMMITTER_DATE='@0 +0000' \
    git -c user.name=a -c user.email=a@example.com -c commit.gpgsign=false commit --quiet --allow-empty -m release";

fn project(mapping: &str) -> Repository {
    let project = Repository(tempfile::tempdir().expect("a folder"));
    project.write(
        "openapi.yaml",
        &crate::generation::golden::inputs("prefect").0,
    );
    project.write("mapping.yaml", mapping);
    project
}

/// Commits `files`, a folder, in a new repository at `checkout`, and returns the commit.
fn commit(project: &Repository, files: &Path, checkout: &Path) -> String {
    let script = format!(
        "rm -rf {checkout:?}; mkdir -p {checkout:?}/generator; cd {checkout:?}
        git init --quiet
        git --work-tree {files:?} add --all
        {COMMIT}
        git rev-parse HEAD"
    );
    project.shell(&script, 0).trim().to_owned()
}

/// A repository with one file, in place of this project's.
fn small_checkout(project: &Repository) -> (PathBuf, String) {
    project.write("files/README.md", "A release");
    let checkout = project.path().join("checkout");
    let commit = commit(project, &project.path().join("files"), &checkout);
    (checkout, commit)
}

fn build_gen(project: &Repository, url: &str, checkout: &Path) -> Result<(), String> {
    build::released_gen(url, checkout, &project.path().join("gen"))
}

#[test]
#[ignore = "slow"]
fn a_release_is_not_built_with_credentials_or_without_a_commit() {
    let project = project("{}");
    let (checkout, _) = small_checkout(&project);
    let errors = build_gen(&project, "https://ann:hunter2@git.example/gen", &checkout);
    let errors = errors.expect_err("credentials");
    assert_has(&errors, &["GEN_REPOSITORY must have no credentials"]);
    assert!(!errors.contains("hunter2"), "{errors}");
    let errors = build_gen(&project, "https://git.example/gen", project.path());
    assert_has(&errors.expect_err("no commit"), &["needs a git checkout"]);
}

#[test]
#[ignore = "slow"]
fn a_crate_follows_the_release_that_regenerates_it_unless_it_is_vendored() {
    let url = "https://git.example/gen";
    let project = project("{}");
    let (checkout, commit) = small_checkout(&project);
    build_gen(&project, url, &checkout).expect("gen builds");

    project.shell(&format!("{GENERATE} --sdk {url}#fedcba9"), 0);
    project.write("crate/Cargo.lock", "# The user's\n");
    project.shell(&format!("{GENERATE} --check"), 3);
    assert_has(&project.shell(GENERATE, 0), &["run `cargo fetch`"]);
    let manifest = project.read("crate/Cargo.toml");
    let source = format!("{{ git = \"{url}\", rev = \"{commit}\" }}");
    assert_eq!(manifest.matches(&source).count(), 2, "{manifest}");
    assert_eq!(project.read("crate/Cargo.lock"), "# The user's\n");

    // The generated workflow compiles gen from that commit, and checks the crate with a gen that is no release.
    let install = "cargo() { echo \"$*\"; }; export -f cargo; bash crate/scripts/install-gen.sh";
    let arguments = format!("--git {url} --rev {commit} generator");
    assert_has(&project.shell(install, 0), &[&arguments]);
    project.shell(
        "\"$GEN\" provider --spec openapi.yaml --out crate --check",
        0,
    );

    project.shell(&format!("{GENERATE} --sdk vendored"), 0);
    project.shell(&format!("{GENERATE} --check"), 0);
}

mod builds {
    use super::*;

    #[test]
    #[ignore = "slow"]
    fn a_new_crate_builds_with_its_lock_and_passes_its_tests() {
        let project = project("resources: {variable: {hooks: [plan]}}");
        // Cargo keeps a clone for each URL, so every run has the same one.
        let checkout = build::target().join("released");
        let commit = commit(&project, &build::root(), &checkout);
        let url = format!("file://{}", checkout.display());
        build_gen(&project, &url, &checkout).expect("gen builds");

        project.shell(GENERATE, 0);
        assert!(!project.path().join("crate/vendored-sdk").exists());
        let lock = project.read("crate/Cargo.lock");
        assert_has(&lock, &[&format!("git+{url}?rev={commit}#{commit}")]);

        let run = |program: &mut std::process::Command| {
            let output = program.output().expect("it starts");
            let text =
                String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
            assert!(output.status.success(), "{program:?}\n{text}");
            text
        };
        let cargo = || build::standalone_cargo(&project.path().join("crate"));
        let built = run(cargo().args(["build", "--locked"]));
        assert!(!built.contains("warning"), "{built}");
        let tested = run(cargo().args(["test", "--locked"]));
        assert_has(&tested, &["prefect_variable", "test result: ok"]);

        let with_hooks = run(std::process::Command::new(project.path().join("gen"))
            .args(["test", "--spec", "openapi.yaml", "--lock", "crate"])
            .env("CARGO_TARGET_DIR", build::standalone_target())
            .env("CARGO_INCREMENTAL", "0")
            .current_dir(project.path()));
        assert_has(&with_hooks, &["hook"]);

        let notices = project.shell(
            "bash crate/scripts/release.sh notices crate host --locked",
            0,
        );
        let (_, of_runtime) = notices.split_once("= tfsdk-rest ").expect("the runtime");
        let of_runtime = of_runtime.split("\n========").next().unwrap_or_default();
        assert_has(of_runtime, &["LICENSE-APACHE", "LICENSE-MIT"]);
        project.shell(&format!("{GENERATE} --check"), 0);
    }
}
