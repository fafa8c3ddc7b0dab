//! The parts of a request that can hold the value of an attribute, for comparing two requests.

use super::Request;
use crate::value::{embedded, pointer};
use bytes::Bytes;
use percent_encoding::percent_decode_str;
use std::collections::BTreeSet;
use tfsdk::value::json::Json;

#[derive(Clone, Default, PartialEq, Eq)]
pub(crate) struct Payload {
    body: Bytes,
    /// The names and values of the query and the headers.
    parameters: Vec<(String, String)>,
}

impl Payload {
    /// Without the idempotency key, which is new in each request.
    pub(crate) fn of(request: &Request) -> Self {
        let key = (request.operation).map_or("", |operation| operation.idempotency_key);
        let mut parameters = request.query.clone();
        for (name, value) in &request.headers {
            if !name.as_str().eq_ignore_ascii_case(key) {
                let value = String::from_utf8_lossy(value.as_bytes());
                parameters.push((name.to_string(), value.into_owned()));
            }
        }
        Self {
            body: request.body.clone().unwrap_or_default(),
            parameters,
        }
    }

    pub(crate) fn of_json(json: &Json) -> Self {
        Self {
            body: json.to_string().into(),
            parameters: Vec::new(),
        }
    }

    /// Null unless the body is JSON.
    pub(crate) fn json(&self) -> Json {
        Json::parse_bytes(&self.body).unwrap_or_default()
    }

    /// The names of the properties of a JSON body or a form, and the steps of the paths of a JSON Patch.
    pub(crate) fn names(&self) -> BTreeSet<String> {
        let Ok(json) = Json::parse_bytes(&self.body) else {
            let body = String::from_utf8_lossy(&self.body);
            let fields = body.split('&').filter_map(|field| field.split_once('='));
            return fields.map(|(name, _)| name.to_owned()).collect();
        };
        let commands = json.as_array().unwrap_or_default().iter();
        let paths = commands.filter_map(|command| command.get("path")?.as_str());
        let mut names = embedded::names(&json);
        names.extend(
            paths
                .flat_map(|path| path.split('/'))
                .map(pointer::unescape),
        );
        names
    }

    /// The strings and numbers of a JSON body, the lines of a multipart one, or the values of a form.
    pub(crate) fn texts(&self) -> BTreeSet<String> {
        if let Ok(json) = Json::parse_bytes(&self.body) {
            return BTreeSet::from_iter(scalars(&json));
        }
        let body = String::from_utf8_lossy(&self.body);
        if body.contains('\n') {
            return body.lines().map(str::to_owned).collect();
        }
        let fields = body.split('&').filter_map(|field| field.split_once('='));
        let values = fields.map(|(_, value)| {
            let value = value.replace('+', " ");
            percent_decode_str(&value).decode_utf8_lossy().into_owned()
        });
        values.collect()
    }
}

/// The strings and numbers in `json`.
fn scalars(json: &Json) -> Vec<String> {
    match json {
        Json::Object(all) => all.values().flat_map(scalars).collect(),
        Json::Array(all) => all.iter().flat_map(scalars).collect(),
        Json::String(text) => vec![text.clone()],
        Json::Number(number) => vec![number.to_string()],
        Json::Null | Json::Bool(_) => Vec::new(),
    }
}
