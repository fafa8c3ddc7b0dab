//! The attributes by which a provider block adds entries to a map or a set of its resources, such as `labels`.

/// The provider's argument.
pub fn default_name(name: &str) -> String {
    format!("default_{name}")
}

/// The description of the provider's argument.
pub fn default_description(name: &str) -> String {
    format!(
        "Entries that are added to the `{name}` of each resource that has `{}`. The resource's own entries win.",
        all_name(name)
    )
}

/// The resource's computed attribute with all entries.
pub fn all_name(name: &str) -> String {
    format!("{name}_all")
}

/// The description of that attribute.
pub fn all_description(name: &str) -> String {
    format!(
        "The entries of `{name}`, together with those of the provider's `{}`.",
        default_name(name)
    )
}
