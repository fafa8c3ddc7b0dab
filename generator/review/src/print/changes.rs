//! The lines that show how a sheet differs from the accepted one.

use super::Line;
use super::quotes::Passage;
use crate::record::Change;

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
            vec![row.clone(), format!("  - {before}"), format!("  + {now}")]
        }
        (_, Some(now)) if change.decision => {
            vec![
                format!(
                    "{row}: differs in a member or a detail, which `gen diff` or `gen explain` shows"
                ),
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
