//! Parses the command line of `gen`, and runs the command. Each command has a module of its name, and returns an exit
//! code.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which commands and options are there? | `commands`, `arguments`, `help` |
//! | Where are a command's files, and how do they become a model? | `project`, `input` |
//! | Which commands draft and explain a provider? | `init`, `review`, `set`, `explain`, `coverage`, `diff`, `print` |
//! | Which write, install, package or serve it? | `provider`, `install`, `package`, `preview` |
//! | Which executable serves an installed model? | `runtime` |
//! | Which use an API, or a mock of it? | `test`, `mock`, `import` |
//! | Which print the manual? | `guide`, `manual`, `skill`, with its `pages` |
//! | Which previous model does a run continue? | `crate_lock`, `regenerate`, `unused_lock` |
//! | What has changed since the last release? | `released` |
//! | What do `--sdk`, `--beside` and `--watch` do? | `sdk`, `beside`, `watch` |
//! | Which hand-written code is missing, or has changed? | `stubs`, `hand_written`, `rust_code` |
//! | How are results printed? | `report`, `overview`, `findings`, `progress` |
//! | Is each type reviewed, tested and ready for a release? | `status`, and `html_report` for its page |
//! | Which resources have changed since their live test? | `proofs` |
//! | Where is the evidence of its failures? | `failures_file` |
//! | How are a user's other files read and written? | `yaml_file`, `whole_file` |

mod arguments;
mod beside;
mod commands;
mod coverage;
mod crate_lock;
mod diff;
mod explain;
mod failures_file;
mod findings;
mod guide;
mod hand_written;
mod help;
mod html_report;
mod import;
mod init;
mod input;
mod install;
mod manual;
mod mock;
mod overview;
mod package;
mod pages;
mod preview;
mod print;
mod progress;
mod project;
mod proofs;
mod provider;
mod regenerate;
mod released;
mod report;
mod review;
mod runtime;
mod rust_code;
mod sdk;
mod set;
mod skill;
mod status;
mod stubs;
mod test;
mod unused_lock;
mod watch;
mod whole_file;
mod yaml_file;

pub use commands::{Arguments, Command};

use clap::{CommandFactory as _, FromArgMatches as _};
use install::uninstall;
use std::path::PathBuf;
use std::process::ExitCode;

/// The exit code for success.
const DONE: u8 = 0;
/// The input has errors, or the command failed.
const WRONG: u8 = 1;
/// The command line is wrong.
const USAGE: u8 = 2;
/// `--check` found differences.
const DIFFERS: u8 = 3;

/// Runs the command of this process. A binary may know its `commit`, and the `repository` that has it.
pub fn main(repository: Option<&str>, commit: Option<&str>) -> ExitCode {
    if let Some(code) = gen_runtime::serve_if_provider() {
        return code;
    }
    ExitCode::from(
        run(sdk::Origin { repository, commit }).unwrap_or_else(|error| {
            // A closed pipe is no reason to panic.
            let _ = error.print();
            u8::try_from(error.exit_code()).unwrap_or(USAGE)
        }),
    )
}

fn run(origin: sdk::Origin<'_>) -> Result<u8, clap::Error> {
    let release = match origin.commit {
        Some(commit) => &*format!("{} ({commit:.12})", env!("CARGO_PKG_VERSION")).leak(),
        None => env!("CARGO_PKG_VERSION"),
    };
    let matches = help::grouped(command())
        .version(release)
        .try_get_matches()?;
    let mut command = Arguments::from_arg_matches(&matches)?.command;
    if let Err(code) = complete(&mut command) {
        return Ok(code);
    }
    Ok(match command {
        Command::Provider(arguments) => provider::run(&arguments, origin),
        Command::Preview(arguments) => preview::run(arguments),
        Command::Import(arguments) => import::run(&arguments),
        Command::Init(arguments) => init::run(&arguments),
        Command::Explain(arguments) => explain::run(arguments)?,
        Command::Coverage(arguments) => coverage::run(&arguments),
        Command::Mock(arguments) => mock::run(&arguments),
        Command::Man(arguments) => manual::run(&arguments),
        Command::Diff(arguments) => diff::diff(&arguments),
        Command::Model(arguments) => print::model(&arguments),
        Command::Test(arguments) => test::run(&arguments),
        Command::Install(arguments) => install::run(&arguments, release),
        Command::Package(arguments) => package::run(&arguments, release, origin.repository),
        Command::Uninstall(arguments) => uninstall::run(&arguments),
        Command::Guide(arguments) => guide::run(&arguments),
        Command::Review(arguments) => review::run(&arguments),
        Command::Report(arguments) => html_report::run(&arguments),
        Command::Set(arguments) => set::run(&arguments),
        Command::Skill(arguments) => skill::run(&arguments),
        Command::Schema => print::schema(),
        Command::Completions(arguments) => print::completions(&arguments),
    })
}

/// Adds the project's files to a command that needs a document. Fails with an exit code.
fn complete(command: &mut Command) -> Result<(), u8> {
    match command {
        Command::Provider(arguments) if arguments.model.is_some() => Ok(()),
        Command::Provider(arguments) => project::complete_for_writing(&mut arguments.input),
        Command::Preview(arguments) => project::complete(&mut arguments.input),
        Command::Import(arguments) => project::complete(&mut arguments.input),
        Command::Coverage(arguments) => project::complete(&mut arguments.input),
        Command::Mock(arguments) => project::complete(&mut arguments.input),
        Command::Model(arguments) => project::complete(&mut arguments.input),
        Command::Install(arguments) => project::complete_for_writing(&mut arguments.input),
        Command::Package(arguments) if arguments.crate_folder.is_some() => Ok(()),
        Command::Package(arguments) => project::complete_for_writing(&mut arguments.input),
        Command::Review(arguments) => project::complete(&mut arguments.input),
        Command::Report(arguments) => project::complete(&mut arguments.input),
        Command::Set(arguments) => project::complete(&mut arguments.input),
        Command::Init(arguments) => project::complete_for_draft(&mut arguments.input),
        Command::Diff(arguments) => diff::complete(arguments),
        Command::Test(arguments) => test::complete(arguments),
        // `gen explain` needs a document only for some subjects.
        Command::Explain(_) => Ok(()),
        Command::Uninstall(_)
        | Command::Guide(_)
        | Command::Skill(_)
        | Command::Man(_)
        | Command::Schema
        | Command::Completions(_) => Ok(()),
    }
}

/// All commands, as their help shows them.
fn command() -> clap::Command {
    let without_old_provider = |command: clap::Command| {
        let refuse = |_: &str| {
            Err::<PathBuf, _>("this command works on all generated types, without an old provider")
        };
        command.mut_arg("beside", |beside| beside.hide(true).value_parser(refuse))
    };
    let mut all = Arguments::command();
    for name in [
        "coverage", "explain", "mock", "report", "review", "set", "test",
    ] {
        all = all.mut_subcommand(name, without_old_provider);
    }
    help::arranged(all)
}
