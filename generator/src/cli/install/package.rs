//! The two files of an installed provider: a copy of this program, and the model with its checksum.

use super::lock_file::{self, LockFile};
use super::version::Version;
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
}

impl Package {
    pub fn of(model: &Provider, release: &str) -> Result<Self, Problem> {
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
        })
    }

    fn yaml(&self) -> &str {
        self.model.split_once('\n').unwrap_or_default().1
    }

    /// The same on every platform.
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

    /// Whether `folder` has exactly this package.
    pub fn is_in(&self, folder: &Path, executable: &str) -> bool {
        let copy = folder.join(executable);
        self.has_model_of(folder)
            && is_executable(&copy)
            && are_equal(&self.program, &copy).unwrap_or(false)
    }

    /// Writes it into a new folder. `twin` is one that has it already, whose executable it may share.
    pub fn write(&self, folder: &Path, executable: &str, twin: Option<&Path>) -> io::Result<()> {
        fs::create_dir_all(folder)?;
        let copy = folder.join(executable);
        if twin.is_none_or(|twin| fs::hard_link(twin.join(executable), &copy).is_err()) {
            fs::copy(&self.program, &copy)?;
            fs::set_permissions(&copy, Permissions::from_mode(0o755))?;
            File::open(&copy)?.sync_all()?;
        }
        let mut model = File::create(folder.join(MODEL))?;
        model.write_all(self.model.as_bytes())?;
        model.sync_all()
    }
}

pub fn is_executable(path: &Path) -> bool {
    path.metadata()
        .is_ok_and(|one| one.permissions().mode() & 0o100 != 0)
}

pub fn executable(name: &str, version: Version) -> String {
    format!("{PREFIX}{name}_v{version}")
}

/// Terraform's name for this machine.
pub fn platform() -> String {
    let system = std::env::consts::OS.replace("macos", "darwin");
    let architecture = match std::env::consts::ARCH {
        "x86_64" => "amd64",
        "aarch64" => "arm64",
        "x86" => "386",
        other => other,
    };
    format!("{system}_{architecture}")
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
