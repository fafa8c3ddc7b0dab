//! Builds the plans that an update sends in turn to clear its removed arguments. Each is the real plan with a
//! [`Choice`] in place of each removed one.
//!
//! ```text
//! when                            the removed arguments are sent as
//! at first                        their first choice
//! if the server has kept some     their second choice
//! if it has rejected the first    1. the second choice in place of each null
//!                                 2. their second choice
//!                                 3. "", for strings that the update may require: each alone, then all
//!                                 4. their empty or else their prior value
//! ```
//!
//! For a removed `note` in a PUT, the first choice omits it, and the second sends `""`.

use super::choices::{Choice, Removed};
use crate::convergence::Memory;
use crate::convergence::visit::{Then, Traversal, descend_if};
use crate::declaration::{Attribute, Body, Operation, Sent};
use crate::value::member;
use crate::wire::request::{Phase, carries};
use tfsdk::Value;

/// Each string that is emptied alone may cost a rejected request.
const MAX_SINGLE_STRINGS: usize = 3;

/// The removals of one update request.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Removal<'a> {
    pub attributes: &'static [Attribute],
    pub update: &'a Operation,
    pub memory: &'a Memory,
    pub prior: &'a Value,
}

impl Removal<'_> {
    /// `plan` with the first choice for each removed argument.
    pub(crate) fn first(self, plan: &Value) -> Value {
        self.fill(plan, |removed| removed.first_choice())
    }

    /// `plan` with the second choice for each removed argument that `stored` still has.
    pub(crate) fn second(self, plan: &Value, stored: &Value) -> Value {
        self.fill_beside(plan, stored, |removed| removed.second_choice())
    }

    /// The plans to try in turn after the server has rejected the first. A rejection does not name the value, but is
    /// usually about a null, so the next plan replaces only the nulls.
    pub(crate) fn after_rejection(self, plan: &Value) -> Vec<Value> {
        let mut has_removal = false;
        let first = self.fill(plan, |removed| {
            has_removal = true;
            removed.first_choice()
        });
        if !has_removal {
            return Vec::new();
        }
        let mut plans = vec![
            first,
            self.fill(plan, |removed| removed.choice_without_null()),
            // The rejected request has changed nothing, so the server still has the prior state.
            self.second(plan, self.prior),
        ];
        plans.dedup();
        let last_resort = self.fill(plan, |removed| removed.last_resort());
        for plan in self
            .with_empty_strings(plan)
            .into_iter()
            .chain([last_resort])
        {
            if !plans.contains(&plan) {
                plans.push(plan);
            }
        }
        // The first was there only so that no other repeats it.
        plans.split_off(1)
    }

    /// The plans that send `""` for removed strings whose value the server should choose. The update may require such a
    /// string, and so have rejected its omission. Each is first emptied alone, so that the server still chooses the
    /// others. The last plan empties all.
    fn with_empty_strings(self, plan: &Value) -> Vec<Value> {
        let mut required_keys = Vec::new();
        let all_emptied = self.fill(plan, |removed| {
            if removed.first_choice() == Choice::Implicit && removed.may_be_required_string() {
                required_keys.push(removed.place.key.clone());
                return Choice::Explicit(Value::string(""));
            }
            removed.last_resort()
        });
        let emptied_alone = required_keys.iter().take(MAX_SINGLE_STRINGS).map(|key| {
            self.fill(plan, |removed| {
                if removed.place.key == *key {
                    return Choice::Explicit(Value::string(""));
                }
                removed.first_choice()
            })
        });
        emptied_alone.chain([all_emptied]).collect()
    }

    /// Like [`Self::fill_beside`], while the server still has the prior state.
    fn fill(self, plan: &Value, choose: impl FnMut(&Removed<'_>) -> Choice) -> Value {
        self.fill_beside(plan, self.prior, choose)
    }

    /// `plan`, with the value that `choose` gives for each removed argument. `stored` is the object on the server.
    fn fill_beside(
        self,
        plan: &Value,
        stored: &Value,
        mut choose: impl FnMut(&Removed<'_>) -> Choice,
    ) -> Value {
        let mut plan = plan.clone();
        let traversal = Traversal::new(self.attributes, [self.prior, stored]);
        traversal.visit(&mut plan, |place, planned, [prior, stored]| {
            let attribute = place.attribute;
            let is_removed = planned.is_null() && !prior.is_null();
            if !is_removed {
                return descend_if(attribute.is_argument() && planned != prior);
            }
            let removed = Removed {
                attribute,
                place,
                prior,
                stored,
                is_top_level: is_top_level(self.attributes, self.prior, prior),
                update: self.update,
                memory: self.memory,
            };
            // An inline attribute, such as a variant, has no property of its own that could be cleared.
            if attribute.is_argument() && !attribute.inline && is_in_body(&removed) {
                *planned = choose(&removed).into_planned();
            }
            Then::Skip
        });
        plan
    }
}

/// Whether the update can send the argument. One that is declared as never sent may still be named by the update's list
/// of attributes, or by its body template (`Body::Fixed`).
fn is_in_body(removed: &Removed<'_>) -> bool {
    let may_be_in_template = !removed.is_top_level && matches!(removed.update.body, Body::Fixed(_));
    removed.attribute.sent != Sent::Never
        || carries(removed.update, removed.attribute, Phase::Update)
        || may_be_in_template
}

/// Whether `value`, a reference into `object`, is a property of the body itself. The members of a top-level variant are
/// too, since a variant has no property of its own.
fn is_top_level(attributes: &[Attribute], object: &Value, value: &Value) -> bool {
    attributes.iter().any(|attribute| {
        let child = member(object, attribute.name);
        let is_in_variant =
            || attribute.is_form() && is_top_level(attribute.kind.members(), child, value);
        std::ptr::eq(child, value) || is_in_variant()
    })
}
