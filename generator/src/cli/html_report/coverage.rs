//! Lays out how much of the API the provider uses: a bar for each tag, and its operations.

use super::Tone;
use super::subject::Subject;
use crate::render::report::{Html, View};
use crate::report::{Counts, Coverage, Operation, Status, Use, one_line};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Serialize)]
pub struct CoverageView {
    total: Bar,
    tags: Vec<Tag>,
}

impl View for CoverageView {
    const TEMPLATE: &'static str = "coverage";
}

#[derive(Serialize)]
struct Bar {
    #[serde(flatten)]
    counts: Counts,
    /// Used or ignored.
    settled: usize,
    all: usize,
}

#[derive(Serialize)]
struct Tag {
    name: Html,
    counts: Bar,
    operations: Vec<OperationView>,
}

#[derive(Serialize)]
struct OperationView {
    tone: Tone,
    status: Status,
    call: Html,
    summary: Html,
    uses: Vec<UseView>,
    reason: Html,
}

#[derive(Serialize)]
struct UseView {
    link: Html,
    role: &'static str,
}

pub fn view(coverage: &Coverage, subjects: &[Subject<'_>]) -> CoverageView {
    let addresses = subjects
        .iter()
        .map(|subject| subject.status.address.as_str());
    let with_page: BTreeSet<&str> = addresses.collect();
    let mut by_tag = BTreeMap::<&str, Vec<OperationView>>::new();
    for operation in &coverage.operations {
        let view = operation_view(operation, &with_page);
        by_tag.entry(&operation.tag).or_default().push(view);
    }
    let tags = coverage.tags.iter().map(|(name, counts)| Tag {
        name: Html::text(&one_line(name)),
        counts: bar(*counts),
        operations: by_tag.remove(name.as_str()).unwrap_or_default(),
    });
    CoverageView {
        total: bar(coverage.total),
        tags: tags.collect(),
    }
}

fn bar(counts: Counts) -> Bar {
    let settled = counts.used + counts.ignored;
    Bar {
        counts,
        settled,
        all: settled + counts.unused,
    }
}

fn operation_view(operation: &Operation, with_page: &BTreeSet<&str>) -> OperationView {
    // The data source of a resource has no page of its own.
    let use_view = |user: &Use| UseView {
        link: if with_page.contains(user.address.as_str()) {
            Html::link(&user.address, &user.address)
        } else {
            Html::text(&user.address)
        },
        role: user.role,
    };
    OperationView {
        tone: match operation.status {
            Status::Used => Tone::Good,
            Status::Ignored => Tone::Plain,
            Status::Unused => Tone::Warn,
        },
        status: operation.status,
        call: Html::text(&format!("{} {}", operation.method, operation.path)),
        summary: Html::text(&one_line(&operation.summary)),
        uses: operation.used_by.iter().map(use_view).collect(),
        reason: Html::prose(&operation.reason),
    }
}
