//! Converts an OpenAPI operation into a request of the model: path bindings, constants, media type and envelopes.

use super::{conditional_headers, forms};
use crate::infer::{self, json_pointer};
use crate::lower::body::envelope;
use crate::lower::provider::server::Servers;
use crate::lower::reference::operation_index;
use crate::lower::reference::stated_path;
use crate::mapping::OperationMapping;
use crate::model::{
    Argument, AttributeMap, BYTES, Body, Method, Operation, Operations, Part, Sent, Whole,
};
use crate::openapi::{self, Api, Encoding, MediaType, Shape, WHOLE};
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::placeholder;

/// The request, with the mapping's body if it has one. `bound` maps path parameters to attributes.
pub fn lower(
    api: &Api,
    servers: &Servers,
    operation: &openapi::Operation,
    bound: &BTreeMap<String, String>,
    entry: Option<&OperationMapping>,
) -> Operation {
    let method = operation_index::method(operation.method);
    let patch = entry.is_some_and(|entry| entry.body == Some(Body::JsonPatch));
    let stated = operation.request.as_ref().filter(|_| patch);
    let sent = stated
        .and_then(|request| openapi::commands(&request.content))
        .or_else(|| operation.body())
        .or_else(|| operation.commands())
        .filter(|media| !media.is_plain() && !matches!(method, Method::Get | Method::Delete));
    let arguments = |texts: &BTreeMap<String, String>| {
        let argument = |text: &String| match placeholder::address(text) {
            Some(address) => Argument::Attribute(address.to_owned()),
            None => Argument::Constant(unescaped(text).to_owned()),
        };
        texts
            .iter()
            .map(|(name, text)| (name.clone(), argument(text)))
            .into_map()
    };
    let stated_path = stated_path::bound(entry, operation);
    let mut call = Operation {
        method,
        path: operation_index::path(operation),
        path_parameters: infer::parameters(&operation.path)
            .into_iter()
            .filter_map(|parameter| {
                let attribute = stated_path
                    .get(&parameter)
                    .or(bound.get(&parameter))?
                    .clone();
                Some((parameter, attribute))
            })
            .into_map(),
        query: entry.map(|one| arguments(&one.query)).unwrap_or_default(),
        headers: headers(operation, entry.map(|entry| arguments(&entry.headers))),
        cookies: entry.map(|one| arguments(&one.cookies)).unwrap_or_default(),
        body: entry.and_then(|one| one.body.clone()).unwrap_or_default(),
        wraps: entry.and_then(|one| one.wrap.clone()).unwrap_or_default(),
        unwraps: entry.and_then(|entry| entry.unwrap.as_deref()).map_or_else(
            || envelope::undocumented(api, operation, None),
            json_pointer::normalize,
        ),
        media_type: sent.map(|media| media.name.clone()).unwrap_or_default(),
        scim: false,
        brackets: sent.is_some_and(|media| forms::has_only_brackets(api, media)),
        parts: sent
            .map(|media| forms::parts(api, media))
            .unwrap_or_default(),
        content: sent.and_then(whole),
        answers: None,
        paging: None,
        among: BTreeMap::new(),
        entries: None,
        told: None,
        server: servers.of(operation),
        anonymous: servers.access.is_anonymous(operation),
        signing: servers.access.of(operation),
        mask: None,
        always: Vec::new(),
        gone: entry.map(|entry| entry.gone.clone()).unwrap_or_default(),
        if_match: None,
        idempotency_key: String::new(),
    };
    conditional_headers::lower(operation, entry, &mut call);
    call
}

/// Puts the request body in an envelope, unless the mapping gives the whole body.
pub fn wrap(call: &mut Operation, envelope: String) {
    if !matches!(call.body, Body::Fixed(_)) {
        call.wraps = envelope;
    }
}

/// The attribute that is the whole body.
pub fn whole(media: &MediaType) -> Option<Whole> {
    media.whole.map(|encoding| match encoding {
        Encoding::Text => Whole::Text(WHOLE.to_owned()),
        Encoding::Base64 => Whole::Bytes(WHOLE.to_owned()),
    })
}

/// `\{edges}` is the text `{edges}`, and `\\{edges}` the text `\{edges}`.
fn unescaped(constant: &str) -> &str {
    let is_escaped = placeholder::address(constant.trim_start_matches('\\')).is_some();
    constant
        .strip_prefix('\\')
        .filter(|_| is_escaped)
        .unwrap_or(constant)
}

/// Sends `{}` with a DELETE that requires a JSON body but nothing in it, as Cloudflare's do.
pub fn supply_required_body(api: &Api, delete: &openapi::Operation, call: &mut Operation) {
    let accepts_empty = |media: &openapi::MediaType| {
        matches!(media.name.as_str(), "application/json" | "*/*")
            && media.schema.as_ref().is_none_or(|schema| {
                let schema = api.schema(schema);
                matches!(schema.shape, Shape::Any | Shape::Object(_))
                    && schema
                        .properties()
                        .iter()
                        .all(|property| !property.required)
            })
    };
    let required = delete.request.as_ref().filter(|request| request.required);
    if call.method == Method::Delete
        && call.body == Body::ByMethod
        && required.is_some_and(|request| request.content.iter().any(accepts_empty))
    {
        call.body = Body::Fixed("{}".to_owned());
    }
}

/// Adds a note on the encoding to the description of attributes that hold bytes.
pub fn describe_bytes(operations: &Operations, attributes: &mut AttributeMap) {
    let calls = [Some(&operations.create), operations.update.as_ref()];
    for call in calls.into_iter().flatten() {
        let files = call.parts.iter().filter_map(|(wire, part)| match part {
            Part::File(_) => Some(wire),
            _ => None,
        });
        let files: Vec<&String> = files.collect();
        for (name, attribute) in &mut *attributes {
            let whole = matches!(&call.content, Some(Whole::Bytes(bytes)) if bytes == name);
            let is_file = call.wraps.is_empty() && files.contains(&&attribute.wire);
            let described = attribute.description.ends_with(BYTES);
            if (whole || is_file) && attribute.sent != Sent::Never && !described {
                let is_open = attribute.description.ends_with(char::is_alphanumeric);
                let text = format!(
                    "{}{} {BYTES}",
                    attribute.description,
                    if is_open { "." } else { "" }
                );
                attribute.description = text.trim().to_owned();
            }
        }
    }
}

/// The mapping's headers, and `Accept` if the response has a special media type.
fn headers(
    operation: &openapi::Operation,
    own: Option<BTreeMap<String, Argument>>,
) -> BTreeMap<String, Argument> {
    let mut headers = own.unwrap_or_default();
    let given = headers
        .keys()
        .any(|name| name.eq_ignore_ascii_case("accept"));
    if let Some(media) = operation.answer().or(operation.whole_answer())
        && !media.is_plain()
        && !given
    {
        let accept = Argument::Constant(media.name.clone());
        headers.insert("Accept".to_owned(), accept);
    }
    headers
}
