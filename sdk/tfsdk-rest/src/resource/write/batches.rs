//! Splits an update into several requests, if the document limits the properties of its body (`maxProperties`).
//!
//! ```text
//! maxProperties: 1, and the plan changes `name` and `size`
//! PATCH /pets/rex  {"size": 2}
//! PATCH /pets/rex  {"name": "max"}    a new key comes last, since the path has the old one
//! ```

use super::Write;
use crate::declaration::{Attribute, Body};
use crate::wire;
use crate::wire::request::{Phase, carries, kind};
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::id;

/// The changes that are still to be sent: `now` in the next request, and `later` in those after it. Both lists are
/// empty if no limit applies.
#[derive(Default)]
pub(super) struct Batch {
    pub now: Vec<&'static Attribute>,
    pub later: Vec<&'static Attribute>,
}

/// The batch of the next request, after earlier ones have `sent` some changes.
pub(super) fn next(write: Write<'_>, sent: &[&Attribute]) -> Batch {
    let update = write.operation;
    let Some(limit) = write.resource.declaration.binding.max_properties else {
        return Batch::default();
    };
    // The limit is that of the main update, and only a body of changed values can be split.
    if kind(update) != Body::Changed || !write.is_main() {
        return Batch::default();
    }
    // The attributes under `always` are in every request, so they belong to no batch.
    let mut changes = Vec::from_iter(write.decision.changes().filter(|attribute| {
        carries(update, attribute, Phase::Update)
            && !update.always.contains(&attribute.name)
            && sent.iter().all(|earlier| earlier.name != attribute.name)
    }));
    // `false` sorts first. So the variants of a `oneOf` come first, and keys last, since a new key changes the path of
    // later requests. An attribute that is named like a key, such as `name`, comes just before the keys.
    let identity = wire::identity(write.resource.declaration);
    changes.order_by_key(|attribute| {
        let is_key = identity.contains(&attribute.name);
        let is_variant = attribute.is_form();
        (!is_variant, is_key, id::is_name(attribute.name))
    });
    // One variant replaces another in a single request, even above the limit.
    let variant_count = changes
        .iter()
        .take_while(|attribute| attribute.is_form())
        .count();
    let free_properties = limit.saturating_sub(update.always.len());
    let size = free_properties.max(variant_count).max(1);
    let later = changes.split_off(size.min(changes.len()));
    Batch {
        now: changes,
        later,
    }
}
