//! `gen set`: merges lines into the mapping or the overrides, and shows what that changes.
//!
//! `lines` parses them, `merged` edits the text of the files, `mapping` and `overrides` check the result before it is written, and `effects`
//! and `requests` compare the provider before and after.

mod effects;
mod lines;
mod mapping;
mod merged;
mod overrides;
mod requests;

pub use lines::Lines;
pub use mapping::MappingEditor;

use super::arguments::InputArguments;
use super::report;
use crate::files::Problem;
use std::path::PathBuf;

const EXAMPLES: &str = "\
Objects are merged, lists such as `rules`, `ignore` and `then` grow, and other values are replaced.
Comments stay. If a line causes an error, nothing is written.

Examples:
  gen set 'resources: {pet: {attributes: {name: {replace: true}}}}'
  gen set 'resources: {pet: {update: {body: echo}}}' --because 'pet.go resets the rest'
  gen set 'ignore: [POST /pets/import]' --dry-run
  gen set --remove 'resources: {pet: {update: {body: echo}}}'
  gen set --overrides 'rules: [{match: \"pet:tag\", values: [a, b]}]'";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES, mut_arg("strict", |flag| flag.hide(true)))]
pub struct Arguments {
    /// YAML with its keys from the root of the file, as `gen` prints it; `-` reads standard input
    #[arg(value_name = "LINE", required = true)]
    lines: Vec<String>,

    /// The reason, which becomes a comment, or takes the place of `REASON` in a dismissal
    #[arg(long = "because", value_name = "TEXT")]
    reason: Option<String>,

    /// Take the lines back; `KEY: null` removes a key whatever its value
    #[arg(long, conflicts_with = "reason")]
    remove: bool,

    /// Change the test's overrides instead of the mapping [default: the file that `gen test` reads, or a new one beside the mapping]
    #[arg(long, value_name = "FILE", num_args = 0..=1, require_equals = true)]
    overrides: Option<Option<PathBuf>>,

    /// Show what would change, and write nothing
    #[arg(long)]
    dry_run: bool,

    #[command(flatten)]
    pub(super) input: InputArguments,
}

pub fn run(arguments: &Arguments) -> u8 {
    set(arguments).unwrap_or_else(|problem| report::problem(&problem, arguments.input.format))
}

fn set(arguments: &Arguments) -> Result<u8, Problem> {
    let texts: Result<Vec<_>, _> = arguments.lines.iter().map(|line| text_of(line)).collect();
    let mut lines = Lines::parse(&texts?, arguments.reason.as_deref())?;
    lines.are_removed = arguments.remove;
    let (input, writes) = (&arguments.input, !arguments.dry_run);
    match &arguments.overrides {
        Some(named) => overrides::set(input, named.as_deref(), &lines, writes),
        None => match MappingEditor::open(input)? {
            Some(mut editor) => editor.set(&lines, writes),
            None => Ok(super::WRONG),
        },
    }
}

fn text_of(argument: &str) -> Result<String, Problem> {
    match argument {
        "-" => std::io::read_to_string(std::io::stdin()).map_err(|error| Problem {
            sentence: format!("standard input cannot be read: {error}"),
            help: "pass the line as an argument".to_owned(),
        }),
        line => Ok(line.to_owned()),
    }
}
