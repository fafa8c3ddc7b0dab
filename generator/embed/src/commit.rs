//! Finds the commit of a checkout or of a packaged crate.

use std::path::{Path, PathBuf};
use std::process::Command;

/// The commit, and a file that changes when it does.
pub fn find(package: &Path) -> (Option<String>, Option<PathBuf>) {
    if let Ok(json) = std::fs::read_to_string(package.join(".cargo_vcs_info.json")) {
        let commit = json.split('"').skip_while(|part| *part != "sha1").nth(2);
        return (commit.map(str::to_owned), None);
    }
    // Git would otherwise report any repository around an unpacked source archive.
    if !package.join("../.git").exists() {
        return (None, None);
    }
    let log = rev_parse(package, &["--git-path", "logs/HEAD"]).map(|path| package.join(path));
    (
        rev_parse(package, &["HEAD"]),
        log.filter(|log| log.is_file()),
    )
}

fn rev_parse(folder: &Path, arguments: &[&str]) -> Option<String> {
    let output = Command::new("git")
        .arg("rev-parse")
        .args(arguments)
        .current_dir(folder)
        .output()
        .ok()?;
    let text = String::from_utf8(output.stdout).ok()?;
    output.status.success().then(|| text.trim().to_owned())
}
