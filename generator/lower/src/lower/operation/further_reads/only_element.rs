//! Reports a `*` in the `unwrap` of a further read, as in `*.item`. It looks like every element of a list, but selects the
//! only one, so the line reads nothing from a longer list.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, json_pointer};
use crate::lower::context::Context;
use crate::mapping::OperationMapping;
use crate::openapi::{Operation, Shape};
use crate::source::Position;
use tfsdk_conventions::PropertyPath;

/// `unwraps` points at something other than a list in the `response` of `call`.
pub fn report(
    context: Context<'_>,
    (call, response): (&Operation, &Position),
    entry: &OperationMapping,
    unwraps: &str,
    sink: &mut Sink,
) {
    let Some((outer, _)) = PropertyPath::new(unwraps).split_at_each() else {
        return;
    };
    let is_list = json_pointer::schema_at(context.api, response, outer)
        .is_some_and(|schema| matches!(infer::flat(context.api, &schema).shape, Shape::Array(_)));
    if !is_list || entry.unwrap.is_none() {
        return;
    }
    let message = format!(
        "`unwrap` reads nothing if `{}` returns several elements: in a further read, `*` selects the only one",
        call.call()
    );
    let help =
        "to read every element, end the path before `*`; to read the first, write `0` for `*`";
    sink.push(
        Diagnostic::warning(Code::MappingValue, message)
            .at_value(&entry.position.child("unwrap"), "")
            .help(help),
    );
}
