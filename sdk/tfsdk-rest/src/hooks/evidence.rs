//! What the reads before a write have shown, as the expressions of one request use it. No IO.

use super::expression::{Expression, Variables};
use super::{Json, Original, Read};
use crate::value::embedded;
use crate::wire::request::{MaskFilter, View};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

/// A value that a conversion would lose or change.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Loss {
    pub address: String,
    pub cause: Cause,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Cause {
    /// `from` hides a part that cannot be put back.
    HiddenPart,
    /// There is no `from`, and nothing has shown whether reads have the form of requests.
    UnknownForm,
}

#[derive(Debug, Default)]
pub(crate) struct Evidence {
    /// The newest comes first.
    pub reads: Vec<Read>,
    /// The object before the expressions of the resource and of its read.
    pub original: Option<Original>,
    pub masks: MaskFilter,
    /// Whether the body adds or removes some elements of a collection, and so must not get any others.
    pub is_incremental: bool,
    /// `None` if the request is not about to be sent.
    pub view: Option<View>,
    /// Whether the body is the whole object.
    pub is_full: bool,
    /// The attributes with only a `to` that reads have as it gives them.
    pub read_as_sent: BTreeSet<String>,
    /// What the server has chosen for omitted values, by their pointers.
    pub defaults: BTreeMap<String, Json>,
    pub losses: RefCell<BTreeSet<Loss>>,
    /// The hidden properties that the server has refused to take back.
    pub refused: BTreeSet<String>,
    /// The hidden properties that the body has got back.
    pub restored: RefCell<BTreeSet<String>>,
    /// The properties that the server takes only as their `to` gives them, such as a date that it returns as a timestamp.
    pub must_convert: BTreeSet<String>,
    /// The properties that the body has in the server's form instead.
    pub unconverted: RefCell<BTreeSet<String>>,
}

impl Evidence {
    pub(super) fn lose(&self, address: &str, cause: Cause) {
        let address = address.to_owned();
        self.losses.borrow_mut().insert(Loss { address, cause });
    }

    /// Whether the body may get the hidden properties `names` back. If so, it counts as having them.
    pub(super) fn admits(&self, names: BTreeSet<String>) -> bool {
        let is_admitted = self.refused.is_disjoint(&names);
        if is_admitted {
            self.restored.borrow_mut().extend(names);
        }
        is_admitted
    }

    /// Whether the body may have `property` in the server's form. If so, it counts as having that.
    pub(super) fn admits_unconverted(&self, property: &str) -> bool {
        if self.must_convert.contains(property) {
            return false;
        }
        self.unconverted.borrow_mut().insert(property.to_owned());
        true
    }

    /// Has the strings dropped that `expression` makes of masks, which are those that change with the masks. Returns
    /// whether there are any.
    pub(super) fn trace_masks(
        &self,
        expression: Expression,
        input: &Json,
        variables: Variables<'_>,
    ) -> bool {
        if self.masks.is_empty() {
            return false;
        }
        let other_input = self.masks.altered(input);
        let other_current = variables.current.map(|json| self.masks.altered(json));
        if other_input == *input && other_current.as_ref() == variables.current {
            return false;
        }
        let other_variables = Variables {
            current: other_current.as_ref(),
            ..variables
        };
        let results = (
            expression.apply(input, variables),
            expression.apply(&other_input, other_variables),
        );
        let (Ok(result), Ok(other_result)) = results else {
            return false;
        };
        let mut made = &embedded::strings(&result) - &embedded::strings(&other_result);
        for given in variables.current.into_iter().chain([input]) {
            made = &made - &embedded::strings(given);
        }
        made.retain(|text| !expression.source.contains(&format!("\"{text}\"")));
        let has_converted = !made.is_empty();
        self.masks.add_converted(made);
        has_converted
    }
}
