//! Gives each diagnostic about a type the id of a question, so that one dismissal ends both.

use crate::audit::Kind;
use crate::diagnostic::{Code, Diagnostic, Severity, Sink, Target};
use crate::mapping::Mapping;
use crate::source::Position;

pub const NO_DELETE: &str = "delete.none";
pub const NO_READ: &str = "read.nothing";

/// What a diagnostic says of one of its subjects.
pub struct Warned {
    /// The type's name in the mapping.
    pub name: String,
    pub fault: Fault,
    pub message: String,
    pub position: Option<Position>,
}

pub enum Fault {
    NoDelete,
    NoRead,
    NoId,
    Envelope { property: String },
}

impl Fault {
    pub fn id(&self) -> String {
        match self {
            Self::NoDelete => NO_DELETE.to_owned(),
            Self::NoRead => NO_READ.to_owned(),
            Self::NoId => Kind::KeyMissing.as_str().to_owned(),
            Self::Envelope { .. } => format!("{}/read", Kind::BodyEnvelope.as_str()),
        }
    }

    /// The kind of the finding that reports the same fault.
    pub fn kind(&self) -> Option<Kind> {
        match self {
            Self::NoDelete | Self::NoRead => None,
            Self::NoId => Some(Kind::KeyMissing),
            Self::Envelope { .. } => Some(Kind::BodyEnvelope),
        }
    }

    /// The warnings of a missing id and of an envelope do not know the attribute that a finding names.
    pub fn has_id(&self, id: &str) -> bool {
        match self {
            Self::NoId | Self::Envelope { .. } => {
                id.split('/').next() == self.kind().map(Kind::as_str)
            }
            _ => id == self.id(),
        }
    }
}

/// Returns the diagnostics about single types, and removes those from `sink` that the mapping dismisses for all of them.
pub fn collect(mapping: &Mapping, sink: &mut Sink) -> Vec<Diagnostic> {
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

pub fn of_diagnostic(diagnostic: &Diagnostic) -> Vec<Warned> {
    let subjects = diagnostic.subjects.iter().enumerate();
    let all = subjects.filter_map(|(index, subject)| {
        let (name, part) = subject.split_once('.').unwrap_or((subject, ""));
        let part = part.to_owned();
        let fault = match diagnostic.code {
            _ if diagnostic.severity == Severity::Error => return None,
            Code::NoDelete => Fault::NoDelete,
            Code::NoRead => Fault::NoRead,
            Code::IdUntold => Fault::NoId,
            Code::Envelope => Fault::Envelope { property: part },
            _ => return None,
        };
        let message = diagnostic.message.clone();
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
}
