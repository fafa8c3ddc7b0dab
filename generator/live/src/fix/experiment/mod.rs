//! Runs the *experiment* for one resource: a fixed series of raw requests, whose observations fill a [`Table`]. The
//! model only encodes the requests: no decision of the provider is involved.
//!
//! ```text
//! POST  /pets    {"name": "tf-abc"}       the test object, with only what is required
//! PATCH /pets/7  {"motto": "tf-abc-1"}    a test value for each argument in turn, then a read
//! PATCH /pets/7  {"motto": null}          and each way to remove it, until one works
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | How is a request encoded, and sent? | `encoding`, `requests`, `send`, `update` |
//! | Which create does the server accept, and what is the object's id? | `create`, `identify` |
//! | Which values does the server generate? | `second_object` |
//! | How is the list paged, and does it agree with the read? | `pagination`, `list`, `early_list` |
//! | Does a query make the read return more? | `selection` |
//! | Which arguments does a create need? | `omission`, `variants` |
//! | Which requests does each argument get? | `arguments`, `test_value`, `rename` |
//! | Does the server respell or sort a value? | `series`, `sorting` |
//! | Which update request works? | `working_update`, `dialect`, `other_operations`, `put_fallback` |
//! | Does a second update erase the first, or get ignored? | `merging`, `request_token` |
//! | Is an error due to the argument? | `controls` |
//! | Does an argument need or exclude another? | `companions` |
//! | Which request removes an argument, and is its default constant? | `removal`, `defaults` |
//! | Does a create store what no update does? | `create_only`, `create_values` |
//! | Is an argument a reference, or does it take any value? | `missing_target` |
//! | What does the read of a deleted object return? | `delete` |
//!
//! A [`Tracer`] looks for a test value in a read. A value is *stored* if the read after the write has it, perhaps
//! altered. A *borrowed* object is a singleton that existed before the test. A *withheld* argument is no longer sent,
//! because it may have made an object undeletable. The *record* is the saved result of an earlier run.
//!
//! The run's *token* is a few random letters that every made-up string has. An object's *marker* is the token with three
//! more letters, and identifies that object in responses. The *journal* lists the objects for the cleanup. The
//! *overrides* are the user's `--overrides` file, with test values and rules.

mod arguments;
mod companions;
mod controls;
mod create;
mod create_only;
mod create_values;
mod defaults;
mod delete;
mod dialect;
mod early_list;
mod encoding;

mod identify;
mod list;
mod merging;
mod missing_target;
mod omission;
mod other_operations;
mod pagination;
mod put_fallback;
mod removal;
mod rename;
mod request_token;
mod requests;
mod second_object;
mod selection;
mod send;
mod series;
mod sorting;
mod test_value;
mod update;
mod variants;
mod working_update;

pub use missing_target::rejects_missing_target;
pub use omission::dispensable_arguments;

use crate::context::Context;
use std::collections::BTreeSet;

use crate::fixture::{Fixture, Instance};
use crate::outcome::Recorded;
use crate::plan::TestPlan;

use crate::table::trace::Tracer;
use crate::table::{Table, Write};
use early_list::EarlyList;
use gen_lower::report::Analysis;
use list::After;
use requests::Requests;
use second_object::Deletes;
use serde_json::Value as Json;
use std::time::Duration;

/// An argument's path, and a value for it. Null leaves the argument out, or removes it.
type Assignment = (String, Json);

pub struct Settings<'a> {
    pub extent: Extent,
    /// Whether a refresh from the list may be proposed, for which the list must be compared with each read.
    pub may_propose_list_refresh: bool,
    /// The saved result of an earlier run. The arguments that it has proven may be left out.
    pub recorded: &'a Recorded,
    /// The arguments that a lifecycle of this run has found no fault with. They are left out too.
    pub settled: &'a BTreeSet<String>,
}

#[derive(Clone, Copy, PartialEq)]
pub enum Extent {
    Whole,
    /// Only the creates that omit required arguments, once a lifecycle has shown that objects can be deleted.
    Omissions,
    /// End before the updates if the creates call for `optional` or a query. The caller repeats it with those lines.
    UntilLinesAreFound,
}

/// A test object, with its latest read.
#[derive(Clone, Default)]
struct TestObject {
    instance: Instance,
    /// Its index in the journal.
    index: usize,
    /// Null once no read finds the object.
    read: Json,
    etag: Option<String>,
}

struct Experiment<'a> {
    context: &'a Context<'a>,
    test_plan: &'a TestPlan,
    fixture: Fixture<'a>,
    requests: Requests<'a>,
    recorded: &'a Recorded,
    settled: &'a BTreeSet<String>,
    object: TestObject,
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
    settings: Settings<'_>,
) -> Result<Table, String> {
    let fixture = Fixture::start(context, analysis, test_plans).await?;
    let resource = &fixture.test_plan.resource;
    let could_refresh_from_list = resource.why_read_singly().is_none();
    let compares_list = could_refresh_from_list
        && settings.settled.is_empty()
        && (settings.may_propose_list_refresh || resource.refreshes_from_list);
    let mut experiment = Experiment::new(fixture, settings.recorded, settings.settled);
    experiment.compares_list = compares_list;
    experiment.measure(settings.extent).await;
    Ok(experiment.finish().await)
}

impl<'a> Experiment<'a> {
    fn new(fixture: Fixture<'a>, recorded: &'a Recorded, settled: &'a BTreeSet<String>) -> Self {
        let (context, test_plan, analysis) = (fixture.context, fixture.test_plan, fixture.analysis);
        Self {
            context,
            test_plan,
            requests: Requests::new(test_plan, &analysis.model),
            compares_list: false,
            early_list: EarlyList::None,
            fixture,
            recorded,
            settled,
            object: TestObject::default(),
            longest_read_lag: update::FIRST_READ_LAG,
            instances: Vec::new(),
            table: Table {
                token: context.server.token.clone(),
                ..Table::default()
            },
        }
    }

    /// Removes what it has created.
    async fn finish(mut self) -> Table {
        self.instances.reverse();
        self.fixture.tear_down(self.instances).await;
        self.table
    }
}

impl Experiment<'_> {
    /// Sends the whole series and fills `self.table`.
    async fn measure(&mut self, extent: Extent) {
        let resource = &self.test_plan.resource;
        // Without a read nothing can be observed. An `element` of another object's list has no requests of its own.
        if resource.operations.read.is_none() || resource.element.is_some() {
            return;
        }
        self.fixture.report("probing the API");
        // The name carries the marker, so no first object has to show which other argument could.
        let has_own_name = self
            .test_plan
            .name
            .iter()
            .any(|name| !self.test_plan.is_overridden(name));
        if extent == Extent::Omissions && has_own_name {
            return self
                .omit(dispensable_arguments(self.test_plan, self.recorded))
                .await;
        }
        if self.create_first().await.is_none() {
            return;
        }
        if self.table.is_borrowed {
            return self.update_singleton().await;
        }
        if extent == Extent::Omissions {
            return self.omit_required().await;
        }
        self.measure_list().await;
        let deletes = self.compare_with_second_object().await;
        self.find_selection_for_create().await;
        if deletes == Deletes::Work {
            self.confirm_demands().await;
        }
        if self.table.is_unfinished {
            return;
        }
        // `omit_required` creates further objects, so it needs a delete that works.
        if extent == Extent::UntilLinesAreFound && deletes == Deletes::Work {
            self.omit_required().await;
            let has_needless_arguments = !self.table.needless.is_empty();
            let read_needs_query = !self.table.selection.paths.is_empty();
            self.table.is_unfinished = has_needless_arguments || read_needs_query;
            if self.table.is_unfinished {
                return;
            }
        }
        self.update_arguments().await;
        // The error for malformed JSON is recorded, so that no `gone` line takes it for a deleted object.
        self.write_invalid().await;
        // The test values that no update has stored. The last step tries them in creates.
        let unstored = self.unstored_values();
        self.rename().await;
        match deletes {
            Deletes::Untried => {
                // No second object has shown what a deletion looks like, so the test object must.
                self.delete(self.object.clone()).await;
            }
            Deletes::Work => self.measure_further_creates(&unstored).await,
            // Each further object would stay on the server.
            Deletes::Fail => return,
        }
        self.create_with_unstored(unstored).await;
    }

    /// Finds the pagination, compares the list with the read, and looks in it for exclusive flags. Each `allow_reuse`
    /// lets the next step take the latest response, so one request for the list can serve all three.
    async fn measure_list(&mut self) {
        self.find_pagination().await;
        self.context.server.allow_reuse();
        self.compare_with_list(&self.object.clone(), After::Create)
            .await;
        self.context.server.allow_reuse();
        let (marker, read) = (&self.object.instance.marker, &self.object.read);
        let element = self.fixture.exclude_exclusive_flags(marker, read).await;
        self.table.element = element.unwrap_or_default();
    }

    /// Tries the variants and defaults in further objects. If creates with `unstored` follow, it deletes the test object.
    async fn measure_further_creates(&mut self, unstored: &[Assignment]) {
        if !self.context.effort.is_quick {
            self.check_demands_of_variants().await;
            self.check_defaults().await;
        }
        // A test value that no read has shown may still have made the test object undeletable. Its delete shows that
        // before further objects get the same value.
        if !unstored.is_empty() {
            self.discard(&self.object.clone()).await;
        }
    }

    fn is_stopped(&self) -> bool {
        self.context.server.stopped().is_some()
    }

    fn tracer<'v>(&'v self, path: &str, value: &'v Json) -> Tracer<'v> {
        Tracer::new(self.test_plan, path, value, &self.table.token)
    }

    /// The values in a read, by attribute name. The values of `config` help to find the object inside an envelope.
    fn decoded(&self, config: &Json, read: &Json) -> Json {
        self.requests.decoded(config, read, &self.table.token)
    }

    /// The same for an object whose configuration is not at hand.
    fn decoded_read(&self, read: &Json) -> Json {
        self.decoded(&Json::Null, read)
    }

    /// The keys of the property in `object` that is named like the argument.
    fn property_keys(&self, path: &str, object: &Json) -> Option<Vec<String>> {
        self.tracer(path, &Json::Null).own_keys(object)
    }

    /// Changes what the test object is taken to be configured with, from which the next update is built. Sends nothing.
    fn assume_configured(&mut self, path: &str, value: Json) {
        crate::body::set(&mut self.object.instance.config, path, value);
    }

    /// Whether an update has made the test object unreadable, as `active: false` may.
    fn is_object_lost(&self) -> bool {
        self.object.read.is_null()
    }

    /// Whether the read after the update `write` has the argument's `value`, as sent or altered.
    fn is_stored(&self, path: &str, value: &Json, write: &Write) -> bool {
        let trace = self.tracer(path, value).in_update(write);
        trace.is_some_and(|trace| trace.is_stored())
    }
}
