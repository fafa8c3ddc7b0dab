//! A simulated server, on which inference runs the search without a network. It stores one object, matches values by
//! their names, and responds as the document's schemas describe.

mod layout;

use crate::call::Call;
use crate::conclude::{Structure, conclude};
use crate::document::{Family, Kind, PATH};
use crate::log::Response;
use crate::probe::{Creation, Proof, Sample, Server, probe};
use crate::tree;
use gen_input::openapi::Api;
use layout::{Layout, NAME, field};
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use std::task::{Context, Poll, Waker};
use std::time::Duration;
use tfsdk_conventions::collections::{IntoMap, OrderBy};
use tfsdk_conventions::fold;

/// The first generated key, large enough to differ from every other value.
const FIRST_KEY: u64 = 7_000_000_000_000;

/// How the values of samples start.
const MARKER: &str = "paperobject";

/// Whether a part of a mapping entry has a value of the simulated server, as a path through a map's key does. No document
/// or real server has it.
pub fn is_invented(entry: &Json) -> bool {
    entry.to_string().contains(MARKER)
}

/// Runs the search against a simulated server, and returns the structure that the schemas imply.
pub fn rehearse(api: &Api, family: &Family) -> Option<Structure> {
    let family = &family.without_uncertain_writes()?;
    let layouts = family
        .operations()
        .map(|one| (one.index, Layout::of(api, family, one)));
    let mut server = SimulatedServer {
        family,
        layouts: layouts.into_map(),
        has_location: api.operations[family.create.index]
            .responses
            .iter()
            .any(|one| {
                one.headers
                    .iter()
                    .any(|header| header.eq_ignore_ascii_case("location"))
            }),
        values: BTreeMap::new(),
        count: 0,
    };
    family
        .reads
        .iter()
        .find(|one| server.layouts[&one.index].has_object)?;
    // The simulated server never waits, so one poll completes the search.
    let search = std::pin::pin!(probe(family, &mut server));
    match search.poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(log) => conclude(family, &log).ok(),
        Poll::Pending => None,
    }
}

struct SimulatedServer<'a> {
    family: &'a Family,
    /// By the index of the operation.
    layouts: BTreeMap<usize, Layout>,
    has_location: bool,
    /// The values of the one stored object, by folded name; empty while there is none.
    values: BTreeMap<String, Json>,
    /// How many samples have been made.
    count: u8,
}

impl SimulatedServer<'_> {
    fn store(&mut self, call: &Call) {
        let sent = tree::leaves(&call.request).into_iter();
        for (steps, value) in
            sent.filter(|(steps, _)| call.key.as_ref().is_none_or(|(own, _)| own != steps))
        {
            self.values.insert(
                field(self.family, &fold(tree::name(&steps[1..]))),
                value.clone(),
            );
        }
    }

    /// The names of the keys that the server generates, the object's own id first.
    fn assigned(&self) -> Vec<&String> {
        let reads = self.family.reads.iter().chain([&self.family.create]);
        let mut all = Vec::from_iter(reads.flat_map(|one| &self.layouts[&one.index].keys));
        all.order_by_key(|name| !self.family.names_id(name));
        all
    }

    /// The value that an input of this name must have to reach the object.
    fn key_for(&self, name: &str) -> Option<&Json> {
        let family = self.family;
        let alike = |name: &str| {
            let stem = Some(family.stem(name)).filter(|stem| !stem.is_empty())?;
            self.values
                .keys()
                .find(|own| family.stem(own) == stem)
                .cloned()
        };
        let chosen = || {
            family
                .own_parameter()
                .map(|own| alike(&fold(own)).unwrap_or_else(|| NAME.to_owned()))
        };
        // An input named only after the object, such as `pet`, takes the key that the other operations take.
        let usual = || {
            family
                .operations()
                .skip(1)
                .find_map(|one| alike(&family.key_inputs(one).first()?.name))
        };
        let assigned = || {
            self.assigned()
                .into_iter()
                .find(|one| family.names_id(one))
                .cloned()
        };
        let sent = || {
            let mut inputs = family
                .create
                .body()
                .filter(|one| matches!(one.kind, Kind::Text(_) | Kind::Formatted));
            inputs
                .find(|one| family.may_name_key(&one.name))
                .map(|one| field(family, &one.name))
        };
        let other = || {
            alike(name)
                .or_else(chosen)
                .or_else(usual)
                .or_else(assigned)
                .or_else(sent)
        };
        self.values.get(name).or_else(|| self.values.get(&other()?))
    }

    fn reaches(&self, call: &Call) -> bool {
        let Some((steps, key)) = &call.key else {
            return true;
        };
        self.key_for(&fold(tree::name(&steps[1..])))
            .is_some_and(|own| tree::is_same(own, &key.value))
    }

    fn respond(&self, call: &Call) -> Response {
        match self.reaches(call) {
            true => {
                let body = self.layouts[&call.operation.index].filled(self.family, &self.values);
                Response::new(200, BTreeMap::new(), body)
            }
            false => Response::new(404, BTreeMap::new(), Json::Null),
        }
    }
}

impl Server for SimulatedServer<'_> {
    async fn sample(&mut self) -> Option<Sample> {
        self.count += 1;
        let (marker, mut request) = (format!("{MARKER}{}", self.count), json!({}));
        let required = self
            .family
            .create
            .inputs
            .iter()
            .filter(|one| one.is_required);
        for (number, input) in required.enumerate() {
            let value = match (&input.constant, &input.kind) {
                _ if self.family.is_scope(input) => format!("parent{number}").into(),
                (Some(constant), _) => constant.clone(),
                (_, Kind::Choice(all)) => all.first()?.clone(),
                (_, Kind::Integer(least)) if !input.is_in(PATH) => (*least).into(),
                (_, Kind::Other) => json!({}),
                _ => format!("{marker}r{number}").into(),
            };
            tree::put(&mut request, &input.steps, value);
        }
        Some(Sample { marker, request })
    }

    async fn revise(&mut self, _: &Response) -> Option<Sample> {
        None
    }

    fn may_set(&self, name: &str) -> bool {
        !self.family.names_id(&fold(name))
    }

    async fn create(&mut self, call: &Call) -> Creation {
        self.store(call);
        let chosen = self
            .family
            .own_parameter()
            .filter(|name| self.family.stem(&fold(name)).is_empty());
        if let Some(name) = chosen.and_then(|name| self.values.remove(&fold(name))) {
            self.values.entry(NAME.to_owned()).or_insert(name);
        }
        let names = Vec::from_iter(self.assigned().into_iter().cloned());
        let mut last = FIRST_KEY + 1000 * u64::from(self.count);
        for name in names {
            // `id` and `pet_id` are one value.
            let is_id = |name: &String| {
                self.family.names_id(name) && ["", "id"].contains(&self.family.stem(name).as_str())
            };
            let same = self
                .values
                .iter()
                .find(|(other, _)| is_id(&name) && is_id(other));
            last += 1;
            let value = same.map_or(last.into(), |(_, value)| value.clone());
            self.values.entry(name).or_insert(value);
        }
        let mut response = self.respond(call);
        let id = self
            .key_for("id")
            .and_then(tree::text)
            .filter(|_| self.has_location);
        response
            .headers
            .extend(id.map(|id| ("location".to_owned(), format!("/{id}"))));
        Creation {
            response,
            is_rejected: false,
        }
    }

    async fn read(&mut self, call: &Call) -> Response {
        self.respond(call)
    }

    async fn update(&mut self, call: &Call, _: &Proof) -> Response {
        if self.reaches(call) {
            self.store(call);
        }
        self.respond(call)
    }

    async fn delete(&mut self, call: &Call, _: &Proof) -> Response {
        let response = self.respond(call);
        if response.is_success() {
            self.values.clear();
        }
        response
    }

    async fn forget(&mut self) {}

    async fn wait(&mut self, _: Duration) -> bool {
        true
    }
}
