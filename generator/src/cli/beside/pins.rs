//! Records the files of an old provider (`--beside`) in the model, with their SHA-256 checksums.

use super::{OldProvider, Result, resolved};
use crate::cli::sdk;
use crate::diagnostic::{Code, Diagnostic};
use crate::mapping::PlatformMapping;
use crate::model::{Beside, PinnedFile, Provider};
use crate::source::Sources;
use ring::digest::{Context, SHA256};
use std::io::{self, BufRead as _, BufReader};
use std::path::Path;

/// Adds the file for each platform, and the licence. The paths are relative to the current folder.
pub(super) fn add(old: &OldProvider, beside: &mut Beside, sources: &Sources) -> Result<()> {
    for (platform, entry) in &old.mapping.platforms {
        beside
            .platforms
            .insert(platform.clone(), of_entry(entry, sources)?);
    }
    if beside.platforms.is_empty() {
        let file = pinned(&old.executable, sha256(&old.executable)?);
        beside.platforms.insert(platform(), file);
    }
    if let Some((path, named)) = old.licence.as_ref().zip(old.mapping.licence.as_ref()) {
        sha256(path).map_err(|error| error.at_value(&named.position, "named here"))?;
        beside.licence = path.to_string_lossy().into_owned();
    }
    Ok(())
}

/// Pins the file of one platform. If the mapping gives its checksum, the file need not exist until a release.
fn of_entry(entry: &PlatformMapping, sources: &Sources) -> Result<PinnedFile> {
    let path = match Beside::is_url(&entry.file.value) {
        true => entry.file.value.clone().into(),
        false => resolved(&entry.file, sources)?,
    };
    let checksum = entry.sha256.clone().map_or_else(|| sha256(&path), Ok);
    Ok(pinned(
        &path,
        checksum.map_err(|error| error.at_value(&entry.file.position, "named here"))?,
    ))
}

fn pinned(path: &Path, sha256: String) -> PinnedFile {
    let mut pinned = PinnedFile::default();
    (pinned.file, pinned.sha256) = (path.to_string_lossy().into_owned(), sha256);
    pinned
}

fn sha256(path: &Path) -> Result<String> {
    let read = || -> io::Result<Context> {
        let mut file = BufReader::with_capacity(1 << 16, std::fs::File::open(path)?);
        let mut digest = Context::new(&SHA256);
        while let chunk @ [_, ..] = file.fill_buf()? {
            digest.update(chunk);
            let length = chunk.len();
            file.consume(length);
        }
        Ok(digest)
    };
    let digest = read().map_err(|error| {
        let message = format!("cannot read `{}`: {error}", path.display());
        Diagnostic::error(Code::MappingFile, message)
            .help("correct the path, which is relative to the mapping")
    })?;
    Ok(digest
        .finish()
        .as_ref()
        .iter()
        .map(|byte| format!("{byte:02x}"))
        .collect())
}

/// Makes the paths relative to the crate in `folder`, where its release script runs.
pub fn relative_to(model: &mut Provider, folder: &Path) {
    for path in model
        .extensions
        .beside
        .iter_mut()
        .flat_map(Beside::paths_mut)
    {
        *path = relative_file(folder, Path::new(path));
    }
}

/// The relative path from `folder` to `file`, which keeps its name even if it is a symbolic link.
pub fn relative_file(folder: &Path, file: &Path) -> String {
    let [from, to] = [folder, &file.with_file_name("")].map(|path| Path::new(".").join(path));
    let way = Path::new(&sdk::relative(&from, &to)).join(file.file_name().unwrap_or_default());
    way.to_string_lossy().into_owned()
}

/// Clears the paths, so that an installed package's model is the same wherever it is installed from.
pub fn without_paths(model: &mut Provider) {
    model
        .extensions
        .beside
        .iter_mut()
        .flat_map(Beside::paths_mut)
        .for_each(String::clear);
}

/// Terraform's name for this machine's platform, such as `linux_amd64`.
pub fn platform() -> String {
    gen_runtime::PLATFORM.to_owned()
}
