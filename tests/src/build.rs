//! Builds programs of this workspace, and crates that a test has generated.

use std::path::{Path, PathBuf};

pub use tfsdk_testing::cargo::binary as program;

/// The root of the checkout.
pub fn root() -> PathBuf {
    let tests = Path::new(env!("CARGO_MANIFEST_DIR"));
    tests.parent().unwrap_or(tests).to_owned()
}

/// Where this run of the tests puts its programs: two folders above the test's own.
pub fn target() -> PathBuf {
    let own = std::env::current_exe().expect("the path of the test");
    let deps = own.parent().expect("a folder");
    deps.parent().expect("the profile's folder").to_owned()
}

/// The program of a crate outside the workspace. Its build artefacts stay beside the workspace's,
/// so that a second run is quick.
///
/// # Panics
/// When it does not build, with the compiler's words.
pub fn standalone(folder: &Path, name: &str) -> PathBuf {
    let artefacts = target().join("standalone");
    let lock = root().join("Cargo.lock");
    std::fs::copy(lock, folder.join("Cargo.lock")).expect("the lock file");
    let mut cargo = tfsdk_testing::cargo::command();
    cargo.args(["build", "--quiet"]).current_dir(folder);
    let output = cargo
        .env("CARGO_PROFILE_DEV_DEBUG", "false")
        .env("CARGO_TARGET_DIR", &artefacts)
        .output()
        .expect("cargo runs");
    assert!(
        output.status.success(),
        "`cargo build` in {} failed:\n{}",
        folder.display(),
        String::from_utf8_lossy(&output.stderr)
    );
    artefacts.join(format!("debug/{name}{}", std::env::consts::EXE_SUFFIX))
}
