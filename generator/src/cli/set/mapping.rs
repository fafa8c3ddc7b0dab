//! Writes lines into the mapping, unless they cause an error.
//!
//! The new mapping is always checked whole. For lines about one resource, only that is lowered to show what they change.

use super::Lines;
use super::effects::Effects;
use super::merged::{File, Merged};
use crate::Inputs;
use crate::cli::arguments::{Format, InputArguments};
use crate::cli::progress::Progress;
use crate::cli::{DONE, WRONG, input, project, report, whole_file};
use crate::diagnostic::{Diagnostic, Severity, Sink, Target};
use crate::files::Problem;
use crate::report::Analysis;
use crate::source::{Sources, stream_name};
use std::path::PathBuf;

pub struct MappingEditor<'a> {
    input: &'a InputArguments,
    path: PathBuf,
    /// The files of the command line, parsed once.
    parsed: (Sources, Inputs),
    /// The provider of the mapping as it was last written.
    written: Option<Analysis>,
}

#[derive(Clone, Copy)]
enum Version {
    Before,
    After,
}

/// The result of the pipeline for one version of the mapping.
struct Run {
    sources: Sources,
    sink: Sink,
    /// `None` after errors.
    analysis: Option<Analysis>,
}

fn filtered(sink: &Sink, is_kept: impl Fn(&Diagnostic) -> bool) -> Sink {
    let mut kept = Sink::default();
    for one in sink.diagnostics().iter().filter(|one| is_kept(one)) {
        kept.push(one.clone());
    }
    kept
}

/// The diagnostics that `other` lacks.
fn beyond(sink: &Sink, other: &Sink) -> Sink {
    filtered(sink, |one| {
        let mut known = other.diagnostics().iter();
        !known.any(|known| (known.code, &known.message) == (one.code, &one.message))
    })
}

fn errors(sink: &Sink) -> Sink {
    filtered(sink, |one| one.severity == Severity::Error)
}

/// Whether the diagnostic points at a place that the lines have changed.
fn is_about_lines(diagnostic: &Diagnostic, merged: &Merged) -> bool {
    diagnostic.labels.iter().any(|label| match &label.target {
        Target::Node(position, _) => merged.touches(&position.pointer),
        _ => false,
    })
}

impl<'a> MappingEditor<'a> {
    /// `None` if an input cannot be read, which it has printed.
    pub fn open(input: &'a InputArguments) -> Result<Option<Self>, Problem> {
        let path = project::mapping_place(input);
        if stream_name(&path).is_some() {
            return Err(Problem {
                sentence: "the mapping is a stream, which cannot be changed".to_owned(),
                help: "pass `--mapping FILE`".to_owned(),
            });
        }
        let parsed = input::open(input, project::mapping(input), &mut Vec::new());
        Ok(parsed.map(|parsed| Self {
            input,
            path,
            parsed,
            written: None,
        }))
    }

    /// The provider after the last edit, unless that has errors.
    pub fn analysis(&self) -> Option<&Analysis> {
        self.written.as_ref()
    }

    /// Merges the lines, prints what they change, and returns the exit code.
    pub fn set(&mut self, lines: &Lines, writes: bool) -> Result<u8, Problem> {
        let turn = whole_file::take_turn(&self.path);
        let merged = Merged::new(&self.path, &self.included(), lines)?;
        if merged.is_unchanged() {
            self.print(&merged, Effects::default(), writes);
            return Ok(DONE);
        }
        let after = self.run(&merged, Version::After)?;
        if after.analysis.is_none() {
            self.refuse_errors(&self.run(&merged, Version::Before)?, &after)?;
        }
        if writes {
            merged.write()?;
        }
        drop(turn);
        let (effects, messages, code) = match &after.analysis {
            Some(analysis) => {
                let (effects, messages) = self.compare(&merged, analysis, &after.sink)?;
                (effects, messages, DONE)
            }
            None => (Effects::default(), errors(&after.sink), WRONG),
        };
        self.print(&merged, effects, writes);
        report::diagnostics(&messages, &after.sources, self.input);
        self.written = after.analysis.filter(|_| writes);
        Ok(code)
    }

    /// What the lines change, and the diagnostics of `sink` that they have caused.
    fn compare(
        &self,
        merged: &Merged,
        after: &Analysis,
        sink: &Sink,
    ) -> Result<(Effects, Sink), Problem> {
        if let Some(compared) = self.compare_resource(merged, after, sink) {
            return Ok(compared);
        }
        let before = self.run(merged, Version::Before)?;
        let effects = before
            .analysis
            .map(|before| Effects::between(&before, after));
        Ok((effects.unwrap_or_default(), beyond(sink, &before.sink)))
    }

    /// The same from two lowerings of one resource. `None` if the lines may change more.
    fn compare_resource(
        &self,
        merged: &Merged,
        whole: &Analysis,
        sink: &Sink,
    ) -> Option<(Effects, Sink)> {
        let name = merged.only_resource()?;
        let type_name = format!("{}_{name}", whole.model.name);
        whole.model.resources.get(&type_name)?;
        let lower = |version: Version, sink: &mut Sink| {
            let (sources, inputs) = self.inputs(merged, version).ok()?;
            gen_lower::analyse_again(sources, &inputs, whole, &type_name, sink)
        };
        let mut known = Sink::default();
        let before = lower(Version::Before, &mut known)?;
        // The earlier mapping may have left it out, as a candidate or by `generate`.
        let was_generated = before.mapping.resources.contains_key(name)
            || before.mapping.generate.resources == crate::mapping::Extent::Auto;
        if !was_generated || before.model.candidates.contains_key(name) {
            return None;
        }
        let mut of_resource = Sink::default();
        let after = lower(Version::After, &mut of_resource)?;
        // Checks of the whole provider have not run before, so only their place shows that they are new.
        let own = filtered(sink, |one| {
            let mut repeated = of_resource.diagnostics().iter();
            is_about_lines(one, merged) || repeated.any(|other| other.message == one.message)
        });
        Some((Effects::between(&before, &after), beyond(&own, &known)))
    }

    /// The files that the mapping includes now.
    fn included(&self) -> Vec<PathBuf> {
        let sources = Sources::default();
        let main = sources.read_file(&self.path);
        main.map_or_else(
            |_| Vec::new(),
            |main| crate::mapping::included(&sources, main),
        )
    }

    fn inputs(&self, merged: &Merged, version: Version) -> Result<(Sources, Inputs), Problem> {
        let (sources, mut inputs) = self.parsed.clone();
        inputs.lock = project::lock_without_state(self.input);
        let text = |file: &File| match version {
            Version::Before => file.original.clone(),
            Version::After => file.text.clone(),
        };
        let unreadable = |error: Box<Diagnostic>| Problem {
            sentence: format!(
                "the merged mapping cannot be read, so nothing was written: {}",
                error.message
            ),
            help: "edit the file by hand".to_owned(),
        };
        for file in merged.included() {
            let added = sources.add_unwritten(&file.path, text(file));
            added.map_err(unreadable)?;
        }
        let main = Some(text(&merged.main)).filter(|text| !text.is_empty());
        let added = main.map(|text| sources.add(&self.path, text));
        inputs.mapping = added.transpose().map_err(unreadable)?;
        Ok((sources, inputs))
    }

    fn run(&self, merged: &Merged, version: Version) -> Result<Run, Problem> {
        let _progress = Progress::start("inferring resources");
        let ((sources, inputs), mut sink) = (self.inputs(merged, version)?, Sink::default());
        let subjects = merged.entries();
        let (sources, analysis) =
            gen_lower::analyse_about(sources, &inputs, Some(&subjects), &mut sink);
        Ok(Run {
            sources,
            sink,
            analysis: analysis.ok(),
        })
    }

    /// A mapping with several errors is repaired one line at a time, so errors that it had already may remain.
    fn refuse_errors(&self, before: &Run, after: &Run) -> Result<(), Problem> {
        let adds_error = beyond(&after.sink, &before.sink).has_errors();
        let ends_error = beyond(&before.sink, &after.sink).has_errors();
        if ends_error && !adds_error {
            return Ok(());
        }
        report::diagnostics(&errors(&after.sink), &after.sources, self.input);
        Err(Problem {
            sentence: "the mapping would have errors, so nothing was written".to_owned(),
            help: "correct the line, or pass several lines that end all errors together. To remove a key, edit \
                the file by hand"
                .to_owned(),
        })
    }

    fn print(&self, merged: &Merged, effects: Effects, is_written: bool) {
        match self.input.format {
            Format::Json => report::json(&effects.add_to(merged.to_json(is_written))),
            _ => report::out(&(merged.describe(is_written) + &effects.text(self.input.verbose))),
        }
    }
}
