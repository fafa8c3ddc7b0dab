//! Every ignored test belongs to a part of `.ci/full`, or is listed with a reason.

use super::{Repository, shell};

#[test]
#[ignore = "slow: builds every test binary"]
fn every_ignored_test_has_a_part_or_a_reason() {
    let root = tests::build::root();
    let assigned = shell(&root, ".ci/ignored", 0);
    let listed = shell(
        &root,
        "cargo test --workspace --tests -- --list --ignored",
        0,
    );
    let parts = std::fs::read_to_string(root.join(".ci/parts.sh")).unwrap();
    let rows = Vec::from_iter(assigned.lines().filter_map(|line| line.split_once(' ')));
    for test in listed
        .lines()
        .filter_map(|line| line.strip_suffix(": test"))
    {
        let (part, _) = rows.iter().find(|(_, name)| *name == test).expect(test);
        let is_run = parts.contains(&format!("ignored_tests {part}"));
        assert!(is_run || *part == "never", "no part runs {test}");
    }
    assert!(rows.contains(&("terraform", "sweep::whole::terraform_takes_the_same_steps")));
}

fn assign(slow: &str, exit_code: i32) -> String {
    let repository = Repository::new();
    repository.replace_cargo(
        "printf '%s: test\\n' sweep sweep::real documents lxd::pool
         echo 'test documents ... ignored, needs the corpus'",
    );
    repository.write(".ci/slow", slow);
    repository.run(".ci/ignored", exit_code)
}

#[test]
#[ignore = "needs git"]
fn a_test_that_never_runs_hides_no_other() {
    assert_eq!(
        assign("[never]\nsweep uses an account\n[servers]\nlxd::\n", 0),
        "corpus documents\nnever sweep\nservers lxd::pool\nterraform sweep::real\n"
    );
}

#[test]
#[ignore = "needs git"]
fn a_line_that_would_lose_a_test_is_refused() {
    for (slow, expected) in [
        ("[never]\nsweep\n", "write the reason"),
        ("[lint]\nlxd::\n", "runs the tests under [lint]"),
        ("lxd::\n", "runs the tests under []"),
        ("[servers]\nincus::\n", "no ignored test matches incus::"),
    ] {
        let printed = assign(slow, 1);
        assert!(printed.contains(expected), "{printed}");
    }
}
