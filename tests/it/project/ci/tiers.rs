//! Every test runs in a tier: in `.ci/run`, or in the part of `.ci/full` that has its module.

use super::{Repository, shell};
use std::collections::BTreeSet;
use tests::build::root;

fn listed(command: &str) -> BTreeSet<String> {
    let printed = shell(&root(), &format!("{command} --list"), 0);
    let names = printed
        .lines()
        .filter_map(|line| line.strip_suffix(": test"));
    names.map(str::to_owned).collect()
}

/// The filters, such as `corpus::`, that `.ci/run` passes to `--skip`.
fn skipped_before_a_merge() -> Vec<String> {
    let repository = Repository::new();
    repository.replace_cargo(r#"echo "$*""#);
    let printed = repository.run(". .ci/parts.sh && merge_tests", 0);
    let mut words = printed.split(" --skip ").map(str::trim);
    assert_eq!(
        words.next(),
        Some("test --workspace --tests --no-fail-fast -- --include-ignored")
    );
    words.map(str::to_owned).collect()
}

#[test]
#[ignore = "needs git"]
fn a_part_runs_each_module_that_a_merge_skips() {
    let parts = std::fs::read_to_string(root().join(".ci/parts.sh")).unwrap();
    let readme = std::fs::read_to_string(root().join("tests/README.md")).unwrap();
    for filter in skipped_before_a_merge() {
        let command = format!(".ci/selected {filter}");
        assert!(parts.contains(&command), "no part runs `{command}`");
        let module = format!("`{}`", filter.trim_end_matches(':'));
        assert!(readme.contains(&module), "tests/README.md lacks {module}");
    }
}

/// A filter also matches a module that has such a name by chance, whose tests would then run only before a release.
#[test]
#[ignore = "needs git; slow: builds every test binary"]
fn a_merge_skips_only_ignored_tests() {
    let filters = skipped_before_a_merge().join(" ");
    let command = format!("cargo test --workspace --tests -- {filters}");
    let (skipped, ignored) = (listed(&command), listed(&format!("{command} --ignored")));
    assert!(!skipped.is_empty());
    let strays: Vec<_> = skipped.difference(&ignored).collect();
    assert!(
        strays.is_empty(),
        "rename the module of {strays:?}, or ignore them with a reason"
    );
}

#[test]
#[ignore = "slow: builds several test binaries"]
fn the_quick_tests_include_each_random_run_of_the_full_check() {
    let quick = listed("cargo quick-test");
    let seeds = std::fs::read_to_string(root().join(".ci/seeds")).unwrap();
    let rows = seeds.lines().filter(|line| !line.starts_with('#'));
    let filters: Vec<_> = rows.filter_map(|row| row.split(' ').nth(1)).collect();
    assert!(!filters.is_empty());
    for filter in filters {
        let is_quick = quick.iter().any(|test| test.contains(filter));
        assert!(is_quick, "no quick test matches {filter}");
    }
}
