//! Finds where each value of a YAML text begins and ends, with its anchor and its style.
//!
//! The reader has accepted the text, and checks it again after an edit, so this validates nothing.

use std::ops::Range;

pub(super) struct Node {
    /// At its anchor or tag, if it has one.
    pub start: usize,
    /// After those.
    pub body: usize,
    pub end: usize,
    /// With its `&`.
    pub anchor: Option<Range<usize>>,
    pub form: Form,
    pub entries: Vec<Entry>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Form {
    Empty,
    Scalar,
    Alias,
    Block,
    Flow,
}

/// A member or an element.
pub(super) struct Entry {
    pub start: usize,
    pub key: Option<String>,
    /// After its `:` or `-`.
    pub head_end: usize,
    pub value: Node,
}

impl Node {
    pub fn member(&self, key: &str) -> Option<&Entry> {
        let mut entries = self.entries.iter();
        entries.find(|entry| entry.key.as_deref() == Some(key))
    }

    /// It and all nodes in it, in the order of the text.
    pub fn descendants(&self) -> Vec<&Node> {
        let inner = self.entries.iter().flat_map(|one| one.value.descendants());
        std::iter::once(self).chain(inner).collect()
    }
}

/// The layout of a text that ends with a line break, or is empty.
pub(super) fn of(text: &str) -> Option<Node> {
    Scanner { text, at: 0 }.block_node(Parent::Root)
}

pub(super) fn line_start(text: &str, at: usize) -> usize {
    text[..at].rfind('\n').map_or(0, |end| end + 1)
}

/// The offset of the line break.
pub(super) fn line_end(text: &str, at: usize) -> usize {
    text[at..].find('\n').map_or(text.len(), |end| at + end)
}

pub(super) fn next_line(text: &str, at: usize) -> usize {
    text.len().min(line_end(text, at) + 1)
}

pub(super) fn column(text: &str, at: usize) -> usize {
    at - line_start(text, at)
}

pub(super) fn begins_line(text: &str, at: usize) -> bool {
    text[line_start(text, at)..at].trim().is_empty()
}

/// That of the line which has the offset.
pub(super) fn indentation(text: &str, at: usize) -> usize {
    let line = &text[line_start(text, at)..];
    line.len() - line.trim_start_matches(' ').len()
}

/// The start of the line after the entry of a block, and after the comments that are indented below it.
pub(super) fn after_entry(text: &str, entry: &Entry) -> usize {
    let mut end = next_line(text, entry.value.end);
    while text[end..].trim_start_matches(' ').starts_with('#')
        && indentation(text, end) > column(text, entry.start)
    {
        end = next_line(text, end);
    }
    end
}

/// The comment that belongs to the entry of a block, with the spaces before it: `  # mine` in `read:  # mine`.
pub(super) fn comment_of<'a>(text: &'a str, entry: &Entry) -> &'a str {
    let from = match entry.value.body <= line_end(text, entry.head_end) {
        true => entry.value.end,
        false => entry.head_end,
    };
    let rest = &text[from..line_end(text, from)];
    comment_start(rest).map_or("", |at| &rest[rest[..at].trim_end().len()..])
}

fn comment_start(line: &str) -> Option<usize> {
    let mut signs = line.match_indices('#').map(|(at, _)| at);
    signs.find(|at| line[..*at].ends_with([' ', '\t']))
}

/// What has a value in block style, with its column.
#[derive(Clone, Copy)]
enum Parent {
    Root,
    Member(usize),
    Element(usize),
}

struct Scanner<'a> {
    text: &'a str,
    at: usize,
}

impl<'a> Scanner<'a> {
    fn rest(&self) -> &'a str {
        &self.text[self.at..]
    }

    /// Whether the text goes on with `sign` and then white space.
    fn is_at(&self, sign: &str) -> bool {
        let after = self.rest().strip_prefix(sign);
        after.is_some_and(|after| after.starts_with([' ', '\t', '\n']))
    }

    /// Skips white space, comments, directives and the markers of a document.
    fn skip(&mut self) {
        loop {
            self.at = self.text.len() - self.rest().trim_start_matches([' ', '\t', '\n']).len();
            let is_leftmost = self.at == 0 || self.text[..self.at].ends_with('\n');
            if self.rest().starts_with('#') || is_leftmost && self.rest().starts_with('%') {
                self.at = line_end(self.text, self.at);
            } else if is_leftmost && (self.is_at("---") || self.is_at("...")) {
                self.at += "---".len();
            } else {
                return;
            }
        }
    }

    /// Passes an anchor, an alias or a tag.
    fn word(&mut self) -> Range<usize> {
        let start = self.at;
        let length = self.rest().find([' ', '\t', '\n', ',', ']', '}']);
        self.at += length.unwrap_or(self.rest().len());
        start..self.at
    }

    /// Passes the anchor and the tag of a node. It is empty unless the text then `is_inside`.
    fn begin(&mut self, is_inside: impl Fn(&Self) -> bool) -> Node {
        let (mut start, mut anchor) = (None, None);
        let form = loop {
            let before = self.at;
            self.skip();
            if self.rest().is_empty() || !is_inside(self) {
                self.at = before;
                break Form::Empty;
            }
            start.get_or_insert(self.at);
            match self.rest().chars().next() {
                Some('&') => anchor = Some(self.word()),
                Some('!') => _ = self.word(),
                Some('*') => break Form::Alias,
                Some('{' | '[') => break Form::Flow,
                _ => break Form::Scalar,
            }
        };
        Node {
            start: start.unwrap_or(self.at),
            body: self.at,
            end: self.at,
            anchor,
            form,
            entries: Vec::new(),
        }
    }

    fn block_node(&mut self, parent: Parent) -> Option<Node> {
        let mut node = self.begin(|scanner| scanner.is_below(parent));
        let may_be_block = begins_line(self.text, self.at) || !matches!(parent, Parent::Member(_));
        match node.form {
            Form::Scalar if may_be_block && (self.is_at("-") || self.colon().is_some()) => {
                node.form = Form::Block;
                node.entries = self.block_entries()?;
            }
            Form::Scalar if self.rest().starts_with(['"', '\'']) => self.at = self.quoted_end()?,
            Form::Scalar => self.block_scalar(parent),
            Form::Flow => node.entries = self.flow_entries()?,
            Form::Alias => _ = self.word(),
            Form::Empty | Form::Block => {}
        }
        node.end = self.at;
        Some(node)
    }

    fn is_below(&self, parent: Parent) -> bool {
        let own = column(self.text, self.at);
        match parent {
            Parent::Root => true,
            // The list of a member need not be indented.
            Parent::Member(outer) if self.is_at("-") => own >= outer,
            Parent::Member(outer) | Parent::Element(outer) => own > outer,
        }
    }

    fn block_entries(&mut self) -> Option<Vec<Entry>> {
        let (indent, is_list) = (column(self.text, self.at), self.is_at("-"));
        let mut entries = Vec::new();
        loop {
            let start = self.at;
            let (indicator, parent) = match is_list {
                true => (start, Parent::Element(indent)),
                false => (self.colon()?, Parent::Member(indent)),
            };
            self.at = indicator + 1;
            entries.push(Entry {
                start,
                key: (!is_list).then(|| key(&self.text[start..indicator])),
                head_end: self.at,
                value: self.block_node(parent)?,
            });
            let end = self.at;
            self.skip();
            let is_aligned = !self.rest().is_empty() && column(self.text, self.at) == indent;
            if !is_aligned || self.is_at("-") != is_list {
                self.at = end;
                return Some(entries);
            }
        }
    }

    /// The offset of the colon, if a key begins here.
    fn colon(&self) -> Option<usize> {
        let from = match self.rest().starts_with(['"', '\'']) {
            true => self.quoted_end()?,
            false => self.at,
        };
        let line = &self.text[from..next_line(self.text, from)];
        let line = &line[..comment_start(line).unwrap_or(line.len())];
        let mut colons = line.match_indices(':').map(|(at, _)| at);
        let colon = colons.find(|at| line[at + 1..].starts_with([' ', '\t', '\n']));
        colon.map(|at| from + at)
    }

    /// The end of the quoted scalar that begins here.
    fn quoted_end(&self) -> Option<usize> {
        let mut signs = self.rest().char_indices().peekable();
        let (_, quote) = signs.next()?;
        while let Some((at, sign)) = signs.next() {
            let is_doubled = signs.peek().is_some_and(|(_, next)| *next == sign);
            match (quote, sign) {
                ('"', '\\') => _ = signs.next(),
                ('\'', '\'') if is_doubled => _ = signs.next(),
                _ if sign == quote => return Some(self.at + at + 1),
                _ => {}
            }
        }
        None
    }

    /// Passes a plain, literal or folded scalar with the lines that continue it.
    fn block_scalar(&mut self, parent: Parent) {
        let has_comments = !self.rest().starts_with(['|', '>']);
        let least = match parent {
            Parent::Root => 0,
            Parent::Member(outer) | Parent::Element(outer) => outer + 1,
        };
        let mut start = self.at;
        for (index, line) in self.rest().split_inclusive('\n').enumerate() {
            let is_continued = index == 0 || indentation(self.text, start) >= least;
            let comment = comment_start(line).filter(|_| has_comments);
            let content = line[..comment.unwrap_or(line.len())].trim_end();
            match content {
                "" => {}
                _ if is_continued => self.at = start + content.len(),
                _ => return,
            }
            start += line.len();
        }
    }

    /// Passes a collection from its opening bracket to its closing one.
    fn flow_entries(&mut self) -> Option<Vec<Entry>> {
        let is_list = self.rest().starts_with('[');
        self.at += 1;
        let mut entries = Vec::new();
        loop {
            self.skip();
            match self.rest().chars().next()? {
                ',' => self.at += 1,
                ']' | '}' => break self.at += 1,
                _ => entries.push(self.flow_entry(is_list)?),
            }
        }
        Some(entries)
    }

    fn flow_entry(&mut self, is_list: bool) -> Option<Entry> {
        let start = self.at;
        let first = self.flow_node()?;
        self.skip();
        let has_colon = self.rest().starts_with(':');
        self.at = if has_colon { self.at + 1 } else { first.end };
        if self.at == start {
            return None;
        }
        if is_list && !has_colon {
            let (key, head_end, value) = (None, start, first);
            return Some(Entry {
                start,
                key,
                head_end,
                value,
            });
        }
        Some(Entry {
            start,
            key: Some(key(&self.text[first.body..first.end])),
            head_end: self.at,
            value: self.flow_node()?,
        })
    }

    fn flow_node(&mut self) -> Option<Node> {
        let mut node = self.begin(|scanner| !scanner.rest().starts_with([',', ']', '}']));
        match node.form {
            Form::Scalar if self.rest().starts_with(['"', '\'']) => self.at = self.quoted_end()?,
            Form::Scalar => self.flow_scalar(),
            Form::Flow => node.entries = self.flow_entries()?,
            Form::Alias => _ = self.word(),
            Form::Empty | Form::Block => {}
        }
        node.end = self.at;
        Some(node)
    }

    fn flow_scalar(&mut self) {
        let rest = self.rest();
        let is_end = |(at, sign): &(usize, char)| match sign {
            ',' | '[' | ']' | '{' | '}' => true,
            ':' => rest[at + 1..].starts_with([' ', '\t', '\n']),
            '#' => rest[..*at].ends_with([' ', '\t', '\n']),
            _ => false,
        };
        let length = rest
            .char_indices()
            .find(is_end)
            .map_or(rest.len(), |end| end.0);
        self.at += rest[..length].trim_end().len();
    }
}

fn key(written: &str) -> String {
    let written = written.trim();
    let quoted = written
        .starts_with(['"', '\''])
        .then(|| super::read(written).ok());
    let text = quoted.flatten().and_then(|tree| tree.scalar_text());
    text.unwrap_or_else(|| written.to_owned())
}
