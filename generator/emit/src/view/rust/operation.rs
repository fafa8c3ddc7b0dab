//! Prints a `model::Operation` as a Rust builder chain, such as `post("/pets").wraps("pet")`.

use super::expression::{Expression, atom, call, reference, slice, string, tuple};
use super::paging;
use crate::model;
use std::collections::BTreeMap;

/// Omits the settings that the HTTP method implies.
pub fn operation(operation: &model::Operation) -> Expression {
    let method = match operation.method {
        model::Method::Get => "get",
        model::Method::Post => "post",
        model::Method::Put => "put",
        model::Method::Patch => "patch",
        model::Method::Delete => "delete",
    };
    let mut chain = request(
        method,
        &operation.path,
        [&operation.query, &operation.headers],
    );
    if !operation.cookies.is_empty() {
        chain = chain.method("cookies", [arguments(&operation.cookies)]);
    }
    chain = match &operation.body {
        model::Body::ByMethod => chain,
        model::Body::Full => chain.method("body", [atom("Body::Full")]),
        model::Body::Changed => chain.method("body", [atom("Body::Changed")]),
        model::Body::None => chain.method("body", [atom("Body::None")]),
        model::Body::JsonPatch => chain.method("body", [atom("Body::JsonPatch")]),
        model::Body::Echo => chain.method("body", [atom("Body::Echo")]),
        model::Body::Only(names) => {
            let names = names.iter().map(|name| string(name)).collect();
            chain.method("body", [call("Body::Only", [slice(names)])])
        }
        model::Body::Fixed(json) => chain.method("body", [call("Body::Fixed", [string(json)])]),
    };
    for (name, value) in [
        ("wraps", &operation.wraps),
        ("unwraps", &operation.unwraps),
        ("media_type", &operation.media_type),
    ] {
        if !value.is_empty() {
            chain = chain.method(name, [string(value)]);
        }
    }
    if operation.scim {
        chain = chain.method("scim", []);
    }
    if operation.brackets {
        chain = chain.method("brackets", []);
    }
    if !operation.parts.is_empty() {
        let parts = operation.parts.iter().map(|(name, part)| {
            let part = match part {
                model::Part::File(media_type) => call("file", [string(media_type)]),
                model::Part::Joined(separator) => call("joined", [string(separator)]),
                model::Part::Exploded => call("exploded", []),
                model::Part::Brackets => call("bracketed", []),
                model::Part::Typed(media_type) => call("typed", [string(media_type)]),
            };
            tuple([string(name), part])
        });
        chain = chain.method("parts", [slice(parts.collect())]);
    }
    for (builder, whole) in [
        ("content", &operation.content),
        ("answers", &operation.answers),
    ] {
        chain = match whole {
            None => chain,
            Some(model::Whole::Text(name)) => {
                chain.method(builder, [call("text_of", [string(name)])])
            }
            Some(model::Whole::Bytes(name)) => {
                chain.method(builder, [call("bytes_of", [string(name)])])
            }
        };
    }
    chain = paging::with_pages(chain, operation.paging.as_ref());
    chain = with_id_source(chain, operation);
    if !operation.server.is_empty() {
        chain = chain.method("server", [string(&operation.server)]);
    }
    if operation.anonymous {
        chain = chain.method("anonymous", []);
    }
    if !operation.signing.is_empty() {
        chain = chain.method(
            "signing",
            [super::authentication::signing(&operation.signing)],
        );
    }
    chain = match &operation.mask {
        None => chain,
        Some(model::Mask::Joined(name)) => {
            chain.method("mask", [call("Mask::Joined", [string(name)])])
        }
        Some(model::Mask::Repeated(name)) => {
            chain.method("mask", [call("Mask::Repeated", [string(name)])])
        }
        Some(model::Mask::Body(name)) => chain.method("mask", [call("Mask::Body", [string(name)])]),
    };
    chain = match &operation.if_match {
        None => chain,
        Some(model::IfMatch::Known) => chain.method("if_match", [atom("IfMatch::Known")]),
        Some(model::IfMatch::Field(name)) => {
            chain.method("if_match", [call("IfMatch::Field", [string(name)])])
        }
        Some(model::IfMatch::Needed) => chain.method("if_match", [atom("IfMatch::Needed")]),
    };
    if !operation.idempotency_key.is_empty() {
        chain = chain.method("idempotency_key", [string(&operation.idempotency_key)]);
    }
    if !operation.always.is_empty() {
        let names = operation.always.iter().map(|name| string(name));
        chain = chain.method("always", [slice(names.collect())]);
    }
    if !operation.gone.is_empty() {
        chain = chain.method("gone", [super::destroy::gone(&operation.gone)]);
    }
    chain
}

fn style(style: model::Style) -> Expression {
    atom(format!("Style::{style:?}"))
}

pub fn poll(poll: &model::Poll) -> Expression {
    request("get", &poll.path, [&poll.query, &poll.headers])
}

fn request(
    method: &'static str,
    path: &str,
    [query, headers]: [&BTreeMap<String, model::Argument>; 2],
) -> Expression {
    let mut chain = call(method, [string(path)]);
    if !query.is_empty() {
        chain = chain.method("query", [arguments(query)]);
    }
    if !headers.is_empty() {
        chain = chain.method("headers", [arguments(headers)]);
    }
    chain
}

fn arguments(arguments: &BTreeMap<String, model::Argument>) -> Expression {
    let pair = |(name, argument): (&String, &model::Argument)| {
        let value = match argument {
            model::Argument::Attribute(name) => call("attribute", [string(name)]),
            model::Argument::Styled {
                attribute,
                style: written,
            } => call("styled", [string(attribute), style(*written)]),
            model::Argument::Constant(text) => call("constant", [string(text)]),
        };
        tuple([string(name), value])
    };
    slice(arguments.iter().map(pair).collect())
}

/// Adds the path parameters whose attribute has another name.
pub fn with_path_parameters<'a>(
    chain: Expression,
    operations: impl Iterator<Item = &'a model::Operation>,
) -> Expression {
    let parameters: BTreeMap<&String, &String> = operations
        .flat_map(|operation| &operation.path_parameters)
        .filter(|(parameter, attribute)| parameter != attribute)
        .collect();
    if parameters.is_empty() {
        return chain;
    }
    let pairs = parameters
        .into_iter()
        .map(|(parameter, attribute)| tuple([string(parameter), string(attribute)]));
    chain.method("path_parameters", [slice(pairs.collect())])
}

/// Appends where the response has the object or its id.
fn with_id_source(mut chain: Expression, operation: &model::Operation) -> Expression {
    if !operation.among.is_empty() {
        let same = operation.among.iter();
        let same = same.map(|(property, name)| tuple([string(property), string(name)]));
        chain = chain.method("among", [slice(same.collect())]);
    }
    if let Some(value) = &operation.entries {
        chain = chain.method("entries", [string(value)]);
    }
    match &operation.told {
        None => chain,
        Some(model::Told::Header(name)) => {
            let told = call("told_by_header", [string(name)]);
            chain.method("told", [reference(told)])
        }
        Some(model::Told::Answer(pointer)) => {
            let told = call("told_by_answer", [string(pointer)]);
            chain.method("told", [reference(told)])
        }
    }
}
