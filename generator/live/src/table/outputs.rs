//! What the updates of a lifecycle have done to the values that the server sets.

use gen_model::model::Operation;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};

/// What one update has done to one output.
#[derive(Clone, Debug)]
pub struct OutputUpdate {
    /// The top-level arguments that the update has changed.
    pub arguments: BTreeSet<String>,
    pub effect: Effect,
    /// The output before the update.
    pub value: Json,
    /// The parts of the object's import ID.
    pub id: Vec<Json>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    Kept,
    Changed,
    /// It has stayed, but that proves nothing: it was empty, or it shows another object, with which it may change.
    Inconclusive,
}

/// The members of a list's elements that the server renews.
pub struct RenewedMembers {
    /// The update with which that was seen. One with another body may send the list more often.
    pub update: Option<Operation>,
    pub renewals: BTreeMap<String, Renewal>,
}

/// When the server gives a new value to a member of an element that stays, such as its id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Renewal {
    /// In an update of the list, and not in one of another argument.
    WithList,
    InEveryUpdate,
}

/// What the creates of other types have done to the outputs of the type that they refer to.
#[derive(Default)]
pub struct WithChildren {
    /// The types after whose create their parent was read.
    pub child_types: BTreeSet<String>,
    /// The outputs that then had another value.
    pub changed: BTreeSet<String>,
}
