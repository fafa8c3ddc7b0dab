//! Builds a [`Tree`] and the [`Spans`] of its nodes in one pass over the events of a YAML parser.

use super::build::{Builder, MERGE_KEY};
use super::error::SyntaxError;
use super::{Parsed, scalar};
use crate::source::limits::{self, Limit};
use crate::source::locate::Spans;
use crate::source::{Text, Tree};
use foldhash::HashMap;
use granit_parser::{ErrorKind, Event, Parser, ScalarStyle, Span, StrInput};
use std::ops::Range;

/// The parser for `text`. Where YAML's implementations differ, it reads as libyaml and PyYAML do.
pub(super) fn events(text: &str) -> Parser<'_, StrInput<'_>> {
    let options = granit_parser::options! {
        bom_inside_document_as_content: true,
        block_scalar_eof_without_line_feed: true,
        block_scalar_indent_at_least_one: true,
    };
    Parser::new_from_str_with_options(text, options)
}

/// The offset of the innermost `[` or `{` that is open at `offset`.
pub(super) fn open_bracket(text: &str, offset: usize) -> Option<usize> {
    let error = events(&text[..offset]).find_map(Result::err)?;
    let is_open = matches!(error.kind(), ErrorKind::UnclosedFlowCollection { .. });
    error.marker().byte_offset().filter(|_| is_open)
}

pub(super) fn read(text: &str) -> Result<Parsed, SyntaxError> {
    let mut reader = Reader {
        text,
        events: events(text),
        builder: Builder::new(text.len()),
        anchors: HashMap::default(),
    };
    let (tree, spans) = reader.only_document()?;
    Ok(Parsed {
        tree,
        spans: Some(spans),
        repeated: reader.builder.into_repeated(),
        verbatim: None,
    })
}

type Located<'t> = (Event<'t>, Range<usize>);

struct Reader<'t> {
    text: &'t str,
    events: Parser<'t, StrInput<'t>>,
    builder: Builder<'t>,
    anchors: HashMap<usize, Anchored>,
}

/// A finished node that aliases may repeat.
struct Anchored {
    tree: Tree,
    /// A scalar as it is written, for an alias that is a key.
    key: Option<Text>,
}

impl<'t> Reader<'t> {
    fn next(&mut self) -> Result<Located<'t>, SyntaxError> {
        match self.events.next() {
            Some(Ok((event, span))) => Ok((event, bytes(&span))),
            Some(Err(error)) => Err(SyntaxError::yaml(self.text, &error)),
            None => Ok((Event::stream_end(), self.text.len()..self.text.len())),
        }
    }

    fn only_document(&mut self) -> Result<(Tree, Spans), SyntaxError> {
        let mut document = None;
        loop {
            let (event, range) = self.next()?;
            match event {
                Event::StreamEnd { .. } => return Ok(document.unwrap_or_default()),
                Event::DocumentStart { .. } if document.is_some() => {
                    return Err(SyntaxError::second_document(self.text, range.start));
                }
                _ if event.is_node() => document = Some(self.node((event, range), 0)?),
                _ => {}
            }
        }
    }

    /// The node that `event` begins, inside `depth` collections.
    fn node(&mut self, located: Located<'t>, depth: usize) -> Result<(Tree, Spans), SyntaxError> {
        let (event, range) = located;
        let start = range.start;
        let exceeded = |limit| SyntaxError::limit("YAML", limit, start);
        let (tree, children) = match &event {
            Event::Alias { anchor_id, .. } => {
                // An anchor is unfinished only for an alias inside its own node.
                let anchored = self.anchors.get(anchor_id).ok_or(Limit::Depth);
                let copy = anchored.and_then(|anchored| self.builder.copy(&anchored.tree, depth));
                return Ok((copy.map_err(exceeded)?, Spans::new(range, Vec::new())));
            }
            Event::SequenceStart { .. } | Event::MappingStart { .. } if depth >= limits::DEPTH => {
                return Err(exceeded(Limit::Depth));
            }
            Event::SequenceStart { .. } => self.sequence(depth + 1)?,
            Event::MappingStart { .. } => self.mapping(start, depth + 1)?,
            _ => (self.scalar(&event, start)?, Vec::new()),
        };
        self.builder.count(&tree).map_err(exceeded)?;
        self.anchor(&event, &tree).map_err(exceeded)?;
        Ok((tree, Spans::new(range, children)))
    }

    fn sequence(&mut self, depth: usize) -> Result<(Tree, Vec<Spans>), SyntaxError> {
        let (mut elements, mut children) = (Vec::new(), Vec::new());
        while let Some(located) = self.next_inside()? {
            let (element, spans) = self.node(located, depth)?;
            push_within_limit(&mut elements, element);
            push_within_limit(&mut children, spans);
        }
        elements.shrink_to_fit();
        Ok((Tree::Array(elements), children))
    }

    fn mapping(&mut self, start: usize, depth: usize) -> Result<(Tree, Vec<Spans>), SyntaxError> {
        let (mut members, mut children) = (Vec::new(), Vec::new());
        while let Some((event, key_range)) = self.next_inside()? {
            let key = self.key(&event, key_range.start)?;
            let located = self.next()?;
            let (value, spans) = self.node(located, depth)?;
            children.push(spans.of_member(key.clone(), key_range));
            members.push((key, value));
        }
        let mut members = self.builder.distinct(members);
        if members.iter().any(|(key, _)| &**key == MERGE_KEY) {
            members = super::build::merged(members).ok_or_else(|| SyntaxError::merge(start))?;
        }
        members.shrink_to_fit();
        Ok((Tree::Object(members), children))
    }

    /// The next event, unless it ends the collection.
    fn next_inside(&mut self) -> Result<Option<Located<'t>>, SyntaxError> {
        Ok(Some(self.next()?).filter(|(event, _)| event.is_node()))
    }

    /// A key is text as it is written: `1.10` and `0x1F` are names here, not numbers.
    fn key(&mut self, event: &Event<'t>, start: usize) -> Result<Text, SyntaxError> {
        if event.anchor_id().is_some() && event.scalar().is_some() {
            let tree = self.scalar(event, start)?;
            self.anchor(event, &tree)
                .map_err(|limit| SyntaxError::limit("YAML", limit, start))?;
        }
        let key = match event.alias_id() {
            Some(anchor) => (self.anchors.get(&anchor)).and_then(|anchored| anchored.key.clone()),
            None => written(event).map(|text| self.builder.text(text)),
        };
        key.ok_or_else(|| SyntaxError::collection_as_key(self.text, start))
    }

    fn scalar(&self, event: &Event<'t>, start: usize) -> Result<Tree, SyntaxError> {
        let is_plain = matches!(event.scalar(), Some((_, ScalarStyle::Plain { .. })));
        let text = written(event).unwrap_or_default();
        scalar::resolve(text, is_plain, event.tag(), &self.builder)
            .ok_or_else(|| SyntaxError::mistagged(start))
    }

    fn anchor(&mut self, event: &Event<'t>, tree: &Tree) -> Result<(), Limit> {
        if let Some(anchor) = event.anchor_id() {
            let tree = self.builder.copy(tree, 0)?;
            let key = written(event).map(|text| self.builder.text(text));
            self.anchors.insert(anchor, Anchored { tree, key });
        }
        Ok(())
    }
}

/// Grows like `push`, but not past the limit of values: doubling there would reserve hundreds of megabytes in vain.
fn push_within_limit<T>(nodes: &mut Vec<T>, node: T) {
    if nodes.len() == nodes.capacity() && nodes.len() > limits::VALUES / 2 {
        nodes.reserve_exact(limits::VALUES.saturating_sub(nodes.len()));
    }
    nodes.push(node);
}

/// The text of a scalar. The parser gives an omitted one as `~`.
fn written<'e>(event: &'e Event<'_>) -> Option<&'e str> {
    match event.scalar()? {
        (_, ScalarStyle::Plain { implicit: true, .. }) => Some(""),
        (text, _) => Some(text),
    }
}

fn bytes(span: &Span) -> Range<usize> {
    span.byte_range().unwrap_or_default()
}

#[cfg(test)]
mod tests;
