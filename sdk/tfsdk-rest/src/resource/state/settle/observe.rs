//! Compares the object that was read after a write with the plan. First it undoes what is no difference: a missing id, secrets
//! that reads omit, and the elements of others.
//!
//! ```text
//! plan: {name = "web", token = "s3", size = 2}    read: {"name": "web", "size": 1}    difference: size
//! ```

use super::refresh::next_refresh;
use super::{Observed, Written};
use crate::convergence::{Leniency, compare_read, compare_write, keep_secrets, removal};
use crate::resource::ownership::shared_collections;
use crate::resource::update::verify;
use crate::resource::{identity, members, read};
use crate::value::{fill, member};
use crate::wire;
use crate::wire::request::Content;
use tfsdk::{Diagnostics, Value};

/// Compares `stored`, the object on the server, with the plan. `written.known` is the state so far.
pub(super) fn observe(written: Written<'_>, mut stored: Value, leniency: Leniency) -> Observed {
    let resource = written.resource;
    let declaration = resource.declaration;
    let attributes = declaration.attributes;
    let Content {
        config,
        prior,
        plan,
        ..
    } = written.content;
    // The id stays as it is known. Without a read operation, `stored` is a write's response, and only a missing id is filled in.
    match declaration.binding.read {
        Some(_) => identity::keep_identity(declaration, &mut stored, written.known),
        None => fill(&mut stored, &wire::identity(declaration), written.known),
    }
    // A secret that the plan removes must not come back from an earlier state.
    for earlier in [written.known, prior] {
        let earlier = members::list::without_removed_members(declaration, plan, earlier);
        let earlier = removal::without_removed(attributes, &resource.memory(), plan, &earlier);
        keep_secrets(attributes, &earlier, &mut stored);
    }
    // With `prior`, an element that the plan removes and the server has kept is a difference, and not someone else's.
    shared_collections::remove_foreign(declaration, &[plan, prior], &mut stored);
    let values = [config, plan, prior, &stored];
    // How the server rewrites values is learned only from the attributes that the requests have sent.
    let carried = verify::carried_by(written);
    let compared = compare_write(attributes, &resource.memory(), values, &carried, leniency);
    Observed { stored, compared }
}

/// Like `observe`. If the server turns out to shuffle a list, the memory learns that, and a second comparison ignores its order.
pub(super) async fn observe_in_any_order(written: Written<'_>, stored: Value) -> Observed {
    let observed = observe(written, stored, Leniency::Usual);
    let is_shuffled =
        !observed.compared.differences.is_empty() && Box::pin(shuffles(written, &observed)).await;
    match is_shuffled {
        true => observe(written, observed.stored, Leniency::Usual),
        false => observed,
    }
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
    let search = read::finds_shuffled(
        resource,
        written.exchange,
        written.known,
        [prior, &refreshed, stored],
    );
    search.await
}

/// Compares again, accepting the *survivors*: unconfigured values that the write could not remove, and that the server may
/// have set itself. After an import, nothing tells who has set them. `strict` is the comparison without that leniency. An
/// attribute whose next refresh differs between the two has survivors, and gets one warning.
pub(super) fn accept_survivors(
    written: Written<'_>,
    strict: Observed,
    diagnostics: &mut Diagnostics,
) -> Observed {
    let resource = written.resource;
    let lenient = observe(written, strict.stored.clone(), Leniency::Survivors);
    let origin = match resource.memory().is_imported() {
        true => "from before the import",
        false => "from an earlier write or an import",
    };
    let declaration = resource.declaration;
    let strict_state = next_refresh(declaration, written.content.plan, &strict);
    let lenient_state = next_refresh(declaration, written.content.plan, &lenient);
    for attribute in declaration.attributes {
        let name = attribute.name;
        let has_survivors = member(&strict_state, name) != member(&lenient_state, name);
        // A value that is stored in a similar spelling has its own warning, or the mapping accepts it (`equal: similar`).
        let has_become_similar = lenient
            .compared
            .similar
            .iter()
            .any(|similar| similar.is_in(name) && !strict.compared.similar.contains(similar));
        if !has_survivors || attribute.may_be_similar() || has_become_similar {
            continue;
        }
        diagnostics.warning(
            "The API keeps values that are not configured",
            format!(
                "`{}` has values {origin} that the API does not remove. The \
                 provider now treats them as set by the server, and plans do not show them. \
                 No action is needed.",
                attribute.name
            ),
        );
    }
    lenient
}
