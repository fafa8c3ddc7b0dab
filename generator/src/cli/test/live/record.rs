//! Reads and writes `live.record.yaml`, and decides by it whether a live test has succeeded.

use super::{Arguments, files, problem};
use crate::files::Problem;
use crate::source;
use gen_live::{Comparison, Record, Report, Selection};
use gen_model::model::Provider;
use serde_json::{Value as Json, json};
use std::path::{Path, PathBuf};

const FILE: &str = "live.record.yaml";

pub struct RecordFile<'a> {
    arguments: &'a Arguments,
    path: PathBuf,
    /// Absent if there is no file, or if the command tests nothing.
    pub record: Option<Record>,
}

impl<'a> RecordFile<'a> {
    pub fn open(arguments: &'a Arguments, mapping: &Path) -> Result<Self, Problem> {
        let (path, live) = (mapping.with_file_name(FILE), &arguments.live);
        let is_needed = live.remaining || path.exists() && !live.cleanup && live.replay.is_none();
        let read = || Record::parse(&source::read_text(&path).map_err(|fault| fault.message)?);
        let record = is_needed.then(read).transpose().map_err(|why| {
            problem(
                format!("`{}` cannot be used: {why}", path.display()),
                "restore the file, or write a new one by a whole run with `--record`",
            )
        })?;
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

    /// `None` without a record, or if the run has stopped before its end.
    pub fn compare(&self, report: &Report) -> Option<Comparison> {
        let record = self.record.as_ref().filter(|_| report.stopped.is_none())?;
        Some(record.compare(report, self.is_whole()))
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
        let (is_whole, mut record) = (self.is_whole(), self.record.unwrap_or_default());
        record.update(report, is_whole);
        files::write(&self.path, record.to_string())
            .map_err(|why| problem(why, "check the folder and its permissions"))?;
        Ok(is_clean)
    }

    fn is_whole(&self) -> bool {
        self.arguments.resources.is_empty() && !self.arguments.live.remaining
    }
}
