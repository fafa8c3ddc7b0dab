//! Writes the parts of the `gen init` mapping that come from inference: the resources, and comments on doubts, possible
//! secrets and unused operations.

use super::Draft;
use super::node::Node;
use crate::infer;
use crate::model::{Doubt, Fact};
use crate::report::{Analysis, Coverage, Status};
use crate::source::quote::{flow, scalar};
use std::collections::BTreeMap;

pub fn resources(draft: &mut Draft, analysis: &Analysis) {
    let resources = draft.root.entry("resources");
    resources
        .introduce("Change a key to rename a resource. To drop one, move its name to `ignore`.");
    let mut all: Vec<_> = analysis.model.resources.iter().collect();
    all.sort_by_key(|(_, resource)| !resource.doubts.is_empty());
    for (name, resource) in all {
        resources
            .entry(analysis.short(name))
            .entry("at")
            .text(&resource.at);
    }
    for (name, candidate) in &analysis.model.candidates {
        let doubts = Doubt::summary(&candidate.doubts);
        let why = format!("Not generated unless listed: {doubts}.");
        resources
            .entry(name)
            .introduce(&why)
            .suggested()
            .text(&candidate.at);
    }
}

pub fn advise(root: &mut Node, analysis: &Analysis, coverage: &Coverage) {
    let updates = analysis.model.unused_updates();
    for (name, resource) in &analysis.model.resources {
        let entry = root.entry("resources").entry(analysis.short(name));
        let is_doubted = resource.doubts.iter().any(|one| one.is(Fact::UpdateUnused));
        if let Some(calls) = updates.get(name.as_str()).filter(|_| !is_doubted) {
            entry.remark(&format!(
                "Some changes replace the object, although there is {calls}. Name what updates it under `update` or `then`."
            ));
        }
        for doubt in &resource.doubts {
            entry.remark(&format!("Check: {}.", doubt.because));
            match doubt.alternatives.len() {
                0 => {}
                1 => entry.remark(
                    "If this line is right for the API, uncomment it to dismiss \
                    the check.",
                ),
                _ => entry.remark(
                    "If one of these lines is right for the API, uncomment it to \
                    dismiss the check.",
                ),
            }
            for line in &doubt.alternatives {
                entry.suggest(line);
            }
        }
    }
    refresh(root, analysis);
    let rules = root.entry("rules");
    if !coverage.unmarked_secrets.is_empty() {
        rules.introduce(
            "These may be secrets, and plans show them. Set `sensitive: false` for any that is not.",
        );
    }
    for secret in &coverage.unmarked_secrets {
        let line = format!(
            "- {{match: {}, sensitive: true}}",
            flow(&secret.replacen('.', ":", 1))
        );
        if !rules.suggests(&line) {
            rules.suggest(&line);
        }
    }
    data_sources(root, analysis);
    unused(root, analysis, coverage);
}

fn data_sources(root: &mut Node, analysis: &Analysis) {
    let section = root.entry("data_sources");
    section.introduce("Reads of neither a resource nor a catalogue. Uncomment those that you want as data sources.");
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
    let is_unused = |index: usize| coverage.operations[index].status == Status::Unused;
    let actions = infer::actions(
        &analysis.api,
        (0..coverage.operations.len())
            .filter(|index| {
                is_unused(*index) && analysis.api.operations[*index].unsupported().is_none()
            })
            .collect(),
    );
    let section = root.entry("actions");
    section.introduce("Operations that could be actions (Terraform 1.14).");
    let mut by_tag = BTreeMap::<&str, BTreeMap<&str, Vec<String>>>::new();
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
                by_reason.entry(&covered.reason).or_default().push(call);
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
