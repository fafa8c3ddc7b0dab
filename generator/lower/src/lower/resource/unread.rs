//! Lowers resources that no operation reads, such as role bindings and some Speakeasy entities. Their state has what
//! the create and the update return.

use super::association;
use super::phases::from_crud;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer;
use crate::lower::attribute::extensions;
use crate::lower::body::unsupported;
use crate::lower::context::Subject;
use crate::lower::context::trial::{self, Isolation};
use crate::lower::decided::{self, EntryKey};
use crate::lower::identity::untracked;
use crate::lower::operation::crud::{Crud, Reading};
use crate::lower::operation::tasks;
use crate::model::{Fact, Resource, Sign};
use crate::openapi::{Operation, Shape};
use crate::source::Position;

/// Whether `create` is that of an entity which cannot be read, not even in a list.
pub fn applies<'a>(subject: Subject<'a>, create: &'a Operation, variant: Option<&str>) -> bool {
    let is_read_in_list = || {
        let trial = trial::run(subject.context, Isolation::Diagnostics, |_, sink| {
            from_crud(subject, &Crud::of(subject, create)?, variant, sink)
        });
        trial.valid().is_some()
    };
    if decided::in_entry(subject.entry, &[EntryKey::SkippedRead]) {
        return true;
    }
    let api = subject.context.api;
    (subject.proposal.is(Fact::Unread) || extensions::is_speakeasy_entity(api, create))
        && subject.proposal.read.is_none()
        && !decided::in_entry(subject.entry, &[EntryKey::Read])
        && !is_read_in_list()
}

/// Builds the resource from the create's response, or else its request, and warns that drift is not detected. Without
/// either body, builds an association.
pub fn lower<'a>(
    subject: Subject<'a>,
    create: &'a Operation,
    variant: Option<&str>,
    sink: &mut Sink,
) -> Result<Resource, String> {
    let (context, proposal) = (subject.context, subject.proposal);
    if decided::in_entry(subject.entry, &[EntryKey::SkippedRead])
        && let Some(refused) = unsupported::unsendable(create)
    {
        return Err(refused);
    }
    let is_object =
        |body: &&Position| matches!(infer::flat(context.api, body).shape, Shape::Object(_));
    let request = create.body().and_then(|body| body.schema.as_ref());
    // An empty object, as gRPC gateways have it, describes nothing.
    let has_fields = |body: &&Position| {
        !proposal.is(Fact::Unread) || !infer::flat(context.api, body).properties().is_empty()
    };
    let sent = request.map(|body| infer::flat(context.api, body));
    let task = tasks::in_place_of_object(context, create, &sent.unwrap_or_default());
    let response = create.success().filter(is_object).filter(has_fields);
    let response = response.filter(|_| task.is_none());
    let Some(response) = response.or(request.filter(has_fields)) else {
        return association::lower(subject, create, sink);
    };
    let [update, delete] = [proposal.update, proposal.delete].map(|one| context.operation(one));
    // The create stands in for the read while the attributes are lowered.
    let crud = Crud {
        create,
        reading: Reading {
            call: create,
            named: delete.or(update).unwrap_or(create),
            listed: None,
        },
        update,
        delete,
        response: response.clone(),
        raw_response: None,
    };
    let mut resource = from_crud(subject, &crud, variant, sink)?;
    resource.operations.read = None;
    if !context.objects.pinned.was_resource(proposal)
        && let Some(parameter) = untracked::filled_by_parent(subject, create, &resource)
    {
        return Err(format!(
            "`{}` returns the parent, so the `{{{parameter}}}` of a new object is unknown and a destroy would leave it",
            create.call()
        ));
    }
    // Without a read, only a task can be polled.
    let waits = &mut resource.waiting.waits;
    waits.retain(|wait| task.is_some() && !matches!(wait.sign, Sign::Attribute(_) | Sign::Gone));
    resource.soft_delete = None;
    let reason = infer::reason("read.nothing", "no operation reads or lists it");
    resource.reasons.push(reason);
    let missed = "changes outside Terraform are";
    report(subject, create, "object", missed, sink);
    Ok(resource)
}

pub fn report(subject: Subject<'_>, create: &Operation, noun: &str, missed: &str, sink: &mut Sink) {
    let name = &subject.proposal.name;
    let message = format!("no operation reads `{name}`, so {missed} not detected");
    let position = subject.entry.map_or(&create.position, |one| &one.position);
    let mut warning = Diagnostic::warning(Code::NoRead, message);
    warning.subjects = vec![name.clone()];
    sink.push(
        warning
            .at(position, format!("the {noun} created here cannot be read"))
            .help(
                "if a list returns it, name that operation as the `list` of the entry's `read`, with the properties \
                 that identify it under `where`; otherwise nothing can be done",
            ),
    );
}
