//! Collects the files of each platform's zip.

use super::archive::{Entry, Files};
use super::runtimes::Runtimes;
use super::{DIST, Release, executable, executable_suffix, old_provider, read};
use crate::cli::install::{Successor, is_licence, sorted_entries};
use crate::files::Problem;
use crate::model::Provider;
use std::collections::BTreeMap;
use std::path::Path;

const NOTICES: &str = "THIRD-PARTY-NOTICES.txt";

#[derive(Default)]
pub struct Contents {
    pub platforms: BTreeMap<String, Files>,
    pub warnings: Vec<Problem>,
}

impl Contents {
    /// The runtime and the model.
    pub fn of_model(
        next: &Successor,
        release: Release<'_>,
        runtimes: &Runtimes,
        platforms: &[&str],
    ) -> Result<Self, Problem> {
        runtimes.require(platforms)?;
        let mut contents = Self {
            warnings: runtimes.warnings(),
            ..Self::default()
        };
        for platform in platforms {
            let mut files = match &next.old_files {
                Some(old) => old_provider::files(old, platform)?,
                None => Files::new(),
            };
            let runtime = runtimes.get(platform)?;
            files.insert(
                release.executable(platform),
                Entry::executable(runtime.executable),
            );
            for (name, text) in next.package.model_files() {
                files.insert(name.to_owned(), Entry::plain(text.into()));
            }
            files.extend(
                runtime
                    .notices
                    .map(|text| (NOTICES.to_owned(), Entry::plain(text))),
            );
            contents.platforms.insert((*platform).to_owned(), files);
        }
        contents.warn_of_missing_notices(
            "pass `--runtimes` a folder with `gen-runtime-OS_ARCH.NOTICES.txt`",
        );
        Ok(contents)
    }

    /// What `scripts/release.sh build` has left in the crate: for the `wanted` platforms, or else for all that it has built.
    pub fn of_crate(
        folder: &Path,
        model: &Provider,
        release: Release<'_>,
        wanted: &[String],
    ) -> Result<Self, Problem> {
        let built = folder.join(DIST).join(release.version.to_string());
        let mut platforms = wanted.to_vec();
        if platforms.is_empty() {
            let folders = sorted_entries(&built.join("bin"))
                .into_iter()
                .filter(|one| one.is_dir());
            platforms.extend(folders.map(|one| file_name(&one)));
        }
        if platforms.is_empty() {
            return Err(not_built(release, "any platform"));
        }
        let mut contents = Self::default();
        for platform in platforms {
            let files = compiled(&built, &platform, model, release)?;
            contents.platforms.insert(platform, files);
        }
        contents.warn_of_missing_notices(&format!(
            "before you publish it, run this with cargo and jq on the PATH, and package again: bash scripts/release.sh \
            notices . RUST_TARGET >{DIST}/{}/licences/OS_ARCH/{NOTICES}",
            release.version
        ));
        Ok(contents)
    }

    /// Adds the author's own licence files from `root` to every zip.
    pub fn add_licences(&mut self, root: &Path, release: Release<'_>) -> Result<(), Problem> {
        let licences = files_in(&Path::new(".").join(root), is_licence)?;
        for files in self.platforms.values_mut() {
            for (name, entry) in &licences {
                files.entry(name.clone()).or_insert_with(|| entry.clone());
            }
        }
        let has_terms = licences.keys().any(|name| name.starts_with("LICEN"));
        if !has_terms && !release.address.has_host() {
            self.warnings.push(Problem {
                sentence:
                    "the project has no LICENSE file, so the OpenTofu Registry shows no pages"
                        .to_owned(),
                help: "add one, such as MPL-2.0, Apache-2.0 or MIT".to_owned(),
            });
        }
        Ok(())
    }

    /// Terraform would install a truncated executable, and fail to start it.
    pub fn check_executables(&self) -> Result<(), Problem> {
        for (platform, files) in &self.platforms {
            let mut executables = files.iter().filter(|(_, entry)| entry.is_executable);
            if let Some((name, entry)) =
                executables.find(|(_, entry)| executable::is_truncated(&entry.bytes))
            {
                return Err(Problem {
                    sentence: format!(
                        "the executable `{name}` for {platform} is truncated after {} bytes",
                        entry.bytes.len()
                    ),
                    help:
                        "download or build the runtime or the provider again; nothing was written"
                            .to_owned(),
                });
            }
        }
        Ok(())
    }

    fn warn_of_missing_notices(&mut self, help: &str) {
        let without = self
            .platforms
            .iter()
            .filter(|(_, files)| !files.contains_key(NOTICES));
        let names = Vec::from_iter(without.map(|(platform, _)| platform.as_str())).join(", ");
        if !names.is_empty() {
            self.warnings.push(Problem {
                sentence: format!("the release lacks the licence notices for {names}"),
                help: help.to_owned(),
            });
        }
    }
}

/// The modes come from the names, because the artifacts of a workflow lose theirs.
fn compiled(
    built: &Path,
    platform: &str,
    model: &Provider,
    release: Release<'_>,
) -> Result<Files, Problem> {
    let folder = built.join("bin").join(platform);
    let mut files = files_in(&built.join("licences").join(platform), |_| true)?;
    files.extend(files_in(&folder, |_| true)?);
    let mut executables = vec![release.executable(platform)];
    if let Some(old) = &model.extensions.beside {
        let beside = files_in(&folder.join(tfsdk_beside::FOLDER), |_| true)?;
        files.extend(
            beside
                .into_iter()
                .map(|(name, entry)| (old_provider::path(&name), entry)),
        );
        let name = format!("{}{}", old.executable, executable_suffix(platform));
        executables.push(old_provider::path(&name));
    }
    for name in executables {
        let entry = files
            .get_mut(&name)
            .ok_or_else(|| not_built(release, platform))?;
        entry.is_executable = true;
    }
    Ok(files)
}

fn not_built(release: Release<'_>, platform: &str) -> Problem {
    let version = release.version;
    Problem {
        sentence: format!("version {version} has not been built for {platform}"),
        help: format!("run `bash scripts/release.sh build {version} OS_ARCH` in the crate"),
    }
}

/// The files directly in `folder` whose names are wanted. A missing folder has none.
pub fn files_in(folder: &Path, is_wanted: impl Fn(&str) -> bool) -> Result<Files, Problem> {
    let mut files = Files::new();
    for path in sorted_entries(folder) {
        let name = file_name(&path);
        if path.is_file() && is_wanted(&name) {
            files.insert(name, Entry::plain(read(&path)?));
        }
    }
    Ok(files)
}

pub fn file_name(path: &Path) -> String {
    path.file_name()
        .unwrap_or_default()
        .to_string_lossy()
        .into_owned()
}
