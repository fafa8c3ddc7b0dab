//! Merges the provider's default entries (`default_labels`) with a resource's own (`labels`), and separates them again.
//!
//! ```text
//! defaults: {env = "prod", team = "a"}    own: {team = "b"}    merged: {env = "prod", team = "b"}
//! ```
//!
//! An entry of the resource overrides the default with its key. Elements of lists and sets are entries too.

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

#[derive(Clone, Copy, Debug, PartialEq)]
struct Entry<'a> {
    /// `None` for an element that is null or unknown.
    key: Option<&'a str>,
    /// The value in a map, or the whole element of a list or set.
    value: &'a Value,
}

/// `labels` and `labels_all` in an earlier state or plan.
#[derive(Clone, Copy)]
pub(crate) struct Previous<'a> {
    pub own: &'a Value,
    pub all: &'a Value,
}

impl Previous<'_> {
    pub(crate) const NONE: Previous<'static> = Previous {
        own: &Value::Null,
        all: &Value::Null,
    };
}

impl Entries {
    pub(crate) fn of(kind: Kind) -> Self {
        let in_schema = kind.members().iter().filter(|member| member.is_shown());
        let pair = key_and_value(&Vec::from_iter(in_schema.map(|member| member.name)));
        Self { kind, pair }
    }

    /// Whether the provider's argument is a map, and not a set of strings.
    pub(crate) fn has_keys(self) -> bool {
        self.pair.is_some() || matches!(self.kind, Kind::Map(_))
    }

    /// Converts the provider's argument to the type of the resource's attribute, such as `{env = "prod"}` to
    /// `[{key = "env", value = "prod"}]`.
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
        let (own_entries, mut added) = (self.entries(own), self.entries(defaults));
        if added.is_empty() {
            return own.clone();
        }
        added.retain(|default| default.key.is_some() && !has_key(&own_entries, default.key));

        let (prior_defaults, prior_own): (Vec<_>, Vec<_>) = self
            .entries(prior)
            .into_iter()
            .partition(|entry| added.contains(entry));
        let has_same_defaults = prior_defaults.len() == added.len()
            && added.iter().all(|default| prior_defaults.contains(default));
        if prior_own == own_entries && has_same_defaults {
            return prior.clone();
        }
        self.collected(own_entries.into_iter().chain(added))
    }

    /// Like `merged`, for a configuration. The result is unknown if a key is, because it may turn out to equal another.
    pub(crate) fn merged_config(self, defaults: &Value, own: &Value, prior: &Value) -> Value {
        let mut both = elements(defaults).iter().chain(elements(own));
        let has_unknown_key =
            both.any(|element| element.is_unknown() || self.key_of(element).is_unknown());
        if has_unknown_key && !self.is_empty(defaults) {
            return Value::unknown();
        }
        self.merged(defaults, own, prior)
    }

    /// The resource's own entries among `all`, such as those that a read has returned. A key that was the resource's or a
    /// default in `previous` stays so, even if the provider's defaults have changed since. An entry with a new key is the
    /// resource's own, unless it equals a default.
    pub(crate) fn own(self, all: &Value, defaults: &Value, previous: Previous<'_>) -> Value {
        if all.is_unknown() {
            return Value::unknown();
        }
        let (previous_own, previous_all) = (self.entries(previous.own), self.entries(previous.all));
        let defaults = self.entries(defaults);
        let mut own = self.entries(all);
        let total = own.len();
        own.retain(|entry| {
            let is_new = !has_key(&previous_all, entry.key);
            has_key(&previous_own, entry.key) || (is_new && !defaults.contains(entry))
        });

        let has_defaults = own.len() != total;
        let had_defaults = previous_all.len() != previous_own.len();
        if !has_defaults && !had_defaults {
            return all.clone();
        }
        // Null and `{}` stay as they were configured.
        if own.is_empty() && self.is_empty(previous.own) {
            return previous.own.clone();
        }
        // The entries were left to the server, which has added none.
        if own.is_empty() && previous.own.is_unknown() {
            return Value::Null;
        }
        self.collected(own.into_iter())
    }

    /// The entries of `all` whose key `is_chosen`, and the others. Either is null if it has none, unless it is `all`.
    pub(crate) fn partition(self, all: &Value, is_chosen: impl Fn(&str) -> bool) -> (Value, Value) {
        let entries = self.entries(all).into_iter();
        let (chosen, others): (Vec<_>, Vec<_>) =
            entries.partition(|entry| entry.key.is_some_and(&is_chosen));
        match (chosen.is_empty(), others.is_empty()) {
            (true, _) => (Value::Null, all.clone()),
            (false, true) => (all.clone(), Value::Null),
            (false, false) => (
                self.collected(chosen.into_iter()),
                self.collected(others.into_iter()),
            ),
        }
    }

    /// Whether two collections have the same entries, in any order.
    pub(crate) fn are_same(self, first: &Value, second: &Value) -> bool {
        let (first, second) = (self.entries(first), self.entries(second));
        first.len() == second.len() && second.iter().all(|entry| first.contains(entry))
    }

    /// The keys that are known.
    pub(crate) fn keys(self, all: &Value) -> impl Iterator<Item = &str> {
        self.entries(all).into_iter().filter_map(|entry| entry.key)
    }

    /// Whether `value` is null, or known to have no entries.
    pub(crate) fn is_empty(self, value: &Value) -> bool {
        !value.is_unknown()
            && value.as_map().is_none_or(BTreeMap::is_empty)
            && elements(value).is_empty()
    }

    fn entries(self, collection: &Value) -> Vec<Entry<'_>> {
        match collection {
            Value::Map(all) => all
                .iter()
                .map(|(key, value)| Entry {
                    key: Some(key),
                    value,
                })
                .collect(),
            _ => elements(collection)
                .iter()
                .map(|value| Entry {
                    key: self.key_of(value).as_str(),
                    value,
                })
                .collect(),
        }
    }

    /// The key of an element of a list or set. A string is its own key.
    fn key_of(self, element: &Value) -> &Value {
        match self.pair {
            Some([key, _]) => member(element, key),
            None => element,
        }
    }

    fn collected<'a>(self, entries: impl Iterator<Item = Entry<'a>>) -> Value {
        match self.kind {
            Kind::Map(_) => {
                Value::map(entries.filter_map(|entry| Some((entry.key?, entry.value.clone()))))
            }
            _ => self.sequence(entries.map(|entry| entry.value.clone()).collect()),
        }
    }

    fn sequence(self, elements: Vec<Value>) -> Value {
        crate::value::collection(&self.kind, elements)
    }
}

fn has_key(entries: &[Entry<'_>], key: Option<&str>) -> bool {
    entries.iter().any(|entry| entry.key == key)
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
                prop_assert!(entries.entries(&known).iter().all(|one| entries.entries(&all).contains(one)));
                prop_assert_eq!(entries.own(&all, &now, Previous { own: &known, all: &all }), known);
            }
        }
    }
}
