//! Prints a resource's `LAYOUT`: its blocks, derived attributes and attribute hooks.

use super::expression::{atom, call, string, tuple, with_list};
use super::layout::right_side;
use crate::model::Resource;

/// The right side of a resource's `LAYOUT`, if it needs one.
pub fn layout(type_name: &str, module: &str, resource: &Resource) -> Option<String> {
    if !resource.has_layout() {
        return None;
    }
    let state = &resource.state;
    let blocks = state.blocks.iter();
    let blocks = blocks
        .map(|(address, nesting)| tuple([string(address), atom(format!("Nesting::{nesting:?}"))]));
    let derived = state.derived.iter();
    let derived = derived.map(|(name, template)| tuple([string(name), string(template)]));
    let hooks = |point: &str| {
        let addresses = resource.hooked_attributes(point).into_iter();
        Vec::from_iter(addresses.map(|address| {
            let function = super::hooks::function_name(point, address);
            tuple([
                string(address),
                atom(format!("crate::hooks::{module}::{function}")),
            ])
        }))
    };
    let mut layout = call("Layout::of", [string(type_name)]);
    layout = with_list(layout, "blocks", blocks.collect());
    layout = with_list(layout, "derived", derived.collect());
    layout = with_list(layout, "validators", hooks("validate"));
    layout = with_list(layout, "plan_modifiers", hooks("plan"));
    if let Some(predecessor) = state.takes_over {
        layout = layout.method(
            "takes_over",
            [atom(format!("Predecessor::{predecessor:?}"))],
        );
    }
    Some(right_side("static LAYOUT: Layout =", &layout))
}
