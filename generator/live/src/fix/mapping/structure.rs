//! Finds the fewest fixes that give a resource the operations which a search has found. They may also add the resource.
//!
//! Suppose that the model has a wrong read and a wrong delete. `read: {call: …}` alone may make inference choose the
//! right delete too, so only that line is kept. If the differences alone give no such model, or the resource is only
//! *assumed* (it exists only through a temporary entry for the search), the starting point is a fix for every
//! operation.
//!
//! Nothing here sends a request: `Fixer::trial` only rebuilds the model.

use super::Fixer;
use crate::fix::derive::Fix;
use gen_lower::report::Analysis;
use serde_json::Value as Json;

/// An entry for one operation may change what is inferred for the others.
const MOST_ROUNDS: usize = 3;
const STEPS: [&str; 4] = ["create", "read", "update", "delete"];

impl Fixer<'_> {
    /// Returns the fewest fixes after which the model lacks nothing. `lacking` returns the fixes for the differences
    /// between a model and the search's result, and `complete` those for all operations.
    ///
    /// # Errors
    /// The fixes for all operations, if even they give no valid model.
    pub fn structure(
        &self,
        type_name: &str,
        lacking: impl Fn(&Analysis) -> Vec<Fix>,
        complete: impl Fn() -> Vec<Fix>,
    ) -> Result<Vec<Fix>, Vec<Fix>> {
        let mut converged = None;
        if !self.is_assumed(type_name) {
            let differences = lacking(&self.analysis);
            if differences.is_empty() {
                return Ok(Vec::new());
            }
            converged = self.converge(type_name, differences, &lacking);
        }
        let converged = converged.or_else(|| self.converge(type_name, complete(), &lacking));
        let Some((fixes, analysis)) = converged else {
            return Err(complete());
        };
        let fewest = self.without_redundant(type_name, fixes, &analysis);
        Ok(self.merged_by_operation(type_name, &fewest))
    }

    /// Rebuilds the model with `fixes`, and adds what it still lacks until that is nothing.
    fn converge(
        &self,
        type_name: &str,
        mut fixes: Vec<Fix>,
        lacking: &impl Fn(&Analysis) -> Vec<Fix>,
    ) -> Option<(Vec<Fix>, Analysis)> {
        fixes.retain(|fix| self.can_add(type_name, fix));
        for _ in 0..MOST_ROUNDS {
            let can_be_written = self.fits_files(&self.additions_with(type_name, &fixes));
            if !can_be_written {
                return None;
            }
            let analysis = self.trial(type_name, &fixes, None)?;
            if !analysis.model.resources.contains_key(type_name) {
                return None;
            }
            let mut more = lacking(&analysis);
            more.retain(|fix| self.can_add(type_name, fix));
            if more.is_empty() {
                return Some((fixes, analysis));
            }
            more.retain(|fix| !fixes.contains(fix));
            // The model lacks only what these fixes should have given it, so another round would not help.
            if more.is_empty() {
                return None;
            }
            fixes.extend(more);
        }
        None
    }

    /// Drops each entry without which the resource has the same structure as in `wanted`, the last entry first.
    fn without_redundant(
        &self,
        type_name: &str,
        mut fixes: Vec<Fix>,
        wanted: &Analysis,
    ) -> Vec<Fix> {
        let wanted = structure_of(wanted, type_name);
        for fix in (0..fixes.len()).rev() {
            for entry in (0..fixes[fix].entries.len()).rev() {
                let mut fewer = fixes.clone();
                fewer[fix].entries.remove(entry);
                if let Some(analysis) = self.trial(type_name, &fewer, None)
                    && structure_of(&analysis, type_name) == wanted
                {
                    fixes = fewer;
                }
            }
        }
        fixes.retain(|fix| !fix.entries.is_empty());
        fixes
    }

    /// Joins `read.call` and `read.unwrap` into one `read: {call: …, unwrap: …}`, if the mapping has no `read` yet.
    fn merged_by_operation(&self, type_name: &str, fixes: &[Fix]) -> Vec<Fix> {
        let is_same_step =
            |fix: &Fix, next: &Fix| step_of(fix).is_some() && step_of(fix) == step_of(next);
        let mut merged = Vec::new();
        for parts in fixes.chunk_by(is_same_step) {
            // After an earlier fix for the same step, the key exists and can only be extended.
            let first_of_step = fixes.iter().find(|fix| step_of(fix) == step_of(&parts[0]));
            if first_of_step == Some(&parts[0])
                && let Some(whole) = joined(parts)
                && self.can_add(type_name, &whole)
            {
                merged.push(whole);
            } else {
                merged.extend_from_slice(parts);
            }
        }
        merged
    }
}

/// The parts of a resource that a search decides, for comparison.
fn structure_of(analysis: &Analysis, type_name: &str) -> Option<impl PartialEq + use<>> {
    let resource = analysis.model.resources.get(type_name)?;
    let attributes = resource.attributes.iter();
    let attributes =
        attributes.map(|(name, attribute)| (name.clone(), attribute.presence, attribute.replaces));
    Some((
        resource.operations.clone(),
        resource.find.clone(),
        resource.soft_delete.clone(),
        Vec::from_iter(attributes),
    ))
}

/// `read` for a fix that begins with `read.call`.
fn step_of(fix: &Fix) -> Option<&str> {
    let (keys, _) = fix.entries.first()?;
    match &keys[..] {
        [step, _] if STEPS.contains(&step.as_str()) => Some(step),
        _ => None,
    }
}

/// One fix with all entries of `parts`, if they are about a step and have more than one entry.
fn joined(parts: &[Fix]) -> Option<Fix> {
    let step = step_of(&parts[0])?;
    let entries = Vec::from_iter(parts.iter().flat_map(|fix| &fix.entries));
    if entries.len() < 2 {
        return None;
    }
    let members = entries
        .iter()
        .filter_map(|(keys, value)| Some((keys.get(1)?.clone(), value.clone())));
    Some(Fix::new(
        &[step],
        Json::from_iter(members),
        &parts[0].evidence,
    ))
}
