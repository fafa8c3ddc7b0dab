//! Compares the object that was read after a write with the plan. First it undoes what is no difference: a missing id, secrets
//! that reads omit, and the elements of others.
//!
//! ```text
//! plan: {name = "web", token = "s3", size = 2}    read: {"name": "web", "size": 1}    difference: size
//! ```

use super::{Observed, Written};
use crate::convergence::findings::Significance;
use crate::convergence::{
    Difference, WriteValues, compare_read, compare_write, keep_secrets, removal,
};
use crate::resource::ownership::shared_collections;
use crate::resource::preserve::before;
use crate::resource::update::verify;
use crate::resource::{identity, members, read};
use crate::value::fill;
use crate::wire;
use crate::wire::request::Content;
use tfsdk::Value;

/// Compares `stored`, the object on the server, with the plan. `written.known` is the state so far.
pub(super) fn observe(written: Written<'_>, mut stored: Value) -> Observed {
    let resource = written.resource;
    let declaration = resource.declaration;
    let attributes = declaration.attributes;
    let Content {
        config,
        prior,
        plan,
        ..
    } = written.content;
    // A read cannot change the known id. Without a read operation, `stored` is the response to the write, and only a
    // missing id is filled in.
    match declaration.binding.read {
        Some(_) => identity::keep_identity(declaration, &mut stored, written.known),
        None => fill(&mut stored, &wire::identity(declaration), written.known),
    }
    let before = before::merged_reads(declaration, written.exchange, prior).object;
    shared_collections::remove_cleared(declaration, [plan, &before], &mut stored);
    // A generated secret that the read omits comes from this RPC's responses, or else from the prior state. One inside
    // a list element or an object that the plan removes must not come back.
    for earlier in [written.known, prior] {
        let earlier = members::list::without_removed_members(declaration, plan, earlier);
        keep_unremoved_secrets(written, &earlier, &mut stored);
    }
    // In a collection that is shared with others, only the planned and the prior elements are Terraform's. A prior one
    // that the server has kept is a failed removal.
    let added = shared_collections::added_as_stored(declaration, [plan, prior], &stored);
    shared_collections::remove_foreign(resource, &[plan, prior, &added], &mut stored);
    let values = WriteValues {
        config,
        plan,
        prior,
        stored: &stored,
    };
    // How the server rewrites values is learned only from the attributes that the requests have sent.
    let carried = verify::carried_by(written);
    let compared = compare_write(attributes, &resource.memory(), values, &carried);
    Observed { stored, compared }
}

/// Like `observe`. If the server turns out to shuffle a list, the memory learns that, and a second comparison ignores its order.
pub(super) async fn observe_in_any_order(written: Written<'_>, stored: Value) -> Observed {
    let observed = observe(written, stored);
    // The search takes many reads, so it is only for a difference that would be reported.
    let is_reported = |difference: &Difference| {
        difference.significance != Significance::Harmless || written.exchange.client.is_inspected()
    };
    if observed.compared.differences.iter().any(is_reported)
        && Box::pin(shuffles(written, &observed)).await
    {
        return observe(written, observed.stored);
    }
    observed
}

/// Whether a list differs from the plan because the server shuffles it. That takes further reads, and a prior state to
/// compare their order with.
async fn shuffles(written: Written<'_>, observed: &Observed) -> bool {
    let resource = written.resource;
    let (prior, stored) = (written.content.prior, &observed.stored);
    if prior.is_null() {
        return false;
    }
    let refreshed = compare_read(
        resource.declaration.attributes,
        &resource.memory(),
        prior,
        stored,
    );
    // This reads the object again if it differs from the prior state by an order, and updates the memory.
    let search = read::finds_shuffled(
        resource,
        written.exchange,
        written.known,
        prior,
        &refreshed,
        stored,
    );
    search.await
}

/// Gives `stored` the generated secrets that only an `earlier` state or response has, unless the plan removes them.
pub(super) fn keep_unremoved_secrets(written: Written<'_>, earlier: &Value, stored: &mut Value) {
    let (attributes, memory) = (
        written.resource.declaration.attributes,
        written.resource.memory(),
    );
    let sides = [written.content.prior, written.content.plan];
    keep_secrets(
        attributes,
        &removal::without_removed(attributes, &memory, sides, earlier),
        stored,
    );
}
