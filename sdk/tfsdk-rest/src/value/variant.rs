//! Decides which variant of a union (`oneOf`) a response has.

use super::{
    decode_exactly, decode_quietly, enum_members, is_zero, member, pointer, projection, put,
    wire_form,
};
use crate::declaration::{Attribute, Kind, Presence};
use std::borrow::Cow;
use std::collections::BTreeSet;
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::id;

/// The variants whose discriminator constants `json` has, or for variants without any, all required members. If there
/// is none, those that lack only their constants, which may be optional. Of several, the types of the members decide.
pub(crate) fn matching(attributes: &[Attribute], json: &Json) -> Vec<&'static str> {
    let variants = attributes.iter().filter(|attribute| attribute.is_form());
    let mut fitting = Vec::from_iter(variants.clone().filter(|variant| match variant.kind {
        Kind::Object(members) if !variant.whole => {
            json.as_object().is_some() && fits(variant, members, json)
        }
        kind => takes(&kind, json),
    }));
    if fitting.is_empty() {
        fitting
            .extend(variants.filter(|one| !one.whole && fits_untagged(one.kind.members(), json)));
    }
    if fitting.len() > 1 {
        drop_mistyped(&mut fitting, json);
        drop_unmatched_unions(&mut fitting, json);
    }
    Vec::from_iter(fitting.iter().map(|variant| variant.name))
}

/// Drops each variant that refuses a property which another declares, if that other refuses none.
fn drop_mistyped(variants: &mut Vec<&Attribute>, json: &Json) {
    let exact = variants.iter().map(|variant| variant.kind.members());
    let exact = exact.filter(|members| refused(members, json).is_empty());
    let taken = BTreeSet::from_iter(exact.flatten().flat_map(names));
    variants.retain(|variant| {
        let refused = refused(variant.kind.members(), json);
        !refused.iter().any(|name| taken.contains(name))
    });
}

/// Drops each variant that is a union of which nothing matches, if another accounts better for the properties. So
/// `{"trim": "a", "size": 1}` is a variant with both, and not an unknown kind of one that requires `trim` beside its own variants.
fn drop_unmatched_unions(variants: &mut Vec<&Attribute>, json: &Json) {
    let is_unmatched = |variant: &Attribute| {
        let members = variant.kind.members();
        members.iter().any(Attribute::is_form) && matching(members, json).is_empty()
    };
    let rivals = Vec::from_iter(variants.iter().copied().filter(|one| !is_unmatched(one)));
    variants.retain(|one| {
        !is_unmatched(one) || !rivals.iter().any(|rival| declares_more(rival, one, json))
    });
}

/// Whether `variant` declares every property of `json`, or all that `other` declares and one more.
fn declares_more(variant: &Attribute, other: &Attribute, json: &Json) -> bool {
    let undeclared = |one: &Attribute| {
        let others = rest(one.kind.members(), json);
        let others = others.as_object()?;
        Some(BTreeSet::from_iter(others.keys().cloned()))
    };
    let (Some(own), Some(theirs)) = (undeclared(variant), undeclared(other)) else {
        return false;
    };
    own.is_empty() || own.len() < theirs.len() && own.is_subset(&theirs)
}

/// The properties of the object `json` that have another type than `members` declare, or a value outside their enum.
fn refused(members: &[Attribute], json: &Json) -> Vec<String> {
    let is_refused = |one: &&Attribute| {
        let Some(found) = wire_form::decode(one, projection::read(one, json)) else {
            return false;
        };
        let allowed = enum_members(one);
        let is_unlisted = |text| !allowed.is_empty() && !allowed.contains(&text);
        !has_type(&one.kind, &found) || found.as_str().is_some_and(is_unlisted)
    };
    let read = members.iter().filter(|one| one.returned && !one.inline);
    let inner = matching(members, json);
    let inner = members.iter().filter(|one| inner.contains(&one.name));
    let inner = inner.map(|one| refused(one.kind.members(), json));
    let mut all = inner.min_by_key(Vec::len).unwrap_or_default();
    all.extend(read.filter(is_refused).flat_map(names));
    all
}

/// Like [`takes`], at every depth.
fn has_type(kind: &Kind, json: &Json) -> bool {
    match (kind, json) {
        (_, Json::Null) => true,
        (Kind::List(element) | Kind::Set(element), Json::Array(all)) => {
            all.iter().all(|one| has_type(element, one))
        }
        (Kind::Map(element), Json::Object(all)) => all.values().all(|one| has_type(element, one)),
        (Kind::Object(members), _) => takes(kind, json) && refused(members, json).is_empty(),
        _ => takes(kind, json),
    }
}

/// Whether `value` has a variant with a discriminator. It is then not empty, although no member may be set.
pub(crate) fn has_tag(attribute: &Attribute, value: &Value) -> bool {
    let (Kind::Object(members), Value::Object(_)) = (attribute.kind, value) else {
        return false;
    };
    members
        .iter()
        .any(|one| attribute.is_form() && !one.is_shown() || has_tag(one, member(value, one.name)))
}

/// Whether the variant is a string or an integer that a configuration may give in place of an object.
fn is_key(variant: &Attribute) -> bool {
    variant.whole && variant.is_argument() && matches!(variant.kind, Kind::String | Kind::Integer)
}

/// The value of a scalar variant, if the server has expanded it to the object `json` at the pointer `at`: one with a
/// member named like the property, or with an `id`.
pub(crate) fn contracted(
    variant: &Attribute,
    all: &[Attribute],
    json: &Json,
    at: &str,
) -> Option<Value> {
    let requires_id = |one: &Attribute| {
        let mut members = one.kind.members().iter();
        members.any(|member| member.name == "id" && member.presence == Presence::Required)
    };
    let own = at.rsplit('/').next().filter(|_| is_key(variant))?;
    let id = || json.get("id").filter(|_| all.iter().any(requires_id));
    let key = json.get(&pointer::unescape(own)).or_else(id)?;
    takes(&variant.kind, key).then(|| decode_quietly(&variant.kind, key))
}

/// `response` with the expected scalar variant restored, if the server expanded it to an object with that key.
fn with_expected_key(
    attributes: &[Attribute],
    expected: &Value,
    response: &Value,
) -> Option<Value> {
    let mut keys = attributes.iter().filter(|one| is_key(one));
    let variant = keys.find(|one| !member(expected, one.name).is_null())?;
    let key = member(expected, variant.name);
    let objects = attributes.iter().filter(|one| one.is_form());
    let mut objects = objects.map(|one| member(response, one.name));
    objects.find(|object| id::KEYS.iter().any(|name| member(object, name) == key))?;
    let mut contracted = response.clone();
    for one in attributes.iter().filter(|one| one.is_form()) {
        let value = member(expected, one.name).clone();
        put(&mut contracted, one.name, value);
    }
    Some(contracted)
}

/// Whether `json` is a value of `kind` without conversion between scalar types.
fn takes(kind: &Kind, json: &Json) -> bool {
    let typed = match (kind, json) {
        (Kind::String, Json::String(_))
        | (Kind::Integer | Kind::Number, Json::Number(_))
        | (Kind::Boolean, Json::Bool(_)) => true,
        (Kind::String | Kind::Integer | Kind::Number | Kind::Boolean, _) => false,
        _ => true,
    };
    typed && decode_exactly(kind, json).is_some()
}

fn fits(variant: &Attribute, members: &[Attribute], json: &Json) -> bool {
    // The responses of a variant may be documented without the constants of its requests.
    let is_expected = |one: &&Attribute| {
        one.returned || !variant.returned || projection::read(one, json).is_some()
    };
    let constants = members.iter().filter(|one| !one.is_shown());
    let mut constants = constants.filter(is_expected).peekable();
    if constants.peek().is_some() {
        return constants.all(|constant| has_value(constant, json));
    }
    let is_only_a_union =
        members.iter().any(Attribute::is_form) && required(members).next().is_none();
    match is_only_a_union {
        true => !matching(members, json).is_empty(),
        false => has_required(members, json),
    }
}

/// Whether `json` has none of the constants among `members`, but all required members and at least one.
fn fits_untagged(members: &[Attribute], json: &Json) -> bool {
    let is_present = |one: &&Attribute| {
        !one.inline && projection::read(one, json).is_some_and(|found| !found.is_null())
    };
    let mut present = members.iter().filter(is_present).peekable();
    present.peek().is_some() && present.all(Attribute::is_shown) && has_required(members, json)
}

fn required(members: &[Attribute]) -> impl Iterator<Item = &Attribute> {
    (members.iter()).filter(|one| one.presence == Presence::Required && one.returned)
}

fn has_required(members: &[Attribute], json: &Json) -> bool {
    required(members).all(|one| projection::read(one, json).is_some())
}

pub(crate) fn has_value(constant: &Attribute, json: &Json) -> bool {
    let found = json.pointer(&pointer::of_attribute(constant));
    let wanted = constant
        .default
        .and_then(|literal| crate::value::literal_value(&constant.kind, literal));
    let found = found.map(|json| decode_quietly(&constant.kind, json));
    found.is_some() && found == wanted
}

/// The members of `json` that no attribute covers.
pub(crate) fn rest(attributes: &[Attribute], json: &Json) -> Json {
    let Json::Object(members) = json else {
        return Json::Null;
    };
    let named: BTreeSet<String> = attributes.iter().flat_map(names).collect();
    let others = members.iter().filter(|(name, _)| !named.contains(*name));
    others
        .map(|(name, member)| (name.clone(), member.clone()))
        .collect()
}

/// The names of the properties that `attribute` covers.
fn names(attribute: &Attribute) -> Vec<String> {
    match attribute.kind {
        _ if attribute.whole => Vec::new(),
        Kind::Object(members) if attribute.inline => members.iter().flat_map(names).collect(),
        _ => {
            let pointer = pointer::of_attribute(attribute);
            let first = pointer.split('/').nth(1).unwrap_or_default();
            vec![pointer::unescape(first)]
        }
    }
}

/// Reduces `response` to one variant if several match. Prefers the one that `expected` has, then a scalar variant that was expanded, then
/// the one with the most values.
pub(crate) fn chosen<'a>(
    attributes: &[Attribute],
    expected: &Value,
    response: &'a Value,
) -> Cow<'a, Value> {
    if let Some(contracted) = with_expected_key(attributes, expected, response) {
        return Cow::Owned(contracted);
    }
    let is_set = |value: &Value, variant: &Attribute| !member(value, variant.name).is_null();
    let variants = attributes.iter().filter(|attribute| attribute.is_form());
    let possible = Vec::from_iter(variants.filter(|one| is_set(response, one)));
    if possible.len() < 2 {
        return Cow::Borrowed(response);
    }
    let wanted = possible.iter().find(|variant| {
        is_set(expected, variant) && !is_superseded(variant, &possible, [expected, response])
    });
    let key = || {
        let key = possible.iter().find(|variant| is_key(variant))?;
        let mut objects = possible.iter().filter(|variant| !variant.whole);
        let value = member(response, key.name);
        (objects.all(|one| is_expansion(one, member(response, one.name), value))).then_some(key)
    };
    // In a tie, the first.
    let fullest = || {
        let variants = possible.iter().rev();
        variants.max_by_key(|one| fullness(one, member(response, one.name)))
    };
    let best = wanted.or_else(key).or_else(fullest);
    let mut response = response.clone();
    if let (Some(best), Some(members)) = (best, response.as_object_mut()) {
        for variant in possible.iter().filter(|variant| variant.name != best.name) {
            members.insert(variant.name.to_owned(), Value::Null);
        }
    }
    Cow::Owned(response)
}

/// Whether the response lacks a value of the expected `variant`, and has a property that only a rival declares. A variant
/// that requires nothing still matches then.
fn is_superseded(variant: &Attribute, rivals: &[&Attribute], objects: [&Value; 2]) -> bool {
    let [expected, found] = objects.map(|object| member(object, variant.name));
    let members = variant.kind.members();
    let has_lost = members.iter().any(|one| {
        let value = member(expected, one.name);
        let is_read = one.is_argument() && one.returned && !one.sensitive && !one.may_be_withheld();
        is_read && !value.is_unknown() && !is_zero(value) && member(found, one.name).is_null()
    });
    let has_more = |rival: &&Attribute| {
        rival.kind.members().iter().any(|one| {
            one.is_argument()
                && !member(member(objects[1], rival.name), one.name).is_null()
                && members.iter().all(|own| own.name != one.name)
        })
    };
    has_lost && rivals.iter().any(has_more)
}

/// Ranks a variant by its properties that have a value, then by the values inside those, then by having all it requires.
fn fullness(variant: &Attribute, value: &Value) -> (usize, usize, bool) {
    let mut required = required(variant.kind.members());
    let is_complete = required.all(|one| !member(value, one.name).is_null());
    (property_count(variant, value), size(value), is_complete)
}

/// Whether the object `value` of `variant` may stand for `key`: that is its id, or its only argument.
fn is_expansion(variant: &Attribute, value: &Value, key: &Value) -> bool {
    let given = (variant.kind.members().iter())
        .filter(|one| !one.is_shown() || one.is_argument() && !member(value, one.name).is_null());
    id::KEYS.iter().any(|name| member(value, name) == key) || given.count() <= 1
}

fn property_count(variant: &Attribute, value: &Value) -> usize {
    let set = (variant.kind.members().iter()).filter(|one| !member(value, one.name).is_null());
    let (inner, own): (Vec<_>, Vec<_>) = set.partition(|one| one.is_form());
    let inner = inner
        .iter()
        .map(|one| property_count(one, member(value, one.name)));
    own.len() + inner.max().unwrap_or_default()
}

/// How many values `value` consists of.
fn size(value: &Value) -> usize {
    match value {
        Value::Null => 0,
        Value::Object(all) | Value::Map(all) => 1 + all.values().map(size).sum::<usize>(),
        Value::List(all) | Value::Set(all) => 1 + all.iter().map(size).sum::<usize>(),
        _ => 1,
    }
}
