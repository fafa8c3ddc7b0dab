//! Says from the declaration which attributes an operation carries, in its body or as parameters. Updates use that to
//! pick their requests, and the checks to find a change that no request sends.
//!
//! | Follow-up | `attributes_set_by_follow_up` |
//! | --- | --- |
//! | `PUT /pets/{id}/owner` with `{"owner": …}` | `owner` |
//! | `POST /pets/{id}/size/{size}` | `size`, if no update's body has it |
//! | `POST /pets/{id}/rename?to={name.new-value}` | `name` |
//! | `POST /pets/{id}/reload`, with `Body::None` | All that the main update can send, so it follows a change of any |
//!
//! A `chain` is an attribute after those that contain it, such as `[login, password]`.

use crate::declaration::{Attribute, Body, Operation, Resource, Sent};
use crate::exchange::ledger::Entry;
use crate::wire;
use crate::wire::request::{Phase, address, carries, carries_nested, kind, parameter_addresses};
use tfsdk_conventions::placeholder::Side;

/// The top-level attributes that the body of an update or a follow-up can have. For an operation with `Body::None`,
/// they are those that the main update can send.
pub(crate) fn in_body(
    declaration: &'static Resource,
    operation: &Operation,
) -> impl Iterator<Item = &'static Attribute> {
    let attributes = declaration.attributes.iter();
    attributes.filter(|attribute| carries(operation, attribute, Phase::Update))
}

/// The attributes that a follow-up sets, in its body or as parameters, as in the table above.
pub(crate) fn attributes_set_by_follow_up(
    declaration: &'static Resource,
    follow_up: &Operation,
) -> impl Iterator<Item = &'static Attribute> + use<> {
    let mut attributes = Vec::from_iter(declaration.attributes);
    attributes.retain(|attribute| sets_by_parameter(declaration, follow_up, attribute));
    let has_only_parameters = kind(follow_up) == Body::None && !attributes.is_empty();
    if !has_only_parameters {
        // An attribute that is both a parameter and in the body is listed once.
        attributes.retain(|attribute| !carries(follow_up, attribute, Phase::Update));
        attributes.extend(in_body(declaration, follow_up));
    }
    attributes.into_iter()
}

/// Whether `operation` has neither a body nor a parameter with a new value, like `POST /pets/{id}/reload`.
pub(crate) fn has_no_values(declaration: &'static Resource, operation: &Operation) -> bool {
    let mut attributes = declaration.attributes.iter();
    kind(operation) == Body::None
        && !attributes.any(|attribute| sets_by_parameter(declaration, operation, attribute))
}

/// Whether a parameter of `operation` gives `attribute` a new value, and does not merely address the object.
pub(crate) fn sets_by_parameter(
    declaration: &'static Resource,
    operation: &Operation,
    attribute: &Attribute,
) -> bool {
    let is_settable = is_settable_only_by_parameter(declaration, attribute);
    parameters(declaration, operation).any(|address| match Side::New.of(address) {
        // `{name.new-value}` always stands for a new value. A plain `{size}` may only address the object.
        Some(name) => name == attribute.name,
        None => is_settable && address == attribute.name,
    })
}

/// Whether `attribute` can change in place, although no update's body has it, and is no part of the object's URL.
fn is_settable_only_by_parameter(declaration: &'static Resource, attribute: &Attribute) -> bool {
    let binding = declaration.binding;
    let mut addressing_operations = binding
        .read
        .iter()
        .chain(&binding.update)
        .chain(&binding.delete);
    attribute.is_argument()
        && attribute.returned
        && !attribute.replaces
        && matches!(attribute.sent, Sent::OnCreate | Sent::Never)
        && !wire::identity(declaration).contains(&attribute.name)
        && !addressing_operations
            .any(|operation| is_parameter(declaration, operation, &[attribute]))
}

/// Whether `operation` can send the last attribute of `chain`, in its body or as a parameter.
pub(crate) fn takes(
    declaration: &'static Resource,
    operation: &Operation,
    chain: &[&Attribute],
    phase: Phase,
) -> bool {
    takes_in_body(operation, chain, phase) || is_parameter(declaration, operation, chain)
}

fn takes_in_body(operation: &Operation, chain: &[&Attribute], phase: Phase) -> bool {
    // The body may be the value of one attribute, as in the upload of a file.
    let is_whole_body = operation
        .content
        .is_some_and(|content| content.attribute() == chain[0].name);
    kind(operation) != Body::None && (is_whole_body || carries_nested(operation, chain, phase))
}

/// Whether the request that the ledger's `entry` records really had the last attribute of `chain`. Unlike `takes`, this
/// knows what a partial body has omitted, and what an expression in the mapping has dropped.
pub(crate) fn had(declaration: &'static Resource, entry: &Entry, chain: &[&Attribute]) -> bool {
    if is_parameter(declaration, entry.operation, chain) {
        return true;
    }
    let dropped = &entry.decision.rewritten.dropped;
    let is_dropped = |depth| dropped.contains(&address(&chain[..=depth]));
    takes_in_body(entry.operation, chain, entry.decision.phase)
        && entry.has(chain[0])
        && !(0..chain.len()).any(is_dropped)
}

/// Whether a parameter of `operation` has the last attribute of `chain`, one of its members, or an attribute around it.
pub(crate) fn is_parameter(
    declaration: &'static Resource,
    operation: &Operation,
    chain: &[&Attribute],
) -> bool {
    parameters(declaration, operation).any(|address| {
        // `zip` stops at the shorter side, so `login` and `login.user` match in both directions.
        let mut steps = address.split('.').zip(chain);
        steps.all(|(name, attribute)| name == attribute.name)
    })
}

/// The addresses of the values in the path, query, headers and cookies of `operation`.
pub(crate) fn parameters(
    declaration: &'static Resource,
    operation: &Operation,
) -> impl Iterator<Item = &'static str> {
    let (attributes, binding) = (declaration.attributes, declaration.binding);
    parameter_addresses(operation, attributes, binding.path_parameters)
}

/// Whether no read shows the last attribute of `chain`.
pub(crate) fn is_unreadable(chain: &[&Attribute]) -> bool {
    chain
        .iter()
        .any(|attribute| !attribute.returned || attribute.write_only)
}
