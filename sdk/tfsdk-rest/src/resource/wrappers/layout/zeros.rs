//! Undoes differences that only the conversion between presented and declared values has caused. Terraform rejects a result
//! that differs from its plan, even if only by `[]` for null. So values are copied back from a *reference*: the plan or
//! the state that Terraform has passed in.
//!
//! ```text
//! plan: tags = [], note = ""    result: tags = null, note = null    restored: tags = [], note = ""
//! ```
//!
//! A *zero* or *empty* value is null, `""`, 0, `false` or an empty collection. A *computed block* is one that the server may
//! fill in. Terraform sees it as one plain value, whose members the provider cannot plan singly (see `computed_blocks`).

use super::blocks::{Blocks, Node};
use crate::value::{is_zero, member, pair};
use tfsdk::Value;

/// What the reference is, which decides what is copied from it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reference {
    /// The prior state, in a read. Its zero values stay where the response has none.
    StateInRead,
    /// The framework's proposed plan. Its empty values stay, and its computed blocks unless they become unknown.
    Proposal,
    /// A plan, which the result must match: in the spelling of empty values, and in computed blocks.
    Plan,
    /// The prior state, in an update. Members that a planned computed block omits keep their prior values.
    StateInUpdate,
    /// The prior state, inside such a computed block: every null is filled in.
    InComputedBlock,
}

/// Copies values from `reference` to `result` as `kind` specifies. Both have the form that Terraform sees.
pub(super) fn restore(blocks: &Blocks, kind: Reference, reference: &Value, result: &mut Value) {
    Restorer { kind }.restore(None, Some(blocks), reference, result);
}

struct Restorer {
    kind: Reference,
}

impl Restorer {
    /// `node` describes the value itself if it is or contains a block, and `blocks` its members.
    fn restore(
        &self,
        node: Option<&Node>,
        blocks: Option<&Blocks>,
        reference: &Value,
        result: &mut Value,
    ) {
        if reference == result {
            return;
        }
        // An update copies nothing until it reaches a computed block.
        if self.kind == Reference::StateInUpdate && node.is_some_and(|node| node.is_computed) {
            let kind = Reference::InComputedBlock;
            return Self { kind }.restore(None, None, reference, result);
        }
        if self.copies_reference(node, reference, result) {
            return result.clone_from(reference);
        }
        match (reference, &mut *result) {
            (Value::Object(_), Value::Object(members)) => {
                for (name, value) in members {
                    let node = blocks.and_then(|blocks| blocks.get(name));
                    let inside = node.map(|node| &node.inside);
                    self.restore(node, inside, member(reference, name), value);
                }
            }
            (Value::Map(entries), Value::Map(results)) => {
                for (key, value) in results {
                    if let Some(reference @ Value::Object(_)) = entries.get(key) {
                        self.restore(None, blocks, reference, value);
                    }
                }
            }
            (Value::List(elements), Value::List(results)) if elements.len() == results.len() => {
                self.restore_elements(blocks, elements, results, (0..elements.len()).map(Some));
            }
            (Value::Set(elements), Value::Set(results)) => {
                let partners = pair(results, elements);
                self.restore_elements(blocks, elements, results, partners.into_iter());
                // The elements may have changed, so the set is normalised again.
                *result = Value::set(std::mem::take(results));
            }
            _ => {}
        }
    }

    /// Restores each object in `results` from its counterpart, whose index in `reference` is given by `partners`.
    fn restore_elements(
        &self,
        blocks: Option<&Blocks>,
        reference: &[Value],
        results: &mut [Value],
        partners: impl Iterator<Item = Option<usize>>,
    ) {
        for (result, partner) in results.iter_mut().zip(partners) {
            if let Some(reference @ Value::Object(_)) = partner.map(|at| &reference[at]) {
                self.restore(None, blocks, reference, result);
            }
        }
    }

    /// Whether `result` is replaced by `reference` as a whole.
    fn copies_reference(&self, node: Option<&Node>, reference: &Value, result: &Value) -> bool {
        let is_empty = |value: &Value| value.as_object().is_none() && is_zero(value);
        let both_empty = is_empty(reference) && is_empty(result);
        let is_computed_block = node.is_some_and(|node| node.is_computed);
        match self.kind {
            Reference::StateInUpdate => false,
            Reference::InComputedBlock => result.is_null(),
            Reference::StateInRead => result.is_null() && is_empty(reference),
            Reference::Proposal => {
                let are_known = !reference.is_unknown() && !result.is_unknown();
                both_empty || (is_computed_block && are_known)
            }
            Reference::Plan => both_empty || (is_computed_block && reference.is_wholly_known()),
        }
    }
}
