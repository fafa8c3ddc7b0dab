//! Guesses from names and descriptions which arrays are sets although they lack `uniqueItems`, such as `tags`.

use crate::infer::prose;
use crate::lower::field::Field;
use crate::lower::field::per_body::Shapes;
use crate::model::{Attribute, Fact, Kind, Validator};
use crate::openapi::{Api, Schema, Shape};
use std::rc::Rc;

/// Last words in the names of unordered arrays of scalars or objects.
const MEMBERSHIPS: [&str; 17] = [
    "admins",
    "assignees",
    "collaborators",
    "editors",
    "grants",
    "groups",
    "labels",
    "maintainers",
    "members",
    "owners",
    "permissions",
    "recipients",
    "roles",
    "scopes",
    "tags",
    "teams",
    "users",
];

/// Last words in the names of unordered arrays of scalars.
const SCALARS: [&str; 34] = [
    "accessors",
    "allowlist",
    "assignments",
    "audiences",
    "blacklist",
    "blocklist",
    "capabilities",
    "categories",
    "cidrs",
    "countries",
    "denylist",
    "emails",
    "events",
    "features",
    "ids",
    "ips",
    "keywords",
    "methods",
    "namespaces",
    "origins",
    "policies",
    "privileges",
    "ranges",
    "regions",
    "slugs",
    "topics",
    "types",
    "units",
    "uris",
    "usernames",
    "uuids",
    "verbs",
    "whitelist",
    "words",
];

/// Words of lists that are only tested for membership, such as `allowed_headers`.
const FILTERS: [&str; 9] = [
    "allowed",
    "blocked",
    "denied",
    "disallowed",
    "excluded",
    "exempt",
    "ignored",
    "supported",
    "trusted",
];

/// Words in the names of ordered arrays.
const ORDERED: [&str; 31] = [
    "algorithms",
    "args",
    "backends",
    "chain",
    "ciphers",
    "columns",
    "command",
    "dns",
    "fallback",
    "fields",
    "hints",
    "languages",
    "locales",
    "nameserver",
    "order",
    "ordered",
    "path",
    "pipeline",
    "preferred",
    "priority",
    "protocols",
    "ranking",
    "rule",
    "rules",
    "sequence",
    "sort",
    "stage",
    "stages",
    "step",
    "steps",
    "suites",
];

/// Why the argument `name` is unordered, if it is.
pub fn because(api: &Api, field: &Field, name: &str, shapes: &Shapes) -> Option<&'static str> {
    let array = shapes.request().filter(|one| !one.unique_items)?;
    let Shape::Array(Some(element)) = &array.shape else {
        return None;
    };
    let element = api.schema(element);
    let is_scalar = matches!(
        element.shape,
        Shape::String | Shape::Integer | Shape::Scalar(_)
    );
    let last = name.rsplit('_').next().unwrap_or_default();
    let because = if prose::is_unordered(&array.description) {
        return Some("its description says that the order does not matter");
    } else if MEMBERSHIPS.contains(&last) || is_scalar && SCALARS.contains(&last) {
        "servers often reorder collections of this name"
    } else if is_scalar && name.split('_').any(|word| FILTERS.contains(&word)) {
        "its name suggests that only membership matters"
    } else if is_scalar && field.wire.contains("/*/") {
        "it refers to other objects, which servers often reorder"
    } else if element.shape == Shape::String && element.values.len() > 1 {
        "its elements are enum values"
    } else {
        return None;
    };
    let is_ordered = name.split('_').any(|word| ORDERED.contains(&word))
        || shapes
            .all()
            .any(|one| prose::mentions_order(&one.description));
    (!is_ordered).then_some(because)
}

/// The schemas as if they forbade duplicates.
pub fn as_unique(shapes: &Shapes) -> Shapes {
    shapes.map(|array| {
        Some(Rc::new(Schema {
            unique_items: true,
            ..Schema::clone(array)
        }))
    })
}

/// Replaces the validator and the reasons that came from [`as_unique`] with the real reason.
pub fn explain(attribute: &mut Attribute, because: &str) {
    attribute.validators.retain(|one| *one != Validator::Unique);
    let reasons = &mut attribute.reasons;
    reasons.retain(|one| !one.is(Fact::Set) && !one.is(Fact::ComputedMembers));
    reasons.push(Fact::Unordered.because(because));
}

/// Undoes this inference.
pub fn keep_order(attribute: &mut Attribute) {
    if attribute.is(Fact::Unordered) {
        attribute.reasons.retain(|one| !one.is(Fact::Unordered));
        if let Kind::Set(element) = &attribute.kind {
            attribute.kind = Kind::List(element.clone());
        }
    }
}
