//! The summary of a generated crate's tests counts only tests that ran and passed.

use std::process::ExitCode;
use tests::build;
use tfsdk_acceptance::{CASES, DOCUMENT, KNOWN_FAILURES, OVERRIDES, Suite};

const PACKAGE: &str = "terraform-provider-powerdns";
const BROKEN: (&str, &str) = (
    OVERRIDES,
    "resources: {powerdns_zone: {create: {name: null}}}",
);

/// Runs the tests of a committed crate with the owner's `files` added, and expects `parts` in the report.
#[track_caller]
fn run(files: &[(&str, &str)], arguments: &str, parts: &[&str]) -> ExitCode {
    let temporary = tempfile::tempdir().expect("a folder");
    let folder = temporary.path();
    std::fs::create_dir(folder.join("tests")).expect("a folder");
    for file in [CASES, DOCUMENT] {
        let original = build::root().join("generated").join(PACKAGE).join(file);
        std::fs::copy(original, folder.join(file)).expect(file);
    }
    for (file, text) in files {
        std::fs::write(folder.join(file), text).expect(file);
    }
    let [folder, binary, log] = [folder, &build::program(PACKAGE), &folder.join("log")]
        .map(|path| &*path.display().to_string().leak());
    let suite = Box::leak(Box::new(Suite::new(folder, binary)));
    let fixed = ["lifecycle", "--color=never", "--logfile", log];
    let code = suite.main(
        fixed
            .into_iter()
            .chain(arguments.split(' '))
            .map(Into::into),
    );
    let report = std::fs::read_to_string(log).expect("the report");
    for part in parts {
        assert!(report.contains(part), "no `{part}` in:\n{report}");
    }
    code
}

#[test]
fn a_skip_is_ignored_without_regenerating() {
    let skip = (OVERRIDES, "resources: {powerdns_zone: {skip: no licence}}");
    let parts = [
        "ignored (SKIPPED: no licence)",
        "1 passed; 0 failed; 2 ignored",
    ];
    let names = "--exact powerdns_tsigkey powerdns_zone powerdns_zone::terraform";
    assert_eq!(run(&[skip], names, &parts), ExitCode::SUCCESS);
    let listed = run(&[skip], "--list --ignored", &["powerdns_zone: test"]);
    assert_eq!(listed, ExitCode::SUCCESS);
}

#[test]
fn a_known_failure_is_ignored() {
    let known = (
        KNOWN_FAILURES,
        "powerdns_zone: 'create: invalid-configuration'",
    );
    let parts = ["ignored (KNOWN FAILURE: ", "0 passed; 0 failed; 2 ignored"];
    assert_eq!(run(&[BROKEN, known], "zone", &parts), ExitCode::SUCCESS);
}

#[test]
fn another_failure_than_the_known_one_fails() {
    let known = (KNOWN_FAILURES, "powerdns_zone: 'destroy: not-destroyed'");
    let parts = ["0 passed; 1 failed; 1 ignored"];
    assert_ne!(run(&[BROKEN, known], "zone", &parts), ExitCode::SUCCESS);
}

#[test]
fn the_sweeper_runs_only_when_it_is_named_and_ignored_tests_are_requested() {
    // Without cases, even a sweeper that did run would send no request.
    for arguments in ["--ignored", "--include-ignored", "sweep"] {
        let parts = [
            "ignored (uses a real account",
            "0 passed; 0 failed; 1 ignored",
        ];
        assert_eq!(run(&[(CASES, "{}")], arguments, &parts), ExitCode::SUCCESS);
    }
}
