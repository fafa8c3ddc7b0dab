//! Keeps the other settings of a sub-object that a follow-up `PUT` replaces. They come from the further read with the
//! same path.
//!
//! ```text
//! GET /repos/1/protection  {"reviews": 1, "require_signed": true}    only `reviews` is an attribute
//! PUT /repos/1/protection  {"reviews": 2, "require_signed": true}
//! ```

use super::before;
use super::reads::unread;
use crate::declaration::{Method, Operation, Resource};
use crate::exchange::{Exchange, PreRead, further_reads};
use crate::failure::Failure;
use crate::resource::switches;
use crate::resource::write::{self, Write};
use crate::value::{member, pointer};
use crate::wire::request::kept::{Kept, Reason};
use crate::wire::request::losses::{Cause, Loss};
use crate::wire::request::{Decision, View, is_json_object};
use std::collections::BTreeSet;
use tfsdk::value::json::Json;
use tfsdk_conventions::{PropertyPath, Template};

/// Reads the sub-object that `write` replaces, and returns the properties for which the request has no attribute. Fails
/// if one has a mask, which cannot be sent back. Empty for any other request.
pub(crate) async fn read_other_settings(write: Write<'_>) -> Result<PreRead, Failure> {
    let declaration = write.resource.declaration;
    let mut settings = PreRead::default();
    let Some(read) = read_operation(write) else {
        return Ok(settings);
    };
    let object = read_sub_object(write, read).await.map_err(unread)?;
    write.exchange.mask_undeclared_secrets(&object);
    // An attribute may have different pointers in the response and in the request.
    let mut managed = Vec::new();
    for attribute in write::in_body(declaration, write.operation) {
        managed.extend([
            pointer::of_attribute(attribute),
            pointer::in_request(attribute),
        ]);
    }
    let mut lost = BTreeSet::new();
    let envelope = pointer::of(write.operation.wraps);
    for (place, value) in properties_outside(&managed, "", &object) {
        let property = Kept::new(format!("{envelope}{place}"), value.clone(), Reason::Unset);
        if property.can_be_sent(declaration.attributes, write.decision.content()) {
            settings.keep([property]);
        } else if property.is_masked() {
            lost.insert(Loss {
                name: place[1..].replace('/', "."),
                cause: Cause::Masked,
                is_foreign: false,
                type_name: declaration.type_name,
                address: String::new(),
            });
        }
    }
    write::check::require_none(write, lost)?;
    Ok(settings)
}

/// Makes the read before the update include the further reads, if `follow_up` replaces a whole sub-object and would
/// repeat an unconfigured value from the state. Someone may have changed that value since the plan.
pub(crate) fn require_further_reads_for(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    follow_up: &Operation,
    decision: &Decision,
) {
    let repeats_unconfigured = write::in_body(declaration, follow_up).any(|attribute| {
        !decision.effect(attribute).is_change()
            && before::is_from_further_read(declaration, attribute)
            && member(decision.content().config, attribute.name).is_null()
    });
    if repeats_unconfigured && View::of(follow_up) == View::Whole {
        exchange.pre_read().require_parts();
    }
}

/// The further read of the sub-object that `write` replaces.
fn read_operation(write: Write<'_>) -> Option<&'static Operation> {
    if !replaces_sub_object(write) {
        return None;
    }
    // The read must have the same path, and no envelope of its own.
    let read = further_reads::of(write.resource.declaration).find(|read| {
        read.method == Method::Get
            && read.wraps.is_empty()
            && has_same_shape(read.path, write.operation.path)
    })?;
    // With an expression on either side, the names in the body and in the response are unrelated.
    if let Some(transforms) = write.exchange.transforms
        && (transforms.rewrites_whole(write.operation) || transforms.takes_response(read))
    {
        return None;
    }
    Some(read)
}

/// Whether `write` is a follow-up `PUT` of a JSON object with attributes. A switch, such as `PUT /pets/1/activate`, is
/// none.
fn replaces_sub_object(write: Write<'_>) -> bool {
    let operation = write.operation;
    operation.method == Method::Put
        && is_json_object(operation)
        && write::in_body(write.resource.declaration, operation)
            .next()
            .is_some()
        && !write.is_main()
        && switches::switch_of(write.resource, operation).is_none()
}

async fn read_sub_object(write: Write<'_>, read: &'static Operation) -> Result<Json, Failure> {
    further_reads::part(
        write.resource.declaration,
        write.exchange,
        read,
        write.arguments,
    )
    .await
}

/// Whether two path templates differ at most in the names of their parameters.
fn has_same_shape(left: &str, right: &str) -> bool {
    fn shape(path: &str) -> Vec<&str> {
        let segments = path.trim_end_matches('/').split('/');
        let blank_parameter = |segment| {
            if Template::new(segment).has_parameters() {
                "{parameter}"
            } else {
                segment
            }
        };
        segments.map(blank_parameter).collect()
    }
    shape(left) == shape(right)
}

/// The unmanaged values in `json`, which is at the pointer `base`, each with its pointer. If `/a/b` is `managed`, then
/// `{"a": {"b": 1, "c": 2}, "d": {"e": 3}}` has `/a/c` and `/d`.
fn properties_outside<'j>(
    managed: &[String],
    base: &str,
    json: &'j Json,
) -> Vec<(String, &'j Json)> {
    let mut unmanaged = Vec::new();
    for (name, value) in json.as_object().into_iter().flatten() {
        let place = format!("{base}/{}", pointer::escape(name));
        // The empty pointer is that of an attribute for the whole body.
        let is_managed = managed
            .iter()
            .any(|managed_place| managed_place.is_empty() || *managed_place == place);
        if is_managed || value.is_null() {
            continue;
        }
        let contains_managed = managed
            .iter()
            .any(|managed_place| PropertyPath::new(managed_place).is_within(&place));
        if contains_managed {
            unmanaged.extend(properties_outside(managed, &place, value));
        } else {
            unmanaged.push((place, value));
        }
    }
    unmanaged
}
