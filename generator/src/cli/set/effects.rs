//! What a change of the mapping does to the provider, in the words of the review's sheets.

use super::requests;
use crate::cli::overview::first_of;
use crate::cli::report;
use crate::model::Provider;
use crate::report::{Analysis, one_line};
use gen_review::findings::{Entry, Findings};
use gen_review::{Output, Verdict};
use serde_json::{Value as Json, json};
use std::collections::BTreeSet;

/// How much is printed without `--verbose`.
const MOST_SHEETS: usize = 3;
const MOST_CHANGES: usize = 6;
const MOST_QUESTIONS: usize = 3;
const MOST_NAMES: usize = 10;

/// The default is for a mapping that has or had errors, and so has no provider to compare.
#[derive(Default)]
pub struct Effects {
    /// The sheets afterwards, checked against those before.
    verdict: Option<Verdict>,
    added: Vec<String>,
    removed: Vec<String>,
    /// No sheet counts them as a change, since no request depends on them.
    references: Vec<String>,
    requests: Vec<requests::Changed>,
    /// Those that were not asked before.
    questions: Vec<Entry>,
}

impl Effects {
    pub fn between(before: &Analysis, after: &Analysis) -> Self {
        let [old, new] = [before, after].map(|analysis| type_names(&analysis.model));
        Self {
            verdict: Some(Verdict::of_edit(before, after)),
            added: new.difference(&old).cloned().collect(),
            removed: old.difference(&new).cloned().collect(),
            references: changed_references(&before.model, &after.model),
            requests: requests::between(&before.model, &after.model),
            questions: new_questions(before, after),
        }
    }

    pub fn text(self, is_verbose: bool) -> String {
        let Some(mut verdict) = self.verdict else {
            return String::new();
        };
        let most = |brief: usize| if is_verbose { usize::MAX } else { brief };
        let list = |label: &str, names: &[String]| {
            let names = Vec::from_iter(names.iter().map(String::as_str));
            let text = format!("{label}: {}", first_of(&names, most(MOST_NAMES)));
            (!names.is_empty()).then(|| one_line(&text) + "\n")
        };
        let mut hidden = if is_verbose {
            0
        } else {
            let sampled = self.requests.first().map(|one| one.name.as_str());
            verdict.shorten(MOST_CHANGES, sampled)
        };
        let mut sections = Vec::from_iter(list("new", &self.added));
        sections.extend(list("no longer generated", &self.removed));
        if !verdict.changed.is_empty() {
            sections.push(if is_verbose {
                verdict.differences(usize::MAX, Output::Terminal)
            } else {
                verdict.short_differences(MOST_SHEETS)
            });
        }
        verdict.changed.sort();
        sections.extend(list(
            "also changed",
            verdict.changed.get(most(MOST_SHEETS)..).unwrap_or_default(),
        ));
        sections.extend(list("references", &self.references));
        if sections.is_empty() && self.requests.is_empty() {
            sections.push("No sheet of the review changes.\n".to_owned());
        }
        // A rule changes the requests of its resources alike.
        sections.extend(
            self.requests
                .iter()
                .take(most(1))
                .map(|one| one.text(is_verbose)),
        );
        hidden += self.requests.len().saturating_sub(most(1));
        let questions = self.questions.iter().take(most(MOST_QUESTIONS));
        sections.extend(questions.map(|one| question(one, is_verbose)));
        hidden += self.questions.len().saturating_sub(most(MOST_QUESTIONS));
        if hidden > 0 {
            let count = report::count(hidden, "more change");
            sections.push(format!("{count}; `--verbose` prints all\n"));
        }
        String::from_iter(sections.iter().map(|section| format!("\n{section}")))
    }

    pub fn add_to(&self, mut result: Json) -> Json {
        let verdict = json!(self.verdict);
        result["changes"] = verdict.get("changes").cloned().unwrap_or_else(|| json!({}));
        result["added"] = json!(self.added);
        result["removed"] = json!(self.removed);
        result["references"] = json!(self.references);
        result["requests"] = json!(self.requests);
        result["questions"] = json!(self.questions);
        result
    }
}

/// `gen review` has the place, the dismissal and what follows from each answer.
fn question(entry: &Entry, is_verbose: bool) -> String {
    let repairs = entry.repair.iter();
    let repairs = repairs.map(|line| format!("  repair  {}", one_line(line)));
    let lines = match is_verbose {
        true => entry.text(),
        false => std::iter::once(entry.headline()).chain(repairs).collect(),
    };
    format!("new question: {}\n", lines.join("\n"))
}

/// `coupon.place -> shelf.id`, for the attributes that both models have.
fn changed_references(before: &Provider, after: &Provider) -> Vec<String> {
    let mut changes = Vec::new();
    for (type_name, resource) in &after.resources {
        let Some(earlier) = before.resources.get(type_name) else {
            continue;
        };
        let all = [before, after].into_iter();
        let all = all.filter_map(|model| model.references.get(type_name));
        let addresses: BTreeSet<&String> = all.flat_map(|own| own.keys()).collect();
        for address in addresses {
            let is_in_both = earlier.attributes.find(address).is_some()
                && resource.attributes.find(address).is_some();
            let [old, new] = [before, after].map(|model| target(model, type_name, address));
            if is_in_both && old != new {
                let name = after.without_prefix(type_name);
                changes.push(format!("{name}.{address} -> {new}"));
            }
        }
    }
    changes
}

fn target(model: &Provider, type_name: &str, address: &str) -> String {
    let Some(reference) = model.possible_reference(type_name, address) else {
        return "none".to_owned();
    };
    let doubt = if reference.tentative { "perhaps " } else { "" };
    let name = model.without_prefix(&reference.resource);
    format!("{doubt}{name}.{}", reference.attribute)
}

/// As a configuration addresses them.
fn type_names(model: &Provider) -> BTreeSet<String> {
    let mut names = BTreeSet::from_iter(model.resources.keys().cloned());
    names.extend(model.data_sources.keys().map(|name| format!("data.{name}")));
    names.extend(model.actions.keys().map(|name| format!("action.{name}")));
    names.extend(
        model
            .ephemeral
            .keys()
            .map(|name| format!("ephemeral.{name}")),
    );
    names
}

fn new_questions(before: &Analysis, after: &Analysis) -> Vec<Entry> {
    let is_changed =
        |name: &str| before.model.resources.get(name) != after.model.resources.get(name);
    let new = Findings::of_some(after, &is_changed).by_resource();
    let old = Findings::of_some(before, &|name| new.contains_key(name)).by_resource();
    let all = new.into_iter().flat_map(|(name, mut questions)| {
        let known = old.get(&name).map_or(&[][..], Vec::as_slice);
        questions.retain(|one| !one.is_candidate && known.iter().all(|known| known.id != one.id));
        questions
    });
    all.collect()
}
