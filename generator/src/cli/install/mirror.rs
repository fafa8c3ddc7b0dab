//! A filesystem mirror in Terraform's unpacked layout: `HOST/NAMESPACE/NAME/VERSION/OS_ARCH`.
//!
//! A lock file may have recorded the checksum of any package, so none is ever changed. Versions count up from 0.0.1,
//! and so stay below that of a crate, which starts at 0.1.0.

use super::address::{Address, Version};
use super::package::{self, MODEL, Package};
use crate::files::Problem;
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

/// Where packages are written before they move into place. It is no host name, so Terraform ignores it.
const STAGING: &str = ".gen-install";

#[derive(Clone)]
pub struct Mirror(PathBuf);

pub struct Installed {
    pub version: Version,
    pub folder: PathBuf,
    pub is_written: bool,
    pub has_predecessor: bool,
    /// Whether the mirror has no higher version, such as that of a crate.
    pub is_newest: bool,
}

/// The folders of the packages that `gen install` wrote, for every version in the mirror.
type Versions = BTreeMap<Version, Vec<PathBuf>>;

impl Mirror {
    /// Without a `folder`, the one in which Terraform and OpenTofu look by default.
    pub fn at(folder: Option<&Path>) -> Result<Self, Problem> {
        let implied = || Some(home()?.join(".terraform.d/plugins"));
        let root = folder.map(Path::to_owned).or_else(implied);
        let root = root.and_then(|root| std::path::absolute(root).ok());
        root.map(Self).ok_or_else(|| Problem {
            sentence: "there is no folder to install into".to_owned(),
            help: "set `HOME`, or name one with `--mirror`".to_owned(),
        })
    }

    pub fn root(&self) -> &Path {
        &self.0
    }

    /// An intact model of the newest installed version.
    pub fn previous_model(&self, address: &Address) -> Option<PathBuf> {
        let versions = self.versions(address);
        let mut packages = newest(&versions)?.1.iter();
        let intact = packages.find(|folder| package::is_intact(folder).unwrap_or(false))?;
        Some(intact.join(MODEL))
    }

    /// Fails if the names and state upgrades of the newest version are lost.
    pub fn check_previous(&self, address: &Address) -> Result<(), Problem> {
        match newest(&self.versions(address)) {
            Some((version, [folder, ..])) if self.previous_model(address).is_none() => Err(Problem {
                sentence: format!(
                    "the model of the installed version {version} is damaged: `{}`",
                    folder.join(MODEL).display()
                ),
                help: "restore it, or pass `--lock` the folder of an earlier version. `--no-lock` starts from the \
                        document alone, which fits existing states only if no name or type has changed since the \
                        first install; nothing was installed"
.to_owned(),
            }),
            _ => Ok(()),
        }
    }

    pub fn install(&self, address: &Address, package: &Package) -> Result<Installed, Problem> {
        self.install_alone(address, package).map_err(|error| Problem {
            sentence: format!("cannot install into `{}`: {error}", self.0.display()),
            help: "check that it is a writable folder with free space, or name another with `--mirror`; installed \
                versions are unchanged"
                .to_owned(),
        })
    }

    fn install_alone(&self, address: &Address, package: &Package) -> io::Result<Installed> {
        fs::create_dir_all(&self.0)?;
        let exclusive = File::open(&self.0)?;
        // Some network file systems cannot lock a folder. A rename still replaces no package there.
        let _ = exclusive.lock();
        let versions = self.versions(address);
        let version = self.choose(address, package, &versions);
        let targets = self.targets(address, version);
        let missing = Vec::from_iter(targets.iter().filter(|one| !one.exists()));
        let staging = self.0.join(STAGING);
        let _ = fs::remove_dir_all(&staging);
        let executable = package::executable(&address.name, version);
        let placed = place(package, &executable, &staging, &missing);
        let _ = fs::remove_dir_all(&staging);
        placed.map(|()| Installed {
            version,
            folder: targets[0].clone(),
            is_written: !missing.is_empty(),
            has_predecessor: versions.keys().any(|other| *other != version),
            is_newest: versions.keys().all(|other| *other <= version),
        })
    }

    /// The newest version if it is this package, or lacks only this platform. Otherwise the next free one.
    fn choose(&self, address: &Address, package: &Package, versions: &Versions) -> Version {
        let (last, packages) = newest(versions).unwrap_or_default();
        let executable = package::executable(&address.name, last);
        let fits = |target: &PathBuf| !target.exists() || package.is_in(target, &executable);
        if !packages.is_empty()
            && packages.iter().all(|folder| package.has_model_of(folder))
            && self.targets(address, last).iter().all(fits)
        {
            return last;
        }
        let mut version = last.next();
        while versions.contains_key(&version) {
            version = version.next();
        }
        version
    }

    fn targets(&self, address: &Address, version: Version) -> Vec<PathBuf> {
        let below = Path::new(&version.to_string()).join(package::platform());
        Vec::from_iter(address.folders(&self.0).iter().map(|one| one.join(&below)))
    }

    fn versions(&self, address: &Address) -> Versions {
        let mut versions = Versions::new();
        for entry in address.folders(&self.0).iter().flat_map(|one| entries(one)) {
            let name = entry.file_name().unwrap_or_default().to_string_lossy();
            // A folder, or the packed layout's `terraform-provider-NAME_VERSION_OS_ARCH.zip`.
            if let Some(version) = name.split('_').find_map(Version::parse) {
                let packages = entries(&entry).into_iter();
                let own = packages.filter(|folder| folder.join(MODEL).is_file());
                versions.entry(version).or_default().extend(own);
            }
        }
        versions
    }

    /// The block of the CLI configuration that takes this provider from here, and all others from their registries.
    pub fn configuration(&self, address: &Address) -> String {
        let path = serde_json::Value::from(self.0.to_string_lossy());
        let names = serde_json::Value::from(address.qualified());
        format!(
            "provider_installation {{\n  filesystem_mirror {{\n    path    = {path}\n    include = {names}\n  }}\n  \
             direct {{\n    exclude = {names}\n  }}\n}}\n"
        )
    }
}

/// Whether the CLI configuration names its own mirrors, which turns the default one off.
pub fn is_configured_explicitly() -> bool {
    let files = match std::env::var_os("TF_CLI_CONFIG_FILE").filter(|path| !path.is_empty()) {
        Some(path) => vec![PathBuf::from(path)],
        None => Vec::from_iter(
            home()
                .iter()
                .flat_map(|home| [home.join(".terraformrc"), home.join(".tofurc")]),
        ),
    };
    let texts = files.iter().filter(|path| path.is_file());
    let mut texts = texts.filter_map(|path| fs::read_to_string(path).ok());
    texts.any(|text| text.contains("provider_installation"))
}

fn home() -> Option<PathBuf> {
    std::env::home_dir().filter(|home| home.is_absolute())
}

fn newest(versions: &Versions) -> Option<(Version, &[PathBuf])> {
    let mut all = versions.iter().map(|(version, own)| (*version, &own[..]));
    all.rfind(|(_, own)| !own.is_empty())
}

fn entries(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let mut paths = Vec::from_iter(entries.map(|entry| entry.path()));
    paths.sort();
    paths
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
