//! `.ci/full` has fixed seeds, to which `.ci/explore` adds its finds.

use super::Repository;

/// A random test that fails if its seeds include 507.
const CARGO: &str = r#"
[[ $1 == test ]] || exit 0
echo "test sweep::draws ... done"
echo "known failures of SEED=503"
if ((SEED <= 507 && 507 < SEED + DRAWS)); then echo "SEED=507 DRAWS=1: wrong"; exit 101; fi
"#;

/// One in which the parts install nothing, and need no root.
fn repository() -> Repository {
    let repository = Repository::new();
    let stubs = "provide_programs() { :; }; provide_root() { :; }";
    repository.run(&format!("echo '{stubs}' >>.ci/prerequisites.sh"), 0);
    repository
}

#[test]
#[ignore = "needs git"]
fn a_fresh_seed_fails_the_gate_only_once_it_is_fixed() {
    let repository = repository();
    repository.replace_cargo(CARGO);
    repository.write(".ci/seeds", "optimised sweep::draws 0 DRAWS=10\n");
    repository.run("SEED=500 .ci/full sweeps", 0);
    repository.run("SEED=100 .ci/explore", 0);
    repository.run("SEED=500 .ci/explore; SEED=505 .ci/explore", 1);
    assert_eq!(
        repository.run("cat .ci/seeds", 0),
        "optimised sweep::draws 0 DRAWS=10\nregression sweep::draws 507 DRAWS=1\n"
    );
    let repeated = repository.run(".ci/full --step SEED=507 run", 1);
    assert!(repeated.contains("SEED=507 DRAWS=1: wrong"), "{repeated}");
}

#[test]
#[ignore = "needs git"]
fn only_the_sweeps_use_the_optimised_build() {
    let repository = repository();
    repository.replace_cargo(
        r#"echo "test ${*: -1} in ${*:3:2}, linted by ${RUSTC_WORKSPACE_WRAPPER##*/}.""#,
    );
    let rows = [
        "unoptimised first::draws 0 DRAWS=1\n",
        "optimised second::draws 0 DRAWS=1\n",
        "unoptimised third::draws 0 DRAWS=1\n",
    ];
    repository.write(".ci/seeds", &rows.concat());
    for command in [".ci/explore", ".ci/full sweeps"] {
        let printed = repository.run(command, 0);
        for expected in [
            "test first::draws in --tests --no-fail-fast, linted by linting-rustc.",
            "test second::draws in --profile checked, linted by .",
            "test third::draws in --tests --no-fail-fast, linted by linting-rustc.",
        ] {
            assert!(printed.contains(expected), "{command}\n{printed}");
        }
    }
}
