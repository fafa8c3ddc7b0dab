//! Arranges the help: the order and the groups of the commands, and the short help of `gen test`.

use clap::{Arg, Command};

/// The main commands, in the order of `gen --help`: those of the manual's tour come first.
const MAIN: [&str; 16] = [
    "init", "review", "set", "guide", "skill", "test", "install", "mock", "report", "package",
    "provider", "diff", "explain", "coverage", "preview", "import",
];

/// The commands that few users need.
const OTHER: [&str; 5] = ["model", "schema", "man", "completions", "uninstall"];

/// The arguments in `gen test -h`, by id, with a help of one line.
const SHORT_TEST_HELP: [(&str, &str); 10] = [
    ("resources", "The resources to test [default: all]"),
    ("spec", "The OpenAPI document [default: the project's]"),
    (
        "mapping",
        "The mapping [default: the project's, or the one beside the document]",
    ),
    ("overrides", "Your own values and skips"),
    (
        "lock",
        "The crate or lock file to test, if it is not the project's",
    ),
    ("verbose", "Print all messages and requests"),
    (
        "live",
        "Test on the real server at this URL; this creates and deletes objects",
    ),
    (
        "quick",
        "Take each resource through only one create, import, update and destroy",
    ),
    ("fix", "Add the mapping lines that fix a failed check"),
    ("cleanup", "Only delete what an earlier run has left"),
];

const SHORT_TEST_EXAMPLES: &str = "\
Examples:
  gen test
  gen test --live http://127.0.0.1:3000 --quick --fix";

/// Orders the commands, and shortens `gen test -h`.
pub fn arranged(mut all: Command) -> Command {
    for (position, name) in MAIN.into_iter().chain(OTHER).enumerate() {
        all = all.mut_subcommand(name, |command| command.display_order(position));
    }
    all.mut_subcommand("test", |test| {
        let examples = test.get_after_help().cloned().unwrap_or_default();
        test.after_long_help(examples)
            .after_help(SHORT_TEST_EXAMPLES)
            .mut_args(shortened)
    })
}

fn shortened(argument: Arg) -> Arg {
    let short = SHORT_TEST_HELP
        .into_iter()
        .find(|(id, _)| argument.get_id() == id);
    let Some((_, short)) = short else {
        return argument.hide_short_help(true);
    };
    let long = argument.get_help().cloned().unwrap_or_default();
    argument.long_help(long).help(short)
}

/// Lists the [`OTHER`] commands under their own heading. clap has only one, so they are hidden from its list; the man
/// pages and completions therefore need the command without this.
pub fn grouped(mut all: Command) -> Command {
    let styles = all.get_styles();
    let (header, literal) = (*styles.get_header(), *styles.get_literal());
    let width = OTHER.map(str::len).into_iter().max().unwrap_or_default();
    let mut others = String::new();
    for name in OTHER {
        let about = all.find_subcommand(name).and_then(Command::get_about);
        let about = about.map(ToString::to_string).unwrap_or_default();
        others += &format!("  {literal}{name:width$}{literal:#}  {about}\n");
        all = all.mut_subcommand(name, |command| command.hide(true));
    }
    all.help_template(format!(
        "{{about-with-newline}}\n{{usage-heading}} {{usage}}\n\n\
         {header}Commands:{header:#}\n{{subcommands}}\n\n\
         {header}Other commands:{header:#}\n{others}\n\
         {header}Options:{header:#}\n{{options}}{{after-help}}"
    ))
}
