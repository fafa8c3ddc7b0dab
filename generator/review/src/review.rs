//! One run of `gen review`: finds what the user has named, and builds each sheet with its state and its questions.

mod acceptance;
mod edit;
mod lock;
mod risks;
mod unmanaged;

pub use acceptance::Verdict;

use crate::behaviour::Behaviour;
use crate::decisions::{self, Managed, Shapes, Unmanaged};
use crate::evidence::Document;
use crate::findings::{Entry, Findings};
use crate::record::Record;
use crate::row::{Detail, Label, Row, Weight};
use crate::sheet::{Sheet, SheetKind, State};
use crate::spelling::{count, first_words, word};
use crate::tally::Tally;
use gen_lower::report::{Analysis, one_line};
use gen_model::diagnostic::nearest;
use gen_model::model::Candidate;
use risks::risks;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// What a sheet is about.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    Provider,
    /// By type name. Another type has its mode before that, as in `data.acme_door`.
    Resource(String),
    /// A type name, and the address of one of its attributes. Without an address, the data source of a resource.
    Attribute(String, String),
    Candidate(String),
    /// `/path` or `METHOD /path`.
    Operations(String),
}

pub struct Review<'a> {
    analysis: &'a Analysis,
    document: Document<'a>,
    shapes: Shapes,
    behaviour: Behaviour<'a>,
    locked: Option<lock::Locked<'a>>,
    record: &'a Record,
    /// The type names of the resources that have passed the live test as they are now.
    proven: &'a BTreeSet<String>,
}

/// The questions and the remarks of some resources, by type name.
#[derive(Default)]
struct Asked {
    questions: BTreeMap<String, Vec<Entry>>,
    remarks: BTreeMap<String, Vec<String>>,
}

impl Asked {
    fn of(findings: &Findings) -> Self {
        Self {
            questions: findings.by_resource(),
            remarks: findings.remarks(),
        }
    }
}

impl<'a> Review<'a> {
    pub fn new(analysis: &'a Analysis, record: &'a Record, proven: &'a BTreeSet<String>) -> Self {
        Self {
            analysis,
            document: Document::new(&analysis.api, &analysis.model),
            shapes: Shapes::default(),
            behaviour: Behaviour::new(&analysis.model),
            locked: None,
            record,
            proven,
        }
    }

    fn managed(&self, name: &str) -> Option<Managed<'a>> {
        let model = &self.analysis.model;
        let by_type_name = model.resources.get_key_value(name);
        let by_name = || {
            model
                .resources
                .get_key_value(&format!("{}_{name}", model.name))
        };
        let (type_name, resource) = by_type_name.or_else(by_name)?;
        Some(Managed {
            model,
            type_name,
            resource,
        })
    }

    pub fn resources(&self) -> Vec<Subject> {
        let names = self.analysis.model.resources.keys();
        names.cloned().map(Subject::Resource).collect()
    }

    /// How a user names it.
    pub fn name(&self, subject: &Subject) -> String {
        match subject {
            Subject::Provider => "provider".to_owned(),
            Subject::Resource(name) => self.short(name),
            Subject::Attribute(name, address) if address.is_empty() => self.short(name),
            Subject::Attribute(name, address) => format!("{}.{address}", self.short(name)),
            Subject::Candidate(name) | Subject::Operations(name) => name.clone(),
        }
    }

    fn short(&self, type_name: &str) -> String {
        match self.unmanaged(type_name) {
            Some(unmanaged) => unmanaged.name(),
            None => self.analysis.short(type_name).to_owned(),
        }
    }

    /// # Errors
    /// The nearest name or path, if there is one.
    pub fn find(&self, name: &str) -> Result<Subject, Option<String>> {
        let model = &self.analysis.model;
        if name.contains('/') {
            let path = name.rsplit(' ').next().unwrap_or(name);
            return match self.document.select(name).is_empty() {
                false => Ok(Subject::Operations(name.to_owned())),
                true => Err(nearest(self.document.paths(), path).map(one_line)),
            };
        }
        let (type_name, address) = name.split_once('.').unwrap_or((name, ""));
        if let Some(managed) = self.managed(type_name) {
            if address.is_empty() {
                return Ok(Subject::Resource(managed.type_name.to_owned()));
            }
            let rows = self.rows(managed, Detail::Full);
            return match unmanaged::find_attribute(&rows, type_name, address) {
                Ok(()) => Ok(Subject::Attribute(
                    managed.type_name.to_owned(),
                    address.to_owned(),
                )),
                // A resource may be named `action`.
                Err(guess) => self.find_unmanaged(name).unwrap_or(Err(guess)),
            };
        }
        if let Some(found) = self.find_unmanaged(name) {
            return found;
        }
        let short = self.analysis.short(name);
        if let Some(name) = [name, short]
            .into_iter()
            .find(|name| model.candidates.contains_key(*name))
        {
            return Ok(Subject::Candidate(name.to_owned()));
        }
        if name == "provider" || name == model.name {
            return Ok(Subject::Provider);
        }
        let in_mode = |mode: &str| self.find_unmanaged(&format!("{mode}.{name}"));
        if let Some(found) = ["data", "action", "ephemeral"]
            .into_iter()
            .find_map(in_mode)
        {
            return found;
        }
        let others =
            Unmanaged::all(model).chain(Managed::all(model).flat_map(Managed::data_sources));
        let others = Vec::from_iter(others.map(Unmanaged::name));
        let known = Managed::all(model)
            .map(Managed::name)
            .chain(model.candidates.keys().chain(&others).map(String::as_str));
        Err(nearest(known, short).map(str::to_owned))
    }

    /// Those that the sheets of the `subjects` need. With the provider among them, they cover all types.
    pub fn findings(&self, subjects: &[Subject]) -> Findings {
        let named = BTreeSet::from_iter(subjects);
        let is_named = |name: &str| {
            let modes = ["", "data.", "action.", "ephemeral."].into_iter();
            let mut types = modes.map(|mode| Subject::Resource(format!("{mode}{name}")));
            let candidate = Subject::Candidate(self.analysis.short(name).to_owned());
            types.any(|one| named.contains(&one)) || named.contains(&candidate)
        };
        if !subjects.contains(&Subject::Provider) {
            return Findings::of_some(self.analysis, &is_named);
        }
        Findings::detailing(self.analysis, &|name| {
            is_named(name) || self.may_be_asked_with_provider(name)
        })
    }

    /// The provider's sheet only counts the questions of a resource or a candidate, but a changed sheet follows it.
    fn may_be_asked_with_provider(&self, type_name: &str) -> bool {
        !self.has_own_sheet(type_name) || self.record.has_accepted(self.analysis.short(type_name))
    }

    fn has_own_sheet(&self, type_name: &str) -> bool {
        let model = &self.analysis.model;
        model.resources.contains_key(type_name)
            || model
                .candidates
                .contains_key(self.analysis.short(type_name))
    }

    /// `findings` must cover the subjects.
    pub fn sheets_with(
        &self,
        subjects: &[Subject],
        findings: &Findings,
        detail: Detail,
    ) -> Vec<Sheet> {
        let asked = Asked::of(findings);
        let mut sheets = Vec::<Sheet>::new();
        for subject in subjects {
            let own = sheets.len();
            match subject {
                Subject::Provider => {
                    sheets.extend(self.provider_sheets(findings, &asked, subjects, detail))
                }
                Subject::Resource(name) if let Some(unmanaged) = self.unmanaged(name) => {
                    sheets.push(self.unmanaged_sheet(unmanaged, &asked, detail));
                }
                Subject::Attribute(name, address) if let Some(unmanaged) = self.unmanaged(name) => {
                    sheets.push(match address.as_str() {
                        "" => self.stateless_sheet(unmanaged, detail),
                        _ => narrowed(self.stateless_sheet(unmanaged, Detail::Full), address),
                    });
                }
                Subject::Resource(name) => {
                    sheets.extend(
                        self.managed(name)
                            .map(|managed| self.resource_sheet(managed, &asked, detail)),
                    );
                }
                Subject::Attribute(name, address) => {
                    sheets.extend(
                        self.managed(name)
                            .map(|managed| self.attribute_sheet(managed, address)),
                    );
                }
                Subject::Candidate(name) => sheets.push(self.candidate_sheet(name, &asked, detail)),
                Subject::Operations(selector) => {
                    let rows = self
                        .document
                        .operation_rows(&self.document.select(selector), detail);
                    sheets.push(Sheet::new(SheetKind::Operations, selector, rows, detail));
                }
            }
            if let Some(row) = self.lock_row(subject)
                && let Some(sheet) = sheets.get_mut(own)
            {
                sheet.rows.insert(0, row);
            }
        }
        sheets
    }

    fn rows(&self, managed: Managed<'_>, detail: Detail) -> Vec<Row> {
        let decided = decisions::resource(managed, &self.shapes, detail);
        self.document.resource_rows(managed, decided)
    }

    fn provider_rows(&self) -> Vec<Row> {
        let model = &self.analysis.model;
        self.document
            .provider_rows(model, decisions::provider(model))
    }

    fn resource_sheet(&self, managed: Managed<'_>, asked: &Asked, detail: Detail) -> Sheet {
        self.sheet_of_rows(managed, self.rows(managed, detail), asked, detail)
    }

    fn sheet_of_rows(
        &self,
        managed: Managed<'_>,
        mut rows: Vec<Row>,
        asked: &Asked,
        detail: Detail,
    ) -> Sheet {
        let (state, changes) = self.compare(&Subject::Resource(managed.type_name.to_owned()));
        let remarks = asked.remarks.get(managed.type_name).into_iter().flatten();
        insert_notes(&mut rows, remarks);
        Sheet {
            state: Some(state),
            proven: self.proven.contains(managed.type_name),
            changes,
            questions: asked
                .questions
                .get(managed.type_name)
                .cloned()
                .unwrap_or_default(),
            argument: managed.name().to_owned(),
            ..Sheet::new(SheetKind::Resource, managed.type_name, rows, detail)
        }
    }

    fn attribute_sheet(&self, managed: Managed<'_>, address: &str) -> Sheet {
        let rows = self.rows(managed, Detail::Full);
        narrowed(
            Sheet::new(SheetKind::Resource, managed.type_name, rows, Detail::Full),
            address,
        )
    }

    /// The sheet that the resource would have if the mapping listed it, or else that of the operations at its path.
    fn candidate_sheet(&self, name: &str, asked: &Asked, detail: Detail) -> Sheet {
        let candidate = &self.analysis.model.candidates[name];
        let model = gen_lower::for_review::with_candidate(self.analysis, name);
        let managed = model
            .iter()
            .flat_map(Managed::all)
            .find(|managed| managed.name() == name);
        let mut rows = match managed {
            Some(managed) => {
                let decided = decisions::resource(managed, &Shapes::default(), detail);
                self.document.resource_rows(managed, decided)
            }
            None => self
                .document
                .operation_rows(&self.document.select(&candidate.at), detail),
        };
        if managed.is_none() {
            let note = "it cannot be generated unless the mapping names its operations";
            rows.insert(0, Row::new(Label::Note, "", note));
        }
        let type_name = format!("{}_{name}", self.analysis.model.name);
        Sheet {
            questions: asked.questions.get(&type_name).cloned().unwrap_or_default(),
            ..Sheet::new(SheetKind::Candidate, name, rows, detail)
        }
    }

    /// The provider's sheet, and then the changes of the accepted resources that are not among `subjects` anyway.
    fn provider_sheets(
        &self,
        findings: &Findings,
        asked: &Asked,
        subjects: &[Subject],
        detail: Detail,
    ) -> Vec<Sheet> {
        let model = &self.analysis.model;
        let mut rows = self.provider_rows();
        let (state, changes) = self.compare(&Subject::Provider);
        let is_open = |name: &str| {
            asked
                .questions
                .contains_key(&format!("{}_{name}", model.name))
        };
        let candidates = model
            .candidates
            .iter()
            .filter(|(name, _)| detail == Detail::Full || is_open(name));
        rows.extend(candidates.map(|(name, candidate)| candidate_row(name, candidate)));
        rows.extend(self.document.unused_rows(detail));
        rows.extend(self.document.xml_row());
        let others = Unmanaged::all(model)
            .map(|unmanaged| self.unmanaged_sheet(unmanaged, asked, Detail::Brief));
        let others = Vec::from_iter(others);
        rows.extend(other_rows(&others, detail));

        let resources = Managed::all(model).map(|managed| {
            let rows = self.document.ranking_rows(managed);
            (
                managed,
                self.sheet_of_rows(managed, rows, asked, Detail::Brief),
            )
        });
        let mut resources = Vec::from_iter(resources);
        resources.sort_by_cached_key(|(managed, sheet)| {
            (
                sheet.state,
                Reverse(risks(&self.document, *managed, sheet).0),
            )
        });
        let mut tally = Tally::default();
        for (managed, sheet) in &resources {
            tally.add(sheet.state.unwrap_or(State::Unreviewed));
            tally.proven += usize::from(sheet.proven);
            let mut row = Row::new(
                Label::Resource,
                managed.type_name,
                &format!("{}: {}", managed.name(), crate::print::state(sheet)),
            );
            row.add_details(risks(&self.document, *managed, sheet).1);
            // The table of the status has a column for these.
            row.leave_unsaid(&count(sheet.questions.len(), "question"));
            rows.push(row.with_weight(Weight::Counted));
        }
        let removed = first_words(self.removed(), 10);
        if !removed.is_empty() {
            rows.push(Row::new(
                Label::Resource,
                "",
                &format!("accepted, but no longer generated: {removed}"),
            ));
        }
        let total = Row::new(Label::Resource, "", &format!("total: {tally}"));
        rows.push(total.with_weight(Weight::Counted));

        let mut questions = crate::findings::of_provider(self.analysis);
        questions.extend(findings.entries());
        questions.retain(|one| !one.resources.iter().any(|name| self.has_own_sheet(name)));
        let sheet = Sheet {
            state: Some(state),
            changes,
            questions,
            argument: String::new(),
            ..Sheet::new(SheetKind::Provider, &model.name, rows, detail)
        };
        let is_shown = |sheet: &Sheet| {
            sheet.state == Some(State::Changed)
                && !subjects.contains(&Subject::Resource(sheet.name.clone()))
        };
        let changed = resources.iter().filter(|(_, sheet)| is_shown(sheet));
        let changed =
            changed.map(|(managed, _)| self.resource_sheet(*managed, asked, Detail::Brief));
        let others = others.into_iter().filter(is_shown);
        [sheet].into_iter().chain(changed).chain(others).collect()
    }
}

/// With only one attribute and its members.
fn narrowed(mut sheet: Sheet, address: &str) -> Sheet {
    sheet.rows.retain(|row| {
        let rest = row.subject.strip_prefix(address);
        row.label == Label::Attribute
            && rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
    });
    sheet.name = format!("{}.{address}", sheet.name);
    sheet
}

/// Before the attributes.
fn insert_notes<'n>(rows: &mut Vec<Row>, notes: impl Iterator<Item = &'n String>) {
    let end = rows
        .iter()
        .position(|row| row.label == Label::Attribute)
        .unwrap_or(rows.len());
    rows.splice(end..end, notes.map(|note| Row::new(Label::Note, "", note)));
}

fn candidate_row(name: &str, candidate: &Candidate) -> Row {
    let row = Row::new(
        Label::Candidate,
        name,
        &format!(
            "{name} at {} is not generated until the mapping lists it",
            word(&candidate.at)
        ),
    );
    let gravest = candidate.doubts.iter().min_by_key(|doubt| doubt.confidence);
    row.with_details(gravest.map(|doubt| doubt.because.clone()))
}

/// One row for each state that the sheets have.
fn other_rows(sheets: &[Sheet], detail: Detail) -> Vec<Row> {
    const MOST_NAMES: usize = 25;
    let most = if detail == Detail::Full {
        usize::MAX
    } else {
        MOST_NAMES
    };
    let mut by_state = BTreeMap::<String, Vec<&str>>::new();
    for sheet in sheets {
        by_state
            .entry(crate::print::state(sheet))
            .or_default()
            .push(&sheet.argument);
    }
    let rows = by_state.into_iter().map(|(state, names)| {
        Row::new(
            Label::Other,
            &state,
            &format!("{state}: {}", first_words(names, most)),
        )
        .with_weight(Weight::Minor)
    });
    rows.collect()
}
