//! The layout of a resource, and the provider's `EXTENSIONS`.

use super::expression::{Expression, atom, call, reference, slice, string, tuple};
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
    layout = listing(layout, "blocks", blocks.collect());
    layout = listing(layout, "derived", derived.collect());
    layout = listing(layout, "validators", hooks("validate"));
    layout = listing(layout, "plan_modifiers", hooks("plan"));
    if let Some(predecessor) = state.takes_over {
        layout = layout.method(
            "takes_over",
            [atom(format!("Predecessor::{predecessor:?}"))],
        );
    }
    Some(right_side("pub static LAYOUT: Layout =", &layout))
}

/// The right side of `EXTENSIONS`, if there are any. `laid_out` are the modules of the resources with a layout.
pub fn extensions<'a>(laid_out: impl Iterator<Item = &'a String>) -> Option<String> {
    let layouts =
        laid_out.map(|module| reference(atom(format!("crate::resources::{module}::LAYOUT"))));
    let layouts = Vec::from_iter(layouts);
    (!layouts.is_empty()).then(|| {
        let extensions = listing(call("Extensions::new", []), "layouts", layouts);
        right_side("pub static EXTENSIONS: Extensions =", &extensions)
    })
}

fn listing(receiver: Expression, method: &'static str, elements: Vec<Expression>) -> Expression {
    match elements.is_empty() {
        true => receiver,
        false => receiver.method(method, [slice(elements)]),
    }
}
