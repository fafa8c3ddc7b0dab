//! Parses `volatile`: whether updates change a computed attribute, and which do.

use super::replace::one_or_more;
use crate::mapping::read::Reader;
use crate::mapping::{AttributeMapping, keys};
use crate::source::{Position, Tree};

impl Reader<'_> {
    /// `true`, `false`, or `{with: [name, zone]}`
    pub(crate) fn volatile(
        &mut self,
        tree: &Tree,
        at: &Position,
        attribute: &mut AttributeMapping,
    ) {
        attribute.stable = Some(tree.as_bool() == Some(false));
        if tree.as_bool().is_some() {
            return;
        }
        if tree.members().is_empty() {
            return self.reject(at, tree, "`true`, `false` or `{with: ARGUMENTS}`");
        }
        for (keys::VolatileKey::With, value, place) in self.members(tree, at) {
            for (argument, place) in one_or_more(value, &place) {
                match argument.as_str() {
                    Some(address) => attribute.changes_with.push(address.to_owned()),
                    None => self.reject(&place, argument, "an argument, or a list of arguments"),
                }
            }
        }
        attribute.changes_with.sort();
        attribute.changes_with.dedup();
    }
}
