//! Lowers a request's `error`, which finds a failure in a successful response. It is stored as an expression, such as
//! `invoke.error`.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::lower::context::Context;
use crate::lower::reference::response_property::{self, Found};
use crate::mapping::{OperationMapping, ResourceMapping};
use crate::model::{Converts, Direction, Expression, Operation};

/// Checks that the response may have the property that the `error` of `request` names. A misspelled one would hide
/// every error.
pub fn check(
    context: Context<'_>,
    entry: &ResourceMapping,
    request: &OperationMapping,
    call: &Operation,
) -> Result<(), &'static str> {
    let position = request.position.child("error");
    let mut fields = entry.parts.error_fields.iter();
    let field = fields.find(|field| field.position == position);
    let response = (context.calls.of(context.api, call)).and_then(|one| one.success());
    let is_missing = field.zip(response).is_some_and(|(field, response)| {
        let pointer = response_property::pointer(&field.value);
        response_property::find(context.api, response, &pointer) == Found::Missing
    });
    match is_missing && !request.undocumented {
        true => Err(
            "the documented response has no such property; correct the path, or mark the operation as `undocumented`",
        ),
        false => Ok(()),
    }
}

/// The `error` of one request of an action or an ephemeral resource, if it has one.
pub fn of_invocation<'a>(
    context: Context<'_>,
    entry: &'a ResourceMapping,
    (step, request): (&'a str, &OperationMapping),
    call: &Operation,
    sink: &mut Sink,
) -> Option<Expression<'a>> {
    let position = request.position.child("error");
    let mut expressions = entry.parts.expressions.iter();
    let source = &expressions.find(|one| one.position == position)?.value;
    if let Err(why) = check(context, entry, request, call) {
        let message = format!("`error` cannot apply: {why}");
        sink.push(Diagnostic::error(Code::MappingValue, message).at(&position, ""));
    }
    let key = Converts::Body(step).key(Direction::Error);
    Some(Expression { key, source })
}
