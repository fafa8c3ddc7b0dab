//! Implements `--replay`: adds the mapping entries from the log of an earlier live test, without a server.

use crate::context::Context;
use crate::fix::derive::Fix;
use crate::fix::mapping::Fixer;
use crate::fix::search;
use crate::log::{Event, Log, Observed};
use std::collections::BTreeSet;

/// Applies the events of `log` to `fixer` in order, so that it ends with the entries that the recorded run accepted. A
/// current log lists those entries. One of format 1 has only the observations, from which today's rules derive them.
///
/// # Errors
/// The log belongs to another document or mapping.
pub fn run(context: &Context, fixer: &mut Fixer, log: &Log) -> Result<(), String> {
    // The types whose searches this version would not make. Only the lines that the log lists are added for them.
    let mut outdated: BTreeSet<&str> = BTreeSet::new();
    for Event { resource, observed } in &log.events {
        if let Observed::Search(entries) = observed
            && let Some(create) = search::outdated_create(context, fixer, resource, entries)
        {
            // Inference has found the operations since, and the later events still apply.
            if fixer.analysis.model.resources.contains_key(resource) && !fixer.is_assumed(resource)
            {
                continue;
            }
            outdated.insert(resource);
            if !log.has_trials() {
                let reason = "this version searches other operations than the log has; run `--fix` on a server again";
                context.options.searches.report_create(create, reason);
            }
        }
        if outdated.contains(resource.as_str()) {
            if !matches!(observed, Observed::Written(_)) {
                continue;
            }
        } else if !fixer.analysis.model.resources.contains_key(resource) {
            return Err(format!(
                "the log has `{resource}`, and the provider does not"
            ));
        }
        match observed {
            Observed::Search(entries) => {
                let fixes = search::replay(context, fixer, resource, entries)?;
                // If the search confirmed nothing, accepting no entries removes the temporary one that made the resource.
                let is_unresolved = fixes.is_empty() && {
                    let analysis = fixer.without_assumption(resource);
                    !analysis.model.resources.contains_key(resource)
                };
                if !log.has_trials() || is_unresolved {
                    fixer.accept(resource, &fixes);
                }
            }
            Observed::Experiment(table) => {
                if table.first_read().is_some() {
                    fixer.note_measured(resource);
                }
                if !log.has_trials() {
                    let derived = fixer.derive(resource, table, &[], fixer.analysis.clone());
                    fixer.accept(resource, &derived.fixes);
                }
            }
            Observed::Created => fixer.note_measured(resource),
            Observed::Written(lines) => {
                let fixes = lines
                    .iter()
                    .map(|line| parse(line).filter(|fix| fixer.can_add(resource, fix)));
                let fixes = fixes.collect::<Option<Vec<_>>>();
                let fixes = fixes
                    .filter(|all| all.is_empty() || fixer.trial(resource, all, None).is_some());
                let error = format!("its entries for `{resource}` do not fit the mapping");
                fixer.accept(resource, &fixes.ok_or(error)?);
            }
            Observed::Rejection => {
                fixer.withdraw(resource, |key| ["attributes", "then"].contains(&key))
            }
            Observed::Failure => fixer.withdraw(resource, |_| true),
        }
    }
    Ok(())
}

fn parse((entries, evidence): &(String, String)) -> Option<Fix> {
    let fix = Fix {
        entries: serde_json::from_str(entries).ok()?,
        evidence: evidence.clone(),
    };
    fix.entries
        .iter()
        .all(|(keys, _)| !keys.is_empty())
        .then_some(fix)
}
