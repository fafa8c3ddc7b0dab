//! Applies the mapping keys that let a resource replace one of another provider: block syntax (`rule { .. }` instead of
//! `rule = { .. }`), attributes derived from others, and `takes_over`. The `check` module reports keys that do not fit.

use super::renaming::followed;
use crate::mapping::{AttributeMapping, LayoutMapping, ResourceMapping};
use crate::model::{Attribute, Equality, Kind, Nesting, PlanRule, Presence, Resource};

/// Records those keys in `resource.state`, and converts the attributes that become blocks. The resource's entry wins
/// over the provider's `defaults`. Must run after renames and timeouts are decided.
pub fn decide(
    mapping: Option<&ResourceMapping>,
    defaults: &LayoutMapping,
    resource: &mut Resource,
) {
    let layout = mapping.map(|mapping| &mapping.layout);
    let state = &mut resource.state;
    state.takes_over = layout
        .and_then(|layout| layout.takes_over)
        .or(defaults.takes_over);
    let by_default = defaults.timeouts_block == Some(true) && !resource.waiting.timeouts.is_empty();
    let timeouts_block = layout.and_then(|layout| layout.timeouts_block);
    if timeouts_block.unwrap_or(by_default) {
        state.blocks.insert("timeouts".to_owned(), Nesting::Single);
    }
    let Some(mapping) = mapping else {
        return;
    };
    state.derived.clone_from(&mapping.layout.derived);
    for (address, entry) in &mapping.attributes {
        let Some(nesting) = entry.block else {
            continue;
        };
        let address = followed(address, mapping);
        // An ignored attribute has no block, and an unknown one has been reported.
        if let Some(attribute) = resource.attributes.find_mut(&address) {
            make_block(attribute, nesting, entry);
            state.blocks.insert(address, nesting);
        }
    }
}

/// Adapts an attribute to block syntax: it loses its default, and becomes the list or set that `nesting` names.
fn make_block(attribute: &mut Attribute, nesting: Nesting, entry: &AttributeMapping) {
    // Terraform plans exactly the configured blocks, so a block is computed only if the mapping asks for it.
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
