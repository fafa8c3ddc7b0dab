//! Implements `gen_search::Server` for the live test: gives a search its sample values, sends its requests to the real
//! server, and deletes its objects afterwards.
//!
//! The search decides what to send, such as `POST /pets/drop {"id": 7}`. Like every write of the live test, that is sent
//! only if the ownership check finds that 7 is a test object.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which values does a create get? | `sample` |
//! | Which HTTP request does a call become? | `requests` |
//! | What do the ownership check and the cleanup need to know about a write? | `ownership` |

mod ownership;
mod requests;
mod sample;

use super::modelled_update::ModelledUpdate;
use crate::fixture::{Fixture, Instance};
use crate::plan::{Adjustments, is_harmless};
use crate::server::{Object, Route};
use crate::table;
use gen_search::{Call, Creation, Family, Proof, Response, Sample};
use ownership::Purpose;
use std::time::Duration;

/// The status of a response that stands for a request which was refused or failed. Its body is the reason.
const NOT_SENT: u16 = 0;

pub struct Host<'a> {
    fixture: Fixture<'a>,
    /// The candidate operations for each step of the resource's lifecycle.
    family: &'a Family,
    /// The model's create, which has the server and the constant headers.
    base: Route,
    /// The headers that the provider would send with the create.
    create_headers: Vec<(String, String)>,
    /// The objects that the search has tried to create, the latest last.
    instances: Vec<Instance>,
    /// The latest object, if its create has succeeded.
    latest: Option<Journaled>,
    modelled_update: ModelledUpdate<'a>,
    /// The indexes of the delete operations that the server has accepted.
    accepted_deletes: Vec<usize>,
    /// The adjustments of the sample values before the search.
    initial_adjustments: Adjustments,
    /// Whether the run has added the resource to the mapping in memory, to test a create that the provider does not
    /// use. Its operations are then guesses: even the create may create nothing.
    is_assumed: bool,
    /// Why there is no sample, or why the ownership check refused it.
    obstacle: Option<String>,
}

/// An entry of the journal, which records each test object with the routes that can find and delete it.
struct Journaled {
    index: usize,
    /// The entry as the create made it, with the model's routes. The search's writes replace those in the journal.
    as_modelled: Object,
}

impl<'a> Host<'a> {
    pub fn new(fixture: Fixture<'a>, family: &'a Family, is_assumed: bool) -> Self {
        let test_plan = fixture.test_plan;
        let initial_adjustments = fixture.context.adjustments(&test_plan.type_name);
        // The search recognises an object by its strings, so the optional ones are sent too.
        let with_texts = Adjustments {
            needs_texts: true,
            ..initial_adjustments.clone()
        };
        fixture.context.adjust(&test_plan.type_name, with_texts);
        Self {
            family,
            base: Route::to_create(&test_plan.resource),
            create_headers: Vec::new(),
            instances: Vec::new(),
            latest: None,
            modelled_update: ModelledUpdate::new(fixture.analysis, &test_plan.resource),
            accepted_deletes: Vec::new(),
            initial_adjustments,
            obstacle: None,
            is_assumed,
            fixture,
        }
    }

    /// Deletes the remaining objects. Returns why no object could be created, if so.
    pub async fn finish(mut self) -> Option<String> {
        let context = self.fixture.context;
        let may_model_delete = self.has_untried_delete();
        // The experiment makes its own adjustments, because some of them become fixes.
        context.adjust(&self.fixture.test_plan.type_name, self.initial_adjustments);
        if may_model_delete && let Some(latest) = self.latest {
            context
                .server
                .update(latest.index, |object| *object = latest.as_modelled);
        }
        self.instances.reverse();
        self.fixture.tear_down(self.instances).await;
        self.obstacle
    }

    /// Whether the model's delete might remove an object that the search has left: it is not a guess, and the server has
    /// not already accepted it. One that the server rejected may work with the model's parameters.
    fn has_untried_delete(&self) -> bool {
        let delete = self.fixture.test_plan.resource.operations.delete.as_ref();
        let index = delete.and_then(|delete| self.fixture.analysis.index_of(delete));
        !self.is_assumed && index.is_some_and(|index| !self.accepted_deletes.contains(&index))
    }
}

impl gen_search::Server for Host<'_> {
    async fn sample(&mut self) -> Option<Sample> {
        self.instances
            .push(self.fixture.instance(self.fixture.test_plan));
        self.next_sample().await
    }

    async fn revise(&mut self, rejected: &Response) -> Option<Sample> {
        // The create was held back, and its values have been changed already.
        if rejected.status == NOT_SENT {
            return self.next_sample().await;
        }
        let rejected = table::Response {
            status: rejected.status,
            body: rejected.body.clone(),
        };
        self.fixture
            .adjust(self.fixture.test_plan, self.instances.last()?, &rejected)?;
        self.next_sample().await
    }

    fn may_set(&self, name: &str) -> bool {
        let Ok(name) = gen_model::naming::attribute(name) else {
            return false;
        };
        let test_plan = self.fixture.test_plan;
        let is_left_to_user = test_plan.is_skipped(&name) || test_plan.rules.contains_key(&name);
        let may_block_cleanup =
            test_plan.marks_deletion(&name, &true.into()) || self.fixture.is_withheld(&name);
        is_harmless(&name)
            && !test_plan.is_reference(&name)
            && !is_left_to_user
            && !may_block_cleanup
    }

    async fn create(&mut self, call: &Call) -> Creation {
        self.modelled_update.note_create(call);
        let instance = self.instances.last().cloned().unwrap_or_default();
        let response = self.send_create(call, &instance).await;
        let was_sent = response.status != NOT_SENT;
        let may_repeat = !was_sent
            && self
                .fixture
                .avoid_collision(self.fixture.test_plan, &instance);
        if !was_sent && !may_repeat {
            self.obstacle = response.body.as_str().map(str::to_owned);
        }
        // A failed create may have left an object. `is_rejected` deletes that, and returns whether none remains.
        let is_rejected = may_repeat || was_sent && self.fixture.is_rejected(&instance).await;
        self.latest = self.created_entry(&instance, &response);
        Creation {
            response,
            is_rejected,
        }
    }

    async fn read(&mut self, call: &Call) -> Response {
        // A read may be a `POST`, which would otherwise count as a write.
        self.fixture.context.server.allow_read(self.route(call));
        let response = self.send(self.request(call)).await;
        self.modelled_update.note_read(&response);
        response
    }

    /// `proof` is a read that has returned the test object with the key in `call`. The ownership check repeats it.
    async fn update(&mut self, call: &Call, proof: &Proof) -> Response {
        // Skips an operation that can store nothing beyond the model's working update. For an `Err`, `send` sends
        // nothing, and returns a `NOT_SENT` response.
        if !self.is_assumed && self.modelled_update.makes_needless(call) {
            return self
                .send(Err("the update works without it".to_owned()))
                .await;
        }
        self.note_changes(call);
        self.announce_write(call, proof, Purpose::Update);
        let response = self.send(self.request(call)).await;
        self.modelled_update.note_update(call, &response);
        response
    }

    async fn delete(&mut self, call: &Call, proof: &Proof) -> Response {
        self.announce_write(call, proof, Purpose::Delete);
        let response = self.send(self.request(call)).await;
        if response.is_success() {
            self.accepted_deletes.push(call.operation.index);
        }
        response
    }

    /// Reads have confirmed the deletion, so the cleanup can skip the object.
    async fn forget(&mut self) {
        if let Some(latest) = self.latest.take() {
            self.fixture.context.server.mark_gone(latest.index).await;
        }
    }

    /// Returns whether the search may continue, which it may not once the run is stopped.
    async fn wait(&mut self, time: Duration) -> bool {
        tokio::time::sleep(time).await;
        self.fixture.context.server.stopped().is_none()
    }
}
