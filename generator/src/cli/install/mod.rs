//! `gen install`: installs a provider into a filesystem mirror, without a compiler.
//!
//! The `package` is a copy of the runtime with the model beside it. A `lock_file` in the user's project records the
//! last installed model, and `history` derives the next version from it.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Where is the provider installed? | `address`, `mirror`, `home` |
//! | Which files are installed? | `package` |
//! | Which version does it get? | `history`, `version` |
//! | Does the user accept breaking changes? | `consent` |
//! | What changes in the user's project? | `edits`, `lock_file`, `required_providers` |
//! | How do other commands find the installed model? | `project_locks` |
//! | What is printed? | `announcement` |
//! | How is it removed? | `uninstall` |

mod address;
mod announcement;
mod consent;
mod edits;
mod history;
mod home;
mod lock_file;
mod mirror;
mod package;
mod project_locks;
mod required_providers;
pub mod uninstall;
mod version;

pub use address::HOSTS;
pub use consent::is_interactive;
pub use lock_file::{check_lock, is_lock};
pub use project_locks::{ProjectLocks, is_lock_of};

use super::arguments::InputArguments;
use super::input::{self, Understood};
use super::unused_lock::{self, UnusedLock};
use super::{DIFFERS, DONE, WRONG, project, regenerate, report};
use crate::declared;
use crate::diagnostic::{Sink, harmless};
use crate::evolve::{Change, Lock};
use crate::files::Problem;
use crate::model::Provider;
use crate::source::Sources;
use address::Address;
use announcement::Announcement;
use edits::Edits;
use history::History;
use lock_file::LockFile;
use mirror::Mirror;
use package::Package;
use required_providers::Requirements;
use std::path::{Path, PathBuf};

const EXAMPLES: &str = "\
It prints the `required_providers` block, or updates its entry in `--out`. A lock in the project,
NAMESPACE_NAME.lock.yaml, keeps its schemas and state upgrades: commit it. A provider that has
changed gets a higher version, which `terraform init -upgrade` selects.

Examples:
  gen install --mirror terraform.d/plugins --out versions.tf
  gen install --mirror terraform.d/plugins --out versions.tf --locked    # in CI
  gen install --out versions.tf    # into the home folder
  gen install --beside ./terraform-provider-acme_v2.7.0    # keep an old provider's types

Exit codes: 0 installed, 1 errors or breaking changes declined, 2 usage, 3 `--locked` found differences";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
#[command(mut_arg("lock", |lock| lock.help("A generated crate, an installed package or a lock file whose decisions are kept [default: the project's lock]")))]
#[command(mut_arg("no_lock", |flag| flag.help("Ignore the lock and the installed versions: for a provider that no state depends on; warns of what that breaks, and keeps a copy of the lock")))]
pub struct Arguments {
    /// The filesystem mirror to write into [default: one in the home folder, which needs no configuration]
    #[arg(long, value_name = "FOLDER")]
    mirror: Option<PathBuf>,

    /// Add or update the provider's entry in this .tf file, once it is installed [default: print the block]
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,

    /// Install breaking changes without asking; `gen` asks only in a terminal, and `--strict` refuses them
    #[arg(long, short)]
    yes: bool,

    /// Install the version of the lock, and fail if the lock or the file of `--out` would change
    #[arg(long, conflicts_with_all = ["lock", "no_lock", "update"])]
    locked: bool,

    #[command(flatten)]
    pub(super) input: InputArguments,
}

/// Installs the provider, updates the project's lock and `--out` file, and returns the exit code. `release` is the
/// version and the commit of this program.
pub fn run(arguments: &Arguments, release: &str) -> u8 {
    install(arguments, release)
        .unwrap_or_else(|problem| report::problem(&problem, arguments.input.format))
}

fn install(arguments: &Arguments, release: &str) -> Result<u8, Problem> {
    let input = &arguments.input;
    let history = history(arguments)?;
    let shared = project::Copies::shared(input);
    let lock = lock(
        arguments,
        &history,
        shared.clone().filter(|_| !arguments.locked),
    );
    let Some(Understood {
        mut model,
        complete,
        old,
        mut warnings,
        ..
    }) = input::understand_reviewed(input, &lock, &mut Vec::new(), |_, _| {}, &mut |_, _, _| {})
    else {
        return Ok(WRONG);
    };
    warnings.print();
    refuse_hand_written(&model)?;
    if shared.is_none() {
        project::mention_other_crate(input, &model, None);
    }
    super::beside::without_paths(&mut model);
    let (address, package) = (
        Address::parse(&model.registry)?,
        Package::of(&model, release, old.as_ref())?,
    );
    if let Some(note) = address.needed_version() {
        report::message("note", &note, input.format);
    }
    let is_overridden = input.no_lock || input.lock.is_some();
    if let Some(former) = history
        .former_lock(&address, &model.name)
        .filter(|_| !is_overridden)
    {
        LockFile::read(&former)?;
    }
    let version = match history.version(&address, &package, is_overridden) {
        Err(problem) if arguments.locked => return Ok(differs(&problem, input)),
        other => other?,
    };
    // A first install may have taken over the lock of the project's crate.
    let own = history.model(&address, &model.name);
    let has_taken_over = lock.previous().is_some() && !is_overridden && own.is_none();
    let is_first = lock.previous().is_none() || has_taken_over;
    let baseline = match own.filter(|_| shared.is_some() && !is_overridden) {
        Some(own) => opened(&own, &model),
        None => lock,
    };
    let Some(changes) = regenerate::changes(baseline, &model, old.as_ref(), input, "accept it")
    else {
        return Ok(WRONG);
    };
    if report::enforce_strict(input, complete, DONE) != DONE {
        report::err(&report::summary(&model, usize::MAX));
        return Ok(WRONG);
    }
    let edits = Edits::of(&history, &model, &address, &package, version)?;
    if arguments.locked
        && let Some(problem) = edits.refusal(release)
    {
        return Ok(differs(&problem, input));
    }
    let broken = is_overridden
        .then(|| broken_install(input, &history, &address, &model, &changes))
        .flatten();
    confirm_breaking(arguments, &edits, &changes, broken.as_ref())?;
    match broken {
        // A package stays in its mirror.
        Some(lock) if lock.path().ends_with(package::MODEL) => lock.warn("nothing is lost", input),
        Some(lock) => lock.keep_copy(input)?,
        None => {}
    }
    let installed = history.mirror.install(&address, &package, version)?;
    edits.write()?;
    if !arguments.locked {
        project::Copies::note_written(input, &edits.lock_path, has_taken_over);
    }
    if shared.is_some() {
        project::mention_unequal_copies(input);
    }
    let announcement = Announcement {
        arguments,
        model: &model,
        address: &address,
        mirror: &history.mirror,
        installed: &installed,
        changes: &changes,
        lock: &edits.lock_path,
        is_lock_written: edits.lock.is_some() && edits.obstacle.is_none(),
        former_lock: edits.former_lock.as_deref(),
        obstacle: edits.obstacle.as_ref(),
        is_first,
    };
    announcement.print();
    // The process ends; freeing a large model takes time.
    std::mem::forget(model);
    Ok(DONE)
}

/// The previous install, if `--lock` or `--no-lock` has set it aside and `model` breaks it.
fn broken_install(
    input: &InputArguments,
    history: &History,
    address: &Address,
    model: &Provider,
    reported: &[Change],
) -> Option<UnusedLock> {
    // A damaged lock has no model.
    let path = (history.model(address, &model.name)).unwrap_or_else(|| history.lock_path(address));
    if !path.is_file() || unused_lock::is_named(&path, input) {
        return None;
    }
    UnusedLock::compare(&path, model, reported)
}

/// Asks before the lock gets breaking `changes`, which are printed already, or replaces a `broken` one.
fn confirm_breaking(
    arguments: &Arguments,
    edits: &Edits,
    changes: &[Change],
    broken: Option<&UnusedLock>,
) -> Result<(), Problem> {
    let is_breaking = broken.is_some() || changes.iter().any(|change| change.breaking);
    let may_ask = !arguments.yes && consent::is_interactive(&arguments.input);
    if !is_breaking || edits.lock.is_none() || !may_ask {
        return Ok(());
    }
    if let Some(lock) = broken {
        report::note(
            &harmless(&lock.losses(&arguments.input)),
            arguments.input.format,
        );
    }
    consent::confirm(&edits.lock_path)
}

fn differs(problem: &Problem, input: &InputArguments) -> u8 {
    report::problem(problem, input.format);
    DIFFERS
}

/// Where to look for earlier installs. A new lock goes beside the file of `--out`, or else into the project's folder.
fn history(arguments: &Arguments) -> Result<History, Problem> {
    let out = arguments.out.as_deref();
    let beside_out = out.and_then(Path::parent).map(Path::to_owned);
    let input = &arguments.input;
    let mut folders = Vec::from_iter(beside_out);
    folders.extend(project::lock_folders(input));
    if input.project.is_some() && out.is_none() {
        // An earlier install may have had `--out`.
        folders.extend(project::subfolders(project::root(input)));
    }
    Ok(History {
        folders,
        mirror: Mirror::at(arguments.mirror.as_deref())?,
        requirements: out.map(Requirements::read).transpose()?,
    })
}

/// The previous install. The changes start from that, even if the decisions come from the crate's newer copy.
fn opened(path: &Path, model: &Provider) -> Lock {
    let lock = unused_lock::in_file(path);
    lock.open(&model.name, &Sources::default(), &mut Sink::default());
    lock
}

fn lock(arguments: &Arguments, history: &History, shared: Option<project::Copies>) -> Lock {
    if arguments.input.lock.is_some() {
        return project::lock(&arguments.input);
    }
    let history = history.clone();
    let of_project = project::first_lock(&arguments.input);
    let lock = Lock::by_name(move |source, name| {
        let address = Address::parse(source).ok()?;
        match (history.model(&address, name), &shared) {
            (Some(own), Some(copies)) => Some(copies.newest_for(own)),
            // A damaged lock is reported later.
            (None, _) if history.has_lock(&address) => None,
            (own, _) => own.or_else(|| of_project(source, name)),
        }
    });
    match arguments.input.no_lock {
        true => lock.ignored(),
        false => lock,
    }
}

/// The provider's name in `required_providers`: Terraform takes it from a type's prefix, up to the first underscore.
fn local_name(model: &Provider) -> &str {
    model.name.split('_').next().unwrap_or_default()
}

fn refuse_hand_written(model: &Provider) -> Result<(), Problem> {
    let code = declared::hand_written(model);
    if code.is_empty() {
        return Ok(());
    }
    Err(Problem {
        sentence: format!(
            "an installed provider cannot run hand-written Rust, and the mapping names {}",
            code.join(", ")
        ),
        help: "write the crate with `gen provider` and run its `scripts/release.sh try`, or remove `hooks` and \
            `custom` from the mapping; nothing was installed"
            .to_owned(),
    })
}

fn sorted_entries(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).into_iter().flatten().flatten();
    let mut paths = Vec::from_iter(entries.map(|entry| entry.path()));
    paths.sort();
    paths
}
