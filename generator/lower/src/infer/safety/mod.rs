//! Screens proposals for operations that could harm existing objects: a "create" that is a search, an action or a bulk
//! edit, or a delete that removes more than the create made. Such an operation is dropped, or its resource is held back
//! by a low-confidence doubt. `check::harm` rejects a model that bypassed it.

mod collection;
mod intent;
mod undo;
mod upsert;

pub use collection::changes_existing;
pub(crate) use intent::{is_search, links};
pub use upsert::{client_errors, is_described_as_upsert};
pub(crate) use upsert::{only_creates, refuses_key, upserts_by_values};

use super::{Form, Proposal, line};
use crate::model::{Confidence, Doubt, Fact, Topic};
use crate::openapi::Api;

/// Removes harmful updates and deletes from `proposals`, and adds a low-confidence doubt where the create itself may do
/// harm, so that the resource is generated only on request. It is the last step of inference.
pub(crate) fn screen(api: &Api, proposals: &mut [Proposal]) {
    for proposal in proposals {
        let Some(create) = proposal.create.map(|index| &api.operations[index]) else {
            continue;
        };
        undo::drop_foreign_writes(api, create, proposal);
        let doubt = |rule: &str, because: String| Doubt {
            rule: rule.to_owned(),
            because: format!("`{}` {because}", create.call()),
            confidence: Confidence::Low,
            alternatives: vec![line("create", &create.call())],
        };
        let is_on_item = proposal.is(Fact::PutOnItem) || proposal.is(Fact::PostOnItem);
        let is_managed = proposal.delete.is_some()
            || proposal.update.is_some() && proposal.update != proposal.create;
        let found = match intent::action(create, is_managed) {
            _ if is_search(api, create) => Some("is described as a search".to_owned()),
            Some(word) => Some(format!(
                "is described as an action (\"{word}\"), not a create"
            )),
            None if is_on_item && proposal.delete.is_some() && undo::edits_by_id(create) => Some(
                "updates an object that exists already, which a destroy would delete".to_owned(),
            ),
            None if undo::deletes_linked_object(api, create, proposal) => {
                Some("links an object that exists already, which a destroy would delete".to_owned())
            }
            None => changes_others(api, proposal),
        };
        if found.is_none() {
            upsert::correct_update(api, proposal);
        }
        if let Some(because) = found {
            proposal
                .doubts
                .retain(|one| !Topic::CREATE.has_rule(&one.rule));
            proposal.doubts.push(doubt(Fact::Harmful.rule(), because));
        } else if let Some(delete) = undo::unconfirmed_delete(api, create, proposal) {
            let because = format!("has only its noun in common with `{}`", delete.call());
            proposal.doubts.push(doubt("create.weak_delete", because));
        }
    }
}

/// Why the proposal's create is really a write on existing objects, if it is.
fn changes_others(api: &Api, proposal: &Proposal) -> Option<String> {
    let create = proposal.create?;
    if proposal.form == Form::Item {
        return collection::objection(api, create, &Vec::from_iter(proposal.operations()));
    }
    let read = proposal.read.filter(|_| !proposal.is(Fact::WholeSet))?;
    collection::edits_elements(api, &api.operations[create], &api.operations[read])
        .then(|| "changes the objects that its path lists".to_owned())
}
