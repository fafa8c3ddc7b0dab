//! Describes where the API's response to a write differs from the plan. A `Difference` has the values, from
//! which `observations` works out a mapping line.
//! A [`Finding`] has none and is saved in the private state, for tools that suggest mapping entries.
//!
//! ```text
//! planned    returned             mismatch
//! null       "red"                Kept
//! "red"      null                 Missing
//! "red"      "blue"               Changed
//! "main"     "refs/heads/main"    Similar
//! ```

use crate::failure::{Observation, Trait};
use crate::value::Resemblance;
use tfsdk::{AttributePath, Step, Value};

/// How a response differs from the plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Mismatch {
    /// The API has a value where none was planned.
    Kept,
    /// The API has no value, or the zero value, where another was planned.
    Missing,
    /// The API has another value.
    Changed,
    /// The API has a value that resembles the planned one but may mean something else, or a list with further elements.
    Similar,
}

/// Whether a provider reports [`Mismatch::Similar`] if the API stores `stored` for the string `sent`.
pub fn is_similar(sent: &str, stored: &str) -> bool {
    Resemblance::of(sent, stored) == Resemblance::Similar
}

/// What a difference means for the apply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Significance {
    /// The server has not done what the plan asked for.
    Contradiction,
    /// It has the configured elements, and further ones that the plan has not removed.
    Addition,
    /// An import has read a similar spelling of a create-only value, which no update can send.
    Unsendable,
    /// Nothing is wrong: a computed value has moved, someone else has changed a value, or the server has sorted a list.
    Harmless,
}

/// One value that the response to a write does not have as planned.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Difference {
    pub path: AttributePath,
    pub mismatch: Mismatch,
    pub significance: Significance,
    /// The planned and the returned value, unless they are secret.
    pub values: Option<(Value, Value)>,
}

impl Difference {
    pub(crate) fn is_in(&self, attribute: &str) -> bool {
        matches!(self.path.steps(), [Step::Attribute(name), ..] if name == attribute)
    }
}

/// A mismatch that remained after the last create or update of an object. It contains no values.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Finding {
    /// The attribute as the mapping names it, such as `access.viewers`.
    pub attribute: String,
    /// How it differs.
    pub mismatch: Mismatch,
    /// A suggested mapping entry for the attribute, such as `{volatile: true}`. It is `{}` if there is no suggestion,
    /// or if the suggestion would have to contain the attribute's value.
    pub mapping: String,
}

impl Finding {
    pub(crate) fn new(
        attribute: String,
        mismatch: Mismatch,
        observation: Option<&Observation>,
    ) -> Self {
        let mapping = match observation {
            // The suggestion for a respelled enum member quotes the value, which a finding must not contain.
            Some(Observation::Attribute(_, Trait::RespelledMember(_))) => "{}".to_owned(),
            Some(Observation::Attribute(_, observed)) => {
                let (_, entry) = observed.row();
                entry.to_string()
            }
            _ => "{}".to_owned(),
        };
        Self {
            attribute,
            mismatch,
            mapping,
        }
    }
}
