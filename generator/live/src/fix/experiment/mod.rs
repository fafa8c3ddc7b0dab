//! Runs the live test's *experiment* for one resource: a fixed series of raw HTTP requests on test objects, whose
//! responses fill a [`Table`]. `derive` later turns that into mapping entries.
//!
//! It creates one object, the *subject*, and gives each argument in turn a recognisable value, a *tracer*. The model
//! only encodes the requests: no decision of the provider is involved.

mod arguments;
mod companions;
mod control;
mod create;
mod delete;
mod dependence;
mod dialect;
mod early_list;
mod list;
mod omission;
mod put_fallback;
mod removal;
mod requests;
mod selection;
mod traced_create;
mod update;

use crate::context::Context;
use crate::fixture::status::Pauses;
use crate::fixture::{Fixture, Instance};
use crate::outcome::Recorded;
use crate::plan::TestPlan;
use crate::server::Exchange;
use crate::table::trace::Tracer;
use crate::table::{Response, Table, Write};
use early_list::EarlyList;
use gen_lower::report::Analysis;
use gen_model::model::Fact;
use requests::Requests;
use serde_json::Value as Json;
use std::time::Duration;
use tfsdk_rest::observe::HttpRequest;

const LONGEST_BUSY: Duration = Duration::from_secs(30);

/// A test object, with its latest read.
#[derive(Clone, Default)]
struct Subject {
    instance: Instance,
    /// Its index in the journal.
    index: usize,
    read: Json,
    etag: Option<String>,
}

struct Experiment<'a> {
    context: &'a Context<'a>,
    test_plan: &'a TestPlan,
    fixture: Fixture<'a>,
    requests: Requests<'a>,
    recorded: &'a Recorded,
    subject: Subject,
    /// Whether each new value is also looked up in the list.
    compares_list: bool,
    early_list: EarlyList,
    /// How long a read may take to show an update.
    longest_read_lag: Duration,
    /// All objects that it has tried to create.
    instances: Vec<Instance>,
    table: Table,
}

/// Runs the experiment on the last of `test_plans`, and removes what it created.
///
/// # Errors
/// The provider cannot be configured.
pub async fn run(
    context: &Context<'_>,
    analysis: &Analysis,
    test_plans: &[TestPlan],
    may_fix: bool,
    may_end_early: bool,
    recorded: &Recorded,
) -> Result<Table, String> {
    let fixture = Fixture::start(context, analysis, test_plans).await?;
    let mut experiment = Experiment {
        context,
        test_plan: fixture.test_plan,
        requests: Requests::new(fixture.test_plan, &analysis.model),
        compares_list: fixture.test_plan.resource.why_read_singly().is_none()
            && (may_fix || Fact::RefreshesFromList.is_among(&fixture.test_plan.resource.reasons)),
        early_list: EarlyList::None,
        fixture,
        recorded,
        subject: Subject::default(),
        longest_read_lag: update::FIRST_READ_LAG,
        instances: Vec::new(),
        table: Table {
            token: context.server.token.clone(),
            ..Table::default()
        },
    };
    experiment.measure(may_end_early).await;
    experiment.instances.reverse();
    experiment.fixture.tear_down(experiment.instances).await;
    Ok(experiment.table)
}

impl Experiment<'_> {
    /// Sends the whole series and fills `self.table`: create, list, a second object, an update of each argument, rename
    /// and delete. Last come creates with the tracers that no update stored.
    async fn measure(&mut self, may_end_early: bool) {
        let resource = &self.test_plan.resource;
        // An element is written as a part of its parent.
        if resource.operations.read.is_none() || resource.element.is_some() {
            return;
        }
        self.fixture.report("probing the API");
        if self.create_first().await.is_none() {
            return;
        }
        if self.table.is_borrowed {
            return self.update_texts().await;
        }
        self.list().await;
        // One response serves all three.
        self.context.server.allow_reuse();
        self.compare_with_list(&self.subject.clone(), false).await;
        self.context.server.allow_reuse();
        self.exclude_exclusive_flags().await;
        let can_delete = self.compare_with_twin().await;
        self.select_configured().await;
        if may_end_early && can_delete == Some(true) {
            self.omit_required().await;
            self.table.is_unfinished =
                !self.table.needless.is_empty() || !self.table.selection.paths.is_empty();
            if self.table.is_unfinished {
                return;
            }
        }
        self.update_arguments().await;
        self.write_invalid().await;
        let pending = self.pending_tracers();
        self.rename().await;
        if can_delete.is_none() {
            self.delete(self.subject.clone()).await;
        }
        if can_delete == Some(true) && !self.context.effort.is_quick {
            self.check_demands_of_variants().await;
            self.check_defaults().await;
        }
        if can_delete != Some(false) && !pending.is_empty() {
            // A tracer that no read has shown may still have made the subject undeletable.
            if can_delete.is_some() {
                self.fixture.discard(&self.subject.instance.clone()).await;
                self.fixture
                    .delete_without_waiting(self.subject.index)
                    .await;
            }
            self.create_with_tracers(pending).await;
        }
    }

    fn is_stopped(&self) -> bool {
        self.context.server.stopped().is_some()
    }

    fn tracer<'v>(&'v self, path: &str, value: &'v Json) -> Tracer<'v> {
        Tracer::new(self.test_plan, path, value, &self.table.token)
    }

    fn is_stored(&self, path: &str, value: &Json, write: &Write) -> bool {
        let trace = self.tracer(path, value).in_update(write);
        trace.is_some_and(|one| one.is_stored())
    }

    /// Sends a write and waits for its task. The error has the status 0 if nothing was sent.
    async fn write(&mut self, request: &HttpRequest) -> Result<Exchange, Response> {
        self.context.server.take_traffic();
        self.discard_early_list();
        let exchange = self
            .send_patiently(request)
            .await
            .map_err(Response::unsent)?;
        if !exchange.is_success() {
            return Err((&exchange).into());
        }
        match self.fixture.finished_task(&exchange).await {
            Some(task) if task.has_failed() => Err(Response {
                status: exchange.status,
                body: task.last,
            }),
            task => {
                self.table.task = self.table.task.take().or(task);
                Ok(exchange)
            }
        }
    }

    /// Repeats a write that the server was too busy for, unless it may have created something.
    async fn send_patiently(&self, request: &HttpRequest) -> Result<Exchange, String> {
        let (server, mut pauses) = (&self.context.server, Pauses::within(LONGEST_BUSY));
        let objects = server.own_object_count();
        loop {
            let exchange = server.send(request).await?;
            let is_create = server.own_object_count() != objects;
            let is_busy = exchange.status == 429 || exchange.status == 503 && !is_create;
            if !is_busy || !pauses.next().await {
                return Ok(exchange);
            }
        }
    }

    /// Reads the object into `subject` once it is no longer busy. `seen` is the write's response.
    async fn refresh(&mut self, subject: &mut Subject, seen: &Json) -> Option<()> {
        let server = &self.context.server;
        subject.read = server.look_up(subject.index).await.found()?;
        for busy in [subject.read.clone(), seen.clone()] {
            let is_same_object = crate::body::is_marked(&busy, &subject.instance.marker);
            if is_same_object
                && let Some(settled) = self.fixture.settled(subject.index, &busy).await
            {
                self.table.settling.get_or_insert([busy, settled.clone()]);
                subject.read = settled;
                break;
            }
        }
        let traffic = server.traffic();
        subject.etag = traffic
            .last()
            .and_then(|read| read.header("etag"))
            .map(str::to_owned);
        Some(())
    }
}

impl Response {
    fn unsent(why: String) -> Self {
        Self {
            status: 0,
            body: why.into(),
        }
    }
}

impl From<&Exchange> for Response {
    fn from(exchange: &Exchange) -> Self {
        Self {
            status: exchange.status,
            body: exchange.body.clone(),
        }
    }
}
