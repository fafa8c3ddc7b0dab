//! The mock's naming conventions of HTTP APIs. They are separate from the generator's, so that the two do not share
//! mistakes. Lists are space-separated, in order of preference.

pub const IDS: &str = "id uuid uid pk gid sid identifier";
pub const NAMES: &str = "key slug name username login code number tag label";
pub const FINAL: &str = "succeeded createsucceeded success successful completed complete done finished active ready running available online healthy provisioned deployed created enabled ok";
pub const TRANSITIONAL: &str =
    "creating provisioning pending inprogress initializing starting queued enqueued processing new";

/// Lower case without punctuation, so that `pageSize` equals `page_size`.
pub fn fold(name: &str) -> String {
    name.chars()
        .filter(char::is_ascii_alphanumeric)
        .map(|c| c.to_ascii_lowercase())
        .collect()
}

/// Whether `name`, in any spelling, is in `list`.
pub fn among(name: &str, list: &str) -> bool {
    let name = fold(name);
    list.split(' ').any(|word| word == name)
}

pub fn is_status(name: &str) -> bool {
    let name = fold(name);
    ["status", "state", "phase"]
        .iter()
        .any(|word| name.ends_with(word))
}

/// What the singular and the plural of a noun have in common.
pub fn stem(noun: &str) -> String {
    fold(noun).trim_end_matches(['s', 'e', 'i', 'y']).to_owned()
}

/// Which of `fields` holds the value of an item's path parameter.
pub fn field_for<'a>(parameter: &str, fields: &[&'a str]) -> Option<&'a str> {
    // `id` and `@id` fold alike.
    if let Some(field) = fields.iter().find(|field| **field == parameter) {
        return Some(field);
    }
    // Of `id_or_name`, the first.
    let parameter = fold(parameter.split("_or_").next()?.trim_end_matches("OrId"));
    let named = |word: &str| fields.iter().copied().find(|field| fold(field) == word);
    let suffixes = fields
        .iter()
        .copied()
        .filter(|field| fold(field).len() > 1 && parameter.ends_with(&fold(field)));
    named(&parameter)
        .or_else(|| suffixes.max_by_key(|field| field.len()))
        .or_else(|| named(&format!("{parameter}id")))
        .or_else(|| IDS.split(' ').find_map(named))
        .or_else(|| named(without_id(&parameter)))
        .or_else(|| NAMES.split(' ').find_map(named))
}

/// `cluster` for `clusterId`.
pub fn without_id(name: &str) -> &str {
    let stem = ["_id", "Id", "id"]
        .iter()
        .find_map(|id| name.strip_suffix(id));
    stem.unwrap_or(name)
}
