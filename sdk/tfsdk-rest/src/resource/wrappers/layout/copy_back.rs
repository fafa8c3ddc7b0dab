//! Walks a *result* together with a *reference*, an earlier version of the same object, and copies values back from the
//! reference where a rule says so. Both have the form that Terraform sees. `zeros` has the rules.
//!
//! Members are paired by name, entries of a map by key, elements of equally long lists by index, and those of sets by
//! similarity. Of the entries and elements, only objects are visited.

use super::blocks::Blocks;
use crate::value::{member, pair};
use tfsdk::Value;

/// Two different values at the same place.
#[derive(Clone, Copy)]
pub(super) struct Difference<'a> {
    pub reference: &'a Value,
    pub result: &'a Value,
    pub is_computed_block: bool,
}

pub(super) enum Action {
    /// Replaces the result by the reference.
    Copy,
    /// Replaces each null in the result, at any depth, by the value that the reference has there.
    FillNulls,
    /// Asks the rule about the members and elements.
    Descend,
}

impl Action {
    pub(super) fn copy_if(condition: bool) -> Self {
        if condition { Self::Copy } else { Self::Descend }
    }
}

type Rule = fn(Difference<'_>) -> Action;

pub(super) fn copy_back(blocks: &Blocks, reference: &Value, result: &mut Value, rule: Rule) {
    let root = Walk {
        rule,
        is_computed_block: false,
        blocks: Some(blocks),
    };
    root.visit(reference, result);
}

/// The walk at one value.
#[derive(Clone, Copy)]
struct Walk<'a> {
    rule: Rule,
    is_computed_block: bool,
    /// The blocks among the members of the value, or of its elements.
    blocks: Option<&'a Blocks>,
}

impl Walk<'_> {
    fn visit(self, reference: &Value, result: &mut Value) {
        if reference == result {
            return;
        }
        let difference = Difference {
            reference,
            result,
            is_computed_block: self.is_computed_block,
        };
        match (self.rule)(difference) {
            Action::Copy => result.clone_from(reference),
            Action::FillNulls => {
                let rule: Rule = |difference| Action::copy_if(difference.result.is_null());
                Self { rule, ..self }.visit(reference, result);
            }
            Action::Descend => self.descend(reference, result),
        }
    }

    fn descend(self, reference: &Value, result: &mut Value) {
        match (reference, &mut *result) {
            (Value::Object(_), Value::Object(members)) => {
                for (name, value) in members {
                    self.at_member(name).visit(member(reference, name), value);
                }
            }
            (Value::Map(references), Value::Map(results)) => {
                for (key, value) in results {
                    self.visit_element(references.get(key), value);
                }
            }
            (Value::List(references), Value::List(results))
                if references.len() == results.len() =>
            {
                for (reference, value) in references.iter().zip(results) {
                    self.visit_element(Some(reference), value);
                }
            }
            (Value::Set(references), Value::Set(results)) => {
                let partners = pair(results, references);
                for (value, partner) in results.iter_mut().zip(partners) {
                    self.visit_element(partner.map(|index| &references[index]), value);
                }
                // The elements may have changed, so the set is normalised again.
                *result = Value::set(std::mem::take(results));
            }
            _ => {}
        }
    }

    fn at_member(self, name: &str) -> Self {
        let node = self.blocks.and_then(|blocks| blocks.get(name));
        Self {
            rule: self.rule,
            is_computed_block: node.is_some_and(|node| node.is_computed),
            blocks: node.map(|node| &node.inside),
        }
    }

    fn visit_element(self, reference: Option<&Value>, result: &mut Value) {
        if let Some(reference @ Value::Object(_)) = reference {
            let at_element = Self {
                is_computed_block: false,
                ..self
            };
            at_element.visit(reference, result);
        }
    }
}
