//! Recognises the changes that need no request, so that `uncarried` does not report them.
//!
//! | Change | Why it is exempt | Function |
//! | --- | --- | --- |
//! | `note` goes from `""` to null | The server's value stays empty | `changes_only_state` |
//! | `password` is configured after an import | The object may have it already | `changes_only_state` |
//! | `x_caller`, a header of the create | It describes only that request. The plan warns | `describes_create` |
//! | `force`, a parameter of the delete | The API does not store it | `is_for_the_api` |
//!
//! A `chain` is the changed attribute, after those that contain it: `[login, password]` for `login.password`.

use super::can_update;
use crate::convergence;
use crate::declaration::{Attribute, Sent, When};
use crate::resource::write::follow_ups::follow_ups;
use crate::resource::write::{self, is_unreadable};
use crate::resource::{RestResource, members};
use crate::value::is_zero;
use crate::value::secrets::may_be_secret;
use crate::wire;
use crate::wire::request::{Phase, address};
use tfsdk::Value;

/// Whether an update from `prior` to `wanted` may leave the object as it is.
pub(super) fn changes_only_state(
    resource: &RestResource,
    chain: &[&Attribute],
    prior: &Value,
    wanted: &Value,
) -> bool {
    // A real change of a create-only value would have replaced the object, so this one is only another spelling.
    // A write-only value is not in the state, so it may well be the same as before.
    if chain
        .iter()
        .any(|attribute| attribute.replaces || attribute.write_only)
    {
        return true;
    }
    // Removing `""`, 0 or `false` leaves the same empty value on the server.
    let is_zero_removed = wanted.is_null() && is_zero(prior);
    if is_zero_removed || is_option_of_create(resource, chain) {
        return true;
    }
    // An imported object may already have the configured value, which the import could not read, or read only as a
    // mask.
    let record = resource.private.get();
    // No read shows such a value, so null means "not set" only if Terraform is known to have created the object.
    let was_never_known = !record.created && prior.is_null() && is_unreadable(chain);
    let attribute = chain[chain.len() - 1];
    // `is_unread`: the `prior` secret is empty, a mask or a hash, which cannot be compared with `wanted`.
    let was_imported_as_mask =
        record.was_imported() && convergence::is_unread(attribute, prior, wanted);
    was_never_known || was_imported_as_mask
}

/// Whether the argument only says how to create the object, as `auto_init` does for a repository, so that a later
/// change means nothing. A secret does not count, since users expect a new one to take effect.
fn is_option_of_create(resource: &RestResource, chain: &[&Attribute]) -> bool {
    let declaration = resource.declaration;
    let mut query = declaration
        .binding
        .create
        .iter()
        .flat_map(|create| create.query);
    let is_sent_by_create = chain
        .iter()
        .any(|attribute| attribute.sent == Sent::OnCreate)
        || query.any(|(_, argument)| argument.source() == Some(chain[0].name))
        || follow_ups(resource, When::Create)
            .any(|follow_up| write::takes(declaration, follow_up, chain, Phase::Update));
    let has_secret = chain.iter().any(|attribute| may_be_secret(attribute))
        || chain[chain.len() - 1].kind.has(may_be_secret);
    is_sent_by_create && is_unreadable(chain) && !can_update(resource, chain) && !has_secret
}

/// Whether it is only a header or a cookie of the create, which describes that request and not the object.
pub(super) fn describes_create(resource: &RestResource, chain: &[&Attribute]) -> bool {
    let declaration = resource.declaration;
    let mut creates = declaration.binding.create.iter();
    chain[0].sent == Sent::Never
        && is_unreadable(chain)
        && !may_be_secret(chain[0])
        && !can_update(resource, chain)
        && creates.any(|create| write::is_parameter(declaration, create, chain))
}

/// Whether the API is meant to store the value from a create or an update.
pub(super) fn is_for_the_api(resource: &RestResource, chain: &[&Attribute]) -> bool {
    let declaration = resource.declaration;
    let binding = declaration.binding;
    let mut writes = binding
        .create
        .iter()
        .chain(follow_ups(resource, When::Create))
        .chain(follow_ups(resource, When::Update));
    // No request has it and no response returns it, so only hooks and expressions can use it.
    let is_only_for_hooks = chain.iter().any(|attribute| attribute.sent == Sent::Never)
        && is_unreadable(chain)
        && !writes.any(|operation| write::takes(declaration, operation, chain, Phase::Update));
    // As `force` in `DELETE /pets/1?force=true`.
    let is_for_read_or_delete = binding
        .read
        .iter()
        .chain(&binding.delete)
        .any(|operation| write::is_parameter(declaration, operation, chain));
    // `update::rename` checks a changed key, and the requests for `members` confirm their own results.
    !is_only_for_hooks
        && !is_for_read_or_delete
        && !wire::identity(declaration).contains(&address(chain).as_str())
        && !members::has_members(declaration, chain[0])
}
