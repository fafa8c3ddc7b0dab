//! The one list of what may be wrong with a provider. It is computed in each run and never stored.
//!
//! Reports of one fault are merged into one question, and the mapping answers some.
//!
//! | Question | Modules |
//! | --- | --- |
//! | What is a question, and which resources share it? | `question`, `entry` |
//! | Which come from the document, beside those of `crate::audit`? | `checks` |
//! | Which come from the model's doubts and candidates, or from diagnostics? | `doubts`, `diagnostics` |
//! | Does each request of the mapping do what its line promises? | `stated_requests` |
//! | Which dismissals show a suspected secret? | `secrets` |
//! | Which tasks does nothing poll? | `tasks` |
//! | What may be wrong with the provider's credentials? | `provider`, `prefix` |
//! | Which repairs work, and how are they spelled? | `repairs`, `lines` |
//! | Which questions are open, for a command that generates? | `open` |
//!
//! A repair is offered only if its question is gone after lowering with it.
//!
//! A mapping line is checked twice. `checks/effects.rs` and `stated_requests` ask where the finished model breaks its
//! promise. `gen set` also compares the sample requests before and after it, which shows the effects that no check knows.

mod checks;
mod diagnostics;
mod doubts;
mod entry;
mod lines;
mod open;
mod prefix;
mod provider;
mod question;
mod repairs;
mod secrets;
mod stated_requests;
mod tasks;

pub use entry::Entry;
pub use open::{open, open_by_type};
pub use provider::entries as of_provider;

use crate::audit::subject::Subject;
use crate::audit::{ALL, Audit};
use crate::diagnostic::{Code, Diagnostic, Sink, line_and_column};
use crate::mapping::Mapping;
use crate::model::Provider;
use crate::openapi::Api;
use crate::report::{Analysis, one_line};
use crate::source;
use gen_lower::for_review::{self, warned};
use question::{Question, Topic, Weight};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::OrderBy;

#[derive(Debug, Default)]
pub struct Findings {
    /// Those that the mapping does not answer, the worst first.
    all: Vec<Question>,
    /// The dismissals in the mapping that match nothing, as `name: id`.
    unmatched: Vec<String>,
}

/// What is open in a model, without the cost of trying repairs.
#[derive(Clone, Copy, Debug, Default)]
pub struct Tally {
    /// How many entries [`Findings::audited`] would have.
    pub findings: usize,
    /// Whether a resource has a question, apart from those that diagnostics ask.
    pub has_questions: bool,
}

pub fn tally(api: &Api, mapping: &Mapping, model: &Provider) -> Tally {
    let mut all = of_types((api, mapping), model, &[], &|_| true);
    all.retain(|one| !one.is_answered(mapping));
    Tally {
        findings: grouped(all.iter().filter(|one| one.is_finding)).len(),
        has_questions: all.iter().any(is_asked),
    }
}

/// The warnings by which the open questions of the audit fail `--strict`, unless `warned` has one for them.
pub fn warnings(api: &Api, mapping: &Mapping, model: &Provider, warned: &Sink) -> Vec<Diagnostic> {
    let all = of_types((api, mapping), model, warned.diagnostics(), &|_| true);
    let open = all.iter().filter(|one| {
        one.is_finding && !one.is_warned && is_asked(one) && !one.is_answered(mapping)
    });
    let warnings = grouped(open).into_iter().map(|group| {
        let entry = Entry::of(&group);
        let names = entry::names(&entry.resources);
        let message = format!("{names}: {} [{}]", entry.message, entry.id);
        let warning = Diagnostic::warning(Code::Lint, message).help(format!(
            "`gen coverage` suggests mapping lines if a fix is known; if the resource is right, write `{}`",
            entry.dismissal
        ));
        match &group[0].position {
            Some(position) => warning.at(position, ""),
            None => warning,
        }
    });
    warnings.collect()
}

fn is_asked(question: &Question) -> bool {
    question.weight == Weight::Question
}

/// By their ids: the worst first, and then the most frequent. Each candidate has its own reason, and stays alone.
fn grouped<'a>(all: impl Iterator<Item = &'a Question>) -> Vec<Vec<&'a Question>> {
    let mut groups = BTreeMap::<_, Vec<&Question>>::new();
    for question in all {
        let candidate = (question.topic == Topic::Candidate).then_some(&question.name);
        let group = groups.entry((&question.id, candidate)).or_default();
        group.push(question);
    }
    let mut groups = Vec::from_iter(groups.into_values());
    groups.order_by_key(|group| (group[0].topic, std::cmp::Reverse(group.len())));
    groups
}

/// All that may be wrong with the wanted types of a model, whatever the mapping answers.
fn of_types(
    (api, mapping): (&Api, &Mapping),
    model: &Provider,
    diagnostics: &[Diagnostic],
    is_wanted: &dyn Fn(&str) -> bool,
) -> Vec<Question> {
    let audit = Audit::new(api, model);
    let mut by_type = BTreeMap::<String, Vec<Question>>::new();
    let mut subjects = Vec::new();
    for (type_name, resource) in model.resources.iter().filter(|(name, _)| is_wanted(name)) {
        let subject = Subject::new(&audit, type_name, resource, checks::DEEPEST);
        let entry = mapping.resources.get(model.entry_of(type_name));
        let findings = subject.iter().flat_map(|one| {
            let of_mapping = entry.map(|entry| stated_requests::check(one, entry));
            checks::findings(one, of_mapping.unwrap_or_default())
        });
        let mut own =
            Vec::from_iter(findings.map(|one| Question::of_finding(model, type_name, one)));
        doubts::add(model, type_name, resource, &mut own);
        by_type.insert(type_name.clone(), own);
        subjects.extend(subject);
    }
    for warning in diagnostics.iter().flat_map(warned::of_diagnostic) {
        let type_name = diagnostics::type_name(model, &warning);
        if is_wanted(&type_name) {
            diagnostics::add(model, &warning, by_type.entry(type_name).or_default());
        }
    }
    for subject in &subjects {
        tasks::add(
            subject,
            by_type.entry(subject.type_name.to_owned()).or_default(),
        );
    }
    by_type.into_values().flatten().collect()
}

/// The same with the candidates.
fn of_analysis(analysis: &Analysis, is_wanted: &dyn Fn(&str) -> bool) -> Vec<Question> {
    let model = &analysis.model;
    let mut all = of_types(
        (&analysis.api, &analysis.mapping),
        model,
        for_review::diagnostics(analysis),
        is_wanted,
    );
    for (name, candidate) in &model.candidates {
        if is_wanted(&format!("{}_{name}", model.name)) {
            all.push(doubts::of_candidate(analysis, name, candidate));
        }
    }
    all
}

fn unmatched(analysis: &Analysis, of_types: &[Question]) -> Vec<String> {
    let credentials = provider::questions(analysis);
    let mut lines = Vec::new();
    for (name, dismissals) in analysis.mapping.dismissed_questions() {
        let all = of_types.iter().chain(&credentials);
        let own = all.filter(|one| name == ALL || one.name == *name);
        let known = BTreeSet::from_iter(own.flat_map(Question::ids));
        let unknown = dismissals
            .iter()
            .map(|dismissal| &dismissal.id)
            .filter(|id| !known.contains(id) && !secrets::is_read_by_lowering(analysis, name, id));
        lines.extend(unknown.map(|id| format!("{name}: {id}")));
    }
    lines
}

/// A question without a place of its own gets that of the create.
fn locate(analysis: &Analysis, mut all: Vec<&mut Question>) {
    for question in all.iter_mut().filter(|one| one.position.is_none()) {
        let resource = analysis.model.resources.get(&question.type_name);
        let create = resource.and_then(|one| analysis.documented(&one.operations.create));
        question.position = create.map(|one| one.position.clone());
    }
    let sources = &analysis.api.sources;
    let positions = all.iter().filter_map(|one| one.position.clone());
    sources.locate_all(&Vec::from_iter(
        positions.map(|position| (position, source::Place::Key)),
    ));
    let mut by_file = BTreeMap::<usize, BTreeMap<usize, Vec<&mut Question>>>::new();
    for question in all {
        if let Some(position) = &question.position {
            let (file, bytes) = sources.locate(position, source::Place::Key);
            let by_offset = by_file.entry(file).or_default();
            by_offset.entry(bytes.start).or_default().push(question);
        }
    }
    for (file, by_offset) in by_file {
        let file = sources.file(file);
        // Counting goes on from the previous question, so each file is read once.
        let (mut previous, mut line, mut column) = (0, 1, 1);
        for (offset, questions) in by_offset {
            (line, column) = match line_and_column(&file.text[previous..], offset - previous) {
                (1, columns) => (line, column + columns - 1),
                (lines, column) => (line + lines - 1, column),
            };
            previous = offset;
            for question in questions {
                question.document = format!("{}:{line}:{column}", file.path.display());
            }
        }
    }
}

impl Findings {
    /// Those of all types and candidates.
    pub fn new(analysis: &Analysis) -> Self {
        Self::detailing(analysis, &|_| true)
    }

    /// The same, with repairs and places only for the types that pass `is_detailed`, since those take time to find.
    pub fn detailing(analysis: &Analysis, is_detailed: &dyn Fn(&str) -> bool) -> Self {
        let all = of_analysis(analysis, &|_| true);
        Self {
            unmatched: unmatched(analysis, &all),
            ..Self::with_details(analysis, all, is_detailed)
        }
    }

    /// Those of some, by type name. That of a candidate is the one that it would have.
    pub fn of_some(analysis: &Analysis, is_wanted: &dyn Fn(&str) -> bool) -> Self {
        Self::with_details(analysis, of_analysis(analysis, is_wanted), &|_| true)
    }

    fn with_details(
        analysis: &Analysis,
        mut all: Vec<Question>,
        is_detailed: &dyn Fn(&str) -> bool,
    ) -> Self {
        let is_open = |one: &Question| !one.is_answered(&analysis.mapping);
        repairs::verify(analysis, &mut all, &|one| {
            is_open(one) && (is_asked(one) || one.is_finding) && is_detailed(&one.type_name)
        });
        all.retain(is_open);
        let detailed = all.iter_mut().filter(|one| is_detailed(&one.type_name));
        locate(analysis, detailed.collect());
        all.order_by_key(|one| one.topic);
        Self {
            all,
            unmatched: Vec::new(),
        }
    }

    /// One entry for each open question, however many resources share it: the worst first, and then the most frequent.
    pub fn entries(&self) -> Vec<Entry> {
        self.joined(is_asked)
    }

    /// The open questions of each type on their own, by type name.
    pub fn by_resource(&self) -> BTreeMap<String, Vec<Entry>> {
        self.apart(is_asked)
    }

    /// What a reviewer should know and need not answer, by type name.
    pub fn remarks(&self) -> BTreeMap<String, Vec<String>> {
        let mut all = BTreeMap::<_, Vec<_>>::new();
        for remark in self.all.iter().filter(|one| one.weight == Weight::Remark) {
            let own = all.entry(remark.type_name.clone()).or_default();
            own.push(one_line(&remark.message));
        }
        all
    }

    /// Like [`Self::entries`], for the findings of the audit, be they questions or remarks. JSON has them as `findings`.
    pub fn audited(&self) -> Vec<Entry> {
        self.joined(|one| one.is_finding)
    }

    /// The same for each resource on its own.
    pub fn audited_by_resource(&self) -> BTreeMap<String, Vec<Entry>> {
        self.apart(|one| one.is_finding)
    }

    pub fn unmatched_dismissals(&self) -> &[String] {
        &self.unmatched
    }

    fn joined(&self, is_wanted: fn(&Question) -> bool) -> Vec<Entry> {
        let groups = grouped(self.all.iter().filter(|one| is_wanted(one)));
        groups.iter().map(|group| Entry::of(group)).collect()
    }

    fn apart(&self, is_wanted: fn(&Question) -> bool) -> BTreeMap<String, Vec<Entry>> {
        let mut all = BTreeMap::<_, Vec<_>>::new();
        for question in self.all.iter().filter(|one| is_wanted(one)) {
            let own = all.entry(question.type_name.clone()).or_default();
            own.push(Entry::of(&[question]));
        }
        all
    }
}
