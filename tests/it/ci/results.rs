//! `.ci/full` stores each part's result for the code that it tested, and runs what remains.

use super::Repository;

const PARTS: &str = r#"
prose_read_by() { [[ $1 != manual ]] || echo docs/guide.md; }
provide_server() { [[ ! -e target/no-server ]]; }
part_code() { check first test ! -e target/broken; check second echo "ran code"; }
part_manual() { needs server; echo "ran manual"; }
"#;

fn repository() -> Repository {
    let repository = Repository::new();
    repository.write(".ci/parts.sh", PARTS);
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
    let printed = repository.run(".ci/full", exit_code);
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
    let parts = "prose_read_by() { :; }\npart_code() { echo second >lib.rs; }\n";
    repository.write(".ci/parts.sh", parts);
    repository.run(".ci/full", 1);
    repository.write("lib.rs", "first");
    assert!(repository.run(".ci/full --status", 1).contains("pending"));
}
