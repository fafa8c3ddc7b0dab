//! Parses an OpenAPI description as CommonMark into [`Block`]s, with all text escaped.

use super::Block;
use super::inline::{Line, Links, is_literal};
use crate::source::is_invisible;
use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};

/// Deeper lists and quotes are flattened, which bounds the recursion.
const MAX_DEPTH: usize = 6;

pub fn parse(text: &str, links: Links) -> Vec<Block> {
    match text {
        "" => Vec::new(),
        _ if is_literal(text) => vec![Block::Paragraph(text.to_owned())],
        _ => parse_at(&normalised(text), links, 0),
    }
}

fn parse_at(text: &str, links: Links, depth: usize) -> Vec<Block> {
    let events = Parser::new_ext(text, Options::ENABLE_TABLES | Options::ENABLE_STRIKETHROUGH);
    Reader { events, links }.blocks(depth)
}

/// Unix line ends, no invisible characters, and list markers for typographic bullets.
fn normalised(text: &str) -> String {
    if text.bytes().all(|byte| matches!(byte, b' '..=b'~' | b'\n')) {
        return text.trim().to_owned();
    }
    let text = text.replace("\r\n", "\n");
    let letters = text.chars().filter_map(|letter| match letter {
        '\n'..='\r' | '\u{85}' | '\u{2028}' | '\u{2029}' => Some('\n'),
        _ => (letter == '\t' || !is_invisible(letter)).then_some(letter),
    });
    String::from_iter(letters)
        .replace("\n• ", "\n- ")
        .trim()
        .to_owned()
}

struct Reader<'a> {
    events: Parser<'a>,
    links: Links,
}

impl Reader<'_> {
    /// Reads to the end of the open item or quote.
    fn blocks(&mut self, depth: usize) -> Vec<Block> {
        let (mut all, mut line, mut flattened) = (Vec::new(), Line::new(self.links), 0_usize);
        while let Some(event) = self.events.next() {
            let Some(event) = line.push(event) else {
                continue;
            };
            all.extend(line.take().map(|text| match event {
                Event::End(TagEnd::Heading(level)) if depth == 0 => {
                    Block::Heading(level as usize, text)
                }
                _ => Block::Paragraph(text),
            }));
            match event {
                Event::Start(Tag::List(_) | Tag::Item | Tag::BlockQuote(_))
                    if depth >= MAX_DEPTH =>
                {
                    flattened += 1
                }
                Event::End(TagEnd::List(_) | TagEnd::Item | TagEnd::BlockQuote(_)) => {
                    match flattened.checked_sub(1) {
                        Some(fewer) => flattened = fewer,
                        None => break,
                    }
                }
                Event::Start(Tag::List(start)) => all.extend(self.list(start, depth)),
                Event::Start(Tag::BlockQuote(_)) => {
                    let inside = self.blocks(depth + 1);
                    all.extend((!inside.is_empty()).then_some(Block::Quote(inside)));
                }
                Event::Start(Tag::Table(_)) => all.push(self.table()),
                Event::Start(Tag::CodeBlock(kind)) => all.extend(self.code(&kind, depth)),
                Event::Start(Tag::HtmlBlock) => all.extend(self.html(depth)),
                _ => {}
            }
        }
        all.extend(line.take().map(Block::Paragraph));
        all
    }

    fn list(&mut self, start: Option<u64>, depth: usize) -> Option<Block> {
        let mut items = Vec::new();
        while let Some(Event::Start(Tag::Item)) = self.events.next() {
            items.extend(Some(self.blocks(depth + 1)).filter(|item| !item.is_empty()));
        }
        (!items.is_empty()).then_some(Block::List { start, items })
    }

    fn table(&mut self) -> Block {
        let (mut rows, mut row, mut cell) = (Vec::new(), Vec::new(), Line::new(self.links));
        for event in self.events.by_ref() {
            match cell.push(event) {
                Some(Event::End(TagEnd::TableCell)) => row.push(cell.take().unwrap_or_default()),
                Some(Event::End(TagEnd::TableHead | TagEnd::TableRow)) => {
                    rows.push(std::mem::take(&mut row))
                }
                Some(Event::End(TagEnd::Table)) => break,
                _ => {}
            }
        }
        Block::Table(rows)
    }

    fn code(&mut self, kind: &CodeBlockKind<'_>, depth: usize) -> Vec<Block> {
        let text = self.raw();
        let language = match kind {
            CodeBlockKind::Fenced(info) => {
                String::from_iter(info.chars().take_while(char::is_ascii_alphanumeric))
            }
            // The body of a docstring is indented like code.
            CodeBlockKind::Indented if depth < MAX_DEPTH && is_prose(&text) => {
                return parse_at(&text, self.links, depth + 1);
            }
            CodeBlockKind::Indented => String::new(),
        };
        let text = text.trim_end().to_owned();
        Vec::from_iter((!text.is_empty()).then_some(Block::Code { language, text }))
    }

    /// Reads an HTML block as text. Known tags were removed when the model was built, so it is a comment, or begins
    /// with a placeholder such as `<id>`.
    fn html(&mut self, depth: usize) -> Vec<Block> {
        let text = self.raw();
        let text = text.trim_start();
        let rest = match text
            .strip_prefix("<!--")
            .and_then(|rest| rest.split_once("-->"))
        {
            Some((_, after)) => after.to_owned(),
            None => text.replacen('<', "&lt;", 1),
        };
        match depth < MAX_DEPTH {
            true => parse_at(&rest, self.links, depth + 1),
            false => parse_at(&rest.replace('<', "&lt;"), self.links, depth),
        }
    }

    /// The content of the open block of code or HTML.
    fn raw(&mut self) -> String {
        let mut text = String::new();
        while let Some(Event::Text(part) | Event::Html(part)) = self.events.next() {
            text.push_str(&part);
        }
        text
    }
}

fn is_prose(text: &str) -> bool {
    let start = text.trim_start();
    let is_sentence =
        start.starts_with(char::is_alphabetic) && text.trim_end().ends_with(['.', ':', '!', '?']);
    (is_sentence || start.starts_with("- ") || start.starts_with("* "))
        && !text.contains(['{', '='])
}
