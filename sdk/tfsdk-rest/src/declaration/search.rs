//! How a data source finds an object by another argument than its ID, such as a name.

use super::Operation;

/// A lookup that finds a data source's object in a list.
#[derive(Clone, Copy, Debug)]
pub struct Search {
    /// Lists the objects.
    pub list: Operation,
    /// The arguments to search by, of which some are set instead of the object's identifier. A map matches by its
    /// entries; in a query parameter without a style, they are a label selector: `a=b,c=d`.
    pub by: &'static [&'static str],
}

/// Finds the only element of `list` that matches the configured arguments from `by`.
pub const fn search(list: Operation, by: &'static [&'static str]) -> Search {
    Search { list, by }
}
