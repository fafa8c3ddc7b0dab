//! JSON Pointers (RFC 6901), which address the nodes of a document.

use std::borrow::Cow;
use std::fmt;
use std::sync::Arc;
use tfsdk_conventions::pointer;

/// A JSON pointer in its text form; empty for the root.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Default)]
pub struct Pointer(Arc<str>);

impl Pointer {
    pub fn root() -> Self {
        Self::default()
    }

    pub fn parse(text: &str) -> Self {
        Self(text.into())
    }

    /// From unescaped segments.
    pub fn of(segments: &[impl AsRef<str>]) -> Self {
        segments
            .iter()
            .fold(Self::root(), |above, name| above.child(name.as_ref()))
    }

    /// From the fragment of a reference, `#/components/schemas/Pet`, without the `#`.
    pub fn from_fragment(fragment: &str) -> Self {
        Self(percent_decoded(fragment).into())
    }

    /// The member or element `segment` of this node.
    pub fn child(&self, segment: &str) -> Self {
        let mut text = String::with_capacity(self.0.len() + 1 + segment.len());
        text.push_str(&self.0);
        text.push('/');
        text.push_str(&Self::escape(segment));
        Self(text.into())
    }

    /// A key as a segment of a pointer: `a/b` → `a~1b`.
    pub fn escape(key: &str) -> Cow<'_, str> {
        pointer::escape(key)
    }

    /// The key that a segment names: `a~1b` → `a/b`.
    pub fn unescape(segment: &str) -> Cow<'_, str> {
        pointer::unescape(segment)
    }

    /// The segments from the root, unescaped.
    pub fn segments(&self) -> impl Iterator<Item = String> + '_ {
        self.parts().map(Cow::into_owned)
    }

    /// The same, borrowed where nothing is escaped.
    pub(super) fn parts(&self) -> impl Iterator<Item = Cow<'_, str>> {
        self.steps().map(|(_, segment)| segment)
    }

    /// The same, each with the text of the pointer that leads to it.
    pub(super) fn steps(&self) -> impl Iterator<Item = (&str, Cow<'_, str>)> {
        let mut end = 0;
        // By bytes: segments are too short for the searchers of `str` to pay.
        let segments = self.0.as_bytes().split(|byte| *byte == b'/');
        segments.filter_map(move |bytes| {
            let start = end;
            end = start + bytes.len() + 1;
            let above = &self.0[..start.checked_sub(1)?];
            Some((above, Self::unescape(&self.0[start..end - 1])))
        })
    }

    /// The rest of this pointer after `above`, if that is this node or an ancestor.
    pub(super) fn below(&self, above: &Self) -> Option<&str> {
        let rest = self.0.strip_prefix(above.as_str())?;
        (rest.is_empty() || rest.starts_with('/')).then_some(rest)
    }

    /// This pointer with the text of another after it.
    pub fn join(&self, rest: &str) -> Self {
        Self(format!("{}{rest}", self.0).into())
    }

    /// The node around this one; the root's is the root.
    pub fn parent(&self) -> Self {
        Self(
            self.0
                .rsplit_once('/')
                .map_or("", |(above, _)| above)
                .into(),
        )
    }

    /// The last segment; empty for the root.
    pub fn last(&self) -> String {
        self.parts().last().unwrap_or_default().into_owned()
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for Pointer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// `%7B` as `{`; a text that would not be UTF-8 then stays as it is.
pub fn percent_decoded(text: &str) -> String {
    let decoded = percent_encoding::percent_decode_str(text).decode_utf8();
    decoded.map_or_else(|_| text.to_owned(), Cow::into_owned)
}

#[cfg(test)]
mod tests {
    use super::Pointer;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn segments_come_back_as_they_went_in(segments: Vec<String>) {
            let pointer = segments.iter().fold(Pointer::root(), |p, s| p.child(s));
            prop_assert_eq!(pointer.segments().collect::<Vec<_>>(), segments);
        }

        #[test]
        fn segments_are_unescaped_as_rfc_6901_says(segment in "[~01aé]{0,8}") {
            prop_assert_eq!(Pointer::unescape(&segment), segment.replace("~1", "/").replace("~0", "~"));
        }

        #[test]
        fn no_fragment_makes_it_panic(fragment: String) {
            Pointer::from_fragment(&fragment);
        }
    }

    #[test]
    fn fragments_are_percent_decoded() {
        let pointer = Pointer::from_fragment("/paths/~1pets~1%7Bid%7D");
        assert_eq!(pointer.last(), "/pets/{id}");
    }
}
