//! Entries that may add a resource, or give it other operations.

use super::{Addition, Draft, Fixer, Rebuild, edit};
use crate::live::derive::Fix;
use crate::report::Analysis;

/// An entry for one operation may change what is inferred for the others.
const MOST_ROUNDS: usize = 3;

impl Rebuild<'_> {
    /// As many of the additions as are valid together, and the analysis with them.
    pub fn valid_part(&self, additions: Vec<Addition>) -> (Vec<Addition>, Option<Analysis>) {
        let (mut valid, mut analysis) = (Vec::new(), None);
        let mut groups = vec![&additions[..]];
        while let Some(group) = groups.pop().filter(|group| !group.is_empty()) {
            let all = [&valid[..], group].concat();
            let mapping = edit::apply(&self.mapping, &all);
            let drafted = mapping.and_then(|mapping| {
                (self.analyse)(&Draft {
                    mapping: &mapping,
                    overlay: None,
                    change: None,
                })
            });
            match drafted {
                Some(drafted) => (valid, analysis) = (all, Some(drafted)),
                None if group.len() > 1 => {
                    let (first, second) = group.split_at(group.len() / 2);
                    groups.extend([second, first]);
                }
                None => {}
            }
        }
        (valid, analysis)
    }
}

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
    /// Returns whether that has worked.
    pub fn restructure(
        &mut self,
        type_name: &str,
        needed: impl Fn(&Analysis, bool) -> Vec<Fix>,
    ) -> bool {
        let is_assumed = self.is_assumed(type_name);
        if !is_assumed && needed(&self.analysis, false).is_empty() {
            return true;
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
            return false;
        };
        (self.additions, self.analysis) = (additions, analysis.into());
        self.save();
        true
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
