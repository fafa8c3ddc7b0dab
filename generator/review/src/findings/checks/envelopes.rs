//! Are the arguments read back at the level at which they are sent? If not, one body has an envelope that the model
//! takes for a part of the object.

use crate::audit::subject::{Member, Subject, pointer};
use crate::audit::{Finding, Kind, Repair};
use crate::fit::Role;
use crate::fit::body::Body;
use crate::model::{self, Attribute, Presence};
use crate::naming::fold;
use crate::openapi::Api;
use gen_input::mapping::keys::ResourceKey;
use tfsdk_conventions::suggestion::Value;

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    let arguments = subject.members.iter().filter(|one| {
        one.outer.is_empty()
            && one.is_sent_argument()
            && !one.attribute.sensitive
            && !one.attribute.inline
    });
    let arguments = Vec::from_iter(arguments);
    let in_request = arguments
        .iter()
        .filter_map(|one| request_envelope(subject, one));
    Vec::from_iter(
        in_request
            .chain(response_envelope(subject, &arguments))
            .chain(false_envelope(subject, &arguments)),
    )
}

/// Whether `body` has most of the properties that send `attributes`.
fn has_most(api: &Api, body: &Body, attributes: &[&Attribute]) -> bool {
    let names = Vec::from_iter(body.names(api).iter().map(|name| fold(name)));
    let shared = attributes
        .iter()
        .filter(|one| names.contains(&fold(&one.request_property())));
    2 * shared.count() > attributes.len()
}

/// An object argument that is never read, while the read has its members at the top.
fn request_envelope(subject: &Subject<'_>, argument: &Member<'_>) -> Option<Finding> {
    let attribute = argument.attribute;
    let members = attribute.kind.object()?;
    let is_batch = !matches!(attribute.kind, model::Kind::Object(_));
    if is_batch && subject.arguments().any(|one| one.attribute.is_readable()) {
        return None;
    }
    // An optional object beside required properties is one of the object's own.
    let is_required = |one: &Member<'_>| one.in_request(subject.api, &subject.sent).is_required;
    if !is_required(argument) && subject.arguments().any(is_required) {
        return None;
    }
    let members = members
        .values()
        .filter(|one| one.presence != Presence::Computed && !one.sensitive);
    let members = Vec::from_iter(members);
    // A reference has an `id` and a `name` too.
    let is_own = |name: &str| {
        subject
            .resource
            .attributes
            .get(name)
            .is_some_and(|one| one.presence == Presence::Computed)
    };
    let copies = members.iter().filter(|one| {
        one.wire != "id" && is_own(&crate::naming::property(&one.wire).unwrap_or_default())
    });
    if attribute.is_readable()
        || attribute.is_mapped()
        || copies.count() < members.len().min(2)
        || !has_most(subject.api, &subject.read, &members)
    {
        return None;
    }
    let property = attribute.request_property();
    let message = format!(
        "`{}` takes the object inside `{property}`, and the read returns it without that, so `{}` shows no drift",
        subject.create.documented.call(),
        argument.address
    );
    let mut place = pointer(&subject.create.call.wraps)
        .child(&property)
        .to_string();
    if is_batch {
        place.push_str("/0");
    }
    let writes = subject.steps.iter().filter(|step| {
        step.call.sends_object()
            && step
                .request(subject.api)
                .at(subject.api, &property)
                .exists()
    });
    let settings = writes.map(|step| {
        (
            step.key().to_owned(),
            Value::object([("wrap", place.as_str().into())]),
        )
    });
    let finding = Finding::new(
        Kind::BodyEnvelope,
        &property,
        &subject.create.documented.position,
        message,
    );
    Some(finding.repaired_by([Repair::Entry(settings.collect())]))
}

/// No argument is read back, although one property of the read's response has most of them.
fn response_envelope(subject: &Subject<'_>, arguments: &[&Member<'_>]) -> Option<Finding> {
    let api = subject.api;
    let read = subject.step(Role::Read)?;
    let arguments = Vec::from_iter(arguments.iter().map(|one| one.attribute));
    if arguments
        .iter()
        .any(|one| one.is_readable() || one.is_mapped())
    {
        return None;
    }
    let inside = |name: &String| subject.read.at(api, pointer("").child(name).as_str());
    let envelope = subject
        .read
        .names(api)
        .into_iter()
        .find(|name| has_most(api, &inside(name), &arguments))?;
    let message = format!(
        "`{}` returns the object inside `{envelope}`, so no drift is detected",
        read.documented.call()
    );
    let place = pointer(&read.call.unwraps).child(&envelope).to_string();
    let repairs = [
        Repair::entry(ResourceKey::Unwrap, place.as_str()),
        Repair::entry(ResourceKey::Read, Value::object([("unwrap", place.into())])),
    ];
    Some(
        Finding::new(
            Kind::BodyEnvelope,
            &envelope,
            &read.documented.position,
            message,
        )
        .repaired_by(repairs),
    )
}

/// The read takes a part of the object for the object, although the whole response has the arguments.
fn false_envelope(subject: &Subject<'_>, arguments: &[&Member<'_>]) -> Option<Finding> {
    let api = subject.api;
    let read = subject.step(Role::Read)?;
    let part = pointer(&read.call.unwraps).segments().next()?;
    let arguments = Vec::from_iter(arguments.iter().map(|one| one.attribute));
    let whole = Body::response(api, Some(read.documented), "");
    let is_argument = arguments.iter().any(|one| one.request_property() == part);
    if !is_argument
        || !read.call.among.is_empty()
        || arguments.len() < 2
        || !has_most(api, &whole, &arguments)
    {
        return None;
    }
    let message = format!(
        "the object is read from `{}` in the response of `{}`, but `{part}` is one of its own properties",
        read.call.unwraps,
        read.documented.call()
    );
    let repair = Repair::entry(ResourceKey::Read, Value::object([("unwrap", "".into())]));
    Some(
        Finding::new(
            Kind::BodyEnvelope,
            &part,
            &read.documented.position,
            message,
        )
        .repaired_by([repair]),
    )
}
