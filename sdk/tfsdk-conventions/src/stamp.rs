//! Names of the timestamps and versions that a server adds to the objects that it stores.

use crate::{fold, is_listed};

const TIMES: &str = "createdat createdon datecreated updatedat updatedon modifiedat modifiedon \
    datemodified dateupdated lastmodified lastupdated";

/// Whether a property of this name, in any spelling, records when an object was created or changed.
pub fn is_of_server(name: &str) -> bool {
    is_listed(&fold(name), TIMES)
}

/// Whether the server sets an attribute of this name once, in the create. Schemas depend on this list.
#[doc(hidden)]
pub fn is_set_once(name: &str) -> bool {
    const NAMES: &str = "created created_at created_on created_by creation_time creation_date date_created \
        opened url self_link arn metadata";
    is_listed(name, NAMES)
}

/// Whether the server sets an attribute of this name in every change. Schemas depend on these lists.
#[doc(hidden)]
pub fn is_set_by_changes(name: &str, is_date_time: bool) -> bool {
    const CERTAIN: &str = "updated_at updated_on modified_at modified_on last_modified_at last_modified_on \
        last_updated_at last_updated_on date_modified date_updated etag e_tag";
    const IF_DATE_TIME: &str = "updated modified changed changed_at last_modified last_updated last_changed \
        update_time updated_time modified_time modification_date modification_time";
    is_listed(name, CERTAIN) || is_date_time && is_listed(name, IF_DATE_TIME)
}

/// Whether a property, in any spelling, carries the version that an update applies to. Schemas depend on this list.
#[doc(hidden)]
pub fn is_version(name: &str) -> bool {
    const NAMES: &str =
        "concurrencytoken etag fingerprint lockversion resourceversion revision rowversion version";
    is_listed(&fold(name), NAMES)
}

/// Whether a property, in any spelling, changes with every write, so that the live test cannot restore it.
#[doc(hidden)]
pub fn changes_with_writes(name: &str) -> bool {
    let name = fold(name);
    let rest = ["updated", "modified", "changed"]
        .iter()
        .find_map(|word| name.trim_start_matches("last").strip_prefix(word));
    rest.is_some_and(|rest| rest.is_empty() || is_listed(rest, "at on by time date"))
        || is_listed(
            &name,
            "etag version resourceversion revision generation updatetime managedfields",
        )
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
