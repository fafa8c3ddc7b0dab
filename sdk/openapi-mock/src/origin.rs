//! Traces each value that the document forbids to its origin, so that a test can tell its own faults from the provider's.
//!
//! ```text
//! POST /pets         -> {"id": 7, "tag": "tag101"}    the mock makes up `tag`
//! PUT /pets/7 {"tag": "tag101"}                       too long for the update: the origin is the mock
//! PUT /pets/7 {"colour": "tag101"}                    the client has put it there
//! ```

use crate::description::{Departure, Scope};
use crate::request::{Refusal, Request};
use crate::respond::Reply;
use crate::route::Verb;
use crate::schema::{Schema, elements, members};
use crate::store::Store;
use crate::validate::Breach;
use crate::{codec, pointer, sample, words};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::pointer::escape;

/// A value of a request, or its absence, that the document forbids.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offence {
    /// A pointer that begins with `/path`, `/query`, `/header` or `/body`.
    pub at: String,
    /// Null if it is missing.
    pub value: Value,
    pub breach: Breach,
    pub origin: Origin,
    /// Some values that the document allows there.
    pub valid: Vec<Value>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Origin {
    /// The mock has made it up, and the client has sent it back.
    Mock,
    /// This key of the mapping overrules the document there.
    Mapping(String),
    /// The provider, or its configuration.
    Client,
}

impl Offence {
    /// The names of the parameter or the properties that lead to the value.
    pub fn names(&self) -> Vec<String> {
        names(&self.at).split_off(1)
    }
}

fn names(at: &str) -> Vec<String> {
    let mut steps = pointer::steps(at);
    steps.retain(|step| pointer::index(step).is_none() && step != pointer::EACH);
    steps
}

/// A value that a response had before any request.
struct Invention {
    operation: String,
    /// The pointer into the response.
    at: String,
}

/// What the mock remembers of one test.
#[derive(Default)]
pub(crate) struct Trace {
    departures: Vec<Departure>,
    /// All values of requests, as [`spelling`] has them.
    sent: BTreeSet<String>,
    /// By spelling.
    inventions: BTreeMap<String, Vec<Invention>>,
    /// By the index of the request.
    pub offences: BTreeMap<usize, Vec<Offence>>,
    /// The stored values that the schema of a read cannot have.
    pub misfits: Vec<Offence>,
}

impl Trace {
    pub fn new(departures: Vec<Departure>) -> Self {
        Self {
            departures,
            ..Self::default()
        }
    }

    pub fn note_refusals(&mut self, index: usize, request: &Request, refusals: &[Refusal]) {
        let mut offences = Vec::new();
        for refusal in refusals {
            let places = refusal.violations.iter().flat_map(|one| &one.places);
            for (at, breach) in places {
                let mut offence = Offence {
                    at: format!("{}{at}", refusal.at),
                    value: refusal.value.pointer(at).cloned().unwrap_or_default(),
                    breach: *breach,
                    origin: Origin::Client,
                    valid: valid_values(request, refusal, at),
                };
                if let Some(key) = self.overruling_key(request, &offence) {
                    offence.origin = Origin::Mapping(key.to_owned());
                } else if self.is_invented(request, &offence) {
                    offence.origin = Origin::Mock;
                }
                offences.push(offence);
            }
        }
        self.offences.insert(index, offences);
    }

    pub fn note_exchange(&mut self, request: &Request, reply: &Reply, store: &Store) {
        let in_path = request.arguments.iter().map(|one| codec::decode(one));
        let in_query = request.query.iter().map(|(_, text)| text.clone());
        self.sent.extend(in_path.chain(in_query));
        walk(&request.body, "", &mut |_, value| {
            self.sent.insert(spelling(value));
        });
        if reply.status >= 300 {
            return;
        }
        let body = serde_json::from_str(&reply.body).unwrap_or_default();
        walk(&body, "", &mut |at, value| {
            let spelling = spelling(value);
            if !self.sent.contains(&spelling) {
                self.inventions
                    .entry(spelling)
                    .or_default()
                    .push(Invention {
                        operation: request.route.name(),
                        at: at.to_owned(),
                    });
            }
        });
        if request.route.verb == Verb::Get
            && let Some(key) = store.find(request)
        {
            let object = request.document.payload(request.route);
            self.misfits = misfits(&object, &store.objects[&key].value);
        }
    }

    fn overruling_key(&self, request: &Request, offence: &Offence) -> Option<&str> {
        let is_absent = match &offence.value {
            Value::Null => true,
            value => [json!(""), json!([]), json!({})].contains(value),
        };
        let covers = |departure: &&Departure| {
            let (operation, at) = match &departure.scope {
                Scope::Value { operation, at } => (operation, at),
                Scope::Absence { operation, at } if is_absent => (operation, at),
                _ => return false,
            };
            let (own, offending) = (names(at), names(&offence.at));
            // A union does not show which of its members is at fault.
            let may_be_inside = offence.breach == Breach::Variant && own.starts_with(&offending);
            request.document.is_operation(operation, request.route)
                && (offending.starts_with(&own) || may_be_inside)
        };
        Some(&self.departures.iter().find(covers)?.key)
    }

    /// Whether a response had the value under the same name, where the document allows a valid one too.
    fn is_invented(&self, request: &Request, offence: &Offence) -> bool {
        let document = request.document;
        let Some(name) = offence.names().pop() else {
            return false;
        };
        let mut inventions = self
            .inventions
            .get(&spelling(&offence.value))
            .into_iter()
            .flatten();
        inventions.any(|invention| {
            let is_same_name = names(&invention.at).pop().is_some_and(|own| {
                match offence.at.starts_with("/body") {
                    true => own == name,
                    false => words::fold(&name).ends_with(&words::fold(&own)),
                }
            });
            let route = document.operation(&invention.operation);
            let body = route.map(|route| document.body(route.success(route.verb != Verb::Get).1));
            let at = document.inside_envelope(&invention.at);
            let schema = body.and_then(|body| pointer::schema_at(&body, at));
            is_same_name && schema.is_some_and(|schema| had_choice(&schema, offence))
        })
    }
}

/// Whether the mock could have returned a valid value. Otherwise the two schemas contradict each other.
fn had_choice(returned: &Schema, offence: &Offence) -> bool {
    match offence.breach {
        Breach::Limit => returned.values().is_empty() || has_valid_value(returned, offence),
        Breach::Enum | Breach::Variant => has_valid_value(returned, offence),
        // A URL has no types, so any string may be a number.
        Breach::Type => !offence.at.starts_with("/body") && is_any_string(returned),
        Breach::Missing | Breach::Form => false,
    }
}

fn has_valid_value(returned: &Schema, offence: &Offence) -> bool {
    offence.valid.iter().any(|one| returned.allows_scalar(one))
}

fn is_any_string(schema: &Schema) -> bool {
    let limits = ["enum", "format", "pattern"];
    schema.kind() == "string" && limits.iter().all(|key| schema.get(key).is_null())
}

/// The values with which the request would have no violation at the pointer `at`.
fn valid_values(request: &Request, refusal: &Refusal, at: &str) -> Vec<Value> {
    let document = request.document;
    let mut schema = document.schema(refusal.schema);
    let mut value = &refusal.value;
    for step in pointer::steps(at) {
        schema = pointer::below(&schema.narrow(value), &step).unwrap_or_else(|| schema.unknown());
        value = match pointer::index(&step) {
            Some(index) if value.is_array() => &value[index],
            _ => &value[&step],
        };
    }
    let mut candidates = sample::candidates(&schema);
    candidates.retain(|candidate| {
        let mut amended = refusal.value.clone();
        pointer::set(&mut amended, at, candidate.clone());
        let violations = request.violations(refusal.schema, &amended, refusal.is_partial);
        let mut places = violations.iter().flat_map(|one| &one.places);
        places.all(|(other, _)| !format!("{other}/").starts_with(&format!("{at}/")))
    });
    candidates
}

/// The strings of a stored object that its response has as numbers, and that are none.
fn misfits(object: &Schema, stored: &Value) -> Vec<Offence> {
    let misfits = members(stored).filter(|(name, value)| {
        let property = object.property(name);
        let is_number = matches!(property.kind(), "integer" | "number");
        is_number && value.is_string() && !property.admits(&codec::typed(&property, json!(value)))
    });
    let offences = misfits.map(|(name, value)| Offence {
        at: format!("/body/{}", escape(name)),
        value: value.clone(),
        breach: Breach::Limit,
        origin: Origin::Client,
        valid: vec![json!("1"), json!("2")],
    });
    offences.collect()
}

/// A scalar as a URL has it, and anything else as JSON.
fn spelling(value: &Value) -> String {
    codec::text(value).unwrap_or_else(|| value.to_string())
}

/// Visits `value` and everything in it, with the pointer.
fn walk(value: &Value, at: &str, visit: &mut impl FnMut(&str, &Value)) {
    visit(at, value);
    for (index, element) in elements(value).iter().enumerate() {
        walk(element, &format!("{at}/{index}"), visit);
    }
    for (name, member) in members(value) {
        walk(member, &format!("{at}/{}", escape(name)), visit);
    }
}
