//! Gets the runtime of each platform, from a folder, from a release of `gen`, or from beside `gen`.
//!
//! A folder has the files of a release: `gen-runtime-linux_amd64`, `gen-runtime-linux_amd64.NOTICES.txt`, and so on.
//! If it has `SHA256SUMS`, as a URL must, only the files in that list count.

use super::archive::{parse_checksums, sha256};
use super::download::{self, Download};
use super::{executable_suffix, read};
use crate::cli::arguments::Format;
use crate::cli::report;
use crate::cli::runtime::{LocalRuntime, NAME, Stamp};
use crate::files::Problem;
use crate::source::remote::shown;
use gen_runtime::PLATFORM;
use reqwest::Url;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

const CHECKSUMS: &str = "SHA256SUMS";

const OFFLINE: &str = "download the files `gen-runtime-*` and `SHA256SUMS` of this release of `gen` into a folder, and \
    pass it as `--runtimes`";

pub struct Runtimes {
    place: Place,
    /// By file name.
    checksums: Option<BTreeMap<String, String>>,
}

enum Place {
    Folder(PathBuf),
    Url(Url, Box<Download>),
    BesideGen,
}

pub struct Runtime {
    pub executable: Vec<u8>,
    /// The licences of the crates that it links.
    pub notices: Option<Vec<u8>>,
}

impl Runtimes {
    pub fn open(
        named: Option<&str>,
        repository: Option<&str>,
        format: Format,
    ) -> Result<Self, Problem> {
        let place = match (named, repository) {
            (Some(url), _) if url.contains("://") => Place::at(url, format)?,
            (Some(folder), _) => Place::Folder(folder.into()),
            (None, Some(repository)) => Place::at(&release_url(repository), format)?,
            (None, None) => Place::BesideGen,
        };
        let list = match &place {
            Place::Url(..) => Some(place.read(CHECKSUMS)?),
            Place::Folder(folder) if folder.join(CHECKSUMS).exists() => {
                Some(place.read(CHECKSUMS)?)
            }
            _ => None,
        };
        let checksums = list.map(|list| parse_checksums(&String::from_utf8_lossy(&list)));
        Ok(Self { place, checksums })
    }

    /// Fails with all platforms that have no runtime, before any is downloaded.
    pub fn require(&self, platforms: &[&str]) -> Result<(), Problem> {
        let (present, missing): (Vec<&str>, Vec<&str>) =
            platforms.iter().partition(|one| self.has_platform(one));
        let Some(first) = missing.first() else {
            return Ok(());
        };
        let (missing, example) = (missing.join(", "), executable_name(first));
        let sentence = match &self.place {
            Place::BesideGen => format!(
                "there is no runtime for {missing}: this `gen` is not a release, and has only its own"
            ),
            Place::Folder(folder) => format!("`{}` has no runtime for {missing}", folder.display()),
            Place::Url(url, _) => format!("`{}` has no runtime for {missing}", shown(url)),
        };
        let mut help = format!(
            "pass `--runtimes` a folder with files such as `{example}`, from the release of this `gen` or from its \
            `scripts/release/runtime`"
        );
        if !present.is_empty() {
            help += &format!("; or package only `--platform {}`", present.join(","));
        }
        Err(Problem { sentence, help })
    }

    pub fn get(&self, platform: &str) -> Result<Runtime, Problem> {
        if let Place::BesideGen = self.place {
            return beside_gen();
        }
        let (name, notices) = (
            executable_name(platform),
            format!("{NAME}-{platform}.NOTICES.txt"),
        );
        let executable = self.checked(&name)?;
        check_stamp(&name, Stamp::find(&executable), platform)?;
        Ok(Runtime {
            executable,
            notices: self
                .has(&notices)
                .then(|| self.checked(&notices))
                .transpose()?,
        })
    }

    /// Why the runtime beside `gen` makes a poor release.
    pub fn warnings(&self) -> Vec<Problem> {
        let Place::BesideGen = self.place else {
            return Vec::new();
        };
        let is_dynamic = cfg!(all(target_os = "linux", not(target_feature = "crt-static")));
        let dynamic = is_dynamic.then(|| Problem {
            sentence: "the runtime needs glibc, so it does not run on Alpine".to_owned(),
            help: "pass `--runtimes` for a static one".to_owned(),
        });
        Vec::from_iter(LocalRuntime::get().note().into_iter().chain(dynamic))
    }

    fn has_platform(&self, platform: &str) -> bool {
        match self.place {
            Place::BesideGen => platform == PLATFORM,
            _ => self.has(&executable_name(platform)),
        }
    }

    fn has(&self, name: &str) -> bool {
        let is_listed = self
            .checksums
            .as_ref()
            .is_none_or(|all| all.contains_key(name));
        match &self.place {
            Place::Folder(folder) => is_listed && folder.join(name).is_file(),
            _ => is_listed,
        }
    }

    fn checked(&self, name: &str) -> Result<Vec<u8>, Problem> {
        let bytes = self.place.read(name)?;
        match self.checksums.as_ref().and_then(|all| all.get(name)) {
            Some(listed) if *listed != sha256(&bytes) => Err(Problem {
                sentence: format!("`{name}` does not have the checksum that `{CHECKSUMS}` lists"),
                help: "the file is damaged or has been replaced: download it again; nothing was written".to_owned(),
            }),
            _ => Ok(bytes),
        }
    }
}

impl Place {
    fn at(url: &str, format: Format) -> Result<Self, Problem> {
        let url = download::url(&format!("{}/", url.trim_end_matches('/')), OFFLINE)?;
        report::note(&format!("using the runtimes of {}", shown(&url)), format);
        Ok(Self::Url(url, Box::new(Download::new()?)))
    }

    fn read(&self, name: &str) -> Result<Vec<u8>, Problem> {
        match self {
            Self::Folder(folder) => read(&folder.join(name)),
            Self::Url(folder, download) => {
                let url = folder
                    .join(name)
                    .map_err(|error| Problem::bug(&error.to_string()))?;
                download.get(&url, OFFLINE)
            }
            Self::BesideGen => read(&LocalRuntime::get().path.with_file_name(name)),
        }
    }
}

/// Where GitHub serves the files of the release of this `gen`.
fn release_url(repository: &str) -> String {
    let repository = repository.trim_end_matches('/').trim_end_matches(".git");
    format!(
        "{repository}/releases/download/v{}",
        env!("CARGO_PKG_VERSION")
    )
}

fn executable_name(platform: &str) -> String {
    format!("{NAME}-{platform}{}", executable_suffix(platform))
}

fn beside_gen() -> Result<Runtime, Problem> {
    let path = &LocalRuntime::get().path;
    // Where the archive of `gen` has them.
    let notices = path
        .with_file_name("")
        .join(Path::new("../share/doc/gen/THIRD-PARTY-NOTICES.txt"));
    Ok(Runtime {
        executable: read(path)?,
        notices: std::fs::read(notices).ok(),
    })
}

/// Another runtime might read the model, and send other requests than the provider that was tested.
fn check_stamp(name: &str, found: Option<Stamp<'_>>, platform: &str) -> Result<(), Problem> {
    let own = Stamp::own().ok_or_else(|| Problem::bug("the runtime has no stamp"))?;
    let what = match found {
        None => "is not a runtime of `gen`".to_owned(),
        Some(other) if other.version != own.version => format!(
            "is the runtime of gen {}, and this is gen {}",
            other.version, own.version
        ),
        Some(other) if other.sources != own.sources => {
            "was built from other sources than this `gen`".to_owned()
        }
        Some(other) if other.platform != platform => {
            format!("is the runtime for {}", other.platform)
        }
        Some(_) => return Ok(()),
    };
    Err(Problem {
        sentence: format!("`{name}` {what}"),
        help: "use the runtimes of the release or commit that `gen --version` prints; nothing was written".to_owned(),
    })
}
