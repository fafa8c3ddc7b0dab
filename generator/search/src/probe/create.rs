//! Creates the test object, with as many *tracers* as the server accepts. A tracer is a distinct string that contains
//! the object's unique marker, so that the argument can be found in later responses.

use super::{Prober, Sample, Server};
use crate::call::Call;
use crate::document::{BODY, Input, Kind, PATH};
use crate::log::Purpose;
use crate::tree;
use serde_json::Value as Json;
use tfsdk_conventions::{fold, id};

const MAX_CREATES: usize = 16;
const MAX_TRACERS: usize = 6;

/// A string for the input that no other input or object has.
pub(super) fn tracer(input: &Input, number: usize, marker: &str) -> Option<Json> {
    let letter = char::from(b'a' + (number % 26) as u8);
    let text = format!("{marker}t{letter}");
    // An update adds a letter.
    matches!(input.kind, Kind::Text(longest) if text.len() < longest).then(|| text.into())
}

impl<S: Server> Prober<'_, S> {
    /// Sends variants of `sample` until the server accepts one, and logs each. If all are rejected, asks the caller for
    /// a corrected sample and starts again.
    pub(super) async fn create(&mut self, mut sample: Sample) -> Option<()> {
        loop {
            let mut rejection = None;
            for (request, is_minimal) in self.variants(&sample.request) {
                let is_tried = self
                    .record
                    .all(Purpose::Create)
                    .any(|one| one.call.request == request);
                if is_tried || !tree::mentions(&request, &sample.marker) {
                    continue;
                }
                let call = Call {
                    operation: self.family.create.clone(),
                    request,
                    key: None,
                };
                let creation = self.server.create(&call).await;
                self.record_call(Purpose::Create, call, creation.response.clone());
                if creation.response.is_success() {
                    return Some(());
                }
                let may_retry = creation.is_rejected
                    && !matches!(creation.response.status, 401 | 403 | 405 | 429);
                if !may_retry || self.record.observations.len() == MAX_CREATES {
                    return None;
                }
                if is_minimal || rejection.is_none() {
                    rejection = Some(creation.response);
                }
            }
            sample = self.server.revise(&rejection?).await?;
        }
    }

    /// The create requests to try in order, each with whether it is the minimal one.
    fn variants(&self, sample: &Json) -> [(Json, bool); 4] {
        let minimal = self.with_matching_names(self.with_tracers(sample, Self::is_needed), false);
        let named = self.with_matching_names(minimal.clone(), true);
        let is_free =
            |prober: &Self, input: &Input| prober.server.may_set(tree::name(&input.steps));
        let rich = self.with_tracers(&minimal, is_free);
        let mut without_id = minimal.clone();
        for input in self
            .family
            .create
            .body()
            .filter(|one| self.family.names_id(&one.name))
        {
            tree::remove(&mut without_id, &input.steps);
        }
        [
            (rich, false),
            (minimal, true),
            (self.with_tracers(&named, is_free), false),
            (without_id, false),
        ]
    }

    fn is_needed(&self, input: &Input) -> bool {
        let is_name =
            tfsdk_conventions::id::TITLES.contains(&self.family.stem(&input.name).as_str());
        is_name && self.family.own_parameter().is_none()
            || input.is_required && self.server.may_set(tree::name(&input.steps))
    }

    /// Adds tracers for the chosen strings at the top of the body and of its main object.
    fn with_tracers(&self, request: &Json, is_chosen: impl Fn(&Self, &Input) -> bool) -> Json {
        let (create, mut request) = (&self.family.create, request.clone());
        let object_path = create.main_object();
        let is_near = |one: &Input| one.parent() == object_path || one.parent() == [BODY];
        let unset_inputs = create.body().enumerate().filter(|(_, one)| {
            let property = tree::get(&request, one.property());
            let is_unset = property.is_null() || property.as_array().is_some_and(Vec::is_empty);
            is_near(one) && is_unset && is_chosen(self, one)
        });
        let traced = unset_inputs
            .filter_map(|(number, one)| Some((one, tracer(one, number, &self.record.marker)?)));
        for (input, value) in Vec::from_iter(traced.take(MAX_TRACERS)) {
            tree::put(&mut request, &input.steps, value);
        }
        request
    }

    /// Gives the name in the body and the name in the path the same value, because many servers compare them.
    fn with_matching_names(&self, mut request: Json, even_if_unset: bool) -> Json {
        let Some(parameter) = self.family.own_parameter() else {
            return request;
        };
        let stem = self.family.stem(&fold(parameter));
        let is_copy = |one: &&Input| {
            let own = self.family.stem(&one.name);
            let is_alike = own == stem || stem.is_empty() && id::is_name(&own);
            is_alike && (even_if_unset || !tree::get(&request, &one.steps).is_null())
        };
        if let Some(copy) = self.family.create.body().find(is_copy) {
            let both = [tree::get(&request, &copy.steps), &request[PATH][parameter]];
            let marked = both
                .into_iter()
                .find(|one| tree::mentions(one, &self.record.marker));
            if let Some(name) = marked.cloned() {
                tree::put(&mut request, &copy.steps, name.clone());
                request[PATH][parameter] = name;
            }
        }
        request
    }
}
