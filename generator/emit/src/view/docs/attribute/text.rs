//! Lays out an OpenAPI description for a registry page. The words stay, except that attribute names take
//! the place of property names.

use crate::naming;
use crate::view::docs::markdown::{Block, Links, code, parse};
use std::borrow::Cow;

/// What the conventions of C# put before "whether".
const FLAG: &str = "a value indicating ";

/// Parses the description. `is_known` recognises the attribute names that it may mention.
pub fn blocks(description: &str, is_known: &dyn Fn(&str) -> bool) -> Vec<Block> {
    let mut all = parse(&without_accessor(description), Links::Resolvable);
    all.iter_mut().for_each(|block| adapt(block, is_known));
    // A paragraph before a list or code may lead into it.
    for block in all.iter_mut().rev() {
        match block {
            Block::Paragraph(text) if text.ends_with("**") => {}
            Block::Paragraph(text) => end_sentence(text),
            _ => break,
        }
    }
    all
}

/// Turns "Gets or sets the text.", which describes a property of C#, into "The text."
fn without_accessor(description: &str) -> Cow<'_, str> {
    let accessors = ["Gets or sets ", "Gets or Sets ", "Get or set "];
    let rest = accessors
        .iter()
        .find_map(|one| description.strip_prefix(one));
    let flag = || {
        description
            .strip_prefix("Gets ")
            .filter(|rest| rest.starts_with(FLAG))
    };
    let Some(rest) = rest.or_else(flag) else {
        return description.into();
    };
    let mut text = rest.strip_prefix(FLAG).unwrap_or(rest).to_owned();
    text.get_mut(..1).map(str::make_ascii_uppercase);
    text.into()
}

fn adapt(block: &mut Block, is_known: &dyn Fn(&str) -> bool) {
    match block {
        Block::Paragraph(text) => rename_properties(text, is_known),
        Block::Heading(_, text) => {
            *block = Block::Paragraph(format!("**{}**", text.trim_matches('*')));
        }
        Block::List { items, .. } => items
            .iter_mut()
            .flatten()
            .for_each(|one| adapt(one, is_known)),
        _ => {}
    }
}

/// Puts `` `retry_count` `` in place of `retryCount`.
fn rename_properties(text: &mut String, is_known: &dyn Fn(&str) -> bool) {
    let mut end = text.len();
    while let Some(hump) = text.as_bytes()[..end]
        .windows(2)
        .rposition(|two| two[1].is_ascii_uppercase() && two[0].is_ascii_lowercase())
    {
        let start = text[..hump].rfind(' ').map_or(0, |at| at + 1);
        let word = text[start..].split(' ').next().unwrap_or_default();
        let property = word
            .trim_start_matches('(')
            .trim_end_matches(['.', ',', ';', ':', ')']);
        let bare = property.trim_matches(['`', '\'', '"']);
        let is_camel_case = bare.starts_with(char::is_lowercase)
            && bare.bytes().all(|one| one.is_ascii_alphanumeric());
        let is_outside_code = |before: &str| before.matches('`').count().is_multiple_of(2);
        let name = is_camel_case
            .then(|| naming::attribute(bare).ok())
            .flatten();
        if let Some(name) = name.filter(|name| name.contains('_') && is_known(name))
            && is_outside_code(&text[..start])
            && is_outside_code(property)
        {
            let renamed = word.replacen(property, &code(&name), 1);
            text.replace_range(start..start + word.len(), &renamed);
        }
        end = start;
    }
}

/// Adds a sentence to the last paragraph, or as a new one.
pub fn append(blocks: &mut Vec<Block>, sentence: &str) {
    match blocks.last_mut() {
        Some(Block::Paragraph(text)) => {
            end_sentence(text);
            text.push(' ');
            text.push_str(sentence);
        }
        _ => blocks.push(Block::Paragraph(sentence.to_owned())),
    }
}

fn end_sentence(text: &mut String) {
    let inside = text.trim_end_matches(['*', '"', '\'', ')', '”', '’']);
    let is_open = inside.ends_with(|last: char| {
        last.is_ascii_alphanumeric() || last.is_lowercase() || "]`/%>}".contains(last)
    });
    if is_open {
        text.push('.');
    }
}
