//! Parses `unwrap` in the mapping: the property, such as `data`, that wraps the object in several responses.

use crate::mapping::read::Reader;
use crate::source::{Position, Tree};

/// Where responses have the object.
#[derive(Clone, Debug)]
pub struct EnvelopeMapping {
    pub position: Position,
    /// A property or a JSON pointer.
    pub unwrap: String,
    /// Whether the document describes the responses without it.
    pub undocumented: bool,
}

impl Reader<'_> {
    /// `unwrap` and `undocumented` of the object `tree`; none for `auto`.
    pub(crate) fn envelope(&mut self, tree: &Tree, at: &Position) -> Option<EnvelopeMapping> {
        self.needs(&["undocumented"], "unwrap", tree, at);
        let position = at.child("unwrap");
        let unwrap = self.text(tree.get("unwrap")?, &position)?;
        let flag = tree.get("undocumented");
        let undocumented = flag.is_some_and(|flag| self.flag(flag, &at.child("undocumented")));
        if unwrap == "auto" && undocumented {
            let because = "`auto` finds only the envelopes that the document describes";
            self.contradiction(("unwrap", "undocumented"), because, at);
        }
        (unwrap != "auto").then_some(EnvelopeMapping {
            position,
            unwrap,
            undocumented,
        })
    }
}
