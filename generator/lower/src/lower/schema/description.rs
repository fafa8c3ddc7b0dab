//! Prepares descriptions for Terraform's documentation: converts HTML to Markdown, and picks that of a resource.

use crate::lexicon::operations;
use crate::model::Page;
use crate::naming;
use crate::openapi::{Api, Operation};
use crate::source::Tree;
use std::collections::BTreeSet;
use tfsdk_conventions::is_listed;

/// The trimmed text, with HTML tags and entities converted to Markdown.
pub fn clean(text: &str) -> String {
    match text.contains('<') || text.contains('&') {
        true => markdown(text),
        false => text.trim().to_owned(),
    }
}

/// The first text that is not blank, cleaned.
pub fn first<'a>(texts: impl IntoIterator<Item = &'a String>) -> String {
    let mut texts = texts.into_iter().map(|text| text.trim());
    clean(texts.find(|text| !text.is_empty()).unwrap_or_default())
}

/// The deprecation message; empty unless `deprecated`.
pub fn deprecation(deprecated: bool) -> String {
    match deprecated {
        true => Page::DEPRECATED.to_owned(),
        false => String::new(),
    }
}

/// The summary of an operation, unless it names no object, as `Get` and `Retrieve by ID` do.
pub fn of_summary(summary: &str) -> String {
    let is_about_operation = |word: &str| {
        let word = word.to_lowercase();
        let is_verb = |word: &str| {
            operations::SUMMARY_VERBS.contains(&word) || naming::Verb::leading(word).is_some()
        };
        word.is_empty()
            || is_listed(&word, operations::SUMMARY_FILLERS)
            || is_verb(&word)
            || is_verb(word.trim_end_matches('s'))
    };
    match summary
        .split(|one: char| !one.is_alphanumeric())
        .all(is_about_operation)
    {
        true => String::new(),
        false => clean(summary),
    }
}

/// Strips the verb from an operation's summary, so that it describes the resource: `Retrieve a task by ID` gives `A
/// task`.
pub fn subject(summary: &str) -> String {
    if of_summary(summary).is_empty() {
        return String::new();
    }
    let is_verb = |word: &str| {
        let word = word.to_lowercase();
        operations::SUMMARY_VERBS.contains(&word.as_str())
            || operations::SUMMARY_VERBS.contains(&word.trim_end_matches('s'))
    };
    let parts = summary.trim().split_once(' ');
    let single = |rest: &str| !rest.starts_with("or ") && !rest.starts_with("and ");
    let Some((_, rest)) = parts.filter(|(verb, rest)| is_verb(verb) && single(rest)) else {
        return summary.to_owned();
    };
    let rest = match rest.trim_end_matches('.').rsplit_once(" by ") {
        Some((object, "id" | "ID" | "Id" | "its id" | "its ID" | "name" | "its name")) => object,
        _ => rest,
    };
    let mut letters = rest.chars();
    let first = letters.next().into_iter().flat_map(char::to_uppercase);
    first.chain(letters).collect()
}

/// The first section about the operation's tag, if that tag is named after the resource `name`.
pub fn of_tag(api: &Api, operation: &Operation, name: &str) -> Option<String> {
    let tag = operation.tags.first()?;
    let noun = naming::singular(&naming::attribute(tag).ok()?);
    let file = api.sources.file(operation.position.file);
    let mut tags = file.tree.list("tags").iter().filter(|_| noun == name);
    let described = tags.find(|one| one.get("name").and_then(Tree::as_str) == Some(tag))?;
    let text = clean(described.get("description")?.as_str()?);
    let is_heading = |one: &&str| one.starts_with('#') && !one.contains('\n');
    let section = text
        .split("\n\n")
        .skip_while(is_heading)
        .take_while(|one| !one.starts_with('#'));
    Some(Vec::from_iter(section).join("\n\n")).filter(|text| !text.is_empty())
}

/// The descriptions of the document's named object schemas.
pub fn of_objects(api: &Api) -> BTreeSet<String> {
    let mut all = BTreeSet::new();
    for file in api.documents.iter().map(|one| api.sources.file(*one)) {
        let components = file
            .tree
            .get("components")
            .and_then(|all| all.get("schemas"));
        let schemas = components
            .or(file.tree.get("definitions"))
            .map(Tree::members);
        let objects = (schemas.unwrap_or_default().iter()).filter(|(_, schema)| {
            schema.get("properties").is_some() || schema.get("allOf").is_some()
        });
        all.extend(
            objects.filter_map(|(_, schema)| Some(clean(schema.get("description")?.as_str()?))),
        );
    }
    all
}

fn tag_markdown(name: &str, closes: bool) -> Option<&'static str> {
    Some(match name {
        "br" | "hr" | "tr" => "\n",
        "p" | "div" | "ul" | "ol" | "table" | "blockquote" | "h1" | "h2" | "h3" | "h4" | "h5"
        | "h6" => "\n\n",
        "li" if closes => "",
        "li" => "\n- ",
        "td" | "th" => " ",
        "code" | "tt" | "kbd" => "`",
        "b" | "strong" => "**",
        "i" | "em" => "*",
        "a" | "span" | "font" | "small" | "sup" | "sub" | "u" | "nobr" | "pre" | "dl" | "dt"
        | "dd" | "tbody" | "thead" | "img" | "var" => "",
        _ => return None,
    })
}

/// Converts HTML to Markdown. Code between backticks and unknown tags such as `<name>` stay unchanged.
fn markdown(text: &str) -> String {
    let mut cleaned = String::with_capacity(text.len());
    let mut rest = text;
    let mut in_code = false;
    while let Some(place) = rest.find(['<', '&', '`']) {
        cleaned.push_str(&rest[..place]);
        rest = &rest[place..];
        if let Some((link, length)) = link(rest).filter(|_| !in_code) {
            cleaned.push_str(&link);
            rest = &rest[length..];
            continue;
        }
        let (piece, length) = match rest.as_bytes().first() {
            Some(b'<') if !in_code => tag(rest),
            // At the start of a line or an item, `>` would begin a quote.
            Some(b'&')
                if rest.starts_with("&gt;")
                    && cleaned.trim_end_matches([' ', '-', '*']).ends_with('\n') =>
            {
                None
            }
            Some(b'&') if !in_code => entity(rest),
            Some(b'`') => {
                in_code = !in_code;
                None
            }
            _ => None,
        }
        .unwrap_or((&rest[..1], 1));
        cleaned.push_str(piece);
        rest = &rest[length..];
    }
    cleaned.push_str(rest);
    paragraphs(&cleaned)
}

/// An anchor with an absolute URL at the start of `text`, as a link of Markdown, and its length.
fn link(text: &str) -> Option<(String, usize)> {
    let (_, start) = text.starts_with("<a ").then(|| tag(text))??;
    let (_, value) = text[..start].split_once("href=")?;
    let url = value.get(1..)?.split(['"', '\'']).next()?;
    let end = start + text[start..].find('<')?;
    let label = text[start..end].trim();
    let is_whole = text[end..].starts_with("</a>")
        && !label.is_empty()
        && !label.contains(['[', ']', '`', '\n']);
    let is_absolute = (url.starts_with("https://") || url.starts_with("http://"))
        && !url.contains([' ', '(', ')']);
    (is_whole && is_absolute).then(|| (format!("[{label}]({url})"), end + "</a>".len()))
}

/// A known tag at the start of `text`: its Markdown, and its length.
fn tag(text: &str) -> Option<(&'static str, usize)> {
    const LONGEST: usize = 500;
    let end = text.bytes().take(LONGEST).position(|byte| byte == b'>')?;
    let inside = &text[1..end];
    let (closes, inside) = match inside.strip_prefix('/') {
        Some(rest) => (true, rest),
        None => (false, inside),
    };
    let name = inside
        .split(|c: char| c.is_whitespace() || c == '/')
        .next()?
        .to_ascii_lowercase();
    let attributes = inside[name.len()..].trim().trim_end_matches('/').trim();
    // `<a-name>` and `<p q>` are ordinary text.
    let is_tag = attributes.is_empty() || attributes.contains('=');
    let left = tag_markdown(&name, closes).filter(|_| is_tag)?;
    Some((left, end + 1))
}

/// An entity at the start of `text`, and its length.
fn entity(text: &str) -> Option<(&'static str, usize)> {
    const ENTITIES: [(&str, &str); 8] = [
        ("&amp;", "&"),
        ("&lt;", "<"),
        ("&gt;", ">"),
        ("&quot;", "\""),
        ("&#39;", "'"),
        ("&apos;", "'"),
        ("&nbsp;", " "),
        ("&#x27;", "'"),
    ];
    let mut known = ENTITIES.iter();
    let (entity, letter) = known.find(|(entity, _)| text.starts_with(entity))?;
    Some((letter, entity.len()))
}

/// Collapses runs of empty lines into one.
fn paragraphs(text: &str) -> String {
    let mut lines: Vec<&str> = Vec::new();
    for line in text.lines().map(str::trim_end) {
        let empty = line.trim().is_empty();
        if empty && lines.last().is_none_or(|last| last.is_empty()) {
            continue;
        }
        lines.push(if empty { "" } else { line });
    }
    lines.join("\n").trim().to_owned()
}

#[cfg(test)]
mod tests {
    use super::clean;
    use proptest::prelude::*;

    #[test]
    fn html_becomes_markdown() {
        for (html, expected) in [
            ("<p>One.</p><p>Two.</p>", "One.\n\nTwo."),
            ("One<br/>Two<BR>Three", "One\nTwo\nThree"),
            ("<ul><li>a</li><li>b</li></ul>", "- a\n- b"),
            (
                "Use <code>PUT</code> &amp; <b>wait</b>.",
                "Use `PUT` & **wait**.",
            ),
            (
                "See <a href=\"https://x.example\">this</a>.",
                "See [this](https://x.example).",
            ),
            ("See <a href='/docs'>this</a>.", "See this."),
            ("a &lt; b", "a < b"),
        ] {
            assert_eq!(clean(html), expected, "{html}");
        }
    }

    #[test]
    fn a_resource_is_not_described_as_a_call() {
        for (summary, wanted) in [
            ("Retrieve a task", "A task"),
            ("Gets one bed by its ID.", "One bed"),
            ("Get a key owned by a team", "A key owned by a team"),
            ("Create or update a bed", "Create or update a bed"),
            ("Settings of the garden", "Settings of the garden"),
            ("Get", ""),
            ("Retrieve one by its ID.", ""),
            ("Create or update", ""),
        ] {
            assert_eq!(super::subject(summary), wanted);
        }
    }

    #[test]
    fn other_text_stays() {
        for text in [
            "`<p>` &c",
            "<name>@<host>",
            "1 < 2 > 0",
            "<p q>",
            "a & b",
            "<",
            "&",
            "`<p>",
        ] {
            assert_eq!(clean(text), text);
        }
    }

    proptest! {
        #[test]
        fn any_text_can_be_cleaned(text: String, near in "[<>&;/a-z` =\n]{0,40}") {
            clean(&text);
            let once = clean(&near);
            prop_assert!(once.len() <= near.len() * 2 + 2);
        }
    }
}
