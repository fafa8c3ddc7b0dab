//! Converts the blocks, derived attributes and predecessor of a resource to the runtime's `Layout`.

use super::{pairs, slice, text};
use gen_model::model::{Nesting, Predecessor, Resource};
use tfsdk_rest::declaration as declared;

pub(crate) fn layout(type_name: &str, resource: &Resource) -> declared::Layout {
    let state = &resource.state;
    let blocks = state.blocks.iter().map(|(address, nesting)| {
        let nesting = match nesting {
            Nesting::List => declared::Nesting::List,
            Nesting::Set => declared::Nesting::Set,
            _ => declared::Nesting::Single,
        };
        (text(address), nesting)
    });
    let layout = declared::Layout::of(text(type_name))
        .blocks(slice(blocks))
        .derived(pairs(&state.derived));
    let layout = super::hooks::add_to_layout(layout, resource);
    match state.takes_over {
        Some(Predecessor::SdkV2) => layout.takes_over(declared::Predecessor::SdkV2),
        Some(_) => layout.takes_over(declared::Predecessor::Framework),
        None => layout,
    }
}
