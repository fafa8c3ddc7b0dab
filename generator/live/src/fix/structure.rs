//! Entries that may add a resource, or give it other operations.

use super::Fixer;
use crate::derive::Fix;
use crate::draft::Addition;
use gen_lower::report::Analysis;

/// An entry for one operation may change what is inferred for the others.
const MOST_ROUNDS: usize = 3;
const STEPS: [&str; 4] = ["create", "read", "update", "delete"];

impl Fixer<'_> {
    /// Whether the resource has its create only by an entry that is not written.
    pub fn is_assumed(&self, type_name: &str) -> bool {
        let short = self.analysis.short(type_name);
        self.assumed.iter().any(|one| one.keys[1] == short)
    }

    /// Drops the assumed entry of the resource.
    pub fn retract(&mut self, type_name: &str) {
        let short = self.analysis.short(type_name).to_owned();
        self.assumed.retain(|one| one.keys[1] != short);
        if let Ok(analysis) = self.draft(&self.additions, None) {
            self.analysis = analysis.into();
        }
    }

    /// Writes what `needed` asks of a model until it asks for nothing: first the least, and else all operations.
    ///
    /// # Errors
    /// The entries for all operations, which give no valid model.
    pub fn restructure(
        &mut self,
        type_name: &str,
        needed: impl Fn(&Analysis, bool) -> Vec<Fix>,
    ) -> Result<(), Vec<Addition>> {
        let is_assumed = self.is_assumed(type_name);
        if !is_assumed && needed(&self.analysis, false).is_empty() {
            return Ok(());
        }
        let short = self.analysis.short(type_name).to_owned();
        self.assumed.retain(|one| one.keys[1] != short);
        let mut ways = [false, true]
            .into_iter()
            .filter(|is_whole| *is_whole || !is_assumed);
        let found = ways.find_map(|is_whole| {
            self.converge(type_name, needed(&self.analysis, is_whole), &needed)
        });
        let Some((additions, analysis)) = found else {
            let whole = needed(&self.analysis, true);
            return Err(whole
                .iter()
                .flat_map(|fix| self.located(type_name, fix))
                .collect());
        };
        self.restructured.push(type_name.to_owned());
        let (additions, analysis) = self.shortened(type_name, additions, analysis);
        (self.additions, self.analysis) = (self.joined(additions), analysis.into());
        self.save();
        Ok(())
    }

    /// Removes all entries of a resource whose operations the search has changed, and returns them.
    pub fn take_back(&mut self, type_name: &str) -> Option<Vec<Addition>> {
        let short = self.analysis.short(type_name);
        let is_own = |one: &Addition| one.keys[0] == "resources" && one.keys[1] == short;
        let (own, kept): (Vec<_>, Vec<_>) = self.additions.iter().cloned().partition(is_own);
        self.restructured.iter().find(|one| *one == type_name)?;
        self.analysis = self.draft(&kept, None).ok()?.into();
        self.additions = kept;
        self.save();
        Some(own)
    }

    fn converge(
        &self,
        type_name: &str,
        mut fixes: Vec<Fix>,
        needed: &impl Fn(&Analysis, bool) -> Vec<Fix>,
    ) -> Option<(Vec<Addition>, Analysis)> {
        fixes.retain(|fix| self.is_open(type_name, fix));
        for _ in 0..MOST_ROUNDS {
            let additions = self.with(type_name, &fixes);
            let analysis = self.draft(&additions, None).ok()?;
            analysis.model.resources.get(type_name)?;
            let mut more = needed(&analysis, false);
            more.retain(|fix| self.is_open(type_name, fix));
            if more.is_empty() {
                return Some((additions, analysis));
            }
            more.retain(|fix| !fixes.contains(fix));
            more.first()?;
            fixes.extend(more);
        }
        None
    }

    /// Without the new additions that the resource is the same without.
    fn shortened(
        &self,
        type_name: &str,
        mut additions: Vec<Addition>,
        mut analysis: Analysis,
    ) -> (Vec<Addition>, Analysis) {
        let essence = |analysis: &Analysis| {
            let resource = analysis.model.resources.get(type_name)?;
            let kinds = Vec::from_iter(
                resource
                    .attributes
                    .iter()
                    .map(|(name, one)| (name.clone(), one.presence, one.replaces)),
            );
            Some((
                resource.operations.clone(),
                resource.find.clone(),
                resource.soft_delete.clone(),
                kinds,
            ))
        };
        for at in (self.additions.len()..additions.len()).rev() {
            let fewer = [&additions[..at], &additions[at + 1..]].concat();
            if let Some(same) = self
                .draft(&fewer, None)
                .ok()
                .filter(|one| essence(one) == essence(&analysis))
            {
                (additions, analysis) = (fewer, same);
            }
        }
        (additions, analysis)
    }

    /// With one addition for each operation that the mapping does not have yet.
    fn joined(&self, additions: Vec<Addition>) -> Vec<Addition> {
        let (old, new) = additions.split_at(self.additions.len());
        let mut all = old.to_vec();
        let is_of_operation =
            |one: &Addition| one.keys.len() == 4 && STEPS.contains(&one.keys[2].as_str());
        for parts in
            new.chunk_by(|one, other| is_of_operation(one) && one.keys[..3] == other.keys[..3])
        {
            let whole = Addition {
                keys: parts[0].keys[..3].to_vec(),
                value: parts
                    .iter()
                    .filter_map(|one| Some((one.keys.get(3)?.clone(), one.value.clone())))
                    .collect(),
                evidence: parts[0].evidence.clone(),
            };
            let rest = new
                .iter()
                .filter(|one| !parts.contains(one) && !all.contains(one));
            let tried = Vec::from_iter(all.iter().chain([&whole]).chain(rest).cloned());
            match parts.len() > 1
                && self
                    .rebuild
                    .as_ref()
                    .is_some_and(|one| one.files(&tried).is_some())
            {
                true => all.push(whole),
                false => all.extend_from_slice(parts),
            }
        }
        all
    }

    /// Whether the user's mapping has left these keys to the test.
    fn is_open(&self, type_name: &str, fix: &Fix) -> bool {
        let additions = self.located(type_name, fix);
        self.is_printable(fix)
            && self
                .rebuild
                .as_ref()
                .is_some_and(|one| one.files(&additions).is_some())
    }
}
