//! Gives each diagnostic about a type the id of a question, so that one dismissal ends both.

use super::doubts::{NO_DELETE, NO_READ};
use super::question::{Question, Topic, Weight};
use crate::audit::{Kind, Repair};
use crate::diagnostic::{Code, Diagnostic, Severity, Sink, Target};
use crate::mapping::Mapping;
use crate::model::Provider;
use crate::source::Position;
use tfsdk_conventions::suggestion::Value;

/// What a diagnostic says of one of its subjects.
pub(super) struct Warned {
    /// The type's name in the mapping.
    name: String,
    fault: Fault,
    message: String,
    position: Option<Position>,
}

enum Fault {
    NoDelete,
    NoRead,
    NoId,
    Envelope { property: String },
    Secret { address: String },
}

impl Fault {
    fn id(&self) -> String {
        match self {
            Self::NoDelete => NO_DELETE.to_owned(),
            Self::NoRead => NO_READ.to_owned(),
            Self::NoId => Kind::KeyMissing.as_str().to_owned(),
            Self::Envelope { .. } => format!("{}/read", Kind::BodyEnvelope.as_str()),
            Self::Secret { address } => format!("{}/{address}", Kind::SecretShown.as_str()),
        }
    }

    /// The kind of the finding that reports the same fault.
    fn kind(&self) -> Option<Kind> {
        match self {
            Self::NoDelete | Self::NoRead => None,
            Self::NoId => Some(Kind::KeyMissing),
            Self::Envelope { .. } => Some(Kind::BodyEnvelope),
            Self::Secret { .. } => Some(Kind::SecretShown),
        }
    }

    /// The warnings of a missing id and of an envelope do not know the attribute that a finding names.
    fn has_id(&self, id: &str) -> bool {
        match self {
            Self::NoId | Self::Envelope { .. } => {
                id.split('/').next() == self.kind().map(Kind::as_str)
            }
            _ => id == self.id(),
        }
    }
}

/// Returns the diagnostics about single types, and removes those from `sink` that the mapping dismisses for all of them.
pub(crate) fn collect(mapping: &Mapping, sink: &mut Sink) -> Vec<Diagnostic> {
    let mut all = Vec::new();
    for diagnostic in std::mem::take(sink).diagnostics() {
        let warned = of_diagnostic(diagnostic);
        if warned.is_empty() || !warned.iter().all(|one| one.is_dismissed(mapping)) {
            sink.push(diagnostic.clone());
        }
        if !warned.is_empty() {
            all.push(diagnostic.clone());
        }
    }
    all
}

pub(super) fn of_diagnostic(diagnostic: &Diagnostic) -> Vec<Warned> {
    let subjects = diagnostic.subjects.iter().enumerate();
    let all = subjects.filter_map(|(index, subject)| {
        let (name, part) = subject.split_once('.').unwrap_or((subject, ""));
        let part = part.to_owned();
        let fault = match diagnostic.code {
            Code::LikelySecret => Fault::Secret { address: part },
            _ if diagnostic.severity == Severity::Error => return None,
            Code::NoDelete => Fault::NoDelete,
            Code::NoRead => Fault::NoRead,
            Code::IdUntold => Fault::NoId,
            Code::Envelope => Fault::Envelope { property: part },
            _ => return None,
        };
        let message = match &fault {
            Fault::Secret { address } => {
                format!("plans and outputs show `{address}`, which may be a secret")
            }
            _ => diagnostic.message.clone(),
        };
        // Only the first few subjects have a label.
        let position = match diagnostic.labels.get(index).map(|label| &label.target) {
            Some(Target::Node(position, _)) => Some(position.clone()),
            _ => None,
        };
        Some(Warned {
            name: name.to_owned(),
            fault,
            message,
            position,
        })
    });
    all.collect()
}

impl Warned {
    fn is_dismissed(&self, mapping: &Mapping) -> bool {
        mapping
            .dismissals(&self.name)
            .any(|id| self.fault.has_id(id))
    }

    pub(super) fn type_name(&self, model: &Provider) -> String {
        format!("{}_{}", model.name, self.name)
    }

    /// Adds it to `own`, which has the other questions of its type.
    pub(super) fn add(&self, model: &Provider, own: &mut Vec<Question>) {
        let question = self.question(model);
        let is_same = |other: &&mut Question| {
            other.ids().any(|id| self.fault.has_id(id))
                || matches!(self.fault, Fault::NoId) && other.topic == question.topic
        };
        match own.iter_mut().find(is_same) {
            Some(other) => other.absorb(question),
            None => own.push(question),
        }
    }

    fn question(&self, model: &Provider) -> Question {
        let kind = self.fault.kind();
        let repair = match &self.fault {
            Fault::NoDelete | Fault::NoRead | Fault::NoId => None,
            Fault::Envelope { property } => {
                let unwrap = Value::object([("unwrap", property.as_str().into())]);
                Some(Repair::entry("read", unwrap))
            }
            Fault::Secret { address } => Some(Repair::rule(&[address], "sensitive", true)),
        };
        let (type_name, message) = (self.type_name(model), self.message.clone());
        let topic = kind.map_or(Topic::Guess, Topic::Fault);
        let mut question = Question::new(model, &type_name, self.fault.id(), topic, message);
        question.position.clone_from(&self.position);
        if kind.is_none() {
            question.weight = Weight::Evident;
        }
        // A trial lowers only resources. Hiding a value of another type cannot fail.
        if model.resources.contains_key(&type_name) {
            question.attempts.extend(repair);
        } else if kind == Some(Kind::SecretShown) {
            question.repair = repair;
        }
        question
    }
}
