//! Handles a create whose new id has no known source, so that no later request could address the object.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer;
use crate::lexicon::ids;
use crate::lower::context::Subject;
use crate::lower::decided::{self, EntryKey};
use crate::lower::reference::response_property::{self, Wanted};
use crate::mapping::{Id, ResourceMapping};
use crate::model::{Attribute, PlanRule, Presence, Sent, Told};
use crate::naming;
use crate::openapi::{Api, Operation, Shape};
use crate::source::Position;
use tfsdk_conventions::id;
use tfsdk_conventions::suggestion::Suggestion;

/// Warns that the last path parameter of `named` is in neither the configuration nor the response of `create`.
pub fn report(subject: Subject<'_>, (create, named): (&Operation, &Operation), sink: &mut Sink) {
    let (resource, entry) = (&subject.proposal.name, subject.entry);
    let parameters = infer::parameters(&named.path);
    let Some(parameter) = parameters.last() else {
        return;
    };
    // An invalid mapping entry may be the one that locates the id.
    if sink.has_errors() || has_self_link(subject.context.api, create) {
        return;
    }

    let stated = entry.and_then(|entry| entry.identity.id.as_ref());
    let label = match create.unsupported().filter(|media| !media.is_empty()) {
        Some(media) => {
            format!("it returns `{media}`, which is not JSON, so `{{{parameter}}}` cannot be read")
        }
        None => format!("its response has no `{{{parameter}}}`"),
    };
    let mut diagnostic = Diagnostic::warning(
        Code::IdUntold,
        format!(
            "`{{{parameter}}}` of `{}` is in neither the request nor the response of `{}`, so a \
             new `{resource}` cannot be identified",
            named.path,
            create.call()
        ),
    )
    .at(&create.position, label);
    diagnostic.subjects = vec![resource.clone()];
    if let Some(stated) = stated {
        diagnostic = diagnostic.at(&stated.position, "not found here either");
    }
    let others = "set `id` to an attribute, a header or a property path of the response, or name a list \
        that returns the object under `find`";
    let help = match new_id(subject, create) {
        Some(name) => {
            let line = Suggestion::resource(subject.entry_name())
                .set("id", infer::json_pointer::of(&[&name]));
            format!("if `{name}` in the response is that id, write {line}; otherwise {others}")
        }
        None => others.to_owned(),
    };
    sink.push(diagnostic.help(help));
}

/// Whether the response has a link to the object, in which the provider finds the id.
fn has_self_link(api: &Api, create: &Operation) -> bool {
    create.success().is_some_and(|response| {
        infer::flat(api, response).properties().iter().any(|one| {
            id::is_self_link(&naming::fold(&one.name))
                && infer::flat(api, &one.schema).shape == Shape::String
        })
    })
}

/// The one property of the response that is named like the id of a new object, and not like that of a request or a task.
fn new_id(subject: Subject<'_>, create: &Operation) -> Option<String> {
    let api = subject.context.api;
    let noun = naming::words(&subject.proposal.noun)?;
    let is_own = |word: &String| noun.contains(word) || ids::NEW_ID_WORDS.contains(&&**word);
    let response = infer::flat(api, create.success()?);
    let mut ids = response.properties().iter().filter(|one| {
        let mut words = naming::words(&one.name).unwrap_or_default();
        words.pop().is_some_and(|last| id::OPAQUE.contains(&&*last))
            && words.iter().all(is_own)
            && matches!(
                infer::flat(api, &one.schema).shape,
                Shape::String | Shape::Integer
            )
    });
    let only = ids.next().filter(|_| ids.next().is_none())?;
    Some(only.name.clone())
}

/// Whether the provider may learn the id at run time in a way that no schema shows.
pub fn may_be_discovered(api: &Api, create: &Operation, entry: Option<&ResourceMapping>) -> bool {
    entry.is_some_and(looks_it_up)
        || has_location(create)
        || is_open_response(api, create.success())
}

/// Makes an optional id that the create accepts required. Returns whether it did.
pub fn require(id: &mut Attribute) -> bool {
    let is_taken = id.presence == Presence::OptionalComputed
        && matches!(id.sent, Sent::Always | Sent::OnCreate);
    if is_taken {
        (id.presence, id.plan, id.default) = (Presence::Required, PlanRule::AsConfigured, None);
        id.reasons.push(infer::reason(
            "identity.only_configured",
            "a new object cannot be identified without it",
        ));
    }
    is_taken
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
fn is_open_response(api: &Api, response: Option<&Position>) -> bool {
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
