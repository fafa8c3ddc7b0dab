//! What a change of the mapping does to the provider, in the words of the review's sheets.

use super::requests;
use crate::model::Provider;
use crate::report::{Analysis, one_line};
use gen_review::findings::{Entry, Findings};
use gen_review::{Output, Record, Review, Subject, Verdict};
use serde_json::{Value as Json, json};
use std::collections::BTreeSet;

/// The most sheets whose changes are printed.
const MOST_SHEETS: usize = 10;

/// The default is for a mapping that has or had errors, and so has no provider to compare.
#[derive(Default)]
pub struct Effects {
    /// The sheets afterwards, checked against those before.
    verdict: Option<Verdict>,
    added: Vec<String>,
    removed: Vec<String>,
    requests: Vec<requests::Changed>,
    /// Those that were not asked before.
    questions: Vec<Entry>,
}

impl Effects {
    pub fn between(before: &Analysis, after: &Analysis) -> Self {
        let (empty, proven) = (Record::default(), BTreeSet::new());
        let earlier = Review::new(before, &empty, &proven);
        let all = [
            earlier.resources(),
            earlier.other_types(),
            vec![Subject::Provider],
        ];
        let record = earlier.accepting(&all.concat());
        let [old, new] = [before, after].map(|analysis| type_names(&analysis.model));
        Self {
            verdict: Some(Review::new(after, &record, &proven).verdict(None)),
            added: new.difference(&old).cloned().collect(),
            removed: old.difference(&new).cloned().collect(),
            requests: requests::between(&before.model, &after.model),
            questions: new_questions(before, after),
        }
    }

    pub fn text(&self) -> String {
        let Some(verdict) = &self.verdict else {
            return String::new();
        };
        let mut sections = Vec::new();
        for (label, names) in [("new", &self.added), ("no longer generated", &self.removed)] {
            if !names.is_empty() {
                sections.push(one_line(&format!("{label}: {}", names.join(", "))) + "\n");
            }
        }
        if !verdict.changed.is_empty() {
            sections.push(verdict.differences(MOST_SHEETS, Output::Terminal));
        }
        if let Some(more @ [_, ..]) = verdict.changed.get(MOST_SHEETS..) {
            sections.push(one_line(&format!("also changed: {}", more.join(", "))) + "\n");
        }
        if sections.is_empty() {
            sections.push("No sheet of the review changes.\n".to_owned());
        }
        sections.extend(self.requests.iter().map(requests::Changed::text));
        let questions = self.questions.iter();
        sections.extend(questions.map(|one| format!("new question: {}\n", one.text().join("\n"))));
        String::from_iter(sections.iter().map(|section| format!("\n{section}")))
    }

    pub fn add_to(&self, mut result: Json) -> Json {
        let verdict = json!(self.verdict);
        result["changes"] = verdict.get("changes").cloned().unwrap_or_else(|| json!({}));
        result["added"] = json!(self.added);
        result["removed"] = json!(self.removed);
        result["requests"] = json!(self.requests);
        result["questions"] = json!(self.questions);
        result
    }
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
    let [old, new] =
        [before, after].map(|analysis| Findings::of_some(analysis, &is_changed).by_resource());
    let all = new.into_iter().flat_map(|(name, mut questions)| {
        let known = old.get(&name).map_or(&[][..], Vec::as_slice);
        questions.retain(|one| !one.is_candidate && known.iter().all(|known| known.id != one.id));
        questions
    });
    all.collect()
}
