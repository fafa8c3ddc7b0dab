//! One contradiction between a resource and the document, and the mapping settings that might end it.

use crate::mapping::keys::{AttributeKey, BlockKey, ResourceKey, SettingsKey};
use crate::model::MappedKey;
use crate::source::Position;
use tfsdk_conventions::suggestion::Value;

/// Under `declined`, it stands for all resources.
pub const ALL: &str = "*";

/// The kinds of findings, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    CreateEdits,
    KeyMissing,
    ListShared,
    ObjectMissed,
    ChangeLost,
    ValueReset,
    ValueUnread,
    ChangeReplaces,
    ErrorIgnored,
    RequestIncomplete,
    RequestSkipped,
    SecretShown,
    SecretOmitted,
    CredentialUnset,
    InputUnsent,
    BodyEnvelope,
    BodyType,
    ArgumentUnsettable,
    ArgumentAssigned,
    ArgumentRefused,
    ReadUnsearched,
    ReadFirstPage,
    ReadDiffers,
    StateMisread,
    StateUnawaited,
    StateGone,
    UpdateRefused,
    UpdateUnused,
    ArgumentOption,
    DefaultSample,
    ReadUnrelated,
    ScopeUnset,
    ArgumentTwice,
    InputOptional,
    ExampleUnfit,
    ExampleInvalid,
}

impl Kind {
    /// Mappings name it under `declined`, so it never changes.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::CreateEdits => "create.edits",
            Self::KeyMissing => "key.missing",
            Self::ListShared => "list.shared",
            Self::ObjectMissed => "object.missed",
            Self::ChangeLost => "change.lost",
            Self::ValueReset => "value.reset",
            Self::ValueUnread => "value.unread",
            Self::ChangeReplaces => "change.replaces",
            Self::ErrorIgnored => "error.ignored",
            Self::RequestIncomplete => "request.incomplete",
            Self::RequestSkipped => "request.skipped",
            Self::SecretOmitted => "secret.omitted",
            Self::SecretShown => "secret.shown",
            Self::CredentialUnset => "credential.unset",
            Self::InputUnsent => "input.unsent",
            Self::BodyEnvelope => "body.envelope",
            Self::BodyType => "body.type",
            Self::ArgumentUnsettable => "argument.unsettable",
            Self::ArgumentAssigned => "argument.assigned",
            Self::ArgumentRefused => "argument.refused",
            Self::ReadUnsearched => "read.unsearched",
            Self::ReadDiffers => "read.differs",
            Self::ReadFirstPage => "read.first_page",
            Self::StateMisread => "state.misread",
            Self::StateUnawaited => "state.unawaited",
            Self::StateGone => "state.gone",
            Self::UpdateRefused => "update.refused",
            Self::UpdateUnused => "update.unused",
            Self::ArgumentOption => "argument.option",
            Self::DefaultSample => "default.sample",
            Self::ReadUnrelated => "read.unrelated",
            Self::ScopeUnset => "scope.unset",
            Self::ArgumentTwice => "argument.twice",
            Self::InputOptional => "input.optional",
            Self::ExampleUnfit => "example.unfit",
            Self::ExampleInvalid => "example.invalid",
        }
    }
}

#[derive(Clone, Debug)]
pub struct Finding {
    pub kind: Kind,
    /// The attribute, property or parameter; empty for the whole resource.
    pub subject: String,
    pub message: String,
    /// The evidence in the document.
    pub position: Position,
    /// The likeliest first. None has been tried yet.
    pub repairs: Vec<Repair>,
    /// Whether the resource cannot work on any server that follows the document.
    pub is_certain: bool,
    /// Whether only structure suggests the fault.
    pub is_suspected: bool,
    pub outcomes: Option<Outcomes>,
    /// Why the provider cannot find a new object, if the document is clear on that and no repair is known.
    pub why_orphaned: Option<String>,
}

/// What follows from each answer, where both are plausible.
#[derive(Clone, Debug, serde::Serialize)]
pub struct Outcomes {
    pub repaired: String,
    pub dismissed: String,
}

impl Finding {
    pub fn new(kind: Kind, subject: &str, position: &Position, message: String) -> Self {
        Self {
            kind,
            subject: subject.to_owned(),
            message,
            position: position.clone(),
            repairs: Vec::new(),
            is_certain: false,
            is_suspected: false,
            outcomes: None,
            why_orphaned: None,
        }
    }

    pub fn repaired_by(mut self, repairs: impl IntoIterator<Item = Repair>) -> Self {
        self.repairs.extend(repairs);
        self
    }

    pub fn certain_if(mut self, is_certain: bool) -> Self {
        self.is_certain = is_certain;
        self
    }

    pub fn suspected_if(mut self, is_suspected: bool) -> Self {
        self.is_suspected = is_suspected;
        self
    }

    pub fn with_outcomes(
        mut self,
        repaired: impl Into<String>,
        dismissed: impl Into<String>,
    ) -> Self {
        self.outcomes = Some(Outcomes {
            repaired: repaired.into(),
            dismissed: dismissed.into(),
        });
        self
    }

    /// `secret.shown/md5`
    pub fn id(&self) -> String {
        match self.subject.as_str() {
            "" => self.kind.as_str().to_owned(),
            subject => format!("{}/{subject}", self.kind.as_str()),
        }
    }
}

/// Settings of the mapping.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Repair {
    /// Keys of the resource's entry.
    Entry(Vec<(String, Value)>),
    /// The keys of a rule for the attributes that match the pattern.
    Rule {
        pattern: String,
        settings: Vec<(&'static str, Value)>,
    },
    /// An element of the mapping's own `parameters`.
    Parameter(String),
    /// A wait under `defaults.wait`.
    Tasks(Value),
}

impl Repair {
    pub fn entry(key: ResourceKey, value: impl Into<Value>) -> Self {
        Self::Entry(vec![(key.name().to_owned(), value.into())])
    }

    pub fn rule(addresses: &[&str], key: impl MappedKey, value: impl Into<Value>) -> Self {
        let pattern = match addresses {
            [only] => (*only).to_owned(),
            several => format!("{{{}}}", several.join(",")),
        };
        let settings = vec![(key.spelling(), value.into())];
        Self::Rule { pattern, settings }
    }

    /// Sets a key in the entry of one attribute, which wins over any rule.
    pub fn attribute(address: &str, key: impl MappedKey, value: impl Into<Value>) -> Self {
        let settings = Value::object([(key.spelling(), value.into())]);
        Self::entry(
            ResourceKey::Attributes,
            Value::object([(address, settings)]),
        )
    }

    /// Makes a read-only attribute a required argument.
    pub fn configured(address: &str) -> Self {
        Self::Rule {
            pattern: address.to_owned(),
            settings: vec![
                (SettingsKey::Required.name(), true.into()),
                (AttributeKey::Undocumented.name(), true.into()),
            ],
        }
    }
}

/// Names in backticks, and how many more there are.
pub fn listed(names: &[impl AsRef<str>]) -> String {
    const SHOWN: usize = 5;
    let shown = names.iter().take(SHOWN);
    let text = Vec::from_iter(shown.map(|one| format!("`{}`", one.as_ref()))).join(", ");
    match names.len().saturating_sub(SHOWN) {
        0 => text,
        more => format!("{text} and {more} more"),
    }
}
