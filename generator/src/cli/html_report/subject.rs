//! Gathers what the page shows of one type, or of the provider block.

use super::Tone;
use crate::cli::status::{Status, TypeStatus};
use crate::mapping::Dismissal;
use crate::model::{Attribute, AttributeMap, Provider};
use crate::render::report::Html;
use crate::report::Analysis;
use gen_live::{Evidence, Failures, RecordedVerdict, Summary, Waiver};
use gen_review::{Sheet, SheetKind, SheetView, State};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use tfsdk_conventions::collections::IntoMap;

/// The name and the address of the provider block. A type's address has an underscore, so it cannot be this.
const PROVIDER: &str = "provider";

pub struct Subject<'a> {
    pub status: TypeStatus,
    pub sheet: SheetView,
    pub evidence: &'a [Evidence],
    /// The provider block also has those that apply to all types.
    pub dismissals: Vec<&'a Dismissal>,
    attributes: Option<&'a AttributeMap>,
}

/// The types in the order of `status`, and then the provider block.
pub fn all<'a>(
    analysis: &'a Analysis,
    status: Status,
    sheets: &[Sheet],
    failures: &'a Failures,
) -> Vec<Subject<'a>> {
    let sheets: BTreeMap<&str, &Sheet> = sheets
        .iter()
        .map(|sheet| (address(sheet), sheet))
        .into_map();
    let block = TypeStatus {
        name: PROVIDER.to_owned(),
        address: PROVIDER.to_owned(),
        kind: SheetKind::Provider,
        review: status.review,
        questions: status.questions,
        live: None,
        page: Vec::new(),
        changes: status.changes,
    };
    let subject = |status: TypeStatus| {
        let live = status.live.as_ref();
        let has_failures = live.is_some_and(|live| !live.failures.is_empty());
        Some(Subject {
            sheet: sheets.get(status.address.as_str())?.view(),
            evidence: if has_failures {
                failures.of(&status.address)
            } else {
                &[]
            },
            dismissals: dismissals(analysis, &status),
            attributes: attributes(&analysis.model, &status),
            status,
        })
    };
    let statuses = status.types.into_iter().chain([block]);
    statuses.filter_map(subject).collect()
}

fn address(sheet: &Sheet) -> &str {
    if sheet.kind == SheetKind::Provider {
        PROVIDER
    } else {
        &sheet.name
    }
}

/// `door` for `data.door`.
fn without_mode(name: &str) -> &str {
    name.split_once('.').map_or(name, |(_, name)| name)
}

fn dismissals<'a>(analysis: &'a Analysis, status: &TypeStatus) -> Vec<&'a Dismissal> {
    let mut names = vec![without_mode(&status.name)];
    if status.kind == SheetKind::Provider {
        names.push("*");
    }
    let dismissed = analysis.mapping.dismissed_questions();
    let lists = names.into_iter().filter_map(|name| dismissed.get(name));
    lists.flatten().collect()
}

fn attributes<'a>(model: &'a Provider, status: &TypeStatus) -> Option<&'a AttributeMap> {
    let name = without_mode(&status.address);
    let attributes: &AttributeMap = match status.kind {
        SheetKind::Resource => &model.resources.get(name)?.attributes,
        SheetKind::DataSource => &model.data_sources.get(name)?.attributes,
        SheetKind::Action => &model.actions.get(name)?.arguments,
        SheetKind::EphemeralResource => &model.ephemeral.get(name)?.attributes,
        SheetKind::Provider | SheetKind::Candidate | SheetKind::Operations => return None,
    };
    Some(attributes)
}

impl Subject<'_> {
    pub fn link(&self) -> Html {
        Html::link(&self.status.address, &self.status.name)
    }

    pub fn attribute(&self, address: &str) -> Option<&Attribute> {
        self.attributes?.find(address)
    }

    /// Its attributes at any depth, with their addresses. An object that several share is listed once, as on the sheet.
    pub fn all_attributes(&self) -> Vec<(String, &Attribute)> {
        let (mut all, mut seen) = (Vec::new(), BTreeSet::new());
        let mut waiting: VecDeque<(String, &AttributeMap)> = VecDeque::new();
        waiting.extend(self.attributes.map(|top| (String::new(), top)));
        while let Some((prefix, members)) = waiting.pop_front() {
            for (name, attribute) in members.iter() {
                let address = format!("{prefix}{name}");
                if let Some(object) = attribute.kind.object()
                    && seen.insert(object.identity())
                {
                    let members: &AttributeMap = object;
                    waiting.push_back((format!("{address}."), members));
                }
                all.push((address, attribute));
            }
        }
        all
    }

    pub fn forces_replacement(&self, attribute: &Attribute) -> bool {
        self.status.is_resource() && gen_review::may_replace(attribute)
    }

    /// The waived checks, grouped by their argument and their reason.
    pub fn waivers(&self) -> impl Iterator<Item = &[Waiver]> {
        self.status.live.iter().flat_map(|live| {
            live.waived.chunk_by(|left, right| {
                left.argument == right.argument && left.reason == right.reason
            })
        })
    }

    pub fn review_tone(&self) -> Tone {
        match self.status.review {
            State::Reviewed => Tone::Good,
            State::Unreviewed | State::Changed => Tone::Warn,
        }
    }

    pub fn live_tone(&self) -> Tone {
        if self.status.has_failed() {
            Tone::Bad
        } else if self.status.is_unproven() {
            Tone::Warn
        } else {
            Tone::Good
        }
    }

    pub fn changes_tone(&self) -> Tone {
        if self.status.changes.iter().any(|change| change.breaking) {
            Tone::Bad
        } else {
            Tone::Plain
        }
    }

    /// The worst of what a release waits for.
    pub fn tone(&self) -> Tone {
        let questions = if self.status.questions.is_empty() {
            Tone::Good
        } else {
            Tone::Warn
        };
        self.review_tone().max(self.live_tone()).max(questions)
    }
}

/// "`size` (update)", or "the object (create)" if `argument` is empty.
pub fn check_name(check: &str, argument: &str) -> String {
    if argument.is_empty() {
        format!("the object ({check})")
    } else {
        format!("`{argument}` ({check})")
    }
}

pub fn checks_of(waivers: &[Waiver]) -> String {
    let checks: Vec<&str> = waivers.iter().map(|waiver| waiver.check.as_str()).collect();
    checks.join(", ")
}

/// Why a resource has not passed, apart from failures that nothing waives and from later changes.
pub fn why_unproven(live: &Summary) -> Option<String> {
    let reason = live.waiver.as_deref().unwrap_or_default();
    match live.verdict {
        RecordedVerdict::Untested => Some("It has no recorded live test.".to_owned()),
        RecordedVerdict::Skipped => Some(format!("The overrides skip it: {reason}")),
        RecordedVerdict::Incomplete => Some(format!(
            "The live test did not try {}.",
            crate::cli::report::count(live.untried.len(), "check")
        )),
        RecordedVerdict::Failed if live.waiver.is_some() => {
            Some(format!("It failed, and the overrides waive that: {reason}"))
        }
        RecordedVerdict::Failed | RecordedVerdict::Passed => None,
    }
}
