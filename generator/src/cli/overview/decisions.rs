//! Lists what the author must decide before a release, each with the command or the mapping key that helps.

use super::{Overview, first_of, short, types};
use crate::cli::report;
use crate::diagnostic::brief;
use crate::mapping::Mapping;
use crate::model::{Fact, OnDestroy, Resource};
use crate::naming;
use crate::report::one_line;
use gen_review::findings::Entry;
use std::collections::BTreeSet;

/// The most questions of the review that are printed without `--verbose`.
const MOST_QUESTIONS: usize = 5;
const MOST_NAMES: usize = 3;

/// What the author has decided already.
#[derive(Default)]
pub struct Settled {
    /// The names of the resources whose sheets are accepted.
    accepted: BTreeSet<String>,
    mapping: Mapping,
}

impl Settled {
    pub fn new(mapping: &Mapping, accepted: BTreeSet<String>) -> Self {
        let mapping = mapping.clone();
        Self { accepted, mapping }
    }

    fn has(&self, name: &str, question: &str) -> bool {
        self.accepted.contains(name) || self.mapping.dismissals(name).any(|id| id == question)
    }
}

struct Decision {
    text: String,
    help: String,
}

/// A numbered list; empty if nothing is open.
pub fn text(overview: &Overview<'_>) -> String {
    let mut all = Vec::from_iter(name(overview));
    all.extend(questions(overview));
    if !overview.is_reviewed {
        all.extend(limits(overview));
        all.extend(candidates(overview));
    }
    all.extend(registry(overview));
    if all.is_empty() {
        return String::new();
    }
    let mut text = "Decide before release:\n".to_owned();
    for (index, decision) in all.iter().enumerate() {
        let number = format!("{}.", index + 1);
        text += &format!("  {number} {}\n", one_line(&decision.text));
        text += &format!("  {} {}\n", " ".repeat(number.len()), decision.help);
    }
    text
}

/// The command that prints the sheet of a type, or else of the provider.
fn review(overview: &Overview<'_>, type_name: Option<&str>) -> String {
    match type_name {
        Some(name) => format!(
            "gen review {}{}",
            short(overview.model, name),
            overview.options
        ),
        None => format!("gen review{}", overview.options),
    }
}

/// First, because every type has the name, and the lock keeps it.
fn name(overview: &Overview<'_>) -> Option<Decision> {
    let named = overview.named.filter(|named| named.is_fallback)?;
    Some(Decision {
        text: format!(
            "The document names no product, so the provider is called `{}`, after {}.",
            overview.model.name, named.origin
        ),
        help: "Pass `--name NAME`, or set `provider.name` in the mapping.".to_owned(),
    })
}

fn questions(overview: &Overview<'_>) -> Vec<Decision> {
    let most = if overview.is_verbose {
        usize::MAX
    } else {
        MOST_QUESTIONS
    };
    // A reviewer has seen the questions of an accepted sheet.
    let is_unseen = |entry: &&Entry| {
        let is_accepted = |name: &String| {
            overview
                .settled
                .accepted
                .contains(short(overview.model, name))
        };
        overview.is_verbose
            || entry.resources.is_empty()
            || !entry.resources.iter().all(is_accepted)
    };
    let (mut shown, seen): (Vec<_>, Vec<_>) = overview.questions.iter().partition(is_unseen);
    let mut hidden = shown.split_off(most.min(shown.len()));
    hidden.extend(seen);
    let mut all = Vec::from_iter(shown.iter().map(|entry| question(overview, entry)));
    let noun = if all.is_empty() {
        "open question"
    } else {
        "more question"
    };
    all.extend(more_questions(overview, &hidden, noun));
    all
}

/// Names the resources of the `hidden` questions, whose sheets have them.
fn more_questions(overview: &Overview<'_>, hidden: &[&Entry], noun: &str) -> Option<Decision> {
    let first = hidden.first()?;
    let mut names = Vec::new();
    for entry in hidden {
        let name = entry.resources.first();
        let name = name.map_or("the provider", String::as_str);
        if !names.contains(&name) {
            names.push(name);
        }
    }
    Some(Decision {
        text: format!(
            "{}, about {}.",
            report::count(hidden.len(), noun),
            first_of(&names, MOST_NAMES)
        ),
        help: review(overview, first.resources.first().map(String::as_str)),
    })
}

/// Resources that share a question each have their own words, so the message is given to the first alone.
fn question(overview: &Overview<'_>, entry: &Entry) -> Decision {
    let names = Vec::from_iter(entry.resources.iter().map(String::as_str));
    let message = brief(entry.message.trim_end_matches('.'));
    let end = if message.ends_with('?') { "" } else { "." };
    let text = match &names[..] {
        [] => format!("{}{end}", capitalised(message)),
        [only] => format!("{only}: {message}{end}"),
        [first, others @ ..] => {
            let others = first_of(others, MOST_NAMES);
            format!("{first}: {message}{end} The same applies to {others}.")
        }
    };
    Decision {
        text,
        help: review(overview, names.first().copied()),
    }
}

fn capitalised(mut text: String) -> String {
    text.get_mut(..1).map(str::make_ascii_uppercase);
    text
}

/// The gaps in the table of resources, in words. A resource with a question about its gap is not named twice.
fn limits(overview: &Overview<'_>) -> Vec<Decision> {
    let limit = |question: &str, applies: fn(&Resource) -> bool, text: &str| {
        let asked = overview.questions.iter().filter(|one| one.id == question);
        let asked = Vec::from_iter(asked.flat_map(|one| &one.resources));
        let resources = overview.model.resources.iter();
        let is_settled = |name: &str| overview.settled.has(short(overview.model, name), question);
        let limited = resources
            .filter(|(name, one)| applies(one) && !asked.contains(name) && !is_settled(name));
        let names = Vec::from_iter(limited.map(|(name, _)| name.as_str()));
        Some(Decision {
            help: review(overview, Some(names.first()?)),
            text: format!("{}: {text}.", first_of(&names, MOST_NAMES)),
        })
    };
    let all = [
        limit(
            "delete.none",
            is_never_deleted,
            "a destroy leaves the object on the server",
        ),
        limit(
            "read.nothing",
            is_never_read,
            "nothing reads the object, so plans show no drift",
        ),
        limit(
            "update.unused",
            is_always_replaced,
            "any change replaces the object",
        ),
    ];
    all.into_iter().flatten().collect()
}

/// Unless the mapping has asked for that.
fn is_never_deleted(resource: &Resource) -> bool {
    resource.on_destroy == OnDestroy::Forget && Fact::NoDelete.is_among(&resource.reasons)
}

fn is_never_read(resource: &Resource) -> bool {
    resource.operations.read.is_none()
}

/// An object that consists of its keys, such as a link, has nothing to update.
fn is_always_replaced(resource: &Resource) -> bool {
    let mut arguments = resource
        .attributes
        .iter()
        .filter(|(_, one)| one.presence.is_argument());
    !types::is_updated(resource) && arguments.any(|(name, _)| !resource.import.contains(name))
}

fn candidates(overview: &Overview<'_>) -> Option<Decision> {
    let mut names = Vec::from_iter(overview.model.candidates.keys().map(String::as_str));
    names.retain(|name| !overview.settled.has(name, "candidate"));
    let first = names.first()?;
    Some(Decision {
        text: format!(
            "Possible resources are not generated until the mapping lists them: {}.",
            first_of(&names, MOST_NAMES)
        ),
        help: format!("gen review {first}{}", overview.options),
    })
}

fn registry(overview: &Overview<'_>) -> Option<Decision> {
    let model = overview.model;
    let is_placeholder = model.registry == naming::default_address(&model.name);
    is_placeholder.then(|| Decision {
        text: format!("The registry address {} is a placeholder.", model.registry),
        help: "Set `provider.registry` in the mapping.".to_owned(),
    })
}
