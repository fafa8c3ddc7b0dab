//! Finds the property that marks a soft-deleted object, such as `deleted_at`. The provider treats such an object as
//! gone, although it can still be read.

use super::status;
use crate::diagnostic::Sink;
use crate::infer::{self, json_pointer, keywords};
use crate::lexicon::deletion;
use crate::lower::attribute::address;
use crate::lower::context::Subject;
use crate::lower::field::per_body::Shapes;
use crate::lower::operation::bodies::Bodies;
use crate::lower::overrides::value_names::with_accepted_names;
use crate::lower::reference::lookup::unmatched;
use crate::lower::reference::response_property::{self, Found};
use crate::mapping::Placed;
use crate::model::{Attribute, AttributeMap, Kind, Presence, Resource, Returned, SoftDelete};
use crate::naming::fold;
use crate::openapi::{Api, Schema};
use crate::source::property_path;
use tfsdk_conventions::PropertyPath;

/// Sets `resource.soft_delete` from the mapping, or else infers it from the read's schema.
pub fn decide(
    subject: Subject<'_>,
    Bodies {
        shapes, is_assumed, ..
    }: &Bodies<'_>,
    resource: &mut Resource,
    sink: &mut Sink,
) {
    let (api, attributes) = (subject.context.api, &resource.attributes);
    match subject.entry.and_then(|entry| entry.soft_delete.as_ref()) {
        Some(mapping) if mapping.value.field == "none" && !attributes.contains_key("none") => {}
        Some(mapping) => {
            let read = subject.entry.and_then(|entry| entry.read.as_ref());
            let is_open = *is_assumed || read.is_some_and(|one| one.undocumented);
            resource.soft_delete = mapped(api, mapping, attributes, (shapes, is_open), sink)
        }
        None if resource.operations.delete.is_some() => {
            let Some(read) = &shapes.read else { return };
            let mut marks = attributes.iter().filter_map(|(name, one)| {
                Some((
                    name.clone(),
                    inferred(api, read, one)?,
                    pointer(attributes, name)?,
                ))
            });
            let mark = match marks.next() {
                Some(flag) if flag.1.is_empty() => Some(flag),
                other => final_state(subject, read, attributes).or(other),
            };
            if let Some((name, values, field)) = mark {
                let because =
                    format!("`{name}` marks a deleted object; `soft_delete: none` turns this off");
                resource
                    .reasons
                    .push(infer::reason("destroy.soft", because));
                resource.soft_delete = Some(SoftDelete { field, values });
            }
        }
        None => {}
    }
}

/// The address of a status, its values after the delete, and its place in the object.
fn final_state(
    subject: Subject<'_>,
    read: &Schema,
    attributes: &AttributeMap,
) -> Option<(String, Vec<String>, String)> {
    let context = subject.context;
    let delete = context.operation(subject.proposal.delete)?;
    let statuses = status::find(context.api, &subject.proposal.name, read, attributes);
    statuses.into_iter().find_map(|one| {
        let values = one.states.endings(context.api, Some(delete)).gone;
        let values = Vec::from_iter(values.into_iter().map(str::to_owned));
        let field = pointer(attributes, &one.address)?;
        (!values.is_empty()).then_some((one.address, values, field))
    })
}

/// The values by which the attribute marks a deleted object; an empty list means any value. `None` if it is no such
/// mark.
fn inferred(api: &Api, read: &Schema, attribute: &Attribute) -> Option<Vec<String>> {
    let name = fold(&attribute.wire);
    let is_mark = match attribute.kind {
        Kind::Boolean => deletion::FLAGS.contains(&name.as_str()),
        Kind::String => deletion::TIMES.contains(&name.as_str()),
        _ => false,
    };
    if !(is_mark || name == "status" || name == "state")
        || attribute.presence != Presence::Computed
        || attribute.returned != Returned::Always
    {
        return None;
    }
    let property = read.property(&attribute.wire)?;
    if is_mark {
        let description = attribute.description.to_lowercase();
        // A time that every object has cannot mean that it is gone.
        let is_always_set = attribute.kind == Kind::String
            && property.required
            && !api.schema(&property.schema).nullable;
        let is_pending = deletion::PENDING
            .iter()
            .any(|word| description.contains(word));
        return (!is_always_set && !is_pending).then(Vec::new);
    }
    let mut values = keywords::enum_values(api, &property.schema);
    values.retain(|value| fold(value) == "deleted");
    (!values.is_empty()).then_some(values)
}

/// Validates the mapping's `soft_delete`. It may name a property whose attribute the mapping ignores.
fn mapped(
    api: &Api,
    mapping: &Placed<SoftDelete>,
    attributes: &AttributeMap,
    (shapes, is_assumed): (&Shapes, bool),
    sink: &mut Sink,
) -> Option<SoftDelete> {
    let in_response = || {
        let field = property_path::pointer(&mapping.value.field);
        let found = response_property::find(api, &shapes.read.as_ref()?.position, &field);
        (is_assumed || found != Found::Missing).then_some(field)
    };
    let address = address::resolve(attributes, &mapping.value.field);
    let attribute = address
        .as_ref()
        .and_then(|address| attributes.find(address));
    match address
        .and_then(|address| pointer(attributes, &address))
        .or_else(in_response)
    {
        Some(field) => {
            let read = shapes.read.as_ref().map(|read| &read.position);
            let found = read.map(|read| response_property::find(api, read, &field));
            if let Some(Found::At(found)) = found {
                let known = with_accepted_names(attribute, keywords::enum_values(api, &found));
                let unknown = mapping.value.values.iter().enumerate();
                let unknown = unknown.filter(|(_, value)| !known.contains(value));
                for (index, value) in unknown.filter(|_| !known.is_empty()) {
                    let name = &mapping.value.field;
                    let message =
                        format!("the document does not allow the value `{value}` for `{name}`");
                    let place = mapping.position.child("values").child(&index.to_string());
                    unmatched(sink, &place, message, value, known.clone());
                }
            }
            Some(SoftDelete {
                field,
                values: mapping.value.values.clone(),
            })
        }
        None => {
            let name = &mapping.value.field;
            let known = attributes.keys().cloned().collect();
            let message = format!("there is no attribute `{name}`");
            unmatched(sink, &mapping.position, message, name, known);
            None
        }
    }
}

/// Where the attribute with this address is in the JSON of the object.
pub(super) fn pointer(attributes: &AttributeMap, address: &str) -> Option<String> {
    let (name, rest) = address.split_once('.').unzip();
    let attribute = attributes.get(name.unwrap_or(address))?;
    let own = if PropertyPath::new(&attribute.wire).is_pointer() {
        attribute.wire.clone()
    } else {
        json_pointer::of(&[&attribute.wire])
    };
    match (rest, &attribute.kind) {
        (None, _) => Some(own),
        (Some(rest), Kind::Object(members)) => Some(format!("{own}{}", pointer(members, rest)?)),
        (Some(_), _) => None,
    }
}
