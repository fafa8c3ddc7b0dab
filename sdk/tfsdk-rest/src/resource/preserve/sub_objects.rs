//! Keeps the other settings of a sub-object that a follow-up request replaces. `PUT /repos/{id}/protection` with
//! `reviews` alone would reset `require_signed`, which the further read at the same path shows.

use super::before;
use super::unmanaged::{is_erased, unread};
use crate::declaration::Resource;
use crate::declaration::{Method, Operation};
use crate::exchange::{Exchange, PreRead, further_reads};
use crate::failure::Failure;
use crate::resource::switches;
use crate::resource::write::{self, Write};
use crate::value::{member, pointer};
use crate::wire::request::kept::{Kept, Reason};
use crate::wire::request::{Decision, View, is_json_object};
use tfsdk::value::json::Json;
use tfsdk_conventions::{PropertyPath, Template};

/// Has the read before the update include the further reads, if `then` would send an unconfigured value of theirs.
pub(crate) fn require_parts_for(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    then: &Operation,
    decision: &Decision,
) {
    let mut repeated = write::in_body(declaration, then)
        .filter(|attribute| !decision.effect(attribute).is_change());
    let has_unconfigured = repeated.any(|attribute| {
        before::is_from_further_read(declaration, attribute)
            && member(decision.content().config, attribute.name).is_null()
    });
    if has_unconfigured && View::of(then) == View::Whole {
        exchange.pre_read().require_parts();
    }
}

/// The further read of the sub-object that `write` replaces.
fn read_of_replaced(write: Write<'_>) -> Option<&'static Operation> {
    let resource = write.resource;
    let (exchange, then) = (write.exchange, write.operation);
    let is_replacing = then.method == Method::Put
        && is_json_object(then)
        && write::in_body(resource.declaration, then).next().is_some();
    if !resource.options.has_exact_writes
        || !is_replacing
        || exchange.is_main(then)
        || switches::switch_of(resource, then).is_some()
    {
        return None;
    }
    let read = further_reads::of(resource.declaration).find(|read| {
        read.method == Method::Get && read.wraps.is_empty() && has_same_shape(read.path, then.path)
    })?;
    // The names in the body and in the response are then unrelated.
    let is_converted = exchange
        .transforms
        .is_some_and(|all| all.rewrites_whole(then) || all.takes_response(read));
    (!is_converted).then_some(read)
}

async fn read_replaced(write: Write<'_>, read: &'static Operation) -> Result<Json, Failure> {
    further_reads::part(
        write.resource.declaration,
        write.exchange,
        read,
        write.arguments,
    )
    .await
}

/// Reads the sub-object that `write` replaces, and returns the properties for which the request has no attribute.
pub(crate) async fn settings_beside(write: Write<'_>) -> Result<PreRead, Failure> {
    let declaration = write.resource.declaration;
    let mut beside = PreRead::default();
    let Some(read) = read_of_replaced(write) else {
        return Ok(beside);
    };
    let object = read_replaced(write, read).await.map_err(unread)?;
    write.exchange.mask_undeclared_secrets(&object);
    let own = Vec::from_iter(
        write::in_body(declaration, write.operation).flat_map(|attribute| {
            [
                pointer::of_attribute(attribute),
                pointer::in_request(attribute),
            ]
        }),
    );
    let mut found = Vec::new();
    properties_outside(&own, "", &object, &mut found);
    let envelope = pointer::of(write.operation.wraps);
    for (place, value) in found {
        let property = Kept::new(format!("{envelope}{place}"), value.clone(), Reason::Unset);
        if property.can_be_sent(declaration.attributes, write.decision.content()) {
            beside.keep([property]);
        } else {
            beside.withhold([property]);
        }
    }
    Ok(beside)
}

/// After `write`, records which of the properties that it could not send back are lost.
pub(crate) async fn note_lost_beside(write: Write<'_>, beside: &mut PreRead) {
    let mut lost = beside.take_withheld();
    let (Some(read), false) = (read_of_replaced(write), lost.is_empty()) else {
        return;
    };
    if let Ok(object) = read_replaced(write, read).await {
        let after = pointer::wrap(write.operation.wraps, object);
        lost.retain(|property| {
            let now = after.pointer(&property.pointer).unwrap_or(&Json::Null);
            is_erased(
                [&property.value, now],
                beside.was_rejected(&property.pointer),
            )
        });
    }
    let paths = lost.iter().map(|property| property.pointer[1..].to_owned());
    write.exchange.omitted_secrets().add_paths(paths);
}

/// Whether two path templates differ at most in the names of their parameters.
fn has_same_shape(left: &str, right: &str) -> bool {
    let shape =
        |path: &str| {
            let segments = path.trim_end_matches('/').split('/');
            Vec::from_iter(segments.map(|segment| {
                (!Template::new(segment).has_parameters()).then(|| segment.to_owned())
            }))
        };
    shape(left) == shape(right)
}

/// Collects the outermost values below `at` that neither are nor contain one of the pointers `own`.
fn properties_outside<'j>(
    own: &[String],
    at: &str,
    json: &'j Json,
    found: &mut Vec<(String, &'j Json)>,
) {
    for (name, value) in json.as_object().into_iter().flatten() {
        let place = format!("{at}/{}", pointer::escape(name));
        if value.is_null() || own.iter().any(|own| own.is_empty() || *own == place) {
            continue;
        }
        if own
            .iter()
            .any(|own| PropertyPath::new(own).is_within(&place))
        {
            properties_outside(own, &place, value, found);
        } else {
            found.push((place, value));
        }
    }
}
