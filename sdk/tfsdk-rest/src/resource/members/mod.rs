//! Updates collections whose elements are added and removed by one request each (`members` in the mapping). From the plan,
//! the prior state and a fresh read, it decides which requests to send, and what the state says if one fails.
//!
//! | Collection | Requests |
//! | --- | --- |
//! | A set of scalars, `users = ["ann"]` | `PUT` and `DELETE /teams/7/users/ann` |
//! | A list of objects, `pools = [{name = "web", size = 2}]` | `POST /clusters/7/pools`, `PATCH` and `DELETE /clusters/7/pools/web` |
//!
//! The team or the cluster is the *parent*. The attributes of an element, `name` and `size`, are its *members*, and `name` is
//! its *key*. A *stored* value is the one that a read has returned. Two keys are *similar* if a server may normalise one to
//! the other, as `Web` to `web`. A collection is *shared* if others have elements in it too (see `ownership`).
//!
//! # Both kinds
//!
//! | Question | Module |
//! | --- | --- |
//! | Which operations add and remove elements? | `operations` |
//! | Which collections does a write change, and how far has it come? | `pending` |
//! | How is the parent read and waited for? | `parent` |
//! | When is the request for an element sent again? | `attempt` |
//! | What happens to the elements of a parent that existed before its create? | `adoption` |
//!
//! # Sets of scalars
//!
//! | Question | Module |
//! | --- | --- |
//! | Which elements are added and removed, and in which order? | `scalar_edits` |
//! | How are those requests sent? | `scalars` |
//!
//! # Lists of objects
//!
//! | Question | Module |
//! | --- | --- |
//! | Which operations and key does a list have, and what can they change? | `list` |
//! | Which elements does the plan show as replaced? | `plan` |
//! | Which planned, prior and stored elements belong together, and what does each need? | `slots` |
//! | What does the state say of an element that the server has already? | `first_state` |
//! | Does a new element have the key of someone else's? | `races` |
//! | How does the write of a list begin and end? | `session` |
//! | In which order are the elements written, and what if the list is full? | `schedule`, `order` |
//! | Which steps add, update or remove one element? | `element` |
//! | What is the request for one element, and how is it sent? | `requests`, `send` |
//! | May the update of an element erase a secret? | `erased` |
//! | Which elements does the server have, and does it show a request yet? | `snapshot`, `sent_edit`, `reads` |
//! | Which elements go into the state afterwards? | `new_state` |
//! | How does the list go into a full update of its parent? | `in_parent`, `sent_back` |

pub(crate) mod adoption;
pub(crate) mod attempt;
mod element;
mod erased;
mod first_state;
pub(crate) mod in_parent;
pub(crate) mod list;
mod new_state;
mod operations;
mod order;
mod parent;
mod pending;
pub(crate) mod plan;
mod races;
mod reads;
mod requests;
mod scalar_edits;
mod scalars;
mod schedule;
mod send;
mod sent_back;
mod sent_edit;
mod session;
mod slots;
mod snapshot;

pub(crate) use attempt::MemberWrite;
pub(crate) use erased::check_planned_members;
pub(crate) use operations::{Edit, has_members, is_object_list, scalar_operation};
pub(crate) use pending::{PendingMembers, changed_collections, members_after_create};

use super::RestResource;
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::value::member;
use crate::wire::request::{Content, Decision, Phase};
use parent::ParentWrite;
use tfsdk::Value;

/// Adds and removes elements of `parent` until each collection in `pending` is as planned, and records the progress
/// there. Returns whether there was such a collection. It runs after the main request of a create or an update.
pub(super) async fn write_members(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    content: Content<'_>,
    decision: &Decision,
    parent: &Value,
    pending: &mut PendingMembers,
) -> Result<bool, Failure> {
    let is_due = pending.is_due();
    let (mut lists, mut sets) = (Vec::new(), Vec::new());
    for progress in &mut pending.collections {
        let Some(list) = list::object_list(resource.declaration, progress.attribute) else {
            sets.push(progress);
            continue;
        };
        // The create's body has had the elements, so they belong in the state even if the next request fails.
        if content.phase == Phase::Create && list.is_in_create() {
            progress
                .state
                .clone_from(member(parent, list.attribute.name));
        }
        lists.push((list, &mut progress.state));
    }

    let write = ParentWrite {
        resource,
        exchange,
        content,
        decision,
        object: parent,
    };
    if !sets.is_empty() {
        scalars::write_sets(write, sets).await?;
    }
    for (list, state) in lists {
        Box::pin(session::write_list(write, &list, state)).await?;
    }
    Ok(is_due)
}
