//! What the values of a status property mean.
//!
//! An unknown value counts as settled: ending early shows a stale status, but waiting forever breaks the apply.

/// What a word for a state means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// The API is making the object.
    Making,
    /// It passes by itself.
    Passing,
    /// By itself, or when a person does something: a zone is `pending` until its domain is moved.
    Open,
    Failed,
    /// The object is going, or is a memory.
    Going,
    Deleted,
    /// All others: what is not known does not keep anyone waiting.
    Settled,
}

pub fn classified(state: &str) -> State {
    let folded = crate::naming::fold(state);
    let is = |words: &[&str]| words.iter().any(|word| folded == *word);
    let begins = |words: &[&str]| words.iter().any(|word| folded.starts_with(word));
    let ends = |words: &[&str]| words.iter().any(|word| folded.ends_with(word));
    if ends(&["failed", "failure", "error", "errored"]) || begins(&["failed", "error"]) {
        State::Failed
    } else if is(&[
        "deleted",
        "terminated",
        "destroyed",
        "removed",
        "archived",
        "deletesucceeded",
        "deletecomplete",
    ]) {
        State::Deleted
    } else if begins(&[
        "deleting",
        "terminating",
        "destroying",
        "removing",
        "deprovisioning",
    ]) {
        State::Going
    } else if is(&[
        "creating",
        "provisioning",
        "initializing",
        "initialising",
        "deploying",
        "installing",
        "bootstrapping",
        "launching",
        "spawning",
        "allocating",
        "comingup",
        "beingcreated",
        "createinprogress",
        "creationinprogress",
    ]) {
        State::Making
    } else if is(&[
        "queued",
        "inprogress",
        "processing",
        "preparing",
        "starting",
        "building",
        "configuring",
        "updating",
        "modifying",
        "resizing",
        "upgrading",
        "restarting",
        "rebooting",
        "restoring",
        "forking",
        "cloning",
        "copying",
        "rebuilding",
        "repairing",
        "migrating",
        "scaling",
        "stopping",
        "pausing",
        "resuming",
        "reinstalling",
        "poweringon",
        "poweringoff",
        "updateinprogress",
    ]) {
        State::Passing
    } else if is(&["pending", "accepted", "requested", "scheduled"]) {
        State::Open
    } else {
        State::Settled
    }
}

#[cfg(test)]
mod tests {
    use super::{State, classified};

    #[test]
    fn words_of_real_apis_are_classified() {
        assert_eq!(classified("pending"), State::Open);
        for (states, kind) in [
            (
                "CREATING creating PROVISIONING COMING_UP initializing",
                State::Making,
            ),
            (
                "UPDATING REPAIRING in_progress InProgress forking",
                State::Passing,
            ),
            ("FAILED INIT_FAILED error create_failed", State::Failed),
            ("DELETING terminating deprovisioning", State::Going),
            ("DELETED terminated", State::Deleted),
            (
                "IDLE ACTIVE_HEALTHY ready created available planned staged",
                State::Settled,
            ),
        ] {
            for state in states.split(' ') {
                assert_eq!(classified(state), kind, "{state}");
            }
        }
    }
}
