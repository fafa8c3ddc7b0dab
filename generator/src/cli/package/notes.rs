//! Writes the changelog's section for a release, and derives the upgrade guides from the changelog.
//!
//! A guide repeats the breaking changes of a major version. So it follows the author's edits there, and later releases
//! keep it without a further record.

use super::pages::Pages;
use super::versioning::without_pre_release;
use crate::cli::released::Released;
use crate::cli::whole_file;
use crate::evolve::{Change, changelog};
use crate::files::Problem;
use crate::render::{self, UpgradeView};
use semver::Version;
use std::path::{Path, PathBuf};

/// For a project in a repository whose own changelog is about something else.
const SEPARATE_FILE: &str = "CHANGELOG.provider.md";

pub struct Notes {
    pub path: PathBuf,
    /// With the section of this release, also for a pre-release.
    text: String,
    /// A pre-release leaves the file as it is, because its changes may yet be undone.
    pub is_changed: bool,
}

impl Notes {
    /// The changelog is that at `path`, or else that of the project's crate. `changes` are those since `previous`.
    pub fn of(
        mut path: PathBuf,
        crate_folder: Option<&Path>,
        version: &Version,
        previous: Option<&Released>,
        changes: &[Change],
    ) -> Result<Self, Problem> {
        let mut stored = read(&path)?;
        let mut of_crate = None;
        if let Some(folder) = crate_folder {
            let crate_path = folder.join(changelog::FILE);
            of_crate = read(&crate_path)?;
            if stored.is_none() && of_crate.is_some() {
                (path, stored) = (crate_path, of_crate.take());
            }
        }
        // Entries that were added since belong to the next release.
        if previous.is_some_and(|previous| previous.version == *version) {
            return Ok(Self {
                path,
                text: stored.unwrap_or_default(),
                is_changed: false,
            });
        }
        let release = changelog::Release {
            version: &without_pre_release(version).to_string(),
            changes,
            other_changelog: of_crate.as_deref(),
            otherwise: match previous {
                Some(_) => "The schemas are unchanged.",
                None => "The first release.",
            },
        };
        let text = changelog::released(stored.as_deref(), &release);
        Ok(Self {
            is_changed: version.pre.is_empty() && stored.as_ref() != Some(&text),
            path,
            text,
        })
    }

    pub fn write(&self) -> Result<(), Problem> {
        if !self.is_changed {
            return Ok(());
        }
        let help = "run `gen package` in a writable folder of the project";
        whole_file::write(&self.path, &self.text).map_err(whole_file::with_help(help))
    }

    /// One for each major version with breaking changes.
    pub fn guides(&self) -> Result<Pages, Problem> {
        let mut guides = Pages::new();
        for (version, changes) in changelog::breaking_changes(&self.text) {
            let Some((series, constraint)) = major_series(&version) else {
                continue;
            };
            let path = format!("guides/version-{series}-upgrade.md");
            let view = UpgradeView {
                version,
                series,
                constraint,
                changes: changes.replace("- **Breaking:** ", "- "),
            };
            guides.insert(path, render::upgrade_guide(&view)?);
        }
        Ok(guides)
    }

    /// `gen provider` also notes the changes of an experiment that was undone.
    pub fn warning(&self, version: &Version) -> Option<Problem> {
        let version = version.to_string();
        if !self.is_changed || major_series(&version).is_some() {
            return None;
        }
        let sections = changelog::breaking_changes(&self.text);
        let has_breaking = sections.iter().any(|(own, _)| *own == version);
        has_breaking.then(|| Problem {
            sentence: format!(
                "`{}` lists breaking changes for {version}, which is no major version",
                self.path.display()
            ),
            help: "delete the entries that were undone or released earlier".to_owned(),
        })
    }
}

/// The project's changelog. One whose latest version is neither this nor the previous release is another product's,
/// such as that of the API in whose repository the project is.
pub fn of_project(
    root: &Path,
    version: &Version,
    previous: Option<&Released>,
) -> Result<PathBuf, Problem> {
    let (usual, separate) = (root.join(changelog::FILE), root.join(SEPARATE_FILE));
    if separate.exists() {
        return Ok(separate);
    }
    let is_crate = root.join("model.yaml").exists();
    let text = read(&usual)?.unwrap_or_default();
    let mut own_versions = vec![without_pre_release(version).to_string()];
    own_versions.extend(previous.map(|previous| previous.version.to_string()));
    let is_own = changelog::latest_version(&text)
        .is_none_or(|latest| own_versions.iter().any(|own| own == latest));
    Ok(if is_own || is_crate { usual } else { separate })
}

/// `2` for 2.0.0 and `0.5` for 0.5.0, each with the constraint that selects the series. `None` for other versions.
fn major_series(version: &str) -> Option<(String, String)> {
    let version = Version::parse(version).ok()?;
    if !version.pre.is_empty() {
        return None;
    }
    match (version.major, version.minor, version.patch) {
        (0, minor, 0) => Some((format!("0.{minor}"), format!("~> 0.{minor}.0"))),
        (major, 0, 0) => Some((major.to_string(), format!("~> {major}.0"))),
        _ => None,
    }
}

fn read(path: &Path) -> Result<Option<String>, Problem> {
    if !path.exists() {
        return Ok(None);
    }
    let text = std::fs::read_to_string(path).map_err(|error| Problem {
        sentence: format!("cannot read `{}`: {error}", path.display()),
        help: "make it a readable file in UTF-8; nothing was written".to_owned(),
    })?;
    Ok(Some(text))
}
