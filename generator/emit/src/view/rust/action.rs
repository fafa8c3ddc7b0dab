//! Prints a `model::Action` as the Rust declaration in `src/actions/`.

use super::attribute::AttributePrinter;
use super::calls;
use super::expression::{atom, slice};
use super::layout::right_side;
use crate::model;
use crate::view::{ActionView, PageView};

pub fn action(
    type_name: &str,
    module: &str,
    page: PageView,
    action: &model::Action,
    printer: &AttributePrinter,
) -> ActionView {
    let left = "static ARGUMENTS: &[Attribute] =";
    let tree = (!action.arguments.is_empty()).then(|| printer.tree(left, "", &action.arguments));
    let (arguments, objects) = match tree {
        Some(tree) => (vec![tree.attributes], tree.objects),
        None => Default::default(),
    };
    let given = match arguments.is_empty() {
        true => slice(Vec::new()),
        false => atom("ARGUMENTS"),
    };
    ActionView {
        module: module.to_owned(),
        type_name: type_name.to_owned(),
        declaration: right_side(
            "pub static ACTION: Action =",
            &calls::stateless::action(type_name, action, given),
        ),
        arguments,
        objects,
        page,
    }
}
