//! Builds programs of this workspace, and crates that a test has generated.

mod linked;

use std::path::{Path, PathBuf};
use std::process::Command;

pub use linked::{link_arguments, linked, linked_tests, released_gen};

/// The path of a program of the workspace, built once per process. `gen` gets its runtime, as in a release.
pub fn program(name: &str) -> PathBuf {
    if name == "gen" {
        tfsdk_testing::cargo::binary("gen-runtime");
    }
    tfsdk_testing::cargo::binary(name)
}

/// The `gen` for a test that starts it hundreds of times: that of `TESTED_GEN`, such as an optimised one, or else the
/// workspace's.
pub fn tested_gen() -> PathBuf {
    std::env::var_os("TESTED_GEN").map_or_else(|| program("gen"), PathBuf::from)
}

/// The root of the checkout.
pub fn root() -> PathBuf {
    let tests = Path::new(env!("CARGO_MANIFEST_DIR"));
    tests.parent().unwrap_or(tests).to_owned()
}

/// A third-party file or folder below `CORPUS`.
///
/// # Panics
/// When it is missing.
#[track_caller]
pub fn corpus(path: &str) -> PathBuf {
    let found = std::env::var_os("CORPUS").map(|folder| Path::new(&folder).join(path));
    found
        .filter(|found| found.exists())
        .unwrap_or_else(|| panic!("this test needs $CORPUS/{path}; see tests/corpus/README.md"))
}

/// Where Cargo puts the programs of the `dev` profile.
pub fn target() -> PathBuf {
    let program = tfsdk_testing::cargo::binary("gen-runtime");
    program.parent().expect("a folder").to_owned()
}

/// The target folder of all crates outside the workspace, so that their dependencies compile once.
pub fn standalone_target() -> PathBuf {
    target().join("standalone")
}

/// Cargo for the crate in `folder`, outside the workspace.
pub fn standalone_cargo(folder: &Path) -> Command {
    let mut cargo = tfsdk_testing::cargo::command();
    cargo
        .current_dir(folder)
        .env("CARGO_PROFILE_DEV_DEBUG", "false")
        .env("CARGO_INCREMENTAL", "0")
        .env("CARGO_TARGET_DIR", standalone_target());
    cargo
}

/// Builds the program `name` of a crate outside the workspace, with the workspace's lock file.
/// This compiles the SDK again, so prefer [`linked`] unless the crate has further dependencies.
///
/// # Panics
/// When it does not build, with the compiler's words.
pub fn standalone(folder: &Path, name: &str) -> PathBuf {
    let lock = root().join("Cargo.lock");
    std::fs::copy(lock, folder.join("Cargo.lock")).expect("the lock file");
    let output = standalone_cargo(folder)
        .args(["build", "--quiet"])
        .output()
        .expect("cargo runs");
    assert!(
        output.status.success(),
        "`cargo build` in {} failed:\n{}",
        folder.display(),
        String::from_utf8_lossy(&output.stderr)
    );
    standalone_target().join(format!("debug/{name}{}", std::env::consts::EXE_SUFFIX))
}
