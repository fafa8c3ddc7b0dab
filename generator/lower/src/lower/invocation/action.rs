//! Lowers Terraform actions: the operations under the mapping's `actions`, and with `actions: auto` the unused POSTs
//! that create no object, such as `POST /servers/{id}/reboot`.

use super::{Response, keep_arguments};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, reason};
use crate::lexicon::operations;
use crate::lower::attribute::secret_examples;
use crate::lower::body::envelope;
use crate::lower::context::Context;
use crate::lower::field::secrets;
use crate::lower::invocation;
use crate::lower::lifecycle::polling::Polling;
use crate::lower::operation::stated_error;
use crate::lower::reference::lookup::{find, unmatched};
use crate::lower::schema::description;
use crate::mapping::{ActionMapping, Extent, OperationMapping, Placed};
use crate::model::{Action, Expressions, Fact, Kind, Provider};
use crate::naming;
use crate::openapi::{Api, Operation};
use crate::source::Position;
use std::collections::BTreeMap;
use tfsdk_conventions::collections::{IntoMap, OrderBy};

/// The default timeout in seconds, as for resources.
const DEFAULT_TIMEOUT: u64 = 20 * 60;

/// Adds all actions, and marks their operations in `used`. `is_open` says whether an unlisted operation may become one.
pub fn add(
    context: Context<'_>,
    provider: &mut Provider,
    used: &mut [bool],
    is_open: impl Fn(usize) -> bool,
    sink: &mut Sink,
) {
    let extent = context.mapping.generate.actions;
    if extent == Extent::None {
        return;
    }
    let api = context.api;
    for (name, entry) in &context.mapping.actions {
        let Some(index) = find(api, &entry.operation, sink) else {
            continue;
        };
        used[index] = true;
        match lower(context, name, index, Some(entry), sink) {
            Ok(action) => insert(context, provider, name, action),
            Err(because) => sink.push(
                Diagnostic::error(
                    Code::ResourceIncomplete,
                    format!("`{name}` cannot be an action: {because}"),
                )
                .at(&entry.position, "requested here")
                .help(
                    "name another operation, correct this one with an overlay, or remove the entry",
                ),
            ),
        }
    }
    if extent != Extent::Auto {
        return;
    }
    let open = (0..api.operations.len()).filter(|index| !used[*index] && is_open(*index));
    let inferred = infer::actions(api, open.collect());
    for (name, index) in context.objects.pinned.actions(api, inferred) {
        if context.mapping.actions.contains_key(&name) {
            continue;
        }
        if let Ok(action) = lower(context, &name, index, None, sink) {
            used[index] = true;
            insert(context, provider, &name, action);
        }
    }
}

fn insert(context: Context<'_>, provider: &mut Provider, name: &str, mut action: Action) {
    secret_examples::remove(&mut action.arguments);
    context.share(&mut action.arguments);
    let type_name = format!("{}_{name}", provider.name);
    provider.actions.insert(type_name, action);
}

/// Builds the action for the operation at `index`, or returns why it cannot be one. An inferred action has no `entry`.
fn lower(
    context: Context<'_>,
    name: &str,
    index: usize,
    entry: Option<&ActionMapping>,
    sink: &mut Sink,
) -> Result<Action, String> {
    let operation = &context.api.operations[index];
    let inferred = OperationMapping::at(&operation.position);
    let request_keys = entry.map_or(&inferred, |entry| &entry.operation);
    let mut invocation = invocation::lower(
        context,
        (name, index),
        (request_keys, entry.map(|entry| &entry.about)),
        Response::Printed,
        sink,
    )?;
    keep_arguments(&mut invocation.attributes);
    let rule = match entry {
        Some(_) => ("action.mapping", "the mapping lists it under `actions`"),
        None => (
            "action.post",
            "it is a POST below an object that creates no new object",
        ),
    };
    let mut reasons = vec![reason(rule.0, rule.1)];
    reasons.extend(invocation.dropped);
    let mut jq = Expressions::new();
    if let Some(entry) = entry {
        let (request, call) = (("invoke", &entry.operation), &invocation.call);
        if let Some(error) = stated_error::of_invocation(context, &entry.about, request, call, sink)
        {
            error.add_to(&mut jq, &mut reasons);
        }
    }
    let polling = Polling {
        api: context.api,
        calls: &[operation],
        attributes: &invocation.attributes,
    };
    for wait in entry.iter().flat_map(|entry| &entry.waits) {
        polling.report(wait, sink);
    }
    let waits: Vec<_> = entry
        .into_iter()
        .flat_map(|entry| entry.waits.iter().map(|wait| wait.value.clone()))
        .collect();
    let mut responses = operation.responses.iter();
    let accepted = responses.any(|response| response.status == "202");
    if accepted && waits.is_empty() {
        reasons.push(Fact::WaitUndecided.because(
            "the operation returns 202, and its completion cannot be detected: set `wait` in the \
             mapping",
        ));
    }
    let limit = entry.and_then(|entry| entry.timeout);
    let may_wait =
        !waits.is_empty() || crate::infer::long_running::may_return_task(context.api, operation);
    let limit = limit.or(may_wait.then_some(DEFAULT_TIMEOUT));
    let tells = match entry.and_then(|entry| entry.tell.as_ref()) {
        Some(places) => {
            for place in places {
                check_printed(context.api, operation, place, sink);
            }
            places.iter().map(|place| place.value.clone()).collect()
        }
        None => default_printed(context.api, (name, operation), request_keys),
    };
    Ok(Action {
        description: description::first([&operation.summary, &operation.description]),
        deprecated: description::deprecation(operation.deprecated),
        limit: limit.filter(|_| !invocation.attributes.contains_key("timeouts")),
        arguments: invocation.attributes.into(),
        call: invocation.call,
        from_provider: BTreeMap::new(),
        waits,
        polls: Vec::new(),
        tells,
        jq,
        reasons,
    })
}

fn default_printed(
    api: &Api,
    (name, operation): (&str, &Operation),
    entry: &OperationMapping,
) -> Vec<String> {
    let Some(response) = operation.success() else {
        return Vec::new();
    };
    let (pointer, response) = envelope::response(api, response, &name.into(), Some(entry));
    let places = scalar_paths(
        api,
        &response,
        &pointer.trim_start_matches('/').replace('/', "."),
    );
    let plain = places.iter().filter(|(_, secret)| !**secret);
    let last = |place: &str| place.rsplit('.').next().unwrap_or(place).to_owned();
    let mut printed: Vec<&String> = plain.map(|(place, _)| place).collect();
    printed.retain(|place| operations::PRINTED_BY_DEFAULT.contains(&last(place).as_str()));
    printed.order_by_key(|place| {
        operations::PRINTED_BY_DEFAULT
            .iter()
            .position(|one| *one == last(place))
    });
    printed.into_iter().cloned().collect()
}

/// The dotted paths of the scalar properties of `schema`, which is at `at`, and whether each may be a secret.
fn scalar_paths(api: &Api, schema: &Position, at: &str) -> BTreeMap<String, bool> {
    let schema = infer::flat(api, schema);
    let of = |property: &crate::openapi::Property| {
        let value = api.schema(&property.schema);
        let is_single = infer::is_single(&value.shape);
        let name = naming::property(&property.name).unwrap_or_default();
        let secret = secrets::is_likely(&name, &value, &Kind::String)
            || value.format == "password"
            || value.write_only;
        let place = match at {
            "" => property.name.clone(),
            at => format!("{at}.{}", property.name),
        };
        (is_single && !property.name.contains(['.', '/', '~', '*'])).then_some((place, secret))
    };
    schema.properties().iter().filter_map(of).into_map()
}

/// Reports a path under `tell` that is not a scalar of the response, or may be a secret.
fn check_printed(api: &Api, operation: &Operation, place: &Placed<String>, sink: &mut Sink) {
    let (mut schema, mut at) = (operation.success().cloned(), String::new());
    let mut parts: Vec<&str> = place.value.split('.').collect();
    parts.pop();
    for part in parts {
        let found = schema.map(|schema| infer::flat(api, &schema));
        schema = found.and_then(|schema| Some(schema.property(part)?.schema.clone()));
        at = match at.as_str() {
            "" => part.to_owned(),
            before => format!("{before}.{part}"),
        };
    }
    let known = schema
        .map(|schema| scalar_paths(api, &schema, &at))
        .unwrap_or_default();
    match known.get(&place.value) {
        Some(false) => {}
        Some(true) => sink.push(
            Diagnostic::error(
                Code::MappingValue,
                format!(
                    "`{}` may be a secret, and `tell` prints values in Terraform's output",
                    place.value
                ),
            )
            .at_value(&place.position, "")
            .help("remove it from `tell`; use an ephemeral resource to pass on a secret"),
        ),
        None => {
            let message = format!(
                "the response of `{}` has no scalar at `{}`",
                operation.call(),
                place.value
            );
            let known = known.into_keys().collect();
            unmatched(sink, &place.position, message, &place.value, known);
        }
    }
}
