//! The first step of an update: decides from the plan, the prior state and the private state what happens to each
//! attribute, and which operations carry that. Nothing here sends a request.
//!
//! | Attribute | Prior | Plan | Effect | Carried by |
//! | --- | --- | --- | --- | --- |
//! | `name` | `"a"` | `"b"` | Set | `PATCH /pets/1` |
//! | `note` | `"shy"` | Null | Remove | `PATCH /pets/1` |
//! | `owner` | `"ann"` | `"bob"` | Set | The follow-up `PUT /pets/1/owner` |
//! | `diet` | `"fish"` | `"fish"` | Keep | Nothing, so `PUT /pets/1/diet` is not sent |

use super::unconfirmed;
use crate::convergence::ignored::Ignored;
use crate::convergence::removal::{self, Removal};
use crate::convergence::{Followers, Memory, reduce_to_managed_part, restore_unknown_secrets};
use crate::declaration::{Attribute, Body, Clear, Operation, Presence, Resource, Sent, When};
use crate::resource::plan::canonical_forms::prior_as_planned;
use crate::resource::plan::replacement::is_already_stored;
use crate::resource::plan::write_only_versions;
use crate::resource::preserve::unchanged;
use crate::resource::write::{self, FollowUp, follow_ups};
use crate::resource::{RestResource, members, switches};
use crate::value::{aliases, at, canonical_form, member, put};
use crate::wire;
use crate::wire::request::{Content, Decision, Effect, Phase, View, carries, explicit_null, kind};
use tfsdk::Value;

/// The requests of an update.
pub(crate) struct Requests {
    pub main: Option<&'static Operation>,
    pub follow_ups: Vec<FollowUp>,
}

impl Requests {
    pub(crate) fn operations(&self) -> impl Iterator<Item = &'static Operation> {
        let follow_ups = self.follow_ups.iter().map(|follow_up| follow_up.operation);
        self.main.into_iter().chain(follow_ups)
    }
}

/// The decision from which all requests of an update are built. `ignored` has the arguments under `ignore_changes`.
pub(crate) fn decide(resource: &RestResource, planned: Content<'_>, ignored: Ignored) -> Decision {
    let (attributes, memory) = (resource.declaration.attributes, resource.memory());
    // The plan has an unknown value for a removed argument that returns to the server's choice. Requests need null.
    let mut with_removals = planned.plan.clone();
    removal::mark(attributes, &memory, planned.prior, &mut with_removals);
    let mut wanted = with_removals.clone();
    // A secret that is planned as unknown, because a request may renew it, still has its prior value until then.
    restore_unknown_secrets(attributes, planned.prior, &mut wanted);

    let prior = prior_to_change(resource.declaration, &memory, planned);
    let mut decision = Decision::between(attributes, planned, wanted, prior, ignored);
    decision.record_removals(planned.plan, &with_removals);
    decision.keep_unshown(&memory);
    add_dependents(resource.declaration, &mut decision);
    add_new_names(&mut decision);

    // `exact_writes: false` states that a full update needs the unchanged secrets.
    let is_full = |update: &Operation| View::of(update) == View::Whole;
    decision.repeats_secrets = resource.declaration.binding.has_inexact_writes
        && resource.declaration.binding.update.iter().any(is_full);
    // A write-only value is null in the plan and in the state, so comparing those cannot show its removal.
    for secret in write_only_versions::removed_secrets(resource, planned) {
        if !decision.is_ignored(secret) {
            decision.clear(secret, explicit_null());
        }
    }
    decision
}

/// Makes `decision` send the unchanged arguments that share a canonical form with a changed one.
fn add_dependents(declaration: &'static Resource, decision: &mut Decision) {
    let Content { prior, plan, .. } = decision.content();
    let mut dependents = canonical_form::dependents(declaration.attributes, prior, plan);
    dependents.retain(|(address, attribute)| {
        let planned = at(plan, address);
        // The server may have added elements to an unset collection.
        let is_emptied =
            attribute.presence == Presence::Optional && attribute.kind.element().is_some();
        let has_value = planned.is_wholly_known() && (!planned.is_null() || is_emptied);
        let is_updated = matches!(attribute.sent, Sent::Always | Sent::OnUpdate);
        let is_edited_by_elements = members::has_members(declaration, attribute)
            || declaration.binding.owns_listed.contains(&address.as_str());
        has_value
            && is_updated
            && attribute.returned
            && !attribute.replaces
            && !is_edited_by_elements
            && !decision.is_ignored(address)
    });
    for (address, _) in dependents {
        decision.doubt(&address);
    }
}

/// Makes `decision` send a setting under the name to which users have moved it. The removal of the other would clear it.
pub(crate) fn add_new_names(decision: &mut Decision) {
    for [used, other] in aliases::pairs(decision.attributes, decision.content().prior) {
        let config = decision.content().config;
        let is_moved = !member(config, used.name).is_null()
            && member(config, other.name).is_null()
            && decision.effect(other).is_change();
        if is_moved && decision.effect(used) == Effect::Keep {
            decision.resend(used.name);
        }
    }
}

/// The prior state against which changes are found. It differs from Terraform's in three ways:
///
/// - It has the planned spelling of each value with the same canonical form.
/// - It lacks the values that the server or others have added, so that their absence from the plan is no removal.
/// - It has the planned value of a create-only argument that the server stores already. After an import, the state may
///   have the server's spelling of it, and the plan that of the configuration.
fn prior_to_change(declaration: &'static Resource, memory: &Memory, planned: Content<'_>) -> Value {
    let sides = [planned.config, planned.prior, planned.plan];
    let mut prior = prior_as_planned(declaration.attributes, sides).into_owned();
    reduce_to_managed_part(declaration.attributes, memory, planned.plan, &mut prior);
    for attribute in declaration.attributes {
        let new = member(planned.plan, attribute.name);
        if attribute.replaces
            && new != member(planned.prior, attribute.name)
            && is_already_stored(
                declaration,
                memory,
                attribute.name,
                planned.plan,
                planned.prior,
            )
        {
            put(&mut prior, attribute.name, new.clone());
        }
    }
    prior
}

/// Makes `decision` send the `unconfirmed` values again, such as a password that a failed update may have changed.
/// Returns whether there are any.
pub(crate) fn add_unconfirmed(resource: &RestResource, decision: &mut Decision) -> bool {
    let mut values = unconfirmed::unconfirmed(resource, decision);
    values.retain(|value| value.can_be_sent && !decision.is_ignored(&value.address));
    let has_unshown_removals = decision.clear_unshown(&resource.memory());
    for value in &values {
        if !value.is_configured {
            decision.take_unknown_for_removal(&value.address);
        }
        if value.is_in_collection {
            decision.doubt_in_elements(&value.address);
        } else {
            decision.doubt(&value.address);
        }
    }
    has_unshown_removals || !values.is_empty()
}

/// The operations that carry a change. A follow-up that sets no attribute follows every main request.
pub(crate) fn update_requests(resource: &RestResource, decision: &Decision) -> Requests {
    let declaration = resource.declaration;
    // A value that only a switch can set, such as `status` by `POST /pets/1/activate`, is added at the end.
    let changes = Vec::from_iter(switches::without_switched(resource, decision).changes());
    let main = declaration.binding.update.as_ref().filter(|update| {
        changes.iter().any(|attribute| {
            carries(update, attribute, Phase::Update)
                || is_new_value_in_parameter(declaration, update, attribute)
        })
    });
    let mut follow_ups = Vec::new();
    for operation in follow_ups::follow_ups(resource, When::Update) {
        let carried = changes_carried_by(resource, operation, decision, &changes);
        let mut settable = write::attributes_set_by_follow_up(declaration, operation);
        let completes_main = main.is_some() && settable.next().is_none();
        if (!carried.is_empty() || completes_main)
            && !only_lacks_unread(declaration, operation, decision)
        {
            follow_ups.push(follow_up(declaration, operation, carried));
        }
    }
    let has_requests = main.is_some() || !follow_ups.is_empty();
    switches::add_switches(resource, decision.content(), has_requests, &mut follow_ups);
    Requests { main, follow_ups }
}

/// Whether the body of `follow_up` would be empty, because it has only values that no read shows, and the plan removes
/// those. `POST /users/1/password` with `{}` removes no password.
fn only_lacks_unread(
    declaration: &'static Resource,
    follow_up: &Operation,
    decision: &Decision,
) -> bool {
    let attributes = Vec::from_iter(write::in_body(declaration, follow_up));
    let is_omitted = |attribute: &&Attribute| {
        let can_be_cleared = matches!(
            attribute.clear,
            Clear::Null | Clear::Empty | Clear::AlwaysNull
        );
        write::is_unreadable(&[attribute])
            && !can_be_cleared
            && member(decision.wanted(), attribute.name).is_null()
    };
    let has_whole_body = kind(follow_up) != Body::None && View::of(follow_up) == View::Whole;
    has_whole_body && !attributes.is_empty() && attributes.iter().all(is_omitted)
}

/// Those of the `changes` that `follow_up` sends, in its body or as a parameter.
fn changes_carried_by(
    resource: &RestResource,
    follow_up: &Operation,
    decision: &Decision,
    changes: &[&'static Attribute],
) -> Vec<&'static Attribute> {
    let settable = Vec::from_iter(
        write::attributes_set_by_follow_up(resource.declaration, follow_up)
            .map(|attribute| attribute.name),
    );
    let mut carried = changes.to_vec();
    carried.retain(|attribute| {
        let is_set = settable.contains(&attribute.name)
            && unchanged::has_changed_part(resource, follow_up, attribute, decision);
        is_set || is_new_value_in_parameter(resource.declaration, follow_up, attribute)
    });
    carried
}

/// The follow-up with the names of the attributes that get their prior values back in the state if it fails.
///
/// A follow-up without a body, such as `POST /pets/{name}/reload`, does not list a changed key. The main request has
/// already renamed the object, so the state must keep the new name.
fn follow_up(
    declaration: &'static Resource,
    operation: &'static Operation,
    mut carried: Vec<&'static Attribute>,
) -> FollowUp {
    if kind(operation) == Body::None {
        carried.retain(|attribute| {
            !is_key(declaration, attribute)
                || is_new_value_in_parameter(declaration, operation, attribute)
        });
    }
    let names = carried.iter().map(|attribute| attribute.name).collect();
    FollowUp { operation, names }
}

/// Whether a parameter sends the new value of `attribute`. A key in a path, as in `/pets/{name}`, does not: it only
/// addresses the object by its old value.
fn is_new_value_in_parameter(
    declaration: &'static Resource,
    operation: &Operation,
    attribute: &Attribute,
) -> bool {
    if !write::is_parameter(declaration, operation, &[attribute]) {
        return false;
    }
    !is_key(declaration, attribute) || write::sets_by_parameter(declaration, operation, attribute)
}

fn is_key(declaration: &'static Resource, attribute: &Attribute) -> bool {
    wire::identity(declaration).contains(&attribute.name)
}

/// The values for path, query and header parameters: the prior keys, and otherwise the plan as far as it is known.
pub(crate) fn update_arguments(declaration: &'static Resource, content: Content<'_>) -> Value {
    let mut arguments = content.prior.clone();
    let identity = wire::identity(declaration);
    for attribute in declaration.attributes {
        if let Some(planned) = content.plan.attribute(attribute.name)
            && !planned.is_unknown()
            && !identity.contains(&attribute.name)
        {
            put(&mut arguments, attribute.name, planned.clone());
        }
    }
    arguments
}

/// The attributes that the server derives from changed arguments, as a slug from a name.
pub(crate) fn derived_attributes<'a>(
    declaration: &'static Resource,
    memory: &'a Memory,
    content: Content<'a>,
) -> Followers<'a> {
    Followers::of(
        declaration.attributes,
        memory,
        content.config,
        content.prior,
    )
}

/// The values, such as null or `""`, by which `update` can clear the removed arguments.
pub(crate) fn removal_by<'a>(
    declaration: &'static Resource,
    update: &'a Operation,
    memory: &'a Memory,
    prior: &'a Value,
) -> Removal<'a> {
    Removal {
        attributes: declaration.attributes,
        update,
        memory,
        prior,
    }
}
