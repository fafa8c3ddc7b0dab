//! Handles the headers that the provider fills itself: `If-Match` for optimistic locking, and `Idempotency-Key` for
//! safe retries.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer;
use crate::lexicon::credentials;
use crate::mapping::{Etag, OperationMapping, ResourceMapping};
use crate::model::{Argument, IfMatch, Operation, Operations, Reason};
use crate::openapi::{self, Location, Method, Parameter};

const IF_MATCH: &str = "if-match";
/// The header value in the mapping that asks for a random idempotency key.
const RANDOM: &str = "uuid";

/// Whether the provider itself fills the parameter.
pub fn fills(parameter: &Parameter) -> bool {
    let name = parameter.name.to_ascii_lowercase();
    parameter.location == Location::Header
        && (name == IF_MATCH || credentials::IDEMPOTENCY_HEADERS.contains(&name.as_str()))
}

/// Sets these headers on `call`, as the document and the mapping specify.
pub fn lower(
    operation: &openapi::Operation,
    entry: Option<&OperationMapping>,
    call: &mut Operation,
) {
    let random: Vec<String> = entry
        .iter()
        .flat_map(|entry| &entry.headers)
        .filter(|(_, value)| *value == RANDOM)
        .map(|(name, _)| name.clone())
        .collect();
    for name in &random {
        call.headers.remove(name);
    }
    let is_given = |call: &Operation, name: &str| {
        let mut given = call.headers.keys();
        given.any(|given| given.eq_ignore_ascii_case(name))
    };
    let filled = operation.parameters.iter().filter(|one| fills(one));
    for parameter in filled.filter(|_| operation.method != Method::Get) {
        if is_given(call, &parameter.name) {
            continue;
        }
        if parameter.name.eq_ignore_ascii_case(IF_MATCH) {
            call.if_match = Some(match parameter.required {
                true => IfMatch::Needed,
                false => IfMatch::Known,
            });
        } else {
            call.idempotency_key.clone_from(&parameter.name);
        }
    }
    if let Some(name) = random.into_iter().next() {
        call.idempotency_key = name;
    }
}

/// Applies the mapping's `etag`, and stops filling the headers that have become attributes.
pub fn settle(
    entry: Option<&ResourceMapping>,
    operations: &mut Operations,
    reasons: &mut Vec<Reason>,
    sink: &mut Sink,
) {
    // A new object has no version yet.
    operations.create.if_match = None;
    let stated = entry.and_then(|entry| entry.etag.as_ref());
    let mut changes: Vec<&mut Operation> = operations
        .update
        .iter_mut()
        .chain(&mut operations.delete)
        .collect();
    match stated.map(|stated| &stated.value) {
        Some(Etag::Required)
            if let Some(stated) = stated
                && changes.is_empty() =>
        {
            let text = "`etag` does not apply: this resource has no update or delete operation";
            sink.push(
                Diagnostic::error(Code::MappingUnmatched, text)
                    .at_value(&stated.position, "set here")
                    .help("remove `etag`"),
            );
        }
        Some(Etag::Required) => {
            for call in &mut changes {
                call.if_match = Some(IfMatch::Needed);
            }
        }
        Some(Etag::Never) => {
            for call in &mut changes {
                call.if_match = None;
            }
        }
        Some(Etag::Auto | Etag::Field(_)) | None => {}
    }
    changes.extend(operations.then.iter_mut().map(|then| &mut then.call));
    changes.push(&mut operations.create);
    for call in changes {
        let taken: Vec<String> = call
            .headers
            .iter()
            .filter(|(_, value)| matches!(value, Argument::Attribute(_) | Argument::Styled { .. }))
            .map(|(name, _)| name.to_ascii_lowercase())
            .collect();
        if taken.iter().any(|name| name == IF_MATCH) {
            call.if_match = None;
        }
        if taken.contains(&call.idempotency_key.to_ascii_lowercase()) {
            call.idempotency_key.clear();
        }
        if matches!(call.if_match, Some(IfMatch::Known | IfMatch::Needed)) {
            let because = match stated.map(|stated| &stated.value) {
                Some(Etag::Required) => "the mapping sets `etag: required`".to_owned(),
                _ => format!("`{}` takes `If-Match`", call.call()),
            };
            reasons.push(infer::reason("call.if_match", because));
        }
    }
}
