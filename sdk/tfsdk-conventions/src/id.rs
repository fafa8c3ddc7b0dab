//! Names of properties and path parameters that identify an object. Lists are in order of preference.

/// Ids that a server assigns.
pub const OPAQUE: &[&str] = &["id", "uuid", "uid", "guid", "pk"];
/// The usual three of [`OPAQUE`].
pub const ASSIGNED: &[&str] = OPAQUE.split_at(3).0;
/// The two of [`OPAQUE`] that mean nothing else in any API.
pub const PLAIN: &[&str] = OPAQUE.split_at(2).0;
/// The primary key of a database row.
pub const PRIMARY: &[&str] = &["id", "uuid", "pk"];

/// Keys that a user chooses.
pub const NATURAL: &[&str] = &["name", "key", "slug", "code"];
/// Assigned or chosen keys, which distinguish the elements of a list or the objects of a collection.
pub const KEYS: &[&str] = &["id", "key", "name", "uuid", "slug", "code"];
/// Keys that a path names in a segment, as in `/groups/uuid/{uuid}`; the most stable first.
pub const IN_PATHS: &[&str] = &["uid", "uuid", "id", "key", "slug", "name"];
/// Arguments by which a list is searched for a new object.
pub const UNIQUE: &[&str] = &["name", "slug", "key", "code", "identifier"];
/// Attributes by which people recognise an object.
pub const DISPLAYED: &[&str] = &["display_name", "name", "title", "label"];
/// The single words of [`DISPLAYED`].
#[doc(hidden)]
pub const TITLES: &[&str] = DISPLAYED.split_at(1).1;

/// The id of a referenced object in a document, as it is spelled there.
pub const OF_REFERENCES: &[&str] = &["id", "Id", "ID", "_id", "uuid", "pk"];
/// The id of an element of a page, as it is spelled there.
pub const OF_ELEMENTS: &[&str] = &["id", "Id", "ID", "uuid", "uid"];

/// Ids that a response may show, and that may be tried in a URL. `key` is missing because it is often a secret.
pub fn in_responses() -> impl Iterator<Item = &'static str> {
    OPAQUE.iter().copied().chain(["identifier", "slug"])
}

/// Endings of the [folded](crate::fold) names of properties that the live test tries as an id.
#[doc(hidden)]
pub fn endings() -> impl Iterator<Item = &'static str> {
    "id key name slug number pk href self url code ref handle".split(' ')
}

/// Arguments that a server may accept in place of an id.
pub fn alternatives() -> impl Iterator<Item = &'static str> {
    NATURAL.iter().copied().chain(["label"])
}

/// Attributes that carry the prefix by which a sweeper recognises test objects.
pub fn swept<'a>() -> impl Iterator<Item = &'a str> {
    "name display_name title label slug username code".split(' ')
}

/// Arguments that the live test gives a unique value.
pub fn marked() -> impl Iterator<Item = &'static str> {
    "name metadata.name username slug key title display_name label alias email".split(' ')
}

/// Whether a member of a reference names its target.
pub fn names_target(name: &str) -> bool {
    PLAIN.contains(&name) || is_name(name) || matches!(name, "url" | "href")
}

/// Whether the word stands for a chosen key. Unlike in [`NATURAL`], `code` is too ambiguous.
pub fn is_name(word: &str) -> bool {
    NATURAL[..3].contains(&word)
}

/// Whether a property of this [folded](crate::fold) name may hold the object's own URL.
pub fn is_self_link(name: &str) -> bool {
    const LINKS: &str = "self selflink href url uri location id resourcelocation targetlink";
    crate::is_listed(name, LINKS)
}

/// Whether a property holds the time at which the object was created, as `created_at` and `creationTimestamp` do.
pub fn is_creation_time(name: &str) -> bool {
    let name = crate::fold(name);
    let mut rests = ["created", "creation", "create"]
        .into_iter()
        .filter_map(|word| name.split_once(word));
    rests.any(|(before, after)| {
        let rest = [before, after].concat();
        rest.is_empty() || crate::is_listed(&rest, "at on time date datetime timestamp ts utc")
    })
}
#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn subsets_keep_their_members_and_order() {
        assert_eq!(ASSIGNED, ["id", "uuid", "uid"]);
        assert_eq!(PLAIN, ["id", "uuid"]);
        assert!(["name", "key", "slug"].into_iter().all(is_name) && !is_name("code"));
        assert!(alternatives().eq(["name", "key", "slug", "code", "label"]));
    }

    #[test]
    fn no_secret_is_tried_in_a_url() {
        assert!(in_responses().all(|name| name != "key" && !crate::secret::is_masked(name)));
    }
}
