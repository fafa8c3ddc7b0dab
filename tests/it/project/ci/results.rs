//! `.ci/full` stores each part's result for the files that it tested, and runs what remains.

use super::Repository;

const PARTS: &str = r#"
provide_server() { [[ ! -e target/no-server ]]; }
part_code() { check first test ! -e target/broken; check second echo "ran code"; }
part_manual() { if needs server; then check online echo "ran online"; fi; check offline echo "ran offline"; }
"#;

fn repository() -> Repository {
    let repository = Repository::new();
    repository.write(".ci/parts.sh", PARTS);
    repository.write("lib.rs", "first");
    repository
}

/// The steps that `.ci/full` runs with these arguments.
#[track_caller]
fn steps_run(repository: &Repository, arguments: &str, exit_code: i32) -> String {
    let printed = repository.run(&format!(".ci/full {arguments}"), exit_code);
    let steps = printed.lines().filter_map(|line| line.strip_prefix("ran "));
    steps.collect::<Vec<_>>().join(" ")
}

#[test]
#[ignore = "needs git"]
fn a_result_holds_until_a_file_changes() {
    let repository = repository();
    assert_eq!(steps_run(&repository, "", 0), "code online offline");
    repository.commit();
    assert_eq!(steps_run(&repository, "", 0), "");
    for name in ["lib.rs", "new.rs"] {
        repository.write(name, "second");
        let status = repository.run(".ci/full --status", 1);
        assert!(status.contains("outdated: passed in "), "{status}");
        assert_eq!(steps_run(&repository, "", 0), "code online offline");
    }
    repository.run(".ci/full --status", 0);
}

#[test]
#[ignore = "needs git"]
fn a_failed_part_remains_and_stops_no_other() {
    let repository = repository();
    repository.write("target/broken", "");
    assert_eq!(steps_run(&repository, "", 1), "code online offline");
    let status = repository.run(".ci/full --status", 1);
    assert!(
        status.ends_with("1 of 2 parts remain: .ci/full code\n"),
        "{status}"
    );
    repository.run("rm target/broken", 0);
    assert_eq!(steps_run(&repository, "", 0), "code");
}

#[test]
#[ignore = "needs git"]
fn a_missing_prerequisite_fails_only_its_part() {
    let repository = repository();
    repository.write("target/no-server", "");
    assert_eq!(steps_run(&repository, "", 1), "code offline");
    assert_eq!(steps_run(&repository, "code", 0), "code");
    repository.run(".ci/full manual", 1);
    repository.run(".ci/full manuel", 2);
}

#[test]
#[ignore = "needs git"]
fn a_single_step_gives_its_part_no_result() {
    let repository = repository();
    repository.write("target/broken", "");
    assert_eq!(steps_run(&repository, "--step second code", 0), "code");
    assert_eq!(steps_run(&repository, "--step first code", 1), "");
    assert_eq!(steps_run(&repository, "--step third code", 2), "");
    let status = repository.run(".ci/full --status", 1);
    assert_eq!(status.matches("pending").count(), 2, "{status}");
}

#[test]
#[ignore = "needs git"]
fn no_result_holds_for_code_that_changed_during_the_run() {
    let repository = repository();
    repository.write(".ci/parts.sh", "part_code() { echo second >lib.rs; }\n");
    repository.run(".ci/full", 1);
    repository.write("lib.rs", "first");
    assert!(repository.run(".ci/full --status", 1).contains("outdated"));
}

#[test]
#[ignore = "needs git"]
fn a_waiting_part_runs_beside_a_busy_one() {
    let repository = repository();
    // Each opens one end of a pipe, which blocks until the other does.
    let parts = "part_servers() { timeout 60 tee target/pipe </dev/null; }
part_manual() { timeout 60 cat target/pipe; }
";
    repository.write(".ci/parts.sh", parts);
    let printed = repository.run("mkdir -p target && mkfifo target/pipe && .ci/full", 0);
    assert!(printed.contains("servers     passed in "), "{printed}");
}

#[test]
#[ignore = "needs git"]
fn a_merge_fails_with_any_step_and_runs_the_others() {
    let repository = repository();
    let parts = r#"
        scripts() { check first test ! -e target/scripts; check second echo "ran scripts"; }
        tests() { check first test ! -e target/tests; check second echo "ran tests"; }
        part_run() { beside "checks scripts" tests; }"#;
    repository.write(".ci/parts.sh", parts);
    repository.run(".ci/run", 0);
    for broken in ["target/scripts", "target/tests"] {
        repository.write(broken, "");
        let printed = repository.run(".ci/run", 1);
        assert_eq!(printed.matches("\nran ").count(), 2, "{printed}");
        repository.run(&format!("rm {broken}"), 0);
    }
}
