//! The provider that today's `gen` makes of a fixture's document, mapping and lock.

use super::{copy, frozen, gen_in, project, read, succeed};
use generator::declared::model_file;
use serde_json::{Value as Json, json};
use std::fs;
use std::path::{Path, PathBuf};
use tempfile::TempDir;
use tests::build::{linked, root};
use tfsdk_testing::terraform::Workspace;

pub struct Regenerated {
    name: &'static str,
    pub binary: PathBuf,
    _project: TempDir,
}

impl Regenerated {
    /// A package of `gen install`, which needs no compiler and therefore has no hooks.
    pub fn installed(name: &'static str) -> Self {
        let project = project(name);
        let folder = project.path();
        edit_mapping(folder, remove_hooks);
        let lock = match folder.join("crate").exists() {
            true => "crate",
            false => "package",
        };
        let install = format!("install --spec openapi.yaml --lock {lock} --mirror mirror");
        succeed(folder, &install);
        Self {
            name,
            binary: executable(&folder.join("mirror")).expect("an executable"),
            _project: project,
        }
    }

    /// The crate with the user's hooks, after the upgrade step for those.
    pub fn compiled(name: &'static str) -> Self {
        let project = project(name);
        let folder = project.path();
        confirm_hooks(folder);
        // It belongs to a workspace.
        fs::remove_file(folder.join("crate/Cargo.toml")).expect("a manifest");
        let mut command = gen_in(folder, "provider --spec openapi.yaml --out crate --sdk");
        let output = command.arg(root().join("sdk")).output().expect("gen runs");
        assert!(output.status.success(), "{output:?}");
        Self {
            name,
            binary: linked(&folder.join("crate")),
            _project: project,
        }
    }

    /// The fixture's configuration and state, with this provider.
    pub fn workspace(&self) -> Workspace {
        let workspace = Workspace::with_override(self.name, &self.binary);
        copy(&frozen(self.name), workspace.path());
        let state = read(&format!("{}/state.json", self.name));
        workspace.write("terraform.tfstate", &state);
        let model = self.binary.with_file_name(model_file::NAME);
        let copy = workspace.path().join("override").join(model_file::NAME);
        fs::copy(model, copy).expect("a model");
        workspace
    }
}

/// States that the hooks in `folder` make no conversion twice.
pub fn confirm_hooks(folder: &Path) {
    edit_mapping(folder, |mapping| {
        mapping["provider"]["hook_points"] = json!("all");
    });
}

fn edit_mapping(folder: &Path, edit: impl FnOnce(&mut Json)) {
    let path = folder.join("mapping.yaml");
    let text = fs::read_to_string(&path).expect("a mapping");
    let mut mapping = serde_yaml::from_str(&text).expect("YAML");
    edit(&mut mapping);
    fs::write(path, serde_yaml::to_string(&mapping).expect("YAML")).expect("written");
}

fn remove_hooks(mapping: &mut Json) {
    if let Json::Object(members) = mapping {
        members.remove("hooks");
        members.values_mut().for_each(remove_hooks);
    }
}

/// The only provider below `path`.
fn executable(path: &Path) -> Option<PathBuf> {
    let name = path.file_name()?.to_str()?;
    if name.starts_with("terraform-provider-") {
        return Some(path.to_owned());
    }
    let mut entries = fs::read_dir(path).ok()?.flatten();
    entries.find_map(|entry| executable(&entry.path()))
}
