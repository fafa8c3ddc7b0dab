//! Builds the programs that tests start. A run of one test binary alone does not build them.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::process::Command;
use std::sync::{Mutex, PoisonError};

/// Cargo, without the variables that it has set for the running test. Build scripts such as `ring`'s
/// watch them, so each build that inherits them would compile half of the dependencies again.
pub fn command() -> Command {
    let mut command = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    for (name, _) in std::env::vars_os() {
        let text = name.to_string_lossy();
        if text.starts_with("CARGO_PKG_")
            || text.starts_with("CARGO_MANIFEST_")
            || text == "OUT_DIR"
        {
            command.env_remove(&name);
        }
    }
    command
}

/// The path of the example `name` of this workspace, built in the `dev` profile once per process.
///
/// # Panics
/// When it does not build, with the compiler's output.
pub fn example(name: &str) -> PathBuf {
    build_once(&["--example", name], &format!("examples/{name}"))
}

/// The same for the binary `name`.
///
/// # Panics
/// When it does not build, with the compiler's output.
pub fn binary(name: &str) -> PathBuf {
    build_once(&["--bin", name, "--examples"], name)
}

/// With `--workspace` and an example, Cargo resolves features as for `cargo test --workspace`, whose
/// libraries are then used as they are.
fn build_once(targets: &[&str], file: &str) -> PathBuf {
    static BUILT: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());
    let mut build_once = BUILT.lock().unwrap_or_else(PoisonError::into_inner);
    if !build_once.contains(file) {
        let output = command()
            .args(["build", "--quiet", "--workspace"])
            .args(targets)
            .output()
            .expect("cargo runs");
        let stderr = String::from_utf8_lossy(&output.stderr);
        assert!(
            output.status.success(),
            "`{file}` does not build:\n{stderr}"
        );
        build_once.insert(file.to_owned());
    }
    let test = std::env::current_exe().expect("this program has a path");
    let profile = test.ancestors().nth(2).expect("a target folder");
    // The test itself may have another profile than `dev`.
    let built = profile.with_file_name("debug");
    built.join(format!("{file}{}", std::env::consts::EXE_SUFFIX))
}
