//! The arguments and results of a forwarded hook, as a JSON object.

use crate::hooks::Json;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use http::header::{HeaderName, HeaderValue};
use tfsdk::{AttributePath, Step, Type, Value};
use tfsdk_conventions::collections::IntoMap;

pub(super) const MALFORMED: &str = "the crate's SDK does not fit this `gen`; run `gen provider`";

/// A missing field reads as null or empty.
pub(super) struct Message(pub Json);

impl Message {
    pub fn new() -> Self {
        Self(Json::object())
    }

    pub fn parse(line: &str) -> Result<Self, String> {
        Json::parse(line)
            .map(Self)
            .map_err(|_| MALFORMED.to_owned())
    }

    pub fn set(&mut self, name: &str, value: impl Into<Json>) {
        if let Some(fields) = self.0.as_object_mut() {
            fields.insert(name.to_owned(), value.into());
        }
    }

    pub fn json(&self, name: &str) -> &Json {
        self.0.get(name).unwrap_or(&Json::Null)
    }

    pub fn text(&self, name: &str) -> &str {
        self.json(name).as_str().unwrap_or_default()
    }

    pub fn flag(&self, name: &str) -> bool {
        self.json(name).as_bool().unwrap_or_default()
    }

    pub fn set_list(&mut self, name: &str, all: Vec<Self>) {
        self.set(
            name,
            Json::Array(all.into_iter().map(|one| one.0).collect()),
        );
    }

    pub fn list(&self, name: &str) -> Vec<Self> {
        let all = self.json(name).as_array().unwrap_or_default();
        all.iter().cloned().map(Self).collect()
    }

    pub fn set_pairs(&mut self, name: &str, pairs: Vec<(String, String)>) {
        let pairs = pairs.into_iter().map(|(name, value)| vec![name, value]);
        self.set(name, Vec::from_iter(pairs));
    }

    pub fn pairs(&self, name: &str) -> Vec<(String, String)> {
        let pair = |pair: &Json| match pair.as_array()? {
            [name, value] => name.scalar_text().zip(value.scalar_text()),
            _ => None,
        };
        let all = self.json(name).as_array().unwrap_or_default();
        all.iter().filter_map(pair).collect()
    }

    pub fn set_value(&mut self, name: &str, value: &Value) {
        self.set(name, encode(value));
    }

    pub fn value(&self, name: &str) -> Value {
        decode(self.json(name))
    }

    /// Takes the hook's changes to `value`.
    pub fn update(&self, name: &str, value: &mut Value) {
        merge(value, self.value(name));
    }

    /// A hook names attributes only by keys, which have no indexes.
    pub fn set_path(&mut self, path: &AttributePath) {
        let names = path.steps().iter().filter_map(|step| match step {
            Step::Attribute(name) => Some(name.as_str()),
            _ => None,
        });
        self.set("path", Vec::from_iter(names));
    }

    pub fn path(&self) -> Option<AttributePath> {
        let names = self.json("path").as_array()?.iter();
        Some(
            names
                .filter_map(Json::scalar_text)
                .map(Step::Attribute)
                .collect(),
        )
    }

    pub fn set_request(&mut self, request: &reqwest::Request) {
        self.set("method", request.method().as_str());
        self.set("url", request.url().as_str());
        let headers = request.headers().iter();
        let headers = headers.map(|(name, value)| (name.to_string(), STANDARD.encode(value)));
        self.set_pairs("headers", headers.collect());
        let body = request.body().and_then(reqwest::Body::as_bytes);
        self.set("body", body.map(|bytes| STANDARD.encode(bytes)));
    }

    pub fn request(&self) -> Option<reqwest::Request> {
        let method = self.text("method").parse().ok()?;
        let mut request = reqwest::Request::new(method, self.text("url").parse().ok()?);
        for (name, value) in self.pairs("headers") {
            let mut value = HeaderValue::try_from(STANDARD.decode(value).ok()?).ok()?;
            value.set_sensitive(true);
            request
                .headers_mut()
                .append(HeaderName::try_from(name).ok()?, value);
        }
        if let Some(body) = self.json("body").as_str() {
            *request.body_mut() = Some(STANDARD.decode(body).ok()?.into());
        }
        Some(request)
    }
}

/// Hooks have no schema, so each value but a scalar is an array that begins with its kind.
fn encode(value: &Value) -> Json {
    let tagged = |kind: &str, content: Json| Json::Array(vec![kind.into(), content]);
    let member = |(name, value): (&String, &Value)| (name.clone(), encode(value));
    match value {
        Value::Null => Json::Null,
        Value::Bool(flag) => Json::Bool(*flag),
        Value::Number(number) => Json::Number(number.clone()),
        Value::String(text) => Json::String(text.clone()),
        Value::List(all) => tagged("list", all.iter().map(encode).collect()),
        Value::Set(all) => tagged("set", all.iter().map(encode).collect()),
        Value::Map(all) => tagged("map", all.iter().map(member).collect()),
        Value::Object(all) => tagged("object", all.iter().map(member).collect()),
        Value::Dynamic(typed) => tagged(
            "dynamic",
            Json::Array(vec![typed.0.to_json().into(), encode(&typed.1)]),
        ),
        Value::Unknown(_) => tagged("unknown", Json::Null),
    }
}

fn decode(json: &Json) -> Value {
    match json {
        Json::Bool(flag) => Value::Bool(*flag),
        Json::Number(number) => Value::Number(number.clone()),
        Json::String(text) => Value::String(text.clone()),
        _ => decode_tagged(json).unwrap_or_default(),
    }
}

fn decode_tagged(json: &Json) -> Option<Value> {
    let [kind, content] = json.as_array()? else {
        return None;
    };
    let member = |(name, json): (&String, &Json)| (name.clone(), decode(json));
    Some(match (kind.as_str()?, content) {
        ("list", Json::Array(all)) => Value::List(all.iter().map(decode).collect()),
        ("set", Json::Array(all)) => Value::Set(all.iter().map(decode).collect()),
        ("map", Json::Object(all)) => Value::Map(all.iter().map(member).into_map()),
        ("object", Json::Object(all)) => Value::Object(all.iter().map(member).into_map()),
        ("dynamic", Json::Array(typed)) => {
            let ty = Type::from_json(typed.first()?.as_str()?.as_bytes()).ok()?;
            Value::Dynamic(Box::new((ty, decode(typed.get(1)?))))
        }
        _ => Value::unknown(),
    })
}

/// Keeps the unchanged parts of `old`, because a message lacks the refinements of unknown values.
fn merge(old: &mut Value, new: Value) {
    match (old, new) {
        (Value::Object(members), Value::Object(changed)) => {
            for (name, value) in changed {
                merge(members.entry(name).or_default(), value);
            }
        }
        (old, new) if encode(old) != encode(&new) => *old = new,
        _ => {}
    }
}
