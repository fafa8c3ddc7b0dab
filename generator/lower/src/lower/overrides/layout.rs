//! Applies the mapping keys that match another provider's schema: nested blocks, derived attributes and `takes_over`.
//! `check` reports those that do not fit.

use super::renaming::followed;
use crate::mapping::{AttributeMapping, LayoutMapping, ResourceMapping};
use crate::model::{Attribute, Equality, Kind, Nesting, PlanRule, Presence, Resource};

/// Must run after renames and timeouts are decided.
pub fn decide(own: Option<&ResourceMapping>, defaults: &LayoutMapping, resource: &mut Resource) {
    let layout = own.map(|own| &own.layout);
    let state = &mut resource.state;
    state.takes_over = layout
        .and_then(|own| own.takes_over)
        .or(defaults.takes_over);
    let is_block = match layout.and_then(|own| own.timeouts_block) {
        Some(stated) => stated,
        None => defaults.timeouts_block == Some(true) && !resource.waiting.timeouts.is_empty(),
    };
    if is_block {
        state.blocks.insert("timeouts".to_owned(), Nesting::Single);
    }
    let Some(own) = own else {
        return;
    };
    state.derived.clone_from(&own.layout.derived);
    for (address, entry) in &own.attributes {
        let Some(nesting) = entry.block else {
            continue;
        };
        let address = followed(address, own);
        // An ignored attribute has no block, and an unknown one has been reported.
        if let Some(attribute) = resource.attributes.find_mut(&address) {
            make_block(attribute, nesting, entry);
            state.blocks.insert(address, nesting);
        }
    }
}

fn make_block(attribute: &mut Attribute, nesting: Nesting, entry: &AttributeMapping) {
    // Terraform plans exactly the blocks that are configured.
    let stays_computed = entry.server_default || entry.presence == Some(Presence::OptionalComputed);
    if attribute.presence == Presence::OptionalComputed && !stays_computed {
        attribute.presence = Presence::Optional;
        attribute.plan = PlanRule::AsConfigured;
        attribute.reset = None;
    }
    (attribute.default, attribute.example) = (None, None);
    match (&attribute.kind, nesting) {
        (Kind::List(element), Nesting::Set) => {
            attribute.kind = Kind::Set(element.clone());
            attribute.equality = Equality::Exact;
        }
        (Kind::Set(element), Nesting::List) => {
            attribute.kind = Kind::List(element.clone());
            if attribute.equality == Equality::Exact {
                attribute.equality = Equality::Unordered;
            }
        }
        _ => {}
    }
}
