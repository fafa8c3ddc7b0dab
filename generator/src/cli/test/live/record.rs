//! Reads and writes `live.record.yaml`, and decides by it whether a live test has succeeded.

use super::{Arguments, problem};
use crate::cli::{failures_file, project, proofs, report, whole_file};
use crate::files::Problem;
use gen_live::{Comparison, Record, Report, Selection};
use gen_model::model::Provider;
use serde_json::{Value as Json, json};
use std::path::{Path, PathBuf};

pub struct RecordFile<'a> {
    arguments: &'a Arguments,
    path: PathBuf,
    /// Absent if there is no file, or if the command tests nothing.
    pub record: Option<Record>,
}

impl<'a> RecordFile<'a> {
    pub fn open(arguments: &'a Arguments) -> Result<Self, Problem> {
        let path = project::live_record(&arguments.input, Path::new(""));
        let live = &arguments.live;
        // A recording run may have been stopped before its first verdict.
        let is_needed = live.remaining && !arguments.record
            || path.exists() && !live.cleanup && live.replay.is_none();
        let record = is_needed.then(|| proofs::read_record(&path)).transpose()?;
        if arguments.record {
            // A damaged file must not stop the run after its first resource.
            failures_file::read(&path)?;
        }
        Ok(Self {
            arguments,
            path,
            record,
        })
    }

    /// Adds the recorded types to `fixtures` in the overrides, so that a run of some proves as much as a whole one.
    pub fn add_fixtures(&self, overrides: &mut Json, model: &Provider) {
        let is_known = |name: &&String| self.record.iter().any(|one| one.has_destroyed(name));
        for name in model.resources.keys().filter(is_known) {
            match &mut overrides["fixtures"] {
                Json::Array(all) => all.push(name.as_str().into()),
                none => *none = json!([name]),
            }
        }
    }

    /// Names the resources that `--remaining` leaves out although their proof is stale.
    pub fn mention_stale(&self, model: &Provider) {
        let (Some(record), true) = (&self.record, self.arguments.live.remaining) else {
            return;
        };
        let folder = project::crate_folder(&self.arguments.input, model);
        let stale = record.stale(model, &|name| proofs::hook_code(model, &folder, name));
        let names = Vec::from_iter(stale.into_keys().filter(|name| record.has_passed(name)));
        if !names.is_empty() {
            let note = problem(
                format!(
                    "these resources have passed, but have changed since: {}",
                    names.join(" ")
                ),
                "to test them, name them in place of `--remaining`",
            );
            report::message("note", &note, self.arguments.input.format);
        }
    }

    /// With `--remaining`, leaves out the resources that have passed.
    pub fn narrow(&self, mut selection: Selection) -> Selection {
        if let Some(record) = self
            .record
            .as_ref()
            .filter(|_| self.arguments.live.remaining)
        {
            selection.tests.retain(|(name, _)| !record.has_passed(name));
            selection.skipped.retain(|name, _| !record.has_passed(name));
        }
        selection
    }

    /// Writes the results of a finished resource, so that a kill does not lose them.
    pub fn save(&self, report: &Report, model: &Provider) -> Result<(), String> {
        if report
            .resources
            .values()
            .all(|resource| resource.steps.is_empty())
        {
            return Ok(());
        }
        let folder = project::crate_folder(&self.arguments.input, model);
        // Hooks that did not run have proven nothing.
        let hooks = |name: &str| match tfsdk_rest::hooks::remote::is_connected() {
            true => proofs::hook_code(model, &folder, name),
            false => None,
        };
        self.edit(report, |record| {
            record.update(report, false);
            record.note_tested_with(report, model, &hooks);
            self.note_inputs(record);
        })
    }

    /// Changes the file as it is now, which may have the results of another run.
    fn edit(&self, report: &Report, change: impl FnOnce(&mut Record)) -> Result<(), String> {
        let _turn = whole_file::take_turn(&self.path);
        let mut record = match self.path.exists() {
            true => proofs::read_record(&self.path).map_err(|problem| problem.sentence)?,
            false => Record::default(),
        };
        change(&mut record);
        whole_file::write(&self.path, record.to_string())?;
        failures_file::update(&self.path, report)
    }

    /// Notes the inputs of this run, for the command that renews a stale proof. A path outside the record's folder is
    /// that of one machine, unless the user has written it relative to that folder.
    fn note_inputs(&self, record: &mut Record) {
        let (input, folder) = (&self.arguments.input, self.path.with_file_name(""));
        let relative = |path: &PathBuf| {
            let path = path
                .strip_prefix(&folder)
                .ok()
                .filter(|path| path.is_relative())?;
            Some(path.to_str()?.to_owned())
        };
        for (option, paths) in [
            ("spec", &input.spec[..]),
            ("mapping", input.mapping.as_slice()),
            ("overlay", &input.overlay),
            ("ref-root", input.ref_root.as_slice()),
            ("overrides", self.arguments.overrides.as_slice()),
        ] {
            record.note_input(option, paths.iter().filter_map(relative).collect());
        }
        let url = self.arguments.live.url.clone();
        let local = url.filter(|url| proofs::is_local(url));
        record.note_input(proofs::LIVE, Vec::from_iter(local));
    }

    /// `None` without a record, after a quick run, or if the run has stopped before its end.
    pub fn compare(&self, report: &Report) -> Option<Comparison> {
        if report.stopped.is_some() || self.arguments.live.quick {
            return None;
        }
        Some(self.record.as_ref()?.compare(report, self.is_whole()))
    }

    /// Writes the file under `--record`, and returns whether the run has succeeded.
    pub fn conclude(
        self,
        report: &Report,
        comparison: Option<&Comparison>,
    ) -> Result<bool, Problem> {
        let has_tested = report.passed + report.failed + report.incomplete() > 0
            || self.arguments.live.remaining;
        if report.stopped.is_some() || !has_tested {
            return Ok(report.is_success());
        }
        let is_clean = report.leftovers.is_empty();
        if !self.arguments.record {
            return Ok(comparison.map_or(report.is_success(), |one| is_clean && !one.is_worse()));
        }
        self.edit(report, |record| record.update(report, self.is_whole()))
            .map_err(|why| problem(why, "check the folder and its permissions"))?;
        Ok(is_clean)
    }

    fn is_whole(&self) -> bool {
        self.arguments.resources.is_empty() && !self.arguments.live.remaining
    }
}
