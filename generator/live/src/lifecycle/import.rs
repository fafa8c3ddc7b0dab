//! Checks in the live test that the object can be imported, that the plan after the import is empty, and that an
//! update works from the imported state.
//! The report has one *row* for each argument path, with a [`Cell`] for the result of each step. [`Seen`] says how the
//! raw reads, which bypass the provider, showed an argument's value.

use super::Lifecycle;
use super::raw_reads::Seen;
use super::samples::Sample;
use crate::body;
use crate::fixture::{Instance, Planned};
use crate::outcome::{Cause, Cell, Checked, Failure, Step};
use crate::plan::import_id;
use gen_model::model::Equality;
use serde_json::Value as Json;
use tfsdk_testing::Action;
use tfsdk_testing::changes::{Change, Summary};

impl Lifecycle<'_> {
    /// Imports the test object under a second address, and records a failure for each avoidable change in its plan.
    pub(super) async fn import(&mut self) {
        self.is_importable = false;
        if self.try_begin(Step::Import) && !self.is_import_broken() {
            let address = format!("{}.imported", self.test_plan.type_name);
            let result = self.import_as(&address).await;
            self.fixture.terraform.forget(&address);
            self.record(Step::Import, "", result);
        }
    }

    /// Whether an import has failed, unless the provider has stopped only for a larger configuration than the first. The
    /// other arguments can then still be checked.
    fn is_import_broken(&self) -> bool {
        match self.outcome.cell(Step::Import, "") {
            Some(Cell::Failed(failure)) => {
                failure.cause != Cause::ProviderError || failure.config == self.base
            }
            _ => false,
        }
    }

    async fn import_as(&mut self, address: &str) -> Checked {
        let id = import_id(&self.test_plan.resource, &self.state());
        self.fixture.terraform.import(address, &id).await?;
        let Planned { plan, warning } = self
            .fixture
            .terraform
            .plan(address, &self.subject.config)
            .await?;
        if plan.action != Action::NoOp && plan.changes.is_empty() {
            return Err(self.unexpected_plan(&plan, "after an import"));
        }
        let mut has_fault = false;
        for change in &plan.changes {
            let path = self.attribute_prefix(&change.0);
            if let Some(cell) = self.import_fault(&plan, change) {
                has_fault = true;
                self.record(Step::Import, path, cell);
            }
        }
        let imported = self.fixture.terraform.attributes(address);
        let has_same_id = import_id(&self.test_plan.resource, &imported) == id;
        self.is_importable = !has_fault && has_same_id && plan.action != Action::Replace;
        for row in self.configured_rows("") {
            let is_changed = |(path, ..): &Change| body::is_related(path, &row);
            self.note_imported(
                &row,
                body::get(&imported, &row),
                plan.changes.iter().any(is_changed),
            );
        }
        let warning = self.record_warning(Step::Import, self.unless_reported(warning));
        if has_fault { Ok(()) } else { warning }
    }

    /// Updates the subject from the state of an import, which lacks all that only a create has returned or stored. If the
    /// update works only from the state of the create, the import has failed.
    pub(super) async fn update_after_import(&mut self, samples: &[Sample]) -> Checked {
        if !self.is_importable {
            return self.update(samples).await;
        }
        let Instance {
            address, config, ..
        } = self.subject.clone();
        let state = self.fixture.terraform.state(&address);
        let id = import_id(&self.test_plan.resource, &self.state());
        let result = match self.fixture.terraform.import(&address, &id).await {
            Ok(()) => self.update_imported(samples).await,
            failure => failure,
        };
        let Err(failure) = result else {
            return Ok(());
        };
        let failure = self.with_evidence(failure);
        let may_have_written = failure
            .traffic
            .iter()
            .any(|one| one.is_write() && one.status < 400);
        if may_have_written || failure.cause == Cause::Timeout {
            return Err(failure);
        }
        self.fixture.terraform.set_state(&address, state);
        self.subject.config = config;
        self.update(samples).await?;
        let message = format!("after an import, the update fails: {}", failure.message);
        self.record(
            Step::Import,
            "",
            Err(Box::new(Failure {
                message,
                has_occasion: true,
                ..*failure
            })),
        );
        Ok(())
    }

    /// The provider rightly warns that it cannot check a create-only secret of an imported object.
    async fn update_imported(&mut self, samples: &[Sample]) -> Checked {
        let is_unchecked_secret = |test: &Self, failure: &Failure| {
            let path = test.attribute_prefix(&failure.attribute);
            failure.cause == Cause::ProviderWarning
                && test.test_plan.replaces(path)
                && !test.is_visible(path)
        };
        match self.update(samples).await {
            Err(failure) if is_unchecked_secret(self, &failure) => {
                self.expect_empty_plan("after the update").await
            }
            result => result,
        }
    }

    /// Records the import's result for one argument. A value that only the import shows also proves its create and update.
    fn note_imported(&mut self, row: &str, imported: &Json, is_changed: bool) {
        let value = body::get(&self.subject.config, row);
        let is_shown = !body::is_empty(imported) && self.shows(row, imported, value) && !is_changed;
        if is_shown && matches!(self.seen.get(row), None | Some(Seen::Absent | Seen::Hidden)) {
            // No raw read showed the value but the import has it: it is in the id, or comes from a further request.
            self.seen.insert(row.to_owned(), Seen::Read);
            for step in [Step::Create, Step::Update] {
                if self.unseen.remove(&(step, row.to_owned())) {
                    self.record(step, row, Cell::Proven);
                }
            }
        }
        match self.unread_cell(row, "import does not set it") {
            Some(cell) if !is_shown => self.record(Step::Import, row, cell),
            _ => self.record_pass(Step::Import, row),
        }
    }

    /// The result to record for a change in the plan after an import; `None` if no provider could avoid the change.
    fn import_fault(&mut self, plan: &Summary, change: &Change) -> Option<Cell> {
        let ((path, before, after), mut own) = (change, plan.clone());
        own.changes = vec![change.clone()];
        let mut failure = self
            .unexpected_plan(&own, "after an import")
            .with_values(after, before);
        let name = self.attribute_prefix(path);
        // An import cannot know the version of a write-only value, so the next apply sends that value.
        if self
            .test_plan
            .resource
            .versions
            .values()
            .any(|version| version == name)
        {
            return None;
        }
        let Some(attribute) = self.test_plan.attribute(name) else {
            return Some(Cell::Failed(failure));
        };
        let mut around = self
            .seen
            .iter()
            .filter(|(own, _)| body::is_within(name, own));
        let seen = around.next_back().filter(|_| !after.is_null());
        let is_shared = self
            .test_plan
            .resource
            .owns_listed
            .iter()
            .any(|own| own == name)
            || tfsdk_conventions::LISTS_OF_CONTROLLERS.contains(&name);
        let is_marked = |value: &Json| body::mentions(value, &self.subject.marker);
        let is_respelled = before.is_string()
            && !body::is_empty(before)
            && after.is_string()
            && !self.test_plan.is_overridden(name)
            && is_marked(before) == is_marked(after)
            || before.to_string().eq_ignore_ascii_case(&after.to_string());
        match seen {
            Some((own, Seen::Unread(_))) => {
                return self.unread_cell(own, "import does not set it");
            }
            _ if plan.action == Action::Replace && attribute.replaces => {}
            _ if is_shared || attribute.equality == Equality::Subset => {
                failure.cause = Cause::SharedCollection
            }
            Some((_, Seen::Absent | Seen::Hidden))
                if body::is_empty(before) || attribute.sensitive =>
            {
                return None;
            }
            // A member that responses lack, in an object or a list that they have.
            Some(_) if body::is_empty(before) && !self.is_read(name) || attribute.sensitive => {
                self.outcome.unreturned.insert(name.to_owned());
                return None;
            }
            // The sample was not in the server's own spelling, which an import cannot know.
            Some((_, Seen::Read)) if is_respelled => {
                self.outcome.note(format!(
                    "the server normalizes `{name}`; after an import, write the value as the server returns it"
                ));
                return None;
            }
            _ => {}
        }
        Some(Cell::Failed(failure))
    }
}
