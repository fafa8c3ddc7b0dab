//! Collects the verdicts of a live test, and hands each to the caller as soon as it is known.

use super::alerts::Alerts;
use super::causes::Causes;
use super::presenter::Presenter;
use super::resource::{STOPPED, Writer};
use super::{Report, ResourceReport, Status};
use crate::context::{Context, SHARED_BY};
use crate::fix::mapping::Fixer;
use crate::fix::trials::Tested;
use gen_model::model::Provider;
use std::collections::BTreeMap;

const MOST_WITHOUT_GAPS: usize = 10;

pub type Save<'a> = &'a dyn Fn(&Report, &Provider) -> Result<(), String>;

pub struct Verdicts<'a> {
    context: &'a Context<'a>,
    /// How many tests the run has.
    total: usize,
    alerts: &'a Alerts<'a>,
    save: Option<Save<'a>>,
    pub(super) resources: BTreeMap<String, ResourceReport>,
}

impl<'a> Verdicts<'a> {
    pub fn new(
        context: &'a Context<'a>,
        total: usize,
        alerts: &'a Alerts<'a>,
        save: Option<Save<'a>>,
    ) -> Self {
        Self {
            context,
            total,
            alerts,
            save,
            resources: BTreeMap::new(),
        }
    }

    /// Takes the result of a test. One that the end of the run has cut short is neither saved nor announced, and
    /// has no verdict.
    pub fn add(&mut self, fixer: &Fixer, type_name: &str, result: Result<Tested, String>) {
        let context = self.context;
        let is_finished = context.server.stopped().is_none();
        let mut resource = match &result {
            Ok(tested) => Writer {
                context,
                fixer,
                tested,
                type_name,
            }
            .resource(),
            Err(reason) => ResourceReport::skipped(context, reason),
        };
        if !is_finished && result.is_ok() {
            resource.verdict = Status::Skipped;
            resource.skipped = Some(STOPPED.to_owned());
        }
        if is_finished {
            self.alert(type_name, &resource);
        }
        let line = resource.verdict_line(type_name, self.alerts.count(type_name) > 0);
        let mut report = Report::default();
        report.resources.insert(type_name.to_owned(), resource);
        report.note_hooks(&context.planner(&fixer.analysis), fixer);
        if is_finished
            && let Some(save) = self.save
            && let Err(why) = save(&report, &fixer.analysis.model)
        {
            context.server.stop(&why);
        }
        self.resources.append(&mut report.resources);
        if is_finished {
            self.announce(&format!("[{}/{}] {line}", self.resources.len(), self.total));
            let causes = Causes::of(&self.resources);
            // A short run's report follows soon enough.
            if self.total > MOST_WITHOUT_GAPS
                && let Some(gap) = self.resources[type_name].first_gap(&causes)
            {
                self.announce(&format!("  {gap}"));
            }
            for cause in causes.completed_by(type_name, SHARED_BY) {
                self.announce(&format!("shared cause: {cause}"));
            }
        }
    }

    /// Prints the first failure, unless the test has printed one. Under `--fix`, only the verdict says that it stays.
    fn alert(&self, type_name: &str, resource: &ResourceReport) {
        if let Some((step, problem)) = resource.problems().next()
            && self.alerts.count(type_name) == 0
        {
            let server = &self.context.server;
            self.alerts
                .add(Presenter { server }, type_name, step, problem);
        }
    }

    /// Announces the end of the first pass, which `count` types have left without a verdict.
    pub fn announce_existing(&self, count: usize) {
        if self.total > MOST_WITHOUT_GAPS && count > 0 && self.context.server.stopped().is_none() {
            self.announce(&format!(
                "creates are done; checking the arguments of {count} of {} resources",
                self.total
            ));
        }
    }

    /// Announces a result that other tests may have spoiled.
    pub fn postpone(&self, fixer: &Fixer, type_name: &str, tested: &Tested) {
        let context = self.context;
        if context.server.stopped().is_none() {
            let resource = Writer {
                context,
                fixer,
                tested,
                type_name,
            }
            .resource();
            self.announce(&format!(
                "[will be retested alone] {}",
                resource.verdict_line(type_name, self.alerts.count(type_name) > 0)
            ));
        }
    }

    fn announce(&self, line: &str) {
        self.alerts.announce(line);
    }
}
