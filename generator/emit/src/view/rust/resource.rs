//! Prints a `model::Resource` as Rust in `src/resources/`: its schema, and the `Binding` with its HTTP operations.

use super::attribute::AttributePrinter;
use super::backend::reference;
use super::calls::{self, binding::Unused, resource::Parts};
use super::expression::atom;
use super::hooks;
use super::layout::right_side;
use crate::model;
use crate::view::ResourceView;

pub fn resource(
    type_name: &str,
    module: &str,
    page: crate::view::PageView,
    (provider, unused): (&model::Provider, Unused<'_>),
    printer: &AttributePrinter,
) -> ResourceView {
    let resource = &provider.resources[type_name];
    let tree = printer.tree(
        "pub static ATTRIBUTES: &[Attribute] =",
        "",
        &resource.attributes,
    );
    let parts = Parts {
        attributes: atom("ATTRIBUTES"),
        binding: reference(atom("BINDING")),
        hooks: hooks::are_declared(resource).then(|| reference(atom("HOOKS"))),
        layout: resource.has_layout().then(|| reference(atom("LAYOUT"))),
    };
    ResourceView {
        module: module.to_owned(),
        type_name: type_name.to_owned(),
        declaration: right_side(
            "pub static RESOURCE: Resource =",
            &calls::resource::resource(type_name, resource, Some(provider), parts),
        ),
        attributes: tree.attributes,
        objects: tree.objects,
        binding: right_side(
            "static BINDING: Binding =",
            &calls::binding::binding(resource, unused),
        ),
        hooks: hooks::hooks(module, resource).into_iter().collect(),
        layouts: layout(type_name, module, resource).into_iter().collect(),
        page,
    }
}

/// The right side of a resource's `LAYOUT`, if it needs one.
fn layout(type_name: &str, module: &str, resource: &model::Resource) -> Option<String> {
    if !resource.has_layout() {
        return None;
    }
    let functions = |point: &str| {
        let addresses = resource.hooked_attributes(point).into_iter();
        addresses
            .map(|address| {
                let function = hooks::function_name(point, address);
                (
                    address.to_owned(),
                    atom(format!("crate::hooks::{module}::{function}")),
                )
            })
            .collect()
    };
    let layout = calls::resource::layout(
        type_name,
        resource,
        functions("validate"),
        functions("plan"),
    );
    Some(right_side("static LAYOUT: Layout =", &layout))
}
