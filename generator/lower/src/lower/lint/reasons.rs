//! Completes a resource's reasons (the explanations that `gen explain` prints), so that each decision has one.
//!
//! These reasons only describe a result. The rules are in `operation::bodies` for envelopes, in `identity` for path
//! parameters, in `lifecycle::wait` for waits, and in `infer::operations` for a missing update.

use crate::diagnostic::Sink;
use crate::infer::{self, Form, Proposal, reason};
use crate::lower::decided::{self, EntryKey, OperationKey};
use crate::lower::operation::pagination;
use crate::mapping::ResourceMapping;
use crate::model::{Reason, Resource, Topic};
use crate::openapi::Api;

pub fn record(
    api: &Api,
    proposal: &Proposal,
    entry: Option<&ResourceMapping>,
    resource: &mut Resource,
) {
    let mut reasons = std::mem::take(&mut resource.reasons);
    if resource.element.is_none() {
        operations(api, proposal, entry, &mut reasons);
    }
    for (then, switch) in resource.switches() {
        let occasion = match then.when.is_of_deletion() {
            true => "before the delete, ",
            false => "",
        };
        let because = format!("{occasion}`{}` {switch}", then.call.call());
        reasons.push(reason("mapping.sets", because));
    }
    envelopes(resource, &mut reasons);
    let bindings = bindings(api, proposal, resource);
    for (position, (parameter, name)) in bindings.iter().enumerate() {
        let rule = match position + 1 == bindings.len() && proposal.form == Form::Item {
            true => "identity.path_parameter",
            false => "parent.path_parameter",
        };
        reasons.push(reason(rule, format!("`{name}` fills `{{{parameter}}}`")));
    }
    if decided::in_entry(entry, &[EntryKey::Wait]) {
        reasons.push(reason("wait.mapping", "the mapping sets `wait`"));
    } else if !reasons.iter().any(|one| one.is_about(Topic::WAIT)) {
        reasons.push(reason(
            "wait.none",
            "no status code or status property indicates an asynchronous operation",
        ));
    }
    if let (Some(list), Some(read)) = (proposal.list, &resource.operations.read) {
        let (list, entry) = (
            &api.operations[list],
            entry.and_then(|entry| entry.list.as_ref()),
        );
        // Only the reason is needed: pagination was already decided, and its errors reported.
        let paged = pagination::decide(api, list, entry, &mut read.clone(), &mut Sink::default());
        let none = || reason("pagination.none", "the list has no recognized pagination");
        reasons.push(paged.unwrap_or_else(none));
    }
    resource.reasons = reasons;
}

/// Replaces the reasons for inferred operations that the mapping has overruled.
fn operations(
    api: &Api,
    proposal: &Proposal,
    entry: Option<&ResourceMapping>,
    reasons: &mut Vec<Reason>,
) {
    let mapped = entry.map(|entry| {
        [
            &entry.create,
            &entry.read,
            &entry.update,
            &entry.delete,
            &entry.list,
        ]
    });
    let steps = [
        (Topic::CREATE, proposal.create),
        (Topic::READ, proposal.read),
        (Topic::UPDATE, proposal.update),
        (Topic::DELETE, proposal.delete),
        (Topic::LIST, proposal.list),
    ];
    for (position, (step, chosen)) in steps.into_iter().enumerate() {
        let stated = mapped.and_then(|all| all[position].as_ref());
        let is_named = decided::in_operation(stated, &[OperationKey::Call]);
        if is_named || chosen.is_none() {
            reasons.retain(|one| !(one.is_about(step) && proposal.reasons.contains(one)));
        }
        if is_named && let Some(index) = chosen {
            let because = format!("the mapping names `{}`", api.operations[index].call());
            reasons.push(step.because("mapping", because));
        }
    }
    if proposal.update.is_none() {
        reasons.push(reason("update.none", "no operation is used to update it"));
    }
}

fn envelopes(resource: &Resource, reasons: &mut Vec<Reason>) {
    let (operations, before) = (&resource.operations, reasons.len());
    for (call, wrap_rule, unwrap_rule) in [
        (Some(&operations.create), "create.wrap", "create.unwrap"),
        (operations.read.as_ref(), "read.wrap", "read.unwrap"),
        (operations.update.as_ref(), "update.wrap", "update.unwrap"),
    ] {
        let Some(call) = call else { continue };
        for (rule, body, place) in [
            (wrap_rule, "request", &call.wraps),
            (unwrap_rule, "response", &call.unwraps),
        ] {
            if !place.is_empty() {
                let because = format!("the {body} is an envelope around `{place}`");
                reasons.push(reason(rule, because));
            }
        }
    }
    if reasons.len() == before {
        reasons.push(reason(
            "unwrap.none",
            "requests and responses have no envelope",
        ));
    }
}

/// The parameters of the object's path in their order, each with the attribute that fills it.
pub fn bindings(api: &Api, proposal: &Proposal, resource: &Resource) -> Vec<(String, String)> {
    let own = &resource.operations;
    let read = own.read.as_ref().filter(|_| proposal.read.is_some());
    let call = read.or(own.delete.as_ref()).or(own.update.as_ref());
    let bound = infer::parameters(infer::path(api, proposal))
        .into_iter()
        .filter_map(|parameter| {
            let name = call?.path_parameters.get(&parameter)?.clone();
            Some((parameter, name))
        });
    bound.collect()
}
