//! Collects the entries of a run, and saves those that give a valid model.

mod generalise;
mod structure;

use crate::context::Context;
use crate::derive::{self, Drafts, Fix, Refusal};
use crate::draft::{ACTIONS, Addition, Draft, EMPTY_OVERLAY, Rebuild, edit, split};
use crate::plan::Recipe;
use crate::table::Table;
use gen_lower::report::Analysis;
use serde_json::Value as Json;
use std::rc::Rc;

/// An entry that was not written, and the attribute that it is about.
pub struct Suggestion {
    pub attribute: Option<String>,
    pub additions: Vec<Addition>,
}

impl Suggestion {
    /// Its evidence, if it changes what an update sends.
    pub fn about_update(&self) -> Option<&str> {
        let mut all = self.additions.iter();
        let body = all.find(|one| {
            one.keys
                .get(2..)
                .is_some_and(|keys| keys == ["update", "body"])
        })?;
        Some(&body.evidence)
    }
}

pub struct Fixer<'a> {
    context: &'a Context<'a>,
    rebuild: Option<Rebuild<'a>>,
    /// With the additions so far.
    pub analysis: Rc<Analysis>,
    pub additions: Vec<Addition>,
    /// Those of the assumed entries whose search has not ended.
    assumed: Vec<Addition>,
    /// The types whose operations a search has changed.
    restructured: Vec<String>,
    /// How many actions of this run an analysis already finds in the overlay's file.
    saved_actions: usize,
    /// The mapping's names of the resources whose object was read.
    measured: Vec<String>,
}

impl<'a> Fixer<'a> {
    pub fn new(context: &'a Context<'a>, analysis: Analysis, rebuild: Option<Rebuild<'a>>) -> Self {
        Self {
            context,
            rebuild,
            analysis: Rc::new(analysis),
            additions: Vec::new(),
            assumed: context.options.searches.assumed.clone(),
            restructured: Vec::new(),
            saved_actions: 0,
            measured: Vec::new(),
        }
    }

    /// Whether this is a run with `--fix`.
    pub fn may_write(&self) -> bool {
        self.rebuild.as_ref().is_some_and(|one| one.save.is_some())
    }

    /// Writes the entries that the table calls for, and returns those that are left to the user.
    pub fn fix(&mut self, type_name: &str, table: &Table) -> Vec<Suggestion> {
        let Some(rebuild) = &self.rebuild else {
            return Vec::new();
        };
        let drafts = ResourceDrafts {
            fixer: self,
            type_name,
        };
        let mut derived = derive::derive(table, self.analysis.clone(), &drafts);
        match rebuild.save {
            Some(_) => derive::add_refresh(table, &mut derived, &drafts),
            None => derived.refused.append(&mut derived.fixes),
        }
        let suggestion = |fix: &Fix| Suggestion {
            attribute: fix.attribute_path().map(str::to_owned),
            additions: self.located(type_name, fix),
        };
        let suggestions = derived.refused.iter().map(suggestion).collect();
        self.measured.extend(
            table
                .first_read()
                .map(|_| self.analysis.short(type_name).to_owned()),
        );
        if !derived.fixes.is_empty() {
            self.additions = self.with(type_name, &derived.fixes);
            self.analysis = derived.analysis;
            self.save();
        }
        suggestions
    }

    /// Takes back the resource's entries that change what a create sends. Returns whether there were any.
    pub fn withdraw(&mut self, type_name: &str) -> bool {
        let short = self.analysis.short(type_name);
        let mut kept = self.additions.clone();
        kept.retain(|one| match &one.keys[..] {
            [_, name, key, ..] if name == short => !["attributes", "then"].contains(&key.as_str()),
            _ => true,
        });
        if kept.len() == self.additions.len() {
            return false;
        }
        let Ok(analysis) = self.analyse(&kept, None) else {
            return false;
        };
        (self.additions, self.analysis) = (kept, analysis.into());
        self.save();
        true
    }

    /// A run that is killed later keeps these entries. A file that cannot be written stops the run.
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

    /// The entries of a fix as additions to the whole mapping, which knows attributes by their names before `rename`.
    fn located(&self, type_name: &str, fix: &Fix) -> Vec<Addition> {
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

    /// The additions so far, and those of `fixes`.
    fn with(&self, type_name: &str, fixes: &[Fix]) -> Vec<Addition> {
        let mut all = self.additions.clone();
        for addition in fixes.iter().flat_map(|fix| self.located(type_name, fix)) {
            if all
                .iter()
                .all(|known| (&known.keys, &known.value) != (&addition.keys, &addition.value))
            {
                all.push(addition);
            }
        }
        all
    }

    /// Entries must not add or remove a resource. `only` is the one resource that the new ones affect.
    fn analyse(&self, additions: &[Addition], only: Option<&str>) -> Result<Analysis, Refusal> {
        let analysis = self.draft(additions, only)?;
        let names = self.analysis.model.resources.keys();
        let is_alike = analysis.model.resources.keys().eq(names);
        is_alike.then_some(analysis).ok_or(Refusal::Invalid)
    }

    fn draft(&self, additions: &[Addition], only: Option<&str>) -> Result<Analysis, Refusal> {
        let rebuild = self.rebuild.as_ref().ok_or(Refusal::Invalid)?;
        rebuild.files(additions).ok_or(Refusal::Taken)?;
        let (actions, mut entries) = split(additions);
        entries.extend(self.assumed.iter().cloned());
        let actions = &actions[self.saved_actions..];
        let overlay = edit::apply(EMPTY_OVERLAY, actions).filter(|_| !actions.is_empty());
        let mapping = edit::apply(&rebuild.mapping, &entries).ok_or(Refusal::Taken)?;
        let analysis = (rebuild.analyse)(&Draft {
            mapping: &mapping,
            overlay: overlay.as_deref(),
            change: only.map(|type_name| (&*self.analysis, type_name)),
        });
        analysis.ok_or(Refusal::Invalid)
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
}

impl Drafts for ResourceDrafts<'_> {
    fn analyse(&self, fixes: &[Fix]) -> Result<Analysis, Refusal> {
        // Another resource may share an overlay's schema, or lose an operation that an entry names.
        let mut keys = fixes
            .iter()
            .flat_map(|fix| &fix.entries)
            .flat_map(|(keys, _)| keys);
        let is_local = !keys.any(|key| [ACTIONS[0], "then", "call"].contains(&key.as_str()));
        let additions = self.fixer.with(self.type_name, fixes);
        match fixes.iter().all(|fix| self.fixer.is_printable(fix)) {
            true => self
                .fixer
                .analyse(&additions, is_local.then_some(self.type_name)),
            false => Err(Refusal::Invalid),
        }
    }

    fn recipe(&self, analysis: &Analysis) -> Option<Recipe> {
        self.fixer
            .context
            .options
            .planner(analysis)
            .recipe(self.type_name)
    }
}
