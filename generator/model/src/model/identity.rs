//! How a create learns the new object's id, and what it does if the object exists already.

use serde::{Deserialize, Serialize};

/// Where the create's response has the new object's id.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Told {
    /// In this header: the id alone, or a URL that ends with it.
    Header(String),
    /// At this JSON Pointer in the whole response.
    Answer(String),
}

/// What a create does if the object exists already.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum OnConflict {
    /// The API's response decides.
    #[default]
    AsAnswered,
    /// The existing object is updated and managed.
    Adopt,
    /// It is left alone, with an error.
    Error,
}

impl OnConflict {
    /// Whether it is the default, which `model.yaml` omits.
    pub fn is_default(&self) -> bool {
        *self == OnConflict::AsAnswered
    }
}
