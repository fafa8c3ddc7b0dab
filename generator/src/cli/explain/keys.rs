//! `gen explain wrap`: the meaning of a mapping key, an example, and the cookbook's recipes that use it.

use crate::cli::arguments::Format;
use crate::cli::report;
use crate::diagnostic::nearest;
use crate::mapping::KeyHelp;
use serde_json::json;

const COOKBOOK: &str = include_str!("../../../cookbook.md");

/// Keys such as `attributes` are in most recipes.
const MOST_RECIPES: usize = 3;

pub fn explain(meanings: &[KeyHelp], format: Format) {
    match format {
        Format::Json => {
            report::json(&json!({"meanings": Vec::from_iter(meanings.iter().map(as_json))}))
        }
        _ => report::out(&Vec::from_iter(meanings.iter().map(as_text)).join("\n")),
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

pub fn as_text(help: &KeyHelp) -> String {
    let mut text = format!(
        "`{}` ({}): {}\nIt takes: {}\n",
        help.name,
        help.block.to_lowercase(),
        help.description,
        help.takes
    );
    text.extend(
        help.keys
            .iter()
            .map(|(name, description)| format!("  {name}: {description}\n")),
    );
    text += &format!("\nExample:\n{}", indented(help.example));
    for (title, recipe) in recipes(help) {
        text += &format!("\nRecipe: {title}\n{}", indented(recipe));
    }
    text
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
    let sections = COOKBOOK
        .split("\n## ")
        .flat_map(|chapter| chapter.split("\n### ").skip(1));
    let sections = sections.filter(|section| {
        let mapping = section
            .split("```")
            .find_map(|part| part.strip_prefix("yaml\n"));
        mapping.is_some_and(|mapping| help.is_used_in(mapping))
    });
    let titled = sections.filter_map(|section| section.split_once('\n'));
    titled
        .map(|(title, text)| (title, text.trim()))
        .take(MOST_RECIPES)
}

fn indented(text: &str) -> String {
    let lines = text.lines().filter(|line| !line.starts_with("```"));
    String::from_iter(lines.map(|line| format!("    {line}").trim_end().to_owned() + "\n"))
}
