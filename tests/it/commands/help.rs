//! `-h` is short, and `--help`, the man pages and the completions have everything.

use super::assert_has;
use std::process::Command;
use tests::build;

const OTHER_COMMANDS: [&str; 5] = ["model", "schema", "man", "completions", "uninstall"];

fn printed(words: &str) -> String {
    let mut command = Command::new(build::program("gen"));
    command.args(words.split(' ')).env("COLUMNS", "100");
    let output = command.output().expect("gen runs");
    assert!(output.status.success(), "gen {words}: {output:?}");
    String::from_utf8(output.stdout).expect("UTF-8")
}

/// The commands below `heading`.
fn listed<'h>(help: &'h str, heading: &str) -> Vec<&'h str> {
    let (_, rest) = help.split_once(heading).expect(heading);
    let lines = rest.lines().map_while(|line| line.strip_prefix("  "));
    let names = lines.filter_map(|line| line.split(' ').next());
    names.filter(|name| !name.is_empty()).collect()
}

#[test]
fn the_short_help_of_test_fits_on_a_screen_and_the_long_one_has_the_rest() {
    let (short, long) = (printed("test -h"), printed("test --help"));
    assert!(short.lines().count() <= 24, "{short}");
    assert!(short.lines().all(|line| line.len() <= 100), "{short}");
    assert_has(&short, &["--spec <", "--live <", "--fix ", "'--help'"]);
    let further = "--record --attributes --timeout --overlay --name --update --ref-root --allow-remote --strict \
        --format --draft-overrides --budget --log --replay --terraform --yes --remaining --journal --max-requests \
        --jobs --junit --html";
    for flag in further.split_whitespace() {
        assert!(!short.contains(flag), "{flag}");
        assert_has(&long, &[flag]);
    }
    assert_has(&long, &["standard input", "ACME_TOKEN="]);
}

#[test]
fn the_commands_that_few_need_are_listed_apart_and_stay_documented() {
    let help = printed("-h");
    assert_eq!(listed(&help, "\nOther commands:\n"), OTHER_COMMANDS);
    let main = listed(&help, "\nCommands:\n");
    assert_eq!(main.len(), 17, "{help}");
    let (manual, completions) = (printed("man"), printed("completions fish"));
    for name in OTHER_COMMANDS {
        assert!(!main.contains(&name), "{help}");
        assert_has(&printed(&format!("help {name}")), &["Usage:"]);
        assert_has(&manual, &[&format!("gen\\-{name}")]);
        assert_has(&completions, &[&format!("-a \"{name}\"")]);
    }
}

#[test]
fn the_manual_lists_every_command() {
    let (help, page) = (printed("-h"), tests::manual::pages("reference/commands.md"));
    let mut names = [listed(&help, "\nCommands:\n"), OTHER_COMMANDS.to_vec()].concat();
    names.retain(|name| *name != "help");
    let before_sections = page.lines().take_while(|line| !line.starts_with("## "));
    let rows = before_sections.filter_map(|line| {
        let cell = line.strip_prefix("| ")?.trim_start_matches('[');
        cell.strip_prefix("`gen ")?.split('`').next()
    });
    assert_eq!(Vec::from_iter(rows), names);
}
