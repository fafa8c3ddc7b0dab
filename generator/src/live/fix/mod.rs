//! Tries the candidates of a diagnosis on the server, and keeps those that help.

mod edit;
mod generalise;
mod yaml;

pub use edit::Addition;

use super::Context;
use super::diagnose::{self, Evidence};
use super::lifecycle::Focus;
use super::outcome::{Cause, Failure, Outcome, Step};
use crate::report::Analysis;
use serde_json::Value as Json;
use std::collections::BTreeMap;

/// Each trial is a whole lifecycle on the server.
const MOST_TRIALS: usize = 60;
/// How many candidates may be needed together before one check passes.
const MOST_STACKED: usize = 5;

/// The overlay for properties and parameters that the document lacks, beside the mapping.
pub const OVERLAY: &str = "live.overlay.yaml";
/// The keys of an entry that goes to that overlay.
pub const ACTIONS: [&str; 2] = ["actions", "-"];
const EMPTY_OVERLAY: &str =
    "overlay: 1.0.0\ninfo: {title: Found by gen test --live, version: \"1\"}\n";

/// Mapping entries of one resource that belong together.
#[derive(Clone, Debug, PartialEq)]
pub struct Fix {
    /// Keys below the resource, and the value.
    pub entries: Vec<(Vec<String>, Json)>,
    pub evidence: String,
}

impl Fix {
    pub fn new(keys: &[&str], value: Json, evidence: &str) -> Self {
        Self {
            entries: Vec::new(),
            evidence: evidence.to_owned(),
        }
        .and(keys, value)
    }

    pub fn and(mut self, keys: &[&str], value: Json) -> Self {
        self.entries
            .push((keys.iter().map(|&key| key.to_owned()).collect(), value));
        self
    }
}

/// The mapping, and how to analyse the document with another one.
pub struct Rebuild<'a> {
    pub mapping: String,
    /// The text of [`OVERLAY`], if the file exists.
    pub overlay: Option<String>,
    /// Takes a mapping and a further overlay.
    pub analyse: &'a dyn Fn(&str, Option<&str>) -> Option<Analysis>,
}

impl Rebuild<'_> {
    /// The new mapping, and the new overlay if that changes.
    fn files(&self, additions: &[Addition]) -> Option<(String, Option<String>)> {
        let (actions, mut entries) = split(additions);
        let Some(first) = actions.first() else {
            return Some((edit::apply(&self.mapping, &entries)?, None));
        };
        match (self.mapping.contains(OVERLAY), &self.overlay) {
            (true, Some(_)) => {}
            (false, None) => entries.push(Addition {
                keys: vec!["overlays".to_owned(), "-".to_owned()],
                value: OVERLAY.into(),
                evidence: first.evidence.clone(),
            }),
            // The file of that name is not this mapping's.
            _ => return None,
        }
        let overlay = edit::apply(self.overlay.as_deref().unwrap_or(EMPTY_OVERLAY), &actions)?;
        Some((edit::apply(&self.mapping, &entries)?, Some(overlay)))
    }
}

/// The overlay's additions, and the mapping's.
fn split(additions: &[Addition]) -> (Vec<Addition>, Vec<Addition>) {
    additions
        .iter()
        .cloned()
        .partition(|one| one.keys == ACTIONS)
}

/// What a candidate was tried against: the step, the cause, the attribute and the status of a rejection.
type Symptom = (Step, Cause, String, Option<u16>);

fn symptom(step: Step, failure: &Failure) -> Symptom {
    (
        step,
        failure.cause,
        failure.attribute.clone(),
        failure.rejection().map(|one| one.status),
    )
}

/// A mapping, and what one resource did with it.
struct Trial {
    additions: Vec<Addition>,
    analysis: Analysis,
    outcome: Outcome,
}

pub struct Fixer<'a> {
    context: &'a Context<'a>,
    rebuild: Option<Rebuild<'a>>,
    /// With the additions so far.
    pub analysis: Analysis,
    pub additions: Vec<Addition>,
    /// The latest result of each resource, or why it has none.
    pub outcomes: BTreeMap<String, Result<Outcome, String>>,
    /// Candidates that have been tried, by type name.
    refuted: BTreeMap<String, Vec<(Symptom, Fix)>>,
    trials: usize,
}

impl<'a> Fixer<'a> {
    pub fn new(context: &'a Context<'a>, analysis: Analysis, rebuild: Option<Rebuild<'a>>) -> Self {
        Self {
            context,
            rebuild,
            analysis,
            additions: Vec::new(),
            outcomes: BTreeMap::new(),
            refuted: BTreeMap::new(),
            trials: 0,
        }
    }

    /// Tests the resource, and with `--fix` goes on until no candidate helps.
    pub async fn test(&mut self, type_name: &str) {
        self.trials = 0;
        let mut result = self.context.test(&self.analysis, type_name, None).await;
        while let (Ok(outcome), true) = (&result, self.rebuild.is_some()) {
            let Some(trial) = self.improve(type_name, outcome).await else {
                break;
            };
            (self.additions, self.analysis, result) =
                (trial.additions, trial.analysis, Ok(trial.outcome));
        }
        self.outcomes.insert(type_name.to_owned(), result);
    }

    /// The mapping and the overlay with all additions; `None` if there are none.
    pub fn files(&self) -> Option<(String, Option<String>)> {
        let rebuild = self
            .rebuild
            .as_ref()
            .filter(|_| !self.additions.is_empty())?;
        rebuild.files(&self.additions)
    }

    /// The most likely candidate that the server has not refuted.
    pub fn suggestion(
        &self,
        type_name: &str,
        step: Step,
        failure: &Failure,
    ) -> Option<Vec<Addition>> {
        let candidates = self.candidates(&self.analysis, type_name, step, failure);
        // What this run has proved is not in question.
        let is_new = |one: &Addition| {
            one.keys == ACTIONS || self.additions.iter().all(|known| known.keys != one.keys)
        };
        candidates
            .iter()
            .map(|fix| self.located(type_name, fix))
            .find(|all| all.iter().all(is_new))
    }

    fn candidates(
        &self,
        analysis: &Analysis,
        type_name: &str,
        step: Step,
        failure: &Failure,
    ) -> Vec<Fix> {
        let Some(recipe) = self.context.options.planner(analysis).recipe(type_name) else {
            return Vec::new();
        };
        let server = &self.context.server;
        let mut all = diagnose::candidates(&Evidence {
            analysis,
            recipe: &recipe,
            step,
            failure,
            token: &server.token,
        });
        let is_harmless = |text: &str| server.mask(text) == text && !text.contains(&server.token);
        all.retain(|fix| {
            is_harmless(&fix.evidence)
                && fix
                    .entries
                    .iter()
                    .all(|(_, value)| is_harmless(&value.to_string()))
        });
        let refuted = self.refuted.get(type_name).map_or(&[][..], Vec::as_slice);
        all.retain(|fix| {
            !refuted.iter().any(|(known, other)| {
                *known == symptom(step, failure) && other.entries == fix.entries
            })
        });
        all
    }

    /// The entries of a fix as additions to the whole mapping, which knows attributes by their names before `rename`.
    fn located(&self, type_name: &str, fix: &Fix) -> Vec<Addition> {
        let short = self.analysis.short(type_name);
        let mapping = self
            .rebuild
            .as_ref()
            .and_then(|one| edit::parse(&one.mapping))
            .unwrap_or_default();
        let attributes = mapping["resources"][short]["attributes"].as_object();
        let addition = |(keys, value): &(Vec<String>, Json)| {
            let mut keys = keys.clone();
            if let [section, name, ..] = &mut keys[..]
                && section == "attributes"
            {
                let renamed = attributes
                    .into_iter()
                    .flatten()
                    .find(|(_, entry)| entry["rename"] == name.as_str());
                renamed.inspect(|(original, _)| name.clone_from(original));
            }
            if keys != ACTIONS {
                keys.splice(..0, ["resources".to_owned(), short.to_owned()]);
            }
            Addition {
                keys,
                value: value.clone(),
                evidence: fix.evidence.clone(),
            }
        };
        fix.entries.iter().map(addition).collect()
    }

    /// The first mapping under which a failed check passes and none gets worse.
    async fn improve(&mut self, type_name: &str, outcome: &Outcome) -> Option<Trial> {
        for (step, subject, failure) in outcome.failures() {
            let goal = Goal {
                type_name,
                step,
                subject,
                baseline: outcome,
            };
            if let Some(trial) = self.fix_import_at_once(&goal).await {
                return Some(trial);
            }
            let candidates = self.candidates(&self.analysis, type_name, step, failure);
            if let Some(trial) = self
                .search(&goal, self.additions.clone(), failure, candidates, 1)
                .await
            {
                return Some(trial);
            }
        }
        None
    }

    /// An import often differs in many attributes, whose first candidates one trial can confirm together.
    async fn fix_import_at_once(&mut self, goal: &Goal<'_>) -> Option<Trial> {
        let all = &goal.baseline.steps.get(&Step::Import)?.failures;
        if goal.step != Step::Import || all.len() < 2 || all[0].0 != goal.subject {
            return None;
        }
        let (mut additions, mut subjects) = (self.additions.clone(), Vec::new());
        for (subject, failure) in all {
            let fix = self
                .candidates(&self.analysis, goal.type_name, Step::Import, failure)
                .into_iter()
                .next();
            for addition in fix.iter().flat_map(|fix| self.located(goal.type_name, fix)) {
                subjects.push(subject);
                if !additions.contains(&addition) {
                    additions.push(addition);
                }
            }
        }
        if additions.len() < self.additions.len() + 2 {
            return None;
        }
        let trial = self.try_out(goal, additions).await?;
        let is_reached = subjects
            .iter()
            .all(|subject| Goal { subject, ..*goal }.is_reached(&trial.outcome));
        (is_reached && !trial.outcome.is_worse_than(goal.baseline)).then_some(trial)
    }

    async fn search(
        &mut self,
        goal: &Goal<'_>,
        base: Vec<Addition>,
        failure: &Failure,
        candidates: Vec<Fix>,
        depth: usize,
    ) -> Option<Trial> {
        for fix in candidates {
            let additions = [base.clone(), self.located(goal.type_name, &fix)].concat();
            // A line that only collides with the user's own is still worth suggesting.
            let is_writable = self
                .rebuild
                .as_ref()
                .is_some_and(|one| one.files(&additions).is_some());
            if depth == 1 && is_writable && self.may_try(goal.type_name) {
                let refuted = self.refuted.entry(goal.type_name.to_owned()).or_default();
                refuted.push((symptom(goal.step, failure), fix));
            }
            let Some(trial) = self.try_out(goal, additions).await else {
                continue;
            };
            if goal.is_met(&trial) {
                return Some(trial);
            }
            // The candidate may have uncovered the next problem of the same check.
            let mut failures = trial.outcome.failures();
            let next = failures
                .find(|(step, subject, _)| (*step, *subject) == (goal.step, goal.subject))
                .map(|(.., next)| next);
            if let Some(next) = next.filter(|next| {
                depth < MOST_STACKED && symptom(goal.step, next) != symptom(goal.step, failure)
            }) {
                let more = self.candidates(&trial.analysis, goal.type_name, goal.step, next);
                let stacked =
                    Box::pin(self.search(goal, trial.additions.clone(), next, more, depth + 1));
                if let Some(all) = stacked.await {
                    // The later candidates may be enough on their own.
                    let later = [&base, &all.additions[trial.additions.len()..]].concat();
                    let fewer = self.try_out(goal, later).await;
                    return fewer.filter(|one| goal.is_met(one)).or(Some(all));
                }
            }
        }
        None
    }

    fn may_try(&self, type_name: &str) -> bool {
        self.trials < MOST_TRIALS
            && self.context.server.stopped().is_none()
            && self.context.may_create(type_name)
    }

    fn analyse(&self, additions: &[Addition]) -> Option<Analysis> {
        let rebuild = self.rebuild.as_ref()?;
        rebuild.files(additions)?;
        // The overlay's file is written only at the end, so its new actions are passed separately.
        let (actions, entries) = split(additions);
        let overlay = edit::apply(EMPTY_OVERLAY, &actions).filter(|_| !actions.is_empty());
        (rebuild.analyse)(
            &edit::apply(&rebuild.mapping, &entries)?,
            overlay.as_deref(),
        )
    }

    /// `None` if the run has stopped, or the additions collide with the user's lines, are invalid, or add or remove a resource.
    async fn try_out(&mut self, goal: &Goal<'_>, additions: Vec<Addition>) -> Option<Trial> {
        let (server, type_name) = (&self.context.server, goal.type_name);
        if !self.may_try(type_name) {
            return None;
        }
        let analysis = self.analyse(&additions)?;
        if !self
            .analysis
            .model
            .resources
            .keys()
            .eq(analysis.model.resources.keys())
        {
            return None;
        }
        self.trials += 1;
        let new: Vec<_> = additions[self.additions.len()..]
            .iter()
            .map(Addition::line)
            .collect();
        (self.context.progress)(&format!("{type_name}: trying {}", new.join("; ")));
        let (step, subject) = (goal.step, goal.subject);
        let test = |is_alone| {
            self.context.test(
                &analysis,
                type_name,
                Some(Focus {
                    step,
                    subject,
                    is_alone,
                }),
            )
        };
        // Most candidates do not help, which a late check shows sooner on its own.
        let is_late = !matches!(
            step,
            Step::Create | Step::Plan | Step::Import | Step::DataSource | Step::List
        );
        let mut outcome = test(is_late).await.ok()?;
        if is_late && !outcome.has_failed(step, subject) && outcome.has_passed(Step::Create, "") {
            outcome = test(false).await.ok()?;
        }
        server.stopped().is_none().then_some(Trial {
            additions,
            analysis,
            outcome,
        })
    }
}

/// The check that a search wants to pass.
struct Goal<'a> {
    type_name: &'a str,
    step: Step,
    subject: &'a str,
    baseline: &'a Outcome,
}

impl Goal<'_> {
    fn is_met(&self, trial: &Trial) -> bool {
        self.is_reached(&trial.outcome) && !trial.outcome.is_worse_than(self.baseline)
    }

    /// A check that merely stops running is not a check that passes.
    fn is_reached(&self, outcome: &Outcome) -> bool {
        match self.step {
            // An import records only the attributes that differ.
            Step::Import if !self.subject.is_empty() => {
                // No mapping empties the plan for a shared collection, but that keeps the server's elements.
                let is_open = |(step, subject, failure): (Step, &str, &Failure)| {
                    step == Step::Import
                        && [self.subject, ""].contains(&subject)
                        && failure.cause != Cause::SharedCollection
                };
                outcome.steps.contains_key(&Step::Import) && !outcome.failures().any(is_open)
            }
            step => outcome.has_passed(step, self.subject),
        }
    }
}
