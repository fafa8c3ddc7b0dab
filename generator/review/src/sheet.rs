//! A sheet with its state, before it is laid out.

use crate::decisions::Definition;
use crate::findings::Entry;
use crate::record::Change;
use crate::row::{Detail, Label, Row};
use gen_lower::report::one_line;
use serde::Serialize;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum State {
    Changed,
    Unreviewed,
    Reviewed,
}

impl State {
    pub fn label(self) -> &'static str {
        match self {
            Self::Changed => "changed",
            Self::Unreviewed => "not read",
            Self::Reviewed => "accepted",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum SheetKind {
    Provider,
    Resource,
    Candidate,
    Operations,
    DataSource,
    Action,
    EphemeralResource,
}

impl SheetKind {
    pub(crate) fn of(definition: Definition<'_>) -> Self {
        match definition {
            Definition::DataSource(_) => Self::DataSource,
            Definition::Action(_) => Self::Action,
            Definition::Ephemeral(_) => Self::EphemeralResource,
        }
    }
}

#[derive(Debug, Serialize)]
pub struct Sheet {
    pub name: String,
    pub kind: SheetKind,
    /// `None` for a sheet that cannot be accepted.
    pub state: Option<State>,
    /// Whether the resource has passed the live test as it is now.
    pub proven: bool,
    pub rows: Vec<Row>,
    pub changes: Vec<Change>,
    pub questions: Vec<Entry>,
    /// How `gen review` is asked for it.
    #[serde(skip)]
    pub(crate) argument: String,
    /// Whether the text has all rows, although the sheet was accepted.
    #[serde(skip)]
    pub(crate) detail: Detail,
}

/// Why a resource deserves a reviewer's attention.
#[derive(Debug)]
pub struct Risks {
    pub type_name: String,
    pub reasons: Vec<String>,
}

impl Sheet {
    /// The resources of the provider's sheet: those that need a review come first, and among them the riskiest.
    pub fn risks(&self) -> Vec<Risks> {
        let is_resource = |row: &&Row| row.label == Label::Resource && !row.subject.is_empty();
        let risks = self.rows.iter().filter(is_resource).map(|row| Risks {
            type_name: row.subject.clone(),
            reasons: row.notes(Detail::Brief),
        });
        risks.collect()
    }

    /// Whether it describes a data source, an action or an ephemeral resource.
    pub fn is_unmanaged(&self) -> bool {
        matches!(
            self.kind,
            SheetKind::DataSource | SheetKind::Action | SheetKind::EphemeralResource
        )
    }

    pub(crate) fn new(kind: SheetKind, name: &str, rows: Vec<Row>, detail: Detail) -> Self {
        Self {
            name: one_line(name),
            kind,
            state: None,
            proven: false,
            rows,
            changes: Vec::new(),
            questions: Vec::new(),
            argument: one_line(name),
            detail,
        }
    }
}
