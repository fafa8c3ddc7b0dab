//! Prints a `model::Resource` as Rust in `src/resources/`: its schema, and the `Binding` with its HTTP operations.

use super::attribute::{AttributePrinter, described, texts};
use super::expression::{Expression, atom, call, reference, slice, string, tuple, with_list};
use super::layout::right_side;
use super::{behaviour, hooks, operation, path_parameter, waiting};
use crate::model;
use crate::view::ResourceView;

pub fn resource(
    type_name: &str,
    module: &str,
    page: crate::view::PageView,
    (provider, unused): (&model::Provider, behaviour::Unused<'_>),
    printer: &AttributePrinter,
) -> ResourceView {
    let resource = &provider.resources[type_name];
    let tree = printer.tree(
        "pub static ATTRIBUTES: &[Attribute] =",
        "",
        &resource.attributes,
    );
    ResourceView {
        module: module.to_owned(),
        type_name: type_name.to_owned(),
        declaration: right_side(
            "pub static RESOURCE: Resource =",
            &declaration(type_name, resource, provider),
        ),
        attributes: tree.attributes,
        objects: tree.objects,
        binding: right_side(
            "static BINDING: Binding =",
            &behaviour::binding(binding(resource), resource, unused),
        ),
        hooks: hooks::hooks(module, resource).into_iter().collect(),
        layouts: Vec::from_iter(super::blocks::layout(type_name, module, resource)),
        page,
    }
}

fn declaration(
    type_name: &str,
    resource: &model::Resource,
    provider: &model::Provider,
) -> Expression {
    let mut chain = call(
        "Resource::new",
        [
            string(type_name),
            atom("ATTRIBUTES"),
            reference(atom("BINDING")),
        ],
    );
    if resource.schema_version != 0 {
        chain = chain.method(
            "schema_version",
            [atom(resource.schema_version.to_string())],
        );
    }
    chain = super::state::history(chain, resource);
    if hooks::are_declared(resource) {
        chain = chain.method("hooks", [reference(atom("HOOKS"))]);
    }
    if resource.has_layout() {
        chain = chain.method("layout", [reference(atom("LAYOUT"))]);
    }
    let defaulted = provider.extensions.defaulted(type_name).map(string);
    chain = with_list(chain, "default_values", defaulted.collect());
    if let Some(own) = provider.own_safeguards(type_name) {
        chain = chain.method("safeguards", [super::settings::safeguards(&own)]);
    }
    if let Some(cascades) = provider.cascades(type_name) {
        chain = super::destroy::with_cascades(chain, cascades);
    }
    described(chain, &resource.deprecated, &resource.description)
}

fn binding(resource: &model::Resource) -> Expression {
    let resource = &resource.with_distinct_parameters();
    let operations = &resource.operations;
    let roles = [
        ("create", Some(&operations.create)),
        ("read", operations.read.as_ref()),
        ("update", operations.update.as_ref()),
        ("delete", operations.delete.as_ref()),
        ("list", operations.list.as_ref()),
    ];
    let mut chain = call("Binding::new", []);
    for (role, operation) in roles {
        if let Some(operation) = operation {
            chain = chain.method(role, [operation::operation(operation)]);
        }
    }
    chain = operation::with_path_parameters(
        chain,
        roles
            .into_iter()
            .filter_map(|(_, operation)| operation)
            .chain(operations.then.iter().map(|then| &then.call))
            .chain(&resource.find),
    );
    chain = path_parameter::with_provider_defaults(
        chain,
        &resource
            .attributes
            .declared_defaults(&resource.from_provider),
    );
    let further = resource
        .operations
        .then
        .iter()
        .map(behaviour::further_request);
    chain = with_list(chain, "then", further.collect());
    if let Some(key) = resource.key() {
        chain = chain.method("key", [string(key)]);
    }
    chain = super::state::imports(chain, resource);
    if !resource.owns_listed.is_empty() {
        chain = chain.method("owns_listed", [texts(&resource.owns_listed)]);
    }
    let changes = resource.attributes.replacing_changes();
    if !changes.is_empty() {
        let changes = changes
            .iter()
            .map(|(name, own)| tuple([string(name), change(own)]));
        chain = chain.method("replaced_when", [slice(changes.collect())]);
    }
    let outputs = resource.attributes.dependent_outputs().into_iter();
    let outputs =
        outputs.map(|(address, output)| tuple([string(&address), texts(&output.changes_with)]));
    chain = with_list(chain, "changes_with", outputs.collect());
    if !resource.versions.is_empty() {
        let versions = resource.versions.iter();
        let versions = versions.map(|(secret, version)| tuple([string(secret), string(version)]));
        chain = chain.method("versions", [slice(versions.collect())]);
    }
    if !resource.twins.is_empty() {
        chain = chain.method("twins", [texts(&resource.twins)]);
    }
    if !resource.constraints.is_empty() {
        let all = resource.constraints.iter().map(constraint);
        chain = chain.method("constraints", [slice(all.collect())]);
    }
    chain = super::destroy::binding(with_existing_objects(chain, resource), resource);
    waiting::with_waiting(chain, &resource.waiting)
}

fn constraint(own: &model::Constraint) -> Expression {
    let mut chain = call("constraint", [string(&own.jq), string(&own.message)]);
    for (method, address) in [("of", &own.of), ("at", &own.at)] {
        if !address.is_empty() {
            chain = chain.method(method, [string(address)]);
        }
    }
    chain
}

fn change(change: &model::Change) -> Expression {
    match change {
        model::Change::Between { from, to } => call("Change::Between", [texts(from), texts(to)]),
        plain => atom(format!("Change::{plain:?}")),
    }
}

/// Appends how existing objects are found and treated.
fn with_existing_objects(mut chain: Expression, resource: &model::Resource) -> Expression {
    if let Some(find) = &resource.find {
        chain = chain.method("find", [reference(operation::operation(find))]);
    }
    if let Some(element) = &resource.element {
        let mut own = call("element", [string(&element.at)]);
        if !element.parent.is_empty() {
            own = own.method("parent", [string(&element.parent)]);
        }
        if !element.moved.is_empty() {
            let pair = |pointers: &[String; 2]| {
                slice(pointers.iter().map(|pointer| string(pointer)).collect())
            };
            own = own.method("moved", [slice(element.moved.iter().map(pair).collect())]);
        }
        chain = chain.method("element", [reference(own)]);
    }
    match resource.on_conflict {
        model::OnConflict::AsAnswered => chain,
        model::OnConflict::Adopt => chain.method("on_conflict", [atom("OnConflict::Adopt")]),
        model::OnConflict::Error => chain.method("on_conflict", [atom("OnConflict::Refuse")]),
    }
}
