//! How a data source finds one object by a name or another argument instead of its id.

use super::Operation;
use serde::{Deserialize, Serialize};

/// The object is looked for in a list.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Search {
    pub list: Operation,
    /// The arguments to search by, of which the user sets one or several.
    pub by: Vec<String>,
}
