//! A filesystem mirror in Terraform's unpacked layout: `HOST/NAMESPACE/NAME/VERSION/OS_ARCH`.
//!
//! Terraform's lock file may have recorded the checksum of any package, so an intact one is never changed.

use super::address::Address;
use super::package::{self, MODEL, Package};
use super::version::Version;
use super::{home, sorted_entries};
use crate::cli::beside::platform;
use crate::files::Problem;
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

/// Where packages are written before they move into place. It is no host name, so Terraform ignores it.
const STAGING: &str = ".gen-install";

#[derive(Clone)]
pub struct Mirror {
    root: PathBuf,
    /// Whether all of the user's projects share it.
    pub is_in_home: bool,
}

pub struct Installed {
    pub version: Version,
    pub folder: PathBuf,
    pub is_written: bool,
    /// Whether its executable is from another build of this release of `gen`.
    pub is_of_other_build: bool,
    pub has_predecessor: bool,
    /// Whether the mirror has no higher version, such as that of a crate.
    pub is_newest: bool,
}

/// The folders of the packages that `gen install` wrote, for every version in the mirror.
type Versions = BTreeMap<Version, Vec<PathBuf>>;

impl Mirror {
    /// The mirror at `folder`, or else one that Terraform and OpenTofu search by default.
    pub fn at(folder: Option<&Path>) -> Result<Self, Problem> {
        Self::all(folder).into_iter().next().ok_or_else(|| Problem {
            sentence: "there is no folder to install into".to_owned(),
            help: "set `HOME`, or name one with `--mirror`".to_owned(),
        })
    }

    /// `folder`, or else all that are searched by default.
    pub fn all(folder: Option<&Path>) -> Vec<Self> {
        let implied = home::mirrors();
        let roots = match folder {
            Some(folder) => Vec::from_iter(std::path::absolute(folder).ok()),
            None => implied.clone(),
        };
        let mirror = |root: PathBuf| Self {
            is_in_home: implied.contains(&root),
            root,
        };
        roots.into_iter().map(mirror).collect()
    }

    pub fn root(&self) -> &Path {
        &self.root
    }

    pub fn install(
        &self,
        address: &Address,
        package: &Package,
        version: Version,
    ) -> Result<Installed, Problem> {
        self.install_exclusively(address, package, version).map_err(|error| Problem {
            sentence: format!("cannot install into `{}`: {error}", self.root.display()),
            help: "check that it is a writable folder with free space, or name another with `--mirror`; installed \
                versions are unchanged"
                .to_owned(),
        })
    }

    /// Installs while holding a file lock on the mirror.
    fn install_exclusively(
        &self,
        address: &Address,
        package: &Package,
        version: Version,
    ) -> io::Result<Installed> {
        fs::create_dir_all(&self.root)?;
        let exclusive = File::open(&self.root)?;
        // Some network file systems cannot lock a folder. A rename still replaces no package there.
        let _ = exclusive.lock();
        let versions = self.versions(address);
        let (targets, executable) = (
            self.targets(address, version),
            package::executable(&address.name, version),
        );
        for target in targets.iter().filter(|one| one.exists()) {
            discard_if_damaged(package, target, &executable)?;
        }
        let missing = Vec::from_iter(targets.iter().filter(|one| !one.exists()));
        let is_of_other_build = targets[0].exists() && !package.is_in(&targets[0], &executable);
        let staging = self.root.join(STAGING);
        let _ = fs::remove_dir_all(&staging);
        let placed = place(package, &executable, &staging, &missing);
        let _ = fs::remove_dir_all(&staging);
        placed.map(|()| Installed {
            version,
            folder: targets[0].clone(),
            is_written: !missing.is_empty(),
            is_of_other_build,
            has_predecessor: versions.keys().any(|other| *other != version),
            is_newest: versions.keys().all(|other| *other <= version),
        })
    }

    /// Deletes the packages that `gen install` wrote, and the folders that this leaves empty. Returns their versions.
    pub fn uninstall(&self, address: &Address) -> io::Result<Vec<Version>> {
        let mut versions = self.versions(address);
        versions.retain(|_, packages| !packages.is_empty());
        // The mere existence of `~/.terraform.d` changes what OpenTofu reads.
        let top = self
            .root
            .parent()
            .filter(|_| self.is_in_home)
            .unwrap_or(&self.root);
        for folder in versions.values().flatten() {
            fs::remove_dir_all(folder)?;
            let mut above = folder
                .ancestors()
                .skip(1)
                .take_while(|one| one.starts_with(top));
            above.find(|one| fs::remove_dir(one).is_err());
        }
        Ok(versions.into_keys().collect())
    }

    fn targets(&self, address: &Address, version: Version) -> Vec<PathBuf> {
        let below = Path::new(&version.to_string()).join(platform());
        Vec::from_iter(
            address
                .folders(&self.root)
                .iter()
                .map(|one| one.join(&below)),
        )
    }

    pub fn versions(&self, address: &Address) -> Versions {
        let mut versions = Versions::new();
        for entry in address
            .folders(&self.root)
            .iter()
            .flat_map(|one| sorted_entries(one))
        {
            let name = entry.file_name().unwrap_or_default().to_string_lossy();
            // A folder, or the packed layout's `terraform-provider-NAME_VERSION_OS_ARCH.zip`.
            if let Some(version) = name.split('_').find_map(Version::parse) {
                let packages = sorted_entries(&entry).into_iter();
                let own = packages.filter(|folder| folder.join(MODEL).is_file());
                versions.entry(version).or_default().extend(own);
            }
        }
        versions
    }

    /// The block of the CLI configuration that takes this provider from here, and all others from their registries.
    pub fn configuration(&self, address: &Address) -> String {
        let path = serde_json::Value::from(self.root.to_string_lossy());
        let names = serde_json::Value::from(address.qualified());
        format!(
            "provider_installation {{\n  filesystem_mirror {{\n    path    = {path}\n    include = {names}\n  }}\n  \
             direct {{\n    exclude = {names}\n  }}\n}}\n"
        )
    }
}

/// Deletes a damaged package so that it is written again, which is safe because a version has only one model.
fn discard_if_damaged(package: &Package, folder: &Path, executable: &str) -> io::Result<()> {
    match package.has_model_of(folder) {
        true if package.can_run_in(folder, executable) => Ok(()),
        false if package::is_intact(folder) => Err(io::Error::other(format!(
            "`{}` has another provider of this version",
            folder.display()
        ))),
        _ => fs::remove_dir_all(folder),
    }
}

/// Writes all packages, and then moves each into place in one step. If one cannot move, the others are taken back.
fn place(
    package: &Package,
    executable: &str,
    staging: &Path,
    targets: &[&PathBuf],
) -> io::Result<()> {
    let staged = Vec::from_iter((0..targets.len()).map(|index| staging.join(index.to_string())));
    for (index, folder) in staged.iter().enumerate() {
        package.write(folder, executable, (index > 0).then(|| &*staged[0]))?;
    }
    for (index, (from, to)) in staged.iter().zip(targets).enumerate() {
        let moved = fs::create_dir_all(to.with_file_name("")).and_then(|()| fs::rename(from, to));
        if moved.is_err() {
            for (from, to) in staged.iter().zip(targets).take(index) {
                let _ = fs::rename(to, from).and_then(|()| fs::remove_dir(to.with_file_name("")));
            }
            return moved;
        }
    }
    Ok(())
}
