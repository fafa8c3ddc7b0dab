//! Converts the lists of an object to maps, and back. An element of the map lacks the member that is its key.
//!
//! | Declared | Presented |
//! | --- | --- |
//! | `[{port = 80, open = true}]` | `{"80" = {open = true}}` |
//! | null, or unknown | the same |
//! | `[{port = 80}, {port = 80}]`, `[{port = null}]` | an error |

use super::order::Order;
use super::{Maps, Node};
use crate::declaration::Attribute;
use crate::failure::{FOR_MAINTAINER, Failure};
use crate::value::plain_text::one_line;
use crate::value::{from_text, member};
use crate::wire::request::argument;
use std::collections::BTreeMap;
use std::mem::take;
use tfsdk::{AttributePath, Diagnostics, Value};
use tfsdk_conventions::collections::IntoMap;

/// The result of a conversion to maps.
#[derive(Default)]
pub(super) struct Presented {
    pub value: Value,
    pub order: Order,
    /// One for each element that `value` lacks, because it has no key of its own.
    pub failures: Vec<Failure>,
}

impl Presented {
    /// Reports the failures, and returns the value.
    pub(super) fn finish(self, diagnostics: &mut Diagnostics) -> Value {
        for failure in self.failures {
            failure.report("Elements do not fit into a map".to_owned(), diagnostics);
        }
        self.value
    }
}

impl Maps {
    /// The declared form of a configuration, plan or state.
    pub(super) fn declared(&self, presented: &Value, order: &Order) -> Value {
        self.to_lists(presented.clone(), &AttributePath::root(), order)
    }

    pub(super) fn presented(&self, declared: Value) -> Presented {
        let mut result = Presented::default();
        result.value = self.to_maps(declared, &AttributePath::root(), &mut result);
        result
    }

    /// The presented form of an object that has no private state.
    pub(crate) fn only_presented(&self, declared: Value) -> Result<Value, Failure> {
        let Presented {
            value, failures, ..
        } = self.presented(declared);
        failures.into_iter().next().map_or(Ok(value), Err)
    }

    fn to_lists(&self, value: Value, path: &AttributePath, order: &Order) -> Value {
        self.convert(value, path, &mut |node, value, path| {
            node.to_list(value, path, order)
        })
    }

    fn to_maps(&self, value: Value, path: &AttributePath, result: &mut Presented) -> Value {
        self.convert(value, path, &mut |node, value, path| {
            node.to_map(value, path, result)
        })
    }

    /// Converts the members of an object, or of each object in a collection. `path` is a presented one.
    fn convert(
        &self,
        value: Value,
        path: &AttributePath,
        convert: &mut dyn FnMut(&Node, Value, &AttributePath) -> Value,
    ) -> Value {
        match value {
            value if self.is_empty() => value,
            Value::Object(mut members) => {
                for (name, node) in &self.0 {
                    if let Some(member) = members.get_mut(*name) {
                        *member = convert(node, take(member), &path.attribute(*name));
                    }
                }
                Value::Object(members)
            }
            Value::List(all) => Value::list(
                (all.into_iter().zip(0..))
                    .map(|(one, index)| self.convert(one, &path.index(index), convert)),
            ),
            Value::Set(all) => {
                // The conversion changes the value that identifies an element, so all share one path.
                let path = path.element(Value::Null);
                Value::set(all.into_iter().map(|one| self.convert(one, &path, convert)))
            }
            Value::Map(all) => Value::map(all.into_iter().map(|(key, one)| {
                let one = self.convert(one, &path.key(&key), convert);
                (key, one)
            })),
            value => value,
        }
    }
}

impl Node {
    fn to_list(&self, presented: Value, path: &AttributePath, order: &Order) -> Value {
        match (self.key, self.inside.to_lists(presented, path, order)) {
            (Some(key), Value::Map(entries)) => {
                let mut entries = Vec::from_iter(entries);
                order.sort(path, key, &mut entries);
                let elements = entries.into_iter();
                Value::list(elements.map(|(text, one)| self.element(key, &text, one)))
            }
            (_, value) => value,
        }
    }

    /// The element of the list for one entry of the map. Of an unknown entry, only the key is known.
    fn element(&self, key: &Attribute, text: &str, entry: Value) -> Value {
        let is_unknown = entry.is_unknown();
        let without_object = |attribute: &Attribute| match is_unknown {
            true if attribute.is_argument() => Value::unknown(),
            _ => Value::Null,
        };
        let mut members = match entry {
            Value::Object(members) => members,
            _ => (self.members.iter().filter(|one| one.is_shown()))
                .map(|one| (one.name.to_owned(), without_object(one)))
                .into_map(),
        };
        members.insert(key.name.to_owned(), from_text(&key.kind, text));
        Value::Object(members)
    }

    fn to_map(&self, declared: Value, path: &AttributePath, result: &mut Presented) -> Value {
        let (key, elements) = match (self.key, declared) {
            (Some(key), Value::List(elements)) => (key, elements),
            (_, other) => return self.inside.to_maps(other, path, result),
        };
        let is_open = |one: &Value| one.is_unknown() || member(one, key.name).is_unknown();
        if elements.iter().any(is_open) {
            return Value::unknown();
        }
        let (mut entries, mut texts) = (BTreeMap::new(), Vec::new());
        for mut element in elements {
            let value = element.as_object_mut().and_then(|all| all.remove(key.name));
            match value.as_ref().and_then(argument) {
                None => result.failures.push(self.lacks_key(path, key)),
                Some(text) if entries.contains_key(&text) => {
                    result.failures.push(self.duplicate(path, key, &text));
                }
                Some(text) => {
                    let entry = self.inside.to_maps(element, &path.key(&text), result);
                    entries.insert(text.clone(), entry);
                    texts.push(text);
                }
            }
        }
        result.order.record(path, key, texts);
        Value::Map(entries)
    }

    fn lacks_key(&self, path: &AttributePath, key: &Attribute) -> Failure {
        no_map(
            &self.shown(path),
            &format!("an element without a `{}`", key.name),
            "Give it one on the server, or remove it.",
        )
    }

    fn duplicate(&self, path: &AttributePath, key: &Attribute, text: &str) -> Failure {
        let name = key.name;
        let which = match self.is_secret {
            true => format!("the same `{name}`"),
            false => format!("the `{name}` \"{}\"", one_line(text, 200)),
        };
        no_map(
            &self.shown(path),
            &format!("two elements with {which}"),
            "Rename or remove one of them on the server.",
        )
    }

    /// A path inside a secret may have its keys, so only the top-level attribute is named.
    fn shown(&self, path: &AttributePath) -> AttributePath {
        match (self.is_secret, path.steps().first()) {
            (true, Some(first)) => AttributePath::root().with(first.clone()),
            _ => path.clone(),
        }
    }
}

fn no_map(path: &AttributePath, found: &str, advice: &str) -> Failure {
    Failure::new(format!(
        "The API has returned {found} in `{path}`, and a map needs a key of its own for each. {advice}\n\n\
         {FOR_MAINTAINER} if the API allows this, the attribute must stay a list. Remove its `type` from the mapping."
    ))
    .at(path.clone())
}
