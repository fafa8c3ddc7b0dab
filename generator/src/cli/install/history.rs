//! Finds the previous install of a provider for `gen install`, and derives the next version number from it. The source
//! is the project's lock file, which records the last installed model, or else its newest package in a mirror.

use super::address::Address;
use super::lock_file::{self, LockFile};
use super::mirror::Mirror;
use super::package::{self, MODEL, Package};
use super::required_providers::Requirements;
use super::version::Version;
use crate::cli::arguments::InputArguments;
use crate::cli::project;
use crate::files::Problem;
use std::path::{Path, PathBuf};

/// The places that may record earlier installs.
#[derive(Clone)]
pub struct History {
    /// The folders that may have the lock file.
    pub folders: Vec<PathBuf>,
    pub mirror: Mirror,
    /// The file of `--out`.
    pub requirements: Option<Requirements>,
}

pub enum Predecessor {
    Locked(LockFile),
    /// A package in the mirror, in a project without a lock.
    Adopted(Version, PathBuf),
}

impl History {
    /// Where to look for earlier installs. A new lock goes beside the file of `--out`, or else into the project's folder.
    pub fn of(
        input: &InputArguments,
        out: Option<&Path>,
        mirror: Option<&Path>,
    ) -> Result<Self, Problem> {
        let mut folders = Vec::from_iter(out.and_then(Path::parent).map(Path::to_owned));
        folders.extend(project::lock_folders(input));
        if input.project.is_some() && out.is_none() {
            // An earlier install may have had `--out`.
            folders.extend(project::subfolders(project::root(input)));
        }
        Ok(Self {
            folders,
            mirror: Mirror::at(mirror)?,
            requirements: out.map(Requirements::read).transpose()?,
        })
    }

    pub fn lock_path(&self, address: &Address) -> PathBuf {
        address.file_in(&self.folders, lock_file::ENDING)
    }

    /// Whether the address has a lock, with or without the host that a short address implies.
    pub fn has_lock(&self, address: &Address) -> bool {
        let qualified = address.qualified().into_iter();
        let mut others = qualified.filter_map(|one| Address::parse(&one).ok());
        self.lock_path(address).exists() || others.any(|one| self.lock_path(&one).exists())
    }

    /// The lock that the provider had under another source address, if it has none under this one.
    pub fn former_lock(&self, address: &Address, name: &str) -> Option<PathBuf> {
        let default = Address::parse(&crate::naming::default_address(name)).ok()?;
        let of_default = Some(self.lock_path(&default)).filter(|path| path.exists());
        let former = lock_file::of_other_address(&self.folders, address).or(of_default)?;
        let is_same =
            crate::source::top_level_value(&former, "name").is_some_and(|other| other == name);
        (is_same && !self.lock_path(address).exists()).then_some(former)
    }

    /// Why the project cannot get its first lock.
    pub fn obstacle(&self, address: &Address) -> Option<std::io::Error> {
        let path = self.lock_path(address);
        (!path.exists()).then(|| lock_file::obstacle(&path))?
    }

    pub fn predecessor(&self, address: &Address) -> Result<Option<Predecessor>, Problem> {
        if let Some(lock) = LockFile::read(&self.lock_path(address))? {
            return Ok(Some(Predecessor::Locked(lock)));
        }
        let Some((version, packages)) = self.newest_own(address) else {
            return Ok(None);
        };
        match packages.iter().find(|folder| package::is_intact(folder)) {
            Some(intact) => Ok(Some(Predecessor::Adopted(version, intact.clone()))),
            None => Err(Problem {
                sentence: format!(
                    "the model of the installed version {version} is damaged: `{}`",
                    packages[0].join(MODEL).display()
                ),
                help: "restore it, or pass `--lock` the folder of an earlier version. `--no-lock` starts from the \
                    document alone, which fits existing states only if no name or type has changed since the \
                    first install; nothing was installed"
                    .to_owned(),
            }),
        }
    }

    /// The newest version in a mirror that belongs to this project, with its package folders.
    ///
    /// The mirror in the home folder is shared: a version there that came with a lock counts only if this project
    /// requires it, also after the project has moved to another mirror. A project that cannot write a lock takes any
    /// version of its mirror.
    fn newest_own(&self, address: &Address) -> Option<(Version, Vec<PathBuf>)> {
        let required = self.required(address);
        let is_shared = self.mirror.is_in_home && self.obstacle(address).is_none();
        let is_this_project =
            |version: &Version| !is_shared || version.is_counted() || Some(*version) == required;
        let candidate = self
            .mirror
            .versions(address)
            .into_iter()
            .filter(|(version, _)| is_this_project(version));
        let in_home = Mirror::all(None)
            .into_iter()
            .flat_map(|home| home.versions(address));
        let in_home = in_home.filter(|(version, _)| Some(*version) == required);
        let all = in_home
            .chain(candidate)
            .filter(|(_, packages)| !packages.is_empty());
        all.max_by_key(|(version, _)| *version)
    }

    /// The file with the predecessor's model, if that is intact. `name` is the provider's.
    pub fn model(&self, address: &Address, name: &str) -> Option<PathBuf> {
        if let Some(former) = self.former_lock(address, name) {
            return Some(former);
        }
        Some(match self.predecessor(address).ok()?? {
            Predecessor::Locked(_) => self.lock_path(address),
            Predecessor::Adopted(_, folder) => folder.join(MODEL),
        })
    }

    fn required(&self, address: &Address) -> Option<Version> {
        self.requirements.as_ref()?.least_version(address)
    }

    /// The version to install `package` as. `is_overridden` means that `--lock` or `--no-lock` was given.
    pub fn version(
        &self,
        address: &Address,
        package: &Package,
        is_overridden: bool,
    ) -> Result<Version, Problem> {
        let predecessor = match self.predecessor(address) {
            Err(_) if is_overridden => None,
            other => other?,
        };
        let (last, is_same) = match &predecessor {
            Some(Predecessor::Locked(lock)) => (lock.version, package.is_locked_by(lock)),
            Some(Predecessor::Adopted(version, folder)) => (
                *version,
                package.is_in(folder, &package::executable(&address.name, *version)),
            ),
            None => (self.newest_own(address).unwrap_or_default().0, false),
        };
        let version = if is_same {
            last
        } else {
            last.next_above(package.old_version(), package.checksum())
        };
        let required = self.required(address).filter(|required| {
            *required > last.max(package.old_version().unwrap_or_default())
                && *required != version
                && *required != Version::FIRST_COUNTED
        });
        match required {
            None => Ok(version),
            Some(required) if is_overridden && !required.is_of_install() => Ok(version),
            Some(required) if is_overridden => Ok(required.next(package.checksum())),
            Some(required) => Err(self.missing_version_error(address, required)),
        }
    }

    fn missing_version_error(&self, address: &Address, required: Version) -> Problem {
        let lock = self.lock_path(address);
        Problem {
            sentence: format!(
                "the configuration requires version {required} of `{address}`, whose names and state upgrades are not in `{}`",
                lock.display()
            ),
            help: "have the person who installed that version run `gen install` and commit the lock, or pass `--lock` \
                the folder of that version's package or crate. If no state has been written by that version, remove the \
                `version` line; nothing was installed"
                .to_owned(),
        }
    }
}
