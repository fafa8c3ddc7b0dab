//! Builds the programs that tests start. A run of one test binary alone does not build them.

use serde_json::Value as Json;
use std::collections::BTreeMap;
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
    build_once("example", name, &["--example", name])
}

/// The same for the binary `name`.
///
/// # Panics
/// When it does not build, with the compiler's output.
pub fn binary(name: &str) -> PathBuf {
    build_once("bin", name, &["--bin", name, "--examples"])
}

/// Builds `targets`, and returns Cargo's message about each artifact. Only those say where the files are.
///
/// With `--workspace` and an example, Cargo resolves features as for `cargo test --workspace`, whose
/// libraries are then used as they are.
#[doc(hidden)]
pub fn artifacts(targets: &[&str]) -> Vec<Json> {
    let output = command()
        .args(["build", "--quiet", "--workspace"])
        .arg("--message-format=json-render-diagnostics")
        .args(targets)
        .output()
        .expect("cargo runs");
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert!(
        output.status.success(),
        "{targets:?} does not build:\n{stderr}"
    );
    String::from_utf8_lossy(&output.stdout)
        .lines()
        .filter_map(|line| serde_json::from_str::<Json>(line).ok())
        .filter(|message| message["reason"] == "compiler-artifact")
        .collect()
}

fn build_once(kind: &'static str, name: &str, targets: &[&str]) -> PathBuf {
    static BUILT: Mutex<BTreeMap<(&str, String), PathBuf>> = Mutex::new(BTreeMap::new());
    let mut built = BUILT.lock().unwrap_or_else(PoisonError::into_inner);
    let program = built.entry((kind, name.to_owned())).or_insert_with(|| {
        let artifact = artifacts(targets)
            .into_iter()
            .find(|one| one["target"]["name"] == name && one["target"]["kind"][0] == kind);
        let artifact = artifact.expect("the program is built");
        artifact["executable"].as_str().expect("a path").into()
    });
    program.clone()
}
