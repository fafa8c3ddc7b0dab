//! Prints a `model::Ephemeral` as the Rust declaration in `src/ephemeral_resources/`.

use super::attribute::AttributePrinter;
use super::calls;
use super::expression::atom;
use super::layout::right_side;
use crate::model;
use crate::view::{EphemeralView, PageView};

pub fn ephemeral(
    type_name: &str,
    module: &str,
    page: PageView,
    one: &model::Ephemeral,
    printer: &AttributePrinter,
) -> EphemeralView {
    let left = "static ATTRIBUTES: &[Attribute] =";
    let tree = printer.tree(left, "", &one.attributes);
    EphemeralView {
        module: module.to_owned(),
        type_name: type_name.to_owned(),
        declaration: right_side(
            "pub static EPHEMERAL: Ephemeral =",
            &calls::stateless::ephemeral(type_name, one, atom("ATTRIBUTES")),
        ),
        attributes: tree.attributes,
        objects: tree.objects,
        page,
    }
}
