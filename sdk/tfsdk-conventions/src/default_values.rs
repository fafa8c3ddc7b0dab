//! The attributes by which a provider block adds entries to a collection of its resources, such as `labels`.
//!
//! Each function takes the collection's name, or its dotted address, as in `metadata.labels`.

fn last(address: &str) -> &str {
    address.rsplit_once('.').map_or(address, |(_, last)| last)
}

/// The provider's argument.
pub fn default_name(name: &str) -> String {
    format!("default_{}", last(name))
}

/// The description of the provider's argument.
pub fn default_description(name: &str) -> String {
    format!(
        "Entries that are added to the `{}` of each resource that has `{}`. The resource's own entries win.",
        last(name),
        all_name(name)
    )
}

/// The provider's argument for the entries that other systems set.
pub fn ignore_name(name: &str) -> String {
    format!("ignore_{}", last(name))
}

/// Its member with whole keys.
pub const IGNORED_KEYS: &str = "keys";
/// Its member with the starts of keys.
pub const IGNORED_PREFIXES: &str = "key_prefixes";

/// The environment variable for a `member` of that argument, such as `ACME_IGNORE_LABELS_KEYS`.
pub fn ignore_variable(provider: &str, name: &str, member: &str) -> String {
    crate::control::variable(provider, &format!("{}_{member}", ignore_name(name)))
}

/// The description of that argument.
pub fn ignore_description(provider: &str, name: &str) -> String {
    format!(
        "Entries of `{}` that other systems set, by their `{IGNORED_KEYS}` or `{IGNORED_PREFIXES}`, two sets of strings. \
         Each resource that has `{}` leaves them out of its state, and keeps them in updates. \
         May be set by the environment variables `{}` and `{}`, each a JSON list or one string a line.",
        last(name),
        all_name(name),
        ignore_variable(provider, name, IGNORED_KEYS),
        ignore_variable(provider, name, IGNORED_PREFIXES)
    )
}

/// The computed attribute with all entries, at the top level of the resource.
pub fn all_name(name: &str) -> String {
    format!("{}_all", last(name))
}

/// The description of that attribute.
pub fn all_description(name: &str) -> String {
    format!(
        "The entries of `{name}`, together with those of the provider's `{}`.",
        default_name(name)
    )
}

/// The key and the value, if objects with these `members` are the entries of a map.
pub fn key_and_value<'a>(members: &[&'a str]) -> Option<[&'a str; 2]> {
    let is_value = |name: &str| name == "value" || name.ends_with("_value");
    match *members {
        [key, value] | [value, key] if is_value(value) && !is_value(key) => Some([key, value]),
        _ => None,
    }
}
