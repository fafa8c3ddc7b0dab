//! Turns the diagnostics about single types into questions.

use super::question::{Question, Topic, Weight};
use crate::audit::Repair;
use crate::model::Provider;
use gen_input::mapping::keys::ResourceKey;
use gen_lower::for_review::warned::{Fault, Warned};
use tfsdk_conventions::suggestion::Value;

pub(super) fn type_name(model: &Provider, warned: &Warned) -> String {
    format!("{}_{}", model.name, warned.name)
}

/// Adds the question to `own`, which has the other questions of its type.
pub(super) fn add(model: &Provider, warned: &Warned, own: &mut Vec<Question>) {
    let question = question(model, warned);
    let is_same = |other: &&mut Question| {
        other.ids().any(|id| warned.fault.has_id(id))
            || matches!(warned.fault, Fault::NoId) && other.topic == question.topic
    };
    match own.iter_mut().find(is_same) {
        Some(other) => other.absorb(question),
        None => own.push(question),
    }
}

fn question(model: &Provider, warned: &Warned) -> Question {
    let kind = warned.fault.kind();
    let repair = match &warned.fault {
        Fault::NoDelete | Fault::NoRead | Fault::NoId => None,
        Fault::Envelope { property } => {
            let unwrap = Value::object([("unwrap", property.as_str().into())]);
            Some(Repair::entry(ResourceKey::Read, unwrap))
        }
    };
    let (type_name, message) = (type_name(model, warned), warned.message.clone());
    let topic = kind.map_or(Topic::Guess, Topic::Fault);
    let mut question = Question::new(model, &type_name, warned.fault.id(), topic, message);
    question.is_warned = true;
    question.position.clone_from(&warned.position);
    if kind.is_none() {
        question.weight = Weight::Evident;
    }
    // A trial lowers only resources.
    if model.resources.contains_key(&type_name) {
        question.attempts.extend(repair);
    }
    question
}
