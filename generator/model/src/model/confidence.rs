//! How sure inference is of a resource. Each guess is a [`Doubt`], and the gravest sets the [`Confidence`].

use serde::{Deserialize, Serialize};

/// Ordered from least to most sure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Confidence {
    /// Generated only when the mapping lists it.
    Low,
    /// Generated, with a guess that deserves a review.
    Medium,
    High,
}

impl Confidence {
    /// The confidence of a resource with these `doubts`.
    pub fn despite(doubts: &[Doubt]) -> Self {
        let levels = doubts.iter().map(|doubt| doubt.confidence);
        levels.min().unwrap_or(Self::High)
    }

    /// As the mapping spells it.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Low => "low",
            Self::Medium => "medium",
            Self::High => "high",
        }
    }
}

/// A guess of inference that the mapping has not settled.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Doubt {
    /// A stable name: `update.tie`.
    pub rule: String,
    pub because: String,
    /// The highest confidence that a resource with this doubt can have.
    pub confidence: Confidence,
    /// Lines of the resource's mapping entry, each of which settles it: `on_destroy: forget`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub alternatives: Vec<String>,
}

impl Doubt {
    /// The explanations of `doubts`, on one line.
    pub fn summary(doubts: &[Self]) -> String {
        Vec::from_iter(doubts.iter().map(|doubt| doubt.because.as_str())).join("; ")
    }
}

/// A resource below the threshold of confidence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Candidate {
    /// The path of its objects.
    pub at: String,
    #[serde(default)]
    pub doubts: Vec<Doubt>,
    #[serde(default, skip_serializing_if = "Confirmation::is_path")]
    pub confirmed_by: Confirmation,
}

impl Candidate {
    /// The explanation of its gravest doubt.
    pub fn cause(&self) -> &str {
        let gravest = self.doubts.iter().min_by_key(|doubt| doubt.confidence);
        gravest.map_or("", |doubt| doubt.because.as_str())
    }
}

/// What the mapping needs in order to make a candidate a resource.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Confirmation {
    /// Only its path, under `at`.
    #[default]
    Path,
    /// This entry, in YAML. `gen` has tried it.
    Entry(String),
    /// No entry is known to work.
    Unknown,
}

impl Confirmation {
    fn is_path(&self) -> bool {
        *self == Self::Path
    }
}
