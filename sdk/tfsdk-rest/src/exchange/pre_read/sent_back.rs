//! What the gate has put into the bodies of one RPC, for the attempt after a rejection and the checks after the writes.

use super::Omission;
use crate::wire::request::kept::Kept;
use std::collections::BTreeSet;

#[derive(Debug, Default)]
pub(crate) struct SentBack {
    /// The properties that a `from` hides, and that the last body has got back.
    pub restored: BTreeSet<String>,
    /// Those that no further body gets.
    pub refused: BTreeSet<String>,
    /// The unmanaged properties that an expression has kept out of a full body.
    pub dropped: Vec<Kept>,
    /// The properties that the last body has in the server's form, and not as their `to` gives them.
    pub unconverted: BTreeSet<String>,
    /// Those that every further body converts.
    pub must_convert: BTreeSet<String>,
    /// The names and values of the unconfigured secrets that the main body has as they were read.
    pub secrets: BTreeSet<(String, String)>,
    /// Those of all secrets in that body or that read. None of them is a new hash.
    pub known_secrets: BTreeSet<(String, String)>,
}

impl SentBack {
    /// Stops restoring the properties that the rejection names. Returns whether there were any. Converting a whole value
    /// loses more than leaving out one hidden property, so it comes second. It needs no evidence, because the mapping's `to`
    /// states it.
    pub(crate) fn refuse_mentioned(&mut self, omission: Omission<'_>) -> bool {
        let applies = |name: &str| !name.is_empty() && omission.rejection.mentions(name);
        let is_omitted = |name: &str| applies(name) && omission.allows_nested(name);
        add_matching(&mut self.refused, &self.restored, &is_omitted)
            || add_matching(&mut self.must_convert, &self.unconverted, &applies)
    }
}

/// Returns whether `set` has grown.
fn add_matching(
    set: &mut BTreeSet<String>,
    names: &BTreeSet<String>,
    applies: &dyn Fn(&str) -> bool,
) -> bool {
    let count = set.len();
    set.extend(names.iter().filter(|name| applies(name)).cloned());
    set.len() > count
}
