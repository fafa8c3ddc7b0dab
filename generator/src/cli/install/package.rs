//! Writes and compares the files that `gen install` puts into a mirror: a copy of the runtime, the part of the model
//! that it reads, the whole model with its checksum, and the old provider of `--beside`, if any.

use super::lock_file::{self, LockFile};
use super::version::Version;
use crate::cli::beside::OldProvider;
use crate::cli::runtime::LocalRuntime;
use crate::files::Problem;
use crate::model::Provider;
use crate::source;
use gen_runtime::{PREFIX, is_executable, model_file};
use std::fs::{self, File, Permissions};
use std::io::{self, BufRead as _, BufReader, Write as _};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};

/// The whole model, for later runs of `gen`.
pub const MODEL: &str = "model.yaml";

/// The files of a package that have its model.
pub const MODEL_FILES: [&str; 2] = [MODEL, model_file::NAME];

/// The first line, up to the CRC-32 of the other lines. A truncated model would still be valid YAML.
const HEADER: &str = "# Written by `gen install`. Do not edit. CRC-32: ";

pub struct Package {
    /// The header and the YAML.
    model: String,
    runtime_model: String,
    release: String,
    /// The originals of the files in the old provider's folder. The first is its executable.
    old: Vec<PathBuf>,
}

impl Package {
    pub fn of(model: &Provider, release: &str, old: Option<&OldProvider>) -> Result<Self, Problem> {
        let yaml = source::to_yaml(model).map_err(|error| Problem::bug(&error))?;
        Ok(Self {
            model: format!("{}\n{yaml}", header(&yaml)),
            runtime_model: model_file::text(model)
                .map_err(|error| Problem::bug(&error.to_string()))?,
            release: release.to_owned(),
            old: old.map(files_of).unwrap_or_default(),
        })
    }

    /// The name and the text of each of [`MODEL_FILES`].
    pub fn model_files(&self) -> [(&str, &str); 2] {
        [
            (MODEL, self.model.as_str()),
            (model_file::NAME, self.runtime_model.as_str()),
        ]
    }

    pub fn yaml(&self) -> &str {
        self.model.split_once('\n').unwrap_or_default().1
    }

    /// A checksum of the model and the release of `gen`, which is the same on every platform.
    pub fn checksum(&self) -> u32 {
        lock_file::checksum(&self.release, self.yaml())
    }

    pub fn is_locked_by(&self, lock: &LockFile) -> bool {
        lock.release == self.release && lock.model == self.yaml()
    }

    pub fn lock(&self, version: Version) -> LockFile {
        LockFile {
            version,
            release: self.release.clone(),
            model: self.yaml().to_owned(),
        }
    }

    pub fn has_model_of(&self, folder: &Path) -> bool {
        has_text(&folder.join(MODEL), &self.model)
    }

    /// Whether `folder` has what the runtime needs to serve this package.
    pub fn can_run_in(&self, folder: &Path, executable: &str) -> bool {
        is_executable(&folder.join(executable))
            && has_text(&folder.join(model_file::NAME), &self.runtime_model)
            && self.has_old_provider_of(folder)
    }

    pub fn old_version(&self) -> Option<Version> {
        Version::of_executable(self.old.first()?.file_name()?.to_str()?)
    }

    fn has_old_provider_of(&self, folder: &Path) -> bool {
        self.old.first().is_none_or(|original| {
            let copy = folder.join(old_name(original));
            is_executable(&copy) && are_equal(original, &copy).unwrap_or(false)
        })
    }

    /// Whether `folder` has exactly this package.
    pub fn is_in(&self, folder: &Path, executable: &str) -> bool {
        let copy = folder.join(executable);
        self.has_model_of(folder)
            && self.can_run_in(folder, executable)
            && are_equal(&LocalRuntime::get().path, &copy).unwrap_or(false)
    }

    /// Writes the package into a new folder. `twin` is a folder that has it already, whose files it may hard-link.
    pub fn write(&self, folder: &Path, executable: &str, twin: Option<&Path>) -> io::Result<()> {
        let old = self.old.iter().enumerate();
        let old = old.map(|(index, original)| {
            (
                original,
                old_name(original),
                if index == 0 { 0o755 } else { 0o644 },
            )
        });
        for (original, name, mode) in [(&LocalRuntime::get().path, executable.into(), 0o755)]
            .into_iter()
            .chain(old)
        {
            let copy = folder.join(&name);
            fs::create_dir_all(copy.with_file_name(""))?;
            if twin.is_none_or(|twin| fs::hard_link(twin.join(&name), &copy).is_err()) {
                fs::copy(original, &copy)?;
                fs::set_permissions(&copy, Permissions::from_mode(mode))?;
                File::open(&copy)?.sync_all()?;
            }
        }
        for (name, text) in self.model_files() {
            let mut file = File::create(folder.join(name))?;
            file.write_all(text.as_bytes())?;
            file.sync_all()?;
        }
        Ok(())
    }
}

fn header(yaml: &str) -> String {
    format!("{HEADER}{:08x}", crc32fast::hash(yaml.as_bytes()))
}

/// Whether the whole model in `folder` is there, and as it was written.
pub fn is_intact(folder: &Path) -> bool {
    let text = fs::read_to_string(folder.join(MODEL)).unwrap_or_default();
    text.split_once('\n')
        .is_some_and(|(first, yaml)| first == header(yaml))
}

fn has_text(path: &Path, text: &str) -> bool {
    fs::read(path).is_ok_and(|bytes| bytes == text.as_bytes())
}

/// The old provider's executable, its licence, and its model if `gen` has installed it too.
fn files_of(old: &OldProvider) -> Vec<PathBuf> {
    let folder = Path::new(".").join(old.executable.with_file_name(""));
    let is_installed = is_intact(&folder);
    let is_wanted = |path: &PathBuf| {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let is_own_licence = is_licence(&name) && old.licence.is_none();
        let is_model = is_installed && MODEL_FILES.contains(&&*name);
        path.is_file() && (is_own_licence || is_model)
    };
    let neighbours = super::sorted_entries(&folder).into_iter().filter(is_wanted);
    [old.executable.clone()]
        .into_iter()
        .chain(old.licence.clone())
        .chain(neighbours)
        .collect()
}

pub fn is_licence(file_name: &str) -> bool {
    let starts = ["LICENSE", "LICENCE", "COPYING", "NOTICE"];
    starts.iter().any(|start| file_name.starts_with(start))
}

fn old_name(original: &Path) -> PathBuf {
    Path::new(tfsdk_beside::FOLDER).join(original.file_name().unwrap_or_default())
}

pub fn executable(name: &str, version: Version) -> String {
    format!("{PREFIX}{name}_v{version}")
}

fn are_equal(one: &Path, other: &Path) -> io::Result<bool> {
    let open = |path| File::open(path).map(|file| BufReader::with_capacity(1 << 16, file));
    let (mut one, mut other) = (open(one)?, open(other)?);
    loop {
        let (left, right) = (one.fill_buf()?, other.fill_buf()?);
        let length = left.len().min(right.len());
        if length == 0 || left[..length] != right[..length] {
            return Ok(left.is_empty() && right.is_empty());
        }
        one.consume(length);
        other.consume(length);
    }
}
