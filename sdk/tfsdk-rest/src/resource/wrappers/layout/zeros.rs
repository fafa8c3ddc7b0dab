//! Undoes differences that only the conversion to and from blocks has caused. Terraform may have `""` or `[]` where the
//! resource's code has null, or the reverse, and rejects a result that differs from its plan.

use super::blocks::{Blocks, Node};
use crate::value::{is_zero, member, pair};
use tfsdk::Value;

/// The kind of value that a result is compared with, which decides what is copied from it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Known {
    /// The prior state, in a read. Its zero values stay where the response has none.
    State,
    /// The framework's proposed plan. Its empty values stay, and its computed blocks unless they become unknown.
    Proposal,
    /// A plan, which the result must match: in the spelling of empty values, and in computed blocks.
    Plan,
    /// The prior state, in an update. Members that a planned computed block omits keep their prior values.
    Prior,
    /// The same, inside such a block.
    PriorMembers,
}

/// Copies values from `known` to `result` as `role` specifies. Both have the form that Terraform sees.
pub(super) fn restore(blocks: &Blocks, role: Known, known: &Value, result: &mut Value) {
    Restorer { role }.value(None, Some(blocks), known, result);
}

struct Restorer {
    role: Known,
}

impl Restorer {
    fn value(
        &self,
        node: Option<&Node>,
        blocks: Option<&Blocks>,
        known: &Value,
        result: &mut Value,
    ) {
        if known == result {
            return;
        }
        if self.role == Known::Prior && node.is_some_and(|node| node.is_computed) {
            let role = Known::PriorMembers;
            return Self { role }.value(None, None, known, result);
        }
        if self.takes_whole(node, known, result) {
            return result.clone_from(known);
        }
        match (known, &mut *result) {
            (Value::Object(_), Value::Object(members)) => {
                for (name, value) in members {
                    let node = blocks.and_then(|blocks| blocks.get(name));
                    let inside = node.map(|node| &node.inside);
                    self.value(node, inside, member(known, name), value);
                }
            }
            (Value::Map(entries), Value::Map(results)) => {
                for (key, value) in results {
                    if let Some(known @ Value::Object(_)) = entries.get(key) {
                        self.value(None, blocks, known, value);
                    }
                }
            }
            (Value::List(elements), Value::List(results)) if elements.len() == results.len() => {
                self.objects(blocks, elements, results, (0..elements.len()).map(Some));
            }
            (Value::Set(elements), Value::Set(results)) => {
                let partners = pair(results, elements);
                self.objects(blocks, elements, results, partners.into_iter());
                *result = Value::set(std::mem::take(results));
            }
            _ => {}
        }
    }

    fn objects(
        &self,
        blocks: Option<&Blocks>,
        known: &[Value],
        results: &mut [Value],
        partners: impl Iterator<Item = Option<usize>>,
    ) {
        for (result, partner) in results.iter_mut().zip(partners) {
            if let Some(known @ Value::Object(_)) = partner.map(|at| &known[at]) {
                self.value(None, blocks, known, result);
            }
        }
    }

    fn takes_whole(&self, node: Option<&Node>, known: &Value, result: &Value) -> bool {
        let is_empty = |value: &Value| value.as_object().is_none() && is_zero(value);
        let both_empty = is_empty(known) && is_empty(result);
        let is_plain = node.is_some_and(|node| node.is_computed);
        match self.role {
            Known::Prior => false,
            Known::PriorMembers => result.is_null(),
            Known::State => result.is_null() && is_empty(known),
            Known::Proposal => {
                both_empty || is_plain && !known.is_unknown() && !result.is_unknown()
            }
            Known::Plan => both_empty || is_plain && known.is_wholly_known(),
        }
    }
}
