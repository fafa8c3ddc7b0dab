//! Lays out the first page: the verdict, its reasons, and the table of types.

use super::Tone;
use super::concerns::{Concern, DECISIONS, OBSTACLES};
use super::subject::Subject;
use crate::cli::report::count;
use crate::render::report::{Html, View};
use gen_review::SheetKind;
use serde::Serialize;
use std::cmp::Reverse;
use tfsdk_conventions::collections::OrderBy;

/// More names do not fit beside a concern's title.
const MOST_PREVIEWED: usize = 4;

const KINDS: [(SheetKind, &str, &str); 4] = [
    (SheetKind::Resource, "resources", "Resources"),
    (SheetKind::DataSource, "data-sources", "Data sources"),
    (SheetKind::Action, "actions", "Actions"),
    (
        SheetKind::EphemeralResource,
        "ephemeral",
        "Ephemeral resources",
    ),
];

#[derive(Serialize)]
pub struct SummaryView {
    tone: Tone,
    verdict: &'static str,
    counts: Html,
    groups: Vec<Group>,
    filters: Vec<Filter>,
    rows: Vec<Row>,
}

impl View for SummaryView {
    const TEMPLATE: &'static str = "summary";
}

#[derive(Serialize)]
struct Group {
    title: &'static str,
    concerns: Vec<ConcernView>,
}

#[derive(Serialize)]
struct ConcernView {
    key: &'static str,
    tone: Tone,
    title: &'static str,
    meaning: Html,
    count: usize,
    preview: Html,
    items: Vec<ItemView>,
}

#[derive(Serialize)]
struct ItemView {
    link: Html,
    text: Html,
}

#[derive(Serialize)]
struct Filter {
    key: &'static str,
    title: &'static str,
}

#[derive(Serialize)]
struct Row {
    link: Html,
    /// The keys of the filters that show it.
    filters: Html,
    cells: [Cell; 6],
}

#[derive(Serialize)]
struct Cell {
    tone: Tone,
    text: Html,
    /// The page sorts by it, and then by the text.
    rank: u8,
}

pub fn verdict(is_ready: bool) -> &'static str {
    if is_ready {
        "Ready for a release"
    } else {
        "Not ready for a release"
    }
}

pub fn view(subjects: &[Subject<'_>], is_ready: bool) -> SummaryView {
    let mut groups = vec![
        group("Why it is not ready", &OBSTACLES, subjects),
        group("Check before you approve", &DECISIONS, subjects),
    ];
    groups.retain(|group| !group.concerns.is_empty());
    let mut worst_first: Vec<&Subject<'_>> = subjects.iter().collect();
    worst_first.order_by_key(|subject| (!subject.status.is_resource(), Reverse(subject.tone())));
    let worst = subjects.iter().map(Subject::tone).max();
    SummaryView {
        tone: match worst {
            Some(worst) if !is_ready => worst,
            _ => Tone::Good,
        },
        verdict: verdict(is_ready),
        counts: Html::text(&counts(subjects)),
        filters: filters(&groups, subjects),
        groups,
        rows: worst_first.into_iter().map(row).collect(),
    }
}

fn counts(subjects: &[Subject<'_>]) -> String {
    let statuses = subjects.iter().map(|subject| &subject.status);
    let types = statuses.filter(|status| status.kind != SheetKind::Provider);
    let resources = types.clone().filter(|status| status.is_resource());
    let reviewed = types.clone().filter(|status| !status.is_unreviewed());
    let proven = resources.clone().filter(|status| !status.is_unproven());
    format!(
        "{} of {} reviewed, {} of {} proven on a real server",
        reviewed.count(),
        count(types.count(), "type"),
        proven.count(),
        count(resources.count(), "resource"),
    )
}

fn group(title: &'static str, concerns: &[Concern], subjects: &[Subject<'_>]) -> Group {
    let views = concerns.iter().map(|concern| listed(concern, subjects));
    Group {
        title,
        concerns: views.filter(|view| view.count > 0).collect(),
    }
}

fn listed(concern: &Concern, subjects: &[Subject<'_>]) -> ConcernView {
    let (mut items, mut names) = (Vec::new(), Vec::new());
    for subject in subjects {
        for item in (concern.items)(subject) {
            let name = item.other_type.as_ref().unwrap_or(&subject.status.name);
            names.push(match item.attribute.as_str() {
                "" => name.clone(),
                attribute => format!("{name}.{attribute}"),
            });
            items.push(ItemView {
                link: subject.link(),
                text: Html::prose(&item.text),
            });
        }
    }
    names.dedup();
    if names.len() > MOST_PREVIEWED {
        names.truncate(MOST_PREVIEWED);
        names.push("…".to_owned());
    }
    ConcernView {
        key: concern.key,
        tone: concern.tone,
        title: concern.title,
        meaning: Html::prose(concern.meaning),
        count: items.len(),
        preview: Html::text(&names.join(", ")),
        items,
    }
}

fn filters(groups: &[Group], subjects: &[Subject<'_>]) -> Vec<Filter> {
    let concerns = groups.iter().flat_map(|group| &group.concerns);
    let of_concerns = concerns.map(|concern| Filter {
        key: concern.key,
        title: concern.title,
    });
    let of_kinds = KINDS
        .into_iter()
        .filter(|(kind, ..)| subjects.iter().any(|subject| subject.status.kind == *kind))
        .map(|(_, key, title)| Filter { key, title });
    of_concerns.chain(of_kinds).collect()
}

fn row(subject: &Subject<'_>) -> Row {
    let concerns = OBSTACLES.iter().chain(&DECISIONS);
    let own_concerns = concerns
        .filter(|concern| !(concern.items)(subject).is_empty())
        .map(|concern| concern.key);
    let own_kind = KINDS
        .into_iter()
        .filter(|(kind, ..)| *kind == subject.status.kind)
        .map(|(_, key, _)| key);
    let filters: Vec<&str> = own_concerns.chain(own_kind).collect();
    let words = subject.status.cells();
    Row {
        link: subject.link(),
        filters: Html::text(&filters.join(" ")),
        cells: [
            cell(subject.review_tone(), &words.review),
            cell(subject.live_tone(), &words.live),
            cell(Tone::Warn, &words.questions),
            cell(Tone::Warn, &words.waived),
            cell(Tone::Plain, &words.page),
            cell(subject.changes_tone(), &words.changes),
        ],
    }
}

fn cell(tone: Tone, text: &str) -> Cell {
    Cell {
        tone,
        text: Html::text(text),
        rank: if text.is_empty() { 0 } else { tone as u8 + 1 },
    }
}
