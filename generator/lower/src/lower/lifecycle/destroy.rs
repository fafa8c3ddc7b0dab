//! Decides what happens when Terraform destroys a resource: delete, forget or reset the object. Also adds
//! `deletion_protection`, and the body of the delete request.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, Form};
use crate::lower::context::{Context, Subject};
use crate::lower::operation::request;
use crate::lower::overrides::renaming::renamed;
use crate::mapping::ResourceMapping;
use crate::model::{
    Attribute, AttributeMap, Body, Fact, Kind, Literal, OnDestroy, PlanRule, Presence, Reason,
    Resource, Returned, Sent,
};
use crate::openapi::{Api, Method, Operation};
use tfsdk_conventions::collections::IntoMap;

/// The destroy policy. Without a delete operation objects are left behind, which is reported unless the mapping sets
/// `on_destroy` or the resource is a singleton.
pub fn decide(
    subject: Subject<'_>,
    create: &Operation,
    delete: Option<&Operation>,
    reasons: &mut Vec<Reason>,
) -> OnDestroy {
    let (context, proposal, entry) = (subject.context, subject.proposal, subject.entry);
    if let Some(policy) = entry.and_then(|entry| entry.on_destroy.clone()) {
        if let OnDestroy::Reset(values) = policy {
            let values = values.into_iter();
            let values = values.map(|(name, value)| (renamed(entry, &name).to_owned(), value));
            return OnDestroy::Reset(values.into_map());
        }
        return policy;
    }
    if delete.is_some() {
        return OnDestroy::Delete;
    }
    reasons.push(Fact::NoDelete.because("no operation deletes it"));
    if proposal.form != Form::Singleton {
        context
            .without_delete
            .note(&proposal.name, &create.position);
    }
    OnDestroy::Forget
}

const PROTECTION: &str = "deletion_protection";

/// Adds the `deletion_protection` attribute if the mapping sets `protect`. Returns its name, or an empty string.
pub fn protect(
    attributes: &mut AttributeMap,
    entry: Option<&ResourceMapping>,
    sink: &mut Sink,
) -> String {
    let Some(entry) = entry.filter(|entry| entry.protect) else {
        return String::new();
    };
    if attributes.contains_key(PROTECTION) {
        sink.push(
            Diagnostic::error(
                Code::NameCollision,
                format!("the resource already has an attribute `{PROTECTION}` from the API"),
            )
            .at(&entry.position.child("protect"), "requested here")
            .help("remove `protect`, or rename the other attribute"),
        );
        return String::new();
    }
    let attribute = Attribute {
        presence: Presence::OptionalComputed,
        plan: PlanRule::KeepsPriorValue,
        sent: Sent::Never,
        returned: Returned::Never,
        default: Some(Literal::Boolean(true)),
        description: "Prevents Terraform from destroying or replacing the resource. It is not \
                      sent to the API."
            .to_owned(),
        reasons: vec![infer::reason(
            "mapping.protect",
            "the mapping sets `protect`",
        )]
        .into(),
        wire: PROTECTION.to_owned(),
        kind: Kind::Boolean,
        ..Attribute::default()
    };
    attributes.insert(PROTECTION.to_owned(), attribute);
    PROTECTION.to_owned()
}

/// Sets the delete's body, and the mapping's `gone` (how the API reports a missing object) on the later requests.
pub fn settle(subject: Subject<'_>, delete: Option<&Operation>, resource: &mut Resource) {
    let Context { api, mapping, .. } = subject.context;
    let (operations, attributes) = (&mut resource.operations, &resource.attributes);
    if let (Some(delete), Some(call)) = (delete, &mut operations.delete)
        && call.body == Body::ByMethod
    {
        call.body = body(api, delete, attributes);
        request::supply_required_body(api, delete, call);
    }
    let entry = subject
        .entry
        .map(|entry| &entry.gone)
        .filter(|gone| !gone.is_empty());
    let gone = entry.unwrap_or(&mapping.defaults.gone);
    let optional = [operations.update.as_mut(), operations.delete.as_mut()];
    for operation in (operations.read.as_mut())
        .into_iter()
        .chain(optional.into_iter().flatten())
    {
        if operation.gone.is_empty() {
            operation.gone.clone_from(gone);
        }
    }
}

/// The body of a delete: the attributes that its schema names, if the body is required or the method is not `DELETE`.
fn body(api: &Api, delete: &Operation, attributes: &AttributeMap) -> Body {
    let is_delete = delete.method == Method::Delete;
    let needed = delete
        .request
        .as_ref()
        .is_some_and(|request| request.required);
    let schema = delete.body().and_then(|body| body.schema.as_ref());
    let schema = schema.filter(|_| needed || !is_delete);
    let schema = schema.map(|schema| infer::flat(api, schema));
    let properties = schema.as_ref().map(|schema| schema.properties());
    let has = |attribute: &Attribute| {
        let mut properties = properties.into_iter().flatten();
        properties.any(|property| property.name == attribute.request_property())
    };
    let named = attributes
        .iter()
        .filter(|(_, attribute)| has(attribute) && !attribute.write_only);
    let names: Vec<String> = named.map(|(name, _)| name.clone()).collect();
    match (names.is_empty(), is_delete) {
        (false, _) => Body::Only(names),
        (true, true) => Body::ByMethod,
        (true, false) => Body::None,
    }
}
