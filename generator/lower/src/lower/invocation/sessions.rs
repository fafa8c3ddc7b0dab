//! Infers ephemeral resources that the mapping does not list: a POST that returns a session or token which expires or
//! can be deleted.

use super::ephemeral;
use crate::diagnostic::Sink;
use crate::infer::{self, roles};
use crate::lower::attribute::secret_examples;
use crate::lower::context::Context;
use crate::lower::context::trial::{self, Isolation};
use crate::lower::reference::{lookup, operation_index};
use crate::mapping::{EphemeralMapping, Extent, OperationMapping, ResourceMapping};
use crate::model::{Fact, Presence, Provider};
use crate::naming;
use crate::openapi::{Api, Method};

/// Adds the inferred ephemeral resources if the mapping has `generate: {ephemeral: auto}`, and marks their operations
/// in `used`. `is_open` says which operations are available.
pub fn add(
    context: Context<'_>,
    provider: &mut Provider,
    used: &mut [bool],
    is_open: impl Fn(usize) -> bool,
    sink: &mut Sink,
) {
    let Context { api, mapping, .. } = context;
    if mapping.generate.ephemeral != Extent::Auto {
        return;
    }
    let called = operation_index::called(provider);
    let actions = action_operations(context);
    let free = (0..api.operations.len()).filter(|index| {
        let call = &api.operations[*index];
        is_open(*index)
            && !actions.contains(index)
            && roles::opens_session(call)
            && !called.contains(&operation_index::spelled(call))
    });
    for (name, open) in infer::actions(api, free.collect()) {
        let name = naming::singular(&name);
        let type_name = format!("{}_{name}", provider.name);
        let item = format!("{}/{{}}", infer::key(&api.operations[open].path));
        let close = context
            .calls
            .at(Method::Delete, &item)
            .filter(|index| is_open(*index));
        let own = entry(api, open, close);
        // A failure is not the mapping's fault: the operation stays under `skipped`.
        let trial = trial::run(context, Isolation::Diagnostics, |context, sink| {
            ephemeral::lower(context, &name, &own, sink)
        });
        let Some(Some(tried)) = trial.valid() else {
            continue;
        };
        let has_secret = tried
            .attributes
            .values()
            .any(|attribute| attribute.sensitive && attribute.presence == Presence::Computed);
        let expires_or_closes = tried.close.is_some() || tried.expires.is_some();
        if !has_secret || !expires_or_closes || provider.ephemeral.contains_key(&type_name) {
            continue;
        }
        let Ok(Some(mut session)) = ephemeral::lower(context, &name, &own, sink) else {
            continue;
        };
        session.reasons.retain(|one| !one.is(Fact::MappedEphemeral));
        session.reasons.push(infer::reason(
            "ephemeral.session",
            "a POST returns a secret that expires or can be revoked",
        ));
        secret_examples::remove(&mut session.attributes);
        context.share(&mut session.attributes);
        provider.ephemeral.insert(type_name, session);
        for index in close.into_iter().chain([open]) {
            used[index] = true;
        }
    }
}

/// The operations that the mapping lists as actions.
fn action_operations(Context { api, mapping, .. }: Context<'_>) -> Vec<usize> {
    let actions = mapping.actions.values();
    actions
        .filter_map(|action| lookup::find(api, &action.operation, &mut Sink::default()))
        .collect()
}

/// The mapping entry that would declare this ephemeral resource.
fn entry(api: &Api, open: usize, close: Option<usize>) -> EphemeralMapping {
    let call = |index: usize| {
        let operation = &api.operations[index];
        OperationMapping {
            call: Some(operation.call()),
            ..OperationMapping::at(&operation.position)
        }
    };
    let position = &api.operations[open].position;
    EphemeralMapping {
        position: position.clone(),
        open: call(open),
        renew: None,
        close: close.map(call),
        about: ResourceMapping::at(position),
        expires: None,
    }
}
