//! Works out which mapping key would fix a create that could not identify its object. Each finding is an
//! [`Observation`], which `failure/advice.rs` turns into a suggested line in the error.

use super::{Creation, confirm};
use crate::declaration::Resource;
use crate::declaration::{Attribute, Kind, Presence};
use crate::failure::{Failure, Lookup, Observation, Trait};
use crate::resource::identity::evidence::{self, Candidate, Evidence, Source};
use crate::value::{at, member, pointer};
use crate::wire::request::argument;
use crate::wire::response::parse_quietly;
use tfsdk::Value;
use tfsdk_conventions::{fold, id};

/// With more values than this in a response, none is tried as the id.
const MAX_GUESSES: usize = 3;

/// Whether the API has assigned an id, and has not respelled, truncated or extended the planned one.
pub(super) fn is_unrelated(planned: &Value, assigned: &Value) -> bool {
    let [planned, assigned] =
        [planned, assigned].map(|one| fold(&argument(one).unwrap_or_default()));
    let is_in =
        |whole: &str, part: &str| whole.starts_with(part) || part.len() > 2 && whole.contains(part);
    !is_in(&planned, &assigned) && !is_in(&assigned, &planned)
}

/// Adds the mapping line that `observation` suggests, or else general advice on the `id` and `find` keys.
pub(super) fn with_id_advice(
    declaration: &'static Resource,
    failure: Failure,
    observation: Option<Observation>,
) -> Failure {
    failure
        .for_maintainer(
            "state the source of the ID under `id` in the mapping, or a lookup under `find`.",
        )
        .suggest(declaration.type_name, observation)
}

/// Suggests a `find` lookup or a request envelope, for an id that is missing or does not lead to the new object.
pub(super) fn suggest_id_source(creation: &Creation<'_>) -> Option<Observation> {
    let lookup = lookup(creation).map(Observation::NoUsableId);
    lookup.or_else(|| envelope(creation))
}

/// A `find` lookup that searches the list for the configured name, unless the resource already has one.
pub(super) fn lookup(creation: &Creation<'_>) -> Option<Lookup> {
    let declaration = creation.resource.declaration;
    let binding = declaration.binding;
    let list = binding.list.as_ref().filter(|_| binding.find.is_none())?;
    let is_usable = |one: &&Attribute| {
        let is_configured = member(creation.request.config, one.name).as_str().is_some();
        is_configured && one.returned && !one.sensitive && !one.write_only
    };
    let mut names = id::UNIQUE.iter().chain(id::DISPLAYED);
    let attribute = names.find_map(|name| {
        let all = declaration.attributes.iter();
        all.filter(is_usable).find(|one| one.name == *name)
    })?;
    Some(Lookup {
        list: format!("{} {}", list.method.http(), list.path),
        property: pointer::of_attribute(attribute),
        attribute: attribute.name.to_owned(),
    })
}

/// Suggests an envelope if the only argument is an unreturned object whose members are attributes too.
fn envelope(creation: &Creation<'_>) -> Option<Observation> {
    let attributes = creation.resource.declaration.attributes;
    let mut configured = attributes
        .iter()
        .filter(|one| !member(creation.request.config, one.name).is_null());
    let only = configured.next().filter(|_| configured.next().is_none())?;
    let Kind::Object(members) = only.kind else {
        return None;
    };
    let is_shared = |inner: &Attribute| attributes.iter().any(|one| one.name == inner.name);
    let applies =
        !only.returned && creation.operation.wraps.is_empty() && members.iter().any(is_shared);
    applies.then(|| Observation::RequestEnvelope(pointer::in_request(only)))
}

/// Tries the other properties of a small response as the id, and suggests one that reads an object with the planned
/// values. An untested property is never suggested: it may be a task number and address someone else's object.
pub(super) async fn id_elsewhere(creation: &Creation<'_>, state: &Value) -> Option<Observation> {
    let declaration = creation.resource.declaration;
    let (mut guesses, tried) = (
        evidence::evidence(declaration)?,
        confirm::evidence_of(creation),
    );
    let json = parse_quietly(&creation.accepted.response.body)?;
    for (name, value) in json.as_object()? {
        let Some(text) = value.scalar_text().filter(|_| value.as_bool().is_none()) else {
            continue;
        };
        let place = format!("/{}", pointer::escape(name));
        let mut attributes = declaration.attributes.iter();
        let mut candidates = tried.iter().flat_map(|one| &one.candidates);
        let is_new = !attributes.any(|one| pointer::of_attribute(one) == place)
            && !candidates.any(|one| one.text == text)
            && !text.contains(' ')
            && !tfsdk_conventions::secret::is_conceivable(name)
            && creation.exchange.shown_text(&place).as_str() == place;
        if is_new {
            guesses.add(text, Source::Hint, place);
        }
    }
    (guesses.candidates.len() <= MAX_GUESSES).then_some(())?;
    let found = confirm::first_confirmed(
        declaration,
        creation.exchange,
        &guesses,
        state,
        creation.request.config,
    );
    let path = found.await?.candidate.selector.clone();
    let place = evidence::place(declaration, creation.operation, "", path);
    Some(Observation::ReadByOtherId(place))
}

/// The suggestion for an object that could be read by `found`, but not by the configured id.
pub(super) fn proven_id(
    creation: &Creation<'_>,
    evidence: &Evidence,
    found: &Candidate,
) -> Option<Observation> {
    let create = creation.operation;
    let own = pointer::of(create.unwraps) + &pointer::of_attribute(evidence.attribute);
    if found.selector == own && evidence.attribute.presence != Presence::Computed {
        let planned = at(creation.request.plan, evidence.name);
        return is_unrelated(planned, &Value::string(found.text.as_str()))
            .then(|| Observation::Attribute(evidence.name.to_owned(), Trait::AssignedId));
    }
    let path = creation.exchange.shown_text(&found.selector).to_string();
    let place = evidence::place(creation.resource.declaration, create, create.unwraps, path);
    Some(Observation::ReadByOtherId(place))
}
