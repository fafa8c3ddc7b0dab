//! Reads and writes `gen.project.yaml`, which names the inputs of a project.
//!
//! The mapping cannot hold them: its `provider.specs` are added to those of `--spec`, and it may be in any folder.

use super::quoted;
use crate::cli::{whole_file, yaml_file};
use crate::files::Problem;
use crate::source;
use gen_input::yaml_edit::{self, Edit};
use serde::{Deserialize, Serialize};
use std::path::{Path, PathBuf};

pub const FILE: &str = "gen.project.yaml";
const HEADER: &str = "# The inputs of each `gen` command without `--spec`. Commit this file; `gen explain projects` describes it.\n";
const HELP: &str = "write it as `{specs: [openapi.yaml], mapping: mapping.yaml}`; `gen explain projects` has all keys";

/// Paths are relative to the file.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Manifest {
    #[serde(default)]
    pub specs: Vec<PathBuf>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub overlays: Vec<PathBuf>,
    pub mapping: PathBuf,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ref_root: Option<PathBuf>,
    #[serde(default, rename = "crate", skip_serializing_if = "Option::is_none")]
    pub crate_folder: Option<PathBuf>,
    /// A retired key: every command uses the lock.
    #[serde(default, rename = "use_lock", skip_serializing)]
    pub _use_lock: bool,
    /// The newer of the crate and the lock of `gen install`, if the two are copies of one lock.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lock: Option<PathBuf>,
}

impl Manifest {
    /// `None` if the folder has none.
    pub fn read(folder: &Path) -> Result<Option<Self>, Problem> {
        let path = folder.join(FILE);
        if !path.is_file() {
            let misnamed = path.with_extension("yml");
            if misnamed.is_file() {
                return Err(Problem {
                    sentence: format!("{} is not the name of a project file", quoted(&misnamed)),
                    help: format!("rename it to `{FILE}`"),
                });
            }
            return Ok(None);
        }
        let file = yaml_file::read(&path, HELP)?;
        if let Some(duplicate) = file.duplicates.into_iter().next() {
            return Err(duplicate);
        }
        let manifest: Self = source::from_yaml(&file.text).map_err(|why| Problem {
            sentence: format!("{} cannot be used: {why}", quoted(&path)),
            help: HELP.to_owned(),
        })?;
        Ok(Some(manifest))
    }

    /// Sets `lock` in the file, and keeps its comments.
    pub fn set_lock(folder: &Path, lock: &Path) -> Result<(), String> {
        let path = folder.join(FILE);
        let _turn = whole_file::take_turn(&path);
        let file = yaml_file::read(&path, HELP).map_err(|problem| problem.sentence)?;
        let edit = Edit {
            keys: vec!["lock".to_owned()],
            value: source::Tree::String(lock.to_string_lossy().into()),
            comment: None,
        };
        let text = yaml_edit::apply(&file.text, &[edit]);
        whole_file::write(
            &path,
            text.ok_or_else(|| format!("{} cannot be edited", quoted(&path)))?,
        )
    }

    pub fn write(&self, folder: &Path) -> Result<(), String> {
        let text = source::to_yaml(self)?;
        whole_file::write(&folder.join(FILE), format!("{HEADER}{text}"))
    }
}
