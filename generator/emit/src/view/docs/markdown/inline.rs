//! Prints a description's inline events as one line of Markdown, with text escaped and broken links removed.

use crate::source::is_invisible;
use pulldown_cmark::{Event, LinkType, Parser, Tag, TagEnd};

/// The folders of `docs/`, to which a mapping may link.
const FOLDERS: [&str; 6] = [
    "actions/",
    "data-sources/",
    "ephemeral-resources/",
    "guides/",
    "list-resources/",
    "resources/",
];
const HEADINGS: [&str; 3] = ["#example-usage", "#import", "#schema"];
/// Deeper emphasis and links become their text, which bounds the work for each word.
const MAX_NESTING: usize = 8;

/// Which links stay. The others become their text.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Links {
    /// Those that work from a provider's page, unlike relative links into the API's own site.
    Resolvable,
    /// Also images and all relative links, in text that was written for the page.
    Written,
}

impl Links {
    fn keep(self, target: &str) -> bool {
        let has_scheme = |scheme: &&str| {
            target
                .get(..scheme.len())
                .is_some_and(|own| own.eq_ignore_ascii_case(scheme))
        };
        let page = target.strip_prefix("../").unwrap_or_default();
        // An entity could spell the colon of a scheme.
        let is_relative = || {
            !target
                .split(['/', '?'])
                .next()
                .unwrap_or_default()
                .contains([':', '&'])
        };
        ["https://", "http://", "mailto:"].iter().any(has_scheme)
            || FOLDERS.iter().any(|folder| page.starts_with(folder))
            || HEADINGS.contains(&target)
            || self == Self::Written && is_relative()
    }
}

/// Collects the inline events of a paragraph, a heading or a cell.
pub struct Line {
    links: Links,
    markdown: String,
    /// Text that is not escaped yet, because that depends on what follows.
    pending: String,
    open: Vec<Closing>,
}

enum Closing {
    Markup(String),
    Text(String),
}

impl Line {
    pub fn new(links: Links) -> Self {
        Self {
            links,
            markdown: String::new(),
            pending: String::new(),
            open: Vec::new(),
        }
    }

    /// Consumes an inline event. Returns any other event, which ends the line.
    pub fn push<'e>(&mut self, event: Event<'e>) -> Option<Event<'e>> {
        match &event {
            Event::InlineHtml(tag) if tag.starts_with("<!--") || is_break(tag) => self.text(" "),
            Event::Text(text) | Event::InlineHtml(text) => self.text(text),
            Event::SoftBreak => self.text(" "),
            Event::HardBreak if !self.open.is_empty() => self.text(" "),
            Event::Code(text) => self.code(text),
            Event::Start(
                Tag::Emphasis
                | Tag::Strong
                | Tag::Strikethrough
                | Tag::Link { .. }
                | Tag::Image { .. },
            ) if self.open.len() >= MAX_NESTING => self.open_plain(),
            Event::Start(Tag::Emphasis) => self.emphasis("*"),
            Event::Start(Tag::Strong) => self.emphasis("**"),
            Event::Start(Tag::Strikethrough) => self.emphasis("~~"),
            Event::Start(Tag::Link {
                link_type: LinkType::Autolink | LinkType::Email,
                ..
            }) => self.open_plain(),
            Event::Start(Tag::Link { dest_url, .. }) => self.link("[", dest_url),
            Event::Start(Tag::Image { dest_url, .. }) if self.links == Links::Written => {
                self.link("![", dest_url)
            }
            Event::Start(Tag::Image { .. }) => self.open_plain(),
            Event::End(
                TagEnd::Emphasis
                | TagEnd::Strong
                | TagEnd::Strikethrough
                | TagEnd::Link
                | TagEnd::Image,
            ) => self.close(),
            _ => return Some(event),
        }
        None
    }

    /// The line so far, unless it is empty.
    pub fn take(&mut self) -> Option<String> {
        self.flush();
        let mut line = std::mem::take(&mut self.markdown);
        line.truncate(line.trim_end().len());
        (!line.is_empty()).then_some(line)
    }

    fn last(&self) -> Option<char> {
        self.pending
            .chars()
            .next_back()
            .or(self.markdown.chars().next_back())
    }

    fn text(&mut self, text: &str) {
        // Most text needs no change, apart from a space at either end.
        let inner = text.trim_matches(' ');
        if inner.len() > 1 && is_plain(inner) {
            self.text(&text[..text.len() - text.trim_start_matches(' ').len()]);
            self.pending.push_str(inner);
            return self.text(&text[text.trim_end_matches(' ').len()..]);
        }
        for letter in text.chars() {
            match letter.is_whitespace() {
                true if matches!(self.last(), None | Some(' ')) => {}
                true => self.pending.push(' '),
                // An entity can spell these too.
                false if !letter.is_ascii_graphic() && is_invisible(letter) => {}
                false => self.pending.push(letter),
            }
        }
    }

    fn markup(&mut self, markup: &str) {
        self.flush();
        self.markdown.push_str(markup);
    }

    fn code(&mut self, text: &str) {
        // A bare URL would run on into the span, and two spans would merge.
        let word = self.pending.rsplit(' ').next().unwrap_or_default();
        if is_url(word) || self.last() == Some('`') {
            self.text(" ");
        }
        self.markup(&code(text));
    }

    /// Asterisks inside a word are those of a pattern or a product, as in `a*b*c`.
    fn emphasis(&mut self, marks: &str) {
        let is_inside = self
            .pending
            .ends_with(|one: char| one.is_ascii_alphanumeric() || "])/".contains(one));
        if is_inside && marks == "*" {
            self.text(marks);
            self.open.push(Closing::Text(marks.to_owned()));
        } else {
            self.markup(marks);
            self.open.push(Closing::Markup(marks.to_owned()));
        }
    }

    fn link(&mut self, opening: &str, target: &str) {
        let is_pattern = target.contains(['[', '|', '*', '+', '^'])
            || self
                .last()
                .is_some_and(|one| one.is_alphanumeric() || one == '^');
        if self.links.keep(target) {
            // After an exclamation mark, it would be an image.
            if self.last() == Some('!') {
                self.text(" ");
            }
            self.markup(opening);
            self.open
                .push(Closing::Markup(format!("]({})", encoded(target))));
        } else if is_pattern {
            // Such as `rows[0](x)` or `^[a-z]([a-z0-9]*)$`.
            self.text("[");
            self.open.push(Closing::Text(format!("]({target})")));
        } else {
            self.open_plain();
        }
    }

    fn open_plain(&mut self) {
        self.open.push(Closing::Text(String::new()));
    }

    fn close(&mut self) {
        if matches!(self.open.last(), Some(Closing::Markup(_))) {
            self.flush();
        }
        match self.open.pop() {
            Some(Closing::Markup(markup)) => self.markup(&markup),
            Some(Closing::Text(text)) => self.text(&text),
            None => {}
        }
    }

    fn flush(&mut self) {
        let is_in_link = self
            .open
            .iter()
            .take(MAX_NESTING)
            .any(|one| matches!(one, Closing::Markup(end) if end.starts_with(']')));
        match self
            .pending
            .bytes()
            .fold(false, |any, byte| any | may_be_markup(byte))
        {
            true => self
                .pending
                .split_inclusive(' ')
                .for_each(|word| escape(word, is_in_link, &mut self.markdown)),
            false => self.markdown.push_str(&self.pending),
        }
        self.pending.clear();
    }
}

fn is_break(tag: &str) -> bool {
    tag.trim_matches(['<', '>', '/', ' '])
        .eq_ignore_ascii_case("br")
}

fn is_url(word: &str) -> bool {
    word.contains("://") || word.contains("www.")
}

fn may_be_markup(byte: u8) -> bool {
    matches!(
        byte,
        b'<' | b'\\' | b'`' | b'[' | b']' | b'&' | b'*' | b'_' | b'~'
    )
}

/// Appends a word, with a backslash wherever a character could be markup.
fn escape(word: &str, is_in_link: bool, out: &mut String) {
    let bytes = word.as_bytes();
    if !word.bytes().any(may_be_markup) {
        return out.push_str(word);
    }
    let is_word = |at: Option<usize>| {
        at.and_then(|at| bytes.get(at))
            .is_some_and(u8::is_ascii_alphanumeric)
    };
    for (at, letter) in word.char_indices() {
        let next = bytes.get(at + 1);
        let is_markup = match letter {
            '<' => {
                out.push_str("&lt;");
                continue;
            }
            '\\' | '`' => true,
            '[' => is_in_link,
            ']' => is_in_link || matches!(next, None | Some(b'(' | b'[' | b':')),
            '&' => word[at..].bytes().take(32).any(|one| one == b';'),
            // The registry links a bare URL, and would show the backslash.
            '*' | '_' | '~' if word.starts_with("http") && is_url(word) => false,
            '_' => !(is_word(at.checked_sub(1)) && is_word(Some(at + 1))),
            '*' => true,
            '~' => next != Some(&b'>'),
            _ => false,
        };
        if is_markup {
            out.push('\\');
        }
        out.push(letter);
    }
}

/// A link's target without the characters that would end it.
fn encoded(target: &str) -> String {
    let mut url = String::with_capacity(target.len());
    for letter in target
        .chars()
        .filter(|one| one.is_ascii_graphic() || !is_invisible(*one))
    {
        match letter {
            ' ' | '<' | '>' | '(' | ')' | '`' | '"' | '\\' | '|' => {
                url += &format!("%{:02X}", u32::from(letter))
            }
            _ => url.push(letter),
        }
    }
    url
}

/// Whether the text is one line that parses as itself, as most descriptions do.
pub fn is_literal(text: &str) -> bool {
    // Without an early exit, the compiler looks at many bytes at once.
    let is_ordinary = |byte: u8| {
        matches!(byte, b' '..=b'}')
            & !matches!(byte, b'\\' | b'`' | b'*' | b'<' | b'&' | b'[' | b']')
    };
    let bytes = text.as_bytes();
    let is_inside_word = |at: usize| {
        bytes[at - 1].is_ascii_alphanumeric()
            && bytes.get(at + 1).is_some_and(u8::is_ascii_alphanumeric)
    };
    bytes.first().is_some_and(u8::is_ascii_alphabetic)
        && bytes
            .iter()
            .fold(true, |all, byte| all & is_ordinary(*byte))
        && !text.ends_with(' ')
        && !text.contains("  ")
        && text.match_indices('_').all(|(at, _)| is_inside_word(at))
}

/// Collapses text to one line without invisible characters.
pub fn plain(text: &str) -> String {
    if is_plain(text) {
        return text.to_owned();
    }
    let mut line = String::with_capacity(text.len());
    for part in text.split('\n').filter(|part| !part.is_empty()) {
        let mut gap = true;
        let mut add = |text: &str, gap: bool| {
            if gap && !line.is_empty() {
                line.push(' ');
            }
            line.push_str(text);
        };
        if is_plain(part) {
            add(part, gap);
            continue;
        }
        for letter in part.chars() {
            if letter.is_whitespace() {
                gap = true;
            } else if !is_invisible(letter) {
                add(letter.encode_utf8(&mut [0; 4]), std::mem::take(&mut gap));
            }
        }
    }
    line
}

/// Whether there is nothing to change: words of ASCII with one space between them, as most texts are.
fn is_plain(text: &str) -> bool {
    // Without an early exit, the compiler looks at many bytes at once.
    let printable = text
        .bytes()
        .fold(true, |all, byte| all & matches!(byte, b' '..=b'~'));
    printable && !text.starts_with(' ') && !text.ends_with(' ') && !text.contains("  ")
}

/// A code span. The empty string is shown in quotes.
pub fn code(text: &str) -> String {
    if !text.is_empty()
        && text
            .bytes()
            .all(|one| one.is_ascii_graphic() && one != b'`')
    {
        return ["`", text, "`"].concat();
    }
    let code = plain(text);
    match code.as_str() {
        "" => "`\"\"`".to_owned(),
        _ if code.contains('`') => ["`", &code.replace('`', "'"), "`"].concat(),
        _ => ["`", &code, "`"].concat(),
    }
}

/// What a reader sees of a line.
pub fn unformatted(line: &str) -> String {
    if is_literal(line) {
        return line.to_owned();
    }
    // The first word keeps a line such as `1. a` from parsing as a block.
    let line = format!("x {line}");
    let parts = Parser::new(&line).filter_map(|event| match event {
        Event::Text(text) | Event::Code(text) => Some(text.into_string()),
        _ => None,
    });
    String::from_iter(parts)[1..].trim_start().to_owned()
}
