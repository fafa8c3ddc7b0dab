//! Adds list markers to descriptions that list terms line by line without them, which CommonMark would run together.

use super::Block;

/// Makes a list of successive lines that each explain a term.
pub fn with_markers(text: String) -> String {
    if !text.contains('\n') || text.contains("```") || text.contains("~~~") {
        return text;
    }
    let lines = Vec::from_iter(outdented(&text).map(|line| (line, explains_term(line))));
    let marked = lines.iter().enumerate().map(|(at, (line, is_item))| {
        let is_near = |other: Option<usize>| {
            other
                .and_then(|at| lines.get(at))
                .is_some_and(|(_, is_item)| *is_item)
        };
        match (*is_item, is_near(at.checked_sub(1)), is_near(Some(at + 1))) {
            (true, true, _) | (true, _, true) => format!("- {}", line.trim_start()),
            _ => (*line).to_owned(),
        }
    });
    Vec::from_iter(marked).join("\n")
}

/// The lines, without the indentation that would make a list the continuation of the paragraph before it.
fn outdented(text: &str) -> impl Iterator<Item = &str> {
    let is_item = |line: &str| {
        ["* ", "- "]
            .iter()
            .any(|marker| line.trim_start().starts_with(marker))
    };
    let (mut removed, mut follows_text, mut has_list) = (0, false, false);
    text.split('\n').map(move |line| {
        let indent = line.len() - line.trim_start_matches(' ').len();
        if is_item(line) && !has_list {
            (removed, has_list) = (if follows_text { indent } else { 0 }, true);
        }
        follows_text = !line.trim().is_empty();
        &line[indent.min(removed)..]
    })
}

/// Such as `` `on` - Running ``, `` `on` `` or `ON: Running`.
fn explains_term(line: &str) -> bool {
    let term = line.strip_prefix(' ').unwrap_or(line);
    let (is_code, rest) = match term.strip_prefix('`').and_then(|rest| rest.split_once('`')) {
        Some((_, rest)) => (true, rest.trim_end()),
        None => (
            false,
            term.trim_start_matches(|one: char| one.is_ascii_alphanumeric() || one == '_'),
        ),
    };
    let is_explained = [": ", " - ", " – ", " : "]
        .iter()
        .any(|one| rest.starts_with(one));
    rest.len() < term.len() && (is_explained || is_code && matches!(rest, "" | "."))
}

/// The same for successive paragraphs that each begin with a code span.
pub fn with_lists(blocks: Vec<Block>) -> Vec<Block> {
    let is_item = |one: &Block| matches!(one, Block::Paragraph(text) if text.starts_with('`') && explains_term(text));
    if !blocks.iter().any(is_item) {
        return blocks;
    }
    let runs = blocks
        .chunk_by(|a, b| is_item(a) && is_item(b))
        .map(|run| match run {
            [only] => only.clone(),
            _ => Block::List {
                start: None,
                items: run.iter().map(|one| vec![one.clone()]).collect(),
            },
        });
    runs.collect()
}
