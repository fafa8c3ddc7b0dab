//! Converts a `stainless.yml` and the document's `x-stainless-*` annotations to a mapping, for `gen init --from`.

mod attributes;
mod config;
mod notes;
mod pagination;
mod provider;
mod resources;
mod security;

pub(crate) use config::Config;

use super::{Draft, OVERLAY_FILE, Origin};
use crate::diagnostic::{Code, Diagnostic};
use crate::report::Analysis;
use crate::source::Tree;

impl Config<'_> {
    /// Starts the draft with the provider's name, and the overlay that `document` needs.
    pub(crate) fn start(&self, document: &Tree) -> Draft {
        let mut draft = Draft::start(Origin::Inference);
        if let Some(name) = provider::name(&self.root) {
            draft.root.entry("provider").entry("name").text(&name);
        }
        draft.overlay = security::overlay(&self.root, document);
        if draft.overlay.is_some() {
            draft.root.entry("overlays").list([OVERLAY_FILE]);
        }
        draft
    }

    /// Adds provider settings and resources, given the `analysis` of the draft so far. Returns each resource's steps.
    pub(crate) fn add_resources(
        &self,
        draft: &mut Draft,
        analysis: &Analysis,
    ) -> Result<resources::Stated, Box<Diagnostic>> {
        let mut notes = notes::Notes::default();
        provider::import(&mut draft.root, &self.root, analysis, &mut notes);
        let stated = resources::import(&mut draft.root, self, analysis, &mut notes);
        notes.finish(draft, &analysis.api.sources);
        stated.ok_or_else(|| {
            let message = "the Stainless configuration yields no resource or data source";
            let help = "check that its endpoints are in the document, and set `terraform: true` on a resource with a `create`, `retrieve` or `list` method";
            Box::new(Diagnostic::error(Code::NothingToGenerate, message).at(&self.root.at.child("resources"), "").help(help))
        })
    }

    /// Adds `skip` and attribute entries. `analysis` is that of the draft with its resources, which has the attributes.
    pub(crate) fn add_attributes(
        &self,
        draft: &mut Draft,
        stated: &resources::Stated,
        analysis: &Analysis,
    ) {
        resources::skip_unstated(&mut draft.root, stated, analysis);
        attributes::import(draft, analysis, self.root.at.file);
    }
}
