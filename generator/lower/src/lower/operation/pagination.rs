//! Decides how a list request is paginated: as the mapping's `pagination` specifies, or else as inferred.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, json_pointer};
use crate::lower::body::{envelope, list_response};
use crate::lower::reference::lookup::unmatched;
use crate::lower::reference::response_property::{self, Wanted};
use crate::mapping::{OperationMapping, PagingMapping, Place, ResourceMapping};
use crate::model::{self, Pages, Paging, Reason, Size};
use crate::openapi::{Api, Location, Operation, Shape};
use crate::source::Position;
use std::mem::discriminant;
use tfsdk_conventions::PropertyPath;

/// Sets the pagination of `call`, the lowered `operation`. Returns the reason.
pub fn decide(
    api: &Api,
    operation: &Operation,
    entry: Option<&OperationMapping>,
    call: &mut model::Operation,
    sink: &mut Sink,
) -> Option<Reason> {
    let outer = envelope::undocumented(api, operation, entry);
    let by_pair = || {
        let found = infer::paging_by_pair(api, operation)?;
        let is_mapped = entry.is_some_and(|one| one.query.keys().any(|name| found.0.uses(name)));
        (!is_mapped).then_some(found)
    };
    let inferred = infer::paging(api, operation)
        .or_else(by_pair)
        .map(|(paging, why)| (inside_envelope(&outer, paging), why));
    let stated = entry.and_then(|entry| Some((entry, entry.pagination.as_ref()?)));
    let Some((list, entry)) = stated else {
        let (paging, reason) = inferred?;
        call.paging = Some(paging);
        return Some(reason);
    };
    let mut reason = infer::reason("pagination.mapping", "the mapping sets `pagination`");
    let mut paging = match (&entry.pages, inferred) {
        (Some(pages), inferred) => {
            let same = |paging: &Paging| discriminant(&paging.pages) == discriminant(pages);
            let rest = inferred.map(|(paging, _)| paging).filter(same);
            Paging {
                pages: pages.clone(),
                ..rest.unwrap_or_else(|| Paging::of(Pages::OnePage))
            }
        }
        (None, Some((paging, why))) => {
            reason = why;
            paging
        }
        (None, None) => Paging::of(Pages::OnePage),
    };
    if let Some((parameter, length)) = &entry.size {
        let known = paging.size.as_ref().map(|size| size.length);
        paging.size = Some(Size {
            parameter: parameter.clone(),
            length: length.or(known).unwrap_or(100),
        });
    }
    if let Some(more) = &entry.more {
        paging.more.clone_from(more);
    }
    if let Some(total) = &entry.total {
        paging.total.clone_from(total);
    }
    paging.most = entry.most.or(paging.most);
    report(api, operation, (list, entry), sink);
    call.paging = Some(paging);
    Some(reason)
}

/// Prefixes the response pointers with `outer`, the undocumented envelope.
fn inside_envelope(outer: &str, mut paging: Paging) -> Paging {
    let next = match &mut paging.pages {
        Pages::Cursor { next, .. } | Pages::NextUrl(next) => Some(next),
        _ => None,
    };
    let places = next
        .into_iter()
        .chain([&mut paging.more, &mut paging.total]);
    for pointer in places.filter(|place| PropertyPath::new(place).is_pointer()) {
        pointer.insert_str(0, outer);
    }
    paging
}

fn query_schema<'a>(operation: &'a Operation, name: &str) -> Option<&'a Position> {
    let found = operation.parameter_in(Location::Query, name)?;
    found.schema.as_ref()
}

/// Reports pagination parameters and properties that the document does not have.
fn report(
    api: &Api,
    operation: &Operation,
    (list, entry): (&OperationMapping, &PagingMapping),
    sink: &mut Sink,
) {
    if let Some((name, Some(asked))) = &entry.size {
        let position = list.position.child("pagination");
        check_page_size(api, operation, (name, *asked), &position, sink);
    }
    for (place, position) in &entry.places {
        match place {
            Place::Parameter(name) => {
                let known: Vec<String> = operation
                    .parameters_in(Location::Query)
                    .map(|parameter| parameter.name.clone())
                    .collect();
                if !known.contains(name) {
                    let message = format!("`{}` has no query parameter `{name}`", operation.call());
                    unmatched(sink, position, message, name, known);
                }
                check_parameter(api, operation, name, position, sink);
                if list.query.contains_key(name) {
                    let message = format!(
                        "pagination parameter `{name}` cannot also be a constant in `query`"
                    );
                    sink.push(
                        Diagnostic::error(Code::MappingContradiction, message)
                            .at(
                                &list.position.child("query").child(name),
                                "constant for all pages",
                            )
                            .at(position, "changes with each page")
                            .help("remove one of the two"),
                    );
                }
            }
            Place::Body(pointer) => {
                let schema = operation.body().and_then(|body| body.schema.as_ref());
                if schema
                    .is_none_or(|schema| json_pointer::schema_at(api, schema, pointer).is_none())
                {
                    let message = format!(
                        "the body of `{}` has no property `{pointer}`",
                        operation.call()
                    );
                    let known =
                        schema.map(|schema| json_pointer::suggestions(api, schema, pointer));
                    unmatched(sink, position, message, pointer, known.unwrap_or_default());
                }
            }
            Place::Answer(pointer) => {
                let outer = envelope::undocumented(api, operation, Some(list));
                // The document does not describe the other properties of such an envelope.
                let Some(pointer) = pointer
                    .strip_prefix(&outer)
                    .filter(|rest| rest.starts_with('/'))
                else {
                    continue;
                };
                let wanted = match position.pointer.last().as_str() {
                    "more" => Wanted::Flag,
                    "total" => Wanted::Number,
                    "next_url" => Wanted::Text,
                    _ => Wanted::Single,
                };
                let response = (operation, operation.success());
                response_property::report(api, response, (pointer, position), wanted, sink);
            }
            Place::Element(pointer) => {
                let element = list_response::elements(api, operation, Some(list));
                let element = element.map(|(_, element)| element);
                let response = (operation, element.as_ref());
                response_property::report(api, response, (pointer, position), Wanted::Single, sink);
            }
        }
    }
}

/// Reports a parameter whose type cannot be a page number, cursor or page size.
fn check_parameter(
    api: &Api,
    operation: &Operation,
    name: &str,
    position: &Position,
    sink: &mut Sink,
) {
    let Some(schema) = query_schema(operation, name) else {
        return;
    };
    let schema = infer::flat(api, schema);
    let counts = !["after", "cursor"].contains(&position.pointer.last().as_str());
    if schema.shape == Shape::String && schema.values.is_empty() && counts {
        let message =
            format!("query parameter `{name}` is a string, but this pagination sends numbers");
        sink.push(
            Diagnostic::warning(Code::MappingUnmatched, message)
                .at(position, "")
                .help("ignore this if the API accepts numbers there"),
        );
    }
    // Documents often type numbers as strings, but not as enums.
    let is_enum = schema.shape == Shape::String && !schema.values.is_empty();
    let other = matches!(
        schema.shape,
        Shape::Boolean | Shape::Array(_) | Shape::Object(_)
    );
    if is_enum || other {
        let what = match is_enum {
            true => "an enum",
            false => response_property::words(&schema.shape),
        };
        let message =
            format!("query parameter `{name}` is {what}, so it cannot be a pagination parameter");
        sink.push(
            Diagnostic::error(Code::MappingUnmatched, message)
                .at(position, "")
                .help("name the parameter that selects the page"),
        );
    }
}

fn check_page_size(
    api: &Api,
    operation: &Operation,
    (name, length): (&str, u64),
    position: &Position,
    sink: &mut Sink,
) {
    let Some(schema) = query_schema(operation, name) else {
        return;
    };
    let schema = api.schema(schema);
    let bound = |digits: &Option<String>| digits.as_ref()?.parse::<u64>().ok();
    let message = match (bound(&schema.minimum), bound(&schema.maximum)) {
        (Some(least), _) if length < least => {
            format!("the page size `{name}` must be at least {least}")
        }
        (_, Some(most)) if length > most => {
            format!("the page size `{name}` must be at most {most}")
        }
        _ => return,
    };
    sink.push(
        Diagnostic::error(Code::MappingUnmatched, message)
            .at_value(&position.child("size").child(name), "")
            .help("choose a size within this limit, which the OpenAPI document sets"),
    );
}

/// Paginates a list that is searched for one object. The plural data source reports errors in the mapping.
pub fn of_lookup(
    api: &Api,
    list: &Operation,
    entry: Option<&ResourceMapping>,
    call: &mut model::Operation,
) {
    let entry = entry.and_then(|entry| entry.list.as_ref());
    decide(api, list, entry, call, &mut Sink::default());
}
