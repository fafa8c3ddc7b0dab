//! Prints a `model::DataSource` as the Rust declaration in `src/data_sources/`.

use super::attribute::AttributePrinter;
use super::expression::{Expression, atom, call, reference, slice, string};
use super::layout::right_side;
use super::{operation, path_parameter};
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
    DataSourceView {
        module: module.to_owned(),
        type_name: type_name.to_owned(),
        declaration: right_side(
            "pub static DATA_SOURCE: DataSource =",
            &declaration(
                type_name,
                data_source,
                atom(attributes_path),
                arguments_path,
                hooked,
            ),
        ),
        arguments: arguments.into_iter().collect(),
        attributes,
        objects,
        page,
    }
}

fn declaration(
    type_name: &str,
    data_source: &model::DataSource,
    attributes: Expression,
    arguments: Expression,
    hooked: Option<&str>,
) -> Expression {
    let data_source = &data_source.with_distinct_parameters();
    let read = operation::operation(&data_source.read);
    let type_name = string(type_name);
    let chain = match &data_source.lookup {
        model::Lookup::One => call("DataSource::one", [type_name, attributes, arguments, read]),
        model::Lookup::Many(name) => call(
            "DataSource::many",
            [type_name, string(name), attributes, arguments, read],
        ),
    };
    let search = data_source.search.as_ref();
    let calls = std::iter::once(&data_source.read).chain(search.map(|search| &search.list));
    let mut chain = operation::with_path_parameters(chain, calls);
    chain = path_parameter::with_provider_defaults(
        chain,
        &data_source
            .arguments
            .declared_defaults(&data_source.from_provider),
    );
    if let Some(search) = search {
        let by = search.by.iter().map(|name| string(name)).collect();
        let found = call("search", [operation::operation(&search.list), slice(by)]);
        chain = chain.method("found_by", [reference(found)]);
    }
    if let Some(sign) = &data_source.soft_delete {
        chain = chain.method("soft_delete", [super::destroy::soft_delete(sign)]);
    }
    chain = super::behaviour::with_expressions(chain, &data_source.expressions());
    if let Some(module) = hooked {
        let hooks = atom(format!("crate::resources::{module}::HOOKS"));
        chain = chain.method("hooks", [reference(hooks)]);
    }
    if data_source.description.is_empty() {
        return chain;
    }
    chain.method("doc", [string(&data_source.description)])
}
