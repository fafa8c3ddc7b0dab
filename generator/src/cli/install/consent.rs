//! Asks a person at a terminal before `gen install` writes breaking changes into the lock.

use crate::cli::arguments::{Format, InputArguments};
use crate::cli::report;
use crate::diagnostic::harmless;
use crate::files::Problem;
use std::io::{self, IsTerminal as _};
use std::path::Path;

/// Whether somebody can answer. Some CI systems give their jobs a terminal, where a question would hang.
pub fn is_interactive(input: &InputArguments) -> bool {
    let is_in_ci = std::env::var_os("CI").is_some_and(|value| !value.is_empty());
    input.format == Format::Text
        && io::stdin().is_terminal()
        && io::stderr().is_terminal()
        && !is_in_ci
}

/// Fails unless the answer is yes. The changes have been printed.
pub fn confirm(lock: &Path) -> Result<(), Problem> {
    report::err(&harmless(&format!(
        "Configurations that use this provider may stop working, and a state cannot go back to an earlier schema.\n\
         Install it, and write these breaking changes into `{}`? [y/N] ",
        lock.display()
    )));
    let mut answer = String::new();
    let is_read = io::stdin().read_line(&mut answer).is_ok();
    if is_read && matches!(answer.trim().to_lowercase().as_str(), "y" | "yes") {
        return Ok(());
    }
    Err(Problem {
        sentence: "the breaking changes were not confirmed, and nothing was written".to_owned(),
        help: "undo them in the mapping, or pass `--yes` to install them".to_owned(),
    })
}
