//! Finds what an example has beyond its schema. An example that agrees is not printed.

use super::{Document, bodies};
use crate::fit::body::Body;
use crate::row::Quote;
use gen_input::openapi::{Api, MediaType, Operation, Schema, Shape};
use gen_model::source::Tree;

/// The most characters of a value.
const LONGEST: usize = 400;
/// The most levels of an example that are compared.
const DEEPEST: usize = 6;

/// As JSON with sorted keys, so that the order in the document does not matter.
pub fn spelled(value: &Tree) -> String {
    let text = value.in_order().to_json();
    match text.char_indices().nth(LONGEST) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text,
    }
}

/// Whether a property's example is masked, has a password in a URL, or has another type than the property.
pub fn is_telling(schema: &Schema, example: &Tree) -> bool {
    let is_quoted_scalar = match (&schema.shape, example.as_str()) {
        (Shape::Boolean, Some(text)) => text.parse::<bool>().is_ok(),
        (Shape::Integer | Shape::Number, Some(text)) => text.parse::<f64>().is_ok(),
        _ => false,
    };
    example.as_str().is_some_and(hints_at_secret)
        || !has_type(&schema.shape, example) && !is_quoted_scalar
}

fn hints_at_secret(text: &str) -> bool {
    let lower = text.to_lowercase();
    let is_masked = ["***", "•••", "xxxx", "redacted", "-----begin"]
        .iter()
        .any(|mask| lower.contains(mask));
    let authority = text
        .split_once("://")
        .and_then(|(_, rest)| rest.split('/').next());
    is_masked || authority.is_some_and(|authority| authority.contains('@'))
}

fn has_type(shape: &Shape, value: &Tree) -> bool {
    matches!(
        (shape, value),
        (Shape::Any | Shape::Union(_) | Shape::Scalar(_), _)
            | (_, Tree::Null)
            | (Shape::Boolean, Tree::Boolean(_))
            | (Shape::Integer | Shape::Number, Tree::Number(_))
            | (Shape::String, Tree::String(_))
            | (Shape::Array(_), Tree::Array(_))
            | (Shape::Object(_), Tree::Object(_))
    )
}

pub fn of_request(document: &Document<'_>, operation: &Operation) -> Option<Quote> {
    if let Some(patch) = operation.commands() {
        // Only its example shows which paths a JSON Patch can change.
        return Some(Quote::value(
            "request example",
            &spelled(&example(document, patch)?),
        ));
    }
    let surplus = surplus_of(document, operation.body()?, true)?;
    Some(Quote::value("request example also has", &spelled(&surplus)))
}

pub fn of_response(document: &Document<'_>, operation: &Operation) -> Option<Quote> {
    let surplus = match operation.answer() {
        Some(media) if media.schema.is_some() => surplus_of(document, media, false)?,
        _ => without_schema(document, operation)?,
    };
    Some(Quote::value(
        "response example also has",
        &spelled(&surplus),
    ))
}

/// The whole examples of a request and of its response.
pub fn all(document: &Document<'_>, operation: &Operation) -> Vec<Quote> {
    let request = operation.body().or(operation.commands());
    let request = request.and_then(|media| example(document, media));
    let request = request.map(|example| Quote::value("request example", &spelled(&example)));
    request
        .into_iter()
        .chain(of_response(document, operation))
        .collect()
}

pub fn example(document: &Document<'_>, media: &MediaType) -> Option<Tree> {
    let beside = media
        .example
        .as_ref()
        .and_then(|position| document.node(position));
    let found = beside.or_else(|| document.api.schema(media.schema.as_ref()?).example.clone())?;
    found.get("$ref").is_none().then_some(found)
}

fn without_schema(document: &Document<'_>, operation: &Operation) -> Option<Tree> {
    operation.responses.iter().find_map(|response| {
        let response = document.node(
            &operation
                .position
                .child("responses")
                .child(&response.status),
        )?;
        // Swagger 2.0 has them by media type.
        if let Some((_, example)) = response
            .get("examples")
            .and_then(|examples| examples.members().first())
        {
            return Some(example.clone());
        }
        let (_, media) = response.get("content")?.members().first()?;
        let named = || media.get("examples")?.members().first()?.1.get("value");
        media.get("example").or_else(named).cloned()
    })
}

fn surplus_of(document: &Document<'_>, media: &MediaType, is_request: bool) -> Option<Tree> {
    let body = Body::of(
        media
            .schema
            .iter()
            .map(|schema| document.api.schema(schema)),
    );
    let comparison = Comparison {
        api: document.api,
        is_request,
    };
    comparison.surplus(&example(document, media)?, &body, 0)
}

#[derive(Clone, Copy)]
struct Comparison<'a> {
    api: &'a Api,
    is_request: bool,
}

impl Comparison<'_> {
    /// The parts of `value` that `body` lacks or contradicts, and those that look like secrets.
    fn surplus(self, value: &Tree, body: &Body, depth: usize) -> Option<Tree> {
        let is_allowed = |schema: &Schema| {
            has_type(&schema.shape, value) && !(self.is_request && schema.read_only)
        };
        let is_unlisted = depth == 0 && body.is_free_form();
        if is_unlisted || !body.schemas.iter().any(|schema| is_allowed(schema)) {
            return Some(value.clone());
        }
        match value {
            Tree::String(text) if hints_at_secret(text) => Some(value.clone()),
            _ if depth == DEEPEST || body.is_free_form() => None,
            Tree::Array(elements) => {
                let inner = body.elements(self.api);
                let first = elements
                    .iter()
                    .find_map(|element| self.surplus(element, &inner, depth + 1))?;
                Some(Tree::Array(vec![first]))
            }
            Tree::Object(members) => {
                let members = members.iter().filter_map(|(name, member)| {
                    let inner = body.at(self.api, &bodies::pointer(name));
                    Some((name.clone(), self.surplus(member, &inner, depth + 1)?))
                });
                let members = Vec::from_iter(members);
                (!members.is_empty()).then_some(Tree::Object(members))
            }
            _ => None,
        }
    }
}
