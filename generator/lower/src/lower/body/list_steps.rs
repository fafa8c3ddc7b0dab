//! Completes and checks the property paths of an operation that step through lists: `unwrap`, `where` and `wrap`.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, json_pointer};
use crate::lower::field::projection::EACH;
use crate::lower::reference::response_property::{self, Found};
use crate::mapping::OperationMapping;
use crate::openapi::{Api, Operation, Shape};
use crate::source::{Pointer, Position};
use tfsdk_conventions::PropertyPath;

/// Adds the `*` that the `unwrap` of a list omits: `boards.cards` is `boards.*.cards`.
pub fn complete_unwrap(api: &Api, operation: &Operation, entry: &mut OperationMapping) {
    let is_list = super::list_response::is_list(entry);
    if let (Some(unwrap), Some(response)) = (&mut entry.unwrap, operation.success())
        && is_list
        && !entry.undocumented
    {
        let stated = json_pointer::normalize(unwrap);
        let completed = with_each(api, response, &stated);
        if completed != stated && json_pointer::schema_at(api, response, &completed).is_some() {
            *unwrap = completed;
        }
    }
}

/// `pointer` with a `*` before each name that follows a list.
fn with_each(api: &Api, schema: &Position, pointer: &str) -> String {
    let mut completed = String::new();
    for step in Pointer::parse(pointer).segments() {
        let is_name = step != EACH && step.parse::<usize>().is_err();
        if is_name && is_array_at(api, schema, &completed) {
            completed += &json_pointer::of(&[EACH]);
        }
        completed += &json_pointer::of(&[step]);
    }
    completed
}

fn is_array_at(api: &Api, schema: &Position, pointer: &str) -> bool {
    let found = json_pointer::schema_at(api, schema, pointer);
    found.is_some_and(|found| matches!(api.schema(&found).shape, Shape::Array(_)))
}

/// Makes each `*` in `wrap` the only element of its list, and warns where there is no list.
pub fn complete_wrap(
    api: &Api,
    request: Option<&Position>,
    entry: &mut OperationMapping,
    sink: &mut Sink,
) {
    let Some(wrap) = entry
        .wrap
        .as_mut()
        .filter(|wrap| PropertyPath::new(wrap).is_pointer())
    else {
        return;
    };
    let mut completed = String::new();
    for step in wrap.split('/').skip(1) {
        let outer = request.and_then(|body| json_pointer::schema_at(api, body, &completed));
        let is_object =
            outer.is_some_and(|outer| matches!(api.schema(&outer).shape, Shape::Object(_)));
        if step == EACH && is_object {
            let message = "`*` does not work in this `wrap`: a member of an object needs a name";
            let warning = Diagnostic::warning(Code::MappingKey, message)
                .at_value(&entry.position.child("wrap"), "")
                .help("write the name, or `{ATTRIBUTE}` for the value of an attribute");
            sink.push(warning);
        }
        completed.push('/');
        completed += if step == EACH && !is_object {
            "0"
        } else {
            step
        };
    }
    *wrap = completed;
}

/// Warns of a path in `where` that finds no value in `element`, so that every object would count as deleted. Its first
/// step is checked with the attributes.
pub fn check_where(
    api: &Api,
    element: &Position,
    (pointer, position): (&str, &Position),
    sink: &mut Sink,
) {
    let steps = Vec::from_iter(Pointer::parse(pointer).segments());
    let object = infer::flat(api, element);
    if !pointer.starts_with('/') || steps.len() < 2 || object.property(&steps[0]).is_none() {
        return;
    }
    let completed = with_each(api, element, pointer);
    let why = match response_property::find(api, element, &completed) {
        Found::Missing => "the elements of the list have no such property",
        Found::At(found) if !infer::flat(api, &found).properties().is_empty() => {
            "it is an object, and not a scalar"
        }
        Found::At(_) | Found::Open => return,
    };
    let path = steps.join(".");
    let known = json_pointer::suggestions(api, element, &completed);
    let known = known.iter().map(|one| json_pointer::steps(one).join("."));
    let help = match crate::diagnostic::nearest(known, &path).filter(|near| *near != path) {
        Some(near) => format!("did you mean `{near}`?"),
        None => {
            "name the scalar that equals the attribute; `*` is any element of a list".to_owned()
        }
    };
    let message = format!("`{path}` in `where` matches no object: {why}");
    let warning = Diagnostic::warning(Code::MappingKey, message).at(position, "");
    sink.push(warning.help(help));
}
