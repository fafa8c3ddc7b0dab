//! Handles a create whose new id has no known source, so that no later request could address the object.

use crate::diagnostic::Sink;
use crate::infer;
use crate::lower::decided::{self, EntryKey};
use crate::lower::reference::response_property::{self, Wanted};
use crate::mapping::{Id, ResourceMapping};
use crate::model::{Attribute, PlanRule, Presence, Sent, Told};
use crate::openapi::{Api, Operation, Shape};
use crate::source::Position;

/// Whether the provider may learn the id at run time in a way that no schema shows.
pub fn may_be_discovered(api: &Api, create: &Operation, entry: Option<&ResourceMapping>) -> bool {
    entry.is_some_and(looks_it_up)
        || has_location(create)
        || is_open_response(api, create.success())
}

/// Makes an optional id that the create accepts required.
pub fn require(id: &mut Attribute) {
    let is_taken = id.presence == Presence::OptionalComputed
        && matches!(id.sent, Sent::Always | Sent::OnCreate);
    if is_taken {
        (id.presence, id.plan, id.default) = (Presence::Required, PlanRule::AsConfigured, None);
        id.reasons.push(infer::reason(
            "identity.only_configured",
            "a new object cannot be identified without it",
        ));
    }
}

/// Reports a mapping `id` that names a header or property which the create response lacks.
pub fn check_mapped(
    api: &Api,
    create: &Operation,
    entry: Option<&ResourceMapping>,
    sink: &mut Sink,
) {
    let Some(stated) = entry.and_then(|entry| entry.identity.id.as_ref()) else {
        return;
    };
    match &stated.value {
        Id::Told(Told::Header(name)) => {
            response_property::header(create, name, &stated.position, sink)
        }
        Id::Told(Told::Answer(_))
            if entry
                .and_then(|entry| entry.create.as_ref())
                .is_some_and(|one| one.undocumented) => {}
        Id::Told(Told::Answer(pointer)) => {
            let response = (create, create.success());
            let location = (pointer.as_str(), &stated.position);
            response_property::report(api, response, location, Wanted::Single, sink);
        }
        Id::Attributes(_) => {}
    }
}

/// Whether the mapping has a `find` or a wait, either of which may yield the id.
fn looks_it_up(entry: &ResourceMapping) -> bool {
    decided::in_entry(Some(entry), &[EntryKey::Find, EntryKey::Wait])
}

/// Whether the create documents a `Location` header, which the runtime reads the id from by default.
pub fn has_location(create: &Operation) -> bool {
    let successes = create
        .responses
        .iter()
        .filter(|response| response.status.starts_with('2'));
    let mut headers = successes.flat_map(|response| &response.headers);
    headers.any(|name| name.eq_ignore_ascii_case("location"))
}

/// Whether a response may have properties that the document does not name.
pub fn is_open_response(api: &Api, response: Option<&Position>) -> bool {
    let Some(response) = response else {
        return false;
    };
    let schema = infer::flat(api, response);
    let schema = match &schema.shape {
        Shape::Array(Some(element)) => infer::flat(api, element),
        _ => schema,
    };
    let mut inside = schema.properties().iter();
    response_property::is_open(&schema)
        || inside.any(|one| response_property::is_open(&infer::flat(api, &one.schema)))
}
