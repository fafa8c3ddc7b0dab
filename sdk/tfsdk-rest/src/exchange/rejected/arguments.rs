//! Follows the path of a property, as a server spells it, to the argument that the request has taken it from.
//!
//! | Server | Argument |
//! | --- | --- |
//! | `data`, `attributes`, `TZ` | `time_zone`, if that is sent as `tz` |
//! | `rules`, `0`, `port` | `rules[2].port`, if the request has that element first |
//! | `source`, `url` | `source.git.url`, if `git` is the configured variant |
//! | `Port` | `rules[0].port`, if nothing else has that name |
//! | `keys`, `main` | `keys`, if that is sensitive |

use crate::declaration::{Attribute, Kind};
use crate::value::secrets::is_sensitive;
use crate::value::{elements, embedded, member, plan_order, pointer};
use crate::wire::request::argument;
use std::collections::BTreeSet;
use tfsdk::value::Walk;
use tfsdk::value::json::Json;
use tfsdk::{AttributePath, Value};
use tfsdk_conventions::fold;

/// Wrappers that may precede a property, as in `errors`, `data`, `attributes`, `name`.
const MAX_WRAPPERS: usize = 4;

/// The endings that servers omit: an error about `owner_id` may be under `owner`.
const ENDINGS: [&str; 3] = ["_id", "_ids", "_attributes"];

/// The deepest argument along a path.
#[derive(Debug)]
pub(super) struct Found {
    /// An element of a set has its index in the plan.
    pub path: AttributePath,
    /// The steps inside it that are no arguments, as in a JSON document.
    pub rest: Vec<String>,
    /// Whether the path goes on inside a scalar, and so may mean something else.
    pub is_doubtful: bool,
}

/// A part of the arguments, and what the request has made of it.
#[derive(Clone)]
pub(super) struct Part<'a> {
    path: AttributePath,
    kind: Kind,
    value: &'a Value,
    /// Null if the request has no JSON for it.
    sent: &'a Json,
    is_sensitive: bool,
}

impl<'a> Part<'a> {
    pub(super) fn root(attributes: &'static [Attribute], value: &'a Value, sent: &'a Json) -> Self {
        Self {
            path: AttributePath::root(),
            kind: Kind::Object(attributes),
            value,
            sent,
            is_sensitive: false,
        }
    }

    /// The element of `collection` that a request for single members has sent, or else the collection.
    pub(super) fn sent_member(&self, collection: &Attribute) -> Self {
        let part = Self {
            sent: self.sent,
            ..self.attribute(collection)
        };
        if part.is_sensitive {
            return part;
        }
        let element = best_fit(elements(part.value), self.sent);
        element
            .and_then(|value| part.element(value, self.sent))
            .unwrap_or(part)
    }

    pub(super) fn path(&self) -> &AttributePath {
        &self.path
    }

    fn itself(&self, rest: &[String]) -> Found {
        Found {
            path: self.path.clone(),
            rest: if self.is_sensitive {
                Vec::new()
            } else {
                rest.to_vec()
            },
            is_doubtful: false,
        }
    }

    /// The argument at `steps`, which may start with wrappers.
    pub(super) fn find_wrapped(&self, steps: &[String]) -> Option<Found> {
        let mut doubtful = None;
        for (start, step) in steps.iter().enumerate().take(MAX_WRAPPERS + 1) {
            match self.find(&steps[start..]) {
                Some(found) if !found.is_doubtful => return Some(found),
                found => doubtful = doubtful.or(found),
            }
            // An object or array of the request is no wrapper.
            if matches!(self.sent.get(step), Some(Json::Object(_) | Json::Array(_))) {
                break;
            }
        }
        doubtful
    }

    pub(super) fn find(&self, steps: &[String]) -> Option<Found> {
        if self.is_sensitive {
            return None;
        }
        self.member(steps).or_else(|| match steps {
            [name] => self.nested(name),
            _ => None,
        })
    }

    fn members(&self) -> &'static [Attribute] {
        match self.kind {
            Kind::Object(members) => members,
            _ => &[],
        }
    }

    fn arguments(&self) -> impl Iterator<Item = &'static Attribute> + use<> {
        self.members()
            .iter()
            .filter(|attribute| attribute.is_argument())
    }

    fn member(&self, steps: &[String]) -> Option<Found> {
        let by = |spellings: fn(&Attribute) -> Vec<String>| {
            let named = self.arguments().filter(|attribute| !attribute.inline);
            let matches = named.filter_map(|attribute| {
                let rest = spellings(attribute)
                    .iter()
                    .find_map(|name| after(name, steps))?;
                Some((attribute, rest))
            });
            // `owner`, `email` is inside `owner` rather than another spelling of `owner_email`.
            let (attribute, rest) = matches.min_by_key(|(attribute, rest)| {
                let own_steps = pointer::in_request(attribute).matches('/').count();
                (own_steps + rest.len() != steps.len(), rest.len())
            })?;
            Some(self.attribute(attribute).inside(rest))
        };
        by(in_request)
            .or_else(|| self.inlined(steps))
            .or_else(|| by(other_spellings))
    }

    /// The argument in the configured variant, or in the map of further properties.
    fn inlined(&self, steps: &[String]) -> Option<Found> {
        let inlined = self.arguments().filter(|attribute| attribute.inline);
        let parts = inlined.map(|attribute| self.attribute(attribute));
        parts.filter(|part| !part.value.is_null()).find_map(|part| {
            let found = match part.kind {
                // Pydantic puts the variant's name before its property.
                Kind::Object(_) => part.member(steps).or_else(|| part.member(steps.get(1..)?)),
                Kind::Map(_) => part.entry(steps),
                _ => Some(part.inside(steps)),
            }?;
            Some(if part.is_sensitive {
                part.itself(&[])
            } else {
                found
            })
        })
    }

    fn inside(&self, steps: &[String]) -> Found {
        let found = match self.kind {
            _ if self.is_sensitive || steps.is_empty() => None,
            Kind::Object(_) => self.member(steps),
            Kind::List(_) | Kind::Set(_) => self.in_element(steps),
            Kind::Map(_) => self.entry(steps),
            Kind::Json | Kind::Dynamic => None,
            _ => Some(Found {
                is_doubtful: true,
                ..self.itself(&[])
            }),
        };
        found.unwrap_or_else(|| self.itself(steps))
    }

    fn in_element(&self, steps: &[String]) -> Option<Found> {
        let (first, rest) = steps.split_first()?;
        let (index, rest) = match (first.parse::<usize>(), elements(self.value)) {
            (Ok(index), _) => (index, rest),
            // Rails and Go's decoder omit the index.
            (Err(_), [_]) => (0, steps),
            (Err(_), _) => return None,
        };
        let sent = self.sent.as_array().unwrap_or_default();
        let element = self.element(
            self.source_of(sent, index)?,
            sent.get(index).unwrap_or(&Json::Null),
        )?;
        Some(element.inside(rest))
    }

    /// The element from which the one at `index` in `sent` was made. A request may have a set in the server's order, and
    /// the elements of others too.
    fn source_of(&self, sent: &[Json], index: usize) -> Option<&'a Value> {
        let configured = elements(self.value);
        let is_aligned = sent.is_empty() || sent.len() == configured.len();
        let at_index = if is_aligned {
            configured.get(index)
        } else {
            None
        };
        match (self.kind, sent.get(index)) {
            (Kind::List(_), _) if is_aligned => at_index,
            (_, Some(element)) => best_fit(configured, element).or(at_index),
            (_, None) => at_index,
        }
    }

    fn entry(&self, steps: &[String]) -> Option<Found> {
        // A dotted path does not show which of its dots belong to a key.
        self.value.as_map()?.keys().find_map(|key| {
            let length = if steps.first() == Some(key) {
                1
            } else {
                key.split('.').count()
            };
            let (own, rest) = steps.split_at_checked(length)?;
            if own.join(".") != *key {
                return None;
            }
            Some(self.entry_at(key)?.inside(rest))
        })
    }

    /// The argument `name` at any depth, or the one that holds all of that name.
    fn nested(&self, name: &str) -> Option<Found> {
        let folded = fold(name);
        let has_name = |attribute: &Attribute| fold(&pointer::in_request(attribute)) == folded;
        if folded.is_empty() || self.sent.get(name).is_some() || self.members().iter().any(has_name)
        {
            return None;
        }
        let mut paths = Vec::new();
        self.collect(&has_name, &mut paths);
        let mut shared = paths.first()?.clone();
        while !paths.iter().all(|path| path.starts_with(&shared)) {
            shared.pop();
        }
        let rest = if paths.len() == 1 {
            Vec::new()
        } else {
            vec![name.to_owned()]
        };
        (shared != self.path).then_some(Found {
            path: shared,
            rest,
            is_doubtful: false,
        })
    }

    fn collect(&self, is_sought: &dyn Fn(&Attribute) -> bool, paths: &mut Vec<AttributePath>) {
        if self.is_sensitive || self.value.is_null() {
            return;
        }
        for attribute in self.arguments() {
            let part = self.attribute(attribute);
            if is_sought(attribute) {
                paths.push(part.path);
            } else {
                part.collect(is_sought, paths);
            }
        }
        let Some(kind) = self.kind.element() else {
            return;
        };
        for (index, value) in (0..).zip(plan_order(self.value)) {
            self.part(self.path.index(index), *kind, value, &Json::Null)
                .collect(is_sought, paths);
        }
        let keys = self
            .value
            .as_map()
            .into_iter()
            .flat_map(|entries| entries.keys());
        for part in keys.filter_map(|key| self.entry_at(key)) {
            part.collect(is_sought, paths);
        }
    }

    fn attribute(&self, attribute: &Attribute) -> Self {
        let sent = self.sent.pointer(&pointer::in_request(attribute));
        Self {
            path: self.path.attribute(attribute.name),
            kind: attribute.kind,
            value: member(self.value, attribute.name),
            sent: sent.unwrap_or(&Json::Null),
            is_sensitive: self.is_sensitive || is_sensitive(attribute),
        }
    }

    /// `value` is one of the elements.
    fn element(&self, value: &'a Value, sent: &'a Json) -> Option<Self> {
        let mut shown = (0..).zip(plan_order(self.value));
        let (index, _) = shown.find(|(_, element)| std::ptr::eq(*element, value))?;
        Some(self.part(self.path.index(index), *self.kind.element()?, value, sent))
    }

    fn entry_at(&self, key: &str) -> Option<Self> {
        let (value, sent) = (
            member(self.value, key),
            self.sent.get(key).unwrap_or(&Json::Null),
        );
        Some(self.part(self.path.key(key), *self.kind.element()?, value, sent))
    }

    fn part(&self, path: AttributePath, kind: Kind, value: &'a Value, sent: &'a Json) -> Self {
        Self {
            path,
            kind,
            value,
            sent,
            is_sensitive: self.is_sensitive,
        }
    }
}

fn in_request(attribute: &Attribute) -> Vec<String> {
    vec![pointer::in_request(attribute)]
}

/// A server may use the name in its responses, or omit the objects around a property.
fn other_spellings(attribute: &Attribute) -> Vec<String> {
    let place = pointer::in_request(attribute);
    let property = place.rsplit('/').next().unwrap_or_default();
    let stems = ENDINGS
        .iter()
        .filter_map(|ending| attribute.name.strip_suffix(ending));
    let in_response = pointer::of_attribute(attribute);
    let names = [property, in_response.as_str(), attribute.name]
        .into_iter()
        .chain(stems);
    names.map(str::to_owned).collect()
}

/// What follows `name` in `steps`. Case and separators are ignored, since validators often report the name in the
/// server's code: `DisplayName` for `display_name`.
fn after<'s>(name: &str, steps: &'s [String]) -> Option<&'s [String]> {
    let name = fold(name);
    let mut missing = name.as_str();
    for (position, step) in steps.iter().enumerate() {
        let step = fold(step);
        if step.is_empty() {
            return None;
        }
        missing = missing.strip_prefix(&step)?;
        if missing.is_empty() {
            return Some(&steps[position + 1..]);
        }
    }
    None
}

/// The one of `candidates` with the most scalars, all of which `sent` has.
fn best_fit<'v>(candidates: &'v [Value], sent: &Json) -> Option<&'v Value> {
    let mut texts: BTreeSet<String> = BTreeSet::new();
    embedded::walk("", sent, &mut |_, part| texts.extend(part.scalar_text()));
    let fitting: Vec<(usize, &Value)> = candidates
        .iter()
        .filter_map(|candidate| {
            let own = scalars(candidate);
            let fits = !own.is_empty() && own.iter().all(|text| texts.contains(text));
            fits.then_some((own.len(), candidate))
        })
        .collect();
    let most = fitting.iter().map(|(count, _)| *count).max()?;
    let mut best = fitting.into_iter().filter(|(count, _)| *count == most);
    let (_, found) = best.next()?;
    best.next().is_none().then_some(found)
}

pub(super) fn scalars(value: &Value) -> Vec<String> {
    let mut texts = Vec::new();
    value.walk(&mut |_, part| {
        texts.extend(argument(part));
        Walk::Into
    });
    texts
}
