//! The entries of a map or a set, as the provider's defaults and a resource's own.

use std::collections::BTreeMap;
use tfsdk::Value;

/// The resource's `own` entries over the `defaults`.
pub(super) fn merged(defaults: &Value, own: &Value) -> Value {
    match (defaults, own) {
        (Value::Unknown(_), _) | (_, Value::Unknown(_)) => Value::unknown(),
        _ if is_empty(defaults) => own.clone(),
        // Unknown elements may turn out to be the same.
        (Value::Set(_), _) if !defaults.is_wholly_known() || !own.is_wholly_known() => {
            Value::unknown()
        }
        _ => collected(
            defaults,
            entries(defaults).into_iter().chain(entries(own)).collect(),
        ),
    }
}

/// Those of `all` that are the resource's own. `known` has the earlier ones, and all earlier entries.
pub(super) fn own(all: &Value, defaults: &Value, (known, known_all): (&Value, &Value)) -> Value {
    if all.is_unknown() {
        return Value::unknown();
    }
    let [defaults, before, all_before] = [defaults, known, known_all].map(entries);
    let mut own = entries(all);
    let count = own.len();
    own.retain(|key, value| {
        before.contains_key(key)
            || !all_before.contains_key(key) && defaults.get(key) != Some(value)
    });
    match own.is_empty() {
        _ if own.len() == count && all_before.len() == before.len() => all.clone(),
        true if is_empty(known) => known.clone(),
        true if known.is_unknown() => Value::Null,
        _ => collected(all, own),
    }
}

fn is_empty(value: &Value) -> bool {
    !value.is_unknown()
        && value.as_map().is_none_or(BTreeMap::is_empty)
        && value.as_set().is_none_or(<[Value]>::is_empty)
}

/// An element of a set is its own key.
fn entries(value: &Value) -> BTreeMap<&str, &Value> {
    match value {
        Value::Map(all) => all.iter().map(|(key, one)| (key.as_str(), one)).collect(),
        Value::Set(all) => all
            .iter()
            .filter_map(|one| Some((one.as_str()?, one)))
            .collect(),
        _ => BTreeMap::new(),
    }
}

fn collected(like: &Value, entries: BTreeMap<&str, &Value>) -> Value {
    match like {
        Value::Set(_) => Value::set(entries.into_values().cloned()),
        _ => Value::map(entries.into_iter().map(|(key, one)| (key, one.clone()))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn map() -> impl Strategy<Value = Value> {
        let entries = prop::collection::btree_map("[a-d]", "[xy]".prop_map(Value::String), 0..4);
        prop::option::of(entries).prop_map(|all| all.map_or(Value::Null, Value::Map))
    }

    proptest! {
        #[test]
        fn an_unchanged_object_keeps_its_own_entries_whatever_the_defaults_become(before in map(), now in map(), known in map()) {
            let all = merged(&before, &known);
            prop_assert!(entries(&known).iter().all(|(key, one)| entries(&all)[key] == *one));
            prop_assert_eq!(own(&all, &now, (&known, &all)), known);
        }
    }
}
