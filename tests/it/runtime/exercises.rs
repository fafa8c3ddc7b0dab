//! Each folder of `tests/exercises/` passes its `check.py` with its mapping, under the real Terraform.

use std::path::{Path, PathBuf};
use std::process::Command;
use tests::build;
use tfsdk_testing::terraform::require_terraform;

fn exercises() -> Vec<PathBuf> {
    let entries = std::fs::read_dir(build::root().join("tests/exercises")).expect("the exercises");
    let mut folders = Vec::from_iter(entries.map(|entry| entry.expect("an entry").path()));
    folders.retain(|folder| folder.is_dir());
    folders.sort();
    folders
}

fn check(folder: &Path) -> Result<(), String> {
    if !folder.join("mapping.yaml").is_file() {
        return Err("it has no mapping.yaml".to_owned());
    }
    let output = Command::new("python3")
        .arg(folder.join("check.py"))
        .env("GEN", build::program("gen"))
        .env("TERRAFORM_BINARY", require_terraform())
        .env("PYTHONPATH", build::root().join("tests/scenarios"))
        .env("PYTHONDONTWRITEBYTECODE", "1")
        .output()
        .map_err(|error| format!("python3: {error}"))?;
    match output.status.success() {
        true => Ok(()),
        false => Err(String::from_utf8_lossy(&output.stderr).into_owned()),
    }
}

#[test]
#[ignore = "needs Terraform and Python"]
fn each_exercise_passes_with_its_mapping() {
    let folders = exercises();
    assert!(!folders.is_empty(), "there is no exercise");
    let faults = folders.iter().filter_map(|folder| {
        let fault = check(folder).err()?;
        Some(format!("{}: {}", folder.display(), fault.trim_end()))
    });
    let faults = Vec::from_iter(faults);
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
