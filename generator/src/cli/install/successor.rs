//! Builds the provider that continues the project's lock. `gen install` and `gen package` both write that lock, so
//! whichever ships a provider, the next one keeps its names and state upgrades.

use super::address::Address;
use super::edits::Edits;
use super::history::History;
use super::lock_file::LockFile;
use super::package::{self, Package};
use super::version::Version;
use crate::cli::arguments::InputArguments;
use crate::cli::input::{self, Understood};
use crate::cli::released::Record;
use crate::cli::status::Inspection;
use crate::cli::unused_lock::{self, UnusedLock};
use crate::cli::{DIFFERS, DONE, WRONG, beside, project, regenerate, report};
use crate::declared;
use crate::diagnostic::Sink;
use crate::evolve::{self, Change, Lock};
use crate::files::Problem;
use crate::model::{Beside, Provider};
use crate::source::Sources;
use std::path::Path;

/// Why a command ends early.
pub enum Stop {
    Failed(Problem),
    /// Under `--locked`.
    Differs(Problem),
    /// The errors have been printed.
    Reported,
}

impl From<Problem> for Stop {
    fn from(problem: Problem) -> Self {
        Self::Failed(problem)
    }
}

impl Stop {
    /// Prints the problem, and returns the exit code.
    pub fn report(self, input: &InputArguments) -> u8 {
        match self {
            Self::Failed(problem) => report::problem(&problem, input.format),
            Self::Differs(problem) => {
                report::problem(&problem, input.format);
                DIFFERS
            }
            Self::Reported => WRONG,
        }
    }
}

#[derive(Clone, Copy)]
pub enum Purpose {
    Install,
    Package,
}

pub struct Request<'a> {
    pub input: &'a InputArguments,
    pub history: &'a History,
    pub purpose: Purpose,
    pub is_locked: bool,
    /// The version and the commit of this program.
    pub release: &'a str,
}

pub struct Successor {
    /// Without paths of this machine.
    pub model: Provider,
    /// The old provider of `--beside`, with the paths of its files.
    pub old_files: Option<Beside>,
    pub address: Address,
    pub package: Package,
    /// The version for `gen install`.
    pub(super) version: Version,
    /// Since the lock. The breaking ones have been printed, unless a release is compared with the last one.
    pub(super) changes: Vec<Change>,
    /// Whether the project had no earlier install.
    pub(super) is_first: bool,
    /// Whether it is the first install, and continues the lock of the project's crate.
    has_taken_over: bool,
    /// Whether the crate has a copy of the lock.
    is_shared: bool,
    /// Whether there was no warning, and nothing of the document is left out.
    is_complete: bool,
}

impl Successor {
    /// Whether no lock has shaped it.
    pub fn is_fresh(&self) -> bool {
        self.is_first && !self.has_taken_over
    }

    pub fn enforce_strict(&self, input: &InputArguments) -> Result<(), Stop> {
        if report::enforce_strict(input, self.is_complete, DONE) == DONE {
            return Ok(());
        }
        report::err(&report::summary(&self.model, usize::MAX));
        Err(Stop::Reported)
    }
}

impl Request<'_> {
    /// `inspection` sees the document before it is freed.
    pub fn successor(&self, mut inspection: Option<&mut Inspection>) -> Result<Successor, Stop> {
        let (input, history) = (self.input, self.history);
        let shared = project::Copies::shared(input);
        let is_shared = shared.is_some();
        let lock = self.lock(shared.filter(|_| !self.is_locked));
        let Understood {
            mut model,
            complete,
            old,
            mut warnings,
            ..
        } = input::understand_reviewed(input, &lock, &mut Vec::new(), |_, _| {}, &mut |api,
                                                                                       mapping,
                                                                                       (
            lowered,
            sink,
        )| {
            if let Some(inspection) = &mut inspection {
                inspection.inspect(api, mapping, lowered, sink);
            }
        })
        .ok_or(Stop::Reported)?;
        warnings.print();
        self.refuse_hand_written(&model)?;
        if !is_shared {
            project::mention_other_crate(input, &model, None);
        }
        let old_files = model.extensions.beside.clone();
        beside::without_paths(&mut model);
        let address = Address::parse(&model.registry)?;
        let package = Package::of(&model, self.release, old.as_ref())?;
        if let Some(note) = address.needed_version() {
            report::message("note", &note, input.format);
        }
        let version = self.version(&address, &model, &package)?;

        let own = history.model(&address, &model.name);
        let has_taken_over = lock.previous().is_some() && !self.is_overridden() && own.is_none();
        let is_first = lock.previous().is_none() || has_taken_over;
        let baseline = match own.filter(|_| is_shared && !self.is_overridden()) {
            Some(own) => opened(&own, &model),
            None => lock,
        };
        let accept = match self.purpose {
            Purpose::Install => "accept it",
            Purpose::Package => "release a major version",
        };
        let changes = if old.is_none() && self.follows_release(&address) {
            let previous = baseline.previous();
            previous.map_or_else(Vec::new, |previous| evolve::diff(previous, &model))
        } else {
            regenerate::changes(baseline, &model, old.as_ref(), input, accept)
                .ok_or(Stop::Reported)?
        };
        Ok(Successor {
            model,
            old_files,
            address,
            package,
            version,
            changes,
            is_first,
            has_taken_over,
            is_shared,
            is_complete: complete,
        })
    }

    /// What must change in the project.
    pub fn edits<'a>(&'a self, next: &'a Successor) -> Result<Edits<'a>, Problem> {
        Edits::of(
            self.history,
            &next.model,
            &next.address,
            &next.package,
            next.version,
        )
    }

    /// The previous install, if `--lock` or `--no-lock` has set it aside and `next` breaks it.
    pub fn broken_lock(&self, next: &Successor) -> Option<UnusedLock> {
        if !self.is_overridden() {
            return None;
        }
        // A damaged lock has no model.
        let intact = self.history.model(&next.address, &next.model.name);
        let path = intact.unwrap_or_else(|| self.history.lock_path(&next.address));
        if !path.is_file() || unused_lock::is_named(&path, self.input) {
            return None;
        }
        UnusedLock::compare(&path, &next.model, &next.changes)
    }

    /// Keeps a copy of a [`Self::broken_lock`] before it is replaced.
    pub fn preserve(&self, broken: Option<UnusedLock>) -> Result<(), Problem> {
        match broken {
            // A package stays in its mirror.
            Some(lock) if lock.path().ends_with(package::MODEL) => {
                lock.warn("nothing is lost", self.input);
            }
            Some(lock) => lock.keep_copy(self.input)?,
            None => {}
        }
        Ok(())
    }

    /// Writes the edits, and notes in the project which copy of the lock is the newer one.
    pub fn write(&self, next: &Successor, edits: &Edits) -> Result<(), Problem> {
        edits.write(&|why| match self.purpose {
            Purpose::Install => Problem {
                sentence: format!("the provider is installed, but {why}"),
                help: "run `gen install` in a writable folder of the project".to_owned(),
            },
            Purpose::Package => Problem {
                sentence: why,
                help: "run `gen package` in a writable folder of the project".to_owned(),
            },
        })?;
        if !self.is_locked {
            project::Copies::note_written(self.input, &edits.lock_path, next.has_taken_over);
        }
        if next.is_shared {
            project::mention_unequal_copies(self.input);
        }
        Ok(())
    }

    /// Then the changes since that release count, and the version decides whether they may break it.
    fn follows_release(&self, address: &Address) -> bool {
        let record = Record::find(&project::lock_folders(self.input), address);
        matches!(self.purpose, Purpose::Package) && record.path().exists()
    }

    fn is_overridden(&self) -> bool {
        !project::follows_lock(self.input)
    }

    fn lock(&self, shared: Option<project::Copies>) -> Lock {
        if self.input.lock.is_some() {
            return project::lock(self.input);
        }
        let history = self.history.clone();
        let of_project = project::first_lock(self.input);
        let lock = Lock::by_name(move |source, name| {
            let address = Address::parse(source).ok()?;
            match (history.model(&address, name), &shared) {
                (Some(own), Some(copies)) => Some(copies.newest_for(own)),
                // A damaged lock is reported later.
                (None, _) if history.has_lock(&address) => None,
                (own, _) => own.or_else(|| of_project(source, name)),
            }
        });
        match self.input.no_lock {
            true => lock.ignored(),
            false => lock,
        }
    }

    fn version(
        &self,
        address: &Address,
        model: &Provider,
        package: &Package,
    ) -> Result<Version, Stop> {
        let former = self.history.former_lock(address, &model.name);
        if let Some(former) = former.filter(|_| !self.is_overridden()) {
            LockFile::read(&former)?;
        }
        let version = self.history.version(address, package, self.is_overridden());
        version.map_err(if self.is_locked {
            Stop::Differs
        } else {
            Stop::Failed
        })
    }

    fn refuse_hand_written(&self, model: &Provider) -> Result<(), Problem> {
        let code = declared::hand_written(model);
        if code.is_empty() {
            return Ok(());
        }
        let (subject, script, outcome) = match self.purpose {
            Purpose::Install => ("an installed provider", "try", "installed"),
            Purpose::Package => ("the runtime", "dry-run VERSION", "written"),
        };
        Err(Problem {
            sentence: format!(
                "{subject} cannot run hand-written Rust, and the mapping names {}",
                code.join(", ")
            ),
            help: format!(
                "write the crate with `gen provider` and run its `scripts/release.sh {script}`, or remove `hooks` and \
                `custom` from the mapping; nothing was {outcome}"
            ),
        })
    }
}

/// The previous install. The changes start from that, even if the decisions come from the crate's newer copy.
fn opened(path: &Path, model: &Provider) -> Lock {
    let lock = unused_lock::in_file(path);
    lock.open(&model.name, &Sources::default(), &mut Sink::default());
    lock
}
