//! Reads an earlier release of the provider, and finds the changes since. The project's `record` has the last one.

mod record;

pub use record::Record;

use super::arguments::InputArguments;
use super::install::Address;
use super::project;
use crate::diagnostic::Sink;
use crate::evolve::{self, Change, changelog};
use crate::files::Problem;
use crate::model::Provider;
use crate::replay;
use crate::source::Sources;
use semver::Version;
use std::path::{Path, PathBuf};

pub struct Released {
    pub version: Version,
    /// The file with its model.
    pub path: PathBuf,
    pub model: Provider,
    yaml: String,
}

impl Released {
    /// The file is a model, a lock or a record.
    pub fn read(version: Version, path: &Path) -> Result<Self, Problem> {
        Self::parse(version, path, read_text(path)?)
    }

    pub fn parse(version: Version, path: &Path, text: String) -> Result<Self, Problem> {
        let yaml = unpacked(path, text)?;
        let (sources, mut sink) = (Sources::default(), Sink::default());
        let number = sources
            .add(path, yaml.clone())
            .map_err(|error| damaged(path, &error.message))?;
        let Ok(model) = replay::read(&sources, number, &mut sink) else {
            let first = sink.diagnostics().first();
            return Err(damaged(path, first.map_or("", |error| &error.message)));
        };
        Ok(Self {
            version,
            path: path.to_owned(),
            model,
            yaml,
        })
    }

    /// Whether it has exactly the model `yaml`.
    pub fn has(&self, yaml: &str) -> bool {
        has_same_lines(&self.yaml, yaml)
    }

    /// The first version that may break this one.
    pub fn next_major(&self) -> Version {
        match self.version.major {
            0 => Version::new(0, self.version.minor.saturating_add(1), 0),
            major => Version::new(major.saturating_add(1), 0, 0),
        }
    }

    pub fn changes_to(&self, model: &Provider) -> Since {
        Since {
            version: self.version.clone(),
            changes: evolve::diff(&self.model, model),
        }
    }
}

/// The changes since a release, the breaking ones first.
pub struct Since {
    pub version: Version,
    pub changes: Vec<Change>,
}

/// The last release of the provider that `model` continues. `None` if it has had none.
pub fn last(input: &InputArguments, model: &Provider) -> Result<Option<Released>, Problem> {
    // No release can have an address that Terraform refuses.
    let Ok(address) = Address::parse(&model.registry) else {
        return Ok(None);
    };
    Record::find(&project::lock_folders(input), &address).read()
}

pub fn since(input: &InputArguments, model: &Provider) -> Result<Option<Since>, Problem> {
    Ok(last(input, model)?.map(|released| released.changes_to(model)))
}

/// The changes for the unreleased section of the changelog in `folder`, if that has the last release. A crate may be
/// older than that release, and must not list its changes again.
pub fn unreleased(input: &InputArguments, model: &Provider, folder: &Path) -> Option<Vec<Change>> {
    let text = std::fs::read_to_string(folder.join(changelog::FILE)).ok()?;
    let listed = changelog::latest_version(&text)?;
    let since = since(input, model).ok()??;
    (since.version.to_string() == listed).then_some(since.changes)
}

/// Git may have converted the line ends.
fn read_text(path: &Path) -> Result<String, Problem> {
    let text = std::fs::read_to_string(path).map_err(|error| damaged(path, &error.to_string()))?;
    Ok(text.replace("\r\n", "\n"))
}

fn unpacked(path: &Path, text: String) -> Result<String, Problem> {
    let packed = replay::unpack(&text).map_err(|error| damaged(path, &error.to_string()))?;
    Ok(packed.unwrap_or(text))
}

/// A model, a lock and a record differ in their comments.
fn has_same_lines(first: &str, second: &str) -> bool {
    let is_content = |line: &&str| !line.is_empty() && !line.starts_with('#');
    let second = second.lines().filter(is_content);
    first.lines().filter(is_content).eq(second)
}

fn damaged(path: &Path, cause: &str) -> Problem {
    Problem {
        sentence: format!(
            "cannot read the released model in `{}`: {cause}",
            path.display()
        ),
        help: "restore the file from the commit of that release, or upgrade gen if a later release wrote it"
            .to_owned(),
    }
}
