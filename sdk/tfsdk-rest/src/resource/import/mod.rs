//! Imports an object: puts the attributes into the state that the following read needs. For the import ID template
//! `{stand}/{id}`:
//!
//! | The user gives | The state gets |
//! | --- | --- |
//! | `north/7`, `/stands/north/drinks/7`, or the resource identity | `stand = "north"`, `id = 7` |
//! | `7`, if the provider block has `stand` | The same |
//! | `north/name:tea`, a *lookup* | The ids of the one listed object with that name |
//!
//! | Question | Module |
//! | --- | --- |
//! | Which values does an import ID have, and which import ID does an object have? | `id` |
//! | Which values does a lookup such as `name:eth0,labels.env:prod` ask for? | `terms` |
//! | Which list is searched for them? | `lists` |
//! | Which listed object has them? | `lookup` |
//! | How does an error explain lookups? | `lookup_advice` |
//! | Which elements of a create-only shared collection does the import put into the state? | `listed` |

mod id;
pub(crate) mod listed;
mod lists;
mod lookup;
pub(crate) mod lookup_advice;
mod terms;

pub(crate) use id::parse_template;

use super::identity::schema::copy_to_state;
use super::identity::{self, evidence};
use super::{RestResource, read, write};
use crate::client::{Client, parameters};
use crate::convergence::{Against, compare};
use crate::declaration::{Operation, Presence, Resource};
use crate::exchange::{Exchange, check_types};
use crate::failure::Failure;
use crate::hooks::Known;
use crate::value::{at, put, put_into};
use tfsdk::Value;
use tfsdk::resource::{ImportRequest, ImportResponse};

/// The most import IDs that a message names.
const MAX_HINTS: usize = 5;

pub(super) async fn import_object(
    resource: &RestResource,
    request: ImportRequest<'_>,
    response: &mut ImportResponse,
) -> Result<(), Failure> {
    let (declaration, state) = (resource.declaration, &mut response.state);
    if let Some(identity) = request.identity {
        copy_to_state(declaration, identity, state);
        return fill_from_provider(resource, state);
    }
    if let Some(found) = Box::pin(lookup::import_by_lookup(resource, &request, state)).await? {
        *state = found;
        return Ok(());
    }
    let parts = id::parse(declaration, request.id)
        .map_err(|failure| lookup_advice::suggest_lookup(resource, request.id, failure))?;
    if parts.is_empty() {
        return import_singleton(resource, &request, state).await;
    }
    put_parts(resource, parts, state)?;
    resolve_name(resource, &request, state).await
}

/// A singleton accepts any ID and is read at once, because it has no id to put in the state.
async fn import_singleton(
    resource: &RestResource,
    request: &ImportRequest<'_>,
    state: &mut Value,
) -> Result<(), Failure> {
    let declaration = resource.declaration;
    let exchange = resource.exchange(resource.client()?, request.context, Known::nothing());
    let Some(found) = read::fetch(declaration, &exchange, state).await? else {
        return Err(Failure::new(
            "The object to import does not exist in the API. Check the provider's \
             `endpoint`, or create the object instead of importing it.",
        ));
    };
    check_types(&exchange, &found)?;
    *state = compare(declaration.attributes, state, &found.value, Against::State).value;
    resource.private.get().singleton = true;
    Ok(())
}

/// Puts the parts of an import ID into `state`, with those that the provider block supplies.
fn put_parts(resource: &RestResource, parts: id::Parts, state: &mut Value) -> Result<(), Failure> {
    for (name, value) in parts {
        put_into(resource.declaration.attributes, state, &name, value);
    }
    fill_from_provider(resource, state)
}

/// Fills in the attributes that default to a provider argument, such as `project`, where the import has not set them.
/// Fails if the read needs one that the provider block lacks.
fn fill_from_provider(resource: &RestResource, state: &mut Value) -> Result<(), Failure> {
    let declaration = resource.declaration;
    let binding = declaration.binding;
    let takes = |operation: &'static Operation, name: &str| {
        write::parameters(declaration, operation).any(|parameter| parameter == name)
    };
    let read_needs = |name: &str| binding.read.as_ref().is_none_or(|read| takes(read, name));
    // `source` is the provider argument that supplies the attribute `name`.
    for default @ (name, source) in binding.from_provider {
        let mut writes = binding.update.iter().chain(&binding.delete);
        let locates_object = read_needs(name) || writes.any(|write| takes(write, name));
        // An optional value that no request uses to address the object is left to the read, because the object may have
        // none.
        if locates_object || !parameters::is_optional(source) {
            let only = std::slice::from_ref(default);
            let client = resource.client()?;
            parameters::fill_needed(client, declaration.attributes, only, state, |_| false)?;
            if at(state, name).is_null() && read_needs(name) && !parameters::is_optional(source) {
                return Err(lacking_part(declaration, client, name, source));
            }
        }
    }
    Ok(())
}

/// The error for an import that lacks the attribute `name`. An import cannot see the resource block, which may set it.
fn lacking_part(declaration: &Resource, client: &Client, name: &str, source: &str) -> Failure {
    let default = client.parameters().how_to_set_default(source);
    if !identity::schema::names_in(declaration.binding.import_id).any(|part| part == name) {
        return Failure::new(format!(
            "The import needs `{name}`. To supply it, {default}."
        ));
    }
    Failure::new(format!(
        "The import ID lacks `{name}`.{} Add that part, or {default}.",
        id_format(declaration)
    ))
}

/// Stores the id as the API spells it, where the import ID was a URL, or a name that a rename would break. For example,
/// `tea` in `/drinks/{id_or_name}` becomes `7`.
async fn resolve_name(
    resource: &RestResource,
    request: &ImportRequest<'_>,
    state: &mut Value,
) -> Result<(), Failure> {
    let declaration = resource.declaration;
    let Some(own_id) = evidence::evidence(declaration) else {
        return Ok(());
    };
    // Only an id that the API assigns and returns can differ from the text that the user gave.
    if !own_id.attribute.returned || own_id.attribute.presence != Presence::Computed {
        return Ok(());
    }
    let takes_id_or_name = ["_or_", "-or-", "Or"]
        .iter()
        .any(|word| own_id.parameter.contains(word));
    if !takes_id_or_name && id::parse_as_path(declaration, request.id).is_none() {
        return Ok(());
    }
    let exchange = resource.exchange(resource.client()?, request.context, Known::nothing());
    let Some(found) = read::fetch(declaration, &exchange, state).await? else {
        return Ok(());
    };
    let mut resolved = state.clone();
    put(
        &mut resolved,
        own_id.name,
        at(&found.value, own_id.name).clone(),
    );
    // The returned id is only used if it reads the same object.
    if resolved != *state
        && let Ok(Some(by_resolved_id)) = read::fetch(declaration, &exchange, &resolved).await
        && identity::has_same_id(declaration, &found.value, &by_resolved_id.value)
    {
        *state = resolved;
    }
    Ok(())
}

/// Whether this is the read that follows an import by ID.
pub(super) fn is_first_read(resource: &RestResource) -> bool {
    !resource.declaration.binding.import_id.is_empty() && resource.private.get().is_being_imported()
}

/// Advice for when the first read after an import fails; `None` for any other read.
pub(super) fn import_advice(resource: &RestResource) -> Option<String> {
    let binding = resource.declaration.binding;
    if !is_first_read(resource) {
        return None;
    }
    let formats = [&[binding.import_id], binding.other_import_ids].concat();
    Some(format!(
        "Check the import ID: this provider expects the format {}, which may differ from \
         that of other providers.{}",
        id::placeholders(&formats.join(" or ")),
        lookup_advice::lookup_advice(resource)
            .map_or_else(String::new, |advice| format!(" {advice}"))
    ))
}

/// Continues "import it" with the format of the ID. Empty for a singleton, which takes any.
pub(super) fn with_id_format(declaration: &Resource) -> String {
    match declaration.binding.import_id {
        "" => String::new(),
        template => format!(" with an ID of the format `{}`", id::placeholders(template)),
    }
}

/// The same as a sentence, with a leading space.
pub(super) fn id_format(declaration: &Resource) -> String {
    match declaration.binding.import_id {
        "" => String::new(),
        template => format!(
            " The import ID has the format `{}`.",
            id::placeholders(template)
        ),
    }
}

/// The end of a sentence that advises an import, such as `: the import ID is "7"`. Empty if no object has an import ID
/// that may be shown. The last objects are named first.
pub(super) fn import_hint(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    objects: &[Value],
) -> String {
    let ids = objects
        .iter()
        .rev()
        .filter_map(|object| id::of_object(declaration, object));
    let ids = Vec::from_iter(
        ids.take(MAX_HINTS)
            .map(|id| exchange.shown(&id).to_string()),
    )
    .join(" or ");
    if ids.is_empty() {
        return ids;
    }
    format!(": the import ID is {ids}")
}
