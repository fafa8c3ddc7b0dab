//! The words that name the owner or the location of an object, and not the object.

/// Segments that say where or for whom an object exists, not what it is.
pub const SEGMENTS: [&str; 17] = [
    "account",
    "admin",
    "core",
    "location",
    "manage",
    "management",
    "me",
    "namespace",
    "org",
    "organization",
    "profile",
    "project",
    "public",
    "region",
    "subscription",
    "tenant",
    "workspace",
];

/// Further segments that name the owner of an object.
pub const OWNER_SEGMENTS: [&str; 4] = ["organisation", "repository", "self", "user"];

/// Folded names of the first part of a key such as `{owner}/{repo}`.
pub const OWNER_PARAMETERS: [&str; 6] = [
    "owner",
    "namespace",
    "ownername",
    "ownerid",
    "scope",
    "account",
];

/// Nouns of an optional parameter that selects a scope.
pub const OPTIONAL_OWNERS: &str = "account business company customer environment namespace org organisation \
    organization project realm space store subaccount team tenant workspace";

/// Words that may follow one of [`OPTIONAL_OWNERS`].
pub const KEY_SUFFIXES: &str = "id uuid slug name";

/// At a path without parameters, these nouns mean the authenticated user.
pub const CALLERS: [&str; 7] = [
    "account", "current", "me", "member", "profile", "self", "user",
];

/// Segments above the settings of the authenticated user.
pub const PERSONAL_SEGMENTS: [&str; 3] = ["user", "me", "profile"];

/// Segments that stand for one item of a collection.
pub const ITEM_ALIASES: [&str; 4] = ["default", "current", "self", "latest"];
