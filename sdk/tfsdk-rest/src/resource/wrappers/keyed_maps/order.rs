//! Keeps the order of each list that is presented as a map. Requests then reorder nothing, and the facts that the private
//! state has about an element by its position stay with it.
//!
//! | Order so far | Keys | List |
//! | --- | --- | --- |
//! | none, or `b, c` | `a, b, c` | `a, b, c`: a sorted list stays sorted |
//! | `c, b`, from an import or an upgraded list | `a, b, c` | `c, b, a`: new elements come last |

use crate::declaration::{Attribute, Kind};
use crate::private_state::Record;
use crate::value::from_text;
use std::collections::BTreeMap;
use tfsdk::value::json::Json;
use tfsdk::{AttributePath, PrivateState, Step, Value};
use tfsdk_conventions::collections::IntoMap;

/// The keys of each list that is not sorted, by its presented path.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Order(BTreeMap<String, Vec<String>>);

impl Order {
    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Notes that the list at `path` has its keys in the order of `texts`. A list inside a set has no path of its own.
    pub(super) fn record(&mut self, path: &AttributePath, key: &Attribute, texts: Vec<String>) {
        let is_in_set = (path.steps().iter()).any(|step| matches!(step, Step::Element(_)));
        if !is_in_set && !texts.is_sorted_by_key(|text| from_text(&key.kind, text)) {
            self.0.insert(path.to_string(), texts);
        }
    }

    /// Sorts the entries of the map at `path`. Numbers are compared as such.
    pub(super) fn sort(
        &self,
        path: &AttributePath,
        key: &Attribute,
        entries: &mut [(String, Value)],
    ) {
        let known = self.0.get(&path.to_string()).into_iter().flatten();
        let positions: BTreeMap<_, _> = known.zip(0_usize..).into_map();
        entries.sort_by_cached_key(|(text, _)| {
            let position = positions.get(text).copied().unwrap_or(usize::MAX);
            (position, from_text(&key.kind, text))
        });
    }

    /// The order in which the JSON of a state has the keys. An upgrade from a list leaves them in the order of that.
    pub(super) fn of_json(attributes: &'static [Attribute], state: &Json) -> Self {
        let mut order = Self::default();
        order.collect(&Kind::Object(attributes), state, &AttributePath::root());
        order
    }

    fn collect(&mut self, kind: &Kind, json: &Json, path: &AttributePath) {
        match (kind, json) {
            (Kind::Object(members), Json::Object(_)) => {
                for member in members.iter().filter(|one| !one.kind.members().is_empty()) {
                    let (value, path) = (json.get(member.name), path.attribute(member.name));
                    let value = value.unwrap_or(&Json::Null);
                    if let Some((key, entries)) = member.map_key().zip(value.as_object()) {
                        self.record(&path, key, entries.keys().cloned().collect());
                    }
                    self.collect(&member.kind, value, &path);
                }
            }
            (Kind::List(element) | Kind::Map(element), Json::Object(entries)) => {
                for (text, entry) in entries {
                    self.collect(element, entry, &path.key(text));
                }
            }
            (_, Json::Array(elements)) => {
                // A block may be a list of one object.
                let element = kind.element().unwrap_or(kind);
                for (one, index) in elements.iter().zip(0..) {
                    self.collect(element, one, &path.index(index));
                }
            }
            _ => {}
        }
    }

    /// What cannot be read counts as absent.
    pub(super) fn load(private: &PrivateState) -> Self {
        let json = Record::load(private).order;
        let lists = json.iter().filter_map(Json::as_object).flatten();
        let lists = lists.map(|(path, keys)| {
            let keys = keys.as_array().unwrap_or_default().iter();
            (path.clone(), keys.filter_map(Json::scalar_text).collect())
        });
        Self(lists.into_map())
    }

    pub(super) fn save(&self, private: &mut PrivateState) {
        let lists = self.0.iter().map(|(path, keys)| (path, keys.clone()));
        let loaded = Record::load(private);
        let record = Record {
            order: (!self.is_empty()).then(|| lists.collect::<Json>()),
            ..loaded.clone()
        };
        record.save(&loaded, private);
    }
}
