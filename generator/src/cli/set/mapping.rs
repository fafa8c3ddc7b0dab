//! Writes lines into the mapping, unless they cause an error.
//!
//! For lines about single resources, only those and the types near them are lowered, before and after the edit.

use super::Lines;
use super::effects::Effects;
use super::merged::{File, Merged};
use crate::Inputs;
use crate::cli::arguments::{Format, InputArguments};
use crate::cli::progress::Progress;
use crate::cli::{DONE, WRONG, input, project, report, whole_file};
use crate::diagnostic::{Diagnostic, Severity, Sink};
use crate::files::Problem;
use crate::report::{Analysis, Partial};
use crate::source::{Sources, stream_name};
use gen_lower::Focus;
use gen_lower::lower::UNMATCHED;
use std::path::PathBuf;

pub struct MappingEditor<'a> {
    input: &'a InputArguments,
    path: PathBuf,
    /// The files of the command line, parsed once.
    parsed: (Sources, Inputs),
    /// The provider of the mapping as it was last written.
    written: Option<Analysis>,
    /// The provider that the command has lowered before it opened the editor.
    earlier: Option<&'a Analysis>,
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

impl Run {
    fn partial(&self) -> Option<&Partial> {
        self.analysis.as_ref()?.partial.as_ref()
    }

    fn has_error_beyond(&self, other: &Self) -> bool {
        beyond(&self.sink, &other.sink).has_errors()
    }

    /// Whether the two show all that an edit does. A line that no longer matches here may match nowhere.
    fn is_comparable(&self, before: &Self) -> bool {
        let caused = beyond(&self.sink, &before.sink);
        let mut caused = caused.diagnostics().iter();
        self.partial() == before.partial() && !caused.any(|one| UNMATCHED.contains(&one.code))
    }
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
            earlier: None,
        }))
    }

    /// Lets edits use what `earlier` has inferred.
    pub fn after(self, earlier: &'a Analysis) -> Self {
        Self {
            earlier: Some(earlier),
            ..self
        }
    }

    /// The provider after the last edit, unless that has errors.
    pub fn analysis(&self) -> Option<&Analysis> {
        self.written.as_ref()
    }

    /// Merges the lines, prints what they change, and returns the exit code.
    pub fn set(&mut self, lines: &Lines, writes: bool) -> Result<u8, Problem> {
        let turn = whole_file::take_turn(&self.path);
        let mut merged = Merged::new(&self.path, &self.included(), lines)?;
        if merged.is_unchanged() {
            self.print(&merged, Effects::default(), writes);
            return Ok(DONE);
        }
        let (mut before, mut after) = self.runs(&merged)?;
        if after.has_error_beyond(&before) && merged.displace_drafts(lines)? {
            (before, after) = self.runs(&merged)?;
        }
        if after.analysis.is_none() {
            self.refuse_errors(&before, &after)?;
        }
        if writes {
            merged.write()?;
        }
        drop(turn);
        let both = before.analysis.as_ref().zip(after.analysis.as_ref());
        let effects = both.map(|(before, after)| Effects::between(before, after));
        let (messages, code) = match after.analysis {
            Some(_) => (beyond(&after.sink, &before.sink), DONE),
            None => (errors(&after.sink), WRONG),
        };
        self.print(&merged, effects.unwrap_or_default(), writes);
        report::diagnostics(&messages, &after.sources, self.input);
        self.written = after.analysis.filter(|_| writes);
        Ok(code)
    }

    /// The providers before and after the lines.
    fn runs(&self, merged: &Merged) -> Result<(Run, Run), Problem> {
        let entries = merged.entries();
        let whole = |version| {
            let focus = input::focus_on(&entries);
            self.run(
                merged,
                version,
                Focus {
                    near: None,
                    ..focus
                },
            )
        };
        let Some(resources) = merged.resources() else {
            return Ok((whole(Version::Before)?, whole(Version::After)?));
        };
        let focused = |version, earlier: Option<&Analysis>| {
            let focus = input::focus_on(&resources);
            self.run(merged, version, Focus { earlier, ..focus })
        };
        let after = focused(Version::After, self.earlier)?;
        let before = match after.partial() {
            Some(_) => focused(Version::Before, after.analysis.as_ref())?,
            None => return Ok((whole(Version::Before)?, after)),
        };
        match before.partial() {
            _ if after.is_comparable(&before) => Ok((before, after)),
            None => Ok((before, whole(Version::After)?)),
            Some(_) => Ok((whole(Version::Before)?, whole(Version::After)?)),
        }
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

    fn run(&self, merged: &Merged, version: Version, focus: Focus<'_>) -> Result<Run, Problem> {
        let _progress = Progress::start("inferring resources");
        let ((sources, inputs), mut sink) = (self.inputs(merged, version)?, Sink::default());
        let (sources, analysis) =
            gen_lower::analyse_about(sources, &inputs, Some(focus), &mut sink);
        Ok(Run {
            sources,
            sink,
            analysis: analysis.ok(),
        })
    }

    /// A mapping with several errors is repaired one line at a time, so errors that it had already may remain.
    fn refuse_errors(&self, before: &Run, after: &Run) -> Result<(), Problem> {
        if before.has_error_beyond(after) && !after.has_error_beyond(before) {
            return Ok(());
        }
        report::diagnostics(&errors(&after.sink), &after.sources, self.input);
        Err(Problem {
            sentence: "the mapping would have errors, so nothing was written".to_owned(),
            help: "correct the line, or pass several lines that end all errors together; `--remove` takes back \
                an earlier line"
                .to_owned(),
        })
    }

    fn print(&self, merged: &Merged, effects: Effects, is_written: bool) {
        match self.input.format {
            Format::Json => report::json(&effects.add_to(merged.to_json(is_written))),
            _ => {
                let is_verbose = self.input.verbose;
                // The lines of an answer are not the user's own.
                let is_complete = is_verbose || self.earlier.is_some();
                report::out(
                    &(merged.describe(is_written, is_complete) + &effects.text(is_verbose)),
                );
            }
        }
    }
}
