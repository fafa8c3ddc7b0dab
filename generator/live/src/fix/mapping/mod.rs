//! Rebuilds the model with the mapping entries that the live test proposes, and under `--fix` writes the accepted ones.

mod generalise;
mod rules;
mod structure;

use crate::context::Context;
use crate::draft::{ACTIONS, Addition, Draft, EMPTY_OVERLAY, Rebuild, edit, split};
use crate::fix::derive::{self, Derived, Drafts, Fix, Refusal};
use crate::plan::TestPlan;
use crate::table::Table;
use gen_lower::report::Analysis;
use serde_json::Value as Json;
use std::rc::Rc;

/// Holds the entries accepted so far, and the model that results from them.
pub struct Fixer<'a> {
    context: &'a Context<'a>,
    rebuild: Option<Rebuild<'a>>,
    /// With the additions so far.
    pub analysis: Rc<Analysis>,
    pub additions: Vec<Addition>,
    /// Unwritten entries that turn a create into a resource, so that it can be tested. They last until its test ends.
    assumed: Vec<Addition>,
    /// How many actions of this run an analysis already finds in the overlay's file.
    saved_actions: usize,
    /// The mapping's names of the resources whose object was read.
    measured: Vec<String>,
    /// Notes with a rule for resources that were not tested, each with the type under which it is reported.
    pub suggested_rules: Vec<(String, String)>,
}

impl<'a> Fixer<'a> {
    pub fn new(context: &'a Context<'a>, analysis: Analysis, rebuild: Option<Rebuild<'a>>) -> Self {
        Self {
            context,
            rebuild,
            analysis: Rc::new(analysis),
            additions: Vec::new(),
            assumed: context.options.searches.assumed.clone(),
            saved_actions: 0,
            measured: Vec::new(),
            suggested_rules: Vec::new(),
        }
    }

    /// Whether this is a run with `--fix`.
    pub fn may_write(&self) -> bool {
        self.rebuild.as_ref().is_some_and(|one| one.save.is_some())
    }

    /// Whether the inputs can be read again.
    pub fn can_draft(&self) -> bool {
        self.rebuild.is_some()
    }

    /// Remembers the resource as measured, if the experiment could read its object.
    pub fn note_measured(&mut self, type_name: &str, table: &Table) {
        let short = self.analysis.short(type_name).to_owned();
        self.measured.extend(table.first_read().map(|_| short));
    }

    /// Derives the entries that the experiment's `table` calls for in addition to `earlier_fixes`, which `analysis` already
    /// includes.
    pub fn derive(
        &self,
        type_name: &str,
        table: &Table,
        earlier_fixes: &[Fix],
        analysis: Rc<Analysis>,
    ) -> Derived {
        let drafts = ResourceDrafts {
            fixer: self,
            type_name,
            earlier_fixes,
            before: &analysis,
        };
        derive::derive(table, analysis.clone(), &drafts)
    }

    /// `refresh: list`, if `table` shows it to be safe for `analysis`, which includes `earlier_fixes`. Only the experiment
    /// of `--fix` compares lists with reads.
    pub fn refresh(
        &self,
        type_name: &str,
        table: &Table,
        earlier_fixes: &[Fix],
        analysis: &Analysis,
    ) -> Option<Fix> {
        let drafts = ResourceDrafts {
            fixer: self,
            type_name,
            earlier_fixes,
            before: analysis,
        };
        self.may_write()
            .then(|| derive::refresh(table, analysis, &drafts))?
    }

    /// Analyses the document with these entries, which override the user's. `before` is an analysis to reuse, which
    /// differs only in this resource.
    pub fn trial(
        &self,
        type_name: &str,
        fixes: &[Fix],
        before: Option<&Analysis>,
    ) -> Option<Analysis> {
        let is_printable = fixes.iter().all(|fix| self.is_printable(fix));
        let additions = is_printable.then(|| self.additions_with(type_name, fixes))?;
        self.draft(type_name, &additions, before)
    }

    /// Ends the test of a resource: adds `fixes`, drops its temporary entry, and under `--fix` writes the files.
    pub fn accept(&mut self, type_name: &str, fixes: &[Fix]) {
        if !fixes.is_empty() || self.is_assumed(type_name) {
            let is_local = fixes.iter().all(Fix::is_local) && !self.is_assumed(type_name);
            self.replace(type_name, self.additions_with(type_name, fixes), is_local);
        }
    }

    /// Takes back the resource's entries whose first key satisfies `is_withdrawn`.
    pub fn withdraw(&mut self, type_name: &str, is_withdrawn: fn(&str) -> bool) {
        let (short, mut kept) = (self.analysis.short(type_name), self.additions.clone());
        kept.retain(
            |one| !matches!(&one.keys[..], [_, name, key, ..] if name == short && is_withdrawn(key)),
        );
        self.replace(type_name, kept, false);
    }

    /// Accepts `additions`, rebuilds the model and saves the files. Stops the run if they do not fit.
    fn replace(&mut self, type_name: &str, additions: Vec<Addition>, is_local: bool) {
        let analysis = self.draft(
            type_name,
            &additions,
            Some(&*self.analysis).filter(|_| is_local),
        );
        let short = self.analysis.short(type_name).to_owned();
        self.assumed.retain(|one| one.keys[1] != short);
        let Some(analysis) = analysis.filter(|_| self.can_write(&additions)) else {
            let reason = format!("the entries for `{type_name}` do not fit the mapping");
            return self.context.server.stop(&reason);
        };
        self.analysis = analysis.into();
        if std::mem::replace(&mut self.additions, additions) != self.additions {
            self.save();
        }
    }

    fn can_write(&self, additions: &[Addition]) -> bool {
        (self.rebuild.as_ref()).is_some_and(|one| one.files(additions).is_some())
    }

    /// Whether the fix can be written: it has no secret, and the user's mapping does not set its keys.
    pub fn can_add(&self, type_name: &str, fix: &Fix) -> bool {
        self.is_printable(fix)
            && self.can_write(&self.additions_with(type_name, std::slice::from_ref(fix)))
    }

    /// Whether this run has written the same entries for some resource.
    pub fn has_accepted(&self, fix: &Fix) -> bool {
        fix.entries.iter().all(|(keys, value)| {
            let mut additions = self.additions.iter();
            additions.any(|addition| addition.keys.ends_with(keys) && addition.value == *value)
        })
    }

    /// Writes the files now, so that a run that is killed later keeps the entries. A write error stops the run.
    fn save(&mut self) {
        let Some(rebuild) = &self.rebuild else { return };
        if let Some((save, files)) = rebuild.save.zip(rebuild.files(&self.additions)) {
            match save(&files) {
                Ok(()) if rebuild.overlay.is_some() => {
                    self.saved_actions = split(&self.additions).0.len()
                }
                Ok(()) => {}
                Err(why) => self.context.server.stop(&why),
            }
        }
    }

    /// Converts a fix to additions to the whole mapping, which names attributes as before their `rename`.
    pub fn additions_for(&self, type_name: &str, fix: &Fix) -> Vec<Addition> {
        let short = self.analysis.short(type_name);
        let mapping = self
            .rebuild
            .as_ref()
            .and_then(|one| edit::parse(&one.mapping))
            .unwrap_or_default();
        let attributes = mapping["resources"][short]["attributes"].as_object();
        let addition = |(keys, value): &(Vec<String>, Json)| {
            let mut keys = keys.clone();
            if let [section, name, ..] = &mut keys[..]
                && section == "attributes"
            {
                let renamed = attributes
                    .into_iter()
                    .flatten()
                    .find(|(_, entry)| entry["rename"] == name.as_str());
                renamed.inspect(|(original, _)| name.clone_from(original));
            }
            if keys != ACTIONS {
                keys.splice(..0, ["resources".to_owned(), short.to_owned()]);
            }
            Addition {
                keys,
                value: value.clone(),
                evidence: fix.evidence.clone(),
            }
        };
        fix.entries.iter().map(addition).collect()
    }

    fn additions_with(&self, type_name: &str, fixes: &[Fix]) -> Vec<Addition> {
        let mut all = self.additions.clone();
        for addition in fixes
            .iter()
            .flat_map(|fix| self.additions_for(type_name, fix))
        {
            if all
                .iter()
                .all(|known| (&known.keys, &known.value) != (&addition.keys, &addition.value))
            {
                all.push(addition);
            }
        }
        all
    }

    /// Analyses the document with `additions`, and with the assumed entries of all other resources.
    fn draft(
        &self,
        type_name: &str,
        additions: &[Addition],
        before: Option<&Analysis>,
    ) -> Option<Analysis> {
        let rebuild = self.rebuild.as_ref()?;
        let (actions, mut entries) = split(additions);
        let assumed = self
            .assumed
            .iter()
            .filter(|one| one.keys[1] != self.analysis.short(type_name));
        entries.extend(assumed.cloned());
        let actions = actions.get(self.saved_actions..).unwrap_or_default();
        let overlay = edit::apply(EMPTY_OVERLAY, actions).filter(|_| !actions.is_empty());
        let mapping = edit::apply(&rebuild.mapping, &entries)
            .or_else(|| edit::overrule(&rebuild.mapping, &entries))?;
        (rebuild.analyse)(&Draft {
            mapping: &mapping,
            overlay: overlay.as_deref(),
            change: before.map(|before| (before, type_name)),
        })
    }

    /// Whether the entries have neither a secret nor a value of this run.
    fn is_printable(&self, fix: &Fix) -> bool {
        let server = &self.context.server;
        let is_harmless =
            |text: &str| server.mask(text) == text && !text.to_lowercase().contains(&server.token);
        let mut entries = fix.entries.iter();
        is_harmless(&fix.evidence)
            && entries.all(|(keys, value)| is_harmless(&format!("{keys:?} {value}")))
    }
}

struct ResourceDrafts<'a> {
    fixer: &'a Fixer<'a>,
    type_name: &'a str,
    earlier_fixes: &'a [Fix],
    /// The analysis that includes `earlier_fixes`.
    before: &'a Analysis,
}

impl Drafts for ResourceDrafts<'_> {
    fn analyse(&self, fixes: &[Fix]) -> Result<Analysis, Refusal> {
        let all = [self.earlier_fixes, fixes].concat();
        let own = Vec::from_iter(
            all.iter()
                .filter(|fix| fixes.contains(fix) || self.fixer.can_add(self.type_name, fix))
                .cloned(),
        );
        if !self
            .fixer
            .can_write(&self.fixer.additions_with(self.type_name, &own))
        {
            return Err(Refusal::Taken);
        }
        let before = Some(self.before).filter(|_| fixes.iter().all(Fix::is_local));
        // Entries must not remove a resource.
        let keeps_resources = |all: &Analysis| {
            let mut names = self.before.model.resources.keys();
            names.all(|name| all.model.resources.contains_key(name) || self.fixer.was_assumed(name))
        };
        self.fixer
            .trial(self.type_name, &all, before)
            .filter(keeps_resources)
            .ok_or(Refusal::Invalid)
    }

    fn test_plan(&self, analysis: &Analysis) -> Option<TestPlan> {
        self.fixer
            .context
            .options
            .planner(analysis)
            .test_plan(self.type_name)
    }
}
