//! Sanitises text from the OpenAPI document for output as Markdown, TOML or YAML.

use super::markdown::{self, Block, Links};

pub use super::markdown::{code, plain};

/// One line of Markdown, without HTML.
pub fn line(text: &str) -> String {
    // After a word, nothing on the line can begin a block.
    let blocks = markdown::parse(&format!("x {}", plain(text)), Links::Resolvable);
    match blocks.first() {
        Some(Block::Paragraph(line)) => line[1..].trim_start().to_owned(),
        _ => String::new(),
    }
}

/// Markdown that the user wrote for the page, printed without HTML but with all its links.
pub fn own_block(text: &str) -> String {
    markdown::print(&markdown::parse(text, Links::Written))
}

/// `a, b and c`
pub fn series(words: &[impl std::borrow::Borrow<str>], conjunction: &str) -> String {
    match words {
        [] | [_] => words.concat(),
        [others @ .., last] => format!("{} {conjunction} {}", others.join(", "), last.borrow()),
    }
}

/// A double-quoted YAML or TOML string.
pub fn quoted(text: &str) -> String {
    let mut quoted = String::from("\"");
    for letter in plain(text).chars() {
        if matches!(letter, '"' | '\\') {
            quoted.push('\\');
        }
        quoted.push(letter);
    }
    quoted + "\""
}
