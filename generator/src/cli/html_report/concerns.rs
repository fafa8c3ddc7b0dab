//! Sorts what deserves a reviewer's attention by its kind, across all types.

use super::Tone;
use super::subject::{Subject, check_name, checks_of, why_unproven};
use crate::evolve::Change;
use crate::model::{Attribute, Fact};
use gen_lower::for_review::{is_replaced_by_mapping, is_shown_by_mapping};
use gen_review::{SheetKind, State};

pub struct Concern {
    /// Names it in the page's filter.
    pub key: &'static str,
    pub tone: Tone,
    pub title: &'static str,
    pub meaning: &'static str,
    pub items: fn(&Subject<'_>) -> Vec<Item>,
}

pub struct Item {
    /// The type that it is about, if that is not its subject: a removed type has no page.
    pub other_type: Option<String>,
    /// Empty if it is about the whole type.
    pub attribute: String,
    pub text: String,
}

/// The reasons for which `Status::is_ready` is false.
pub const OBSTACLES: [Concern; 6] = [
    Concern {
        key: "failed",
        tone: Tone::Bad,
        title: "Failed the live test",
        meaning: "A real server contradicted the provider. `gen package` refuses these resources.",
        items: failed,
    },
    Concern {
        key: "stale",
        tone: Tone::Warn,
        title: "Changed since the live test",
        meaning: "The recorded result is stale: it is about an earlier form of the resource.",
        items: stale,
    },
    Concern {
        key: "unproven",
        tone: Tone::Warn,
        title: "Not proven on a real server",
        meaning: "`gen test --live URL --record` tries every argument on a disposable server.",
        items: unproven,
    },
    Concern {
        key: "changed",
        tone: Tone::Warn,
        title: "Changed since the review",
        meaning: "Someone accepted these types, but nobody has accepted their later changes.",
        items: changed,
    },
    Concern {
        key: "unreviewed",
        tone: Tone::Warn,
        title: "Not reviewed",
        meaning: "Nobody has compared these types with the API document.",
        items: unreviewed,
    },
    Concern {
        key: "questions",
        tone: Tone::Warn,
        title: "Open questions",
        meaning: "Each is a likely fault. The type's page has the commands that answer it.",
        items: questions,
    },
];

/// These do not hold back a release, because someone may have chosen them.
pub const DECISIONS: [Concern; 9] = [
    Concern {
        key: "breaking",
        tone: Tone::Bad,
        title: "Breaking changes",
        meaning: "A configuration that worked with the last release may fail or plan a change, so the next release needs a new major version.",
        items: breaking,
    },
    Concern {
        key: "secrets",
        tone: Tone::Bad,
        title: "Possible secrets that are not sensitive",
        meaning: "The mapping lets plans and logs show these values. Check that none is a secret.",
        items: shown_secrets,
    },
    Concern {
        key: "waived",
        tone: Tone::Warn,
        title: "Waivers of live checks",
        meaning: "The overrides excuse these checks of the live test, so nothing proves them.",
        items: waived,
    },
    Concern {
        key: "dismissed",
        tone: Tone::Warn,
        title: "Dismissed questions",
        meaning: "`gen` suspected a fault, and the mapping denies it. Check each reason.",
        items: dismissed,
    },
    Concern {
        key: "mapped-replacing",
        tone: Tone::Warn,
        title: "Replacements that the mapping forces",
        meaning: "A line of the mapping says that a change of these arguments destroys the object. Check that the API cannot update them.",
        items: mapped_replacements,
    },
    Concern {
        key: "block",
        tone: Tone::Warn,
        title: "Provider block not accepted",
        meaning: "Its sheet has the endpoint and the credentials, which every type uses.",
        items: unaccepted_block,
    },
    Concern {
        key: "replacing",
        tone: Tone::Plain,
        title: "Replacements that the document implies",
        meaning: "`gen` found no update for these arguments, so a change destroys the object. Keys of parent objects are left out.",
        items: inferred_replacements,
    },
    Concern {
        key: "pages",
        tone: Tone::Plain,
        title: "Flaws of registry pages",
        meaning: "These pages lack something that users need.",
        items: weak_pages,
    },
    Concern {
        key: "compatible",
        tone: Tone::Plain,
        title: "Compatible changes",
        meaning: "These changes since the last release break no configuration.",
        items: compatible,
    },
];

impl Item {
    fn new(attribute: &str, text: String) -> Self {
        Self {
            other_type: None,
            attribute: attribute.to_owned(),
            text,
        }
    }

    fn of_type_if(applies: bool, text: &str) -> Vec<Self> {
        let item = applies.then(|| Self::new("", text.to_owned()));
        item.into_iter().collect()
    }
}

fn failed(subject: &Subject<'_>) -> Vec<Item> {
    let status = &subject.status;
    let text = match subject.evidence.first() {
        Some(first) => format!(
            "{}: {}",
            check_name(&first.check, &first.argument),
            first.detail
        ),
        None => status.cells().live,
    };
    Item::of_type_if(status.has_failed(), &text)
}

fn stale(subject: &Subject<'_>) -> Vec<Item> {
    let Some(live) = &subject.status.live else {
        return Vec::new();
    };
    let text = format!("Changed parts: {}", live.stale.join(", "));
    Item::of_type_if(!live.stale.is_empty(), &text)
}

fn unproven(subject: &Subject<'_>) -> Vec<Item> {
    let reasons = subject.status.live.iter().filter_map(why_unproven);
    reasons.map(|reason| Item::new("", reason)).collect()
}

fn is_type_in(subject: &Subject<'_>, state: State) -> bool {
    subject.status.kind != SheetKind::Provider && subject.status.review == state
}

fn changed(subject: &Subject<'_>) -> Vec<Item> {
    let changes = subject.sheet.changes.iter();
    let rows: Vec<&str> = changes.map(|change| change.row.as_str()).collect();
    Item::of_type_if(is_type_in(subject, State::Changed), &rows.join(", "))
}

fn unreviewed(subject: &Subject<'_>) -> Vec<Item> {
    Item::of_type_if(is_type_in(subject, State::Unreviewed), "")
}

fn questions(subject: &Subject<'_>) -> Vec<Item> {
    let questions = subject.status.questions.iter();
    questions
        .map(|question| Item::new("", question.message.clone()))
        .collect()
}

fn change_item(subject: &Subject<'_>, change: &Change) -> Item {
    let is_of_block = subject.status.kind == SheetKind::Provider;
    Item {
        other_type: is_of_block.then(|| change.name.clone()),
        ..Item::new(&change.attribute, change.sentence())
    }
}

fn breaking(subject: &Subject<'_>) -> Vec<Item> {
    let changes = subject.status.changes.iter();
    let breaking = changes.filter(|change| change.breaking);
    breaking
        .map(|change| change_item(subject, change))
        .collect()
}

fn compatible(subject: &Subject<'_>) -> Vec<Item> {
    let changes = subject.status.changes.iter();
    let compatible = changes.filter(|change| !change.breaking);
    compatible
        .map(|change| change_item(subject, change))
        .collect()
}

fn attribute_items(subject: &Subject<'_>, is_wanted: impl Fn(&Attribute) -> bool) -> Vec<Item> {
    subject
        .all_attributes()
        .into_iter()
        .filter(|(_, attribute)| is_wanted(attribute))
        .map(|(address, _)| Item::new(&address, format!("`{address}`")))
        .collect()
}

fn shown_secrets(subject: &Subject<'_>) -> Vec<Item> {
    attribute_items(subject, is_shown_by_mapping)
}

fn waived(subject: &Subject<'_>) -> Vec<Item> {
    let mut items = Vec::new();
    for waivers in subject.waivers() {
        let first = &waivers[0];
        let text = check_name(&checks_of(waivers), &first.argument);
        items.push(Item::new(
            &first.argument,
            format!("{text}: {}", first.reason),
        ));
    }
    items
}

fn dismissed(subject: &Subject<'_>) -> Vec<Item> {
    let dismissals = subject.dismissals.iter();
    dismissals
        .map(|dismissal| Item::new("", format!("`{}`: {}", dismissal.id, dismissal.reason)))
        .collect()
}

fn mapped_replacements(subject: &Subject<'_>) -> Vec<Item> {
    attribute_items(subject, |attribute| {
        subject.forces_replacement(attribute) && is_replaced_by_mapping(attribute)
    })
}

fn inferred_replacements(subject: &Subject<'_>) -> Vec<Item> {
    attribute_items(subject, |attribute| {
        subject.forces_replacement(attribute)
            && !is_replaced_by_mapping(attribute)
            && !attribute.is(Fact::FillsParent)
    })
}

fn unaccepted_block(subject: &Subject<'_>) -> Vec<Item> {
    let status = &subject.status;
    let applies = status.kind == SheetKind::Provider && status.is_unreviewed();
    Item::of_type_if(applies, status.review.label())
}

fn weak_pages(subject: &Subject<'_>) -> Vec<Item> {
    let flaws = subject.status.page.iter();
    flaws
        .map(|flaw| Item::new("", flaw.reason.clone()))
        .collect()
}
