//! Writes and compares the files that `gen install` puts into a mirror: a copy of the runtime, the model with its
//! checksum, and the old provider of `--beside`, if any.

use super::lock_file::{self, LockFile};
use super::version::Version;
use crate::cli::beside::OldProvider;
use crate::cli::runtime::LocalRuntime;
use crate::files::Problem;
use crate::model::Provider;
use crate::source;
use gen_runtime::{PREFIX, model_file};
use std::fs::{self, File, Permissions};
use std::io::{self, BufRead as _, BufReader, Write as _};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};

pub use gen_runtime::is_executable;
pub use gen_runtime::model_file::{MODEL, is_intact};

pub struct Package {
    /// The header and the YAML.
    model: String,
    release: String,
    /// The originals of the files in the old provider's folder. The first is its executable.
    old: Vec<PathBuf>,
}

impl Package {
    pub fn of(model: &Provider, release: &str, old: Option<&OldProvider>) -> Result<Self, Problem> {
        let yaml = source::to_yaml(model).map_err(|error| Problem::bug(&error))?;
        Ok(Self {
            model: model_file::text(&yaml),
            release: release.to_owned(),
            old: old.map(files_of).unwrap_or_default(),
        })
    }

    pub fn model_file(&self) -> &str {
        &self.model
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
        fs::read(folder.join(MODEL)).is_ok_and(|bytes| bytes == self.model.as_bytes())
    }

    pub fn old_version(&self) -> Option<Version> {
        Version::of_executable(self.old.first()?.file_name()?.to_str()?)
    }

    pub fn has_old_provider_of(&self, folder: &Path) -> bool {
        self.old.first().is_none_or(|original| {
            let copy = folder.join(old_name(original));
            is_executable(&copy) && are_equal(original, &copy).unwrap_or(false)
        })
    }

    /// Whether `folder` has exactly this package.
    pub fn is_in(&self, folder: &Path, executable: &str) -> bool {
        let copy = folder.join(executable);
        self.has_model_of(folder)
            && self.has_old_provider_of(folder)
            && is_executable(&copy)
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
        let mut model = File::create(folder.join(MODEL))?;
        model.write_all(self.model.as_bytes())?;
        model.sync_all()
    }
}

/// The old provider's executable, its licence, and its model if `gen` has installed it too.
fn files_of(old: &OldProvider) -> Vec<PathBuf> {
    let is_wanted = |path: &PathBuf| {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        path.is_file()
            && (is_licence(&name) && old.licence.is_none() || name == MODEL && is_installed(path))
    };
    let folder = Path::new(".").join(old.executable.with_file_name(""));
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

fn is_installed(model: &Path) -> bool {
    is_intact(&model.with_file_name("")).unwrap_or(false)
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
