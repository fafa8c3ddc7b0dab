//! Writes the parts of the `gen init` mapping that come from inference: the resources, the candidates, and on request
//! the lines that the mapping could also have.

use super::Draft;
use super::node::Node;
use crate::infer;
use crate::model::Confirmation;
use crate::report::{Analysis, Coverage, Status};
use crate::source::from_yaml;
use crate::source::quote::scalar;
use gen_review::findings::of_provider;
use serde_json::Value as Json;
use std::collections::BTreeMap;

pub fn resources(draft: &mut Draft, analysis: &Analysis) {
    let resources = draft.root.entry("resources");
    resources
        .introduce("Change a key to rename a resource. To drop one, move its name to `ignore`.");
    for (name, resource) in &analysis.model.resources {
        resources
            .entry(analysis.short(name))
            .entry("at")
            .text(&resource.at);
    }
    if !analysis.model.candidates.is_empty() {
        resources.introduce("Candidates are commented out. They may not be resources at all.");
    }
    for (name, candidate) in &analysis.model.candidates {
        let (at, because) = (&candidate.at, candidate.cause());
        match &candidate.confirmed_by {
            Confirmation::Path => resources.entry(name).suggested().annotate(because).text(at),
            Confirmation::Entry(entry) => resources
                .entry(name)
                .suggested()
                .annotate(because)
                .raw(entry),
            Confirmation::Unknown => {
                resources.suggest(&format!(
                    "# {name}, at {at}, has no entry that is known to work: {because}"
                ));
            }
        }
    }
}

/// Adds the lines about the provider's credentials that the document itself gives, such as the prefix of a key.
pub fn credentials(root: &mut Node, analysis: &Analysis) {
    let questions = of_provider(analysis);
    let lines = questions.iter().flat_map(|question| &question.repair);
    for line in lines.filter_map(|line| from_yaml::<Json>(line).ok()) {
        merge(root, &line);
    }
}

fn merge(node: &mut Node, value: &Json) {
    match value {
        Json::Object(members) => {
            for (key, member) in members {
                merge(node.entry(key), member);
            }
        }
        Json::String(text) => node.text(text),
        other => node.raw(&other.to_string()),
    }
}

pub fn advise(root: &mut Node, analysis: &Analysis, coverage: &Coverage) {
    refresh(root, analysis);
    data_sources(root, analysis);
    unused(root, analysis, coverage);
}

fn data_sources(root: &mut Node, analysis: &Analysis) {
    let section = root.entry("data_sources");
    section.introduce("These reads have no data source yet. Uncomment those that you want.");
    for (name, read) in analysis.opt_in_data_sources() {
        section.suggest(&format!("{name}: {}", scalar(&read.call())));
    }
}

/// Suggests `refresh: list` only as a comment: the document may be wrong about the list.
fn refresh(root: &mut Node, analysis: &Analysis) {
    for (name, resource) in &analysis.model.resources {
        if resource.why_read_singly().is_none() && analysis.lists_what_it_reads(resource) {
            let entry = root.entry("resources").entry(analysis.short(name));
            entry.suggest(
                "refresh: list  # the list has the read's schema, so large plans can share it",
            );
        }
    }
}

fn unused(root: &mut Node, analysis: &Analysis, coverage: &Coverage) {
    let candidates = coverage.candidates_of_operations();
    let is_unused = |index: usize| coverage.operations[index].status == Status::Unused;
    let actions = infer::actions(
        &analysis.api,
        (0..coverage.operations.len())
            .filter(|index| {
                is_unused(*index)
                    && candidates[*index].is_none()
                    && analysis.api.operations[*index].unsupported().is_none()
            })
            .collect(),
    );
    let section = root.entry("actions");
    section.introduce("Operations that could be actions (Terraform 1.14).");
    let mut by_tag = BTreeMap::<&str, BTreeMap<String, Vec<String>>>::new();
    for (index, operation) in analysis
        .api
        .operations
        .iter()
        .enumerate()
        .filter(|(index, _)| is_unused(*index))
    {
        let call = scalar(&operation.call());
        match actions.iter().find(|(_, own)| *own == index) {
            Some((name, _)) => {
                section.remark(&format!("{}.", coverage.operations[index].reason));
                section.suggest(&format!("{name}: {call}"));
            }
            None => {
                let covered = &coverage.operations[index];
                let by_reason = by_tag.entry(&covered.tag).or_default();
                let reason = match candidates[index] {
                    Some(name) => format!("the candidate `{name}`"),
                    None => covered.reason.clone(),
                };
                by_reason.entry(reason).or_default().push(call);
            }
        }
    }
    let ignore = root.entry("ignore");
    ignore.introduce("These operations are unused. List them here to pass `--strict`.");
    for (tag, by_reason) in by_tag {
        for (reason, calls) in by_reason {
            ignore.remark(&format!("{tag}: {reason}."));
            for call in calls {
                ignore.suggest(&format!("- {call}"));
            }
        }
    }
}
