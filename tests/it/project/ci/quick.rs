//! `cargo quick-test` has each kind of random test, and `.ci/run` has whatever it leaves out.

use super::{Repository, shell};

#[test]
#[ignore = "slow: builds several test binaries"]
fn the_quick_tests_include_each_random_run_of_the_full_check() {
    let root = tests::build::root();
    let listed = shell(&root, "cargo quick-test --list", 0);
    let seeds = std::fs::read_to_string(root.join(".ci/seeds")).unwrap();
    let rows = seeds.lines().filter(|line| !line.starts_with('#'));
    let filters = Vec::from_iter(rows.filter_map(|row| row.split(' ').nth(1)));
    assert!(!filters.is_empty());
    for filter in filters {
        assert!(listed.contains(filter), "no quick test matches {filter}");
    }
}

#[test]
#[ignore = "needs git"]
fn a_remaining_test_runs_although_a_quick_one_has_its_name() {
    let repository = Repository::new();
    repository.replace_cargo(
        r#"case $* in
           *quick-test*) printf '%s: test\n' quick shared ;;
           *--list*) printf '%s: test\n' quick shared slow shared ;;
           *--doc*) echo examples ;;
           *) echo "${@:6}"; exit 101 ;;
           esac"#,
    );
    assert_eq!(
        repository.run(".ci/remaining-tests", 1),
        "--exact --skip quick\nexamples\n"
    );
}
