//! Builds requests from declarations and values.
//!
//! `decision` says what a write does to each attribute, and `view` which part of that a request has. `encode`,
//! `json_patch`, `echo` and `stated` only print it. What belongs to others comes from a read: `kept` finds what must be
//! sent back, and `masked_secrets` what must not. Hooks and expressions then `rewrite` the result, and the
//! `mask_filter` sees it last.
//!
//! | Question | Modules |
//! | --- | --- |
//! | What does the request say? | `decision`, `view`; `removed` for removed values; `exclusive` for conflicting properties |
//! | What is in the URL and the headers? | `path`, `arguments`, `styled`, `scopes`; `key` for idempotency keys; `mask` for update masks; `filters` for empty lists |
//! | How is the body built? | `body` chooses among `encode`, `json_patch`, `echo` and `stated`; `scim` converts a JSON Patch; `element` and `part` resolve the placeholders of a template; `rewrite` runs hooks, for which a partial body gets `fillers` |
//! | What if the body is not JSON? | `form`, `multipart` with `upload`, `whole`; `added_field` for a credential |
//! | What goes back as it was read? | `kept`; `version` for optimistic locking; `order` for the elements of a shared set |
//! | Which secrets does it have, or must it not have? | `sent_secrets`, `masked_secrets`, `mask_filter` |
//! | Which secrets would it erase? | `losses` |
//! | Do two requests send the same? | `payload` |

mod added_field;
mod arguments;
mod body;
mod decision;
mod echo;
mod element;
mod encode;
mod exclusive;
mod fillers;
mod filters;
mod form;
mod json_patch;
pub(crate) mod kept;
mod key;
pub(crate) mod losses;
mod mask;
mod mask_filter;
mod masked_secrets;
mod multipart;
mod order;
mod part;
pub(crate) mod path;
mod payload;
mod removed;
pub(crate) mod rewrite;
mod scim;
mod scopes;
mod sent_secrets;
mod stated;
mod styled;
mod upload;
mod version;
mod view;
pub(crate) mod whole;

pub(crate) use arguments::{addresses as parameter_addresses, parameter_attribute};
pub(crate) use body::{
    element_body, is_further_read, is_json_object, is_json_patch, is_merge_patch, object_body,
};
pub(crate) use decision::{
    Content, Decision, Effect, Phase, explicit_null, is_of_another_variant, is_sendable,
};
pub(crate) use element::Element;
pub(crate) use encode::encoded;
pub(crate) use filters::check_filters;
pub(crate) use mask_filter::MaskFilter;
pub(crate) use masked_secrets::Masks;
pub(crate) use order::Order;
pub(crate) use part::misses_change;
pub(crate) use path::argument;
pub(crate) use payload::Payload;
pub(crate) use removed::with_nulls;
pub(crate) use scopes::Scopes;
pub(crate) use sent_secrets::{RewrittenSecrets, SecretValues, is_secret};
pub(crate) use view::{View, address, carries, carries_nested, kind, may_be_merged};

use super::keyed::Keyed;
use crate::declaration::{Attribute, Gone, Method, Operation, Signing};
use crate::failure::Failure;
use crate::value::secrets::Secrets;
use bytes::Bytes;
use http::header::{CONNECTION, CONTENT_LENGTH, HOST, TRANSFER_ENCODING, UPGRADE};
use http::header::{HeaderName, HeaderValue};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// One request, complete but for the endpoint and the credentials.
#[derive(Clone, Debug)]
pub(crate) struct Request {
    pub method: Method,
    /// Encoded, starting with `/`.
    pub path: String,
    /// A query that is part of the path's template.
    pub fixed_query: Option<&'static str>,
    /// Names and values, percent-encoded.
    pub query: Vec<(String, String)>,
    pub headers: Vec<(HeaderName, HeaderValue)>,
    pub body: Option<Bytes>,
    /// Of the body.
    pub media_type: HeaderValue,
    /// The provider argument with the server's URL; empty for `endpoint`.
    pub server: &'static str,
    /// Whether it is sent without credentials.
    pub anonymous: bool,
    /// What the path starts from.
    pub from: From,
    /// The operation's own security requirement; empty for the default one.
    pub signing: Signing,
    /// The responses that mean that the object does not exist.
    pub gone: &'static [Gone],
    /// Whether it is safe to retry.
    pub repeatable: bool,
    /// Whether its sender repeats it after a 5xx, once a read has shown that it was not applied.
    pub is_checked: bool,
    /// The members of its response whose names are values.
    pub keyed: Keyed,
    /// The operation whose response it gets; `None` for a request that is made up, such as a poll.
    pub operation: Option<&'static Operation>,
}

/// The base of a request's path.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum From {
    /// The endpoint, with its base path.
    Endpoint,
    /// The endpoint's host alone, for a link in a response.
    Host,
}

/// The declarations and values from which a request is built.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Source<'a> {
    pub attributes: &'static [Attribute],
    pub path_parameters: &'static [(&'static str, &'static str)],
    /// Values of path, query and headers.
    pub arguments: &'a Value,
}

/// What a body must send back, because the object has it and Terraform does not manage it.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Others<'a> {
    /// The object that an echo starts from.
    pub current: Option<&'a Json>,
    pub kept: &'a [kept::Kept],
    pub orders: &'a [Order],
    /// Whether the server erases what a partial body lacks.
    pub blanks_omitted: bool,
    /// The hooks and expressions that change the body.
    pub rewrite: Option<&'a dyn rewrite::Rewrite>,
    pub masks: Option<&'a MaskFilter>,
    /// The object with a changed element, which is the whole body of that element's write.
    pub parent: Option<&'a Json>,
}

impl<'a> Others<'a> {
    pub(crate) fn echoing(current: &'a Json) -> Self {
        Self {
            current: Some(current),
            ..Self::default()
        }
    }

    /// Adds the kept members to `json`, the value at the pointer `base` of the object.
    fn add_to(self, json: &mut Json, base: &str) {
        self.kept
            .iter()
            .for_each(|one| one.add_to(json, base, !self.blanks_omitted || !base.is_empty()));
        self.restore_orders(json, base);
    }

    fn restore_orders(self, json: &mut Json, base: &str) {
        self.orders.iter().for_each(|one| one.restore(json, base));
    }
}

impl Request {
    /// Builds the request for `operation`. `content` has the values for its body.
    #[cfg(test)]
    pub(crate) fn build(
        operation: &'static Operation,
        source: Source<'_>,
        content: Option<Content<'_>>,
    ) -> Result<Self, Failure> {
        let decision = content.map(|content| Decision::of(source.attributes, content));
        Self::build_onto(operation, source, decision.as_ref(), Others::default())
    }

    /// Builds the request for a `decision`, with what a read has shown of others.
    pub(crate) fn build_onto(
        operation: &'static Operation,
        source: Source<'_>,
        decision: Option<&Decision>,
        others: Others<'_>,
    ) -> Result<Self, Failure> {
        let arguments = &*arguments::with_sides(operation, source, decision.map(Decision::content));
        let source = Source {
            arguments,
            ..source
        };
        let (path, fixed_query) = expanded_path(operation, source)?;
        let body = body::build(operation, source, decision, others)?;
        let (body, media_type) = match body {
            Some((body, media_type)) => (Some(body), media_type),
            None => (None, "application/json".to_owned()),
        };
        let media_type = HeaderValue::from_bytes(media_type.as_bytes()).map_err(|_| {
            Failure::new(format!(
                "{:?} is not a valid media type. Report this to the provider's maintainer.",
                operation.media_type
            ))
        })?;
        let mut query = arguments::query(operation.query, source)?;
        query.extend(mask::query(operation, decision));
        let mut headers = arguments::headers(operation.headers, operation.cookies, source)?;
        let key = key::header(operation)?;
        let moves_elements = is_json_patch(operation)
            && body
                .as_ref()
                .is_some_and(|body| json_patch::moves_elements(body, operation.wraps));
        let repeatable = key.is_some() || operation.method != Method::Post && !moves_elements;
        headers.extend(key);
        let planned = decision.map_or(&Value::Null, |one| one.content().plan);
        Ok(Self {
            repeatable,
            is_checked: false,
            operation: Some(operation),
            keyed: Keyed::of(operation, source.attributes, &[planned, source.arguments]),
            method: operation.method,
            path,
            fixed_query,
            query,
            headers,
            body,
            media_type,
            server: operation.server,
            anonymous: operation.anonymous,
            gone: operation.gone,
            from: From::Endpoint,
            signing: operation.signing,
        })
    }

    /// The path of the request for `operation`, without its query.
    pub(crate) fn path_of(operation: &Operation, source: Source<'_>) -> Result<String, Failure> {
        expanded_path(operation, source).map(|(path, _)| path)
    }

    /// A `GET` with the server and security of `operation`. The caller sets its path.
    pub(crate) fn get(operation: &Operation) -> Self {
        Self {
            repeatable: true,
            is_checked: false,
            operation: None,
            keyed: Keyed::default(),
            method: Method::Get,
            path: "/".to_owned(),
            fixed_query: None,
            query: Vec::new(),
            headers: Vec::new(),
            body: None,
            media_type: HeaderValue::from_static("application/json"),
            server: operation.server,
            anonymous: operation.anonymous,
            gone: &[],
            from: From::Endpoint,
            signing: operation.signing,
        }
    }

    /// Sets a query parameter, replacing an existing value.
    pub(crate) fn set_query(&mut self, name: &str, value: &str) {
        let pair = (path::encode(name), path::encode(value));
        let known = self.query.iter_mut().find(|(known, _)| *known == pair.0);
        match known {
            Some(known) => *known = pair,
            None => self.query.push(pair),
        }
    }

    /// Sets the pagination parameter: in the query, or in the JSON body (`body:/page/cursor`).
    pub(crate) fn set_page(&mut self, parameter: &str, value: &Json) {
        let Some(pointer) = parameter.strip_prefix("body:") else {
            return self.set_query(parameter, &value.scalar_text().unwrap_or_default());
        };
        let body = self.body.as_ref();
        let body = body.and_then(|body| Json::parse_bytes(body).ok());
        let mut body = body.unwrap_or_else(Json::object);
        body.insert(pointer, value.clone());
        self.body = Some(body.to_string().into());
    }

    /// The provider argument with this request's base URL, for messages.
    pub(crate) fn address(&self) -> &'static str {
        match self.server {
            "" => "endpoint",
            server => server,
        }
    }

    /// `POST /pets`: never the query, which may hold a key.
    pub(crate) fn describe(&self, secrets: &Secrets) -> String {
        let path = secrets.without_configured_tokens(&secrets.mask(&self.path));
        format!("{} {path}", self.method.http())
    }
}

fn expanded_path(
    operation: &Operation,
    source: Source<'_>,
) -> Result<(String, Option<&'static str>), Failure> {
    path::expand(operation.path, |parameter| {
        arguments::path_value(parameter, source)
    })
}

/// The headers that the HTTP client derives from the URL, the body and the connection. Nobody else may set them.
pub(crate) const TRANSPORT_HEADERS: [HeaderName; 5] =
    [CONNECTION, CONTENT_LENGTH, HOST, TRANSFER_ENCODING, UPGRADE];

impl Method {
    pub(crate) fn http(self) -> http::Method {
        match self {
            Self::Get => http::Method::GET,
            Self::Post => http::Method::POST,
            Self::Put => http::Method::PUT,
            Self::Patch => http::Method::PATCH,
            Self::Delete => http::Method::DELETE,
        }
    }
}
#[cfg(test)]
mod bodies_tests;
#[cfg(test)]
mod content_tests;
#[cfg(test)]
mod nothing_tests;
#[cfg(test)]
mod places_tests;
#[cfg(test)]
mod planned_tests;
#[cfg(test)]
mod tests;
