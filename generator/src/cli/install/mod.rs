//! `gen install`: installs a provider into a filesystem mirror, without a compiler.
//!
//! The `package` is a copy of the runtime with the model beside it. A `lock_file` in the user's project records the
//! last installed model, and `history` derives the next version from it.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Where is the provider installed? | `address`, `mirror`, `home` |
//! | Which files are installed? | `package` |
//! | Which provider continues the lock? | `successor` |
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
mod successor;
pub mod uninstall;
mod version;

pub use address::{Address, HOSTS};
pub use consent::is_interactive;
pub use history::History;
pub use lock_file::{check_lock, is_lock};
pub use package::{MODEL, MODEL_FILES, is_licence};
pub use project_locks::{ProjectLocks, is_lock_of};
pub use successor::{Purpose, Request, Stop, Successor};

use super::arguments::InputArguments;
use super::unused_lock::UnusedLock;
use super::{DONE, project, report};
use crate::diagnostic::harmless;
use crate::evolve::Change;
use crate::files::Problem;
use crate::model::Provider;
use announcement::Announcement;
use edits::Edits;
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
    install(arguments, release).map_or_else(|stop| stop.report(&arguments.input), |()| DONE)
}

fn install(arguments: &Arguments, release: &str) -> Result<(), Stop> {
    let input = &arguments.input;
    if input.project.is_some() {
        project::keep_turn(input);
    }
    let history = History::of(input, arguments.out.as_deref(), arguments.mirror.as_deref())?;
    let request = Request {
        input,
        history: &history,
        purpose: Purpose::Install,
        is_locked: arguments.locked,
        release,
    };
    let next = request.successor(None)?;
    next.enforce_strict(input)?;
    let edits = request.edits(&next)?;
    if arguments.locked
        && let Some(problem) = edits.refusal(release)
    {
        return Err(Stop::Differs(problem));
    }
    let broken = request.broken_lock(&next);
    confirm_breaking(arguments, &edits, &next.changes, broken.as_ref())?;
    request.preserve(broken)?;
    let installed = history
        .mirror
        .install(&next.address, &next.package, next.version)?;
    request.write(&next, &edits)?;
    let announcement = Announcement {
        arguments,
        model: &next.model,
        address: &next.address,
        mirror: &history.mirror,
        installed: &installed,
        changes: &next.changes,
        lock: &edits.lock_path,
        is_lock_written: edits.lock.is_some() && edits.obstacle.is_none(),
        former_lock: edits.former_lock.as_deref(),
        obstacle: edits.obstacle.as_ref(),
        is_first: next.is_first,
    };
    announcement.print();
    // The process ends; freeing a large model takes time.
    std::mem::forget(next.model);
    Ok(())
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

/// The provider's name in `required_providers`: Terraform takes it from a type's prefix, up to the first underscore.
fn local_name(model: &Provider) -> &str {
    model.name.split('_').next().unwrap_or_default()
}

pub fn sorted_entries(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).into_iter().flatten().flatten();
    let mut paths = Vec::from_iter(entries.map(|entry| entry.path()));
    paths.sort();
    paths
}
