//! Reads the hand-written files of a crate that generation includes or checks.

use super::disk::failed;
use super::{Problem, has_marker};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// The folder that mirrors `docs/` and `examples/`. Nothing is ever written to it.
pub const HANDWRITTEN: &str = "handwritten";

/// Texts by their path in the crate.
#[derive(Debug, Default)]
pub struct Handwritten {
    /// The crate's folder, for messages.
    pub folder: PathBuf,
    /// The files below [`HANDWRITTEN`].
    pub documentation: BTreeMap<String, String>,
    /// The modules of `src/hooks` and `src/custom`.
    pub code: BTreeMap<String, String>,
}

impl Handwritten {
    /// # Errors
    /// A file that cannot be read, and a link below [`HANDWRITTEN`].
    pub fn read(folder: &Path) -> Result<Self, Problem> {
        let mut all = Self {
            folder: folder.to_owned(),
            ..Self::default()
        };
        if folder.join(HANDWRITTEN).is_dir() {
            all.read_documentation(HANDWRITTEN.to_owned())?;
        }
        for path in [
            entries(folder, "src/hooks")?,
            entries(folder, "src/custom")?,
        ]
        .concat()
        {
            let path = match folder.join(&path).is_dir() {
                true => format!("{path}/mod.rs"),
                false => path,
            };
            let full = folder.join(&path);
            if path.ends_with(".rs") && full.is_file() {
                all.code.insert(path, text(&full)?);
            }
        }
        all.code.retain(|_, text| !has_marker(text));
        Ok(all)
    }

    fn read_documentation(&mut self, path: String) -> Result<(), Problem> {
        let full = self.folder.join(&path);
        let metadata = full
            .symlink_metadata()
            .map_err(|error| failed("read", &full, &error))?;
        if metadata.is_dir() {
            let mut below = entries(&self.folder, &path)?.into_iter();
            return below.try_for_each(|path| self.read_documentation(path));
        }
        // A link in a pull request could publish any file of the machine that runs `--check`.
        if !metadata.is_file() {
            return Err(Problem {
                sentence: format!("`{}` is a symbolic link or a special file", full.display()),
                help: "replace it with a copy".to_owned(),
            });
        }
        self.documentation.insert(path, text(&full)?);
        Ok(())
    }
}

/// The paths in a folder of the crate, without hidden files and editors' backups.
fn entries(folder: &Path, path: &str) -> Result<Vec<String>, Problem> {
    let full = folder.join(path);
    if !full.is_dir() {
        return Ok(Vec::new());
    }
    let all: Result<Vec<_>, _> = full.read_dir().and_then(Iterator::collect);
    let all = all.map_err(|error| failed("list", &full, &error))?;
    let names = all
        .iter()
        .map(|entry| entry.file_name().to_string_lossy().into_owned());
    let visible = names.filter(|name| !name.starts_with('.') && !name.ends_with('~'));
    Ok(visible.map(|name| format!("{path}/{name}")).collect())
}

fn text(path: &Path) -> Result<String, Problem> {
    let text = std::fs::read_to_string(path).map_err(|error| failed("read", path, &error))?;
    Ok(text.trim_start_matches('\u{feff}').replace("\r\n", "\n"))
}
