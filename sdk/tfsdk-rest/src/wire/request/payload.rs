//! The parts of a request that can hold the value of an attribute, for comparing two requests.

use super::Request;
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

    /// The strings and numbers of a JSON body, the lines of a multipart one, or the values of a form.
    pub(crate) fn texts(&self) -> BTreeSet<String> {
        if let Ok(json) = Json::parse_bytes(&self.body) {
            let scalars = scalars("", &json).into_iter();
            return scalars.map(|(_, text)| text).collect();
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

/// The strings and numbers in `json`, the value of the property `name`, each with the name of the property that has it.
pub(super) fn scalars(name: &str, json: &Json) -> Vec<(String, String)> {
    match json {
        Json::Object(all) => {
            Vec::from_iter(all.iter().flat_map(|(name, value)| scalars(name, value)))
        }
        Json::Array(all) => Vec::from_iter(all.iter().flat_map(|element| scalars(name, element))),
        Json::String(text) => vec![(name.to_owned(), text.clone())],
        Json::Number(number) => vec![(name.to_owned(), number.to_string())],
        Json::Null | Json::Bool(_) => Vec::new(),
    }
}
