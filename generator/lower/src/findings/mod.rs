//! Reports where a model contradicts its document. Findings are computed in each run and never stored.
//!
//! `crate::audit` finds them. Here the mapping's `declined` dismisses some, `trial` keeps the repairs that work, `lines`
//! spells those, and `entry` joins the findings that resources share.

mod entry;
mod lines;
mod trial;

pub use entry::Entry;
pub use lines::Place;

use crate::audit::{ALL, Audit, Finding, Kind, Repair};
use crate::diagnostic::{Code, Diagnostic, line_and_column};
use crate::mapping::Mapping;
use crate::mapping::version::Rule;
use crate::model::{Fact, Provider, Topic};
use crate::openapi::Api;
use crate::report::Analysis;
use crate::source::{self, Sources};
use std::collections::{BTreeMap, BTreeSet};

/// A finding of one resource.
#[derive(Debug)]
struct Found {
    type_name: String,
    /// The type name without the provider's prefix, and the name of its entry in the mapping.
    name: String,
    entry: String,
    finding: Finding,
    /// `openapi.yaml:12:7`
    document: String,
    /// The first of the finding's repairs that has ended it in a trial.
    repair: Option<Repair>,
}

#[derive(Debug, Default)]
pub struct Findings {
    /// The worst first.
    all: Vec<Found>,
    /// The dismissals in the mapping that match no finding, as `name: id`.
    unmatched: Vec<String>,
}

/// How many entries [`Findings::entries`] would have. It tries no repair.
pub fn count(api: &Api, mapping: &Mapping, model: &Provider) -> usize {
    let mut all = audit(api, model, &|_| true);
    all.retain(|one| !is_dismissed(mapping, one));
    BTreeSet::from_iter(all.iter().map(|one| one.finding.id())).len()
}

/// The warnings by which findings fail `--strict`, if the mapping's version has that rule.
pub fn warnings(api: &Api, mapping: &Mapping, model: &Provider) -> Vec<Diagnostic> {
    if !mapping.follows(Rule::StrictFindings) {
        return Vec::new();
    }
    let mut all = audit(api, model, &|_| true);
    all.retain(|one| !is_dismissed(mapping, one));
    let warnings = grouped(&all).into_iter().map(|group| {
        let entry = Entry::of(&group);
        let message = format!("{}: {} [{}]", entry::names(&entry.resources), entry.message, entry.id);
        Diagnostic::warning(Code::Lint, message)
            .at(&group[0].finding.position, "")
            .help(format!(
                "`gen coverage` prints a repair if one is known; if the resource is right, write `{}`",
                entry.dismissal
            ))
    });
    warnings.collect()
}

/// By their ids: the worst first, and then the most frequent.
fn grouped(all: &[Found]) -> Vec<Vec<&Found>> {
    let mut groups = BTreeMap::<_, Vec<&Found>>::new();
    for one in all {
        groups.entry(one.finding.id()).or_default().push(one);
    }
    let mut groups = Vec::from_iter(groups.into_values());
    groups.sort_by_key(|group| (group[0].finding.kind, std::cmp::Reverse(group.len())));
    groups
}

fn audit(api: &Api, model: &Provider, is_wanted: &dyn Fn(&str) -> bool) -> Vec<Found> {
    let audit = Audit::new(api, model);
    let prefix = format!("{}_", model.name);
    let mut all = Vec::new();
    for (type_name, resource) in model.resources.iter().filter(|(name, _)| is_wanted(name)) {
        all.extend(
            audit
                .resource(type_name, resource)
                .into_iter()
                .map(|finding| Found {
                    type_name: type_name.clone(),
                    name: type_name
                        .strip_prefix(&prefix)
                        .unwrap_or(type_name)
                        .to_owned(),
                    entry: model.entry_of(type_name).to_owned(),
                    finding,
                    document: String::new(),
                    repair: None,
                }),
        );
    }
    all
}

fn is_dismissed(mapping: &Mapping, found: &Found) -> bool {
    let dismissed = &mapping.provider.hooks.dismissed;
    found.finding.is_dismissed(dismissed, &found.name)
}

fn unmatched(mapping: &Mapping, all: &[Found]) -> Vec<String> {
    let mut lines = Vec::new();
    for (name, ids) in &mapping.provider.hooks.dismissed {
        let own = all.iter().filter(|one| name == ALL || one.name == *name);
        let known = BTreeSet::from_iter(own.map(|one| one.finding.id()));
        lines.extend(
            ids.iter()
                .filter(|id| !known.contains(*id))
                .map(|id| format!("{name}: {id}")),
        );
    }
    lines
}

fn locate(sources: &Sources, all: &mut [Found]) {
    let wanted = all
        .iter()
        .map(|one| (one.finding.position.clone(), source::Place::Key));
    sources.locate_all(&Vec::from_iter(wanted));
    for one in all {
        let (file, bytes) = sources.locate(&one.finding.position, source::Place::Key);
        let file = sources.file(file);
        let (line, column) = line_and_column(&file.text, bytes.start);
        one.document = format!("{}:{line}:{column}", file.path.display());
    }
}

impl Findings {
    /// Those of all resources.
    pub fn new(analysis: &Analysis) -> Self {
        let all = audit(&analysis.api, &analysis.model, &|_| true);
        Self {
            unmatched: unmatched(&analysis.mapping, &all),
            ..Self::with_repairs(analysis, all)
        }
    }

    /// Those of some resources, by type name.
    pub fn of_some(analysis: &Analysis, is_wanted: &dyn Fn(&str) -> bool) -> Self {
        Self::with_repairs(analysis, audit(&analysis.api, &analysis.model, is_wanted))
    }

    fn with_repairs(analysis: &Analysis, mut all: Vec<Found>) -> Self {
        trial::verify(analysis, &mut all, &|one| {
            !is_dismissed(&analysis.mapping, one)
        });
        all.retain(|one| !is_dismissed(&analysis.mapping, one));
        locate(&analysis.api.sources, &mut all);
        all.sort_by_key(|one| one.finding.kind);
        Self {
            all,
            unmatched: Vec::new(),
        }
    }

    /// One entry for each finding, however many resources share it: the worst first, and then the most frequent.
    pub fn entries(&self) -> Vec<Entry> {
        let groups = grouped(&self.all);
        groups.iter().map(|group| Entry::of(group)).collect()
    }

    /// The findings of each resource on their own, by type name.
    pub fn by_resource(&self) -> BTreeMap<String, Vec<Entry>> {
        let mut all = BTreeMap::<_, Vec<_>>::new();
        for one in &self.all {
            all.entry(one.type_name.clone())
                .or_default()
                .push(Entry::of(&[one]));
        }
        all
    }

    pub fn unmatched_dismissals(&self) -> &[String] {
        &self.unmatched
    }

    /// Makes each doubt offer its repair before the line that only dismisses it. For reports: a stored model has none.
    pub fn offer_repairs(&self, model: &mut Provider) {
        let doubts = model.resources.values_mut().flat_map(|one| &mut one.doubts);
        for doubt in doubts.filter(|one| one.is(Fact::UpdateUnused)) {
            doubt.alternatives.reverse();
        }
        for found in &self.all {
            let topic = match found.finding.kind {
                Kind::StateUnawaited => Topic::WAIT,
                Kind::KeyMissing => Topic::IDENTITY,
                Kind::CreateEdits => Topic::CREATE,
                Kind::BodyEnvelope => Topic::READ,
                _ => continue,
            };
            let lines = found.repair.iter().flat_map(lines::of_entry);
            let ([line], Some(resource)) = (
                &Vec::from_iter(lines)[..],
                model.resources.get_mut(&found.type_name),
            ) else {
                continue;
            };
            for doubt in resource
                .doubts
                .iter_mut()
                .filter(|one| topic.has_rule(&one.rule))
            {
                doubt.alternatives.retain(|other| other != line);
                doubt.alternatives.insert(0, line.clone());
            }
        }
    }
}
