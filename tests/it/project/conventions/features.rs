//! The README's two commands share one build, and so do a provider's `cargo build` and `cargo test`.

use std::collections::BTreeSet;

fn packages(selection: &str) -> BTreeSet<String> {
    let output = tfsdk_testing::cargo::command()
        .args([
            "tree",
            "--offline",
            "--prefix=none",
            "--format={p} {f}",
            "--color=never",
        ])
        .args(selection.split(' '))
        .output()
        .expect("cargo runs");
    assert!(output.status.success(), "{output:?}");
    let text = String::from_utf8_lossy(&output.stdout).replace(" (*)", "");
    text.lines().map(str::to_owned).collect()
}

#[test]
fn the_tests_compile_nothing_of_cargo_gen_again() {
    let own = packages("--package=generator --features=as-in-tests --edges=no-dev");
    let twice = &own - &packages("--workspace");
    assert!(
        twice.is_empty(),
        "the tests enable further features of {twice:#?}; add them to `as-in-tests`"
    );
}

#[test]
fn the_tests_of_a_provider_compile_nothing_of_it_again() {
    let provider = "--package=terraform-provider-prefect";
    let twice = &packages(&format!("{provider} --edges=no-dev")) - &packages(provider);
    assert!(
        twice.is_empty(),
        "the tests enable further features of {twice:#?}; enable them in sdk/tfsdk-rest/Cargo.toml"
    );
}
