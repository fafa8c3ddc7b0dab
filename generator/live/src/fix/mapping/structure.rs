//! Finds the fewest mapping entries that give a resource the operations which the live test's search found. Such
//! entries may also add the resource.

use super::Fixer;
use crate::fix::derive::Fix;
use gen_lower::report::Analysis;
use std::rc::Rc;

/// An entry for one operation may change what is inferred for the others.
const MOST_ROUNDS: usize = 3;
const STEPS: [&str; 4] = ["create", "read", "update", "delete"];

impl Fixer<'_> {
    /// Whether the resource exists only through a temporary entry, which is never written.
    pub fn is_assumed(&self, type_name: &str) -> bool {
        let short = self.analysis.short(type_name);
        self.assumed.iter().any(|one| one.keys[1] == short)
    }

    pub(super) fn was_assumed(&self, type_name: &str) -> bool {
        let (short, all) = (
            self.analysis.short(type_name),
            &self.context.options.searches.assumed,
        );
        all.iter().any(|one| one.keys[1] == short)
    }

    /// The analysis without the resource's temporary entry. It may lack the resource.
    pub fn without_assumption(&self, type_name: &str) -> Rc<Analysis> {
        let own = self
            .is_assumed(type_name)
            .then(|| self.trial(type_name, &[], None));
        own.flatten().map_or_else(|| self.analysis.clone(), Rc::new)
    }

    /// Returns the fewest entries after which `needed` asks for no more. `needed` returns the entries that a model
    /// lacks, or with `true` the entries for all operations. The latter are the fallback.
    ///
    /// # Errors
    /// The entries for all operations, if even they give no valid model.
    pub fn structure(
        &self,
        type_name: &str,
        needed: impl Fn(&Analysis, bool) -> Vec<Fix>,
    ) -> Result<Vec<Fix>, Vec<Fix>> {
        let is_assumed = self.is_assumed(type_name);
        if !is_assumed && needed(&self.analysis, false).is_empty() {
            return Ok(Vec::new());
        }
        let mut ways = [false, true]
            .into_iter()
            .filter(|all_operations| *all_operations || !is_assumed);
        let found = ways.find_map(|all_operations| {
            self.converge(type_name, needed(&self.analysis, all_operations), &needed)
        });
        let (fixes, analysis) = found.ok_or_else(|| needed(&self.analysis, true))?;
        Ok(self.merged_by_operation(
            type_name,
            self.without_redundant(type_name, fixes, &analysis),
        ))
    }

    /// Rebuilds the model with `fixes`, and adds what `needed` still asks for until that is nothing.
    fn converge(
        &self,
        type_name: &str,
        mut fixes: Vec<Fix>,
        needed: &impl Fn(&Analysis, bool) -> Vec<Fix>,
    ) -> Option<(Vec<Fix>, Analysis)> {
        fixes.retain(|fix| self.can_add(type_name, fix));
        for _ in 0..MOST_ROUNDS {
            self.can_write(&self.additions_with(type_name, &fixes))
                .then_some(())?;
            let analysis = self.trial(type_name, &fixes, None)?;
            analysis.model.resources.get(type_name)?;
            let mut more = needed(&analysis, false);
            more.retain(|fix| self.can_add(type_name, fix));
            if more.is_empty() {
                return Some((fixes, analysis));
            }
            more.retain(|fix| !fixes.contains(fix));
            more.first()?;
            fixes.extend(more);
        }
        None
    }

    /// Drops each entry that does not change the resource.
    fn without_redundant(
        &self,
        type_name: &str,
        mut fixes: Vec<Fix>,
        analysis: &Analysis,
    ) -> Vec<Fix> {
        let essence = |analysis: &Analysis| {
            let resource = analysis.model.resources.get(type_name)?;
            let kinds = resource.attributes.iter();
            let kinds =
                Vec::from_iter(kinds.map(|(name, one)| (name.clone(), one.presence, one.replaces)));
            Some((
                resource.operations.clone(),
                resource.find.clone(),
                resource.soft_delete.clone(),
                kinds,
            ))
        };
        for own in (0..fixes.len()).rev() {
            for at in (0..fixes[own].entries.len()).rev() {
                let mut fewer = fixes.clone();
                fewer[own].entries.remove(at);
                if self
                    .trial(type_name, &fewer, None)
                    .is_some_and(|one| essence(&one) == essence(analysis))
                {
                    fixes = fewer;
                }
            }
        }
        fixes.retain(|fix| !fix.entries.is_empty());
        fixes
    }

    /// Merges the entries of each operation into one, if the mapping does not have that operation yet.
    fn merged_by_operation(&self, type_name: &str, fixes: Vec<Fix>) -> Vec<Fix> {
        let step = |fix: &Fix| match &fix.entries[0].0[..] {
            [step, _] if STEPS.contains(&step.as_str()) => Some(step.clone()),
            _ => None,
        };
        let mut all = Vec::new();
        for parts in fixes.chunk_by(|one, other| step(one).is_some() && step(one) == step(other)) {
            let entries = Vec::from_iter(parts.iter().flat_map(|fix| &fix.entries));
            let members = entries
                .iter()
                .filter_map(|(keys, value)| Some((keys.get(1)?.clone(), value.clone())));
            let whole = Fix::new(
                &[&entries[0].0[0]],
                serde_json::Value::from_iter(members),
                &parts[0].evidence,
            );
            let is_first = fixes.iter().find(|one| step(one) == step(&parts[0])) == Some(&parts[0]);
            match entries.len() > 1
                && step(&parts[0]).is_some()
                && is_first
                && self.can_add(type_name, &whole)
            {
                true => all.push(whole),
                false => all.extend_from_slice(parts),
            }
        }
        all
    }
}
