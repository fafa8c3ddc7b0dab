//! Decides when a configured value equals a returned one: by array order, element keys and string formats.
//!
//! Elements with a key are matched by it, but order still counts: servers sort lists, yet users may reorder them.

use super::presence;
use crate::infer;
use crate::lower::field::per_body::Shapes;
use crate::lower::schema::formats::Meaning;
use crate::mapping::{Collection, Collections};
use crate::model::{Attribute, Attributes, Equality, Fact, Kind, Presence, Reason, Strictness};
use crate::openapi::{LIST_KEY, Schema, Shape};
use crate::source::Tree;
use tfsdk_conventions::id;

/// What the order of an array's elements means.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Order {
    /// A list: the document does not say that duplicates are forbidden.
    Kept,
    /// A set of Terraform.
    Set,
    /// A list in any order.
    Ignored,
    /// A list in any order, whose elements are identified by this property.
    Keyed(String),
    /// An ordered list that responses may reorder: elements are matched by this property.
    Matched(String),
}

/// Decides whether an array of `element`s is a list or a set, and how it is compared.
pub fn of_array(schema: &Schema, element: &Kind, wanted: Collections) -> (Order, Reason) {
    let (wanted, usual) = match schema.unique_items {
        true => (wanted.unique, Collection::Set),
        false => (wanted.arrays, Collection::List),
    };
    let mapped = |order| (order, "collection.mapping", "`defaults.order` sets it");
    let key = match element {
        Kind::Object(members) => key(schema, members),
        _ => None,
    };
    let (order, rule, because) = match element {
        _ if schema.extensions.contains_key(LIST_KEY) && key.is_some() => (
            Order::Keyed(key.unwrap_or_default()),
            "collection.extension_key",
            "a vendor extension specifies the key of its elements",
        ),
        _ if wanted == Collection::Unordered => mapped(key.map_or(Order::Ignored, Order::Keyed)),
        _ if wanted == Collection::List => match key {
            Some(key) => (
                Order::Matched(key),
                "collection.matched",
                "its elements have a key, which matches them when a response reorders them",
            ),
            None => (
                Order::Kept,
                "collection.list",
                "elements are ordered unless the document forbids duplicates",
            ),
        },
        Kind::Json => (
            Order::Kept,
            "collection.list_of_json",
            "equal JSON values can be formatted differently, so a set could hold duplicates",
        ),
        // Terraform identifies a set element by its whole value, including computed members.
        Kind::Object(members) if members.values().any(is_set_by_api) => (
            key.map_or(Order::Ignored, Order::Keyed),
            Fact::ComputedMembers.rule(),
            "it has no duplicates, but its elements have computed values, which a set does not \
             allow",
        ),
        _ if wanted != usual => mapped(Order::Set),
        _ => (
            Order::Set,
            Fact::Set.rule(),
            "the document forbids duplicates",
        ),
    };
    let reason = infer::reason(rule, because);
    (order, reason)
}

/// The property that identifies the elements of an array: from an extension, or a required member with a key's name.
fn key(schema: &Schema, members: &Attributes) -> Option<String> {
    let stated = schema.extensions.get(LIST_KEY).and_then(Tree::as_str);
    if let Some(stated) = stated {
        let mut members = members.values();
        let known = members.find(|member| member.wire == stated)?;
        // At the depth limit the key is JSON text, which identifies nothing.
        return known.kind.is_scalar().then(|| known.wire.clone());
    }
    let found = id::KEYS.iter().find(|name| {
        members.get(**name).is_some_and(|member| {
            let plain = matches!(member.kind, Kind::String | Kind::Integer);
            plain && member.presence == Presence::Required && !member.sensitive
        })
    });
    found.map(|name| (*name).to_owned())
}

/// Whether the server may set the attribute or one of its members.
fn is_set_by_api(attribute: &crate::model::Attribute) -> bool {
    let computed = presence::may_be_computed(attribute.presence);
    computed
        || attribute.reset == Some(crate::model::Reset::Empty)
        || attribute.kind.members().any(is_set_by_api)
}

/// The equality rule of an attribute. The `format` of a collection's elements applies to each of them.
pub fn equality(
    schema: &Schema,
    kind: &Kind,
    format: Meaning,
    wanted: Collections,
) -> (Equality, Option<Reason>) {
    match kind {
        Kind::Json => (Equality::Json, None),
        _ if format.equality != Equality::Exact => (format.equality, format.reason),
        Kind::List(element) | Kind::Set(element) => {
            let (order, reason) = of_array(schema, element, wanted);
            let is_notable = order != Order::Kept;
            let equality = match order {
                Order::Ignored => Equality::Unordered,
                Order::Keyed(key) => Equality::KeyedBy(key),
                Order::Matched(key) => Equality::MatchedBy(key),
                Order::Kept | Order::Set => Equality::Exact,
            };
            (equality, is_notable.then_some(reason))
        }
        _ => (Equality::Exact, format.reason),
    }
}

/// The reason for which a regular expression must come back as it was sent.
pub fn of_regex(schema: &Schema, kind: &Kind) -> Option<Reason> {
    let because = "it is a regular expression, in which letter case and spaces matter";
    (schema.format == "regex" && *kind == Kind::String)
        .then(|| infer::reason("equality.exact", because))
}

/// Applies the mapping's `equal`.
pub fn set(attribute: &mut Attribute, equality: &Equality) {
    attribute.equality = equality.clone();
    if *equality == Equality::Exact {
        let because = "no respelling by the server counts as the same value";
        attribute.handling.strictness = Strictness::Exact;
        attribute
            .reasons
            .push(infer::reason("equality.exact", because));
    }
}

/// Applies `equal: similar`. It leaves the equality that a `format` implies unchanged.
pub fn accept_similar(attribute: &mut Attribute) {
    attribute.handling.strictness = Strictness::Similar;
    let because = "a similar value that a write returns counts as the same";
    attribute
        .reasons
        .push(infer::reason("equality.similar", because));
}

/// The equality of a value that requests send as any JSON, and responses return as a string.
pub fn of_json_text(shapes: &Shapes, kind: &Kind) -> Option<(Equality, Option<Reason>)> {
    let anything = shapes
        .first()
        .is_some_and(|sent| matches!(sent.shape, Shape::Any));
    let text = shapes
        .read
        .as_ref()
        .is_some_and(|read| matches!(read.shape, Shape::String));
    (*kind == Kind::Json && anything && text).then(|| {
        let reason = infer::reason(
            "equality.json_text",
            "requests accept any value, and responses return it as a string",
        );
        (Equality::JsonText, Some(reason))
    })
}
