//! Decides whether a write has sent (*carried*) a given value. The comparison learns only from those values: someone
//! else may have changed any other since the plan.

use super::Comparison;
use super::node::{Keys, Node, Role, Step};
use crate::convergence::memory::Fact;
use crate::convergence::plan::stale_members;
use crate::declaration::Kind;
use std::collections::BTreeSet;

#[derive(Clone, Debug)]
pub(crate) enum Carried {
    /// A create: nobody else can have changed the object yet.
    Everything,
    Update {
        /// The top-level attributes in its requests.
        names: BTreeSet<&'static str>,
        /// Whether the server may merge the body into the object.
        is_partial: bool,
        /// Whether the body lacks the unchanged members of objects too.
        has_only_changes: bool,
        /// The top-level attributes that someone else had changed before the update.
        contested: BTreeSet<&'static str>,
        /// Those that are known to have been as in the prior state.
        intact: BTreeSet<&'static str>,
    },
}

impl Carried {
    pub(crate) fn has(&self, attribute: &str) -> bool {
        match self {
            Self::Everything => true,
            Self::Update { names, .. } => names.contains(attribute),
        }
    }

    pub(super) fn is_partial(&self) -> bool {
        matches!(
            self,
            Self::Update {
                is_partial: true,
                ..
            }
        )
    }
}

impl Comparison<'_> {
    /// Whether the server has derived the unconfigured value in this update: nobody else had changed it before, and the
    /// server has also filled in the previous one. Of first values, only a secret counts, such as the hash of a password.
    pub(super) fn is_derived_in_update(&self, node: &Node<'_>, keys: &Keys) -> bool {
        let Carried::Update { intact, .. } = self.carried else {
            return false;
        };
        let is_hidden =
            node.config.is_null() && node.prior.is_null() && node.role != Role::ExtraElements;
        let filled = self.memory.filled(&keys.old, node.kind);
        let was_filled = filled.is_some_and(|value| !node.is_zero(&value))
            || self.memory.has(&keys.old, Fact::Digest);
        is_hidden && (was_filled || node.within.sensitive) && intact.contains(node.outermost().name)
    }

    /// Whether the write did not send `node`, a member of an object or an entry of a map. Always false for a create.
    pub(super) fn omits(&self, node: &Node<'_>) -> bool {
        let (
            Carried::Update {
                has_only_changes,
                contested,
                ..
            },
            Some((parent, step)),
        ) = (self.carried, node.parent)
        else {
            return false;
        };
        // Someone else has changed this attribute, so an unconfigured value in it may be theirs, unless this write
        // has added the element around it.
        let is_in_new_element =
            parent.within.list && parent.prior.is_null() && !parent.config.is_null();
        if node.config.is_null() && !is_in_new_element && contested.contains(node.outermost().name)
        {
            return true;
        }
        if parent.parent.is_none() {
            return !self.carried.has(node.attribute.name);
        }
        // A list is always sent whole.
        if parent.within.omitted || parent.within.list {
            return parent.within.omitted;
        }
        // A further key of a new map may be someone else's, unless the mapping says that the server adds some.
        let server_adds_keys = node.within.accepts_similar && !parent.config.is_null();
        let is_new_object =
            (matches!(parent.kind, Kind::Object(_)) || server_adds_keys) && parent.prior.is_null();
        let is_left_to_derive = || {
            let mut stale = stale_members(parent.attribute, parent.expected, parent.prior);
            matches!(step, Step::Attribute) && stale.any(|one| one.name == node.attribute.name)
        };
        let is_sent_back = || {
            let keys = node.keys.as_ref();
            keys.is_some_and(|keys| self.memory.filled(&keys.old, node.kind).is_some())
        };
        let is_left_to_server = node.expected.is_unknown() && node.prior.is_null();
        let is_sent = node.expected != node.prior
            || !has_only_changes && (!node.expected.is_null() || is_sent_back());
        !(is_new_object || is_sent && !is_left_to_server || is_left_to_derive())
    }
}
