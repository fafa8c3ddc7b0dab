//! Applies semantic equality to a provider's response. Where a returned value is only another spelling of the one that
//! Terraform knows from the plan, prior state or config (`"1h"` for `"60m"`), the known one is kept, so that no diff
//! appears.

use super::{canonical, pairing, tree};
use crate::Value;
use crate::schema::members::{Member, Members, Nesting};
use crate::value::correlate::Pairs;

/// Returns `returned` with each semantically equal attribute replaced by its value in `known`.
pub(super) fn keep(members: Members<'_>, known: &Value, returned: Value) -> Value {
    let Value::Object(mut object) = returned else {
        return returned;
    };
    if !matches!(known, Value::Object(_)) {
        return Value::Object(object);
    }
    for (name, member) in members.iter() {
        if let Some(value) = object.get_mut(name) {
            let known = tree::member(known, name);
            if known != value {
                *value = keep_member(member, known, std::mem::take(value));
            }
        }
    }
    Value::Object(object)
}

fn keep_member(member: Member<'_>, known: &Value, returned: Value) -> Value {
    if !tree::is_given(known) || !tree::is_given(&returned) {
        return returned;
    }
    if let Some(equality) = member.attribute().and_then(|a| a.equality.as_ref())
        && known.is_wholly_known()
        && returned.is_wholly_known()
        && equality.equal(known, &returned)
    {
        return known.clone();
    }
    match (member.nested(), returned) {
        (Some((Nesting::Single | Nesting::Group, inside)), returned) => {
            keep(inside, known, returned)
        }
        (Some((_, inside)), Value::List(elements)) => {
            keep_list(member, inside, tree::elements(known), elements)
        }
        (Some((_, inside)), Value::Set(elements)) => {
            keep_set(member, inside, tree::elements(known), elements)
        }
        (Some((_, inside)), Value::Map(entries)) => {
            let known = tree::entries(known);
            let keep_in_pairs = entries.into_iter().map(|(key, element)| {
                let known = known.and_then(|known| known.get(&key));
                let element = keep(inside, known.unwrap_or(&tree::NULL), element);
                (key, element)
            });
            Value::map(keep_in_pairs)
        }
        (_, returned) => returned,
    }
}

fn keep_list(
    member: Member<'_>,
    inside: Members<'_>,
    known: &[Value],
    returned: Vec<Value>,
) -> Value {
    let keys = member.keys();
    let pairs: Vec<_> = if keys.is_empty() {
        let count = known.len();
        (0..returned.len())
            .map(|place| (place < count).then_some(place))
            .collect()
    } else {
        pairing::by_keys(inside, keys, &returned, known)
    };
    Value::list(keep_in_pairs(inside, known, returned, &pairs))
}

/// Matches returned elements to known ones: by exact value, by semantic equality, by their non-computed attributes, and
/// last by their keys.
fn keep_set(
    member: Member<'_>,
    inside: Members<'_>,
    known: &[Value],
    returned: Vec<Value>,
) -> Value {
    let mut pairs = Pairs::new(known.len(), returned.len());
    let templates: Vec<_> = known.iter().cloned().map(Some).collect();
    pairs.by_value(&templates, &returned);
    if !pairs.is_complete() {
        let canonical = returned.iter().map(|e| canonical::object(inside, e));
        let candidates: Vec<_> = canonical.collect();
        for template in [canonical::object, canonical::with_computed_unknown] {
            let templates: Vec<_> = known.iter().map(|e| Some(template(inside, e))).collect();
            pairs.by_value(&templates, &candidates);
        }
    }
    let mut of_returned = vec![None; returned.len()];
    for (place, found) in pairs.into_found().into_iter().enumerate() {
        if let Some(found) = found {
            of_returned[found] = Some(place);
        }
    }
    if !member.keys().is_empty() {
        let keyed = pairing::by_keys(inside, member.keys(), &returned, known);
        for (pair, keyed) in of_returned.iter_mut().zip(keyed) {
            *pair = pair.or(keyed);
        }
    }
    Value::set(keep_in_pairs(inside, known, returned, &of_returned))
}

fn keep_in_pairs(
    inside: Members<'_>,
    known: &[Value],
    returned: Vec<Value>,
    pairs: &[Option<usize>],
) -> impl Iterator<Item = Value> {
    returned.into_iter().zip(pairs).map(move |(element, pair)| {
        let known = pair.map_or(&tree::NULL, |place| &known[place]);
        keep(inside, known, element)
    })
}
