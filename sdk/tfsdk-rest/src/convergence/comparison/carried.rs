//! Decides whether a write has sent (*carried*) a given value. The comparison learns only from those values: someone
//! else may have changed any other since the plan.
//!
//! ```text
//! request     PATCH {"name": "Tea "}
//! response    {"name": "Tea", "note": "new"}    name was sent, so "Tea" may be a rewrite; note may be anybody's
//! ```
//!
//! A [`Node`] is one value in the comparison. Its `expected` is the planned value, and its `within` has the flags that
//! it inherits from the values around it.

use super::Comparison;
use super::node::{Node, Role, Step};
use crate::convergence::stale::stale_members;
use crate::declaration::Kind;
use std::collections::BTreeSet;

/// What the requests of a write have sent.
#[derive(Clone, Debug)]
pub(crate) enum Carried {
    /// A create: nobody else can have changed the object yet.
    Everything,
    Update {
        /// The top-level attributes in its requests.
        names: BTreeSet<&'static str>,
        /// Whether the server may merge the body into the object.
        is_partial: bool,
        /// Whether the body has only the changed members of nested objects, as a merge patch does.
        has_only_changes: bool,
        /// The top-level attributes that someone else had changed before the update.
        contested: BTreeSet<&'static str>,
        /// The top-level attributes that a read before the update showed as in the prior state.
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
    /// Whether a read before the update showed the top-level attribute around `node` as in the prior state.
    pub(super) fn was_intact(&self, node: &Node<'_>) -> bool {
        let name = node.outermost().name;
        matches!(self.carried, Carried::Update { intact, .. } if intact.contains(name))
    }

    /// Whether someone else had changed that attribute before the update.
    pub(super) fn is_contested(&self, node: &Node<'_>) -> bool {
        let name = node.outermost().name;
        matches!(self.carried, Carried::Update { contested, .. } if contested.contains(name))
    }

    /// Whether this update has made the server fill in an unconfigured argument, such as a slug for a new name, or an
    /// `edited_by`. That needs proof that nobody else had changed the argument.
    pub(super) fn is_derived_in_update(&self, node: &Node<'_>) -> bool {
        // The node for the elements that the server has added to a list has no configuration, even if the list has.
        let is_unset_in_terraform =
            node.config.is_null() && node.prior.is_null() && node.role != Role::ExtraElements;
        is_unset_in_terraform && self.was_intact(node)
    }

    /// Whether the write did not send `node`, a member of an object or an entry of a map. Always false for a create.
    pub(super) fn omits(&self, node: &Node<'_>) -> bool {
        if matches!(self.carried, Carried::Everything) {
            return false;
        }
        let Some((parent, _)) = node.parent else {
            return false;
        };
        // Someone else has changed this attribute, so an unconfigured value in it may be theirs, unless this write
        // has added the element around it.
        let is_in_new_element =
            parent.within.list && parent.prior.is_null() && !parent.config.is_null();
        if self.is_contested(node) && node.config.is_null() && !is_in_new_element {
            return true;
        }
        let is_top_level = parent.parent.is_none();
        if is_top_level {
            return !self.carried.has(node.attribute.name);
        }
        if parent.within.omitted {
            return true;
        }
        // A list is always sent whole.
        let counts_as_sent = parent.within.list
            || is_in_new_object(parent, node)
            || self.is_in_body(node)
            || is_left_to_derive(node);
        !counts_as_sent
    }

    /// Whether the request has the value of `node`, given that it has the object or map around it.
    fn is_in_body(&self, node: &Node<'_>) -> bool {
        let is_left_to_server = node.expected.is_unknown() && node.prior.is_null();
        if is_left_to_server {
            return false;
        }
        if node.expected != node.prior {
            return true;
        }
        if let Carried::Update {
            has_only_changes: true,
            ..
        } = self.carried
        {
            return false;
        }
        // A value that the server has filled in is sent back.
        !node.expected.is_null() || self.filled_value(node).is_some()
    }
}

/// Whether this write has created `parent`, so that nobody else can have set `node` in it.
fn is_in_new_object(parent: &Node<'_>, node: &Node<'_>) -> bool {
    // A further key of a new map may be someone else's, unless the mapping says that the server adds some, by
    // accepting a similar value for the map.
    let server_adds_keys = node.within.accepts_similar && !parent.config.is_null();
    parent.prior.is_null() && (matches!(parent.kind, Kind::Object(_)) || server_adds_keys)
}

/// Whether the write omits the member on purpose, such as the `name` of a reference whose `id` changes.
fn is_left_to_derive(node: &Node<'_>) -> bool {
    let Some((parent, Step::Attribute)) = node.parent else {
        return false;
    };
    let mut stale = stale_members(parent.attribute, parent.expected, parent.prior);
    stale.any(|member| member.name == node.attribute.name)
}
