//! The meaning of the values of a status.

use super::deletion::{Actions, Mention, path_words};
use super::{has_phrase, sentences, split};
use crate::openapi::{Api, Operation, Schema};
use crate::source::Tree;
use std::rc::Rc;
use tfsdk_conventions::{is_listed, status};

/// Last words in the name of a status.
pub const STATUS_NOUNS: &str = "phase stage state status";

/// Names of the status in a copy of another object.
pub const STATUS_OF_COPY: &str = "state status phase";

/// Names of a status that the server may set.
pub const SERVER_STATUS_NAMES: &str = "state status phase lifecycle_state provisioning_state provisioning_status \
    current_state current_status effective_status operational_status";

/// Values of such a status for an object that is ready.
pub const READY_VALUES: &str = "active ready available";

/// Words in the path of an object's own status.
const SECTIONS: &str =
    "attributes current lifecycle metadata phase properties provisioning state status";

/// Further words that may qualify an object's own status.
const QUALIFIERS: &str = "attachment operation ready stage";

/// Signs that a state waits for a person.
const ACTS_OF_PEOPLE: &[&str] = &[
    "accepts",
    "acceptance",
    "approv",
    "confirm",
    "manual",
    "review",
    "verif",
    "until you",
];

/// Words of a state that means failure.
const FAILED: &str = "failed failure error errored rejected cancelled canceled aborted rollback";

/// Folded values whose meaning is that of the whole value.
const WHOLE_VALUES: [(State, &str); 10] = [
    (State::Failed, "notprovisioned notdeprovisioned"),
    (
        State::Ready,
        "active activehealthy attached available deployed healthy installed online provisioned ready running",
    ),
    (
        State::Finished,
        "complete completed created done finished ok succeeded success successful",
    ),
    (
        State::Ended,
        "deleted deletecomplete deletesucceeded deprovisioned destroyed detached removed terminated",
    ),
    (
        State::Creating,
        "activating attaching createpending pendingcreate pendingcreation pendingprovisioning",
    ),
    (
        State::Working,
        "booting building configuring inprogress mounting notready preparing processing queued staging starting",
    ),
    (
        State::Changing,
        "canceling cancelling deactivating disabling disconnecting enabling goingdown pendingupdate reconciling \
    renewing reprovisioning shuttingdown suspending unmounting updatepending",
    ),
    (
        State::Deleting,
        "deletepending detaching pendingdelete pendingdeletion tobedeleted uninstalling",
    ),
    (State::Pending, "new"),
    (State::Unknown, "unknown unspecified"),
];

/// Last words of a property that explains a status.
pub const EXPLANATIONS: [&str; 4] = ["message", "reason", "detail", "details"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    Creating,
    /// Work that may be that of a create.
    Working,
    /// Work after the create.
    Changing,
    /// It ends by itself, or when a person acts.
    Pending,
    /// It ends only when a person acts.
    Awaiting,
    Ready,
    /// The end of a job, which may take longer than anyone wants to wait.
    Finished,
    Failed,
    Deleting,
    /// The object is deleted, or only shut down.
    Ended,
    /// The server cannot tell yet.
    Unknown,
    Other,
}

/// The documented values of one status.
#[derive(Default)]
pub struct States {
    values: Vec<Value>,
    description: String,
}

/// The values of [`State::Ended`], by what they mean beside a delete.
#[derive(Default)]
pub struct Endings<'a> {
    /// The delete leads to them.
    pub gone: Vec<&'a str>,
    /// The object still exists: the delete may require them, or another operation ends them.
    pub resting: Vec<&'a str>,
    /// The document shows no way into them but the delete, and none out of them.
    pub unexplained: Vec<&'a str>,
    /// A create that ends in one of them has failed.
    pub failed: Vec<&'a str>,
}

struct Value {
    spelled: String,
    /// Its words in one string, without those with which all values begin.
    folded: String,
    state: State,
}

impl States {
    pub fn of(schemas: &[Rc<Schema>]) -> Self {
        let mut values = Vec::new();
        for schema in schemas {
            let extensible = schema.extensions.get("x-extensible-enum");
            let extensible = extensible.map_or(&[][..], Tree::elements);
            for value in schema.values.iter().chain(extensible) {
                if let Some(value) = value.get("value").unwrap_or(value).as_str()
                    && !value.is_empty()
                    && !values.contains(&value)
                {
                    values.push(value);
                }
            }
        }
        let description = schemas.first().map_or("", |one| &one.description);
        let words = Vec::from_iter(values.iter().map(|value| split(value)));
        let prefix = shared_prefix(&words);
        let all = values.iter().zip(&words).map(|(value, words)| Value {
            spelled: (*value).to_owned(),
            folded: words[prefix..].concat(),
            state: match classify(&words[prefix..]) {
                State::Pending if awaits_person(value, description) => State::Awaiting,
                state => state,
            },
        });
        Self {
            values: all.collect(),
            description: description.to_owned(),
        }
    }

    pub fn those(&self, wanted: &[State]) -> Vec<&str> {
        self.those_and(wanted, &[])
    }

    /// The values with a `wanted` meaning, and `further` ones, in the order of the document.
    pub fn those_and(&self, wanted: &[State], further: &[&str]) -> Vec<&str> {
        let is_wanted =
            |one: &&Value| wanted.contains(&one.state) || further.contains(&&*one.spelled);
        let all = self.values.iter().filter(is_wanted);
        all.map(|one| one.spelled.as_str()).collect()
    }

    pub fn has(&self, state: State) -> bool {
        self.values.iter().any(|one| one.state == state)
    }

    /// Whether they are those of infrastructure, and not of an order or an invitation.
    pub fn are_technical(&self) -> bool {
        let is_technical = |one: &Value| match one.state {
            State::Creating | State::Deleting => true,
            _ => is_listed(&one.folded, "building preparing terminated deprovisioned"),
        };
        self.has(State::Ready) && self.has(State::Failed) && self.values.iter().any(is_technical)
    }

    pub fn endings(&self, api: &Api, delete: Option<&Operation>) -> Endings<'_> {
        let mut endings = Endings::default();
        let Some(delete) = delete.filter(|_| self.has(State::Ended)) else {
            let (resting, failed) = self.ended().partition::<Vec<_>, _>(|one| one.is_detached());
            endings
                .resting
                .extend(resting.iter().map(|one| &*one.spelled));
            endings
                .failed
                .extend(failed.iter().map(|one| &*one.spelled));
            return endings;
        };
        let actions = Actions::beside(api, delete);
        for value in self.ended() {
            let spelled = value.spelled.as_str();
            let ending = self.ending(api, value, delete, &actions);
            match ending {
                Ending::Gone => endings.gone.push(spelled),
                Ending::Resting => endings.resting.push(spelled),
                Ending::Unexplained => endings.unexplained.push(spelled),
                Ending::Other => {}
            }
            if ending != Ending::Resting && !actions.revive() {
                endings.failed.push(spelled);
            }
        }
        endings
    }

    fn ended(&self) -> impl Iterator<Item = &Value> {
        self.values.iter().filter(|one| one.state == State::Ended)
    }

    fn ending(&self, api: &Api, value: &Value, delete: &Operation, actions: &Actions) -> Ending {
        if means_deleted(&value.folded) {
            return Ending::Gone;
        }
        if actions.revive() {
            return Ending::Resting;
        }
        let stem = value.folded.trim_end_matches("ed");
        let has_transition = self
            .values
            .iter()
            .any(|one| one.folded == format!("{stem}ing"));
        let has_own_states = self.values.iter().any(|one| means_deleted(&one.folded));
        match Mention::of(api, delete, stem, &self.description) {
            Mention::Title => Ending::Gone,
            Mention::Condition => Ending::Resting,
            _ if value.is_detached() => Ending::Resting,
            _ if actions.has(stem) => Ending::Other,
            Mention::Outcome => Ending::Gone,
            Mention::None if has_own_states => Ending::Other,
            Mention::None if has_transition => Ending::Gone,
            Mention::None => Ending::Unexplained,
            Mention::Unclear => Ending::Other,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Ending {
    Gone,
    Resting,
    Unexplained,
    /// Something other than the delete may lead to it.
    Other,
}

impl Value {
    /// A detached volume still exists.
    fn is_detached(&self) -> bool {
        self.folded == "detached"
    }
}

/// Whether a value is a form of "delete", which means the same whatever the operations are.
pub fn means_deleted(value: &str) -> bool {
    split(value).iter().any(|word| word.starts_with("delet"))
}

/// Whether the status at `address` is that of the resource `name` itself, and not of its parent, a payment or a backup.
pub fn is_own(api: &Api, name: &str, address: &str) -> bool {
    let noun = name.rsplit('_').next().unwrap_or_default();
    let is_plain = |word: &str| word == noun || is_listed(word, SECTIONS);
    // `kafka_status` is that of a `kafka_cluster`, but `server_status` is not that of a `server_backup`.
    let is_in_name = |word: &str| {
        name.split('_').any(|own| own == word)
            || split(&api.title).first().is_some_and(|own| own == word)
    };
    let (outer, own) = address.rsplit_once('.').unwrap_or(("status", address));
    let names_itself = |part: &str| part.split('_').any(|word| word == noun);
    let is_section = outer
        .split(['.', '_'])
        .all(|word| is_plain(word) || names_itself(outer) && is_in_name(word));
    is_section
        && own.split('_').all(|word| {
            is_plain(word)
                || is_listed(word, QUALIFIERS)
                || is_in_name(word) && (names_itself(own) || !is_collection(api, word))
        })
}

/// Whether the status at `address` is evidently that of another object. A part of the resource `name` is none.
pub fn is_foreign(api: &Api, name: &str, address: &str) -> bool {
    let is_other = |word: &str| {
        is_listed(word, "attachment last latest operation parent") || is_collection(api, word)
    };
    !is_own(api, name, address) && address.split(['.', '_']).rev().skip(1).any(is_other)
}

fn is_collection(api: &Api, noun: &str) -> bool {
    let mut items = api.operations.iter().filter(|one| one.path.ends_with('}'));
    items.any(|one| {
        path_words(&one.path)
            .last()
            .is_some_and(|last| last == noun)
    })
}

/// The length of a prefix such as `CLUSTER_STATE_`.
fn shared_prefix(all: &[Vec<String>]) -> usize {
    let [first, _, ..] = all else { return 0 };
    let is_shared = |index: &usize| {
        all.iter()
            .all(|words| words.len() > index + 1 && words[*index] == first[*index])
    };
    (0..first.len()).take_while(is_shared).count()
}

fn awaits_person(value: &str, description: &str) -> bool {
    let value = value.to_lowercase();
    sentences(description).any(|one| has_phrase(one, &[&value]) && has_phrase(one, ACTS_OF_PEOPLE))
}

fn classify(words: &[String]) -> State {
    let folded = words.concat();
    let has = |list: &str| words.iter().any(|word| is_listed(word, list));
    if has(FAILED) {
        return State::Failed;
    }
    if let Some((state, _)) = WHOLE_VALUES.iter().find(|one| is_listed(&folded, one.1)) {
        return *state;
    }
    match status::of_object(&folded) {
        status::State::Creating => State::Creating,
        status::State::Changing => State::Changing,
        status::State::Open => State::Pending,
        status::State::Failed => State::Failed,
        status::State::Deleting => State::Deleting,
        _ if has("awaiting needs pending required requires waiting") => State::Awaiting,
        _ => State::Other,
    }
}
