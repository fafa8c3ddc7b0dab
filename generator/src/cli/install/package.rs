//! Writes and compares the files that `gen install` puts into a mirror: a copy of this program, the model with its
//! checksum, and the old provider of `--beside`, if any.

use super::lock_file::{self, LockFile};
use super::version::Version;
use crate::cli::beside::OldProvider;
use crate::files::Problem;
use crate::model::Provider;
use crate::source;
use std::fs::{self, File, Permissions};
use std::io::{self, BufRead as _, BufReader, Write as _};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};

pub const MODEL: &str = "model.yaml";

/// The start of an executable's name, by which Terraform finds it and `gen` knows that it is one.
pub const PREFIX: &str = "terraform-provider-";

/// The model's first line, up to the CRC-32 of the other lines. A truncated model would still be valid YAML.
const HEADER: &str = "# Written by `gen install`. Do not edit. CRC-32: ";

pub struct Package {
    /// The header and the YAML.
    model: String,
    release: String,
    program: PathBuf,
    /// The originals of the files in the old provider's folder. The first is its executable.
    old: Vec<PathBuf>,
}

impl Package {
    pub fn of(model: &Provider, release: &str, old: Option<&OldProvider>) -> Result<Self, Problem> {
        let yaml = source::to_yaml(model).map_err(|error| Problem::bug(&error))?;
        let program = std::env::current_exe().map_err(|error| Problem {
            sentence: format!("`gen` cannot find its own executable: {error}"),
            help: "run it from a file that it can read".to_owned(),
        })?;
        let model = format!("{HEADER}{:08x}\n{yaml}", crc32fast::hash(yaml.as_bytes()));
        Ok(Self {
            model,
            release: release.to_owned(),
            program,
            old: old.map(files_of).unwrap_or_default(),
        })
    }

    fn yaml(&self) -> &str {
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
            && are_equal(&self.program, &copy).unwrap_or(false)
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
        for (original, name, mode) in [(&self.program, executable.into(), 0o755)]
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
        let is_licence = ["LICENSE", "LICENCE", "COPYING", "NOTICE"]
            .iter()
            .any(|start| name.starts_with(start));
        path.is_file()
            && (is_licence && old.licence.is_none() || name == MODEL && is_installed(path))
    };
    let folder = Path::new(".").join(old.executable.with_file_name(""));
    let neighbours = super::sorted_entries(&folder).into_iter().filter(is_wanted);
    [old.executable.clone()]
        .into_iter()
        .chain(old.licence.clone())
        .chain(neighbours)
        .collect()
}

fn is_installed(model: &Path) -> bool {
    is_intact(&model.with_file_name("")).unwrap_or(false)
}

fn old_name(original: &Path) -> PathBuf {
    Path::new(tfsdk_beside::FOLDER).join(original.file_name().unwrap_or_default())
}

pub fn is_executable(path: &Path) -> bool {
    path.metadata()
        .is_ok_and(|one| one.permissions().mode() & 0o100 != 0)
}

pub fn executable(name: &str, version: Version) -> String {
    format!("{PREFIX}{name}_v{version}")
}

/// Whether the model in `folder` is as it was written.
pub fn is_intact(folder: &Path) -> io::Result<bool> {
    let mut file = BufReader::with_capacity(1 << 16, File::open(folder.join(MODEL))?);
    let mut header = Vec::new();
    file.read_until(b'\n', &mut header)?;
    let mut checksum = crc32fast::Hasher::new();
    while let chunk @ [_, ..] = file.fill_buf()? {
        checksum.update(chunk);
        let length = chunk.len();
        file.consume(length);
    }
    Ok(header == format!("{HEADER}{:08x}\n", checksum.finalize()).as_bytes())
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
