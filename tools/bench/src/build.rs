//! Builds the programs that the benchmarks run.

use anyhow::{Result, ensure};
use std::path::{Path, PathBuf};
use std::process::Command;

/// Builds a committed provider in the `dist` profile and returns its binary, unless the folder `PROGRAMS` has it.
pub fn provider(root: &Path, package: &str) -> Result<PathBuf> {
    built(root, "dist", package)
}

fn built(root: &Path, profile: &str, package: &str) -> Result<PathBuf> {
    if let Some(folder) = std::env::var_os("PROGRAMS") {
        return Ok(Path::new(&folder).join(package));
    }
    ensure!(
        Command::new("cargo")
            .args([
                "build",
                "--profile",
                profile,
                "--quiet",
                "--package",
                package
            ])
            .current_dir(root)
            .status()?
            .success(),
        "{package} does not build"
    );
    Ok(target(root).join(profile).join(package))
}

/// Compiles the generated crate in `folder` beside the workspace's builds. The next one of this name replaces the binary.
pub fn standalone(root: &Path, folder: &Path, name: &str) -> Result<PathBuf> {
    let package = format!("terraform-provider-{name}");
    // Cargo would take the build of another crate of this name for fresh.
    for step in ["clean", "build"] {
        let mut cargo = Command::new("cargo");
        cargo.args([step, "--release", "--package", &package]);
        cargo.env("CARGO_TARGET_DIR", target(root));
        crate::takeover::server::output(cargo.current_dir(folder))?;
    }
    Ok(target(root).join("release").join(package))
}

/// Where the workspace's builds are.
pub fn target(root: &Path) -> PathBuf {
    root.join(std::env::var("CARGO_TARGET_DIR").unwrap_or_else(|_| "target".to_owned()))
}

/// Builds the generator as `cargo install` does, and returns its binary.
pub fn generator(root: &Path) -> Result<PathBuf> {
    let gen_binary = built(root, "release", "generator")?;
    Ok(gen_binary.with_file_name("gen"))
}
