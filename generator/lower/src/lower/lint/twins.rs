//! Notes where an entry of the mapping leaves its inferred *twin* in place: a second resource for the same objects, or a
//! parameter that is only spelled otherwise than a provider default.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::lower::reference::stated_path;
use crate::mapping::Mapping;
use crate::model::{Fact, Operation, Presence, Provider, Resource};
use crate::naming;
use crate::openapi::Api;
use crate::source::Position;
use std::collections::BTreeMap;
use tfsdk_conventions::id;
use tfsdk_conventions::suggestion::{Suggestion, Value};

pub fn report(api: &Api, mapping: &Mapping, provider: &Provider, sink: &mut Sink) {
    resources(api, mapping, provider, sink);
    parameters(mapping, provider, sink);
}

fn note(message: String, position: &Position, help: String) -> Diagnostic {
    let note = Diagnostic::note(Code::MappingContradiction, message);
    note.at(position, "").help(help)
}

fn resources(api: &Api, mapping: &Mapping, provider: &Provider, sink: &mut Sink) {
    let prefix = format!("{}_", provider.name);
    let key = |call: &Operation| (call.method, stated_path::documented(api, &call.path));
    let is_twin = |own: &Resource, other: &Resource| {
        let (own, other) = (&own.operations, &other.operations);
        let [own_item, other_item] = [own, other].map(|all| {
            let both = all.direct_read().zip(all.delete.as_ref());
            both.map(|(read, delete)| [key(read), key(delete)])
        });
        key(&own.create) == key(&other.create) || own_item.is_some() && own_item == other_item
    };
    let inferred = provider
        .resources
        .iter()
        .filter_map(|(type_name, resource)| {
            let name = type_name.strip_prefix(&prefix)?;
            let is_mapped = mapping.resources.contains_key(name)
                || Fact::SplitVariant.is_among(&resource.reasons);
            (!is_mapped).then_some((name, resource))
        });
    let inferred = Vec::from_iter(inferred);
    let entries = mapping.resources.iter();
    for (name, entry) in entries.filter(|(_, one)| one.element.is_none() && one.create.is_some()) {
        let Some(own) = provider.resources.get(&format!("{prefix}{name}")) else {
            continue;
        };
        for (twin, _) in inferred.iter().filter(|(_, other)| is_twin(own, other)) {
            let message = format!(
                "`{name}` leaves the inferred resource `{twin}` in place, which manages the same objects"
            );
            let line = Suggestion::at::<&str>([]).set("ignore", Value::list([*twin]));
            let help = format!("to drop it, write {line}");
            sink.push(note(message, &entry.position, help));
        }
    }
}

/// `team` for `team_id` and `team_slug`.
fn owner(name: &str) -> &str {
    let parts = name.rsplit_once('_');
    let parts = parts.filter(|(_, last)| id::OPAQUE.contains(last) || id::NATURAL.contains(last));
    parts.map_or(name, |(owner, _)| owner)
}

fn parameters(mapping: &Mapping, provider: &Provider, sink: &mut Sink) {
    let scopes = mapping.provider.inferred_scopes();
    let entries = mapping.provider.parameters.iter();
    for (key, entry) in entries.filter(|(key, _)| !scopes.contains(key)) {
        let name = naming::attribute(key).unwrap_or_default();
        for scope in scopes.iter().filter(|scope| owner(scope) == owner(&name)) {
            let message = format!(
                "`{key}` leaves the inferred `{scope}` in place, as a second argument of the provider"
            );
            let line = Suggestion::at(["provider", "parameters", scope]);
            let line = line.set("in", Value::List(Vec::new()));
            let help = format!("to drop it, write {line}");
            sink.push(note(message, &entry.position, help));
        }
        for (twin, type_name) in required_twins(provider, &name) {
            let message = format!(
                "`{key}` leaves `{twin}` in place, as a required argument of `{type_name}`"
            );
            let help = "to give it a default too, add an entry with the API's name for it, and its places under `in`";
            sink.push(note(message, &entry.position, help.to_owned()));
        }
    }
}

/// The required arguments that name the same owner as `name`, each with the first resource that has it.
fn required_twins<'a>(provider: &'a Provider, name: &str) -> BTreeMap<&'a String, &'a String> {
    let mut twins = BTreeMap::new();
    for (type_name, resource) in &provider.resources {
        for (own, attribute) in resource.attributes.iter() {
            let is_parameter =
                attribute.is(Fact::FillsParent) || attribute.is(Fact::RequiredParameter);
            if is_parameter && attribute.presence == Presence::Required && owner(own) == owner(name)
            {
                twins.entry(own).or_insert(type_name);
            }
        }
    }
    twins
}
