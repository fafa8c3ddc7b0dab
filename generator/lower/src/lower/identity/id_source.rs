//! Decides where the id of a new object comes from: the configuration, the create response or a list.
//!
//! | The create returns, in this order | The id comes from |
//! | --- | --- |
//! | A task that names its object | The finished task |
//! | The object, or its id under any name | The response |
//! | The parent, a part, an existing object or no id | A search in a list (`find`) |
//! | No id, and there is no list | The configuration, or else the audit reports it |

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
use crate::lower::overrides::rules::Settings;
use crate::mapping::{Id, ResourceMapping};
use crate::model::{Attribute, AttributeMap, Operations, PlanRule, Presence, Resource, Told};
use crate::openapi::{self, Api, Schema, Shape};
use tfsdk_conventions::PropertyPath;
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// Sets where the create response has the id (`create.told`), and the list request that looks the new object up
/// (`resource.find`) if one is needed. If the id has no source, makes it a required argument where the create accepts it.
pub fn decide(
    subject: Subject<'_>,
    crud: &Crud<'_>,
    shapes: &Shapes,
    (identity, settings): (&Identity, &Settings<'_>),
    resource: &mut Resource,
    sink: &mut Sink,
) {
    let (context, entry, create) = (subject.context, subject.entry, crud.create);
    let api = context.api;
    missing_id::check_mapped(api, create, entry, sink);
    let id = server_assigned(identity, &resource.attributes).cloned();
    resource.operations.create.told = in_response(api, entry, create, id.is_some());
    let is_mapped = decided::in_entry(entry, &[EntryKey::Id, EntryKey::Find]);
    let task = tasks::in_place_of_object(context, create, &shapes.read.clone().unwrap_or_default());
    if let Some(task) = task.as_ref().filter(|_| id.is_some() && !is_mapped)
        && !task.wait.result.is_empty()
        && !tasks::names_parent(&resource.operations)
    {
        resource.operations.create.told = task.object_id.clone().map(Told::Answer);
        let because = format!("the create's task has the id at `{}`", task.wait.result);
        (resource.reasons).push(infer::reason("identity.task", because));
        return refuse_on_conflict(subject, None, sink);
    }

    let own = identity.id().and_then(|name| entry?.attributes.get(name));
    let is_undocumented = own.is_some_and(|entry| entry.is_undocumented())
        && !infer::wording::has_status(create, "204");
    let is_absent = |id: &Attribute| task.is_some() || !is_returned(api, create, shapes, &id.wire);
    let mut is_missing = resource.operations.create.told.is_none()
        && !is_undocumented
        && id.as_ref().is_some_and(is_absent);
    let is_tracked = id.is_some() && !context.is_pairing;
    let mut parent = None;
    if is_tracked && !is_mapped && task.is_none() {
        parent = untracked::returned_parent(subject, create, shapes);
        let is_sought = is_missing || id.iter().any(|id| is_out_of_reach(crud, shapes, id));
        if is_sought && parent.is_none() && take_renamed_id(subject, create, resource) {
            is_missing = false;
        }
    }

    let is_part = id.is_some() && returns_part(api, shapes);
    let is_lost = is_missing && !missing_id::has_location(create);
    let finder = Finder {
        api,
        servers: context.servers,
        entry,
        list: context.operation(subject.proposal.list),
        has_joint_keys: is_tracked && (parent.is_some() || is_lost),
        holder: is_part.then_some(&subject.proposal.noun),
        origins: identity.origins(subject, crud),
        attributes: &resource.attributes,
    };
    let may_upsert = id.is_some() && returns_existing(create);
    let need = match parent {
        Some(_) => Some("the create returns the parent"),
        None if is_missing => Some("the create response may lack the id"),
        None if may_upsert => Some("the create may return an existing object"),
        None if is_part => Some("the create returns a part of the object, with an id of its own"),
        None => None,
    };
    resource.find = finder
        .decide(need, &mut resource.reasons, sink)
        .or_else(|| finder.in_parent(parent?, shapes.read.as_ref()?, &mut resource.reasons));
    if resource.find.is_some() {
        let is_inferred = !decided::in_entry(subject.user_entry(), &[EntryKey::Find]);
        let may_be_unset = is_inferred || decided::in_entry(entry, &[EntryKey::OnConflict]);
        if (is_lost || parent.is_some()) && may_be_unset && !context.is_pairing {
            require_criteria(resource);
        }
        return;
    }

    let on_conflict = entry.and_then(|entry| entry.identity.on_conflict.as_ref());
    let suggested_find = on_conflict.and_then(|_| finder.suggestion());
    if is_missing
        && !may_yet_be_returned(subject, create, id.as_ref())
        && let Some(id) = identity
            .id()
            .and_then(|name| resource.attributes.get_mut(name))
    {
        missing_id::require(id);
    }
    let key = identity
        .id()
        .and_then(|key| settings.preview(&resource.attributes, key));
    if key.is_some_and(|key| key.presence != Presence::Required && key.default.is_none()) {
        refuse_on_conflict(subject, suggested_find, sink);
    }
}

/// Without the arguments of `find`, the id of a new object could not be found.
fn require_criteria(resource: &mut Resource) {
    for name in resource.find.iter().flat_map(|find| find.among.values()) {
        if let Some(attribute) = resource.attributes.get_mut(name)
            && attribute.presence.is_argument()
            && attribute.default.is_none()
        {
            (attribute.presence, attribute.plan) = (Presence::Required, PlanRule::AsConfigured);
            attribute.reset = None;
        }
    }
}

/// Without a read of one object, the provider cannot try an id that it finds one level down in the response.
fn is_out_of_reach(crud: &Crud<'_>, shapes: &Shapes, id: &Attribute) -> bool {
    crud.reading.listed.is_some()
        && !PropertyPath::new(&id.wire).is_pointer()
        && Field::named(shapes, &id.wire).bodies.created.is_none()
}

/// Takes the id from a property of the create's response that has another name. Returns whether there is one.
fn take_renamed_id(
    subject: Subject<'_>,
    create: &openapi::Operation,
    resource: &mut Resource,
) -> bool {
    let Some(location) = untracked::id_in_response(subject, create) else {
        return false;
    };
    let because = "the create returns the id under another name; `id` overrules this";
    (resource.reasons).push(infer::reason("identity.renamed", because));
    resource.operations.create.told = Some(location);
    true
}

/// Whether a response may have the id although the document does not show it. An optional `id` is assumed to be
/// assigned, and returned in a response that the document omits.
fn may_yet_be_returned(
    subject: Subject<'_>,
    create: &openapi::Operation,
    id: Option<&Attribute>,
) -> bool {
    let is_assigned = id
        .is_some_and(|id| id.wire == "id" && id.presence == Presence::OptionalComputed)
        && create.success().is_none()
        && !infer::wording::has_status(create, "204");
    is_assigned || missing_id::may_be_discovered(subject.context.api, create, subject.entry)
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
