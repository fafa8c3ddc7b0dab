//! The table of a sweep's failures, grouped by kind and by the drawn keys that best predict them.

use super::draw::Draw;
use super::judge::Kind;
use super::run::Outcome;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

pub struct Row {
    pub seed: u64,
    pub draw: Draw,
    pub outcome: Outcome,
}

impl Row {
    fn kind(&self) -> Option<Kind> {
        self.outcome.fault.as_ref().map(|(_, fault)| fault.kind)
    }

    /// The seed, the draw and the fault on one line.
    pub fn line(&self) -> Option<String> {
        let (step, fault) = self.outcome.fault.as_ref()?;
        let detail = Vec::from_iter(fault.detail.split_whitespace()).join(" ");
        let (seed, kind, draw) = (self.seed, fault.kind, self.draw.summary());
        Some(format!(
            "SEED={seed} {kind:?} at {step:?} | {draw} | {detail:.300}"
        ))
    }

    /// Each tag, and each pair of tags.
    fn groups(&self) -> Vec<String> {
        let tags = self.draw.tags();
        let mut groups = tags.clone();
        for (index, first) in tags.iter().enumerate() {
            let rest = tags[index + 1..].iter();
            groups.extend(rest.map(|second| format!("{first} {second}")));
        }
        groups
    }
}

fn count(groups: impl Iterator<Item = String>) -> BTreeMap<String, usize> {
    let mut counts = BTreeMap::new();
    groups.for_each(|group| *counts.entry(group).or_default() += 1);
    counts
}

/// `rows` are in the order of their seeds.
pub fn table(rows: &[Row]) -> String {
    let mut text = String::new();
    let drawn = count(rows.iter().flat_map(Row::groups));
    for kind in BTreeSet::from_iter(rows.iter().filter_map(Row::kind)) {
        let failed = rows.iter().filter(|row| row.kind() == Some(kind));
        let mut left = Vec::from_iter(failed.map(|row| (row, row.groups())));
        writeln!(text, "{kind:?}: {}", left.len()).unwrap();
        while !left.is_empty() {
            let failed = count(left.iter().flat_map(|one| one.1.clone()));
            let score = |(group, count): &(String, usize)| count * count * 1000 / drawn[group];
            let (group, count) = failed.into_iter().max_by_key(score).unwrap();
            let first = left.iter().find(|one| one.1.contains(&group)).unwrap();
            let (all, line) = (drawn[&group], first.0.line().unwrap());
            writeln!(
                text,
                "  {count:5} of {all:5} with {group}\n          {line}"
            )
            .unwrap();
            left.retain(|one| !one.1.contains(&group));
        }
    }
    let excuses = rows.iter().flat_map(|row| &row.outcome.excuses);
    for (excuse, count) in count(excuses.map(|one| format!("{one:?}"))) {
        writeln!(text, "warned with the excuse {excuse}: {count}").unwrap();
    }
    text
}
