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
use crate::cli::install::Stop;
use crate::cli::{report, unused_lock};
use crate::diagnostic::Sink;
use crate::evolve;
use crate::files::Problem;
use crate::model::Provider;
use crate::source::{self, Sources};
use semver::Version;
use std::cmp::Ordering;
use std::path::PathBuf;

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
        match path.is_file() {
            true => Ok(Self { version, path }),
            false => Err("there is no such file".to_owned()),
        }
    }

    pub fn admit(
        &self,
        version: &Version,
        model: &Provider,
        input: &InputArguments,
    ) -> Result<(), Stop> {
        let (previous, path) = (&self.version, self.path.display());
        let what = match version.cmp(previous) {
            Ordering::Greater => return self.admit_higher(version, model, input),
            Ordering::Equal if self.has(model)? => return Ok(()),
            Ordering::Equal => format!("version {version} has been packaged with another provider"),
            Ordering::Less => {
                format!("version {version} is lower than {previous}, which has been packaged")
            }
        };
        Err(Stop::Failed(Problem {
            sentence: format!("{what}, as `{path}` records"),
            help: format!(
                "pass a version above {previous}. If nobody has received {previous}, restore the file as it was \
                before, or delete it if that was the first version; nothing was written"
            ),
        }))
    }

    /// The error for a provider that does not continue this release, as `evidence` shows.
    pub fn lost_lock(&self, evidence: &str) -> Problem {
        Problem {
            sentence: format!(
                "the provider may not open the states of version {}: {evidence}",
                self.version
            ),
            help: format!(
                "restore the lock from version control, or run once with `--lock {}`; nothing was written",
                report::shell_word(&self.path)
            ),
        }
    }

    /// The first version that may break this one. The pre-release `0` is below all others.
    fn next_major(&self, pre_release: &str) -> Version {
        let mut next = match self.version.major {
            0 => Version::new(0, self.version.minor.saturating_add(1), 0),
            major => Version::new(major.saturating_add(1), 0, 0),
        };
        next.pre = pre_release.parse().unwrap_or_default();
        next
    }

    fn has(&self, model: &Provider) -> Result<bool, Problem> {
        let yaml = source::to_yaml(model).map_err(|error| Problem::bug(&error))?;
        let stored = super::read(&self.path)?;
        let stored = String::from_utf8_lossy(&stored);
        let is_content = |line: &&str| !line.is_empty() && !line.starts_with('#');
        Ok(stored
            .lines()
            .filter(is_content)
            .eq(yaml.lines().filter(is_content)))
    }

    fn admit_higher(
        &self,
        version: &Version,
        model: &Provider,
        input: &InputArguments,
    ) -> Result<(), Stop> {
        let (lock, sources, mut sink) = (
            unused_lock::in_file(&self.path),
            Sources::default(),
            Sink::default(),
        );
        let Some(released) = lock.open(&model.name, &sources, &mut sink) else {
            report::diagnostics(&sink, &sources, input);
            return Err(Stop::Reported);
        };
        if let Some(name) = with_earlier_schema(released, model) {
            return Err(self
                .lost_lock(&format!("`{name}` has an earlier schema version"))
                .into());
        }
        if *version >= self.next_major("0") {
            return Ok(());
        }
        let mut changes = evolve::diff(released, model);
        changes.retain(|change| change.breaking);
        if changes.is_empty() {
            return Ok(());
        }
        let list = unused_lock::list(&changes, report::skipped_limit(input.verbose));
        Err(Stop::Failed(Problem {
            sentence: format!(
                "version {version} would break the users of {}:{list}",
                self.version
            ),
            help: format!(
                "pass `--version {}`, or undo these changes in the mapping; nothing was written",
                self.next_major("")
            ),
        }))
    }
}

fn with_earlier_schema<'a>(released: &Provider, model: &'a Provider) -> Option<&'a String> {
    model.resources.iter().find_map(|(name, resource)| {
        (resource.schema_version < released.resources.get(name)?.schema_version).then_some(name)
    })
}
