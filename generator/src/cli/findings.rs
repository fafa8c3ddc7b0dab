//! Prints the open questions for several commands.

use gen_review::findings::Entry;

/// The most entries that are printed without `--verbose`.
const SHOWN: usize = 10;

/// A titled list; empty without questions.
pub fn section(entries: &[Entry], is_verbose: bool) -> String {
    if entries.is_empty() {
        return String::new();
    }
    let lines = lines(entries, is_verbose);
    let lines = String::from_iter(lines.iter().map(|line| format!("  {line}\n")));
    format!("\n{}\n{lines}", title(entries))
}

/// One line for each question, whose answers its sheet has.
pub fn headlines(entries: &[Entry]) -> String {
    if entries.is_empty() {
        return String::new();
    }
    let shown = entries.iter().take(SHOWN).map(Entry::headline);
    let lines = shown.chain(more(entries, SHOWN));
    let lines = String::from_iter(lines.map(|line| format!("  {line}\n")));
    let title = title(entries);
    format!("\n{title}; `gen review NAME` has the answers\n{lines}")
}

/// Text from the document appears only in an indented block, so it is never markup.
pub fn markdown(entries: &[Entry], is_verbose: bool) -> String {
    if entries.is_empty() {
        return String::new();
    }
    let lines = lines(entries, is_verbose);
    let lines = String::from_iter(lines.iter().map(|line| format!("    {line}\n")));
    format!(
        "\n<details><summary>{}</summary>\n\n{lines}\n</details>\n",
        title(entries)
    )
}

fn title(entries: &[Entry]) -> String {
    format!("Questions ({})", entries.len())
}

fn lines(entries: &[Entry], is_verbose: bool) -> Vec<String> {
    let most = if is_verbose { usize::MAX } else { SHOWN };
    let shown = entries.iter().take(most).flat_map(Entry::text);
    shown.chain(more(entries, most)).collect()
}

fn more(entries: &[Entry], shown: usize) -> Option<String> {
    let hidden = entries.len().saturating_sub(shown);
    (hidden > 0).then(|| format!("and {hidden} more: `--verbose` lists all"))
}
