//! Compares an expected object (plan or state) with the stored one, attribute by attribute, and handles the attributes
//! whose value in the state does not simply come from the response.
//!
//! ```text
//! attribute                                         stored    new state
//! write-only                                        any       null
//! never returned, and "a" in the state              none      "a"
//! optional, and null in the state                   ""        null
//! unset, and derived from a sibling that is set     any       null
//! ```

use super::node::Node;
use super::walk::{has_only_unknown_variants, resolve_unknowns};
use super::{Against, Comparison};
use crate::declaration::{Attribute, Kind, Presence};
use crate::value::canonical_form::Respelling;
use crate::value::withheld::is_withheld;
use crate::value::{View, changed, chosen, collection, configured, is_empty_for, is_zero, member};
use std::collections::BTreeMap;
use tfsdk::Value;

impl Comparison<'_> {
    /// Compares an object, and returns it for the state.
    pub(super) fn object(&mut self, attributes: &'static [Attribute], node: &Node<'_>) -> Value {
        // A response may fit several variants of a `oneOf`, of which the state can have only one.
        let stored = chosen(attributes, node.expected, node.stored);
        // Values with the same canonical form are no difference, and so no rewrite to remember.
        let stored = Respelling::new(View::Returned).object(attributes, node.expected, stored);
        let has_conflicts = attributes.iter().any(Attribute::has_exclusions);
        let has_unreturned_variant = expects_unreturned_variant(attributes, node.expected);
        let in_schema = attributes.iter().filter(|attribute| attribute.is_shown());
        Value::object(in_schema.map(|attribute| {
            let config_if_write = self.is_learning.then(|| configured(attribute, node.config));
            let mut child = node.member(attribute, &stored);
            if is_withheld(attribute, node.expected) {
                return (attribute.name, self.withheld(child));
            }
            // A secret that leaves its twin has no history in the memory.
            if is_withheld(attribute, node.prior) {
                child.prior = &Value::Null;
            }
            if let Some(config) = config_if_write.as_deref() {
                // A write learns from each attribute.
                child.config = config;
                child.within.omitted = self.omits(&child);
                self.learn_member(attributes, node, &mut child);
            } else {
                // `keys` locate a value in the memory, which records how the server has rewritten earlier writes. A
                // read only looks such facts up, so it drops the keys of a value that has none.
                child.keys.take_if(|keys| !self.memory.covers(&keys.old));
            }

            // A list of lists of objects is a plain type in the schema. Terraform lets no member of that be computed, even
            // if it is declared so, and an unset one must stay null.
            let is_computed_in_plain_type = node.within.plain_type && attribute.may_be_computed();
            // A variant that responses cannot show may come back as another one, which is no drift.
            let is_variant = attribute.is_form();
            let is_misread_variant = has_unreturned_variant && is_variant;
            if child.expected.is_null() && (is_computed_in_plain_type || is_misread_variant) {
                return (attribute.name, Value::Null);
            }
            if has_conflicts && self.is_derived_from_sibling(attributes, node, &child) {
                self.learn_normalisation(&child, &Value::Null);
                return (attribute.name, Value::Null);
            }
            (attribute.name, self.attribute(node, &child))
        }))
    }

    /// Whether the server has derived the unset `child` from a sibling that is set and conflicts with it, as it may return
    /// a `size_mb` for a configured `size_gb`.
    fn is_derived_from_sibling(
        &self,
        siblings: &'static [Attribute],
        object: &Node<'_>,
        child: &Node<'_>,
    ) -> bool {
        if !child.expected.is_null() || is_zero(child.stored) {
            return false;
        }
        let conflicting = (siblings.iter()).filter(|sibling| sibling.excludes(child.attribute));
        let mut sources = conflicting
            .map(|sibling| object.member(sibling, object.stored))
            .filter(|sibling| !sibling.expected.is_null() && !is_zero(sibling.stored));
        sources.any(|source| {
            // An earlier write has shown that the server fills it in.
            if self.filled_value(child).is_some() {
                return true;
            }
            // Otherwise only a write can show it. A value that stays as it was is a failed removal, unless the
            // configuration has only switched from `size_mb` to the `size_gb` that the server had derived from it.
            let has_changed = child.prior != child.stored;
            let was_source_derived = || self.filled_value(&source).is_some();
            self.is_learning && (has_changed || was_source_derived())
        })
    }

    /// Only the write that changes the value of a write-only twin compares it, and the memory gets nothing of that.
    fn withheld(&mut self, mut node: Node<'_>) -> Value {
        let attribute = node.attribute;
        let is_left_to_server = node.expected.is_null() && attribute.may_be_computed();
        let is_written = self.is_learning && changed(attribute, node.expected, node.prior);
        if !is_written || !attribute.returned || is_left_to_server {
            return node.expected.clone();
        }
        node.within.omitted = self.omits(&node);
        // No state has the prior value. Whatever the server has beyond the plan counts as left over from that, and a
        // new scalar is judged like a first one.
        if node.prior.is_unknown() {
            let has_entries = matches!(node.kind, Kind::Map(_) | Kind::Json | Kind::Dynamic);
            node.prior = if node.expected.is_null() || has_entries {
                node.stored
            } else {
                &Value::Null
            };
        }
        let value = self.value(&node);
        if let Some(keys) = &node.keys {
            self.result.learned.forget_with_parts(&keys.new);
        }
        value
    }

    /// Compares one attribute of `object`, allowing for those that reads do not return.
    fn attribute(&mut self, object: &Node<'_>, node: &Node<'_>) -> Value {
        let attribute = node.attribute;
        if attribute.write_only {
            return Value::Null;
        }
        // The object is unknown here if the state lacks it too, as it lacks an element that someone has added.
        let has_no_value = object.expected.is_unknown() || node.expected.is_null();
        if self.against == Against::State && has_no_value {
            if !attribute.returned {
                return Value::Null;
            }
            return newly_read(attribute, self.value(&node.expecting_anything()));
        }
        if attribute.returned {
            return self.value(node);
        }
        // The expected value stays. If it is unknown, the response to the create may have shown it once.
        resolve_unknowns(node.kind, node.expected, node.stored)
    }
}

/// Whether `expected` sets a variant of a `oneOf` that responses never show.
fn expects_unreturned_variant(attributes: &[Attribute], expected: &Value) -> bool {
    attributes.iter().any(|attribute| {
        let is_set = || {
            !matches!(
                member(expected, attribute.name),
                Value::Null | Value::Unknown(_)
            )
        };
        attribute.is_form() && !attribute.returned && is_set()
    })
}

/// What a read stores for an attribute without a value in the state, as after an import.
fn newly_read(attribute: &Attribute, stored: Value) -> Value {
    match (attribute.presence, &attribute.kind) {
        // A required collection must have been configured as empty.
        (Presence::Required, Kind::Map(_)) if stored.is_null() => Value::Map(BTreeMap::new()),
        (Presence::Required, kind) if stored.is_null() && kind.element().is_some() => {
            collection(kind, Vec::new())
        }
        (Presence::Optional, _) if counts_as_omitted(attribute, &stored) => Value::Null,
        _ => stored,
    }
}

/// An empty optional value counts as omitted, unless it has a default or is the chosen variant.
fn counts_as_omitted(attribute: &Attribute, stored: &Value) -> bool {
    // An inline attribute has no property of its own. It is a variant, or the map of additional properties. A map is a
    // variant only if it is its parent's `whole` value, as in a `oneOf` of a string and a map.
    let is_additional_properties = matches!(attribute.kind, Kind::Map(_)) && !attribute.whole;
    let is_variant = attribute.inline && !is_additional_properties;
    if is_variant || attribute.provider_default().is_some() {
        return false;
    }
    // Variants that the document does not declare are read as null, so a list of only those counts as empty.
    is_empty_for(attribute, stored) || has_only_unknown_variants(&attribute.kind, stored)
}
