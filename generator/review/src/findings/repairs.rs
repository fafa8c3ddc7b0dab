//! Tries the repairs of questions: lowers the resources again with each, and keeps it only if the question is gone, no
//! finding has come, no input is lost, and no object can be orphaned. One lowering tries a repair for every resource, so their number does
//! not grow with the API.

use super::question::{Question, Topic};
use super::{lines, of_types};
use crate::audit::subject::pointer;
use crate::audit::{Kind, Repair};
use crate::diagnostic::{Diagnostic, Severity, Sink, Target};
use crate::fit::body::{is_sent, request_pointer};
use crate::model::{AttributeMap, OnDestroy, Presence, Provider, Resource, Sign};
use crate::report::Analysis;
use crate::source::{Pointer, Tree};
use gen_lower::for_review::{is_sound, lower_amended};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::suggestion::Value;

/// A repair that these do not reach is not offered.
const MOST_LOWERINGS: usize = 24;

/// No finding is about a deeper attribute.
const DEEPEST_REPAIR: usize = 6;

/// One repair of the question with this index.
#[derive(Clone)]
struct Attempt {
    index: usize,
    repair: Repair,
}

/// Sets the `repair` of each wanted question that has a working one.
pub fn verify(analysis: &Analysis, all: &mut [Question], is_wanted: &dyn Fn(&Question) -> bool) {
    let mut waiting = Vec::new();
    for (index, found) in all.iter().enumerate().filter(|(_, one)| is_wanted(one)) {
        let repairs = found.attempts.iter().cloned();
        waiting.extend(repairs.map(|repair| Attempt { index, repair }));
    }
    let mut lowerings = MOST_LOWERINGS;
    while !waiting.is_empty() && lowerings > 0 {
        let round = next_round(all, &mut waiting);
        let verifier = Verifier { analysis, all };
        for Attempt { index, repair } in verifier.working(round, &mut lowerings) {
            all[index].repair = Some(repair);
        }
        waiting.retain(|one| all[one.index].repair.is_none());
    }
}

/// Takes one attempt for each entry of the mapping, or several if they are rules for different attributes.
fn next_round(all: &[Question], waiting: &mut Vec<Attempt>) -> Vec<Attempt> {
    let mut taken = BTreeMap::<&str, Vec<Repair>>::new();
    let is_taken = |attempt: &mut Attempt| {
        let others = taken.entry(&all[attempt.index].entry).or_default();
        let is_independent = others.iter().all(|other| match (other, &attempt.repair) {
            (Repair::Rule { pattern: other, .. }, Repair::Rule { pattern, .. }) => other != pattern,
            _ => false,
        });
        if is_independent {
            others.push(attempt.repair.clone());
        }
        is_independent
    };
    waiting.extract_if(.., is_taken).collect()
}

#[derive(Clone, Copy)]
struct Verifier<'a> {
    analysis: &'a Analysis,
    all: &'a [Question],
}

impl Verifier<'_> {
    /// The attempts that end their questions. One error spoils a whole lowering, so it is repeated without the attempts
    /// that the error points at, or else in halves.
    fn working(self, mut round: Vec<Attempt>, lowerings: &mut usize) -> Vec<Attempt> {
        while !round.is_empty() && *lowerings > 0 {
            *lowerings -= 1;
            let mut sink = Sink::default();
            let Some(written) = Written::new(self, &round) else {
                break;
            };
            let (model, warned) = self.lower(&written, &round, &mut sink);
            let is_blamed = written.blamed(&sink);
            let count = round.len();
            let blameless = round
                .into_iter()
                .zip(is_blamed)
                .filter(|(_, is_blamed)| !is_blamed);
            round = blameless.map(|(attempt, _)| attempt).collect();
            if !sink.has_errors() {
                return self.successful(&model, &warned, round);
            }
            if round.len() == count {
                if count == 1 {
                    break;
                }
                let second = round.split_off(count / 2);
                return [
                    self.working(round, lowerings),
                    self.working(second, lowerings),
                ]
                .concat();
            }
        }
        Vec::new()
    }

    /// The model in which the resources of `round` are lowered with their repairs.
    fn lower(
        self,
        written: &Written,
        round: &[Attempt],
        sink: &mut Sink,
    ) -> (Provider, Vec<Diagnostic>) {
        let analysis = self.analysis;
        let names = round
            .iter()
            .map(|attempt| self.all[attempt.index].entry.as_str());
        let (mut model, warned) = lower_amended(analysis, written.file, &names.collect(), sink);
        model.skipped.clone_from(&analysis.model.skipped);
        (model, warned)
    }

    fn successful(
        self,
        model: &Provider,
        warned: &[Diagnostic],
        mut round: Vec<Attempt>,
    ) -> Vec<Attempt> {
        let names = round.iter().map(|one| &*self.all[one.index].type_name);
        let mut sound = BTreeSet::from_iter(names);
        sound.retain(|name| model.resources.get(*name).is_some_and(is_sound));
        let Analysis { api, mapping, .. } = self.analysis;
        let remaining = of_types((api, mapping), model, warned, &|name| sound.contains(name));
        let known = BTreeSet::from_iter(self.all.iter().flat_map(keys));
        let untracked = self.all.iter().filter(|one| is_untracked(one));
        let untracked = BTreeSet::from_iter(untracked.map(|one| &one.type_name));
        let worsened = remaining.iter().filter(|one| {
            one.is_finding && !one.is_suspected && !known.contains(&(&one.type_name, &one.id))
                || is_untracked(one) && !untracked.contains(&one.type_name)
        });
        let worsened = BTreeSet::from_iter(worsened.map(|one| &one.type_name));
        let remaining = BTreeSet::from_iter(remaining.iter().flat_map(keys));
        let mut acceptable = sound.clone();
        acceptable.retain(|name| {
            let before = self.analysis.model.resources.get(*name);
            let both = before.zip(model.resources.get(*name));
            both.is_some_and(|(before, after)| {
                !leaves_more_objects(before, after) && !loses_task(before, after)
            })
        });
        round.retain(|attempt| {
            let question = &self.all[attempt.index];
            let Question { type_name, id, .. } = question;
            let before = self.analysis.model.resources.get(type_name);
            let both = before.zip(model.resources.get(type_name));
            acceptable.contains(type_name.as_str())
                && !remaining.contains(&(type_name, id))
                && !worsened.contains(type_name)
                && both.is_some_and(|(before, after)| !loses_input(question, before, after))
        });
        round
    }
}

/// Its type name with each of its ids.
fn keys(question: &Question) -> impl Iterator<Item = (&String, &String)> {
    question.ids().map(|id| (&question.type_name, id))
}

fn is_untracked(question: &Question) -> bool {
    super::is_asked(question) && question.topic == Topic::Fault(Kind::KeyMissing)
}

/// Whether a repair of the resource's entry keeps users from setting a property that a new object could have.
fn loses_input(question: &Question, before: &Resource, after: &Resource) -> bool {
    let is_by_rule = question
        .attempts
        .iter()
        .all(|one| matches!(one, Repair::Rule { .. }));
    let kept = inputs(after);
    let is_kept = |(name, place): &(&String, String)| {
        let overlaps = |other: &String| other.starts_with(place) || place.starts_with(other);
        kept.iter()
            .any(|(own, other)| own == name || overlaps(other))
    };
    !is_by_rule
        && !inputs(before)
            .iter()
            .filter(|(name, _)| is_sent(&before.attributes[*name]))
            .all(is_kept)
}

/// The arguments, each with its place in the create's request, which ends with a slash.
fn inputs(resource: &Resource) -> Vec<(&String, String)> {
    let envelope = pointer(&resource.operations.create.wraps);
    let arguments = resource
        .attributes
        .iter()
        .filter(|(_, one)| one.presence != Presence::Computed);
    let places = arguments.map(|(name, one)| {
        (
            name,
            format!("{}{}/", envelope.as_str(), request_pointer(one)),
        )
    });
    places.collect()
}

/// A resource's own `wait` replaces the waits for tasks that only their names show.
fn loses_task(before: &Resource, after: &Resource) -> bool {
    let polls = |resource: &Resource| {
        let mut waits = resource.waiting.waits.iter();
        waits.any(|wait| !matches!(wait.sign, Sign::Attribute(_) | Sign::Gone))
    };
    polls(before) && !polls(after)
}

/// Without a delete, each replacement leaves the old object on the server.
fn leaves_more_objects(before: &Resource, after: &Resource) -> bool {
    after.on_destroy == OnDestroy::Forget
        && starts_replacing(&before.attributes, &after.attributes, DEEPEST_REPAIR)
}

/// Whether an argument that was updated in place now forces replacement.
fn starts_replacing(before: &AttributeMap, after: &AttributeMap, depth: usize) -> bool {
    before.iter().any(|(name, old)| {
        let Some(new) = after.get(name) else {
            return false;
        };
        let members = old.kind.object().zip(new.kind.object());
        new.replaces && !old.replaces && old.presence != Presence::Computed
            || depth > 1 && members.is_some_and(|(old, new)| starts_replacing(old, new, depth - 1))
    })
}

/// A mapping file with the repairs of one round.
struct Written {
    file: usize,
    /// For each attempt, its entry or list element, and the parts of that which the repair has set.
    places: Vec<(Pointer, Vec<Pointer>)>,
}

impl Written {
    fn new(Verifier { analysis, all }: Verifier<'_>, round: &[Attempt]) -> Option<Self> {
        let mut entries = Vec::new();
        let mut rules = Vec::new();
        let mut parameters = Vec::new();
        let mut tasks = Vec::new();
        let mut places = Vec::new();
        for attempt in round {
            let found = &all[attempt.index];
            let (key, list, element) = match &attempt.repair {
                Repair::Entry(settings) => {
                    let place = Pointer::of(&["resources", &found.entry]);
                    let keys = settings.iter().map(|(key, _)| place.child(key)).collect();
                    places.push((place, keys));
                    entries.push((
                        found.entry.as_str().into(),
                        merged_entry(analysis, &found.entry, settings),
                    ));
                    continue;
                }
                Repair::Rule { pattern, settings } => (
                    &["rules"][..],
                    &mut rules,
                    tree(&lines::rule(&[&found.name], pattern, settings)),
                ),
                Repair::Tasks(wait) => (&["defaults", "wait"][..], &mut tasks, tree(wait)),
                Repair::Parameter(name) => (
                    &["parameters"][..],
                    &mut parameters,
                    Tree::String(name.as_str().into()),
                ),
            };
            let index = list
                .iter()
                .position(|one| *one == element)
                .unwrap_or(list.len());
            if index == list.len() {
                list.push(element);
            }
            let place = Pointer::of(key).child(&index.to_string());
            places.push((place.clone(), vec![place]));
        }
        let root = Tree::Object(vec![
            ("resources".into(), Tree::Object(entries)),
            (
                "defaults".into(),
                Tree::Object(vec![("wait".into(), Tree::Array(tasks))]),
            ),
            ("rules".into(), Tree::Array(rules)),
            ("parameters".into(), Tree::Array(parameters)),
        ]);
        let file = analysis
            .api
            .sources
            .add("repairs.json".as_ref(), root.to_json())
            .ok()?;
        Some(Self { file, places })
    }

    /// For each attempt, whether an error points at its entry, or a warning at what it has set.
    fn blamed(&self, sink: &Sink) -> Vec<bool> {
        let mut errors = BTreeSet::new();
        let mut warnings = BTreeSet::new();
        for message in sink.diagnostics() {
            match message.severity {
                Severity::Error => errors.extend(self.labelled(message)),
                Severity::Warning => warnings.extend(self.labelled(message)),
                Severity::Note => {}
            }
        }
        let is_blamed = |(place, keys): &(Pointer, Vec<Pointer>)| {
            errors.contains(place.as_str())
                || keys.iter().any(|key| warnings.contains(key.as_str()))
        };
        self.places.iter().map(is_blamed).collect()
    }

    /// The nodes of this file at which a message points, and all nodes around those.
    fn labelled(&self, message: &Diagnostic) -> Vec<String> {
        let mut nodes = Vec::new();
        for label in &message.labels {
            if let Target::Node(position, _) = &label.target
                && position.file == self.file
            {
                let segments = Vec::from_iter(position.pointer.segments());
                nodes.extend(
                    (1..=segments.len()).map(|end| Pointer::of(&segments[..end]).to_string()),
                );
            }
        }
        nodes
    }
}

/// The resource's entry in the mapping, with `settings` merged into it as a user would.
fn merged_entry(analysis: &Analysis, name: &str, settings: &[(String, Value)]) -> Tree {
    let own = analysis.mapping.resources.get(name).and_then(|entry| {
        let file = analysis.api.sources.file(entry.position.file);
        file.at(&entry.position.pointer).cloned()
    });
    let mut entry = merged(
        own.unwrap_or_default(),
        &Value::Object(settings.to_vec()),
        "at",
    );
    // Its paths are relative to the user's file.
    entry.remove(&Pointer::root().child("examples"));
    entry
}

/// `short` is the key for which a string in `own` stands.
fn merged(own: Tree, added: &Value, short: &str) -> Tree {
    let (mut members, added) = match (own, added) {
        (Tree::Object(members), Value::Object(added)) => (members, added),
        (text @ Tree::String(_), Value::Object(added)) if !short.is_empty() => {
            (vec![(short.into(), text)], added)
        }
        _ => return tree(added),
    };
    for (key, value) in added {
        let index = members.iter().position(|(own, _)| **own == **key);
        let own = index
            .map(|index| members.remove(index).1)
            .unwrap_or_default();
        let is_operation = matches!(key.as_str(), "create" | "read" | "update" | "delete");
        let value = match (own, value) {
            // A follow-up request joins those that the entry has.
            (Tree::Array(mut requests), Value::List(added)) if key == "then" => {
                requests.extend(added.iter().map(tree));
                Tree::Array(requests)
            }
            (own, _) => merged(own, value, if is_operation { "call" } else { "" }),
        };
        members.push((key.as_str().into(), value));
    }
    Tree::Object(members)
}

fn tree(value: &Value) -> Tree {
    match value {
        Value::Boolean(value) => Tree::Boolean(*value),
        Value::Number(digits) => Tree::Number(digits.as_str().into()),
        Value::String(text) => Tree::String(text.as_str().into()),
        Value::List(all) => Tree::Array(all.iter().map(tree).collect()),
        Value::Object(all) => Tree::Object(
            all.iter()
                .map(|(key, one)| (key.as_str().into(), tree(one)))
                .collect(),
        ),
        _ => Tree::Null,
    }
}
