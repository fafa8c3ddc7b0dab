//! Ids that nothing tells: an object would be made that no later call could name.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer;
use crate::lower::context::Subject;
use crate::lower::reference::response_property::{self, Wanted};
use crate::mapping::{Id, ResourceMapping};
use crate::model::{Attribute, PlanRule, Presence, Sent, Told};
use crate::naming;
use crate::openapi::{Api, Operation, Shape};
use crate::source::Position;
use tfsdk_conventions::id;
use tfsdk_conventions::suggestion::Suggestion;

/// Tells that neither the answer to `create`, nor a header of it, nor the configuration has what
/// stands for the last parameter of `named`'s path.
pub fn report(subject: Subject<'_>, (create, named): (&Operation, &Operation), sink: &mut Sink) {
    let (resource, own) = (&subject.proposal.name, subject.own);
    let parameters = infer::parameters(&named.path);
    let Some(parameter) = parameters.last() else {
        return;
    };
    // An entry that is wrong may be the one which says where it is.
    if sink.has_errors() {
        return;
    }

    let said = own.and_then(|own| own.identity.id.as_ref());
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
    if let Some(said) = said {
        diagnostic = diagnostic.at(&said.position, "not found here either");
    }
    let others = "set `id` to an attribute, a header or a property path of the response, or name a list \
        that returns the object under `find`";
    let help = match new_id(subject, create) {
        Some(name) => {
            let line =
                Suggestion::resource(subject.entry()).set("id", infer::json_pointer::of(&[&name]));
            format!("if `{name}` in the response is that id, write {line}; otherwise {others}")
        }
        None => others.to_owned(),
    };
    sink.push(diagnostic.help(help));
}

/// The one property of the response that is named like the id of a new object, and not like that of a request or a task.
fn new_id(subject: Subject<'_>, create: &Operation) -> Option<String> {
    let api = subject.context.api;
    let noun = naming::words(&subject.proposal.noun)?;
    let is_own =
        |word: &String| noun.contains(word) || ["new", "created", "inserted"].contains(&&**word);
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

/// Whether a run may learn the id in a way that no schema shows.
pub fn may_be_told(api: &Api, create: &Operation, own: Option<&ResourceMapping>) -> bool {
    own.is_some_and(looks_it_up) || has_location(create) || may_tell(api, create.success())
}

/// Requires an id that a create may take and that nothing else tells. Whether it is such a one.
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

/// Tells of a place of the id that the answer to the create does not have.
pub fn said(api: &Api, create: &Operation, own: Option<&ResourceMapping>, sink: &mut Sink) {
    let Some(said) = own.and_then(|own| own.identity.id.as_ref()) else {
        return;
    };
    match &said.value {
        Id::Told(Told::Header(name)) => {
            response_property::header(create, name, &said.position, sink)
        }
        Id::Told(Told::Answer(_))
            if own
                .and_then(|own| own.create.as_ref())
                .is_some_and(|one| one.undocumented) => {}
        Id::Told(Told::Answer(pointer)) => {
            let answer = (create, create.success());
            let told = (pointer.as_str(), &said.position);
            response_property::report(api, answer, told, Wanted::Single, sink);
        }
        Id::Attributes(_) => {}
    }
}

/// Whether the mapping says how the object is found or what has to be awaited for that.
fn looks_it_up(own: &ResourceMapping) -> bool {
    own.identity.find.is_some() || own.waiting.waits.is_some()
}

/// Runs read the header unasked, so a document that names it tells the id.
pub fn has_location(create: &Operation) -> bool {
    let made = create
        .responses
        .iter()
        .filter(|response| response.status.starts_with('2'));
    let mut headers = made.flat_map(|response| &response.headers);
    headers.any(|name| name.eq_ignore_ascii_case("location"))
}

/// Whether an answer may have what the document does not name.
fn may_tell(api: &Api, answer: Option<&Position>) -> bool {
    let Some(answer) = answer else {
        return false;
    };
    let schema = infer::flat(api, answer);
    let schema = match &schema.shape {
        Shape::Array(Some(element)) => infer::flat(api, element),
        _ => schema,
    };
    let mut inside = schema.properties().iter();
    response_property::is_open(&schema)
        || inside.any(|one| response_property::is_open(&infer::flat(api, &one.schema)))
}
