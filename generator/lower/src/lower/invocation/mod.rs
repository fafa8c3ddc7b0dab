//! Lowers actions and ephemeral resources. Both invoke one operation, with attributes for its parameters and bodies.
//!
//! They are inferred only on request, because an arbitrary POST may do anything and an unclosed session stays open.

pub mod action;
pub mod ephemeral;
pub mod sessions;

use crate::diagnostic::Sink;
use crate::lower::attribute::construct;
use crate::lower::attribute::scope::{Scope, Updatable};
use crate::lower::attribute::tree::AttributeTree;
use crate::lower::body::{envelope, unsupported};
use crate::lower::context::Context;
use crate::lower::field::per_body::Shapes;
use crate::lower::operation::{filters, parameter, request};
use crate::lower::overrides::rules::Owner;
use crate::lower::overrides::{inapplicable, renaming};
use crate::lower::reference::stated_path;
use crate::mapping::{OperationMapping, ResourceMapping};
use crate::model::{
    Attribute, AttributeMap, Body, Equality, Kind, Operation, PlanRule, Presence, Reason, Returned,
    Sent, Topic,
};
use crate::openapi::{self, Location, Shape};
use crate::{infer, naming};
use std::collections::BTreeMap;

/// A lowered operation with the attributes of its request and, if kept, of its response.
pub struct Invocation {
    pub attributes: AttributeMap,
    pub call: Operation,
    /// The name of the attribute that fills each path parameter.
    pub bound: BTreeMap<String, String>,
    /// Properties that became no attributes, and why.
    pub dropped: Vec<Reason>,
}

/// Whether the response's properties become attributes too.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Response {
    Kept,
    /// An action has no result attributes; it can only print values.
    Printed,
}

/// Lowers the operation at `index`, or returns why its request cannot be built from attributes. `request_keys` are the
/// mapping's keys for the request, and `entry` has those for the attributes.
pub fn lower(
    context: Context<'_>,
    (name, index): (&str, usize),
    (request_keys, entry): (&OperationMapping, Option<&ResourceMapping>),
    response: Response,
    sink: &mut Sink,
) -> Result<Invocation, String> {
    let Context { api, servers, .. } = context;
    let call = &api.operations[index];
    if let Some(refused) = unsupported::unsendable(call) {
        return Err(refused);
    }
    envelope::report(api, call, Some(request_keys), sink);
    let (wrap, sent) = envelope::request(api, call, &name.into(), Some(request_keys));
    let mut dropped = unsupported::non_object_variants(api, call, "takes", sent.as_ref());
    let sent = sent.map(|schema| infer::flat(api, &schema));
    if let Some(schema) = sent.as_ref()
        && !matches!(schema.shape, Shape::Object(_))
    {
        return Err(format!(
            "the request body of `{}` is not a JSON object",
            call.call()
        ));
    }
    let returned = call.success().map(|schema| {
        let (pointer, schema) = envelope::response(api, schema, &name.into(), Some(request_keys));
        (pointer, infer::flat(api, &schema))
    });
    let kept = returned.as_ref().filter(|_| response == Response::Kept);
    let shapes = Shapes {
        create: sent.clone(),
        read: kept.map(|(_, schema)| schema.clone()),
        ..Shapes::default()
    };
    let first = shapes.first().map(|schema| schema.position.clone());
    let scope = Scope {
        objects: context
            .objects
            .fresh(context.objects.pinned.of(Some(index))),
        updatable: Updatable::Yes,
        ..context.scope(Vec::from_iter(first), name, entry)
    };
    let settings = context.rules.of(Owner::Call, &[name], &shapes, entry);
    let scope = settings.correct(&shapes, scope, None);
    let mut tree = AttributeTree::lower(api, &shapes, scope, name, sink);
    tree.prune(sink)?;
    dropped.extend(tree.take_dropped());
    let mut attributes = tree.attributes;
    let mut bound = bind_path(context, call, (request_keys, entry), name, &mut attributes)?;
    let mut lowered = request::lower(api, servers, call, &bound, Some(request_keys));
    request::wrap(&mut lowered, wrap);
    if sent.is_none() && request_keys.body.is_none() {
        lowered.body = Body::None;
    }
    if let Some((pointer, _)) = returned.filter(|_| response == Response::Kept) {
        lowered.unwraps = pointer;
    }
    filters::add(
        context,
        call,
        name,
        None,
        &mut lowered,
        &mut attributes,
        sink,
    );
    drop_lifecycle(&mut attributes);
    settings.apply(&mut attributes, sink);
    if let Some(entry) = entry {
        inapplicable::of_invocation(entry, name, sink);
        renaming::follow_call(&mut lowered, entry);
        bound.clone_from(&lowered.path_parameters);
    }
    Ok(Invocation {
        attributes,
        call: lowered,
        bound,
        dropped,
    })
}

/// Adds an attribute for each path parameter, and returns their names by parameter.
fn bind_path(
    context: Context<'_>,
    call: &openapi::Operation,
    (request_keys, entry): (&OperationMapping, Option<&ResourceMapping>),
    name: &str,
    attributes: &mut AttributeMap,
) -> Result<BTreeMap<String, String>, String> {
    let (stated, mut bound) = (
        stated_path::bound(Some(request_keys), call),
        BTreeMap::new(),
    );
    let is_in_entry = |name: &String| {
        let mut all = entry.iter().flat_map(|entry| &entry.attributes);
        all.any(|(own, keys)| own == name || keys.rename.as_ref() == Some(name))
    };
    for parameter in infer::parameters(&call.path) {
        let attribute = path_attribute(context, call, &parameter, name);
        let Some((mut name, attribute)) = attribute else {
            return Err(format!(
                "no Terraform name can be derived from `{{{parameter}}}`"
            ));
        };
        let computed = |one: &Attribute| one.presence == Presence::Computed;
        if attributes.get(&name).is_some_and(|one| !computed(one)) {
            name.push_str("_in_path");
        }
        // The mapping's placeholder leaves the response its own `id`.
        if let Some(written) = stated.get(&parameter)
            && attributes.contains_key(&name)
            && !attributes.contains_key(written)
            && !is_in_entry(written)
        {
            name.clone_from(written);
        }
        attributes.insert(name.clone(), attribute);
        bound.insert(parameter, name);
    }
    Ok(bound)
}

fn path_attribute(
    context: Context<'_>,
    call: &openapi::Operation,
    wire: &str,
    noun: &str,
) -> Option<(String, Attribute)> {
    let name = naming::root_property(wire, noun).ok()?.name;
    let Some(parameter) = call.parameter_in(Location::Path, wire) else {
        return construct::path_argument(call, wire, noun);
    };
    let mut attribute =
        parameter::attribute(context.api, parameter, &name, Presence::Required, None);
    if !attribute.kind.is_scalar() {
        attribute.kind = Kind::String;
        attribute.validators.clear();
    }
    Some((name, attribute))
}

/// Removes the decisions about plans, updates and replacement, which apply only to resources.
fn drop_lifecycle(attributes: &mut AttributeMap) {
    let later = [Topic::PLAN, Topic::REPLACE, Topic::SENT];
    for attribute in attributes.values_mut() {
        attribute.redecide(&later);
        if attribute.sent == Sent::OnCreate {
            attribute.sent = Sent::Always;
        }
        attribute.plan = PlanRule::AsConfigured;
        attribute.replaces = false;
        attribute.write_only = false;
        if let Some(members) = attribute.kind.object_mut() {
            drop_lifecycle(members);
        }
    }
}

/// Removes the computed attributes, which an action cannot have.
pub fn keep_arguments(attributes: &mut AttributeMap) {
    attributes.retain(|_, attribute| attribute.presence != Presence::Computed);
    for attribute in attributes.values_mut() {
        // The response is not read, so `returned` takes its default.
        attribute.returned = Returned::Always;
        if attribute.presence == Presence::OptionalComputed {
            attribute.presence = Presence::Optional;
        }
        if !matches!(attribute.kind, Kind::Json | Kind::Dynamic) {
            attribute.equality = Equality::Exact;
        }
        if let Some(members) = attribute.kind.object_mut() {
            keep_arguments(members);
            for member in members.values_mut() {
                if member.presence == Presence::Optional {
                    // The server applies the same default.
                    member.default = None;
                }
            }
        }
    }
}
