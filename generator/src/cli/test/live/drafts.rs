//! Analyses the document with the mappings that the live test tries.

use crate::cli::arguments::InputArguments;
use crate::cli::{input, project};
use crate::diagnostic::Sink;
use crate::report::Analysis;
use crate::source::Sources;
use gen_live::{Draft, OVERLAY};
use gen_lower::Inputs;
use std::cell::OnceCell;
use std::path::Path;

pub struct Drafts<'a> {
    input: &'a InputArguments,
    mapping: &'a Path,
    /// The files of the command line, parsed once. Those that the mapping names are read for each draft.
    parsed: OnceCell<Option<(Sources, Inputs)>>,
}

impl<'a> Drafts<'a> {
    pub fn new(input: &'a InputArguments, mapping: &'a Path) -> Self {
        Self {
            input,
            mapping,
            parsed: OnceCell::new(),
        }
    }

    /// `None` if the draft has errors.
    pub fn analyse(&self, draft: &Draft) -> Option<Analysis> {
        let parse = || input::open(self.input, project::mapping(self.input), &mut Vec::new());
        let (sources, mut inputs) = self.parsed.get_or_init(parse).clone()?;
        inputs.lock = project::lock_without_state(self.input);
        if !draft.mapping.trim().is_empty() {
            inputs.mapping = Some(sources.add(self.mapping, draft.mapping.to_owned()).ok()?);
        }
        if let Some(overlay) = draft.overlay {
            let file = sources.add(&self.mapping.with_file_name(OVERLAY), overlay.to_owned());
            inputs.overlays.insert(0, file.ok()?);
        }
        match draft.change {
            Some((before, type_name)) => {
                gen_lower::analyse_again(sources, &inputs, before, type_name, &mut Sink::default())
            }
            None => gen_lower::analyse_draft(sources, &inputs, &mut Sink::default())
                .1
                .ok(),
        }
    }
}
