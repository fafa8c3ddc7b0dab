//! Changes the body for the next attempt, from the properties that the server's rejection names.
//!
//! | Rejection | Next attempt |
//! | --- | --- |
//! | "`created_at` is read-only", an unmanaged property that was sent back | Omits it, if an [`Omission`] allows that |
//! | "`size` is required", an unchanged argument that a `PATCH` omitted | Has it |
//! | "`region` is required", for which the state has no value | Has the value of a read |
//! | "Bad request" | None |

use super::Write;
use crate::client::observe::Adaptation;
use crate::declaration::{Attribute, Body, Wire};
use crate::exchange::ledger::Entry;
use crate::exchange::{Guarded, Omission, Refusal, Reply};
use crate::failure::{Failure, Observation, Rejection};
use crate::resource::preserve::{reads, repeat};
use crate::value::{member, pointer};
use crate::wire::request::kept::{Kept, Reason};
use crate::wire::request::{Phase, View, carries, is_secret, kind};

/// The arguments that the server has demanded of an earlier request of the operation in this RPC. A repair starts with them,
/// so that it is not rejected for the same reason.
pub(super) fn demanded_earlier(write: Write<'_>) -> Vec<&'static str> {
    let ledger = write.exchange.ledger();
    let adapted = ledger.accepted().filter(|entry| {
        entry.is_of(write.operation) && entry.adaptations.has(Adaptation::AddDemanded)
    });
    let sent = Vec::from_iter(adapted.flat_map(Entry::names));
    let omitted = omitted_arguments(write)
        .into_iter()
        .map(|argument| argument.name);
    omitted.filter(|name| sent.contains(name)).collect()
}

/// Drops or adds the properties that a rejection names. `None` if that gives no other request.
pub(super) async fn follow_rejection(
    write: Write<'_>,
    reply: &Reply,
    rejection: &Rejection,
    demanded: &mut Vec<&'static str>,
) -> Option<Adaptation> {
    let Reply::Refused(failure, refusal @ (Refusal::Other | Refusal::Conflict)) = reply else {
        return None;
    };
    let is_conflict = *refusal == Refusal::Conflict;
    // For the main request, any rejection drops a property. For a follow-up only a conflict does.
    // The unmanaged properties of its own sub-object are dropped by `object_attempt`.
    let may_drop = is_conflict || write.is_main();
    if may_drop
        && write
            .exchange
            .pre_read()
            .withhold_mentioned(omission(write, rejection))
    {
        return Some(Adaptation::DropNamedProperty);
    }
    // Only a rejection of the body, such as a 400 or a 422, can mean that a value is missing.
    if is_conflict || !failure.is_invalid_request() {
        return None;
    }
    let mut named = omitted_arguments(write);
    // A secret's name may be in a message for many reasons, and sending it may undo a rotation.
    named.retain(
        |argument| match is_secret(argument) || argument.kind.has(is_secret) {
            true => {
                rejection.demands(&property_of(argument))
                    && !write.decision.is_ignored(argument.name)
            }
            false => is_mentioned(rejection, argument),
        },
    );
    named.retain(|argument| !demanded.contains(&argument.name));
    if !named.is_empty() {
        demanded.extend(named.iter().map(|argument| argument.name));
        return Some(Adaptation::AddDemanded);
    }
    let has_added = Box::pin(add_demanded(write, rejection)).await;
    has_added.then_some(Adaptation::AddDemanded)
}

/// Reads the server's values of the omitted attributes that `rejection` names, and keeps them for the next attempt.
/// Returns whether it found any.
async fn add_demanded(write: Write<'_>, rejection: &Rejection) -> bool {
    let (resource, exchange, operation) = (write.resource, write.exchange, write.operation);
    let (arguments, decision) = (write.arguments, write.decision);
    let sent = decision.sent_by(operation);
    let mentioned = resource.declaration.attributes.iter().filter(|attribute| {
        can_copy_from_read(attribute)
            && carries(operation, attribute, Phase::Update)
            && !sent.contains(&attribute.name)
            && is_mentioned(rejection, attribute)
    });
    let mut pointers = Vec::from_iter(mentioned.map(pointer::in_request));
    // Each property is added once. If the server still names it, sending it again cannot help.
    pointers.retain(|pointer| !exchange.pre_read().was_demanded(pointer));
    if pointers.is_empty() || kind(operation) != Body::Changed {
        return false;
    }
    let Ok(Some(read)) = reads::read_object(resource, exchange, arguments).await else {
        return false;
    };
    let mut demanded = Vec::new();
    for pointer in pointers {
        if let Some(value) = read.json().pointer(&pointer)
            && !value.is_null()
        {
            demanded.push(Kept::new(pointer, value.clone(), Reason::Demanded));
        }
    }
    // A mask that is sent back would become the secret.
    demanded.retain(|property| !property.is_masked());
    let has_any = !demanded.is_empty();
    exchange.pre_read().keep(demanded);
    has_any
}

/// Whether responses have the attribute in the same property as requests.
fn can_copy_from_read(attribute: &Attribute) -> bool {
    attribute.returned && matches!(attribute.wire, Wire::Same(_)) && !attribute.inline
}

pub(crate) fn omission<'r>(write: Write<'_>, rejection: &'r Rejection) -> Omission<'r> {
    Omission {
        keeps_omitted: write.is_main() && write.resource.declaration.binding.keeps_omitted,
        ..Omission::after(rejection, write.exchange)
    }
}

/// Adds to the last rejection the line for another body, unless the server blames an argument that was sent. `guarded` has
/// the properties that the request only sends back.
pub(crate) fn with_body_advice(write: Write<'_>, reply: Reply, guarded: &Guarded) -> Reply {
    let Reply::Refused(failure, refusal) = reply else {
        return reply;
    };
    let is_unexplained = (failure.is_invalid_request() || failure.status() == Some(500))
        && !names_sent_argument(write, failure.rejection());
    let declaration = write.resource.declaration;
    let step = match write.decision.phase {
        Phase::Create => "create",
        Phase::Update => "update",
    };
    let suggest = |failure: Failure, condition: &str, body| {
        failure.suggest_if(
            condition,
            declaration.type_name,
            &Observation::NeedsBody([step, body]),
        )
    };
    let is_own_body = write.is_main() && declaration.binding.element.is_none();
    let failure = if guarded.is_mentioned || is_unexplained && !guarded.names.is_empty() {
        let names = write.exchange.shown_text(&guarded.names.join("`, `"));
        let rejects = format!("the API rejects `{names}`, which the request only sends back");
        if is_own_body && View::of(write.operation) == View::Whole {
            suggest(
                failure,
                &format!("{rejects}, and keeps what a request omits"),
                "changed",
            )
            .also_for_maintainer("If it does not, declare each with `undocumented` and `computed`.")
        } else {
            failure.for_maintainer(&format!("if {rejects}, mark it `readOnly` in an overlay."))
        }
    } else if is_own_body
        && is_unexplained
        && failure.is_invalid_request()
        && !omitted_arguments(write).is_empty()
    {
        suggest(
            failure,
            "the API needs all arguments in each update",
            "full",
        )
    } else {
        failure
    };
    Reply::Refused(failure, refusal)
}

/// The arguments with a value that a partial update omits. Empty if the document limits the properties of a request
/// (`maxProperties`), since the body has no room for them.
fn omitted_arguments(write: Write<'_>) -> Vec<&'static Attribute> {
    let (update, content) = (write.operation, write.decision.content());
    let is_partial_update = View::of(update) != View::Whole
        && kind(update) != Body::JsonPatch
        && content.phase == Phase::Update;
    if !is_partial_update || write.resource.declaration.binding.max_properties.is_some() {
        return Vec::new();
    }
    let sent = write.decision.sent_by(update);
    let attributes = write.resource.declaration.attributes.iter();
    let omitted = attributes.filter(|attribute| {
        attribute.is_argument()
            && !attribute.write_only
            && repeat::has_value(content, attribute)
            && !member(content.plan, attribute.name).is_unknown()
            && carries(update, attribute, Phase::Update)
            && !sent.contains(&attribute.name)
    });
    omitted.collect()
}

fn names_sent_argument(write: Write<'_>, rejection: &Rejection) -> bool {
    let sent = write.decision.sent_by(write.operation);
    let mut attributes = write.resource.declaration.attributes.iter();
    attributes.any(|attribute| sent.contains(&attribute.name) && is_mentioned(rejection, attribute))
}

/// Whether `rejection` mentions the attribute's property.
fn is_mentioned(rejection: &Rejection, attribute: &Attribute) -> bool {
    let property = property_of(attribute);
    !property.is_empty() && rejection.mentions(&property)
}

fn property_of(attribute: &Attribute) -> String {
    let pointer = pointer::in_request(attribute);
    pointer.rsplit('/').next().unwrap_or_default().to_owned()
}
