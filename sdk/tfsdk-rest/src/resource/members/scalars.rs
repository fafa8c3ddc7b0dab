//! Sends the requests for sets of scalars, one at a time, and keeps the value for the state current after each.
//!
//! ```text
//! prior: [ann]    plan: [bob]    server: [ann, eve]
//!
//! PUT    /teams/7/members/bob     state: [ann, bob]
//! GET    /teams/7/members         shows bob
//! DELETE /teams/7/members/ann     state: [bob]        eve stays, because the plan did not show her
//! ```

use super::attempt::{AddedBy, Change, MemberWrite};
use super::parent::{ParentWrite, explain_edit, read_parent, unshown_addition};
use super::pending::Progress;
use super::scalar_edits::{edits_between, in_prior_spelling, intersection, shows_addition};
use super::{Edit, adoption, scalar_operation};
use crate::convergence::is_respelled;
use crate::declaration::Attribute;
use crate::exchange::Reply;
use crate::failure::Failure;
use crate::resource::concurrency::shared_object;
use crate::resource::preserve::contested;
use crate::resource::waiting::consistency;
use crate::resource::write::Write;
use crate::resource::write::attempts::{self, Target};
use crate::resource::write::ways::Way;
use crate::value::{collection, elements, member};
use crate::wire::request::Phase;
use tfsdk::Value;

/// Reads the parent once, and brings each of `sets` to its plan.
pub(super) async fn write_sets(
    parent: ParentWrite<'_>,
    sets: Vec<&mut Progress>,
) -> Result<(), Failure> {
    let ParentWrite {
        resource,
        exchange,
        content,
        ..
    } = parent;
    let stored_parent = read_parent(resource.declaration, exchange, parent.object)
        .await?
        .value;
    // What someone else has changed since the plan must not be mistaken for an effect of this write.
    if has_existed(parent) {
        let attributes = sets.iter().map(|set| set.attribute);
        contested::note_read_of_members(
            resource,
            exchange,
            attributes,
            content.prior,
            stored_parent.clone(),
        );
    }
    for set in sets {
        let read = elements(member(&stored_parent, set.attribute.name));
        write_set(parent, set, read).await?;
    }
    Ok(())
}

/// Whether the parent is older than this apply.
fn has_existed(parent: ParentWrite<'_>) -> bool {
    parent.content.phase == Phase::Update || adoption::always_exists(parent.resource.declaration)
}

/// Brings one set to its plan. `read` has its elements as the server spells them.
async fn write_set(
    parent: ParentWrite<'_>,
    set: &mut Progress,
    read: &[Value],
) -> Result<(), Failure> {
    let attribute = set.attribute;
    // With `own: listed` in the mapping, others have elements in the set too.
    let binding = parent.resource.declaration.binding;
    let is_shared = binding.owns_listed.contains(&attribute.name);
    let plan = member(parent.content.plan, attribute.name);
    let (prior, planned) = (elements(&set.state), elements(plan));
    // The same elements as `read`, at the same positions: `Alice` where the state has that and the server `alice`.
    // In a shared set, that takes evidence, since `alice` may be someone else's.
    let memory = parent.resource.memory();
    let may_be_own = |element: &Value| !is_shared || memory.has_spelling(attribute, element);
    let stored = in_prior_spelling(attribute, prior, planned, read, may_be_own);
    // Only the elements that the plan showed may be removed. But a new parent whose set is not shared also loses those
    // that the server has added, such as the user who has created it.
    let removable = if has_existed(parent) || is_shared {
        prior.to_vec()
    } else {
        stored.clone()
    };

    // The elements that the state shows: in the example at the top, `ann` but not `eve`.
    let mut managed = intersection(attribute, &stored, &[planned, &removable].concat());
    let mut unconfirmed = Vec::new();
    for (edit, element) in edits_between(attribute, &stored, planned, &removable) {
        if edit == Edit::Remove && !unconfirmed.is_empty() {
            set.state = collection(&attribute.kind, managed.clone());
            let added = std::mem::take(&mut unconfirmed);
            let missing = missing_additions(parent, attribute, added, read).await?;
            if !missing.is_empty() {
                // In a shared set, a refresh would take a late element for someone else's.
                managed.retain(|element| is_shared || !missing.contains(element));
                set.state = collection(&attribute.kind, managed);
                return Err(unshown_addition(parent.resource.declaration, attribute));
            }
        }
        // This is the state if the next request fails.
        set.state = collection(&attribute.kind, managed.clone());
        let position = stored.iter().position(|other| *other == element);
        let in_server_spelling = position.map_or(&element, |index| &read[index]);
        if let Err(failure) = edit_element(parent, attribute, edit, in_server_spelling).await {
            // In a shared set, a 409 to `Bob` counts as success if someone else has added `bob`.
            let is_duplicate = edit == Edit::Add
                && failure.status() == Some(409)
                && read.iter().any(|other| is_respelled(other, &element));
            if !(is_shared && is_duplicate) {
                return Err(failure);
            }
        }
        match edit {
            Edit::Add => {
                unconfirmed.push(element.clone());
                managed.push(element);
            }
            Edit::Remove => managed.retain(|other| *other != element),
        }
    }
    set.state = plan.clone();
    Ok(())
}

/// Those of the `added` elements that reads do not show, even after the time for which they may lag. `before` is the
/// read before the additions.
async fn missing_additions(
    parent: ParentWrite<'_>,
    attribute: &'static Attribute,
    mut added: Vec<Value>,
    before: &[Value],
) -> Result<Vec<Value>, Failure> {
    let (declaration, exchange) = (parent.resource.declaration, parent.exchange);
    if !attribute.returned || attribute.sensitive {
        return Ok(Vec::new());
    }
    let mut retries = consistency::retries_before_error(declaration, exchange);
    loop {
        let stored = read_parent(declaration, exchange, parent.object).await?;
        let stored = elements(member(&stored.value, attribute.name));
        added.retain(|element| !shows_addition(attribute, element, before, stored));
        if added.is_empty() || !retries.pause().await {
            return Ok(added);
        }
    }
}

/// Sends the request for one element, and waits for it. Does nothing if the API has no operation for `edit`.
async fn edit_element(
    parent: ParentWrite<'_>,
    attribute: &'static Attribute,
    edit: Edit,
    element: &Value,
) -> Result<(), Failure> {
    let ParentWrite {
        resource,
        exchange,
        object,
        ..
    } = parent;
    let Some(operation) = scalar_operation(resource.declaration, attribute, edit) else {
        return Ok(());
    };
    // A scalar has only one possible body, so there are no alternatives to try.
    let decision = parent.decision.of_element(object, attribute, element);
    let ways = [Way::new(decision, Vec::new())];
    let write = Write::new(resource, exchange, operation, object, &ways[0].decision);
    let change = Change::Scalar {
        set: attribute,
        edit,
        element,
    };
    let mut target = MemberWrite::new(resource, exchange, change);
    let reply = Box::pin(attempts::send_attempts(
        write,
        &ways,
        Target::Member(&mut target),
    ))
    .await;

    // Only an attempt that was or may have been applied leaves an outcome.
    let (may_be_applied, added_by) = (target.outcome.is_some(), target.added_by);
    let completion = async {
        let accepted = match reply? {
            // In these two cases the set is as wanted already, and there is nothing to wait for.
            Reply::Gone(_) if edit == Edit::Remove => return Ok(()),
            _ if added_by == Some(AddedBy::EarlierAttempt) => return Ok(()),
            reply => reply.accepted_write()?,
        };
        // Another write of this run may send the whole set back, and must not undo this edit.
        shared_object::record_member(resource, exchange, object, (attribute, edit, element));
        parent.wait_for(&accepted).await
    };
    completion.await.map_err(|failure| {
        let change = match edit {
            Edit::Add => format!("added to `{}`", attribute.name),
            Edit::Remove => format!("removed from `{}`", attribute.name),
        };
        explain_edit(
            failure,
            &exchange.shown_key(element),
            &change,
            may_be_applied,
        )
    })
}
