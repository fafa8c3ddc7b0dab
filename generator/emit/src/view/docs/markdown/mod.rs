//! Descriptions as CommonMark: parsed into blocks, and printed again from those.
//!
//! Only what the parser has recognised becomes markup, and all other text is escaped. So a description can neither
//! contain HTML nor leave anything open that would swallow the rest of its page.

mod inline;
mod parse;
mod print;
#[cfg(test)]
mod tests;

pub use inline::{Links, code, plain, unformatted};
pub use parse::parse;
pub use print::{print, print_item};

/// Each string but that of `Code` is one line of inline Markdown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Block {
    Paragraph(String),
    Heading(usize, String),
    /// `start` is the first number of an ordered list.
    List {
        start: Option<u64>,
        items: Vec<Vec<Block>>,
    },
    /// The first row is the head.
    Table(Vec<Vec<String>>),
    Code {
        language: String,
        text: String,
    },
    Quote(Vec<Block>),
}
