//! Names of the timestamps that a server adds to the objects that it stores.

use crate::{fold, is_listed};

const TIMES: &str = "createdat createdon datecreated updatedat updatedon modifiedat modifiedon \
    datemodified dateupdated lastmodified lastupdated";

/// Whether a property of this name, in any spelling, records when an object was created or changed.
pub fn is_of_server(name: &str) -> bool {
    is_listed(&fold(name), TIMES)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_times_of_writes_are_stamps() {
        assert!(is_of_server("last_modified") && is_of_server("updatedAt"));
        assert!(!is_of_server("expires_at") && !is_of_server("modified"));
    }
}
