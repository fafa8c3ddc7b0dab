//! Implements `gen_search::Server` for the live test: takes the sample values of a search from the fixture, and sends
//! its requests to the real server through the ownership check.

use super::modelled_update::ModelledUpdate;
use crate::fixture::{self, Fixture, Instance};
use crate::plan::{Adjustments, is_harmless};
use crate::server::{Exchange, Object, Parameters, Route, Scope, Takes, decoded};
use crate::{body, table};
use gen_search::{BODY, Call, Creation, Family, PATH, Proof, QUERY, Response, Sample, tree};
use serde_json::{Value as Json, json};
use std::time::Duration;
use tfsdk_rest::observe::HttpRequest;

pub struct Host<'a> {
    fixture: Fixture<'a>,
    family: &'a Family,
    /// The model's create, which has the server and the constant headers.
    base: Route,
    /// The headers of the sample.
    headers: Vec<(String, String)>,
    /// The objects that the search has tried to create, the latest last.
    instances: Vec<Instance>,
    /// The journal index of the latest object, and a copy of it with the model's routes.
    modelled: Option<(usize, Object)>,
    modelled_update: ModelledUpdate<'a>,
    /// The indexes of the deletes that the server has accepted.
    tried_deletes: Vec<usize>,
    /// The adjustments of the sample values before the search.
    initial: Adjustments,
    /// Whether the resource exists only through a temporary entry, so that its create may not be one.
    is_assumed: bool,
    /// Why there is no sample, or why the ownership check refused it.
    obstacle: Option<String>,
}

impl<'a> Host<'a> {
    pub fn new(fixture: Fixture<'a>, family: &'a Family, is_assumed: bool) -> Self {
        let (test_plan, initial) = (
            fixture.test_plan,
            fixture.context.adjustments(&fixture.test_plan.type_name),
        );
        let with_texts = Adjustments {
            needs_texts: true,
            ..initial.clone()
        };
        fixture.context.adjust(&test_plan.type_name, with_texts);
        Self {
            family,
            base: Route::to_create(&test_plan.resource),
            headers: Vec::new(),
            instances: Vec::new(),
            modelled: None,
            modelled_update: ModelledUpdate::new(fixture.analysis, &test_plan.resource),
            tried_deletes: Vec::new(),
            initial,
            obstacle: None,
            is_assumed,
            fixture,
        }
    }

    /// Deletes the remaining objects. Returns why no object could be created, if so.
    pub async fn finish(mut self) -> Option<String> {
        let context = self.fixture.context;
        // The experiment makes its own adjustments, because some of them become entries.
        context.adjust(&self.fixture.test_plan.type_name, self.initial);
        // The model's routes help the cleanup only if they have another delete, and are not guessed.
        let delete = self.fixture.test_plan.resource.operations.delete.as_ref();
        let index = delete.and_then(|one| self.fixture.analysis.index_of(one));
        let is_other =
            index.is_some_and(|index| self.tried_deletes.iter().all(|one| *one != index));
        if let Some((index, modelled)) = self.modelled.filter(|_| is_other && !self.is_assumed) {
            context.server.update(index, |object| *object = modelled);
        }
        self.instances.reverse();
        self.fixture.tear_down(self.instances).await;
        self.obstacle
    }

    /// Configures the latest instance, and returns the create request that the provider would send for it.
    async fn configure(&mut self) -> Result<Sample, String> {
        let (test_plan, mut instance) = (
            self.fixture.test_plan,
            self.instances.pop().unwrap_or_default(),
        );
        let configured = self.fixture.configure(test_plan, &mut instance).await;
        self.instances.push(instance.clone());
        configured.map_err(|failure| failure.message)?;
        // Such a create may register a peer or a backend, which could break the server.
        let has_address = [self.fixture.context.sink.as_str(), ".invalid"]
            .iter()
            .any(|one| body::mentions(&instance.config, one));
        if has_address && self.is_assumed && !test_plan.is_named {
            let name = self.fixture.analysis.short(&test_plan.type_name);
            return Err(format!(
                "it needs an address that the server may call, so it is tried only when you name `{name}` on the command line"
            ));
        }
        test_plan.add_provider_values(&self.fixture.analysis.model, &mut instance.config);
        let request = test_plan.codec().create(&instance.config.to_string())?;
        let mut sample =
            json!({BODY: serde_json::from_slice::<Json>(&request.body).unwrap_or_default()});
        for (name, value) in self
            .base
            .get(&self.family.create.path)
            .matches_path(&request.path)
            .unwrap_or_default()
        {
            sample[PATH][name] = value.into();
        }
        for (name, value) in &request.query {
            sample[QUERY][decoded(name)] = decoded(value).into();
        }
        self.headers = request.headers;
        Ok(Sample {
            marker: instance.marker,
            request: sample,
        })
    }

    async fn next_sample(&mut self) -> Option<Sample> {
        let sample = self.configure().await;
        sample.map_err(|why| self.obstacle = Some(why)).ok()
    }

    /// The call's route, and the parameters with its key.
    fn route(&self, call: &Call) -> (Route, Parameters) {
        let name = call
            .key()
            .and_then(|key| gen_model::naming::attribute(&key.name).ok());
        // The trailing `_` keeps the name apart from those of the parents' parameters.
        let name = format!("{}_", name.unwrap_or_else(|| "id".to_owned()));
        let mut route = self.base.to_call(call, &name);
        let documented = &self.fixture.analysis.api.operations[call.operation.index];
        route.takes = Takes::of_documented(documented, &self.fixture.test_plan.resource);
        let value = call.key().and_then(|key| tree::text(&key.value));
        (
            route,
            value.map(|value| (name, value)).into_iter().collect(),
        )
    }

    /// The scope of the latest object.
    fn scope(&self) -> Scope {
        let scope = |instance| self.fixture.scope(self.fixture.test_plan, instance);
        self.instances.last().map(scope).unwrap_or_default()
    }

    /// The request for `call`. An optional scope never takes the key, even if it is named like one.
    fn request(&self, call: &Call) -> Result<HttpRequest, String> {
        let (route, id) = self.route(call);
        if let Some((steps, _)) = &call.key
            && steps[0] == QUERY
            && let Some(name) = route.takes.attribute_in_query(&steps[1])
            && self.fixture.test_plan.is_optional_scope(name)
        {
            return Err("its key cannot be a scope".to_owned());
        }
        let request = route.request(&id, &self.scope());
        request.ok_or_else(|| "its key cannot be part of a path".to_owned())
    }

    async fn send(&self, request: Result<HttpRequest, String>) -> Response {
        let server = &self.fixture.context.server;
        server.take_traffic();
        let sent = match request {
            Ok(request) => server.send(&request).await,
            Err(why) => Err(why),
        };
        sent.map_or_else(
            |why| Response::new(0, Default::default(), why.into()),
            |one| response(&one),
        )
    }

    /// Records the values in `call` that differ from the sample, in case they make the object undeletable.
    fn note_changes(&self, call: &Call) {
        let Some(instance) = self.instances.last() else {
            return;
        };
        for (steps, value) in tree::leaves(&call.request[BODY]) {
            let names = steps
                .iter()
                .filter_map(|one| gen_model::naming::attribute(one).ok());
            let names = Vec::from_iter(names);
            // The steps may begin with an envelope, and end inside a collection.
            let paths = (0..names.len())
                .flat_map(|start| (start..names.len()).rev().map(move |end| start..=end));
            let mut paths = paths.map(|range| names[range].join("."));
            if let Some(path) = paths.find(|path| self.fixture.test_plan.attribute(path).is_some())
                && !body::covers(body::get(&instance.config, &path), value)
                && !body::get(&instance.config, &path).is_array()
            {
                self.fixture.note_change(instance, &path, value);
            }
        }
    }

    /// Tells the ownership check which read proves that the call's key is the object's, and sends the call.
    async fn write(&self, call: &Call, proof: &Proof, deletes: bool) -> Response {
        let (route, id) = self.route(call);
        let is_by_key = proof.call.key() == call.key();
        let (mut read, _) = self.route(&proof.call);
        if !is_by_key {
            let mut fixed = proof.call.clone();
            fixed.key = None;
            read = self.route(&fixed).0;
        }
        read.envelope = tree::pointer(&proof.envelope);
        let read = Some(read).filter(|_| !proof.lacks_key);
        if let Some((index, modelled)) = &self.modelled {
            let can_clean_up = modelled.delete.is_some() && !self.is_assumed;
            self.fixture.context.server.update(*index, |object| {
                (object.read, object.list) = if is_by_key {
                    (read, None)
                } else {
                    (None, read)
                };
                object.delete = Some(route.clone()).filter(|_| deletes);
                object.as_modelled = can_clean_up.then(|| Box::new(modelled.clone()));
                (object.writes, object.is_searched) = (vec![route.clone()], true);
                object.ids.retain(|known| {
                    id.iter()
                        .all(|(name, value)| known.get(name) == Some(value))
                });
            });
        }
        self.send(self.request(call)).await
    }
}

impl gen_search::Server for Host<'_> {
    async fn sample(&mut self) -> Option<Sample> {
        self.instances
            .push(self.fixture.instance(self.fixture.test_plan));
        self.next_sample().await
    }

    async fn revise(&mut self, rejected: &Response) -> Option<Sample> {
        let rejected = table::Response {
            status: rejected.status,
            body: rejected.body.clone(),
        };
        self.fixture
            .adjust(self.fixture.test_plan, self.instances.last()?, &rejected)?;
        self.next_sample().await
    }

    fn may_set(&self, name: &str) -> bool {
        gen_model::naming::attribute(name).is_ok_and(|name| {
            is_harmless(&name)
                && !self.fixture.test_plan.is_skipped(&name)
                && !self.fixture.test_plan.rules.contains_key(&name)
                && !self.fixture.test_plan.marks_deletion(&name, &true.into())
                && !self.fixture.test_plan.is_reference(&name)
                && !self.fixture.is_withheld(&name)
        })
    }

    async fn create(&mut self, call: &Call) -> Creation {
        self.modelled_update.note_create(call);
        let (server, instance) = (
            &self.fixture.context.server,
            self.instances.last().cloned().unwrap_or_default(),
        );
        let mut intent = fixture::intent(self.fixture.test_plan, &instance, self.scope());
        intent.object.is_read_guessed = self.is_assumed;
        // A read without a key is not that of a new object.
        if intent.object.is_singleton() && !self.fixture.test_plan.is_singleton() {
            intent.object.read = None;
        }
        let has_name = tree::leaves(&call.request).iter().any(|(steps, value)| {
            let name = gen_model::naming::attribute(tree::name(steps)).unwrap_or_default();
            tfsdk_conventions::id::marked().any(|one| one == name)
                && body::mentions(value, &instance.marker)
        });
        if has_name && intent.plain_name.as_ref().is_none_or(Json::is_null) {
            (intent.has_unique_name, intent.plain_name) = (true, None);
        }
        self.note_changes(call);
        server.learn_secrets(&call.request);
        server.expect_create(Some(intent));
        let mut request = self.request(call);
        request
            .iter_mut()
            .for_each(|request| request.headers.clone_from(&self.headers));
        let response = self.send(request).await;
        server.expect_create(None);
        if response.status == 0 {
            self.obstacle = response.body.as_str().map(str::to_owned);
        }
        let is_rejected = response.status != 0 && self.fixture.is_rejected(&instance).await;
        let index = server
            .latest(&instance.marker)
            .filter(|_| response.is_success());
        self.modelled = index.map(|index| (index, server.object(index)));
        Creation {
            response,
            is_rejected,
        }
    }

    async fn read(&mut self, call: &Call) -> Response {
        self.fixture.context.server.allow_read(self.route(call).0);
        let response = self.send(self.request(call)).await;
        self.modelled_update.note_read(&response);
        response
    }

    async fn update(&mut self, call: &Call, proof: &Proof) -> Response {
        if !self.is_assumed && self.modelled_update.makes_needless(call) {
            return self
                .send(Err("the update works without it".to_owned()))
                .await;
        }
        self.note_changes(call);
        let response = self.write(call, proof, false).await;
        self.modelled_update.note_update(call, &response);
        response
    }

    async fn delete(&mut self, call: &Call, proof: &Proof) -> Response {
        let response = self.write(call, proof, true).await;
        // The model's delete may have what a rejected delete lacked.
        self.tried_deletes
            .extend(response.is_success().then_some(call.operation.index));
        response
    }

    async fn forget(&mut self) {
        if let Some((index, _)) = self.modelled.take() {
            self.fixture.context.server.mark_gone(index).await;
        }
    }

    async fn wait(&mut self, time: Duration) -> bool {
        tokio::time::sleep(time).await;
        self.fixture.context.server.stopped().is_none()
    }
}

fn response(exchange: &Exchange) -> Response {
    let headers = exchange.headers.iter();
    let headers = headers.filter(|(name, _)| *name == "location" || name.as_str().ends_with("-id"));
    let headers = headers
        .filter_map(|(name, value)| Some((name.to_string(), value.to_str().ok()?.to_owned())));
    Response::new(exchange.status, headers.collect(), exchange.body.clone())
}
