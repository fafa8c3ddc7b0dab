//! Lays out the page of one type: first its open work, then its sheet beside the document's text.

use super::Tone;
use super::cards::{Card, Cards};
use super::subject::Subject;
use super::tables::{self, Table};
use crate::render::report::{Html, View};
use gen_review::SheetKind;
use serde::Serialize;

#[derive(Serialize)]
pub struct TypeView {
    id: Html,
    name: Html,
    kind: &'static str,
    badges: [Badge; 2],
    sections: Vec<Section>,
}

impl View for TypeView {
    const TEMPLATE: &'static str = "sheet";
}

#[derive(Serialize)]
struct Badge {
    tone: Tone,
    text: Html,
}

#[derive(Serialize)]
struct Section {
    title: &'static str,
    cards: Vec<Card>,
    tables: Vec<Table>,
}

/// `options` end each command that the page offers.
pub fn view(subject: &Subject<'_>, options: &str) -> TypeView {
    let status = &subject.status;
    let cards = Cards { subject, options };
    let mut sections = vec![
        of_cards("Live test", cards.live_test()),
        of_cards("Review", cards.review()),
        of_cards("Questions", cards.questions()),
        of_cards("Since the last release", cards.changes()),
        of_table("Waived checks", tables::waivers(subject)),
        of_table("Dismissed questions", tables::dismissals(subject)),
        of_table("Requests", tables::requests(&subject.sheet)),
        of_table("Arguments", tables::arguments(subject)),
        of_table("Computed attributes", tables::computed(subject)),
        of_table("Behaviour", tables::remarks(&subject.sheet)),
        of_cards("Registry page", cards.page_flaws()),
    ];
    sections.retain(|section| !section.cards.is_empty() || !section.tables.is_empty());
    let words = status.cells();
    TypeView {
        id: Html::text(&status.address),
        name: Html::text(&subject.sheet.name),
        kind: kind_name(status.kind),
        badges: [
            badge(subject.review_tone(), "Review", &words.review),
            badge(subject.live_tone(), "Live test", &words.live),
        ],
        sections,
    }
}

fn of_cards(title: &'static str, cards: Vec<Card>) -> Section {
    Section {
        title,
        cards,
        tables: Vec::new(),
    }
}

fn of_table(title: &'static str, table: Table) -> Section {
    Section {
        title,
        cards: Vec::new(),
        tables: if table.is_empty() {
            Vec::new()
        } else {
            vec![table]
        },
    }
}

fn badge(tone: Tone, label: &str, word: &str) -> Badge {
    let text = if word.is_empty() {
        Html::default()
    } else {
        Html::text(&format!("{label}: {word}"))
    };
    Badge { tone, text }
}

fn kind_name(kind: SheetKind) -> &'static str {
    match kind {
        SheetKind::Provider => "provider block",
        SheetKind::Resource => "resource",
        SheetKind::Candidate => "candidate",
        SheetKind::Operations => "operations",
        SheetKind::DataSource => "data source",
        SheetKind::Action => "action",
        SheetKind::EphemeralResource => "ephemeral resource",
    }
}
