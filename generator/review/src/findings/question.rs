//! One thing that may be wrong with one type, whichever part of `gen` has noticed it.

use crate::audit::finding::Outcomes;
use crate::audit::{Finding, Kind, Repair};
use crate::mapping::{Mapping, Step};
use crate::model::Provider;
use crate::source::Position;
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// How a reviewer gets to see it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Weight {
    /// It often leads to an edit, so it asks for a repair or a dismissal.
    Question,
    /// It states a decision or is often false, so it is only a line of the sheet.
    Remark,
    /// A sheet shows it anyway, as it shows that there is no delete.
    Evident,
}

/// The worst come first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topic {
    Fault(Kind),
    Guess,
    Candidate,
}

#[derive(Debug)]
pub struct Question {
    pub type_name: String,
    /// The type name without the provider's prefix, and the name of its entry in the mapping.
    pub name: String,
    pub entry: String,
    pub id: String,
    /// The ids of other reports of the same fault. Dismissing any of them dismisses the question.
    pub aliases: Vec<String>,
    pub topic: Topic,
    pub weight: Weight,
    /// Whether the audit has found it. Only those fail `--strict`, and explain failures on the mock.
    pub is_finding: bool,
    /// Whether a diagnostic reports it too, so that a command which prints diagnostics must not repeat it.
    pub is_warned: bool,
    /// Whether only structure suggests it.
    pub is_suspected: bool,
    pub message: String,
    pub outcomes: Option<Outcomes>,
    pub position: Option<Position>,
    /// `position` as `openapi.yaml:12:7`.
    pub document: String,
    /// The repairs to try, the likeliest first.
    pub attempts: Vec<Repair>,
    /// The one that is offered.
    pub repair: Option<Repair>,
    /// The repair of a question about the provider.
    pub provider_line: Option<String>,
}

impl Question {
    pub fn new(model: &Provider, type_name: &str, id: String, topic: Topic, text: String) -> Self {
        let name = type_name.strip_prefix(&format!("{}_", model.name));
        Self {
            type_name: type_name.to_owned(),
            name: name.unwrap_or(type_name).to_owned(),
            entry: model.entry_of(type_name).to_owned(),
            id,
            aliases: Vec::new(),
            topic,
            weight: Weight::Question,
            is_finding: false,
            is_warned: false,
            is_suspected: false,
            message: text,
            outcomes: None,
            position: None,
            document: String::new(),
            attempts: Vec::new(),
            repair: None,
            provider_line: None,
        }
    }

    pub fn of_finding(model: &Provider, type_name: &str, finding: Finding) -> Self {
        let (id, topic) = (finding.id(), Topic::Fault(finding.kind));
        let message = match &finding.why_orphaned {
            Some(cause) => {
                let names = Value::list([model.entry_of(type_name)]);
                let line = Suggestion::at::<&str>([]).set("ignore", names);
                format!(
                    "it is probably no resource: the provider cannot find it after a create. {cause}. To drop it: {line}"
                )
            }
            None => finding.message,
        };
        Self {
            weight: weight(finding.kind),
            is_finding: true,
            is_suspected: finding.is_suspected,
            outcomes: finding.outcomes,
            position: Some(finding.position),
            attempts: finding.repairs,
            ..Self::new(model, type_name, id, topic, message)
        }
    }

    pub fn ids(&self) -> impl Iterator<Item = &String> {
        std::iter::once(&self.id).chain(&self.aliases)
    }

    /// The attribute, property or parameter in its id; empty for the whole resource.
    pub fn subject(&self) -> &str {
        self.id.split_once('/').map_or("", |(_, subject)| subject)
    }

    /// Takes in another report of the same fault. A question keeps its id and its words rather than a remark.
    pub fn absorb(&mut self, mut other: Self) {
        if other.weight == Weight::Question && self.weight != Weight::Question && !self.is_finding {
            std::mem::swap(self, &mut other);
        }
        if other.id != self.id {
            self.aliases.push(other.id);
        }
        self.aliases.extend(other.aliases);
        self.is_warned |= other.is_warned;
        for attempt in other.attempts {
            if !self.attempts.contains(&attempt) {
                self.attempts.push(attempt);
            }
        }
    }

    /// Whether the mapping dismisses it, or has a key that says the same.
    pub fn is_answered(&self, mapping: &Mapping) -> bool {
        let mut dismissed = mapping.dismissals(&self.name);
        dismissed.any(|id| self.ids().any(|own| own == id)) || self.is_decided(mapping)
    }

    fn is_decided(&self, mapping: &Mapping) -> bool {
        let Some(entry) = mapping.resources.get(&self.entry) else {
            return false;
        };
        match self.topic {
            Topic::Fault(Kind::StateUnawaited) => {
                entry.waiting.waits.as_ref().is_some_and(Vec::is_empty)
            }
            Topic::Fault(Kind::StateMisread) => self.is_suspected && entry.waiting.waits.is_some(),
            Topic::Fault(Kind::UpdateUnused) => entry.skip.contains(&Step::Update),
            _ => false,
        }
    }
}

fn weight(kind: Kind) -> Weight {
    match kind {
        Kind::ReadUnrelated => Weight::Evident,
        Kind::ExampleInvalid | Kind::ExampleUnfit => Weight::Remark,
        _ => Weight::Question,
    }
}
