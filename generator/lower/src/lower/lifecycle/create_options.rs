//! Finds the arguments that stay out of updates although the mapping has `replace: false`.
//!
//! These are all that no update can send, and the *options* of the create: no read shows them, and they are
//! no secrets. A lock that sends one keeps doing so, and a note says what applies.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::lower::context::Subject;
use crate::lower::decided::{self, Aspect};
use crate::lower::overrides::renaming;
use crate::model::{Attribute, Body, Presence, Resource, Returned, Sent, When};
use tfsdk_conventions::secret;
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// Their addresses.
pub fn find(subject: Subject<'_>, resource: &Resource, sink: &mut Sink) -> Vec<String> {
    let Some(entry) = subject.entry else {
        return Vec::new();
    };
    let mut addresses = Vec::new();
    for (key, stated) in &entry.attributes {
        if stated.replace != Some(false) || !stated.replace_when.is_empty() {
            continue;
        }
        let address = renaming::followed(key, entry);
        let Some(attribute) = resource.attributes.find(&address) else {
            continue;
        };
        let is_option = is_option(attribute) && !stated.is_undocumented();
        let was_updated = subject.context.objects.pinned.was_updated(key);
        let stays = match &resource.operations.update {
            _ if is_named_after_create(resource, &address) => false,
            None => {
                is_option && !was_updated && matches!(attribute.sent, Sent::Always | Sent::OnCreate)
            }
            Some(_) if attribute.sent != Sent::OnCreate => false,
            Some(update) if !update.sends_object() => true,
            Some(_) if is_option => {
                let note = match was_updated {
                    true => sent_note(subject, resource, key, &address),
                    false => unsent_note(subject, key, &address),
                };
                sink.push(note.at(&stated.position.child("replace"), ""));
                !was_updated
            }
            Some(_) => false,
        };
        if stays {
            addresses.push(address);
        }
    }
    addresses
}

/// Whether a parameter of the update, or the body of a later `then`, has the attribute.
fn is_named_after_create(resource: &Resource, address: &str) -> bool {
    let operations = &resource.operations;
    let mut inputs = operations.update.iter().flat_map(|update| update.inputs());
    let mut later = operations
        .then
        .iter()
        .filter(|then| then.when != When::Create);
    inputs.any(|name| name == address) || later.any(|then| then.carried().contains(&address))
}

fn is_option(attribute: &Attribute) -> bool {
    let is_secret = |attribute: &Attribute| {
        let name = crate::naming::attribute(&attribute.wire).unwrap_or_default();
        let is_likely =
            !decided::on_attribute(attribute, Aspect::Sensitivity) && secret::is_likely(&name);
        attribute.sensitive || attribute.write_only || is_likely
    };
    attribute.returned == Returned::Never
        && attribute.presence.is_argument()
        && !is_secret(attribute)
        && !attribute.kind.contains(is_secret)
}

fn unsent_note(subject: Subject<'_>, key: &str, address: &str) -> Diagnostic {
    let message = format!(
        "updates do not send `{address}`, so a change of it does nothing: only the create takes it, and no read returns it"
    );
    let line = Suggestion::attribute(&subject.proposal.name, key)
        .set("undocumented", true)
        .set("read", "never");
    Diagnostic::note(Code::MappingValue, message)
        .help(format!("if the update takes it too, write {line}"))
}

fn sent_note(subject: Subject<'_>, resource: &Resource, key: &str, address: &str) -> Diagnostic {
    let message = format!(
        "updates send `{address}` because the lock does, although the document has it only in the create"
    );
    let remedy = match body_without(subject, resource, address) {
        Some(line) => format!("write {line}"),
        None => {
            let line = Suggestion::attribute(&subject.proposal.name, key).set("replace", true);
            format!("generate once with {line}, and then restore `false`")
        }
    };
    Diagnostic::note(Code::MappingValue, message)
        .help(format!("to let a change of it do nothing, {remedy}"))
}

/// The line that lists the other arguments of the update; `None` if no list can describe that body.
fn body_without(subject: Subject<'_>, resource: &Resource, address: &str) -> Option<Suggestion> {
    let body = &resource.operations.update.as_ref()?.body;
    if address.contains('.') || matches!(body, Body::Fixed(_) | Body::Echo | Body::JsonPatch) {
        return None;
    }
    let updated = resource.attributes.iter().filter(|(name, attribute)| {
        let is_stated = attribute.sent == Sent::OnCreate && !attribute.replaces;
        let is_sent = is_stated || matches!(attribute.sent, Sent::Always | Sent::OnUpdate);
        is_sent && attribute.presence != Presence::Computed && *name != address
    });
    let names = Value::list(updated.map(|(name, _)| name.as_str()));
    let update = Value::object([("body", names)]);
    Some(Suggestion::resource(&subject.proposal.name).set("update", update))
}
