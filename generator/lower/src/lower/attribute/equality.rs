//! When two values are equal: the order of arrays, the keys of their elements, and formats.
//!
//! Elements with a key are matched by it and their order still counts: servers sort lists, but a new order
//! may be meant.

use crate::infer;
use crate::lower::field::per_body::Shapes;
use crate::lower::schema::formats::Meaning;
use crate::mapping::{Collection, Collections};
use crate::model::{Attribute, Attributes, Equality, Fact, Kind, Presence, Reason};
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
    /// A list in any order, whose elements are told apart by this property.
    Keyed(String),
    /// A list in its order, which answers may change: elements are found by this property.
    Matched(String),
}

/// How an array of `element`s is kept.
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
        // Terraform finds an element of a set by all of it, also by what the API decides.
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

/// The property that tells the elements of an array apart: one that everybody must set.
fn key(schema: &Schema, members: &Attributes) -> Option<String> {
    let stated = schema.extensions.get(LIST_KEY).and_then(Tree::as_str);
    if let Some(stated) = stated {
        let mut members = members.values();
        let known = members.find(|member| member.wire == stated)?;
        // At the depth limit the key is JSON text, which identifies nothing.
        return super::address::is_scalar(&known.kind).then(|| known.wire.clone());
    }
    let found = id::KEYS.iter().find(|name| {
        members.get(**name).is_some_and(|member| {
            let plain = matches!(member.kind, Kind::String | Kind::Integer);
            plain && member.presence == Presence::Required && !member.sensitive
        })
    });
    found.map(|name| (*name).to_owned())
}

/// Whether the API decides about the attribute or about something in it.
fn is_set_by_api(attribute: &crate::model::Attribute) -> bool {
    let computed = matches!(
        attribute.presence,
        Presence::Computed | Presence::OptionalComputed
    );
    let mut inside = attribute.kind.object().into_iter();
    computed
        || attribute.reset == Some(crate::model::Reset::Empty)
        || inside.any(|members| members.values().any(is_set_by_api))
}

/// When two spellings of a value mean the same.
///
/// What the `format` of single values means goes for each of many.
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
            let told = order != Order::Kept;
            let equality = match order {
                Order::Ignored => Equality::Unordered,
                Order::Keyed(key) => Equality::KeyedBy(key),
                Order::Matched(key) => Equality::MatchedBy(key),
                Order::Kept | Order::Set => Equality::Exact,
            };
            (equality, Some(reason).filter(|_| told))
        }
        _ => (Equality::Exact, format.reason),
    }
}

/// Applies the mapping's `equal`.
pub fn set(attribute: &mut Attribute, equality: &Equality) {
    attribute.equality = equality.clone();
    if *equality == Equality::Exact {
        let because = "no respelling by the server counts as the same value";
        attribute.reasons.push(Fact::StrictlyEqual.because(because));
    }
}

/// Applies `equal: similar`. A format still decides what is equal.
pub fn accept_similar(attribute: &mut Attribute) {
    let because = "a similar value that a write returns counts as the same";
    attribute
        .reasons
        .push(Fact::AcceptsSimilar.because(because));
}

/// The equality of a value of any type that answers have as text.
pub fn of_json_text(shapes: &Shapes, kind: &Kind) -> Option<(Equality, Option<Reason>)> {
    let anything = shapes
        .first()
        .is_some_and(|sent| matches!(sent.shape, Shape::Any));
    let text = shapes
        .read
        .as_ref()
        .is_some_and(|answer| matches!(answer.shape, Shape::String));
    (*kind == Kind::Json && anything && text).then(|| {
        let reason = infer::reason(
            "equality.json_text",
            "requests accept any value, and responses return it as a string",
        );
        (Equality::JsonText, Some(reason))
    })
}
