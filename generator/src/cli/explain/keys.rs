//! `gen explain wrap`: the meaning of a mapping key, and an example. It only names the topics that have more: the keys
//! below it, and the cookbook's recipes that use it. JSON and `--verbose` have them all.

use crate::cli::arguments::{Format, InputArguments};
use crate::cli::{pages, report};
use crate::diagnostic::nearest;
use crate::mapping::KeyHelp;
use serde_json::json;

/// Keys such as `attributes` are in most recipes.
const MOST_RECIPES: usize = 3;

/// The most keys below a key that are printed with their descriptions.
const MOST_DESCRIBED: usize = 4;

/// Before a key, it makes the topic of that key's recipes.
pub const RECIPES: &str = "recipes.";

pub fn explain(subject: &str, meanings: &[KeyHelp], input: &InputArguments) {
    match input.format {
        Format::Json => {
            report::json(&json!({"meanings": Vec::from_iter(meanings.iter().map(as_json))}))
        }
        _ => report::out(&as_text(subject, meanings, input.verbose)),
    }
}

/// A line that names the key that `subject` may misspell, if there is one.
pub fn tip(subject: &str) -> String {
    let last = subject.rsplit('.').next().unwrap_or(subject);
    let nearest = nearest(KeyHelp::names(), last).filter(|name| *name != subject);
    nearest.map_or_else(String::new, |name| {
        format!("\n  tip: `gen explain {name}` describes that mapping key\n")
    })
}

/// Each meaning with its example, and then the titles of the recipes.
pub fn as_text(subject: &str, meanings: &[KeyHelp], is_verbose: bool) -> String {
    let texts = meanings.iter().enumerate();
    let mut sections =
        Vec::from_iter(texts.map(|(index, help)| meaning(help, &meanings[..index], is_verbose)));
    let titles = String::from_iter(
        all_recipes(meanings)
            .iter()
            .map(|(title, _)| format!("Recipe: {title}\n")),
    );
    if is_verbose {
        sections.extend(recipes_text(meanings));
    } else if !titles.is_empty() {
        sections.push(format!(
            "{titles}To read them, run `gen explain {RECIPES}{subject}`.\n"
        ));
    }
    sections.join("\n")
}

/// Does not repeat the keys or the example of an `earlier` meaning.
fn meaning(help: &KeyHelp, earlier: &[KeyHelp], is_verbose: bool) -> String {
    let mut text = format!(
        "{}: {}\nIt takes: {}\n",
        title(help),
        help.description,
        help.takes
    );
    match earlier.iter().find(|other| other.keys == help.keys) {
        _ if help.keys.is_empty() => {}
        Some(other) => text += &format!("It has the same keys as {}.\n", title(other)),
        None => text += &inner_keys(help, is_verbose),
    }
    if earlier.iter().all(|other| other.example != help.example) {
        text += &format!("\nExample:\n{}", indented(help.example));
    }
    text
}

/// "`wait` (resource)"
fn title(help: &KeyHelp) -> String {
    format!("`{}` ({})", help.name, help.block.to_lowercase())
}

/// The keys that go below a key: a few with their descriptions, and many by name.
fn inner_keys(help: &KeyHelp, is_verbose: bool) -> String {
    if is_verbose || help.keys.len() <= MOST_DESCRIBED {
        let lines = help
            .keys
            .iter()
            .map(|(name, description)| format!("  {name}: {description}\n"));
        return lines.collect();
    }
    let names = Vec::from_iter(help.keys.iter().map(|(name, _)| *name));
    format!(
        "Its keys: {}\n`gen explain {}.KEY` describes one.\n",
        names.join(", "),
        help.name
    )
}

/// The whole recipes that use a key. `None` if there are none.
pub fn recipes_text(meanings: &[KeyHelp]) -> Option<String> {
    let all = all_recipes(meanings);
    let texts = all
        .iter()
        .map(|(title, text)| format!("Recipe: {title}\n{}", indented(text)));
    (!all.is_empty()).then(|| Vec::from_iter(texts).join("\n"))
}

fn all_recipes(meanings: &[KeyHelp]) -> Vec<(&'static str, &'static str)> {
    let mut all = Vec::new();
    for recipe in meanings.iter().flat_map(recipes) {
        if !all.contains(&recipe) {
            all.push(recipe);
        }
    }
    all
}

fn as_json(help: &KeyHelp) -> serde_json::Value {
    let keys = help
        .keys
        .iter()
        .map(|(name, description)| json!({"key": name, "description": description}));
    let recipes = recipes(help).map(|(title, text)| json!({"title": title, "text": text}));
    json!({
        "key": help.name,
        "block": help.block.to_lowercase(),
        "description": help.description,
        "takes": help.takes,
        "keys": Vec::from_iter(keys),
        "example": help.example,
        "recipes": Vec::from_iter(recipes),
    })
}

/// Titles and texts.
fn recipes(help: &KeyHelp) -> impl Iterator<Item = (&'static str, &'static str)> {
    let using = pages::recipes().filter(|(_, text)| {
        let mapping = text
            .split("```")
            .find_map(|part| part.strip_prefix("yaml\n"));
        mapping.is_some_and(|mapping| help.is_used_in(mapping))
    });
    using.take(MOST_RECIPES)
}

pub fn indented(text: &str) -> String {
    let is_for_the_book =
        |line: &str| line.starts_with("```") || line.starts_with("[Tested example]");
    let lines = text.lines().filter(|line| !is_for_the_book(line));
    String::from_iter(lines.map(|line| format!("    {line}").trim_end().to_owned() + "\n"))
}
