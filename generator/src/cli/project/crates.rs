//! Finds the generated crate of a project.

use super::{Project, files, locked_crate, manifest, quoted, search};
use crate::cli::arguments::InputArguments;
use crate::evolve::Lock;
use crate::files::Problem;
use crate::model::Provider;
use crate::source::top_level_value;
use crate::view;
use std::path::{Path, PathBuf};

pub const MODEL: &str = "model.yaml";
const GENERATED: &str = "generated";

/// They hold other people's files, and many of them.
const FOREIGN_FOLDERS: [&str; 3] = ["node_modules", "target", "vendor"];
const MOST_SUBFOLDERS: usize = 200;

/// The places where a project may have a crate.
pub struct Crates {
    /// The manifest's `crate`.
    stated: Option<PathBuf>,
    /// The folder of the manifest, or else of the mapping.
    home: PathBuf,
    root: PathBuf,
    /// Whether the command line leaves the inputs to the project.
    is_in_project: bool,
}

impl Crates {
    pub fn of(input: &InputArguments) -> Self {
        let mapping = files::mapping_place(input);
        let project = input
            .project
            .clone()
            .or_else(|| search::of_mapping(&mapping));
        let stated =
            |project: &Project| Some(project.resolve(project.manifest.crate_folder.as_ref()?));
        Self {
            stated: project.as_ref().and_then(stated),
            home: project.map_or_else(|| mapping.with_file_name(""), |project| project.root),
            root: files::root(input).to_owned(),
            is_in_project: input.project.is_some(),
        }
    }

    /// The crate of the provider `name` in a usual place, or else all that it has in subfolders.
    pub fn find(&self, name: &str) -> Vec<PathBuf> {
        if let Some(stated) = &self.stated
            && stated.join(MODEL).is_file()
        {
            return vec![stated.clone()];
        }
        let package = view::package(name);
        for folder in [&self.root, &self.home] {
            if is_crate_of(folder, name) {
                let is_current = folder.as_os_str().is_empty();
                return vec![if is_current {
                    ".".into()
                } else {
                    folder.clone()
                }];
            }
            let usual = [folder.join(GENERATED).join(&package), folder.join(&package)];
            if let Some(found) = usual.into_iter().find(|path| path.join(MODEL).is_file()) {
                return vec![found];
            }
        }
        let mut others = subfolders(&self.home);
        others.retain(|folder| is_crate_of(folder, name));
        others
    }

    /// The manifest's `crate`, if no crate is there.
    pub fn vacant(&self) -> Option<&PathBuf> {
        self.stated
            .as_ref()
            .filter(|folder| !folder.join(MODEL).is_file())
    }

    /// Fails unless it is clear which crate a regeneration of the provider `name` continues.
    pub fn ensure_unambiguous(&self, name: &str) -> Result<(), Problem> {
        let sentence = match (self.vacant(), &self.find(name)[..]) {
            (Some(stated), [found, ..]) => format!(
                "`crate` names {}, but the crate of this provider is in {}",
                quoted(stated),
                quoted(found)
            ),
            (None, [first, second, ..]) => format!(
                "the project has several crates of this provider, such as {} and {}",
                quoted(first),
                quoted(second)
            ),
            _ => return Ok(()),
        };
        let help = format!(
            "pass `--out FOLDER`, or set `crate: FOLDER` in `{}`",
            manifest::FILE
        );
        Err(Problem { sentence, help })
    }

    /// Where `gen provider` writes without `--out`.
    pub fn default_folder(&self, name: &str) -> PathBuf {
        if self.is_in_project {
            if let [only] = &self.find(name)[..] {
                return only.clone();
            }
            if let Some(stated) = &self.stated {
                return stated.clone();
            }
        }
        self.root.join(GENERATED).join(view::package(name))
    }

    /// The lock in the default folder.
    pub fn into_lock(self) -> Lock {
        Lock::by_name(move |_, name| Some(self.default_folder(name).join(MODEL)))
    }

    /// The project's crates, whatever their providers are named.
    pub fn all(&self) -> Vec<PathBuf> {
        let mut folders = subfolders(&self.home);
        folders.push(Path::new(".").join(&self.home));
        folders.extend(self.stated.clone());
        folders.retain(|folder| provider_name(folder).is_some());
        folders
    }

    /// The provider's name, if all crates of the project have the same.
    pub fn only_name(&self) -> Option<String> {
        let mut names =
            Vec::from_iter(self.all().iter().filter_map(|folder| provider_name(folder)));
        names.dedup();
        let [name] = <[String; 1]>::try_from(names).ok()?;
        Some(name)
    }
}

fn is_crate_of(folder: &Path, name: &str) -> bool {
    provider_name(folder).is_some_and(|own| own == name)
}

fn provider_name(folder: &Path) -> Option<String> {
    let model = folder.join(MODEL);
    if !model.is_file() || !folder.join("Cargo.toml").is_file() {
        return None;
    }
    let name = top_level_value(&model, "name")?;
    Some(name.trim_matches(['"', '\'']).to_owned())
}

/// The provider's crate: that of its lock, the root if it has handwritten files, or the default one.
pub fn crate_folder(input: &InputArguments, model: &Provider) -> PathBuf {
    let root = files::root(input);
    match locked_crate(input) {
        Some(folder) => folder.clone(),
        None if root.join(crate::files::HANDWRITTEN).is_dir() => root.to_owned(),
        None => Crates::of(input).default_folder(&model.name),
    }
}

/// Guesses the provider's name before the document is parsed: there is usually only one generated crate.
pub fn likely_name(input: &InputArguments) -> String {
    let of_crate = || only_generated_provider(&files::root(input).join(GENERATED));
    input.name.clone().or_else(of_crate).unwrap_or_default()
}

fn only_generated_provider(folder: &Path) -> Option<String> {
    let entries = Vec::from_iter(std::fs::read_dir(folder).ok()?.flatten());
    let [only] = &entries[..] else {
        return None;
    };
    let package = only.file_name();
    Some(
        package
            .to_str()?
            .strip_prefix("terraform-provider-")?
            .to_owned(),
    )
}

/// The user's own folders up to two levels below `folder`, such as `infra/prod`.
pub fn subfolders(folder: &Path) -> Vec<PathBuf> {
    let first_level = children(folder);
    let second_level = Vec::from_iter(first_level.iter().flat_map(|child| children(child)));
    [first_level, second_level].concat()
}

fn children(folder: &Path) -> Vec<PathBuf> {
    let is_own = |entry: &std::fs::DirEntry| {
        let name = entry.file_name();
        let name = name.to_string_lossy();
        entry.file_type().is_ok_and(|kind| kind.is_dir())
            && !name.starts_with('.')
            && !FOREIGN_FOLDERS.contains(&&*name)
    };
    let entries = std::fs::read_dir(Path::new(".").join(folder));
    let own = entries.into_iter().flatten().flatten().filter(is_own);
    let mut paths = Vec::from_iter(own.map(|entry| folder.join(entry.file_name())));
    paths.sort();
    paths.truncate(MOST_SUBFOLDERS);
    paths
}
