//! Computes the status of each type once, for `gen review`, `gen report` and `gen package`: its review, its questions,
//! its live test, its page, and its changes since the last release.
//!
//! `inspection` gathers the parts that need the document, `live` reads the record of the live test, and `table` prints
//! the status for a terminal.

mod inspection;
mod live;
mod table;

pub use inspection::Inspection;

use super::arguments::InputArguments;
use super::released::{self, Since};
use super::{project, report};
use crate::evolve::Change;
use crate::examples;
use crate::files::Problem;
use crate::model::Provider;
use crate::report::Analysis;
use crate::view::{PageFinding, review_pages};
use gen_live::{RecordedVerdict, Summary};
use gen_review::findings::{Entry, Findings};
use gen_review::{SheetKind, Standing, State};
use serde::Serialize;
use std::collections::BTreeMap;
use std::path::Path;

#[derive(Debug, Serialize)]
pub struct Status {
    pub provider: String,
    /// Of the provider's own sheet.
    pub review: State,
    /// Those that belong to none of `types`.
    pub questions: Vec<Entry>,
    pub last_release: Option<String>,
    /// Those since the last release that belong to none of `types`.
    pub changes: Vec<Change>,
    /// The resources come first. A resource includes its data sources.
    pub types: Vec<TypeStatus>,
}

#[derive(Debug, Serialize)]
pub struct TypeStatus {
    /// As `gen review` takes it: `pet`, `data.door`.
    pub name: String,
    /// As its sheet has it: `acme_pet`, `data.acme_door`.
    pub address: String,
    pub kind: SheetKind,
    pub review: State,
    pub questions: Vec<Entry>,
    /// Only resources have a live test.
    pub live: Option<Summary>,
    /// Why its registry page is weak.
    pub page: Vec<PageFinding>,
    /// Since the last release.
    pub changes: Vec<Change>,
}

/// What to do if the overrides, or the record of the live test or of the release, cannot be read.
#[derive(Clone, Copy)]
pub enum IfUnreadable {
    Warn,
    /// For a reader who would not see the warning.
    Fail,
}

impl IfUnreadable {
    fn apply<T: Default>(
        self,
        read: Result<T, Problem>,
        input: &InputArguments,
    ) -> Result<T, Problem> {
        match (read, self) {
            (Err(problem), Self::Warn) => {
                report::message("warning", &problem, input.format);
                Ok(T::default())
            }
            (read, _) => read,
        }
    }
}

impl Status {
    pub fn of_analysis(
        input: &InputArguments,
        analysis: &Analysis,
        findings: &Findings,
        if_unreadable: IfUnreadable,
    ) -> Result<Self, Problem> {
        let model = &analysis.model;
        let folder = project::crate_folder(input, model);
        let inspection = Inspection::of_analysis(input, analysis, findings)?;
        let summaries = if_unreadable.apply(live::summaries(input, model, &folder), input)?;
        let since = if_unreadable.apply(released::since(input, model), input)?;
        Self::assemble(model, &folder, inspection, summaries, since)
    }

    /// `folder` is the model's crate.
    pub fn new(
        input: &InputArguments,
        model: &Provider,
        folder: &Path,
        inspection: Inspection,
    ) -> Result<Self, Problem> {
        let summaries = live::summaries(input, model, folder)?;
        let since = IfUnreadable::Warn.apply(released::since(input, model), input)?;
        Self::assemble(model, folder, inspection, summaries, since)
    }

    fn assemble(
        model: &Provider,
        folder: &Path,
        inspection: Inspection,
        mut summaries: BTreeMap<String, Summary>,
        since: Option<Since>,
    ) -> Result<Self, Problem> {
        let last_release = since.as_ref().map(|since| since.version.to_string());
        let mut changes = since.map(|since| since.changes).unwrap_or_default();
        let standings = inspection.standings(model);
        let (mut questions, mut questions_by_type) = inspection.into_questions();
        let mut pages = BTreeMap::<String, Vec<PageFinding>>::new();
        for finding in weak_pages(model, folder)? {
            let own = pages.entry(finding.type_name.clone()).or_default();
            own.push(finding);
        }
        let mut types = Vec::new();
        for standing in standings.types {
            let is_resource = standing.kind == SheetKind::Resource;
            let own_questions = questions_by_type.remove(&standing.type_name);
            let own_changes = changes
                .extract_if(.., |change| concerns(change, &standing, model))
                .collect();
            types.push(TypeStatus {
                live: is_resource.then(|| summaries.remove(&standing.address).unwrap_or_default()),
                page: pages.remove(&standing.address).unwrap_or_default(),
                questions: own_questions.unwrap_or_default(),
                changes: own_changes,
                name: standing.name,
                address: standing.address,
                kind: standing.kind,
                review: standing.state,
            });
        }
        questions.extend(questions_by_type.into_values().flatten());
        Ok(Self {
            provider: model.name.clone(),
            review: standings.provider,
            questions,
            last_release,
            changes,
            types,
        })
    }

    pub fn resources(&self) -> impl Iterator<Item = &TypeStatus> {
        self.types.iter().filter(|status| status.is_resource())
    }

    /// Those of the provider, and then those of each type.
    pub fn all_questions(&self) -> impl Iterator<Item = &Entry> {
        let of_types = self.types.iter().flat_map(|status| &status.questions);
        self.questions.iter().chain(of_types)
    }

    /// Whether every type is reviewed, every resource has passed the live test, and no question is open.
    pub fn is_ready(&self) -> bool {
        let is_open = |status: &TypeStatus| status.is_unreviewed() || status.is_unproven();
        !self.types.iter().any(is_open) && self.all_questions().next().is_none()
    }
}

impl TypeStatus {
    pub fn is_resource(&self) -> bool {
        self.kind == SheetKind::Resource
    }

    /// Whether it is recorded as failed, and no reason waives that.
    pub fn has_failed(&self) -> bool {
        self.live
            .as_ref()
            .is_some_and(|live| live.verdict == RecordedVerdict::Failed && live.waiver.is_none())
    }

    pub fn is_unreviewed(&self) -> bool {
        self.review != State::Reviewed
    }

    /// Whether it is unproven, and no reason excuses that.
    pub fn needs_test(&self) -> bool {
        self.is_unproven() && self.live.as_ref().is_some_and(|live| live.waiver.is_none())
    }

    /// Whether it is a resource that has not passed the live test as it is now.
    pub fn is_unproven(&self) -> bool {
        self.live
            .as_ref()
            .is_some_and(|live| live.verdict != RecordedVerdict::Passed || !live.stale.is_empty())
    }
}

/// The change that renames a type has its old name, and counts for the new one.
fn concerns(change: &Change, standing: &Standing, model: &Provider) -> bool {
    let name = model.without_prefix(change.new_name.as_ref().unwrap_or(&change.name));
    let kind = match change.kind {
        "resource" => SheetKind::Resource,
        "data source" if standing.data_sources.iter().any(|own| own == name) => return true,
        "data source" => SheetKind::DataSource,
        "action" => SheetKind::Action,
        "ephemeral resource" => SheetKind::EphemeralResource,
        _ => return false,
    };
    kind == standing.kind && name == model.without_prefix(&standing.type_name)
}

/// The faults of the resources' registry pages. `folder` is the crate, which may have handwritten examples.
pub fn weak_pages(model: &Provider, folder: &Path) -> Result<Vec<PageFinding>, Problem> {
    let own = examples::resources_with_own(model, folder)?;
    Ok(review_pages(model, &|name| own.contains(name)))
}
