//! Creates files that belong to the user from the start, such as a drafted mapping. Never overwrites.

use super::disk::{Problem, failed};
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::Write as _;
use std::path::Path;

/// Refuses a path at which there is anything, even a dangling link.
pub fn ensure_absent(path: &Path) -> Result<(), Problem> {
    match path.symlink_metadata() {
        Err(_) => Ok(()),
        Ok(_) => Err(Problem {
            sentence: format!("`{}` exists; nothing was written", path.display()),
            help: "choose another folder with `--out`".to_owned(),
        }),
    }
}

/// Creates the files in `folder`, or none if one of them exists.
pub fn create_all(folder: &Path, files: &BTreeMap<String, String>) -> Result<(), Problem> {
    files
        .keys()
        .try_for_each(|name| ensure_absent(&folder.join(name)))?;
    for (name, text) in files {
        let path = folder.join(name);
        fs::create_dir_all(folder)
            .and_then(|()| File::create_new(&path)?.write_all(text.as_bytes()))
            .map_err(|error| failed("create", &path, &error))?;
    }
    Ok(())
}
