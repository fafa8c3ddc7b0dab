//! Works out which mapping key would fix a create that could not identify its object. Each finding is an
//! [`Observation`], which `failure/advice.rs` turns into a suggested line in the error.
//!
//! | Finding | Suggestion |
//! | --- | --- |
//! | The resource has a list and a configured `name` | `find` the object by that name |
//! | The response is `{"ref": "a1"}`, and `GET /drinks/a1` returns the object | Take the `id` from `/ref` |
//! | The request was `{"drink": {"name": …}}`, and reads return `{"name": …}` | `drink` is an envelope |
//! | The configured id was `tea`, and the API has chosen `7` | The id is computed |

use super::creation::Creation;
use super::response;
use crate::declaration::{Attribute, Kind, Presence};
use crate::failure::{Lookup, Observation, Trait};
use crate::resource::identity::evidence::{self, Candidate, Evidence, Source, WHOLE_BODY};
use crate::resource::identity::place;
use crate::resource::lookup::candidates;
use crate::value::{at, member, pointer};
use crate::wire::request::argument;
use crate::wire::response::parse_quietly;
use tfsdk::Value;
use tfsdk_conventions::{fold, id, secret};

/// With more values than this in a response, none is tried as the id.
const MAX_GUESSES: usize = 3;

/// Suggests a `find` lookup or a request envelope, for an id that is missing or does not lead to the new object.
pub(super) fn suggest_id_source(creation: &Creation<'_>) -> Option<Observation> {
    let lookup = lookup_by_name(creation).map(Observation::NoUsableId);
    lookup.or_else(|| request_envelope(creation))
}

/// A `find` lookup that searches the list for the configured name, unless the resource already has one.
pub(super) fn lookup_by_name(creation: &Creation<'_>) -> Option<Lookup> {
    let declaration = creation.declaration;
    if declaration.binding.find.is_some() {
        return None;
    }
    let list = declaration.binding.list.as_ref()?;
    let is_searchable = |attribute: &&Attribute| {
        let is_configured = member(creation.config, attribute.name).as_str().is_some();
        is_configured && attribute.returned && !attribute.sensitive && !attribute.write_only
    };
    let name_like = id::UNIQUE.iter().chain(id::DISPLAYED);
    let attribute = name_like
        .flat_map(|name| {
            declaration
                .attributes
                .iter()
                .filter(|attribute| attribute.name == *name)
        })
        .find(is_searchable)?;
    Some(Lookup {
        list: format!("{} {}", list.method.http(), list.path),
        property: pointer::of_attribute(attribute),
        attribute: attribute.name.to_owned(),
    })
}

/// Suggests an envelope if the only configured argument is an object such as `drink = { name = … }`, no read returns
/// `drink`, and the resource also has a top-level `name`.
fn request_envelope(creation: &Creation<'_>) -> Option<Observation> {
    let attributes = creation.declaration.attributes;
    let is_configured = |attribute: &&Attribute| !member(creation.config, attribute.name).is_null();
    let [only_argument] = Vec::from_iter(attributes.iter().filter(is_configured))[..] else {
        return None;
    };
    let Kind::Object(members) = only_argument.kind else {
        return None;
    };
    let is_also_top_level =
        |inner: &Attribute| attributes.iter().any(|outer| outer.name == inner.name);
    let is_envelope = !only_argument.returned
        && creation.operation.wraps.is_empty()
        && members.iter().any(is_also_top_level);
    is_envelope.then(|| Observation::RequestEnvelope(pointer::in_request(only_argument)))
}

/// Tries the other properties of a small response as the id, and suggests one that reads an object with the planned
/// values. An untested property is never suggested: it may be a task number and address someone else's object.
pub(super) async fn id_elsewhere(creation: &Creation<'_>, state: &Value) -> Option<Observation> {
    let (declaration, exchange) = (creation.declaration, creation.exchange);
    let guesses = untried_properties(creation)?;
    if guesses.candidates.len() > MAX_GUESSES {
        return None;
    }
    let found =
        candidates::first_confirmed(declaration, exchange, &guesses, state, creation.config)
            .await?;
    let path = found.candidate.selector.clone();
    let place = place::place(declaration, creation.operation, WHOLE_BODY, path);
    Some(Observation::ReadByOtherId(place))
}

/// The top-level strings and numbers of the response that could be an id, but are neither attributes nor candidates.
fn untried_properties(creation: &Creation<'_>) -> Option<Evidence> {
    let mut guesses = evidence::evidence(creation.declaration)?;
    let tried = response::id_candidates(creation).map_or_else(Vec::new, |tried| tried.candidates);
    let json = parse_quietly(&creation.accepted.response.body)?;
    for (name, value) in json.as_object()? {
        let Some(text) = value.scalar_text() else {
            continue;
        };
        let place = format!("/{}", pointer::escape(name));
        let mut attributes = creation.declaration.attributes.iter();
        let is_untried = !attributes.any(|attribute| pointer::of_attribute(attribute) == place)
            && !tried.iter().any(|candidate| candidate.text == text);
        let may_be_id =
            value.as_bool().is_none() && !text.contains(' ') && !secret::is_conceivable(name);
        // A suggestion is of no use if the message would have to mask or shorten the property's name.
        let is_printable = creation.exchange.shown_text(&place).as_str() == place;
        if is_untried && may_be_id && is_printable {
            guesses.add(text, Source::Hint, place);
        }
    }
    Some(guesses)
}

/// The suggestion for an object that could be read by `found`, but not by the configured id.
pub(super) fn proven_id(
    creation: &Creation<'_>,
    evidence: &Evidence,
    found: &Candidate,
) -> Option<Observation> {
    let create = creation.operation;
    let declared_place = pointer::of(create.unwraps) + &pointer::of_attribute(evidence.attribute);
    let is_argument = evidence.attribute.presence != Presence::Computed;
    // The mapping has the right property, and the API has stored another value there than the configured one.
    if found.selector == declared_place && is_argument {
        let planned = at(creation.plan, evidence.name);
        return is_unrelated(planned, &Value::string(found.text.as_str()))
            .then(|| Observation::Attribute(evidence.name.to_owned(), Trait::AssignedId));
    }
    let path = creation.exchange.shown_text(&found.selector).to_string();
    let place = place::place(creation.declaration, create, create.unwraps, path);
    Some(Observation::ReadByOtherId(place))
}

/// Whether the API has assigned an id, and has not respelled, truncated or extended the planned one. True for `tea` and
/// `7`; false for `Tea` and `tea-2`.
pub(super) fn is_unrelated(planned: &Value, assigned: &Value) -> bool {
    let [planned, assigned] = [planned, assigned].map(|id| fold(&argument(id).unwrap_or_default()));
    !has_part(&planned, &assigned) && !has_part(&assigned, &planned)
}

/// Whether `whole` contains `part`. One or two characters occur in any id by chance, so they count only at its start.
fn has_part(whole: &str, part: &str) -> bool {
    if part.len() > 2 {
        whole.contains(part)
    } else {
        whole.starts_with(part)
    }
}
