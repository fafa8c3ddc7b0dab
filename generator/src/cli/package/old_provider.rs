//! Gets the old provider of `--beside` for a platform: the file that the mapping pins, which is an executable or a zip.

use super::archive::{self, Entry, Files, sha256};
use super::contents::{file_name, files_in};
use super::download::{self, Download};
use super::{executable_suffix, read};
use crate::cli::install::{MODEL_FILES, is_licence};
use crate::files::Problem;
use crate::model::{Beside, PinnedFile};
use gen_runtime::PREFIX;
use std::path::Path;
use tfsdk_conventions::collections::IntoMap;

const CORRECT: &str = "correct `provider.beside.platforms` in the mapping";

/// The path of one of its files in a package.
pub fn path(name: &str) -> String {
    format!("{}/{name}", tfsdk_beside::FOLDER)
}

/// Its executable, its licences, and its model if it is a runtime too.
pub fn files(old: &Beside, platform: &str) -> Result<Files, Problem> {
    let failed = |what: &str, help: &str| Problem {
        sentence: format!("the old provider for {platform} {what}"),
        help: help.to_owned(),
    };
    let pinned = old.platforms.get(platform).ok_or_else(|| {
        let help =
            "add it to `provider.beside.platforms`, or name the other platforms with `--platform`";
        failed("is not in the mapping", help)
    })?;
    let bytes = fetch(pinned)?;
    if !sha256(&bytes).eq_ignore_ascii_case(&pinned.sha256) {
        let what = format!("does not have the pinned checksum {}", pinned.sha256);
        return Err(failed(&what, &format!("restore the file, or {CORRECT}")));
    }
    let (executable, mut files) = if bytes.starts_with(b"PK") {
        let what = format!("is not a zip with exactly one file named `{PREFIX}*`");
        unpack(&bytes).ok_or_else(|| failed(&what, CORRECT))?
    } else if Beside::is_url(&pinned.file) {
        (bytes, Files::new())
    } else {
        let folder = Path::new(".").join(&pinned.file).with_file_name("");
        (bytes, files_in(&folder, is_companion)?)
    };
    if !old.licence.is_empty() {
        let licence = Path::new(&old.licence);
        files.retain(|name, _| !is_licence(name));
        files.insert(file_name(licence), Entry::plain(read(licence)?));
    }
    if files
        .keys()
        .all(|name| MODEL_FILES.contains(&name.as_str()))
    {
        let help = "set `provider.beside.licence` in the mapping";
        return Err(failed("has no licence file beside it", help));
    }
    let name = format!("{}{}", old.executable, executable_suffix(platform));
    files.insert(name, Entry::executable(executable));
    Ok(files
        .into_iter()
        .map(|(name, entry)| (path(&name), entry))
        .into_map())
}

fn is_companion(name: &str) -> bool {
    is_licence(name) || MODEL_FILES.contains(&name)
}

fn fetch(pinned: &PinnedFile) -> Result<Vec<u8>, Problem> {
    match Beside::is_url(&pinned.file) {
        true => Download::new()?.get(&download::url(&pinned.file, CORRECT)?, CORRECT),
        false => read(Path::new(&pinned.file)),
    }
}

/// The executable, and its companions.
fn unpack(zip: &[u8]) -> Option<(Vec<u8>, Files)> {
    let mut files = archive::unzip_flat(zip).ok()?;
    let executables = Vec::from_iter(files.extract_if(.., |name, _| name.starts_with(PREFIX)));
    let [(_, executable)] = <[_; 1]>::try_from(executables).ok()?;
    files.retain(|name, _| is_companion(name));
    Some((executable.bytes, files))
}
