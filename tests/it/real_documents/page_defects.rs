//! Recognises what would embarrass a vendor, from the text of the pages alone.

use crate::publishing::registry::{events, split};
use pulldown_cmark::Event;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Defect {
    /// A list or a table on one line.
    Flattened,
    /// The values of an enum as a list, and again as a sentence.
    ValuesTwice,
    /// A description that references to four or more different nouns have.
    SharedText,
    EmptyValue,
    /// A made-up name for what is no name, or a literal for the id of another object.
    FalseSample,
    /// A sentence of the introduction that is a title, or describes a container.
    Fragment,
    /// A reference of two or more words to a resource whose name has only the last.
    Namesake,
    /// An index page with sections or the length of a manual.
    Manual,
    /// One of our own sentences of more than six words, on four or more lines of a page.
    Repetition,
    Html,
}

/// Each defect with the pages that have it, and a line that shows it.
pub(super) fn find(pages: &BTreeMap<String, String>) -> BTreeMap<(Defect, &str), String> {
    let shared = shared_texts(pages);
    let mut found = BTreeMap::new();
    for (path, page) in pages
        .iter()
        .filter(|(path, _)| !path.starts_with("guides/"))
    {
        let (front, body) = split(page).expect("front matter");
        let (introduction, rest) = body.split_once("\n## Example Usage").expect("an example");
        let (example, schema) = rest.split_once("\n## Schema").expect("a schema");
        let of_schema = schema
            .lines()
            .filter_map(|line| Some((in_schema(line, &shared)?, line)));
        let of_example = example
            .lines()
            .filter_map(|line| Some((in_example(line, schema)?, line)));
        let whole = [
            (
                Defect::Fragment,
                fragment(introduction).filter(|_| path != "index.md"),
            ),
            (
                Defect::Manual,
                (path == "index.md"
                    && (introduction.len() > 1_500
                        || introduction.contains("\n##")
                        || front["description"].contains('#')))
                .then_some(path.as_str()),
            ),
            (
                Defect::Repetition,
                [
                    "If omitted, it ",
                    "If omitted, the API ",
                    "Changing this forces a new resource to be",
                ]
                .into_iter()
                .find(|one| schema.matches(one).count() > 3),
            ),
            (
                Defect::Html,
                events(body)
                    .any(|one| is_foreign_html(&one))
                    .then_some(path.as_str()),
            ),
        ];
        let whole = whole
            .into_iter()
            .filter_map(|(defect, line)| Some((defect, line?)));
        for (defect, line) in of_schema.chain(of_example).chain(whole) {
            found
                .entry((defect, path.as_str()))
                .or_insert_with(|| line.chars().take(200).collect());
        }
    }
    found
}

fn is_foreign_html(event: &Event<'_>) -> bool {
    matches!(event, Event::Html(html) | Event::InlineHtml(html) if !html.starts_with("<a id=\"nestedatt--") && html.as_ref() != "</a>")
}

/// The name and the text in `` - `name` (Type) Text ``.
fn attribute(line: &str) -> Option<(&str, &str)> {
    let (name, rest) = line.strip_prefix("- `")?.split_once("` (")?;
    Some((name, rest.split_once(") ")?.1))
}

fn first_sentence(text: &str) -> &str {
    text.split(". ")
        .next()
        .unwrap_or_default()
        .trim_end_matches('.')
}

fn shared_texts(pages: &BTreeMap<String, String>) -> BTreeSet<&str> {
    let mut nouns: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for (name, text) in pages
        .values()
        .flat_map(|page| page.lines().filter_map(attribute))
    {
        let stem = name.strip_suffix("_id").or(name.strip_suffix("_ids"));
        let is_about_key = text.to_lowercase().contains("id")
            || text.starts_with("Defaults")
            || text.starts_with("Must ")
            || text.starts_with("If omitted")
            || text.starts_with("Changing");
        if let Some(stem) = stem.filter(|_| !is_about_key) {
            nouns
                .entry(first_sentence(text))
                .or_default()
                .extend(stem.rsplit('_').next());
        }
    }
    nouns.retain(|_, all| all.len() > 3);
    nouns.into_keys().collect()
}

fn in_schema(line: &str, shared: &BTreeSet<&str>) -> Option<Defect> {
    let (name, text) = attribute(line)?;
    let prose = String::from_iter(text.split('`').step_by(2));
    let has_items = prose.matches(" * ").count() + prose.matches(" \\* ").count() > 1
        || text.matches(" - `").count() > 2;
    let first_value = text
        .split_once("Allowed values: ")
        .and_then(|(_, all)| all.split([',', '.']).next());
    if first_value.is_some_and(|value| {
        text.contains(&format!("* {value}")) || text.contains(&format!("- {value}"))
    }) {
        Some(Defect::ValuesTwice)
    } else if has_items || prose.contains("| --") || prose.contains("|--") {
        Some(Defect::Flattened)
    } else if [
        " ``.",
        " ``,",
        "Example: `\"\"`",
        "Example: `{}`",
        "Example: `[]`",
    ]
    .iter()
    .any(|one| text.contains(one))
    {
        Some(Defect::EmptyValue)
    } else {
        let is_ours = text.starts_with("Only for the variant");
        (name.contains("_id") && !is_ours && shared.contains(first_sentence(text)))
            .then_some(Defect::SharedText)
    }
}

fn in_example(line: &str, schema: &str) -> Option<Defect> {
    let (name, value) = line.split_once(" = ")?;
    let (name, value) = (name.trim(), value.trim_matches(['[', ']']));
    let last = name.rsplit('_').next().unwrap_or_default();
    let is_name = [
        "name",
        "title",
        "label",
        "slug",
        "key",
        "code",
        "identifier",
    ]
    .contains(&last);
    // The document's own example is shown in the schema too.
    let is_invented =
        value.starts_with("\"my-") && !is_name && !schema.contains(value.trim_matches('"'));
    if value == "\"\"" && !name.starts_with('"') {
        return Some(Defect::EmptyValue);
    } else if is_invented || name.ends_with("_id") && ["0", "1", "\"0\"", "\"1\""].contains(&value)
    {
        return Some(Defect::FalseSample);
    }
    let (target, _) = value.split_once(".example.")?;
    let stem = name.strip_suffix("_id").or(name.strip_suffix("_ids"))?;
    let (role, noun) = stem.rsplit_once('_')?;
    // Where the evidence is a schema, the page says what the argument refers to.
    let is_explained = schema
        .lines()
        .any(|one| one.starts_with(&format!("- `{name}`")) && one.contains("](../resources/"));
    (target.ends_with(noun)
        && !target.replace('_', "").contains(&role.replace('_', ""))
        && !is_explained)
        .then_some(Defect::Namesake)
}

fn fragment(introduction: &str) -> Option<&str> {
    let lead = introduction.lines().find(|line| {
        ["Manages ", "Reads ", "Lists ", "Looks up ", "Finds "]
            .iter()
            .any(|one| line.starts_with(one))
    })?;
    let is_container = |one: &str| {
        [
            "An array",
            "A list of",
            "An object",
            "List ",
            "Actions related",
            "Resources for",
        ]
        .iter()
        .any(|start| one.starts_with(start))
    };
    let mut sentences = lead
        .split(". ")
        .skip(1)
        .filter(|one| one.starts_with(char::is_uppercase));
    sentences.find(|one| one.split(' ').count() < 4 || is_container(one))
}
