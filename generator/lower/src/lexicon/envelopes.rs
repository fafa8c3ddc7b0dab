//! The names of objects that wrap or group the fields of a resource.

/// Names of objects that group fields, and are no objects of their own.
pub const SECTIONS: [&str; 18] = [
    "attributes",
    "config",
    "configuration",
    "data",
    "detail",
    "details",
    "fields",
    "info",
    "meta",
    "metadata",
    "options",
    "params",
    "preferences",
    "profile",
    "properties",
    "settings",
    "spec",
    "summary",
];

/// Names of objects that may be the resource itself, or a part of it.
pub const OWN_OBJECTS: [&str; 9] = [
    "config", "data", "details", "item", "metadata", "resource", "result", "spec", "status",
];

/// Sections whose secrets belong to the object around them.
pub const SECRET_SECTIONS: [&str; 3] = ["attributes", "properties", "spec"];

/// Names of metadata that may also be the payload.
pub const PAYLOADS_LIKE_METADATA: [&str; 3] = ["actions", "links", "messages"];

/// Properties that report the outcome of a request.
pub const OUTCOME_FIELDS: [&str; 3] = ["success", "errors", "error"];

/// Properties of a request that may hold one element of a list.
pub const ELEMENT_NAMES: [&str; 3] = ["name", "value", "item"];
