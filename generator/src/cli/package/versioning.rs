//! Decides whether a provider may have a version, given the previous release.
//!
//! | After 1.2.0 | Is accepted |
//! | --- | --- |
//! | 1.1.0 | Never |
//! | 1.2.0 | For the same provider |
//! | 1.2.1, 1.3.0 | Without a breaking change |
//! | 2.0.0, 2.0.0-rc1 | Always |
//!
//! Below 1.0.0, a new minor version counts as a major one. No version may go back to an earlier schema, because
//! Terraform could not open the states of the previous release.

use crate::cli::arguments::InputArguments;
use crate::cli::released::Released;
use crate::cli::{report, unused_lock};
use crate::evolve::{self, Change};
use crate::files::Problem;
use crate::model::Provider;
use crate::source;
use semver::Version;
use std::cmp::Ordering;
use std::path::PathBuf;

/// The value of `--previous`.
#[derive(Clone, Debug)]
pub struct Previous {
    pub version: Version,
    /// The file with its model.
    pub path: PathBuf,
}

impl Previous {
    /// Parses `VERSION=FILE`.
    pub fn parse(text: &str) -> Result<Self, String> {
        let (version, path) = text
            .split_once('=')
            .ok_or("expected VERSION=FILE, such as 1.2.0=old/model.yaml")?;
        let (version, path) = (super::version(version)?, PathBuf::from(path));
        if !path.is_file() {
            return Err("there is no such file".to_owned());
        }
        Ok(Self { version, path })
    }
}

/// Returns the changes since `previous`.
pub fn admit(
    previous: &Released,
    version: &Version,
    model: &Provider,
    input: &InputArguments,
) -> Result<Vec<Change>, Problem> {
    let (last, path) = (&previous.version, previous.path.display());
    let yaml = || source::to_yaml(model).map_err(|error| Problem::bug(&error));
    let what = match version.cmp(last) {
        Ordering::Greater => return admit_higher(previous, version, model, input),
        Ordering::Equal if previous.has(&yaml()?) => return Ok(Vec::new()),
        Ordering::Equal => format!("version {version} has been packaged with another provider"),
        Ordering::Less => {
            format!("version {version} is lower than {last}, which has been packaged")
        }
    };
    Err(Problem {
        sentence: format!("{what}, as `{path}` records"),
        help: format!(
            "pass a version above {last}. If nobody has received {last}, restore the file as it was before, or \
            delete it if that was the first version, and pass `--replace`; nothing was written"
        ),
    })
}

/// The error for a provider that does not continue the `previous` release, as `evidence` shows.
pub fn lost_lock(previous: &Released, evidence: &str) -> Problem {
    Problem {
        sentence: format!(
            "the provider may not open the states of version {}: {evidence}",
            previous.version
        ),
        help: format!(
            "restore the lock from version control, or run once with `--lock {}`; nothing was written",
            report::shell_word(&previous.path)
        ),
    }
}

/// The version that a pre-release leads to.
pub fn without_pre_release(version: &Version) -> Version {
    Version::new(version.major, version.minor, version.patch)
}

fn admit_higher(
    previous: &Released,
    version: &Version,
    model: &Provider,
    input: &InputArguments,
) -> Result<Vec<Change>, Problem> {
    if let Some(name) = with_earlier_schema(&previous.model, model) {
        let evidence = format!("`{name}` has an earlier schema version");
        return Err(lost_lock(previous, &evidence));
    }
    let mut changes = evolve::diff(&previous.model, model);
    let is_breaking = changes.iter().any(|change| change.breaking);
    if !is_breaking || without_pre_release(version) >= previous.next_major() {
        return Ok(changes);
    }
    changes.retain(|change| change.breaking);
    let list = unused_lock::list(&changes, report::skipped_limit(input.verbose));
    let has_hint = changes.iter().any(|change| !change.hint.is_empty());
    let remedy = if has_hint {
        "add the mapping lines that `gen diff --released` offers"
    } else {
        "undo these changes in the mapping"
    };
    Err(Problem {
        sentence: format!(
            "version {version} would break the users of {}:{list}",
            previous.version
        ),
        help: format!(
            "pass `--version {}`, or {remedy}; nothing was written",
            previous.next_major()
        ),
    })
}

fn with_earlier_schema<'a>(released: &Provider, model: &'a Provider) -> Option<&'a String> {
    model.resources.iter().find_map(|(name, resource)| {
        (resource.schema_version < released.resources.get(name)?.schema_version).then_some(name)
    })
}
