//! A drawn API, and the steps that Terraform takes on it.
//!
//! A widget has a `name`, a `note` and a write-only `password`. Its *holders* each have a `label` and the drawn extras.

use crate::random::sweep::draw::Dice;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Update {
    /// It replaces the widget.
    Put,
    /// It replaces the top-level properties that it has.
    Patch,
    MergePatch,
}

/// Where the holders are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// The widget itself.
    Top,
    Object,
    List,
    Set,
    Map,
    /// An object in each element of a list.
    Deep,
    /// One of two variants, whose constants are optional.
    Variant,
}

/// A property of each holder that the resource may not offer in full.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Extra {
    /// A writable string whose description says that the server sets it.
    Described,
    /// The same for an object.
    DescribedObject,
    /// A writable string that is named like an audit value.
    Audited,
    /// The mapping ignores it.
    Ignored,
    Undocumented,
    /// Read-only links.
    Links,
    /// A read-only string that the mapping ignores.
    IgnoredReadOnly,
    /// A sailor, whose `rank` belongs to the reference.
    Reference,
    /// A list of those.
    References,
}

impl Extra {
    const ALL: [Self; 9] = [
        Self::Described,
        Self::DescribedObject,
        Self::Audited,
        Self::Ignored,
        Self::Undocumented,
        Self::Links,
        Self::IgnoredReadOnly,
        Self::Reference,
        Self::References,
    ];

    pub fn property(self) -> &'static str {
        match self {
            Self::Described => "berth",
            Self::DescribedObject => "mooring",
            Self::Audited => "created_by",
            Self::Ignored => "theme",
            Self::Undocumented => "hint",
            Self::Links => "_links",
            Self::IgnoredReadOnly => "checksum",
            Self::Reference => "sailor",
            Self::References => "sailors",
        }
    }
}

/// Who names the team in which the widget is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Team {
    Nobody,
    Provider,
    Resource,
}

#[derive(Clone, Copy, Debug)]
pub struct Scope {
    pub is_header: bool,
    pub is_required: bool,
    /// Whether the read of a task takes it too.
    pub is_polled: bool,
    /// Whether responses have the team, also the caller's own.
    pub is_returned: bool,
    /// Whether requests may have that property too.
    pub is_writable: bool,
    pub team: Team,
}

impl Scope {
    pub fn parameter(self) -> &'static str {
        if self.is_header { "Team-Id" } else { "teamId" }
    }
}

/// How an update and a delete name their task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Task {
    Id,
    Location,
}

#[derive(Clone, Copy, Debug)]
pub struct State {
    pub is_nested: bool,
    /// Whether the delete's description requires the state `detached`.
    pub is_required_by_delete: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    ChangeNote,
    ChangeLabel,
    /// Adds a holder in front of the others, or changes the variant.
    ChangeHolders,
    /// Adds a sailor in front of the others, and replaces the single one.
    ChangeReferences,
    ChangeParts,
    /// The task of a password's change fails.
    FailTask,
    /// The provider block gets its first default for the scope.
    SetDefault,
    /// Someone detaches the widget.
    Detach,
    Import,
    LookUp,
}

#[derive(Clone, Debug)]
pub struct Draw {
    pub update: Update,
    pub place: Place,
    pub extras: Vec<Extra>,
    pub scope: Option<Scope>,
    pub task: Option<Task>,
    pub state: Option<State>,
    /// Whether the create returns nothing, so that the widget must be found in the list.
    pub is_found: bool,
    /// Whether the mapping has `members`, a `then` and a further read.
    pub has_parts: bool,
    /// Those between the create and the destroy.
    pub steps: Vec<Step>,
}

impl Draw {
    pub fn new(dice: &mut Dice) -> Self {
        use Place::*;
        let mut draw = Self {
            update: dice.pick(&[Update::Put, Update::Put, Update::Patch, Update::MergePatch]),
            place: dice.pick(&[Top, Top, Object, List, Set, Map, Deep, Variant]),
            extras: Vec::from_iter(Extra::ALL.into_iter().filter(|_| dice.chance(30))),
            scope: dice.chance(60).then(|| scope(dice)),
            task: (dice.chance(35)).then(|| dice.pick(&[Task::Id, Task::Location])),
            state: dice.chance(35).then(|| State {
                is_nested: dice.chance(50),
                is_required_by_delete: dice.chance(50),
            }),
            is_found: dice.chance(20),
            has_parts: dice.chance(20),
            steps: Vec::new(),
        };
        let possible = draw.possible_steps();
        draw.steps = Vec::from_iter((0..4).map(|_| dice.pick(&possible)));
        draw
    }

    pub fn has(&self, extra: Extra) -> bool {
        self.extras.contains(&extra)
    }

    fn possible_steps(&self) -> Vec<Step> {
        use Step::*;
        let has_references = self.has(Extra::Reference) || self.has(Extra::References);
        let lacks_team = self.scope.is_some_and(|scope| scope.team == Team::Nobody);
        let all = [
            (ChangeNote, true),
            (ChangeLabel, true),
            (
                ChangeHolders,
                !matches!(self.place, Place::Top | Place::Object),
            ),
            (ChangeReferences, has_references),
            (ChangeParts, self.has_parts),
            (FailTask, self.task.is_some()),
            (SetDefault, lacks_team),
            (Detach, self.state.is_some()),
            (Import, true),
            (LookUp, self.scope.is_none_or(|scope| !scope.is_required)),
        ];
        let possible = all.into_iter().filter(|(_, is_possible)| *is_possible);
        possible.map(|(step, _)| step).collect()
    }

    /// The properties that lead to a holder.
    pub fn path(&self) -> &'static [&'static str] {
        match self.place {
            Place::Top => &[],
            Place::Object => &["hull"],
            Place::List | Place::Set | Place::Map => &["cabins"],
            Place::Deep => &["cabins", "hull"],
            Place::Variant => &["source"],
        }
    }
}

fn scope(dice: &mut Dice) -> Scope {
    let team = dice.pick(&[Team::Nobody, Team::Provider, Team::Resource]);
    Scope {
        is_header: dice.chance(50),
        is_required: team == Team::Resource && dice.chance(50),
        is_polled: dice.chance(80),
        is_returned: dice.chance(40),
        is_writable: dice.chance(50),
        team,
    }
}
