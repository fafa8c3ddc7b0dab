//! An operation as a template that recognises requests and builds raw ones.

use crate::model::{self, Argument, Operation};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use tfsdk_rest::declaration::Method;
use tfsdk_rest::observe::HttpRequest;

const RESERVED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'.')
    .remove(b'_')
    .remove(b'~');

/// Decoded parameter values by attribute.
pub type Parameters = BTreeMap<String, String>;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Route {
    pub method: model::Method,
    /// With attributes in braces; `{name+}` may span segments.
    pub path: String,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    query: BTreeMap<String, Argument>,
    /// Not journaled, because a mapping may put a credential there.
    #[serde(skip)]
    headers: Vec<(String, String)>,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    server: String,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    signing: Vec<Vec<String>>,
}

impl Route {
    /// Of the query's attributes, only those in `identity` are kept.
    pub fn of(operation: &Operation, identity: &[String]) -> Self {
        let (path, fixed) = operation
            .path
            .split_once('?')
            .unwrap_or((&operation.path, ""));
        let pieces = path.split(['{', '}']).enumerate().map(|(index, piece)| {
            let name = piece.trim_end_matches('+');
            let attribute = operation
                .path_parameters
                .get(name)
                .map_or(name, String::as_str);
            match index % 2 {
                0 => piece.to_owned(),
                _ => format!("{{{attribute}{}}}", &piece[name.len()..]),
            }
        });
        let mut query = operation.query.clone();
        query.retain(|_, one| one.attribute().is_none_or(|name| identity.contains(name)));
        for pair in fixed.split('&').filter(|pair| !pair.is_empty()) {
            let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
            query.insert(name.to_owned(), Argument::Constant(decoded(value)));
        }
        let headers = operation
            .headers
            .iter()
            .filter_map(|(name, one)| match one {
                Argument::Constant(value) => Some((name.clone(), value.clone())),
                _ => None,
            });
        Self {
            method: operation.method,
            path: pieces.collect(),
            query,
            headers: headers.collect(),
            server: operation.server.clone(),
            signing: operation.signing.clone(),
        }
    }

    /// A `GET` of `path` at the same server.
    pub fn get(&self, path: &str) -> Self {
        Self {
            method: model::Method::Get,
            path: path.to_owned(),
            query: BTreeMap::new(),
            ..self.clone()
        }
    }

    /// The attributes that it needs.
    pub fn attributes(&self) -> Vec<&str> {
        let in_path = self.path.split(['{', '}']).skip(1).step_by(2);
        let in_query = self.query.values().filter_map(Argument::attribute);
        in_path
            .map(|name| name.trim_end_matches('+'))
            .chain(in_query.map(String::as_str))
            .collect()
    }

    pub fn matches(&self, request: &HttpRequest) -> Option<Parameters> {
        let is_alike = method(self.method) == request.method && !request.is_from_host;
        let mut found = self.matches_path(&request.path).filter(|_| is_alike)?;
        for (name, value) in &request.query {
            if let Some(attribute) = self.query.get(&decoded(name)).and_then(Argument::attribute) {
                found.insert(attribute.clone(), decoded(value));
            }
        }
        Some(found)
    }

    pub fn matches_path(&self, path: &str) -> Option<Parameters> {
        bind(self.path.trim_matches('/'), path.trim_matches('/'))
    }

    /// `None` if a parameter is missing, or would lead to another path.
    pub fn request(&self, parameters: &Parameters) -> Option<HttpRequest> {
        let pieces = self
            .path
            .split(['{', '}'])
            .enumerate()
            .map(|(index, piece)| {
                if index % 2 == 0 {
                    return Some(piece.to_owned());
                }
                let value = parameters.get(piece.trim_end_matches('+'))?;
                let segments: Vec<_> = match piece.ends_with('+') {
                    true => value.trim_matches('/').split('/').map(encoded).collect(),
                    false => vec![encoded(value)],
                };
                let is_safe = segments
                    .iter()
                    .all(|one| !matches!(one.as_str(), "" | "." | ".."));
                is_safe.then(|| segments.join("/"))
            });
        let query = self.query.iter().map(|(name, argument)| {
            let value = match argument {
                Argument::Constant(value) => value,
                other => parameters.get(other.attribute()?)?,
            };
            Some((encoded(name), encoded(value)))
        });
        // The runtime takes static data. Few operations have any, and requests are bounded.
        let leak = |names: &Vec<String>| {
            &*Vec::from_iter(names.iter().map(|one| &*one.clone().leak())).leak()
        };
        Some(HttpRequest {
            method: method(self.method),
            path: pieces.collect::<Option<_>>()?,
            is_from_host: false,
            query: query.collect::<Option<_>>()?,
            headers: self.headers.clone(),
            body: Vec::new(),
            server: self.server.clone(),
            signing: Vec::from_iter(self.signing.iter().map(leak)).leak(),
        })
    }
}

fn bind(template: &str, path: &str) -> Option<Parameters> {
    let Some((literal, rest)) = template.split_once('{') else {
        return (decoded(template) == decoded(path)).then(Parameters::new);
    };
    let (name, rest) = rest.split_once('}')?;
    let path = path.strip_prefix(literal)?;
    let slash = path.find('/').filter(|_| !name.ends_with('+'));
    (1..=slash.unwrap_or(path.len())).find_map(|end| {
        let (value, tail) = path.split_at_checked(end)?;
        let mut found = bind(rest, tail)?;
        found.insert(name.trim_end_matches('+').to_owned(), decoded(value));
        Some(found)
    })
}

fn method(method: model::Method) -> Method {
    match method {
        model::Method::Get => Method::Get,
        model::Method::Post => Method::Post,
        model::Method::Put => Method::Put,
        model::Method::Patch => Method::Patch,
        model::Method::Delete => Method::Delete,
    }
}

fn encoded(text: &str) -> String {
    utf8_percent_encode(text, RESERVED).to_string()
}

pub fn decoded(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}

/// The path and the query of a URL or an absolute path. Its host is never used.
pub fn split_link(link: &str) -> Option<(&str, &str)> {
    let rest = match link.split_once("://") {
        Some((_, rest)) => &rest[rest.find('/')?..],
        None => Some(link).filter(|path| path.starts_with('/'))?,
    };
    Some(rest.split_once('?').unwrap_or((rest, "")))
}
