//! What building a generated provider costs: the crate itself, and everything from nothing.

use crate::process::{measure as run, report};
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

/// Measures a clean build, then the leaf crate alone with a hundred resources.
pub fn measure(root: &Path) -> Result<()> {
    let target = tempfile::tempdir()?;
    let target_folder = target.path().to_string_lossy().into_owned();
    let environment = [("CARGO_TARGET_DIR", target_folder.as_str())];
    let build = |package: &str| {
        run(
            1,
            root,
            &environment,
            &["cargo", "build", "--release", "--package", package],
        )
    };
    report(
        "clean release build of a whole provider (aim 100 s cpu)",
        build("terraform-provider-kiosk")?,
    );
    leaf(root, &environment)
}

/// A hundred copies of the kiosk's largest resource in one crate; its dependencies are built already.
fn leaf(root: &Path, environment: &[(&str, &str)]) -> Result<()> {
    let drink = std::fs::read_to_string(
        root.join("generated/terraform-provider-kiosk/src/resources/drink.rs"),
    )?;
    let folder = tempfile::tempdir()?;
    crate::crate_of::write(root, folder.path(), 100, |number| {
        drink.replace("kiosk_drink", &format!("kiosk_drink_{number}"))
    })?;
    let command = ["cargo", "build", "--release"];
    run(1, folder.path(), environment, &command)?;
    std::fs::write(
        folder.path().join("src/resources/drink_0.rs"),
        drink.replace("kiosk_drink", "kiosk_drink_zero"),
    )?;
    report(
        "the leaf crate alone, 100 resources (aim 2 s cpu)",
        run(1, folder.path(), environment, &command)?,
    );
    Ok(())
}
