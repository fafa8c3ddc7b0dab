//! `.ci/full` stores each part's result for the inputs that it tested, and runs what remains.

use super::Repository;

const PARTS: &str = r#"
provide_server() { [[ ! -e target/no-server ]]; }
part_code() { check first test ! -e target/broken; check second echo "ran code"; }
part_manual() { needs server; echo "ran manual"; }
"#;

const INPUTS: &str = "
@runtime sdk
@prose :(glob)*.md docs
code @runtime
manual docs/guide.md
";

fn repository() -> Repository {
    let repository = Repository::new();
    repository.write(".ci/parts.sh", PARTS);
    repository.write(".ci/inputs", INPUTS);
    for name in [
        "lib.rs",
        "README.md",
        "docs/guide.md",
        "generated/acme/README.md",
    ] {
        repository.write(name, "first");
    }
    repository
}

/// The parts that `.ci/full` runs to their end.
#[track_caller]
fn parts_run(repository: &Repository, exit_code: i32) -> String {
    parts_run_with(repository, "", exit_code)
}

#[track_caller]
fn parts_run_with(repository: &Repository, options: &str, exit_code: i32) -> String {
    let printed = repository.run(&format!(".ci/full {options}"), exit_code);
    Vec::from_iter(printed.lines().filter_map(|line| line.strip_prefix("ran "))).join(" ")
}

#[test]
#[ignore = "needs git"]
fn an_edit_voids_only_the_results_that_can_depend_on_it() {
    let repository = repository();
    assert_eq!(parts_run(&repository, 0), "code manual");
    for (name, content, expected) in [
        ("README.md", "second", ""),
        ("docs/new.md", "first", ""),
        ("docs/guide.md", "second", "manual"),
        ("sdk/lib.rs", "first", "code"),
        ("lib.rs", "second", "code manual"),
        ("lib.rs", "first", ""),
        ("generated/acme/README.md", "second", "code manual"),
        ("new.rs", "first", "code manual"),
    ] {
        repository.write(name, content);
        assert_eq!(parts_run(&repository, 0), expected, "{name}");
    }
    repository.run(".ci/full --status", 0);
}

#[test]
#[ignore = "needs git"]
fn a_failed_part_remains_and_stops_no_other() {
    let repository = repository();
    repository.write("target/broken", "");
    assert_eq!(parts_run(&repository, 1), "code manual");
    let status = repository.run(".ci/full --status", 1);
    assert!(
        status.ends_with("1 of 2 parts remain: .ci/full code\n"),
        "{status}"
    );
    repository.run("rm target/broken", 0);
    assert_eq!(parts_run(&repository, 0), "code");
}

#[test]
#[ignore = "needs git"]
fn a_missing_prerequisite_fails_only_its_part() {
    let repository = repository();
    repository.write("target/no-server", "");
    assert_eq!(parts_run(&repository, 1), "code");
    repository.run(".ci/full code", 0);
    repository.run(".ci/full manual", 1);
    repository.run(".ci/full manuel", 2);
    assert!(repository.run(".ci/full --status", 1).contains("pending"));
}

#[test]
#[ignore = "needs git"]
fn no_result_is_stored_for_code_that_changed_during_the_run() {
    let repository = repository();
    let parts = "part_code() { echo second >lib.rs; }\n";
    repository.write(".ci/parts.sh", parts);
    repository.run(".ci/full", 1);
    repository.write("lib.rs", "first");
    assert!(repository.run(".ci/full --status", 1).contains("pending"));
}

#[test]
#[ignore = "needs git"]
fn a_commit_spares_the_parts_that_the_edits_since_do_not_reach() {
    let repository = repository();
    repository.commit();
    repository.write("sdk/lib.rs", "first");
    assert_eq!(parts_run_with(&repository, "--since HEAD", 0), "code");
    assert_eq!(parts_run(&repository, 0), "manual");
    repository.run(".ci/full --since nowhere", 2);
}

#[test]
#[ignore = "needs git"]
fn a_release_needs_every_part_on_its_own_code() {
    let repository = repository();
    assert_eq!(parts_run(&repository, 0), "code manual");
    repository.write("sdk/lib.rs", "first");
    assert_eq!(parts_run(&repository, 0), "code");
    assert_eq!(parts_run_with(&repository, "--release", 0), "manual");
    repository.write("README.md", "second");
    assert_eq!(parts_run_with(&repository, "--release", 0), "");
}

#[test]
#[ignore = "needs git"]
fn a_waiting_part_runs_beside_a_busy_one() {
    let repository = repository();
    // Each opens one end of a pipe, which blocks until the other does.
    let parts = "waiting_parts=(code)
part_code() { timeout 60 tee target/pipe </dev/null; }
part_manual() { timeout 60 cat target/pipe; }
";
    repository.write(".ci/parts.sh", parts);
    let printed = repository.run("mkdir -p target && mkfifo target/pipe && .ci/full", 0);
    assert!(printed.contains("code           passed in "), "{printed}");
}

#[test]
#[ignore = "needs git"]
fn a_part_without_inputs_is_refused() {
    let repository = repository();
    repository.write(".ci/inputs", "code sdk\n");
    let printed = repository.run(".ci/full", 1);
    assert!(printed.contains("no line for the part manual"), "{printed}");
}
