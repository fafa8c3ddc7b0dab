//! Decides from the plan and the prior state which collections need requests for their elements, and holds the value that
//! each has reached. No IO.
//!
//! If `users` goes from `[ann]` to `[ann, bob, cy]` and the request for `cy` fails, the state gets `[ann, bob]`.

use super::{has_members, list};
use crate::declaration::{Attribute, Resource, Sent};
use crate::value::{changed, member, put};
use tfsdk::Value;

/// The collections that a write changes, and how far it has come with each.
#[derive(Debug)]
pub(crate) struct PendingMembers {
    pub(super) collections: Vec<Progress>,
}

#[derive(Debug)]
pub(super) struct Progress {
    pub attribute: &'static Attribute,
    /// The managed elements that the server has so far. It starts as the prior state.
    pub state: Value,
}

impl PendingMembers {
    /// Whether any collection needs requests.
    pub(crate) fn is_due(&self) -> bool {
        !self.collections.is_empty()
    }

    /// Writes the collections to `state`, so that after a failure it has only the changes that succeeded.
    pub(crate) fn keep_in(&self, state: &mut Value) {
        for progress in &self.collections {
            put(state, progress.attribute.name, progress.state.clone());
        }
    }
}

/// The collections that `plan` changes, with their elements in `prior`.
pub(crate) fn changed_collections(
    declaration: &'static Resource,
    plan: &Value,
    prior: &Value,
) -> PendingMembers {
    let mut collections = Vec::new();
    for attribute in declaration.attributes {
        let (planned, before) = (member(plan, attribute.name), member(prior, attribute.name));
        if has_members(declaration, attribute) && needs_requests(attribute, planned, before) {
            collections.push(Progress {
                attribute,
                state: before.clone(),
            });
        }
    }
    PendingMembers { collections }
}

fn needs_requests(attribute: &Attribute, planned: &Value, prior: &Value) -> bool {
    // Null to `[]` counts: it removes the elements that the server adds to a new object.
    let is_newly_set = prior.is_null() && !planned.is_null();
    !planned.is_unknown() && (is_newly_set || changed(attribute, planned, prior))
}

/// The collections of a new object that still need requests after its create.
pub(crate) fn members_after_create(
    declaration: &'static Resource,
    config: &Value,
) -> PendingMembers {
    let mut pending = changed_collections(declaration, config, &Value::Null);
    pending
        .collections
        .retain(|progress| !is_complete_in_create(declaration, progress.attribute));
    pending
}

/// Whether the create's body has the whole list of objects. It has not if only an element's update takes some member.
fn is_complete_in_create(declaration: &'static Resource, attribute: &'static Attribute) -> bool {
    list::object_list(declaration, attribute).is_some_and(|list| {
        list.is_in_create() && !list.element.has(|member| member.sent == Sent::OnUpdate)
    })
}
