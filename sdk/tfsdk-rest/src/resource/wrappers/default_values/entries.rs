//! Merges the provider's default entries (`default_labels`) with a resource's own (`labels`), and separates them again.

use crate::declaration::Kind;
use crate::value::{elements, member};
use std::collections::BTreeMap;
use tfsdk::Value;
use tfsdk_conventions::default_values::key_and_value;

/// The shape of the collection: a map, a list or set of strings, or one of key-value objects.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Entries {
    kind: Kind,
    /// The names of the key and value members, if the elements are objects.
    pair: Option<[&'static str; 2]>,
}

/// A key and its entry. The key is `None` for an element that is null or unknown.
type Entry<'a> = (Option<&'a str>, &'a Value);

impl Entries {
    pub(crate) fn of(kind: Kind) -> Self {
        let shown = kind.members().iter().filter(|one| one.is_shown());
        let pair = key_and_value(&Vec::from_iter(shown.map(|one| one.name)));
        Self { kind, pair }
    }

    /// Whether the provider's argument is a map, and not a set of strings.
    pub(crate) fn has_keys(self) -> bool {
        self.pair.is_some() || matches!(self.kind, Kind::Map(_))
    }

    /// Converts the provider's argument to the type of the resource's attribute.
    pub(crate) fn converted(self, defaults: &Value) -> Value {
        match (defaults, self.pair) {
            (Value::Map(all), Some([key, value])) => {
                let pair = |(name, one): (&String, &Value)| {
                    Value::object([(key, Value::string(name)), (value, one.clone())])
                };
                self.sequence(all.iter().map(pair).collect())
            }
            (Value::Set(_), _) => self.sequence(elements(defaults).to_vec()),
            _ => defaults.clone(),
        }
    }

    /// The resource's `own` entries, and then the `defaults` of other keys. A list keeps the order of the `prior` one if
    /// that differs only in the places of the defaults, as it may after an import.
    pub(crate) fn merged(self, defaults: &Value, own: &Value, prior: &Value) -> Value {
        if defaults.is_unknown() || own.is_unknown() {
            return Value::unknown();
        }
        let (own_entries, mut added) = (self.split(own), self.split(defaults));
        if added.is_empty() {
            return own.clone();
        }
        added.retain(|(key, _)| key.is_some() && !has(&own_entries, *key));
        let (before, others): (Vec<_>, Vec<_>) =
            (self.split(prior).into_iter()).partition(|one| !added.contains(one));
        let has_all = others.len() == added.len() && added.iter().all(|one| others.contains(one));
        if before == own_entries && has_all {
            return prior.clone();
        }
        self.collected(own_entries.into_iter().chain(added))
    }

    /// Like `merged`, for a configuration. The result is unknown if a key is, because it may turn out to equal another.
    pub(crate) fn configured(self, defaults: &Value, own: &Value, prior: &Value) -> Value {
        let key = |one| self.pair.map_or(one, |[key, _]| member(one, key));
        let mut both = elements(defaults).iter().chain(elements(own));
        match !self.is_empty(defaults) && both.any(|one| one.is_unknown() || key(one).is_unknown())
        {
            true => Value::unknown(),
            false => self.merged(defaults, own, prior),
        }
    }

    /// The resource's own entries among `all`. `known` and `known_all` are the prior `labels` and `labels_all`.
    pub(crate) fn own(
        self,
        all: &Value,
        defaults: &Value,
        (known, known_all): (&Value, &Value),
    ) -> Value {
        if all.is_unknown() {
            return Value::unknown();
        }
        let [mut own, defaults, before, all_before] =
            [all, defaults, known, known_all].map(|one| self.split(one));
        let count = own.len();
        own.retain(|entry| {
            has(&before, entry.0) || !has(&all_before, entry.0) && !defaults.contains(entry)
        });
        match own.is_empty() {
            _ if own.len() == count && all_before.len() == before.len() => all.clone(),
            true if self.is_empty(known) => known.clone(),
            true if known.is_unknown() => Value::Null,
            _ => self.collected(own.into_iter()),
        }
    }

    pub(crate) fn is_empty(self, value: &Value) -> bool {
        !value.is_unknown()
            && value.as_map().is_none_or(BTreeMap::is_empty)
            && elements(value).is_empty()
    }

    /// The entries of `value` with their keys. A string element is its own key.
    fn split(self, value: &Value) -> Vec<Entry<'_>> {
        let key = |one| self.pair.map_or(one, |[key, _]| member(one, key)).as_str();
        match value {
            Value::Map(all) => all.iter().map(|(key, one)| (Some(&**key), one)).collect(),
            _ => elements(value).iter().map(|one| (key(one), one)).collect(),
        }
    }

    fn collected<'a>(self, entries: impl Iterator<Item = Entry<'a>>) -> Value {
        match self.kind {
            Kind::Map(_) => Value::map(entries.filter_map(|(key, one)| Some((key?, one.clone())))),
            _ => self.sequence(entries.map(|(_, one)| one.clone()).collect()),
        }
    }

    fn sequence(self, elements: Vec<Value>) -> Value {
        crate::value::collection(&self.kind, elements)
    }
}

fn has(entries: &[Entry<'_>], key: Option<&str>) -> bool {
    entries.iter().any(|one| one.0 == key)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::{Attribute, STRING, string};
    use proptest::prelude::*;

    static MEMBERS: &[Attribute] = &[string("key").required(), string("value").required()];
    static PAIR: Kind = Kind::Object(MEMBERS);

    fn map() -> impl Strategy<Value = Value> {
        let entries = prop::collection::btree_map("[a-d]", "[xy]".prop_map(Value::String), 0..4);
        prop::option::of(entries).prop_map(|all| all.map_or(Value::Null, Value::Map))
    }

    proptest! {
        #[test]
        fn an_unchanged_object_keeps_its_own_entries_whatever_the_defaults_become(before in map(), now in map(), known in map()) {
            for kind in [Kind::Map(&STRING), Kind::List(&PAIR), Kind::Set(&PAIR), Kind::List(&STRING), Kind::Set(&STRING)] {
                let entries = Entries::of(kind);
                let [before, now, known] = [&before, &now, &known].map(|one| match one {
                    Value::Map(all) if !entries.has_keys() => entries.converted(&Value::set(all.keys().map(Value::string))),
                    _ => entries.converted(one),
                });
                let all = entries.merged(&before, &known, &Value::Null);
                prop_assert!(entries.split(&known).iter().all(|one| entries.split(&all).contains(one)));
                prop_assert_eq!(entries.own(&all, &now, (&known, &all)), known);
            }
        }
    }
}
