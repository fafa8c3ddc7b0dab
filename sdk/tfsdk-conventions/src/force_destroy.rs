//! The argument with which users let a delete cascade to objects that Terraform does not manage.

/// Its name.
pub const NAME: &str = "force_destroy";

/// Its name in a resource whose `force_destroy` is a property of the API.
pub const OTHER_NAME: &str = "force_destroy_children";

/// Its description, for a delete that cascades to the resource types `children`.
pub fn description<'a>(children: impl IntoIterator<Item = &'a str>) -> String {
    let mut names: Vec<_> = children
        .into_iter()
        .map(|name| format!("`{name}`"))
        .collect();
    names.dedup();
    format!(
        "If `true`, a destroy or replacement also deletes the remaining {} objects that belong to this one. \
         Otherwise it fails while there are any. Apply this setting before the destroy. It is not sent to the API.",
        names.join(" and ")
    )
}
