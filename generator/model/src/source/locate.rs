//! The byte ranges of a text's nodes, for diagnostics. The YAML reader records them all. The JSON parser has no
//! positions, so `json` finds those that are wanted.

pub(super) mod json;
pub(super) mod origin;

use super::{Pointer, Text};
use std::ops::Range;

/// Which part of a member is meant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Place {
    Key,
    Value,
}

/// Where a node and its descendants are written.
#[derive(Clone, Debug, Default)]
pub(super) struct Spans {
    /// The key of a member, and its bytes.
    key: Option<(Text, Bytes)>,
    /// A scalar, or the start of a collection.
    value: Bytes,
    /// Elements in their order, or members sorted by key.
    children: Box<[Spans]>,
}

/// Half the size of a `Range<usize>`. A text may have millions of nodes, but is far shorter than 4 GB.
#[derive(Clone, Copy, Debug, Default)]
struct Bytes(u32, u32);

impl Bytes {
    fn new(range: Range<usize>) -> Self {
        Self(range.start as u32, range.end as u32)
    }

    fn range(self) -> Range<usize> {
        self.0 as usize..self.1 as usize
    }
}

/// A duplicate key, with the byte ranges of its first and its repeated occurrence.
#[derive(Debug)]
pub(super) struct Repetition<'a> {
    pub key: &'a str,
    pub first: Range<usize>,
    pub last: Range<usize>,
}

impl Spans {
    pub fn new(value: Range<usize>, mut children: Vec<Spans>) -> Self {
        children.sort_by(|a, b| a.name().cmp(&b.name()));
        Self {
            key: None,
            value: Bytes::new(value),
            children: children.into(),
        }
    }

    pub fn of_member(self, key: Text, bytes: Range<usize>) -> Self {
        Self {
            key: Some((key, Bytes::new(bytes))),
            ..self
        }
    }

    fn name(&self) -> Option<&str> {
        self.key.as_ref().map(|(name, _)| &**name)
    }

    fn key_bytes(&self) -> Option<Range<usize>> {
        self.key.as_ref().map(|(_, bytes)| bytes.range())
    }

    /// Of duplicate keys the last, as in the tree.
    fn child(&self, segment: &str) -> Option<&Spans> {
        if self.children.first()?.key.is_none() {
            return self.children.get(segment.parse::<usize>().ok()?);
        }
        let name = Some(segment);
        let end = self.children.partition_point(|child| child.name() <= name);
        self.children[..end]
            .last()
            .filter(|child| child.name() == name)
    }

    /// The first line of the node at `pointer`, or the key of its nearest existing ancestor.
    pub fn find(&self, text: &str, pointer: &Pointer, place: Place) -> Range<usize> {
        let (mut node, mut nearest_key) = (self, 0..0);
        for segment in pointer.parts() {
            match node.child(&segment) {
                Some(child) => node = child,
                None => return marked(text, nearest_key),
            }
            nearest_key = node.key_bytes().unwrap_or(nearest_key);
        }
        let key = node.key_bytes().filter(|_| place == Place::Key);
        marked(text, key.unwrap_or(node.value.range()))
    }

    /// All duplicate keys, in the text's order.
    pub fn repetitions(&self, text: &str) -> Vec<Repetition<'_>> {
        let (mut found, mut waiting) = (Vec::new(), vec![self]);
        while let Some(node) = waiting.pop() {
            waiting.extend(&node.children);
            for alike in node.children.chunk_by(|a, b| a.name() == b.name()) {
                let mut keys = alike.iter().filter_map(|member| member.key.as_ref());
                let Some((key, first)) = keys.next() else {
                    continue;
                };
                found.extend(keys.map(|(_, last)| Repetition {
                    key,
                    first: marked(text, first.range()),
                    last: marked(text, last.range()),
                }));
            }
        }
        found.sort_by_key(|repetition| repetition.last.start);
        found
    }
}

/// What a message underlines: at least one character, and no more than the first line.
fn marked(text: &str, bytes: Range<usize>) -> Range<usize> {
    let end = text.ceil_char_boundary(bytes.end.max(bytes.start + 1));
    let line = text[bytes.start..end].find('\n');
    bytes.start..line.map_or(end, |length| bytes.start + length)
}

#[cfg(test)]
mod tests {
    use crate::diagnostic::{Code, Diagnostic};
    use crate::source::{Place, Pointer, Position, Sources};
    use std::path::Path;

    fn sources(text: &str) -> Sources {
        let sources = Sources::default();
        sources.add(Path::new("f"), text.to_owned()).expect(text);
        sources
    }

    fn found<'t>(text: &'t str, pointer: &str, place: Place) -> &'t str {
        let pointer = Pointer::parse(pointer);
        &text[sources(text)
            .locate(&Position { file: 0, pointer }, place)
            .1]
    }

    #[test]
    fn keys_and_values_are_found_in_yaml() {
        let text = "é: 1\npaths:\n  /a~b:\n    get: {x: [one, two]}\né: 2\n";
        assert_eq!(found(text, "/paths/~1a~0b", Place::Key), "/a~b");
        assert_eq!(found(text, "/paths/~1a~0b/get/x/1", Place::Value), "two");
        assert_eq!(found(text, "/é", Place::Value), "2");
    }

    #[test]
    fn json_and_yaml_are_searched_alike() {
        let json = r#"{"é": [1, "a,]\"", {"x/y": null, "": {}}], "b\u0041": -1.5e3 , "c": {"d": [[], 2]}}"#;
        let yaml = format!("--- {json}");
        assert_eq!(found(json, "/c/d", Place::Key), "\"d\"");
        for pointer in "/é /é/1 /é/2/x~1y /é/2/ /bA /c/d/1 /c/d/0 /c/zz".split(' ') {
            for place in [Place::Key, Place::Value] {
                let [in_json, in_yaml] = [json, &yaml].map(|text| found(text, pointer, place));
                assert_eq!(in_json, in_yaml, "{pointer}");
            }
        }
    }

    #[test]
    fn a_missing_node_leads_to_its_nearest_parent() {
        assert_eq!(found("a:\n  b: 1\n", "/a/zz", Place::Key), "a");
    }

    #[test]
    fn duplicate_keys_are_compared_within_their_object_only() {
        for (text, expected) in [
            ("é: {x: 1}\nb: {x: 2, y: [x, x]}\n", &[][..]),
            (
                "a: 1\nb: {x: 1, y: {x: a}, x: 3}\na: [1]\n",
                &[("x", 9, 26), ("a", 0, 32)],
            ),
            (r#"{"k": [{"k": 1}], "k": "k"}"#, &[("k", 1, 18)]),
            ("{\"k\": \"\u{92}\", \"k\": 1}", &[("k", 1, 12)]),
        ] {
            let sources = sources(text);
            let message = |key: &str| Diagnostic::error(Code::Syntax, key);
            assert_eq!(sources.repeated(0, message).len(), expected.len());
            let file = sources.file(0);
            let spans = file.spans(&|_| true);
            let repetitions = spans.repetitions(text).into_iter();
            let found: Vec<_> = repetitions
                .map(|twice| (twice.key, twice.first.start, twice.last.start))
                .collect();
            assert_eq!(found, expected, "{text}");
        }
    }
}
