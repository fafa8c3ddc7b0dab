//! Validates a finished model before any code is generated. A violation would otherwise fail later, in Rust or in
//! Terraform, with a message that cannot point at the document or the mapping.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Do the settings of each attribute agree? | `attribute`, `change`, `dependent_outputs`, `layout` |
//! | Can each request be built from the attributes? | `operation`, `placeholder_path`, `overlap` |
//! | Could a request damage existing objects? | `harm`, `origin` |
//! | Are imports, identities and state upgrades valid? | `state` |
//! | Are actions and ephemeral resources valid? | `action` |
//! | How is a violation reported, and where? | `findings`, `located` |
//!
//! It cannot see the document. So lowering asks `fit/paths.rs`, and drafts no resource with a property path that the
//! document lacks.

mod action;
mod attribute;
mod change;
mod dependent_outputs;
mod findings;
pub(crate) mod harm;
mod layout;
mod located;
mod operation;
mod origin;
mod overlap;
pub(crate) mod placeholder_path;
mod state;

/// Exempts an attribute that an update sends, and the objects around it, from forcing replacement.
fn excuse_replacement(resource: &str, address: &str, findings: &mut Findings) {
    let outer = address.match_indices('.').map(|(at, _)| &address[..at]);
    for address in outer.chain([address]) {
        findings.excuse(&format!("{resource}.{address}"), "replace");
    }
}

/// The same for the members of the list at `place`: a change of one replaces at most its element.
fn excuse_members(place: &str, kind: &Kind, findings: &mut Findings) {
    for (name, member) in kind.object().into_iter().flatten() {
        let place = format!("{place}.{name}");
        findings.excuse(&place, "replace");
        excuse_members(&place, &member.kind, findings);
    }
}

#[cfg(test)]
mod tests;

pub use findings::Origins;

use crate::diagnostic::Sink;
use crate::model::{Argument, Fact, Operation};
use crate::model::{AttributeMap, DataSource, Kind, Lookup, Provider, Resource, Sent};
use crate::naming;
use crate::source::Tree;
use findings::Findings;
use tfsdk_conventions::placeholder::Side;

/// Checks the whole model.
pub fn check(provider: &Provider, origins: Origins, sink: &mut Sink) {
    check_all(provider, Findings::new(provider, origins, sink));
}

/// Checks a model that was read from the file `number`. Messages point into its `tree`.
pub fn check_file(provider: &Provider, number: usize, tree: &Tree, sink: &mut Sink) {
    let origins = Origins {
        mapping: &Default::default(),
        document: number,
    };
    let mut findings = Findings::new(provider, origins, sink);
    findings.file = Some(tree);
    check_all(provider, findings);
}

/// Whether a tentatively lowered resource passes the checks. Nothing is reported.
pub(crate) fn is_sound(resource: &Resource) -> bool {
    passes(|findings| check_resource("trial", resource, findings))
}

pub(crate) fn is_sound_data_source(source: &DataSource) -> bool {
    passes(|findings| check_data_source("trial", source, findings))
}

fn passes(check: impl FnOnce(&mut Findings)) -> bool {
    let (mapping, mut sink) = (Default::default(), Sink::default());
    let origins = Origins {
        mapping: &mapping,
        document: 0,
    };
    check(&mut Findings::named("", origins, &mut sink));
    !sink.has_errors()
}

fn check_all(provider: &Provider, mut findings: Findings) {
    if !naming::is_type_name(&provider.name) {
        findings.add(
            &provider.name,
            "name",
            "the provider's name is not a valid Terraform name",
        );
    }
    for (name, resource) in &provider.resources {
        findings.about("resources", &resource.operations.create);
        check_type_name(provider, name, &mut findings);
        check_resource(name, resource, &mut findings);
        dependent_outputs::check(name, resource, &mut findings);
        harm::check(name, resource, &mut findings);
        origin::check(name, resource, &mut findings);
        state::check(name, resource, &mut findings);
    }
    for (name, data_source) in &provider.data_sources {
        findings.about("data_sources", &data_source.read);
        check_type_name(provider, name, &mut findings);
        check_data_source(name, data_source, &mut findings);
    }
    action::check(provider, &mut findings);
}

fn check_type_name(provider: &Provider, name: &str, findings: &mut Findings) {
    if !naming::is_type_name(name) {
        findings.add(name, "at", "this is not a valid Terraform name");
    }
    let has_prefix = name
        .strip_prefix(provider.name.as_str())
        .and_then(|rest| rest.strip_prefix('_'))
        .is_some_and(|rest| !rest.is_empty());
    if !has_prefix {
        findings.add(name, "at", "it does not start with the provider's name");
    }
}

fn check_resource(name: &str, resource: &Resource, findings: &mut Findings) {
    if resource.attributes.is_empty() {
        findings.add(name, "attributes", "a resource needs attributes");
    }
    for then in &resource.operations.then {
        operation::check(name, "then", &then.call, &resource.attributes, findings);
        for supplied in then.supplied() {
            operation::require_attribute(
                (name, "then"),
                &then.call.call(),
                supplied,
                &resource.attributes,
                findings,
            );
        }
        if let Some((list, _)) = then.edited_object()
            && let Some(attribute) = resource.attributes.get(list)
        {
            excuse_members(&format!("{name}.{list}"), &attribute.kind, findings);
        }
        // These attributes are updated by a further request, not by the update.
        if then.when.is_after_update() {
            for carried in then
                .carried()
                .into_iter()
                .chain(then.edited())
                .chain(set_by_parameters(resource, &then.call))
            {
                excuse_replacement(name, carried, findings);
            }
        }
    }
    check_switches(name, resource, findings);
    let updated = resource
        .operations
        .update
        .iter()
        .flat_map(Operation::arguments);
    for carried in updated.filter_map(Argument::attribute) {
        excuse_replacement(name, Side::strip(carried), findings);
    }
    check_reserved_names(name, &resource.attributes, findings);
    attribute::check(
        name,
        &resource.attributes,
        attribute::Owner::Resource,
        findings,
    );
    let operations = &resource.operations;
    let all = [
        ("create", Some(&operations.create)),
        ("read", operations.read.as_ref()),
        ("find", resource.find.as_ref()),
        ("update", operations.update.as_ref()),
        ("delete", operations.delete.as_ref()),
    ];
    for (key, operation) in all {
        if let Some(operation) = operation {
            operation::check(name, key, operation, &resource.attributes, findings);
        }
    }
    for key in &resource.import {
        let what = match resource.attributes.find_single(key) {
            None => "import needs this attribute, but it does not exist",
            Some(attribute) if attribute.write_only => {
                "import needs it, but write-only attributes are not stored"
            }
            Some(_) => continue,
        };
        let word = match resource.attributes.contains_key(key) {
            true => "write_only",
            false => "ignore",
        };
        findings.add(&format!("{name}.{key}"), word, what);
    }
    if operations.update.is_none() {
        for (attribute_name, attribute) in &resource.attributes {
            let configured = attribute.presence.is_argument();
            let in_body = attribute.sent != Sent::Never && !attribute.is(Fact::CreateOption);
            if configured && in_body && !attribute.replaces && !attribute.write_only {
                let what = "the resource has no update operation, so a change must replace it";
                findings.add(&format!("{name}.{attribute_name}"), "replace", what);
            }
        }
    }
    attribute::check_reset(name, resource, findings);
    let no_delete = operations.delete.is_none();
    if no_delete && resource.on_destroy == crate::model::OnDestroy::Delete {
        findings.add(
            name,
            "on_destroy",
            "deleting it on destroy needs a delete operation",
        );
    }
}

/// The attributes in the parameters of `call`, except the keys that only address the object.
fn set_by_parameters<'a>(
    resource: &'a Resource,
    call: &'a Operation,
) -> impl Iterator<Item = &'a str> {
    let values = call
        .parameters()
        .filter(|address| resource.import.iter().all(|key| key != address));
    values.map(|address| Side::New.of(address).unwrap_or(address))
}

fn check_switches(name: &str, resource: &Resource, findings: &mut Findings) {
    for (then, switch) in resource.switches() {
        for address in switch.addresses() {
            if resource.attributes.find_single(address).is_none() {
                let what = format!(
                    "`{}` sets or requires this attribute, but it is ignored or missing",
                    then.call.call()
                );
                findings.add(&format!("{name}.{address}"), "ignore", &what);
            }
        }
        if then.when.is_after_update() {
            for address in switch.sets.keys() {
                excuse_replacement(name, address, findings);
            }
        }
    }
}

fn check_data_source(name: &str, data_source: &DataSource, findings: &mut Findings) {
    check_reserved_names(name, &data_source.arguments, findings);
    attribute::check(
        name,
        &data_source.arguments,
        attribute::Owner::DataSource,
        findings,
    );
    attribute::check(
        name,
        &data_source.attributes,
        attribute::Owner::DataSource,
        findings,
    );
    operation::check(
        name,
        "read",
        &data_source.read,
        &data_source.arguments,
        findings,
    );
    if let Some(search) = &data_source.search {
        operation::check(
            name,
            "data_sources",
            &search.list,
            &data_source.arguments,
            findings,
        );
    }
    match &data_source.lookup {
        Lookup::One => check_reserved_names(name, &data_source.attributes, findings),
        Lookup::Many(under) => {
            let taken = data_source.arguments.contains_key(under);
            if taken || !naming::is_legal(under) || naming::is_reserved(under) {
                findings.add(
                    name,
                    "at",
                    &format!("its list attribute cannot be named `{under}`"),
                );
            }
        }
    }
    if data_source.attributes.is_empty() {
        findings.add(name, "attributes", "a data source needs attributes");
    }
}

fn check_reserved_names(name: &str, attributes: &AttributeMap, findings: &mut Findings) {
    for reserved in attributes.keys().filter(|key| naming::is_reserved(key)) {
        findings.add(
            &format!("{name}.{reserved}"),
            "rename",
            "this name is reserved by Terraform",
        );
    }
}
