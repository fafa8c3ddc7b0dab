//! Defines the result of a rule: one observation that the model does not explain, with the fixes that might.
//!
//! If a read returns `{"data": {…}}`, the alternatives are `unwrap: data`, and the same with `undocumented: true`.

use super::Fix;
use crate::draft::ACTIONS;
use serde_json::Value as Json;

pub struct Need {
    /// The simplest first. Only one is kept.
    pub alternatives: Vec<Fix>,
}

impl From<Fix> for Need {
    fn from(fix: Fix) -> Self {
        Self::one_of(vec![fix])
    }
}

impl Need {
    pub fn one_of(alternatives: Vec<Fix>) -> Self {
        Self { alternatives }
    }

    /// Whether one of `needs` is about the same mapping key.
    pub fn is_among(&self, needs: &[Self]) -> bool {
        needs
            .iter()
            .any(|other| other.identity() == self.identity())
    }

    /// The keys of the first entry. All overlay actions have the same keys, so their value counts too.
    fn identity(&self) -> Option<(&[String], Option<&Json>)> {
        let (keys, value) = self.alternatives.first()?.entries.first()?;
        Some((keys, (*keys == ACTIONS).then_some(value)))
    }
}
