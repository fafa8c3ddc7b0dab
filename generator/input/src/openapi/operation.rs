//! Reads the operations under a document's `paths`. Each is normalised to OpenAPI 3.0, with its schemas left as
//! references to their positions, and parsed through `openapiv3`.

mod duplicate;
pub(super) mod encoding;
mod example;
pub(super) mod media_type;
mod normalise;
mod path_template;
mod style;

pub use style::{catch_all, invalid_api_key};

use super::api::{Location, MediaType, Method, Operation, RequestBody, Response};
use super::document::{security, server};
use super::{Api, Dialect, extension, reference};
use crate::diagnostic::{Code, Diagnostic, Sink, nearest};
use crate::source::{Position, Tree};
use openapiv3::{ReferenceOr, StatusCode};
use tfsdk_conventions::Template;
use tfsdk_conventions::collections::{IntoMap, OrderBy};

const METHODS: [(&str, Method); 5] = [
    ("get", Method::Get),
    ("post", Method::Post),
    ("put", Method::Put),
    ("patch", Method::Patch),
    ("delete", Method::Delete),
];

/// Methods that a provider has no use for.
const BODILESS: [&str; 3] = ["head", "options", "trace"];

/// Appends the operations of the current document, `api.file`, to `api`. Invalid ones are reported and skipped.
pub fn read(api: &mut Api, sink: &mut Sink) {
    let source = api.sources.file(api.file);
    let paths = Position::root(api.file).child("paths");
    let mut operations = Vec::new();
    let mut bodiless = Vec::new();
    for (path, _) in source
        .tree
        .get("paths")
        .map(Tree::members)
        .unwrap_or_default()
    {
        if !path.starts_with('/') {
            if !path.starts_with("x-") {
                sink.push(
                    Diagnostic::warning(
                        Code::Malformed,
                        format!("the path `{path}` does not begin with a slash"),
                    )
                    .at(&paths.child(path), "not used")
                    .help("add a leading `/`, or the prefix `x-` if it is an extension"),
                );
            }
            continue;
        }
        if !Template::new(path).is_well_formed() {
            sink.push(
                Diagnostic::warning(
                    Code::Malformed,
                    format!("the braces of the path `{path}` do not match"),
                )
                .at(&paths.child(path), "not used")
                .help("write each parameter as `{name}`"),
            );
            continue;
        }
        let Some(item) =
            reference::resolve_or_report(api, &paths.child(path), "this path is skipped", sink)
        else {
            continue;
        };
        let mut items = vec![item];
        // Keys beside the `$ref` add to its target.
        let written = paths.child(path);
        if !items.contains(&written) {
            items.insert(0, written);
        }
        let files = items.iter().map(|item| api.sources.file(item.file));
        let files: Vec<_> = files.collect();
        let nodes = items.iter().zip(&files);
        let item: Vec<(&Position, &Tree)> = nodes
            .filter_map(|(item, file)| Some((item, file.at(&item.pointer)?)))
            .collect();
        for (place, node) in &item {
            report_uppercase_methods(place, node, sink);
            server::report_invalid(place, node, sink);
            server::report_relative(api, place, node, sink);
        }
        let unique = path_template::unique(path, &paths.child(path), sink);
        let others = BODILESS
            .iter()
            .filter(|key| item.iter().any(|(_, node)| node.get(key).is_some()));
        bodiless.extend(others.map(|key| format!("{} {path}", key.to_ascii_uppercase())));
        for (key, method) in METHODS {
            let mut having = item.iter().filter(|(_, node)| node.get(key).is_some());
            let Some((owner, _)) = having.next() else {
                continue;
            };
            if let Some((other, _)) = having.next() {
                sink.push(duplicate_method(owner, other, key));
            }
            // Some documents keep each operation in a file of its own.
            let Some(position) = reference::resolve_or_report(
                api,
                &owner.child(key),
                "this operation is skipped",
                sink,
            ) else {
                continue;
            };
            let file = api.sources.file(position.file);
            let Some(node) = file.at(&position.pointer) else {
                continue;
            };
            let ignored = extension::is_ignored(&api.families, node);
            if ignored {
                continue;
            }
            if !matches!(node, Tree::Object(_)) {
                sink.push(
                    Diagnostic::warning(
                        Code::Malformed,
                        format!("the `{key}` operation of `{path}` is not an object"),
                    )
                    .at(&position, "not used")
                    .help("define it with `responses`, or remove it"),
                );
                continue;
            }
            server::report_invalid(&position, node, sink);
            server::report_relative(api, &position, node, sink);
            let path = unique.path.as_str();
            match operation(api, path, method, &item, &position, node, sink) {
                Ok(mut operation) => {
                    unique.declare(&mut operation);
                    if api.dialect == Dialect::V31 {
                        encoding::type_files(api, &mut operation);
                    }
                    operations.push(operation);
                }
                Err(diagnostic) => sink.push(*diagnostic),
            }
        }
    }
    let declares = |operation: &Operation| declared(operation).next().is_some();
    // If a document declares no path parameter at all, the path templates are enough.
    if operations.iter().any(declares) {
        for operation in &operations {
            report_undeclared(operation, &paths.child(&operation.path), sink);
        }
    }
    api.operations.extend(operations);
    api.bodiless.extend(bodiless);
}

fn report_uppercase_methods(item: &Position, node: &Tree, sink: &mut Sink) {
    for (key, _) in node.members() {
        let lower = key.to_ascii_lowercase();
        if METHODS
            .iter()
            .any(|(method, _)| **method == lower && **key != lower)
        {
            sink.push(
                Diagnostic::warning(
                    Code::Malformed,
                    format!("unknown method `{key}`: OpenAPI method keys are lower-case"),
                )
                .at(&item.child(key), "not used")
                .help(format!("did you mean `{lower}`?")),
            );
        }
    }
}

fn declared(operation: &Operation) -> impl Iterator<Item = &str> {
    let parameters = operation.parameters_in(Location::Path);
    parameters.map(|parameter| parameter.name.as_str())
}

/// Reports parameters that the path has and the operation does not declare.
fn report_undeclared(operation: &Operation, place: &Position, sink: &mut Sink) {
    let declared: Vec<&str> = declared(operation).collect();
    let named: Vec<&str> = Template::new(&operation.path)
        .parameters()
        // `{path+}` is the parameter `path`, slashes and all.
        .map(|name| name.strip_suffix('+').unwrap_or(name))
        .collect();
    for name in &named {
        if declared.contains(name) {
            continue;
        }
        let free = declared.iter().filter(|other| !named.contains(other));
        let help = match nearest(free, name) {
            Some(other) => format!("did you mean `{{{other}}}`? that one is declared"),
            None => format!(
                "add `{{name: {name}, in: path, required: true, …}}` to the `parameters` of the path"
            ),
        };
        sink.push(
            Diagnostic::warning(
                Code::Malformed,
                format!("the path parameter `{{{name}}}` is not declared"),
            )
            .at(place, "treated as a string")
            .help(help),
        );
    }
}

/// The warning for a method that a path item has both beside its `$ref` and in the target.
fn duplicate_method(here: &Position, there: &Position, key: &str) -> Diagnostic {
    Diagnostic::warning(
        Code::Malformed,
        format!("`{key}` is defined both in this path item and in the target of its `$ref`"),
    )
    .at(&here.child(key), "this one is used")
    .at(&there.child(key), "not used")
    .help("remove one of the two")
}

fn operation(
    api: &Api,
    path: &str,
    method: Method,
    item: &[(&Position, &Tree)],
    position: &Position,
    node: &Tree,
    sink: &mut Sink,
) -> Result<Operation, Box<Diagnostic>> {
    let (json, mut places) = normalise::operation(api, item, position, node, sink);
    let mut parameters = std::mem::take(&mut places.parameters);
    let fetched = |place: &Position| api.sources.file(place.file).url.clone();
    let read: openapiv3::Operation =
        serde_json::from_value(json).map_err(|error| {
            Box::new(
            Diagnostic::warning(
                Code::Malformed,
                format!("the operation `{} {path}` is invalid: {error}", method.as_str()),
            )
            .at(position, "not used")
            .help("correct the operation if the provider needs it; the others are still generated"),
        )
        })?;
    let schema = |reference: &ReferenceOr<openapiv3::Schema>| place(&places, reference);
    let content = |content: &openapiv3::Content, owner: &Position| -> Vec<MediaType> {
        let media = content.iter().map(|(name, media)| {
            let of_type = |(name, part): (&String, &openapiv3::Encoding)| {
                Some((name.clone(), part.content_type.clone()?))
            };
            let mut parts = media.encoding.values();
            let known = MediaType {
                name: name.clone(),
                schema: media.schema.as_ref().and_then(schema),
                brackets: parts.any(|part| part.style.is_some()),
                types: media.encoding.iter().filter_map(of_type).into_map(),
                example: (media.schema.as_ref())
                    .and_then(|schema| places.examples.get(&number(schema)?).cloned()),
                whole: None,
            };
            media_type::whole(api, known, owner)
        });
        media.collect()
    };
    let request = match &read.request_body {
        Some(ReferenceOr::Item(body)) => Some(RequestBody {
            required: body.required,
            content: content(&body.content, &position.child("requestBody")),
        }),
        _ => None,
    };
    let mut responses: Vec<Response> = read
        .responses
        .responses
        .iter()
        .filter_map(|(status, response)| match response {
            ReferenceOr::Item(response) => Some(Response {
                status: match status {
                    StatusCode::Code(code) => code.to_string(),
                    StatusCode::Range(range) => format!("{range}XX"),
                },
                content: content(
                    &response.content,
                    &position.child("responses").child(&format!("{status}")),
                ),
                headers: response.headers.keys().cloned().collect(),
            }),
            ReferenceOr::Reference { .. } => None,
        })
        .collect();
    responses.order_by(|a, b| a.status.cmp(&b.status));
    responses.shrink_to_fit();
    parameters.shrink_to_fit();
    Ok(Operation {
        id: read.operation_id,
        method,
        path: path.to_owned(),
        parameters,
        request,
        responses,
        tags: read.tags,
        summary: read.summary.unwrap_or_default(),
        description: read.description.unwrap_or_default(),
        deprecated: read.deprecated,
        position: position.clone(),
        servers: match server::overriding(node, fetched(position).as_ref()) {
            own if own.is_empty() => {
                let all = item.iter();
                let all =
                    all.map(|(place, node)| server::overriding(node, fetched(place).as_ref()));
                all.into_iter()
                    .find(|own| !own.is_empty())
                    .unwrap_or_default()
            }
            own => own,
        },
        anonymous: security::is_anonymous(node),
        security: security::requirements(node),
        scopes: security::scopes(node),
    })
}

/// The position of a schema, which `normalise` has replaced by a reference to an index in `places`.
fn place(
    places: &normalise::Places,
    reference: &ReferenceOr<openapiv3::Schema>,
) -> Option<Position> {
    places.schemas.get(number(reference)?).cloned()
}

fn number(reference: &ReferenceOr<openapiv3::Schema>) -> Option<usize> {
    match reference {
        ReferenceOr::Reference { reference } => reference.parse().ok(),
        ReferenceOr::Item(_) => None,
    }
}
