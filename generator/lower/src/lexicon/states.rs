//! The meaning of the values of a status.

use super::{has_phrase, sentences, split};
use crate::openapi::{Api, Method, Operation, Schema};
use crate::source::Tree;
use std::rc::Rc;
use tfsdk_conventions::{is_listed, status};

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
pub struct States(Vec<Value>);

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
        Self(all.collect())
    }

    pub fn those(&self, wanted: &[State]) -> Vec<&str> {
        let all = self.0.iter().filter(|one| wanted.contains(&one.state));
        all.map(|one| one.spelled.as_str()).collect()
    }

    pub fn has(&self, state: State) -> bool {
        self.0.iter().any(|one| one.state == state)
    }

    /// Whether they are those of infrastructure, and not of an order or an invitation.
    pub fn are_technical(&self) -> bool {
        let is_technical = |one: &Value| match one.state {
            State::Creating | State::Deleting => true,
            _ => is_listed(&one.folded, "building preparing terminated deprovisioned"),
        };
        self.has(State::Ready) && self.has(State::Failed) && self.0.iter().any(is_technical)
    }

    /// The values to which `delete` leads, and from which no operation revives the object.
    pub fn after_delete(&self, api: &Api, delete: &Operation) -> Vec<&str> {
        let leads_to = |value: &Value| {
            let stem = value.folded.trim_end_matches("ed");
            if stem.starts_with("delet") {
                return true;
            }
            let id = delete.id.as_deref().unwrap_or_default();
            let is_described = [id, &delete.summary, &delete.description]
                .iter()
                .any(|text| has_phrase(text, &[stem]));
            let has_transition = self.0.iter().any(|one| one.folded == format!("{stem}ing"));
            let is_implied = has_transition && stem != "detach";
            let has_own_operation = actions(api, delete).any(|word| word.starts_with(stem));
            (is_described || is_implied && !has_own_operation) && !can_be_revived(api, delete)
        };
        let ended = self.0.iter().filter(|one| one.state == State::Ended);
        ended
            .filter(|one| leads_to(one))
            .map(|one| one.spelled.as_str())
            .collect()
    }
}

/// Whether an operation below the path of `item` puts its object back into service.
pub fn can_be_revived(api: &Api, item: &Operation) -> bool {
    const REVIVING: &str = "activate attach provision reactivate recover reinstate reprovision restart restore \
        revive start undelete";
    actions(api, item).any(|word| is_listed(&word, REVIVING))
}

/// The last words of the paths of the writes below an object, without those of its children.
fn actions<'a>(api: &'a Api, item: &'a Operation) -> impl Iterator<Item = String> {
    let writes = api
        .operations
        .iter()
        .filter(|one| one.method != Method::Get);
    writes
        .filter_map(|one| one.path.strip_prefix(&item.path))
        .filter(|rest| !rest.contains('{'))
        .filter(|rest| rest.trim_matches('/').matches('/').count() <= 1)
        .filter_map(|rest| rest.trim_end_matches('/').rsplit('/').next())
        .flat_map(split)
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
    const ACTS: &[&str] = &[
        "accepts",
        "acceptance",
        "approv",
        "confirm",
        "manual",
        "review",
        "verif",
        "until you",
    ];
    let value = value.to_lowercase();
    sentences(description).any(|one| has_phrase(one, &[&value]) && has_phrase(one, ACTS))
}

fn classify(words: &[String]) -> State {
    const FAILED: &str =
        "failed failure error errored rejected cancelled canceled aborted rollback";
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
