//! Stores somebody else's object beside the one that a test creates, and notices a request that changes it.
//!
//! It has the same parents, and comes first in lists. So a request that lacks the own object's id, or has that of a
//! parent in its place, finds the foreign object.

use crate::request::Request;
use crate::route::Verb;
use crate::sample::{FIRST_SERIAL, Sampler};
use crate::schema::{Schema, members};
use crate::server::Exchange;
use crate::store::{Entry, Store};
use crate::{codec, words, write};
use serde_json::{Value, json};
use std::ops::Range;

/// Those of foreign objects, which are older than all others.
const SERIALS: Range<u64> = 50..FIRST_SERIAL;
/// The first serial of the objects that are only referred to.
const REFERRED: u64 = 20;

#[derive(Default)]
pub enum Foreign {
    #[default]
    Unwanted,
    /// The next create adds it.
    Wanted,
    Stored {
        key: String,
        value: Value,
    },
    /// What a request has done to it.
    Harmed(String),
}

impl Foreign {
    pub fn is_at(&self, path: &str) -> bool {
        matches!(self, Self::Stored { key, .. } if key == path)
    }
}

/// Adds the foreign object, if one is wanted and the new object `own` at `key` is one of many. `parents` are the values
/// that identify its parents, beside those in the request's URL.
pub fn add(
    request: &Request,
    store: &mut Store,
    key: &str,
    own: &mut Entry,
    object: &Schema,
    parents: &[Value],
) {
    if !matches!(store.foreign, Foreign::Wanted) {
        return;
    }
    // Later creates add parts of the same object, such as its members.
    store.foreign = Foreign::Unwanted;
    let Some(id) = own_id(request, own) else {
        return;
    };
    separate_references(request, own, object, &id);
    let in_path = request.arguments.iter().map(|value| codec::decode(value));
    let in_query = request.query.iter().map(|(_, value)| value.clone());
    let parents = parents.iter().filter_map(codec::text);
    let kept = Vec::from_iter(in_path.chain(in_query).chain(parents));
    let Some(other) = Other::new(request, own, object, id, kept) else {
        return;
    };
    if let Some(key) = other.key(key).filter(|key| store.key(key).is_none()) {
        let mut entry = other.entry(own, object);
        other.rename(request, &mut entry.value, object);
        let value = entry.value.clone();
        store.objects.insert(key.clone(), entry);
        store.foreign = Foreign::Stored { key, value };
    }
}

/// Notes it if the request has changed or deleted the foreign object.
pub fn check(store: &mut Store, exchange: &Exchange) {
    let Foreign::Stored { key, value } = &store.foreign else {
        return;
    };
    let deed = match store.objects.get(key) {
        None => "deleted",
        Some(entry) if entry.value != *value => "changed",
        Some(_) => return,
    };
    store.foreign = Foreign::Harmed(format!(
        "{} {} {deed} somebody else's object, {key}",
        exchange.method, exchange.path
    ));
}

/// `None` for a singleton.
fn own_id(request: &Request, own: &Entry) -> Option<String> {
    let in_path = request.arguments.last().filter(|_| request.route.is_item());
    own.id.clone().or(in_path.map(|id| codec::decode(id)))
}

/// Gives a generated reference such as `ownerId` another value than the object's own id.
fn separate_references(request: &Request, own: &mut Entry, object: &Schema, id: &str) {
    let holds_id = |value: &Value| codec::text(value).as_deref() == Some(id);
    let sent = request.body.to_string();
    let is_reference = |name: &str| {
        let noun = words::stem(words::without_id(name));
        let mut routes = request.document.routes.with_stems(&[&noun]);
        words::without_id(name) != name
            && !words::stem(request.route.noun()).ends_with(&noun)
            && !sent.contains(name)
            && routes.any(|route| route.verb == Verb::Get && route.is_item())
    };
    let holders = members(&own.value).filter(|(_, value)| holds_id(value));
    let (references, keys): (Vec<_>, Vec<_>) = holders
        .map(|(name, _)| name.clone())
        .partition(|name| is_reference(name));
    // Without a key of its own, the object may be known by that reference.
    if !keys.iter().any(|name| object.has(name)) {
        return;
    }
    for (serial, name) in (REFERRED..).zip(references) {
        let property = object.property(&name);
        own.value[&name] = Sampler::new(serial).id(&property, &property);
    }
}

/// How the foreign object differs from the test's own.
struct Other {
    serial: u64,
    id: String,
    own_id: String,
    /// The values that both have.
    kept: Vec<String>,
}

impl Other {
    /// `None` if the schema allows no second id.
    fn new(
        request: &Request,
        own: &Entry,
        object: &Schema,
        own_id: String,
        kept: Vec<String>,
    ) -> Option<Self> {
        let mut fields = members(&own.value);
        let field = fields.find(|(_, value)| codec::text(value).as_ref() == Some(&own_id));
        let field = field.map_or_else(|| object.unknown(), |(name, _)| object.property(name));
        let route = request.route;
        let item = route
            .is_item()
            .then_some(route)
            .or(request.document.child(route));
        let parameter = item.and_then(|item| {
            let name = item.parameters.last()?;
            Some(&request.document.strictest_parameter(item, name)["schema"])
        });
        let parameter = parameter.unwrap_or(&Value::Null);
        let serials = SERIALS.chain(FIRST_SERIAL + 1..FIRST_SERIAL + 10);
        let mut ids =
            serials.map(|serial| (serial, write::new_id(request, serial, &field, parameter)));
        let (serial, id) = ids.find(|(_, id)| *id != own_id && !kept.contains(id))?;
        Some(Self {
            serial: serial.min(SERIALS.end - 1),
            id,
            own_id,
            kept,
        })
    }

    /// The own object's path with the other id.
    fn key(&self, own: &str) -> Option<String> {
        let mut segments = Vec::from_iter(own.split('/').map(str::to_owned));
        let own = segments
            .iter_mut()
            .rfind(|segment| codec::decode(segment.trim_end_matches(".json")) == self.own_id)?;
        let suffix = if own.ends_with(".json") { ".json" } else { "" };
        *own = codec::encode(&self.id) + suffix;
        Some(segments.join("/"))
    }

    fn entry(&self, own: &Entry, object: &Schema) -> Entry {
        let mut entry = Entry {
            serial: self.serial,
            id: Some(self.id.clone()),
            pending: None,
            ..own.clone()
        };
        self.alter(&mut entry.value, object);
        for value in entry.unreturned.values_mut() {
            self.alter(value, &object.unknown());
        }
        entry
    }

    /// Changes a name or a key that the request has sent, and that equals a parent's id only by chance.
    fn rename(&self, request: &Request, value: &mut Value, object: &Schema) {
        for (name, sent) in members(&request.body) {
            let property = object.property(name);
            let is_own_name = words::among(name, words::NAMES)
                && request.argument(name).is_none()
                && property.values().is_empty();
            if is_own_name && sent.is_string() && value.get(name) == Some(sent) {
                value[name] = Sampler::new(self.serial).id(&property, &property);
            }
        }
    }

    /// Changes each string and number by which a lookup might find the object.
    fn alter(&self, value: &mut Value, schema: &Schema) {
        if value.is_object() {
            let schema = schema.narrow(value);
            for (name, member) in value.as_object_mut().into_iter().flatten() {
                self.alter(member, &schema.member(name));
            }
            return;
        }
        let Some(text) = codec::text(value).filter(|_| !value.is_boolean()) else {
            return;
        };
        let other = if text == self.own_id {
            self.id.clone()
        } else if self.kept.contains(&text) || !schema.values().is_empty() {
            return;
        } else {
            codec::text(&Sampler::new(self.serial).id(schema, schema)).unwrap_or(text)
        };
        *value = match other.parse::<serde_json::Number>() {
            Ok(number) if value.is_number() => number.into(),
            _ if value.is_number() => json!(self.serial),
            _ => json!(other),
        };
    }
}
