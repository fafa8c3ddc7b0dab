//! Normalises ("restates") the operations of a mapping entry before the passes read them: each property path becomes a
//! JSON pointer, `wrap` is merged into a body template with `"{*}"` (all other arguments), and paths that the document
//! cannot confirm are marked `undocumented`.

use super::{assumed, envelope, list_steps, shared_envelope, template};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, Proposal, json_pointer};
use crate::lower::attribute::relocated::is_called;
use crate::lower::decided::{self, OperationKey};
use crate::lower::reference::lookup;
use crate::lower::reference::response_property::{self, Found};
use crate::mapping::{Mapping, OperationMapping, ResourceMapping};
use crate::model::Body;
use crate::naming;
use crate::openapi::{Api, Operation};
use crate::source::{Position, property_path};
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::placeholder;

/// Turns `text` into a JSON pointer, unless one of the `bodies` has a property of that name.
pub fn resolve<'b>(api: &Api, text: &mut String, bodies: impl IntoIterator<Item = &'b Position>) {
    let is_property = |body| json_pointer::member(api, body, text).is_some();
    if property_path::is_ambiguous(text) && !bodies.into_iter().any(is_property) {
        *text = property_path::pointer(text);
    }
}

fn restate_call(api: &Api, operation: &Operation, entry: &mut OperationMapping, sink: &mut Sink) {
    let request = operation.body().and_then(|body| body.schema.as_ref());
    for (path, body) in [
        (&mut entry.wrap, request),
        (&mut entry.unwrap, operation.success()),
    ] {
        if let Some(text) = path {
            resolve(api, text, body);
        }
    }
    list_steps::complete_unwrap(api, operation, entry);
    list_steps::complete_wrap(api, request, entry, sink);
    let element = super::list_response::elements(api, operation, Some(entry))
        .filter(|_| !entry.same.is_empty());
    entry.same = std::mem::take(&mut entry.same)
        .into_iter()
        .map(|(mut property, name)| {
            let position = entry.position.child("where").child(&property);
            resolve(api, &mut property, element.iter().map(|(_, one)| one));
            if let Some((_, element)) = element.as_ref().filter(|_| !entry.undocumented) {
                list_steps::check_where(api, element, (&property, &position), sink);
            }
            (property, name)
        })
        .into_map();
    wrap_others(entry, sink);
    let find = |body: Option<&Position>, path: &Option<String>| {
        let pointer = json_pointer::normalize(path.as_ref().filter(|path| !path.is_empty())?);
        Some(body.map_or(Found::Open, |body| {
            response_property::find(api, body, &pointer)
        }))
    };
    let found = [
        find(request, &entry.wrap),
        find(operation.success(), &entry.unwrap),
    ];
    if found.contains(&Some(Found::Open))
        && !found.contains(&Some(Found::Missing))
        && !matches!(found[1], Some(Found::At(_)))
    {
        assumed::mark_undocumented(entry);
    }
}

/// Moves `wrap` into a body template that has `"{*}"`, and then sets `wrap` to the location of `"{*}"`.
fn wrap_others(entry: &mut OperationMapping, sink: &mut Sink) {
    let Some(body) =
        template::parse(entry).filter(|_| entry.template().is_some_and(placeholder::has_others))
    else {
        return;
    };
    let body = template::wrapped(entry.wrap.as_deref().unwrap_or_default(), body);
    match &template::places_of_others(&body)[..] {
        [place] => {
            (entry.wrap, entry.body) = (Some(place.clone()), Some(Body::Fixed(body.to_string())))
        }
        _ => sink.push(
            Diagnostic::error(
                Code::MappingValue,
                "a template takes `\"{*}\"` once, as a value",
            )
            .at(&entry.position.child("body"), "")
            .help("to send the other arguments beside named ones, write `\"...\": \"{*}\"`"),
        ),
    }
}

/// Reports `"{*}"` in a request that sets no arguments.
fn refuse_others<'a>(calls: impl IntoIterator<Item = &'a OperationMapping>, sink: &mut Sink) {
    for own in calls
        .into_iter()
        .filter(|own| own.template().is_some_and(placeholder::has_others))
    {
        sink.push(
            Diagnostic::error(
                Code::MappingValue,
                "`\"{*}\"` does not apply to a request that writes no object",
            )
            .at(&own.position.child("body"), "")
            .help("name each attribute that it takes, in braces"),
        );
    }
}

fn named_operation<'a>(api: &'a Api, entry: &OperationMapping) -> Option<&'a Operation> {
    Some(&api.operations[lookup::index(api, entry.named()?)?])
}

/// Restates the operations of data sources, actions and ephemeral resources.
pub fn other_types(api: &Api, mapping: &mut Mapping, sink: &mut Sink) {
    refuse_others(
        mapping
            .data_sources
            .values()
            .filter_map(|one| one.read.as_ref()),
        sink,
    );
    refuse_others(
        mapping
            .ephemeral
            .values()
            .flat_map(|one| one.renew.iter().chain(&one.close)),
        sink,
    );
    for entry in mapping.other_calls_mut() {
        if let Some(operation) = named_operation(api, entry) {
            restate_call(api, operation, entry, sink);
        }
    }
}

/// Returns a normalised copy of a resource's entry, for the operations of its proposal. Also registers assumed response
/// schemas in `api` (see `assumed`).
pub fn resource(
    api: &Api,
    proposal: &Proposal,
    entry: &ResourceMapping,
    sink: &mut Sink,
) -> ResourceMapping {
    let mut entry = entry.clone();
    let at = |index: Option<usize>| index.map(|index| &api.operations[index]);
    let non_writing_calls = [
        &entry.read,
        &entry.delete,
        &entry.list,
        &entry.identity.find,
    ]
    .into_iter()
    .flatten();
    let members = entry
        .parts
        .members
        .values()
        .flat_map(|set| set.list.iter().chain([&set.remove]));
    refuse_others(
        non_writing_calls
            .chain(members)
            .chain(entry.parts.reads.iter().map(|one| &one.operation)),
        sink,
    );
    let steps = [
        (&entry.create, proposal.create),
        (&entry.read, proposal.read.or(proposal.list)),
        (&entry.update, proposal.update),
        (&entry.delete, proposal.delete),
        (&entry.list, proposal.list),
        (&entry.identity.find, proposal.list),
    ];
    let steps =
        steps.map(|(step, index)| (step.as_ref().map(|step| step.position.clone()), at(index)));
    for call in entry.calls_mut() {
        api.assume(&call.position, None);
        let inferred = || {
            steps
                .iter()
                .find(|(position, _)| position.as_ref() == Some(&call.position))?
                .1
        };
        if let Some(operation) = named_operation(api, call).or_else(inferred) {
            restate_call(api, operation, call, sink);
        }
    }
    if let Some(element) = &mut entry.element {
        let parent = at(proposal.read).and_then(Operation::success);
        resolve(api, &mut element.at.value, parent);
    }
    let object = assumed::Object::of(api, proposal, &entry);
    shared_envelope::spread(api, (proposal, &object), &mut entry, sink);
    assumed::complete(api, (proposal, &object), &mut entry);
    respell_update(api, proposal, &mut entry);
    list_as_read(api, proposal, &mut entry);
    entry
}

/// Gives the list the `unwrap` of a read that searches the same operation, where inference would take other objects.
fn list_as_read(api: &Api, proposal: &Proposal, entry: &mut ResourceMapping) -> Option<()> {
    let read = entry.read.as_ref().filter(|read| read.unwrap.is_some())?;
    let index = lookup::index(api, &read.list.as_ref()?.value)?;
    let has_own_unwrap = decided::in_operation(entry.list.as_ref(), &[OperationKey::Unwrap]);
    if proposal.list != Some(index) || has_own_unwrap {
        return None;
    }
    let elements = |call| super::list_response::elements(api, &api.operations[index], call);
    let (stated, _) = elements(Some(read))?;
    let (inferred, _) = elements(entry.list.as_ref())?;
    if stated != inferred {
        let position = entry.position.child("list");
        let list = entry
            .list
            .get_or_insert_with(|| OperationMapping::at(&position));
        list.unwrap = Some(stated);
    }
    Some(())
}

/// Adds a body template to the update if it spells an argument with `replace: false` differently than the create, such
/// as `displayName` and `display_name`.
fn respell_update(api: &Api, proposal: &Proposal, step_entry: &mut ResourceMapping) -> Option<()> {
    let mut kept = step_entry
        .attributes
        .iter()
        .filter(|(_, entry)| entry.replace == Some(false))
        .peekable();
    kept.peek()?;
    let inside = infer::inside(api, proposal);
    let request = |index: Option<usize>, step_entry: &Option<OperationMapping>| {
        let (wrap, schema) =
            envelope::request(api, &api.operations[index?], &inside, step_entry.as_ref());
        Some((wrap, infer::flat(api, &schema?)))
    };
    let ((_, create), (wrap, update)) = (
        request(proposal.create, &step_entry.create)?,
        request(proposal.update, &step_entry.update)?,
    );
    let respelled = kept.filter_map(|(name, _)| {
        let created = create
            .properties()
            .iter()
            .find(|one| is_called(&one.name, name))?;
        let mut candidates = update
            .properties()
            .iter()
            .filter(|_| update.property(&created.name).is_none());
        let found =
            candidates.find(|one| naming::fold(&one.name) == naming::fold(&created.name))?;
        Some((found.name.clone(), name.clone()))
    });
    let body = Some(template::others_with(respelled)).filter(|body| body.is_object())?;
    let call = step_entry
        .update
        .get_or_insert_with(|| OperationMapping::at(&step_entry.position.child("attributes")));
    if call.body.is_none() {
        (call.wrap, call.body) = (Some(wrap), Some(Body::Fixed(body.to_string())));
        wrap_others(call, &mut Sink::default());
    }
    Some(())
}
