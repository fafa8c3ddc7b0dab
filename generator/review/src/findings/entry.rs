//! A question as reports show it, once for all resources that share it.

use super::lines::{self, Repairs};
use super::provider;
use super::question::{Question, Topic};
use crate::audit::finding::Outcomes;
use crate::audit::{Kind, Repair};
use crate::report::one_line;
use serde::Serialize;

/// The most resources that the text names.
const SHOWN: usize = 6;

#[derive(Clone, Debug, Serialize)]
pub struct Entry {
    /// The kind, and perhaps an attribute: `secret.shown/md5`.
    pub id: String,
    /// Type names; empty for a question about the provider.
    pub resources: Vec<String>,
    /// That of the first resource.
    pub message: String,
    /// `openapi.yaml:12:7`; empty if the place is not known.
    pub document: String,
    /// Lines to merge into the mapping, which end the question. Mostly there is one, or none.
    pub repair: Vec<String>,
    /// The resources that `repair` does not help.
    pub unrepaired: Vec<String>,
    pub dismissal: String,
    /// What follows from the repair and from the dismissal, if both are plausible.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub outcomes: Option<Outcomes>,
    /// Whether it is about a request or a response, which the mock follows, and not about the server's behaviour.
    #[serde(skip)]
    pub may_fail_on_mock: bool,
    #[serde(skip)]
    pub is_candidate: bool,
    /// Whether diagnostics report it for all `resources`.
    #[serde(skip)]
    pub is_warned: bool,
}

impl Entry {
    pub(super) fn of(group: &[&Question]) -> Self {
        let first = group[0];
        let unrepaired = group.iter().filter(|one| one.repair.is_none());
        Self {
            id: first.id.clone(),
            resources: group.iter().map(|one| one.type_name.clone()).collect(),
            message: one_line(&first.message),
            document: first.document.clone(),
            repair: Repairs::of(group).lines(),
            unrepaired: unrepaired.map(|one| one.type_name.clone()).collect(),
            dismissal: lines::dismissal(group),
            outcomes: first.repair.as_ref().and(first.outcomes.clone()),
            is_warned: group.iter().all(|one| one.is_warned),
            is_candidate: first.topic == Topic::Candidate,
            may_fail_on_mock: matches!(first.repair, Some(Repair::Tasks(_)))
                || matches!(
                    first.topic,
                    Topic::Fault(
                        Kind::KeyMissing
                            | Kind::InputUnsent
                            | Kind::InputOptional
                            | Kind::BodyEnvelope
                            | Kind::BodyType
                            | Kind::ArgumentUnsettable
                            | Kind::CreateEdits
                            | Kind::UpdateRefused
                    )
                ),
        }
    }

    /// Its lines for a terminal, of which all but the first are indented.
    pub fn text(&self) -> Vec<String> {
        let mut rows = Vec::new();
        if let [_, others @ ..] = &self.resources[..]
            && !others.is_empty()
        {
            rows.push(("also in", names(others)));
        }
        if !self.document.is_empty() {
            rows.push(("document", self.document.clone()));
        }
        rows.extend(self.repair.iter().map(|line| ("repair", line.clone())));
        rows.extend(
            self.outcomes
                .iter()
                .map(|one| ("", format!("result: {}", one.repaired))),
        );
        if self.repair.is_empty() {
            rows.push(("repair", NO_REPAIR.to_owned()));
        } else if !self.unrepaired.is_empty() {
            rows.push(("not for", names(&self.unrepaired)));
        }
        rows.push(("dismiss", self.dismissal.clone()));
        rows.extend(
            self.outcomes
                .iter()
                .map(|one| ("", format!("result: {}", one.dismissed))),
        );
        let rows = rows
            .iter()
            .map(|(label, text)| format!("  {label:<8}  {}", one_line(text)));
        std::iter::once(self.headline()).chain(rows).collect()
    }

    pub fn headline(&self) -> String {
        let first = self.resources.first();
        let subject = first.map_or(provider::NAME, String::as_str);
        one_line(&format!("{subject}: {} [{}]", self.message, self.id))
    }
}

const NO_REPAIR: &str = "no fix is known; correct the mapping, or the document with an overlay";

pub(super) fn names(all: &[String]) -> String {
    match all.split_at_checked(SHOWN) {
        Some((shown, more)) if !more.is_empty() => {
            format!("{} and {} more", shown.join(", "), more.len())
        }
        _ => all.join(", "),
    }
}
