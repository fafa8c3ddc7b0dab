//! Turns the doubts and the candidates of a model into questions and remarks.

use super::question::{Question, Topic, Weight};
use crate::audit::{Kind, Repair};
use crate::model::{Candidate, Doubt, Provider, Resource};
use crate::report::Analysis;
use gen_lower::for_review::doubts::{names_key, settings_of};
use gen_lower::for_review::warned::{NO_DELETE, NO_READ};

/// What becomes of the doubts with one id, which is their rule's name. All others are remarks.
struct Treatment {
    id: &'static str,
    /// The kind of the finding that reports the same fault.
    finding: Option<Kind>,
    /// Its weight without that finding.
    weight: Weight,
    /// The key of the alternative that repairs the fault. The others only confirm the guess.
    repair: Option<&'static str>,
}

const fn treat(
    id: &'static str,
    finding: Option<Kind>,
    weight: Weight,
    repair: Option<&'static str>,
) -> Treatment {
    Treatment {
        id,
        finding,
        weight,
        repair,
    }
}

#[rustfmt::skip]
const TREATMENTS: &[Treatment] = &[
    treat("create.only_updates", Some(Kind::CreateEdits), Weight::Question, None),
    treat("create.whole_set", Some(Kind::ListShared), Weight::Remark, None),
    treat("identity.guess", Some(Kind::KeyMissing), Weight::Remark, None),
    treat("identity.unknown", Some(Kind::KeyMissing), Weight::Question, None),
    treat("parameters.unused", Some(Kind::ArgumentUnsettable), Weight::Remark, None),
    treat("wait.undecided", Some(Kind::StateUnawaited), Weight::Remark, None),
    treat("update.unused", Some(Kind::UpdateUnused), Weight::Evident, None),
    treat("read.unrelated", Some(Kind::ReadUnrelated), Weight::Evident, None),
    treat("read.partial", None, Weight::Evident, None),
    treat("read.list", None, Weight::Evident, None),
    treat(NO_READ, None, Weight::Evident, None),
    treat(NO_DELETE, None, Weight::Evident, Some("delete")),
];

/// Adds the doubts of a resource to `own`, which has its findings.
pub fn add(model: &Provider, type_name: &str, resource: &Resource, own: &mut Vec<Question>) {
    for doubt in &resource.doubts {
        let mut question = of_doubt(model, type_name, doubt);
        if question.id == NO_DELETE {
            ask_for_delete(&mut question, resource);
        }
        match own.iter_mut().find(|other| is_same_fault(other, &question)) {
            Some(other) => other.absorb(question),
            None => own.push(question),
        }
    }
}

fn of_doubt(model: &Provider, type_name: &str, doubt: &Doubt) -> Question {
    let (id, message) = (doubt.rule.clone(), doubt.because.clone());
    let treatment = TREATMENTS.iter().find(|one| one.id == id);
    let topic = treatment.and_then(|one| one.finding);
    let topic = topic.map_or(Topic::Guess, Topic::Fault);
    let mut question = Question::new(model, type_name, id, topic, message);
    question.weight = treatment.map_or(Weight::Remark, |one| one.weight);
    let key = treatment.and_then(|one| one.repair);
    let alternatives = doubt.alternatives.iter().filter_map(|one| settings_of(one));
    question.attempts = alternatives
        .filter(|settings| settings.iter().all(|(own, _)| Some(own.as_str()) == key))
        .map(Repair::Entry)
        .collect();
    question
}

/// A missing delete is a question if some operation seems to be it.
fn ask_for_delete(question: &mut Question, resource: &Resource) {
    if question.attempts.is_empty() {
        return;
    }
    question.weight = Weight::Question;
    question.message =
        "a destroy leaves the object, although an unused operation seems to delete it".into();
    question.attempts.retain(|attempt| {
        matches!(attempt, Repair::Entry(keys) if keys.iter().all(|(_, delete)| names_key(delete, resource)))
    });
}

/// A doubt is about the whole resource. A finding about its key or its parameters also names those.
fn is_same_fault(known: &Question, doubt: &Question) -> bool {
    match doubt.topic {
        _ if known.topic != doubt.topic => false,
        Topic::Fault(Kind::KeyMissing | Kind::ArgumentUnsettable) => true,
        Topic::Fault(_) => known.subject().is_empty(),
        _ => false,
    }
}

pub fn of_candidate(analysis: &Analysis, name: &str, candidate: &Candidate) -> Question {
    let model = &analysis.model;
    let message = format!("it is not generated, because {}", candidate.cause());
    let type_name = format!("{}_{name}", model.name);
    let id = "candidate".to_owned();
    let mut question = Question::new(model, &type_name, id, Topic::Candidate, message);
    question.aliases = Vec::from_iter(candidate.doubts.iter().map(|one| one.rule.clone()));
    let mut operations = analysis.api.operations.iter();
    let operation = operations.find(|one| one.path == candidate.at);
    question.position = operation.map(|one| one.position.clone());
    question.repair = gen_lower::lower::confirming_keys(candidate).map(Repair::Entry);
    question
}
