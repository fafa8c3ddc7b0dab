//! Stops a regeneration in which the lock would keep a resource that leaves objects behind, or takes those of others,
//! without an error. No read verifies the key of such a resource, so the mapping must state it.
//!
//! | The locked resource | Example |
//! | --- | --- |
//! | Takes the id of the parent that its create returns | `POST /barns/{barn_id}/alarms` returns the barn |
//! | Has another key than inference finds | `DELETE /meters/{meter_id}` gets `name`, and not `acme_id` |
//! | Is a singleton, and writes one element of the list that it reads | `PUT /memberships {"userId": …}` |

use crate::diagnostic::{Code, Diagnostic};
use crate::lower::context::Subject;
use crate::lower::decided::{self, EntryKey};
use crate::lower::identity::untracked;
use crate::model::Resource;
use crate::{infer, naming};
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// The error for a `resource` without a read whose delete gets a value of its parent.
pub fn refuse_id_of_parent(subject: Subject<'_>, resource: &Resource) -> Option<Diagnostic> {
    let create = subject.context.operation(subject.proposal.create)?;
    if resource.operations.read.is_some() {
        return None;
    }
    let parameter = untracked::filled_by_parent(subject, create, resource)?;
    let message = format!(
        "`{}` returns the parent, whose id the lock takes for the `{{{parameter}}}` of a new `{}`, so a destroy leaves the object behind",
        create.call(),
        subject.proposal.name
    );
    let help = format!(
        "if the response has the object's own id, write its location as in {}; otherwise list `{}` under `ignore`, which removes the resource",
        id_line(subject, "/LOCATION"),
        create.call()
    );
    let error = Diagnostic::error(Code::BreakingChange, message);
    Some(
        error
            .at(&create.position, "this returns the parent")
            .help(help),
    )
}

/// The error for a `merged` resource without a read whose delete gets another attribute than the `inferred` one.
pub fn refuse_unverified_key(
    subject: Subject<'_>,
    inferred: &Resource,
    merged: &Resource,
) -> Option<Diagnostic> {
    let delete = merged.operations.delete.as_ref()?;
    let parameter = infer::parameters(&delete.path).pop()?;
    let locked = delete.path_parameters.get(&parameter)?;
    let unlocked = inferred.operations.delete.as_ref()?;
    let found = unlocked.path_parameters.get(&parameter)?;
    let property = |resource: &Resource, name: &str| {
        let attribute = resource.attributes.find(name)?;
        Some(naming::fold(&attribute.wire))
    };
    let is_other_key = merged.key() == Some(locked)
        && inferred.key() == Some(found)
        && property(merged, locked) != property(inferred, found);
    if merged.operations.read.is_some() || !is_other_key {
        return None;
    }
    let message = format!(
        "the lock fills `{{{parameter}}}` of `{}` with `{locked}` instead of `{found}`, and no read can verify that, so destroying a `{}` may leave the object behind",
        delete.call(),
        subject.proposal.name
    );
    let help = format!(
        "write {}, or {} if the operation really takes that",
        id_line(subject, found),
        id_line(subject, locked)
    );
    Some(Diagnostic::error(Code::BreakingChange, message).help(help))
}

/// The error for a `resource` that reads a whole list, although it writes and deletes one element.
pub fn refuse_element_as_singleton(
    subject: Subject<'_>,
    resource: &Resource,
) -> Option<Diagnostic> {
    let (context, proposal) = (subject.context, subject.proposal);
    let read = resource.operations.read.as_ref()?;
    let is_stated = decided::in_entry(subject.user_entry(), &[EntryKey::Read]);
    let is_locked_as_a_whole =
        read.among.is_empty() && context.objects.pinned.was_resource(proposal);
    let create = &resource.operations.create;
    let has_own_key = read.parameters().any(|name| {
        resource.import.iter().any(|key| key == name)
            && create.parameters().all(|scope| scope != name)
    });
    if is_stated || has_own_key || !is_locked_as_a_whole {
        return None;
    }
    let property = infer::element_key(
        context.api,
        proposal.read?,
        proposal.create?,
        proposal.delete?,
    )?;
    let mut attributes = resource.attributes.iter();
    let (key, _) = attributes.find(|(_, attribute)| attribute.request_property() == property)?;
    if resource.import.contains(key) {
        return None;
    }
    let message = format!(
        "the lock takes `{}` for a singleton, but it is one element of `{}`, so a create may take over an existing one, and a new `{key}` leaves the old one behind",
        proposal.name,
        read.call()
    );
    let line = Suggestion::at(["resources", subject.entry_name(), "read"])
        .set("list", read.call())
        .set(
            "where",
            Value::object([(property, Value::from(key.as_str()))]),
        );
    let help = format!("write {line}");
    Some(Diagnostic::error(Code::BreakingChange, message).help(help))
}

fn id_line(subject: Subject<'_>, id: &str) -> Suggestion {
    Suggestion::at(["resources", subject.entry_name()]).set("id", id.to_owned())
}
