//! Prints a `model::DataSource` as the Rust declaration in `src/data_sources/`.

use super::attribute::AttributePrinter;
use super::backend::reference;
use super::calls;
use super::expression::{atom, slice};
use super::layout::right_side;
use crate::model;
use crate::view::DataSourceView;

/// `owner` is the module of the resource with the same attributes, and `hooked` that of the resource whose hooks apply.
pub fn data_source(
    type_name: &str,
    module: &str,
    page: crate::view::PageView,
    data_source: &model::DataSource,
    owner: Option<&str>,
    hooked: Option<&str>,
    printer: &AttributePrinter,
) -> DataSourceView {
    let arguments = (!data_source.arguments.is_empty()).then(|| {
        printer.tree(
            "static ARGUMENTS: &[Attribute] =",
            "arguments.",
            &data_source.arguments,
        )
    });
    let mut objects = Vec::new();
    let (attributes_path, attributes) = match owner {
        Some(module) => (
            format!("crate::resources::{module}::ATTRIBUTES"),
            Vec::new(),
        ),
        None => {
            let tree = printer.tree(
                "static ATTRIBUTES: &[Attribute] =",
                "",
                &data_source.attributes,
            );
            objects = tree.objects;
            ("ATTRIBUTES".to_owned(), vec![tree.attributes])
        }
    };
    let arguments_path = if arguments.is_some() {
        atom("ARGUMENTS")
    } else {
        slice(Vec::new())
    };
    let arguments = arguments.map(|arguments| {
        objects.extend(arguments.objects);
        arguments.attributes
    });
    let hooks = hooked.map(|module| reference(atom(format!("crate::resources::{module}::HOOKS"))));
    DataSourceView {
        module: module.to_owned(),
        type_name: type_name.to_owned(),
        declaration: right_side(
            "pub static DATA_SOURCE: DataSource =",
            &calls::stateless::data_source(
                type_name,
                data_source,
                atom(attributes_path),
                arguments_path,
                hooks,
            ),
        ),
        arguments: arguments.into_iter().collect(),
        attributes,
        objects,
        page,
    }
}
