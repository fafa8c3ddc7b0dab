//! The command line.

mod arguments;
mod coverage;
mod diff;
mod explain;
mod import;
mod init;
mod input;
mod manual;
mod mock;
mod preview;
mod print;
mod progress;
mod provider;
mod regenerate;
mod report;
mod sdk;
mod stubs;
mod test;
mod watch;

pub use arguments::{Arguments, Command};

use clap::{CommandFactory as _, FromArgMatches as _};
use std::process::ExitCode;

/// Everything was done.
const DONE: u8 = 0;
/// The input has errors, or the world is not as it should be.
const WRONG: u8 = 1;
/// `--check` found differences.
const DIFFERS: u8 = 3;

/// Runs the command of this process.
pub fn main() -> ExitCode {
    main_built_from(None)
}

/// The same, for a binary that knows its commit.
pub fn main_built_from(commit: Option<&str>) -> ExitCode {
    let arguments = match parse(commit) {
        Ok(arguments) => arguments,
        Err(error) => {
            // A closed pipe is no reason to panic.
            let _ = error.print();
            return ExitCode::from(u8::try_from(error.exit_code()).unwrap_or(2));
        }
    };
    let code = match arguments.command {
        Command::Provider(arguments) => provider::run(&arguments, commit),
        Command::Preview(arguments) => preview::run(arguments),
        Command::Import(arguments) => import::run(&arguments),
        Command::Init(arguments) => init::run(&arguments),
        Command::Explain(arguments) => explain::run(&arguments),
        Command::Coverage(arguments) => coverage::run(&arguments),
        Command::Mock(arguments) => mock::run(&arguments),
        Command::Man(arguments) => manual::run(&arguments),
        Command::Diff(arguments) => diff::diff(&arguments),
        Command::Model(arguments) => print::model(&arguments),
        Command::Test(arguments) => test::run(&arguments),
        Command::Schema => print::schema(),
        Command::Completions(arguments) => print::completions(&arguments),
    };
    ExitCode::from(code)
}

fn parse(commit: Option<&str>) -> Result<Arguments, clap::Error> {
    let mut command = Arguments::command();
    if let Some(commit) = commit {
        command = command.version(&*format!("{} ({commit:.12})", env!("CARGO_PKG_VERSION")).leak());
    }
    Arguments::from_arg_matches(&command.try_get_matches()?)
}
