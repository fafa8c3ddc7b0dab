//! The steps of a lifecycle test.

use serde::{Deserialize, Serialize};
use std::fmt;

/// A step of the lifecycle.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Step {
    /// The configuration is applied.
    Create,
    /// After a refresh, the plan is empty.
    Plan,
    /// A changed configuration is applied in place, and the next plan is empty.
    Update,
    /// The object is imported into an empty state, and the plan is empty.
    Import,
    /// The update is undone on the server; the provider notices and repairs that.
    Drift,
    /// The object is removed on the server; the plan creates it again.
    Disappears,
    /// The object is destroyed, and a read no longer finds it.
    Destroy,
}

impl Step {
    /// In the order in which they run.
    pub const ALL: [Self; 7] = [
        Self::Create,
        Self::Plan,
        Self::Update,
        Self::Import,
        Self::Drift,
        Self::Disappears,
        Self::Destroy,
    ];
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.serialize(f)
    }
}
