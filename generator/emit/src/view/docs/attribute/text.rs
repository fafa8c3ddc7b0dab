//! Cleans up an attribute's OpenAPI description for a registry page: removes placeholders and artefacts of code
//! generators, rewrites property names as attribute names, and repairs punctuation.

use super::Entry;
use super::relevance::relevant;
use crate::model::Kind;
use crate::naming;
use crate::view::docs::lead::stems;
use crate::view::docs::markdown::{Block, Links, code, parse, sentences};
use crate::view::docs::prose::series;

/// Shorter paragraphs share a line, which keeps the list of attributes compact.
const LONGEST_JOINED: usize = 300;
/// Placeholders that documents have instead of a description.
const PLACEHOLDERS: [&str; 7] = ["n/a", "none", "null", "string", "tbd", "todo", "undefined"];
/// The last words of generated descriptions that only repeat a name, as in "The displayName field."
const CODE_NOUNS: [&str; 8] = [
    "class",
    "dto",
    "field",
    "message",
    "model",
    "object",
    "schema",
    "serializer",
];

/// Parses the description, and returns its cleaned blocks.
pub fn blocks(description: &str, entry: &Entry<'_>) -> Vec<Block> {
    let (name, mut all) = (entry.site.name, Vec::new());
    let parsed = first_section(parse(without_signature(description), Links::Resolvable));
    for block in without_oneofs(unwrap_single_item(parsed), entry) {
        let mut text = match block {
            Block::Paragraph(text) if entry.attribute.is_mapped() => text,
            Block::Paragraph(text) => relevant(
                without_label(restore_spaces(text), entry),
                all.is_empty(),
                entry.is_argument,
            ),
            Block::Heading(_, text) => format!("**{}**", text.trim_matches('*')),
            Block::Quote(mut inside) => {
                inside.retain(|one| !matches!(one, Block::Paragraph(text) if !has_words(text)));
                all.extend((!inside.is_empty()).then_some(Block::Quote(inside)));
                continue;
            }
            Block::List { start, mut items } => {
                for block in items.iter_mut().flatten() {
                    if let Block::Paragraph(text) = block {
                        rename_properties(text, entry.is_known);
                    }
                }
                all.push(Block::List { start, items });
                continue;
            }
            other => {
                all.push(other);
                continue;
            }
        };
        if !has_words(&text) || is_placeholder(&text, name) {
            continue;
        }
        drop_identifier(&mut text, name);
        rename_properties(&mut text, entry.is_known);
        if matches!(entry.attribute.kind, Kind::List(_) | Kind::Set(_)) && text.contains("omma") {
            // The request joins the elements with commas, but the user writes a list.
            text = [
                "comma-separated list",
                "comma separated list",
                "Comma-separated list",
                "Comma separated list",
            ]
            .iter()
            .fold(text, |text, words| text.replace(words, "list"));
        }
        capitalise(&mut text, name);
        match all.last_mut() {
            Some(Block::Paragraph(last)) if is_title(last) => {
                *last = format!(
                    "**{}:** {text}",
                    last.trim_matches('*').trim_end_matches([':', '.'])
                );
            }
            Some(Block::Paragraph(last))
                if last.len() + text.len() <= LONGEST_JOINED && !is_title(&text) =>
            {
                append(&mut all, &text)
            }
            _ => all.push(Block::Paragraph(text)),
        }
    }
    all
}

/// A description that is a list of one item is a paragraph with a stray marker.
fn unwrap_single_item(mut blocks: Vec<Block>) -> Vec<Block> {
    match &mut blocks[..] {
        [Block::List { items, .. }] if items.len() == 1 => items.remove(0),
        _ => blocks,
    }
}

/// Replaces the boilerplate of a Protocol Buffers `oneof`, and its list of fields, by "Set at most one of…".
fn without_oneofs(blocks: Vec<Block>, entry: &Entry<'_>) -> Vec<Block> {
    let (mut kept, mut blocks) = (
        Vec::with_capacity(blocks.len()),
        blocks.into_iter().peekable(),
    );
    while let Some(block) = blocks.next() {
        let Block::Paragraph(text) = &block else {
            kept.push(block);
            continue;
        };
        if !text.contains(" oneof") {
            kept.push(block);
            continue;
        }
        let before = Vec::from_iter(
            sentences(text)
                .into_iter()
                .take_while(|one| !one.contains(" oneof")),
        );
        kept.push(Block::Paragraph(before.join(" ")));
        if let Some(Block::List { items, .. }) =
            blocks.next_if(|next| matches!(next, Block::List { .. }))
        {
            let member = |item: &Vec<Block>| match &item[..] {
                [Block::Paragraph(field)] => naming::attribute(field).ok().filter(|name| {
                    entry
                        .attribute
                        .kind
                        .object()
                        .is_some_and(|all| all.contains_key(name))
                }),
                _ => None,
            };
            let names = Vec::from_iter(items.iter().filter_map(member).map(|name| code(&name)));
            if entry.is_argument && names.len() > 1 {
                kept.push(Block::Paragraph(format!(
                    "Set at most one of {}.",
                    series(&names, "and")
                )));
            }
        }
    }
    kept
}

/// Restores the space in "a key.The key", where two lines were joined without one.
fn restore_spaces(mut text: String) -> String {
    const STARTS: [&str; 10] = [
        "For ", "If ", "It ", "Only ", "See ", "Specify ", "The ", "This ", "Use ", "When ",
    ];
    let joints = text.match_indices('.').map(|(at, _)| at + 1);
    let is_joint = |at: &usize| {
        text[*at..].starts_with(|one: char| one.is_ascii_uppercase())
            && STARTS.iter().any(|word| text[*at..].starts_with(word))
            && text[..*at].matches('`').count().is_multiple_of(2)
    };
    for at in Vec::from_iter(joints.filter(is_joint)).into_iter().rev() {
        text.insert(at, ' ');
    }
    text
}

/// Removes a first word that only repeats the mark "Deprecated", or a first sentence that is the name of a class.
fn without_label(text: String, entry: &Entry<'_>) -> String {
    const LONGEST: usize = 60;
    let end = text
        .bytes()
        .take(LONGEST)
        .position(|byte| byte == b':' || byte == b'.');
    let split = end.and_then(|end| Some((&text[..end], text[end + 1..].strip_prefix(' ')?)));
    let Some((label, rest)) = split else {
        return text;
    };
    let is_mark = !entry.attribute.deprecated.is_empty()
        && label.trim_matches('*').eq_ignore_ascii_case("deprecated")
        && !rest.starts_with('*')
        && label.matches("**").count() % 2 == 0;
    match is_mark
        || label.contains(' ')
            && !label.contains(['`', '*', '['])
            && is_placeholder(label, entry.site.name)
    {
        true => rest.to_owned(),
        false => text,
    }
}

/// Cuts a Python docstring before its `Args:` or similar section.
fn without_signature(description: &str) -> &str {
    let starts = description.match_indices('\n').map(|(at, _)| at);
    let mut starts = starts.filter(|at| {
        let line = description[at + 1..].lines().next().unwrap_or_default();
        ["Args:", "Arguments:", "Attributes:", "Raises:", "Returns:"].contains(&line.trim())
    });
    &description[..starts.next().unwrap_or(description.len())]
}

/// Of a description that is laid out as a page, only the first text is about the value.
fn first_section(mut blocks: Vec<Block>) -> Vec<Block> {
    let is_heading = |one: &Block| matches!(one, Block::Heading(..));
    if blocks.first().is_some_and(is_heading) {
        let section = blocks.into_iter().skip_while(is_heading);
        blocks = section.take_while(|one| !is_heading(one)).collect();
    }
    blocks
}

/// Whether the paragraph is a few words in bold, such as `**Note**`.
fn is_title(text: &str) -> bool {
    let inside = text
        .strip_prefix("**")
        .and_then(|rest| rest.strip_suffix("**"));
    inside.is_some_and(|words| words.split(' ').count() < 5 && !words.contains(['*', '\\']))
}

fn has_words(text: &str) -> bool {
    text.contains(char::is_alphanumeric)
}

/// Whether the paragraph is a placeholder, or only the name of a field or a class.
fn is_placeholder(text: &str, name: &str) -> bool {
    let text = text.trim_end_matches('.');
    let Some((before, last)) = text.rsplit_once(' ') else {
        let is_class = text.starts_with(char::is_uppercase)
            && stems(text).len() > 1
            && text.ends_with(char::is_lowercase)
            && text.bytes().all(|one| one.is_ascii_alphabetic());
        return is_class
            || PLACEHOLDERS
                .iter()
                .any(|one| one.eq_ignore_ascii_case(text));
    };
    let identifier = before.strip_prefix("The ").unwrap_or(before);
    let is_identifier = || {
        identifier.chars().skip(1).any(char::is_uppercase)
            && identifier.contains(char::is_lowercase)
            || stems(identifier) == stems(name)
    };
    !identifier.contains(' ')
        && CODE_NOUNS.iter().any(|one| one.eq_ignore_ascii_case(last))
        && is_identifier()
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

/// Turns "TunnelState is the state of…", as Go comments begin, into "the state of…".
fn drop_identifier(text: &mut String, name: &str) {
    let Some((first, rest)) = text.split_once(' ') else {
        return;
    };
    let defines = ["is a ", "is an ", "is the "]
        .iter()
        .any(|one| rest.starts_with(one));
    if defines
        && first
            .bytes()
            .all(|one| one.is_ascii_alphanumeric() || one == b'_')
        && (stems(first).len() > 1 || stems(first) == stems(name))
    {
        text.replace_range(..first.len() + " is ".len(), "");
    }
}

/// Capitalises the first word, unless it may be an identifier, such as the attribute's own name.
fn capitalise(text: &mut String, name: &str) {
    // A comment in Go begins with the field's name, which its generator has removed.
    if text.starts_with("of the ") && name.bytes().all(|one| one.is_ascii_lowercase()) {
        text.insert_str(0, &format!("{name} "));
    }
    let first = text.split([' ', ',']).next().unwrap_or_default();
    let is_word = first
        .bytes()
        .all(|one| one.is_ascii_lowercase() || one == b'-');
    let is_subject = first == name && text[first.len()..].starts_with(" is ");
    let is_short =
        first.len() < 4 && !["a", "an", "how", "if", "set", "the", "use"].contains(&first);
    let is_value = text[first.len()..].starts_with(" / ") || naming::acronym(first).is_some();
    if is_word && !is_subject && !is_short && !is_value {
        text.get_mut(..1).map(str::make_ascii_uppercase);
    }
}

/// Adds the colon to a last sentence that leads into a list without one, as "It must be" does.
pub fn add_colon_before_list(blocks: &mut [Block]) {
    const OPEN_ENDS: [&str; 8] = [
        "are",
        "be",
        "following",
        "include",
        "is",
        "of",
        "options",
        "values",
    ];
    if let Some(Block::Paragraph(text)) = blocks.last_mut()
        && text
            .rsplit(' ')
            .next()
            .is_some_and(|last| OPEN_ENDS.contains(&last))
    {
        text.push(':');
    }
}

pub fn ends_with_colon(blocks: &[Block]) -> bool {
    matches!(blocks.last(), Some(Block::Paragraph(text)) if text.ends_with(':'))
}

/// Adds a sentence to the last paragraph, or as a new one.
pub fn append(blocks: &mut Vec<Block>, sentence: &str) {
    match blocks.last_mut() {
        Some(Block::Paragraph(text)) => {
            end_sentence(text, '.');
            text.push(' ');
            text.push_str(sentence);
        }
        _ => blocks.push(Block::Paragraph(sentence.to_owned())),
    }
}

/// Ends each paragraph: with a colon before a list or code, and otherwise with a full stop.
pub fn punctuate(blocks: &mut [Block]) {
    for at in 0..blocks.len() {
        let announces = matches!(
            blocks.get(at + 1),
            Some(Block::List { .. } | Block::Table(_) | Block::Code { .. })
        );
        let is_last = at + 1 == blocks.len();
        if let Block::Paragraph(text) = &mut blocks[at] {
            if text.ends_with([',', ';']) && !text.ends_with("&lt;")
                || is_last && text.ends_with(':')
            {
                text.pop();
            }
            end_sentence(text, if announces { ':' } else { '.' });
        }
    }
}

fn end_sentence(text: &mut String, mark: char) {
    let inside = text.trim_end_matches(['*', '"', '\'', ')']);

    let is_open = inside.ends_with(|last: char| {
        last.is_ascii_alphanumeric() || last.is_lowercase() || "]`/%>}".contains(last)
    });
    if is_open && !is_title(text) {
        text.push(mark);
    }
}
