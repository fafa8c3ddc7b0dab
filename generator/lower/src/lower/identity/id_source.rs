//! Decides where the id of a new object comes from: the configuration, the create response or a list.

use super::find::Finder;
use super::{Identity, missing_id, untracked};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer;
use crate::lexicon::upserts;
use crate::lower::attribute::address;
use crate::lower::context::Subject;
use crate::lower::decided::{self, EntryKey};
use crate::lower::field::Field;
use crate::lower::field::per_body::Shapes;
use crate::lower::operation::crud::Crud;
use crate::lower::operation::tasks;
use crate::mapping::version::Rule;
use crate::mapping::{Id, ResourceMapping};
use crate::model::{Attribute, AttributeMap, Operations, PlanRule, Presence, Resource, Told};
use crate::openapi::{self, Api, Schema, Shape};
use tfsdk_conventions::PropertyPath;
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// Sets where the create response has the id (`create.told`), and the list request that looks the new object up
/// (`resource.find`) if one is needed. If the id has no source, makes it a required argument or warns.
pub fn decide(
    subject: Subject<'_>,
    crud: &Crud<'_>,
    shapes: &Shapes,
    identity: &Identity,
    resource: &mut Resource,
    sink: &mut Sink,
) {
    let (context, proposal, type_entry) = (subject.context, subject.proposal, subject.entry);
    let (api, create, item) = (context.api, crud.create, crud.reading.named);
    missing_id::check_mapped(api, create, type_entry, sink);
    let id = server_assigned(identity, &resource.attributes);
    resource.operations.create.told = in_response(api, type_entry, create, id.is_some());
    let object = shapes.read.clone().unwrap_or_default();
    let task = tasks::in_place_of_object(context, create, &object);
    if let Some(task) = task.as_ref().filter(|_| id.is_some())
        && !decided::in_entry(type_entry, &[EntryKey::Id, EntryKey::Find])
        && !task.wait.result.is_empty()
        && !tasks::names_parent(&resource.operations)
    {
        resource.operations.create.told = task.object_id.clone().map(Told::Answer);
        let because = format!("the create's task has the id at `{}`", task.wait.result);
        resource
            .reasons
            .push(infer::reason("identity.task", because));
        return refuse_on_conflict(subject, None, sink);
    }
    let entry = type_entry
        .zip(identity.id())
        .and_then(|(type_entry, name)| type_entry.attributes.get(name));
    let is_undocumented_id = entry.is_some_and(|entry| entry.is_undocumented())
        && !infer::wording::has_status(create, "204");
    let mut is_unknown = resource.operations.create.told.is_none()
        && !is_undocumented_id
        && id.is_some_and(|id| task.is_some() || !is_returned(api, create, shapes, &id.wire));
    let is_tracked =
        id.is_some() && !context.is_pairing && context.mapping.follows(Rule::TrackedCreates);
    let is_mapped = decided::in_entry(type_entry, &[EntryKey::Id, EntryKey::Find]);
    let mut parent = None;
    if is_tracked && !is_mapped && task.is_none() {
        parent = untracked::returned_parent(subject, create, shapes);
        // Without a read of one object, the provider cannot try an id that it finds one level down.
        let is_nested = crud.reading.listed.is_some()
            && id.is_some_and(|id| {
                !PropertyPath::new(&id.wire).is_pointer()
                    && Field::named(shapes, &id.wire).bodies.created.is_none()
            });
        if (is_unknown || is_nested)
            && parent.is_none()
            && let Some(told) = untracked::id_in_response(subject, create)
        {
            let because = "the create returns the id under another name; `id` overrules this";
            resource
                .reasons
                .push(infer::reason("identity.renamed", because));
            resource.operations.create.told = Some(told);
            is_unknown = false;
        }
    }
    let is_part = id.is_some() && returns_part(api, shapes);
    let finder = Finder {
        api,
        servers: context.servers,
        entry: type_entry,
        list: context.operation(proposal.list),
        named: item,
        has_joint_keys: is_tracked
            && (parent.is_some() || is_unknown && !missing_id::has_location(create)),
        holder: is_part.then_some(&proposal.noun),
        bound: &identity.bound,
        attributes: &resource.attributes,
    };
    let may_upsert =
        id.is_some() && context.mapping.follows(Rule::ProvedIdentity) && returns_existing(create);
    let need = match (is_unknown, may_upsert) {
        _ if parent.is_some() => Some("the create returns the parent"),
        (true, _) => Some("the create response may lack the id"),
        (_, true) => Some("the create may return an existing object"),
        _ if is_part => Some("the create returns a part of the object, with an id of its own"),
        _ => None,
    };
    resource.find = finder.decide(need, &mut resource.reasons, sink);
    if let Some((parent, object)) = parent.zip(shapes.read.as_ref())
        && resource.find.is_none()
    {
        resource.find = finder.in_parent(parent, object, &mut resource.reasons);
    }
    if resource.find.is_some() {
        return;
    }
    let on_conflict = type_entry.and_then(|entry| entry.identity.on_conflict.as_ref());
    let find = on_conflict.and_then(|_| finder.suggestion());
    // Assume that the server assigns an optional `id`, and returns it in a response that the document omits.
    let is_assigned = context.mapping.follows(Rule::ConventionalOperations)
        && id.is_some_and(|id| id.wire == "id" && id.presence == Presence::OptionalComputed)
        && create.success().is_none()
        && !infer::wording::has_status(create, "204");
    if is_unknown && !is_assigned && !missing_id::may_be_discovered(api, create, type_entry) {
        let id = identity
            .id()
            .and_then(|name| resource.attributes.get_mut(name));
        if !id.is_some_and(missing_id::require) {
            missing_id::report(subject, (create, item), sink);
        }
    }
    if server_assigned(identity, &resource.attributes).is_some() {
        refuse_on_conflict(subject, find, sink);
    }
}

/// Whether the document says that a create may succeed without creating.
fn returns_existing(create: &openapi::Operation) -> bool {
    let has = |status| create.responses.iter().any(|one| one.status == status);
    let text = format!("{} {}", create.summary, create.description).to_ascii_lowercase();
    has("200") && has("201")
        || upserts::RETURNS_EXISTING
            .iter()
            .any(|phrase| text.contains(phrase))
}

/// Whether the create's response resembles an object nested in its request more than the object that reads return.
fn returns_part(api: &Api, shapes: &Shapes) -> bool {
    let (Some(request), Some(response), Some(read)) =
        (&shapes.create, &shapes.created, &shapes.read)
    else {
        return false;
    };
    let shared = |other: &Schema| {
        let theirs = other.properties().iter();
        theirs
            .filter(|one| response.property(&one.name).is_some())
            .count()
    };
    let (mut parts, with_read) = (request.properties().iter(), shared(read));
    parts.any(|part| shared(&api.schema(&part.schema)) > with_read)
}

/// The id, if the API may choose it.
fn server_assigned<'a>(identity: &Identity, attributes: &'a AttributeMap) -> Option<&'a Attribute> {
    address::find_id(attributes, identity.id()?).filter(|id| id.presence != Presence::Required)
}

/// Whether the create response has the field: in the object, at its root or one level down.
fn is_returned(api: &Api, create: &openapi::Operation, shapes: &Shapes, wire: &str) -> bool {
    let Some(response) = create.success() else {
        return false;
    };
    if PropertyPath::new(wire).is_pointer() || Field::named(shapes, wire).bodies.created.is_some() {
        return true;
    }
    let mut schema = infer::flat(api, response);
    if let Shape::Array(Some(element)) = &schema.shape {
        schema = infer::flat(api, element);
    }
    let has = |schema: &Schema| schema.property(wire).is_some();
    has(&schema)
        || schema
            .properties()
            .iter()
            .any(|one| has(&infer::flat(api, &one.schema)))
}

/// The location of the id in the create response: from the mapping, or the whole body if that is a scalar.
fn in_response(
    api: &Api,
    entry: Option<&ResourceMapping>,
    create: &openapi::Operation,
    is_server_assigned: bool,
) -> Option<Told> {
    if let Some(key) = entry.and_then(|entry| entry.identity.id.as_ref()) {
        return match &key.value {
            Id::Told(told) => Some(told.clone()),
            Id::Attributes(_) => None,
        };
    }
    let response = api.schema(create.success()?);
    let single = matches!(
        response.shape,
        Shape::String | Shape::Integer | Shape::Number
    );
    (single && is_server_assigned).then(|| Told::Answer(String::new()))
}

/// If the update is the create operation and may change the id, it reads the new id from the same location.
pub fn follow_upsert(operations: &mut Operations, attributes: &AttributeMap) {
    let (create, read) = (&operations.create, &operations.read);
    let may_change_id = read.iter().flat_map(|read| read.path_parameters.values());
    let may_change_id = may_change_id
        .filter_map(|name| attributes.get(name))
        .any(|attribute| attribute.plan == PlanRule::ChangesOnUpdate);
    if let Some(update) = operations.update.as_mut().filter(|_| may_change_id)
        && (update.method, &update.path) == (create.method, &create.path)
    {
        update.told.clone_from(&create.told);
    }
}

/// Reports `on_conflict` of a resource whose existing objects cannot be looked up.
fn refuse_on_conflict(subject: Subject<'_>, find: Option<Value>, sink: &mut Sink) {
    if let Some(key) = subject
        .entry
        .and_then(|entry| entry.identity.on_conflict.as_ref())
    {
        let help = match find {
            Some(find) => format!(
                "if no two objects agree in what `where` compares, write {}",
                Suggestion::resource(subject.entry_name()).set("find", find)
            ),
            None => "under `find`, name a list and a unique argument, or remove `on_conflict`"
                .to_owned(),
        };
        let message = "an existing object cannot be looked up, because the API assigns its id";
        sink.push(
            Diagnostic::error(Code::MappingValue, message)
                .at(&key.position, "")
                .help(help),
        );
    }
}
