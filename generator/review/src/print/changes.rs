//! The lines that show how a sheet differs from the accepted one.

use super::Line;
use super::quotes::Passage;
use crate::record::Change;
use std::collections::HashSet;

pub fn lines(changes: &[Change]) -> Vec<Line> {
    let mut lines = Vec::new();
    for change in changes {
        lines.extend(statements(change).into_iter().map(Line::Own));
        let sides = [
            ("- ", &change.removed_sentences),
            ("+ ", &change.added_sentences),
        ];
        for (sign, sentences) in sides
            .into_iter()
            .filter(|(_, sentences)| !sentences.is_empty())
        {
            lines.push(Line::Quoted(Passage {
                lead: format!("  {sign}"),
                sentences: sentences.clone(),
                omitted: 0,
            }));
        }
    }
    lines
}

fn statements(change: &Change) -> Vec<String> {
    let row = &change.row;
    match (&change.before, &change.now) {
        (None, now) => vec![
            format!("{row}: new"),
            format!("  + {}", now.as_deref().unwrap_or_default()),
        ],
        (Some(before), None) => vec![format!("{row}: removed"), format!("  - {before}")],
        (Some(before), Some(now)) if before != now && (change.decision || change.schema) => {
            let (removed, added) = (without_common(before, now), without_common(now, before));
            vec![
                row.clone(),
                format!("  - {removed}"),
                format!("  + {added}"),
            ]
        }
        (_, Some(now)) if change.decision => {
            vec![
                format!("{row}: a member, or a value that is not printed, is decided otherwise"),
                format!("    {now}"),
            ]
        }
        (_, Some(now)) if change.schema => {
            vec![
                format!("{row}: the document gives it another type, requirement or value"),
                format!("    {now}"),
            ]
        }
        _ => vec![row.clone()],
    }
}

/// A long statement with `…` for the parts that `other` has too.
fn without_common(statement: &str, other: &str) -> String {
    const LONGEST_WHOLE: usize = 200;
    const GAP: &str = "…";
    if statement.len().max(other.len()) <= LONGEST_WHOLE {
        return statement.to_owned();
    }
    let parts = |text| str::split(text, "; ").flat_map(|part| part.split(", "));
    let common = HashSet::<&str>::from_iter(parts(other));
    let mut shown =
        Vec::from_iter(parts(statement).map(|part| if common.contains(part) { GAP } else { part }));
    shown.dedup();
    shown.join(", ")
}
