//! Completes the outcome at the end of a live test's lifecycle: gives each check of each argument (a *cell*) that did
//! not run the reason why it was not tried or does not apply.

use super::Lifecycle;
use super::update::REPLACES;
use crate::body;
use crate::fix::derive::{ArgumentStatus, is_stated};
use crate::outcome::{Cause, Cell, Failure, NO_ARGUMENT, Step};
use crate::plan::{
    NEEDS_ALWAYS, NEEDS_SECOND_VALUE, NEEDS_VALUE, candidates, conflicting_attributes,
};
use gen_model::model::{Attribute, Body};
use gen_model::naming::singular;
use serde_json::Value as Json;
use std::collections::BTreeSet;

const UNSEEN: &str = "no response shows it";

impl Lifecycle<'_> {
    /// Fills each empty cell of `self.outcome` with its reason, and adds a note on the arguments that force a
    /// replacement.
    pub(super) fn explain_empty_cells(&mut self, has_created: bool) {
        if !has_created {
            if self.table.created.is_some() && self.fixture.expect_targets(self.test_plan).is_err()
            {
                let note = "the server accepts a create without the references that the test could not fill, so the mapping may make them `optional`";
                self.outcome.note(note.to_owned());
            }
            for [_, id] in &self.test_plan.pairs {
                if !self.test_plan.is_reference(id)
                    && let Some(why) = self.test_plan.pair_advice(id)
                {
                    self.outcome.note(format!("`{id}` was {why}"));
                }
            }
            // The create may have failed because one of these references was missing.
            let untried = self.test_plan.untried.iter();
            return (self.outcome.notes)
                .extend(untried.map(|(path, why)| format!("`{path}` was {why}")));
        }
        for (step, path) in std::mem::take(&mut self.unseen) {
            if !self.outcome.is_proven(step, &path) {
                let cell = match step {
                    Step::Drift => Cell::not_applicable(UNSEEN),
                    _ => self.unseen_cell(&path),
                };
                self.outcome
                    .cells
                    .retain(|key, old| *key != (step, path.clone()) || old.reason().is_none());
                self.outcome.record(step, &path, cell);
                self.outcome.unreturned.insert(path);
            }
        }
        self.check_duplicate_arguments();
        let rows = self.rows();
        for row in Vec::from_iter(rows.iter().filter(|row| self.is_in_scope(row))) {
            let reason = self.why_untried(row);
            for step in Step::CHECKS {
                if self.outcome.cell(step, row).is_none() {
                    let cell = self.why_inapplicable(step, row);
                    self.record(step, row, cell.unwrap_or_else(|| Cell::not_tried(&reason)));
                }
            }
        }
        for step in [
            Step::Plan,
            Step::Import,
            Step::DataSource,
            Step::List,
            Step::Destroy,
            Step::Disappears,
        ] {
            if let Some(cell) = self.ruled_out(step) {
                self.outcome.cells.insert((step, String::new()), cell);
            }
        }
        for (step, reason) in [
            (Step::DataSource, "the resource has no data source"),
            (Step::List, "the resource has no list operation"),
        ] {
            if self.outcome.cells.keys().all(|(own, _)| *own != step) {
                self.record(step, "", Cell::not_applicable(reason));
            }
        }
        self.outcome.lacking = self.lacking_properties();
        for name in self.outcome.lacking.clone() {
            if !self.may_be_ignored(&name) && self.outcome.scope.is_none() {
                self.record(Step::Create, &name, Cell::not_tried(NO_ARGUMENT));
            }
        }
        let replacing = rows
            .iter()
            .filter(|row| self.test_plan.replaces(row) && !self.test_plan.is_reference(row));
        let name = |row: &String| {
            Some(body::root(row))
                .filter(|root| self.test_plan.replaces(root))
                .unwrap_or(row)
                .to_owned()
        };
        let names = BTreeSet::from_iter(replacing.map(name));
        let names = Vec::from_iter(names.iter().map(|name| format!("`{name}`"))).join(", ");
        let note = format!("changing {names} forces replacement");
        self.outcome
            .remarks
            .extend((!names.is_empty()).then_some(note));
    }

    /// The cell for a value that no response shows. The server may have dropped it, unless it is a secret or the
    /// mapping says that responses lack it.
    fn unseen_cell(&self, path: &str) -> Cell {
        let mut paths = body::parents(path).chain([path]);
        let is_expected = |one: &Attribute| {
            one.sensitive || one.write_only || !one.is_readable() && is_stated(one, &["read"])
        };
        match paths.any(|own| self.test_plan.attribute(own).is_some_and(is_expected)) {
            true => Cell::not_applicable(UNSEEN),
            false => Cell::Limited(Failure::new(Cause::NotRead, UNSEEN).of(path)),
        }
    }

    fn why_inapplicable(&self, step: Step, path: &str) -> Option<Cell> {
        let is_change = matches!(step, Step::Update | Step::Drift | Step::Remove);
        let is_replaced = self.test_plan.replaces(path)
            || matches!(
                self.outcome.cell(Step::Update, path),
                Some(Cell::NotApplicable(_))
            ) && !self.outcome.unreturned.contains(path);
        let waiver = self.ruled_out(self.outcome.reported_step(&(step, path.to_owned())));
        match step {
            _ if is_change && is_replaced => Some(Cell::not_applicable(REPLACES)),
            _ if is_change && self.test_plan.marks_deletion(path, &true.into()) => Some(
                Cell::not_applicable("changing it would mark the object as deleted"),
            ),
            Step::Update | Step::Drift if self.has_one_choice(path) => {
                Some(Cell::not_applicable("it has only one value"))
            }
            Step::Create if self.test_plan.is_singleton() => {
                Some(Cell::not_applicable("the object always exists"))
            }
            Step::Remove => {
                let around = || self.why_not_removed(body::root(path)).filter(Cell::is_open);
                self.why_not_removed(path).or_else(around)
            }
            Step::Drift if self.outcome.unreturned.contains(path) => {
                Some(Cell::not_applicable(UNSEEN))
            }
            Step::Create => None,
            _ => waiver,
        }
    }

    /// Whether every object has the only value that the argument takes.
    fn has_one_choice(&self, path: &str) -> bool {
        let choices = self
            .test_plan
            .attribute(path)
            .and_then(crate::plan::choices);
        choices.is_some_and(|all| all.len() == 1)
            && !(body::get(&self.base, path).is_null()
                && body::is_empty(&self.stored(&self.initial, path)))
    }

    /// Why the argument cannot be added to the first configuration, if it conflicts with an argument there.
    pub(super) fn conflict(&self, path: &str) -> Option<String> {
        let root = body::root(path);
        let mut rivals =
            conflicting_attributes(&self.test_plan.resource.attributes, root).into_iter();
        let excluded = self.fixture.companions(path).excludes;
        let rival = rivals.find(|name| !self.base[name].is_null() && !excluded.contains(name))?;
        Some(format!(
            "it conflicts with `{rival}`; to test it in another run, give `{root}` a value under `create` in the overrides"
        ))
    }

    /// The reason to report for an argument that could have been checked, but was not.
    fn why_untried(&self, path: &str) -> String {
        let test_plan = self.test_plan;
        let mut own = (self.outcome.cells.iter())
            .filter(|((_, own), _)| !own.is_empty() && body::is_within(path, own));
        let earlier = own.find_map(|((step, _), cell)| match cell {
            Cell::Failed(_) => Some(format!("its {step} has failed")),
            Cell::NotTried(reason) => Some(reason.clone()),
            _ => None,
        });
        let probe = self.fixture.test_values(&self.subject.marker, path);
        let stored = Some(self.stored(&self.initial, path)).filter(|one| !one.is_null());
        let configured = body::get(&self.base, path);
        let is_sampled = self.sampled_paths().iter().any(|own| own == path);
        let value = probe
            .as_ref()
            .and_then(|one| one.new_value(configured, stored.as_ref(), &self.subject.marker));
        let reason = match self.statuses.get(path) {
            _ if test_plan.is_skipped(path) => "the overrides skip it",
            _ if let Some(reason) = self.conflict(path).or(earlier) => return reason,
            _ if let Some(reason) = test_plan.untried.get(path) => reason,
            _ if self.fixture.is_withheld(path) => {
                "an earlier test object with this argument could not be deleted"
            }
            _ if probe.is_none()
                && !test_plan.is_reference(path)
                && let Some(advice) = test_plan.reference_advice(path) =>
            {
                return advice;
            }
            Some(ArgumentStatus::Unusable(reason)) => reason,
            _ if is_sampled && (value.is_some() || test_plan.is_reference(path)) => {
                match self.can_recreate() {
                    true => "the test ended before this check",
                    false => "the test cannot create and delete another object",
                }
            }
            _ if *configured != Json::Null => NEEDS_SECOND_VALUE,
            _ if test_plan.needs_always(path) => NEEDS_ALWAYS,
            _ if value.is_some() && self.is_beyond_limit(path) => {
                "the resource has too many arguments for one run; `--attributes` tests them all"
            }
            _ if test_plan.given_value_count(path) > 0 => {
                "the test could not use the values that the overrides give it"
            }
            _ => NEEDS_VALUE,
        };
        reason.to_owned()
    }

    /// Whether `--attributes` would make the test try the argument.
    fn is_beyond_limit(&self, path: &str) -> bool {
        !self.context.options.every_attribute
            && self.original.is_none()
            && candidates(self.test_plan).iter().any(|own| own == path)
    }

    /// Whether the mapping may have left the property out.
    fn may_be_ignored(&self, property: &str) -> bool {
        let analysis = self.fixture.analysis;
        let entry = analysis
            .mapping
            .resources
            .get(analysis.short(&self.test_plan.type_name));
        let mut own = entry.into_iter().flat_map(|one| &one.attributes);
        // The argument for the objects in `tags` is `tag_ids`.
        let noun = |name: &str| {
            body::normalised(&singular(
                name.trim_end_matches("_ids").trim_end_matches("_id"),
            ))
        };
        own.any(|(name, one)| {
            one.ignore
                && (body::normalised(name) == body::normalised(property)
                    || noun(name) == noun(property))
        }) || analysis.mapping.rules.iter().any(|one| one.settings.ignore)
    }

    /// The writable properties of the create's request that have no attribute.
    fn lacking_properties(&self) -> Vec<String> {
        let (analysis, resource) = (self.fixture.analysis, &self.test_plan.resource);
        let create = &resource.operations.create;
        let object = || {
            let body = analysis.documented(create)?.body()?.schema.as_ref()?;
            let mut pointer = body::as_pointer(&create.wraps);
            pointer.extend(
                resource
                    .element
                    .iter()
                    .map(|element| body::as_pointer(&element.at)),
            );
            let schema = pointer
                .split('/')
                .skip(1)
                .try_fold(analysis.api.schema(body), |schema, key| {
                    Some(analysis.api.schema(&schema.property(key)?.schema))
                })?;
            // The request of an element has its whole parent.
            match resource.element {
                Some(_) => Some(analysis.api.schema(schema.element()?)),
                None => Some(schema),
            }
        };
        let takes_any_property = resource
            .attributes
            .values()
            .any(|one| one.whole || one.is_form());
        let object = object().filter(|_| create.body == Body::ByMethod && !takes_any_property);
        let has_attribute = |name: &String| {
            let mut all = resource.attributes.values();
            let mut parameters = create.path_parameters.iter().flat_map(<[_; 2]>::from);
            all.any(|one| one.request_path().first() == Some(name) || one.wire == *name)
                || parameters.any(|one| body::normalised(one) == body::normalised(name))
        };
        let all = object.iter().flat_map(|one| one.properties());
        all.filter(|one| !analysis.api.schema(&one.schema).read_only && !has_attribute(&one.name))
            .map(|one| one.name.clone())
            .collect()
    }
}
