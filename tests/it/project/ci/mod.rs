//! The scripts in `.ci`, in a small repository whose parts and Cargo the test writes.

mod results;
mod seeds;
mod tiers;

use std::path::Path;
use std::process::Command;
use tempfile::TempDir;

/// Runs a command in Bash, and returns its standard output and error.
#[track_caller]
fn shell(folder: &Path, command: &str, exit_code: i32) -> String {
    let mut bash = Command::new("bash");
    // The scripts call Cargo, which would otherwise rebuild dependencies.
    for (name, _) in tfsdk_testing::cargo::command().get_envs() {
        bash.env_remove(name);
    }
    let output = bash
        .args(["-c", &format!("exec 2>&1; {command}")])
        .current_dir(folder)
        .output()
        .expect("bash runs");
    let printed = String::from_utf8_lossy(&output.stdout).into_owned();
    assert_eq!(
        output.status.code(),
        Some(exit_code),
        "{command}\n{printed}"
    );
    printed
}

struct Repository(TempDir);

impl Repository {
    fn new() -> Self {
        let repository = Self(tempfile::tempdir().unwrap());
        let scripts = tests::build::root().join(".ci");
        repository.write(".gitignore", "/target\n");
        repository.run(&format!("cp -r '{}' .", scripts.display()), 0);
        repository.run("git init", 0);
        repository.commit();
        repository
    }

    fn commit(&self) {
        let author = "-c user.name=test -c user.email=test@example.com -c commit.gpgsign=false";
        self.run(&format!("git add . && git {author} commit -m edit"), 0);
    }

    fn write(&self, name: &str, content: &str) {
        let path = self.0.path().join(name);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, content).unwrap();
    }

    /// A shell writes the script, because a file that this process has open for writing cannot be executed.
    fn replace_cargo(&self, script: &str) {
        self.write("bin/cargo.txt", &format!("#!/usr/bin/env bash\n{script}"));
        self.run("install bin/cargo.txt bin/cargo", 0);
    }

    #[track_caller]
    fn run(&self, command: &str, exit_code: i32) -> String {
        shell(
            self.0.path(),
            &format!("PATH=$PWD/bin:$PATH; {command}"),
            exit_code,
        )
    }
}
