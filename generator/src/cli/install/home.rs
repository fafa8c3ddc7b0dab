//! The folders and configuration files that Terraform and OpenTofu look for in the home folder.

use std::fs;
use std::path::PathBuf;

/// The mirrors that both tools search without configuration. The first is the one to install into.
///
/// OpenTofu ignores its XDG folders once `~/.terraform.d` exists, so `gen` does not create it for a user who has those.
pub fn mirrors() -> Vec<PathBuf> {
    let Some(home) = home() else {
        return Vec::new();
    };
    let data = match cfg!(target_os = "macos") {
        true => home.join("Library/Application Support/io.terraform"),
        false => variable("XDG_DATA_HOME")
            .unwrap_or(home.join(".local/share"))
            .join("terraform"),
    };
    let own = home.join(".terraform.d");
    let uses_xdg = variable("XDG_CONFIG_HOME")
        .or(variable("XDG_DATA_HOME"))
        .is_some();
    let folders = if uses_xdg && !own.exists() {
        [data, own]
    } else {
        [own, data]
    };
    Vec::from(folders.map(|folder| folder.join("plugins")))
}

/// Whether a CLI configuration names its own mirrors, which turns the default ones off.
pub fn has_explicit_mirrors() -> bool {
    let texts = configuration_files()
        .into_iter()
        .filter(|path| path.is_file());
    texts
        .filter_map(|path| fs::read_to_string(path).ok())
        .any(|text| {
            let mut lines = text.lines().map(str::trim_start);
            lines
                .any(|line| !line.starts_with(['#', '/']) && line.contains("provider_installation"))
        })
}

fn configuration_files() -> Vec<PathBuf> {
    let named = ["TF_CLI_CONFIG_FILE", "TERRAFORM_CONFIG"]
        .into_iter()
        .filter_map(std::env::var_os);
    if let Some(path) = named.into_iter().find(|path| !path.is_empty()) {
        return vec![path.into()];
    }
    let home = home().unwrap_or_default();
    let xdg = variable("XDG_CONFIG_HOME").map(|folder| folder.join("opentofu"));
    let folders = [home.join(".terraform.d")].into_iter().chain(xdg.clone());
    let entries = folders
        .filter_map(|folder| fs::read_dir(folder).ok())
        .flatten()
        .flatten();
    let parts = entries.map(|entry| entry.path()).filter(|path| {
        let name = path.to_string_lossy();
        name.ends_with(".tfrc") || name.ends_with(".tfrc.json")
    });
    let main = [".terraformrc", ".tofurc"].map(|name| home.join(name));
    main.into_iter()
        .chain(xdg.map(|folder| folder.join("tofurc")))
        .chain(parts)
        .collect()
}

fn home() -> Option<PathBuf> {
    std::env::home_dir().filter(|home| home.is_absolute())
}

fn variable(name: &str) -> Option<PathBuf> {
    std::env::var_os(name)
        .map(PathBuf::from)
        .filter(|path| path.is_absolute())
}
