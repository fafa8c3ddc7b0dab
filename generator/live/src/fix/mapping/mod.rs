//! Holds the fixes that a run has accepted, builds the model with further ones, and under `--fix` writes them.
//!
//! Every model is built from the text of the user's mapping plus the additions, so a tested model is the one that the
//! written files give.
//!
//! ```text
//! fix        attributes.note.clear = send_null                    below one resource
//! addition   resources.widget.attributes.note.clear = send_null   in the whole mapping
//! draft      the mapping's text with the additions, analysed but not written
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | Which additions does a fix need, and may they be written? | `additions` |
//! | What is the model with some fixes? | `drafts` |
//! | How do the rules of `derive` get their models? | `derivation` |
//! | Which are the fewest fixes for the operations that a search found? | `structure` |
//! | Can one default or rule replace equal additions of several resources? | `generalise`, `rules` |
//!
//! An addition is a mapping entry, or an *action* of an OpenAPI Overlay, which corrects the document itself. The keys
//! of a resource's entry start with `resources` and its name.
//!
//! The mapping names a resource by its *short* name: `widget` for the type `acme_widget`.

mod additions;
mod derivation;
mod drafts;
mod generalise;
mod rules;
mod structure;

use crate::context::Context;
use crate::draft::{Addition, Rebuild, split};
use crate::fix::derive::Fix;
use crate::fix::scope::has_entry_for;
use crate::options::Selection;

use gen_lower::report::Analysis;
use std::rc::Rc;

pub type Remember<'a> = &'a dyn Fn(&[String]) -> Result<(), String>;

/// Holds the entries accepted so far, and the model that results from them.
pub struct Fixer<'a> {
    context: &'a Context<'a>,
    /// The mapping's text, and how to analyse and save it. `None` if the inputs cannot be read again.
    rebuild: Option<Rebuild<'a>>,
    /// With the additions so far.
    pub analysis: Rc<Analysis>,
    pub additions: Vec<Addition>,
    /// Unwritten entries that turn a create into a resource, so that it can be tested. They last until its test ends.
    assumed: Vec<Addition>,
    /// How many of the actions in `additions` are saved in the overlay's file, which every analysis reads. A draft adds
    /// only the others, so that none is applied twice.
    saved_actions: usize,
    /// The short names of the resources whose test object could be read.
    measured: Vec<String>,
    /// Pairs of a resource type and a note for its report, which suggests a rule for resources that were not tested.
    pub suggested_rules: Vec<(String, String)>,
    /// The lines that earlier runs have written. Those that are proposed again have been removed by the user.
    pub written: &'a [String],
    pub remember: Option<Remember<'a>>,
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
            written: &[],
            remember: None,
        }
    }

    /// Whether this is a run with `--fix`.
    pub fn may_write(&self) -> bool {
        self.rebuild
            .as_ref()
            .is_some_and(|rebuild| rebuild.save.is_some())
    }

    /// Whether the inputs can be read again.
    pub fn can_draft(&self) -> bool {
        self.rebuild.is_some()
    }

    /// Whether the resource exists only through a temporary entry, which is never written.
    pub fn is_assumed(&self, type_name: &str) -> bool {
        has_entry_for(&self.assumed, self.analysis.short(type_name))
    }

    /// Remembers that an object of the resource could be read.
    pub fn note_measured(&mut self, type_name: &str) {
        self.measured
            .push(self.analysis.short(type_name).to_owned());
    }

    /// Gives each resource that is only created for others its own create back.
    pub fn drop_untested_assumptions(&mut self, selection: &Selection) {
        for type_name in self.context.options.searches.replaced() {
            if selection.tests.iter().all(|(name, _)| name != type_name) {
                self.accept(type_name, &[]);
            }
        }
    }

    /// Ends the test of a resource: adds `fixes`, drops its temporary entry, and under `--fix` writes the files.
    pub fn accept(&mut self, type_name: &str, fixes: &[Fix]) {
        let is_assumed = self.is_assumed(type_name);
        if fixes.is_empty() && !is_assumed {
            return;
        }
        let additions = self.additions_with(type_name, fixes);
        // If only this resource changes, the draft can reuse the current analysis for the rest.
        let affects_no_other = fixes.iter().all(Fix::is_local) && !is_assumed;
        let reusable = affects_no_other.then_some(&*self.analysis);
        let analysis = self.draft(type_name, &additions, reusable);
        self.adopt(type_name, additions, analysis);
    }

    /// Takes back the resource's entries whose first key satisfies `is_withdrawn`.
    pub fn withdraw(&mut self, type_name: &str, is_withdrawn: fn(&str) -> bool) {
        let short = self.analysis.short(type_name);
        let mut remaining = self.additions.clone();
        remaining.retain(|addition| match &addition.keys[..] {
            [_, resource, key, ..] if resource == short => !is_withdrawn(key),
            _ => true,
        });
        let analysis = self.draft(type_name, &remaining, None);
        self.adopt(type_name, remaining, analysis);
    }

    /// Makes `additions` and their `analysis` the current ones, and saves the files. Stops the run if they give no
    /// analysis or cannot be written.
    fn adopt(&mut self, type_name: &str, additions: Vec<Addition>, analysis: Option<Analysis>) {
        let short = self.analysis.short(type_name).to_owned();
        self.assumed.retain(|entry| entry.keys[1] != short);
        match analysis {
            Some(analysis) if self.fits_files(&additions) => self.analysis = analysis.into(),
            _ => {
                let reason = format!("the entries for `{type_name}` do not fit the mapping");
                return self.context.server.stop(&reason);
            }
        }
        if additions != self.additions {
            let new = additions.iter().filter(|one| !self.additions.contains(one));
            let lines = Vec::from_iter(new.map(|one| one.suggestion().line()));
            self.additions = additions;
            self.save();
            if let Some(Err(why)) = self.remember.map(|remember| remember(&lines)) {
                self.context.server.stop(&why);
            }
        }
    }

    /// Writes the files now, so that a run that is killed later keeps the entries. A write error stops the run.
    fn save(&mut self) {
        let Some(rebuild) = &self.rebuild else { return };
        let (Some(save), Some(files)) = (rebuild.save, rebuild.files(&self.additions)) else {
            return;
        };
        if let Err(why) = save(&files) {
            return self.context.server.stop(&why);
        }
        // Drafts start from the mapping as it was before the run, so they read the overlay's file only if that existed.
        if rebuild.overlay.is_some() {
            let (actions, _) = split(&self.additions);
            self.saved_actions = actions.len();
        }
    }
}
