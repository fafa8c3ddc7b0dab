//! Prints parsed [`Block`]s as the Markdown of a registry page.

use super::Block;
use crate::view::docs::fence;

/// The blocks, with headings below the page's title and its sections.
pub fn print(blocks: &[Block]) -> String {
    let mut text = String::new();
    for (at, block) in blocks.iter().enumerate() {
        text.push_str(if at > 0 { "\n\n" } else { "" });
        text.push_str(&printed(block));
    }
    text
}

/// Appends the content of a list item, whose first line `out` has begun. The list stays tight where it can.
pub fn print_item(out: &mut String, indent: usize, blocks: &[Block]) {
    for (at, block) in blocks.iter().enumerate() {
        let follows_paragraph = at > 0 && matches!(blocks[at - 1], Block::Paragraph(_));
        match block {
            Block::Paragraph(text) if at == 0 && !starts_block(text) => {
                out.push_str(text);
                continue;
            }
            Block::List {
                start: None | Some(1),
                ..
            } if follows_paragraph => out.push('\n'),
            _ if at > 0 => out.push_str("\n\n"),
            _ => {}
        }
        for (number, line) in printed(block).split('\n').enumerate() {
            out.push_str(if number > 0 { "\n" } else { "" });
            if (at > 0 || number > 0) && !line.is_empty() {
                out.extend(std::iter::repeat_n(' ', indent));
            }
            out.push_str(line);
        }
    }
}

fn printed(block: &Block) -> String {
    match block {
        Block::Paragraph(text) => paragraph(text),
        Block::Heading(level, text) => format!("{} {text}", "#".repeat((level + 2).min(6))),
        Block::List { start, items } => list(*start, items),
        Block::Table(rows) => table(rows),
        Block::Code { language, text } => {
            let fence = fence::around(text);
            format!("{fence}{language}\n{text}\n{fence}")
        }
        Block::Quote(inside) => {
            let inside = print(inside);
            let lines = inside
                .split('\n')
                .map(|line| format!("> {line}").trim_end().to_owned());
            Vec::from_iter(lines).join("\n")
        }
    }
}

/// Whether the start of a line would be read as the marker of a block.
fn starts_block(text: &str) -> bool {
    let rest = text.trim_start_matches(|one: char| one.is_ascii_digit());
    match rest.len() < text.len() {
        true => rest.starts_with(['.', ')']) && matches!(rest.as_bytes().get(1), None | Some(b' ')),
        false => {
            text.starts_with(['#', '>', '+', '-', '=', '|']) && !text.starts_with("->")
                || text.starts_with("* ")
                || text.starts_with("~~~")
        }
    }
}

fn paragraph(text: &str) -> String {
    let mut line = text.to_owned();
    if starts_block(text) {
        line.insert(
            text.find(|one: char| !one.is_ascii_digit()).unwrap_or(0),
            '\\',
        );
    }
    line
}

fn list(start: Option<u64>, items: &[Vec<Block>]) -> String {
    let mut text = String::new();
    for (at, item) in items.iter().enumerate() {
        // CommonMark counts from the first number, which has at most nine digits.
        let marker = start.map_or("- ".to_owned(), |first| {
            format!("{}. ", (first + at as u64).min(999_999_999))
        });
        text.push_str(if at > 0 { "\n" } else { "" });
        text.push_str(&marker);
        print_item(&mut text, marker.len(), item);
    }
    text
}

fn table(rows: &[Vec<String>]) -> String {
    let line = |row: &Vec<String>| {
        let cells = Vec::from_iter(row.iter().map(|cell| cell.replace('|', "\\|")));
        format!("| {} |", cells.join(" | "))
    };
    let mut lines = Vec::from_iter(rows.iter().map(line));
    if let Some(head) = rows.first() {
        lines.insert(1, line(&vec!["---".to_owned(); head.len()]));
    }
    lines.join("\n")
}
