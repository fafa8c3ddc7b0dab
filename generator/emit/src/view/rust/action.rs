//! Prints a `model::Action` as the Rust declaration in `src/actions/`.

use super::attribute::{AttributePrinter, described, texts};
use super::expression::{Expression, atom, call, slice, string};
use super::layout::right_side;
use super::{operation, waiting};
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
            &declaration(type_name, action, given),
        ),
        arguments,
        objects,
        page,
    }
}

fn declaration(type_name: &str, action: &model::Action, arguments: Expression) -> Expression {
    let called = operation::operation(&action.call);
    let mut chain = call("Action::new", [string(type_name), arguments, called]);
    chain = operation::with_path_parameters(chain, std::iter::once(&action.call));
    chain = super::path_parameter::with_provider_defaults(
        chain,
        &action.arguments.declared_defaults(&action.from_provider),
    );
    if !action.waits.is_empty() {
        let waits = action.waits.iter().map(waiting::wait).collect();
        chain = chain.method("waits", [slice(waits)]);
    }
    chain = super::behaviour::with_polls(chain, &action.polls);
    chain = super::behaviour::with_expressions(chain, &action.expressions());
    if let Some(limit) = action.limit {
        chain = chain.method("limit", [waiting::digits(limit)]);
    }
    if !action.tells.is_empty() {
        chain = chain.method("tells", [texts(&action.tells)]);
    }
    described(chain, &action.deprecated, &action.description)
}
