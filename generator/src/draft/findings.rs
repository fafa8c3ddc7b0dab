//! Writes the findings into the `gen init` mapping as comments, each with the lines that repair and dismiss it.

use super::node::Node;
use crate::report::Analysis;
use gen_lower::findings::{Entry, Findings, Place};

pub fn add(root: &mut Node, analysis: &Analysis, findings: &Findings) {
    let by_resource = findings.by_resource();
    for shared in findings.entries() {
        let is_in_entries = shared.repair_places.iter().any(|one| one.under.len() > 1);
        if is_in_entries || !shared.unrepaired.is_empty() {
            for name in &shared.resources {
                let own = by_resource[name].iter().filter(|one| one.id == shared.id);
                let entry = analysis.model.entry_of(name);
                own.for_each(|one| add_finding(root, one, &["resources", entry]));
            }
        } else if let Some(first) = shared.repair_places.first() {
            add_finding(root, &shared, &[&first.under[0]]);
        }
        for place in &shared.dismissal_places {
            node(root, &place.under).suggest(&place.line);
        }
    }
    root.entry("declined")
        .introduce("To dismiss a finding that does not apply, uncomment it and give the reason.");
}

/// Adds the message below the keys `under`, and the repair where it belongs.
fn add_finding(root: &mut Node, finding: &Entry, under: &[&str]) {
    let is_here = |place: &Place| place.under == under;
    let advice = match &finding.repair_places[..] {
        [] => String::new(),
        [first, ..] if !is_here(first) => format!(" A line under `{}` repairs it.", first.under[0]),
        [_] => " This line repairs it:".to_owned(),
        _ => " These lines together repair it:".to_owned(),
    };
    let resources = match (under, &finding.resources[..]) {
        ([_, _], _) => String::new(),
        (_, [first, _, _, _, ..]) => {
            format!(" in {first} and {} more", finding.resources.len() - 1)
        }
        (_, all) => format!(" in {}", all.join(", ")),
    };
    node(root, under).remark(&format!(
        "Finding {}{resources}: {}.{advice}",
        finding.id, finding.message
    ));
    for place in &finding.repair_places {
        node(root, &place.under).suggest(&place.line);
    }
}

fn node<'a>(root: &'a mut Node, keys: &[impl AsRef<str>]) -> &'a mut Node {
    keys.iter().fold(root, |node, key| node.entry(key.as_ref()))
}
