//! Computes and writes the changes that `gen install` makes in the user's project: the lock file, which records the
//! installed model, and the entry in `required_providers`.

use super::address::Address;
use super::history::History;
use super::local_name;
use super::lock_file::LockFile;
use super::package::Package;
use super::required_providers::{Entry, Requirements};
use super::version::Version;
use crate::files::Problem;
use crate::model::Provider;
use std::path::PathBuf;

pub struct Edits<'a> {
    pub lock_path: PathBuf,
    /// The lock on disk.
    existing_lock: Option<LockFile>,
    /// The lock to write; `None` if the present one is current.
    pub lock: Option<LockFile>,
    /// The lock under a former source address, which the new one replaces.
    pub former_lock: Option<PathBuf>,
    /// Why no lock can be written.
    pub obstacle: Option<std::io::Error>,
    /// The file of `--out`, if it lacks the entry.
    requirements: Option<(&'a Requirements, Entry<'a>)>,
    history: &'a History,
}

impl<'a> Edits<'a> {
    /// Works out which files must change for `version`, without writing any.
    pub fn of(
        history: &'a History,
        model: &'a Provider,
        address: &'a Address,
        package: &Package,
        version: Version,
    ) -> Result<Self, Problem> {
        let lock_path = history.lock_path(address);
        let existing_lock = LockFile::read(&lock_path).ok().flatten();
        let is_current = existing_lock
            .as_ref()
            .is_some_and(|lock| lock.version == version && package.is_locked_by(lock));
        // Require the exact version: a mirror may have higher ones, from other projects and branches.
        let entry = Entry {
            name: local_name(model),
            address,
            constraint: version.to_string(),
        };
        let mut requirements = None;
        if let Some(file) = &history.requirements {
            let text = file.with(&entry, |other| history.has_lock(other))?;
            requirements = text.map(|_| (file, entry));
        }
        let obstacle = history.obstacle(address);
        Ok(Self {
            lock: (!is_current).then(|| package.lock(version)),
            former_lock: history
                .former_lock(address, &model.name)
                .filter(|_| obstacle.is_none()),
            obstacle,
            lock_path,
            existing_lock,
            requirements,
            history,
        })
    }

    /// Why `--locked` fails, if anything would change.
    pub fn refusal(&self, release: &str) -> Option<Problem> {
        let path = self.lock_path.display();
        let sentence = match (&self.existing_lock, &self.lock, &self.requirements) {
            (None, ..) => format!("there is no lock `{path}`"),
            (Some(existing_lock), ..) if existing_lock.release != release => {
                format!(
                    "`{path}` was written by gen {}, and this is gen {release}",
                    existing_lock.release
                )
            }
            (_, Some(_), _) => {
                format!("the document or the mapping has changed since `{path}` was written")
            }
            (_, _, Some((file, _))) => format!(
                "`{}` does not require the version in `{path}`",
                file.path.display()
            ),
            _ => return None,
        };
        let help = "run `gen install` without `--locked`, with the release of `gen` that runs here, and commit what it \
            changes; nothing was installed";
        Some(Problem {
            sentence,
            help: help.to_owned(),
        })
    }

    /// `failed` completes the reason of a failure.
    pub fn write(&self, failed: &dyn Fn(String) -> Problem) -> Result<(), Problem> {
        let lock = self.lock.as_ref().filter(|_| self.obstacle.is_none());
        if let Some(lock) = lock {
            lock.write(&self.lock_path).map_err(failed)?;
        }
        // The former lock shows that the entry with the former address is ours, so it goes last.
        if let Some((file, entry)) = &self.requirements {
            file.write(entry, |other| self.history.has_lock(other))?;
        }
        match self.former_lock.as_ref().filter(|_| lock.is_some()) {
            Some(former) => std::fs::remove_file(former).map_err(|error| {
                failed(format!("`{}` cannot be removed: {error}", former.display()))
            }),
            None => Ok(()),
        }
    }
}
