//! Prints a `model::Ephemeral` as the Rust declaration in `src/ephemeral_resources/`.

use super::attribute::{AttributePrinter, described};
use super::expression::{Expression, atom, call, string};
use super::layout::right_side;
use super::operation;
use crate::model::{self, Expires};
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
            &declaration(type_name, one),
        ),
        attributes: tree.attributes,
        objects: tree.objects,
        page,
    }
}

fn declaration(type_name: &str, one: &model::Ephemeral) -> Expression {
    let one = &one.with_distinct_parameters();
    let open = operation::operation(&one.open);
    let mut chain = call(
        "Ephemeral::new",
        [string(type_name), atom("ATTRIBUTES"), open],
    );
    for (method, operation) in [("renew", &one.renew), ("close", &one.close)] {
        if let Some(operation) = operation {
            chain = chain.method(method, [operation::operation(operation)]);
        }
    }
    let calls = [Some(&one.open), one.renew.as_ref(), one.close.as_ref()];
    chain = operation::with_path_parameters(chain, calls.into_iter().flatten());
    chain = super::path_parameter::with_provider_defaults(
        chain,
        &one.attributes.declared_defaults(&one.from_provider),
    );
    if let Some(expires) = &one.expires {
        let expires = match expires {
            Expires::At(name) => call("expires_at", [string(name)]),
            Expires::In(name) => call("expires_in", [string(name)]),
        };
        chain = chain.method("expires", [expires]);
    }
    chain = super::behaviour::with_expressions(chain, &one.expressions());
    described(chain, &one.deprecated, &one.description)
}
