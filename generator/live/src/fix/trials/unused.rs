//! Finds the documented operations near a resource that nothing uses. The live test lists them in its report, and does
//! not accept a replacement as necessary while one of them might update the argument.

use super::Repair;
use super::proposals::lacks_delete;
use crate::body;
use crate::fix::derive::{Fix, is_stated};
use crate::fix::scope::uses;
use crate::outcome::{Cell, Outcome, Step};
use gen_input::openapi::{Method, Operation};

const MOST_SHOWN: usize = 6;

impl Repair<'_, '_> {
    /// The unused operations that a search may try, and those at or below the resource's URL or its create's folder.
    fn unused(&self) -> Vec<&Operation> {
        let (analysis, family) = (
            &self.best.analysis,
            self.context.options.searches.family(self.type_name),
        );
        let resource = analysis.model.resources.get(self.type_name);
        let read = resource.and_then(|one| analysis.documented(one.operations.read.as_ref()?));
        let url = read
            .map(|one| one.path.as_str())
            .filter(|path| path.ends_with(['}', '/']));
        // `/user/add` and `/user/get` have their siblings in `/user/`.
        let folder = family.as_ref().and_then(|family| {
            let (folder, _) = family.create.path.rsplit_once('/')?;
            let is_topic = folder.rsplit('/').next()?.starts_with(family.topic.last()?);
            is_topic.then(|| format!("{folder}/"))
        });
        let all = analysis
            .api
            .operations
            .iter()
            .enumerate()
            .filter(|(index, one)| {
                let is_near = url
                    .iter()
                    .copied()
                    .chain(folder.as_deref())
                    .any(|start| one.path.starts_with(start))
                    || family
                        .iter()
                        .flat_map(|all| all.operations())
                        .any(|own| own.index == *index);
                is_near
                    && !analysis.is_ignored(one)
                    && !analysis
                        .model
                        .resources
                        .values()
                        .any(|other| uses(analysis, other, *index))
            });
        all.map(|(_, one)| one).collect()
    }

    /// The first few unused operations as `METHOD /path`, writes first.
    pub(super) fn unused_calls(&self) -> Vec<String> {
        let mut all = self.unused();
        all.sort_by_key(|one| one.method == Method::Get);
        all.into_iter()
            .take(MOST_SHOWN)
            .map(Operation::call)
            .collect()
    }

    /// Records the update operation in `fix`, once tried, in `self.updates` for each argument that it may change.
    pub(super) fn note_update(&mut self, fix: &Fix, outcome: &Outcome) {
        let Some(call) = update_of(fix) else {
            return;
        };
        // An operation that fails for one argument may be no update at all.
        let has_failed = outcome
            .failures()
            .any(|((step, _), _)| *step == Step::Update);
        // Nothing suggests that a plain create is an upsert.
        let family = self.context.options.searches.family(self.type_name);
        let is_ruled_out = has_failed
            || family
                .iter()
                .flat_map(|all| &all.updates)
                .all(|one| one.call() != call);
        for (_, path) in self
            .best
            .outcome
            .cells
            .keys()
            .filter(|(step, _)| *step == Step::Update)
        {
            let known = self.updates.entry(path.clone()).or_default();
            *known = known.take().or((!is_ruled_out).then(|| call.to_owned()));
        }
    }

    fn has_tried_update(&self, call: &str) -> bool {
        let mut all = self.tried.iter().filter_map(|one| update_of(&one.fix));
        all.any(|own| own == call)
    }

    /// Marks a destroy without a delete as untried. Nothing proves that the API lacks one, so the mapping must say so.
    pub(super) fn flag_missing_delete(&self, outcome: &mut Outcome) -> Option<()> {
        let analysis = &self.best.analysis;
        let plan = self.test_plan()?;
        let cell = outcome.cells.get_mut(&(Step::Destroy, String::new()))?;
        if lacks_delete(analysis, &plan) && matches!(cell, Cell::NotApplicable(_)) {
            *cell = Cell::not_tried(
                "a destroy leaves the object on the server; name the operation that deletes it under `delete`, \
                 or confirm that there is none by setting `on_destroy` to `forget`",
            );
        }
        Some(())
    }

    /// Marks a forced replacement as untried if an unused write accepts the argument, and no trial has ruled it out.
    pub(super) fn flag_unproven_replacements(&self, outcome: &mut Outcome) -> Option<()> {
        let (api, unused) = (&self.best.analysis.api, self.unused());
        let plan = self.test_plan()?;
        for ((step, path), cell) in &mut outcome.cells {
            let Some(attribute) = plan
                .attribute(body::root(path))
                .filter(|_| *step == Step::Update)
            else {
                continue;
            };
            let takes_it = |one: &&&Operation| {
                let schema = one.body().and_then(|body| body.schema.as_ref());
                schema.is_some_and(|schema| {
                    api.schema(schema)
                        .property(&attribute.request_property())
                        .is_some()
                })
            };
            let mut others = unused
                .iter()
                .filter(takes_it)
                .filter(|one| !creates_another(one))
                .map(|one| one.call());
            let write = (self.updates.get(path).cloned().flatten())
                .or_else(|| others.find(|call| !self.has_tried_update(call)));

            let is_unconfirmed =
                plan.replaces(path) && !plan.is_key(path) && !is_stated(attribute, &["replace"]);
            if let Some(write) =
                write.filter(|_| is_unconfirmed && matches!(cell, Cell::NotApplicable(_)))
            {
                *cell = Cell::NotTried(format!(
                    "a change forces replacement, and the test could not show whether {write} stores it; \
                    name the operation that does under `update`, or confirm the replacement with `replace`"
                ));
            }
        }
        Some(())
    }
}

fn update_of(fix: &Fix) -> Option<&str> {
    let (_, call) = fix.entries.iter().find(|(keys, _)| *keys == ["update"])?;
    call.as_str()
}

fn creates_another(operation: &Operation) -> bool {
    let mut statuses = operation.responses.iter().map(|one| one.status.as_str());
    operation.method == Method::Post && statuses.find(|one| one.starts_with('2')) == Some("201")
}
