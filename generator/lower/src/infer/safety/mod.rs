//! Takes from the proposals what would do harm, whichever rule has chosen it. It applies to every mapping version.

mod collection;
mod intent;
mod undo;
mod upsert;

pub use collection::changes_existing;
pub(crate) use intent::{is_search, links};
pub(crate) use upsert::only_creates;

use super::{Form, Proposal, line};
use crate::model::{Confidence, Doubt, Fact, Topic};
use crate::openapi::Api;

/// The last step of inference.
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
            None if undo::outlasts_link(api, create, proposal) => {
                Some("links an object that exists already, which a destroy would delete".to_owned())
            }
            None => changes_others(api, proposal),
        };
        if found.is_none() {
            upsert::settle(api, proposal);
        }
        if let Some(because) = found {
            proposal
                .doubts
                .retain(|one| !Topic::CREATE.has_rule(&one.rule));
            proposal.doubts.push(doubt(Fact::Harmful.rule(), because));
        } else if let Some(delete) = undo::weakly_joined(api, create, proposal) {
            let because = format!("has only its noun in common with `{}`", delete.call());
            proposal.doubts.push(doubt("create.weak_delete", because));
        }
    }
}

/// Why its create is a write on objects that exist.
fn changes_others(api: &Api, proposal: &Proposal) -> Option<String> {
    let create = proposal.create?;
    if proposal.form == Form::Item {
        return collection::objection(api, create, &Vec::from_iter(proposal.operations()));
    }
    let read = proposal.read.filter(|_| !proposal.is(Fact::WholeSet))?;
    collection::edits_elements(api, &api.operations[create], &api.operations[read])
        .then(|| "changes the objects that its path lists".to_owned())
}
