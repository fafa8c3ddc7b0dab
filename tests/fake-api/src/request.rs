//! Received requests, and their bodies in each media type.

use axum::http::HeaderMap;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use percent_encoding::percent_decode_str;
use serde_json::{Value as Json, json};
use std::sync::{Arc, Weak};

/// Requests in the order of arrival.
#[derive(Debug, Default)]
pub struct Log(pub Vec<Request>);

impl Log {
    pub fn count(&self, line: &str) -> usize {
        self.0.iter().filter(|one| one.line == line).count()
    }

    /// Logs a request that was never sent, as a signal to the closure.
    pub fn push_line(&mut self, line: &str) {
        self.0.push(Request {
            line: line.to_owned(),
            ..Request::default()
        });
    }
}

#[derive(Clone, Debug, Default)]
pub struct Request {
    /// `POST /drinks?dry=1`
    pub line: String,
    pub headers: HeaderMap,
    pub bytes: Vec<u8>,
    /// `bytes` as text.
    pub body: String,
    /// How many earlier requests in the log have the same line.
    pub before: usize,
    path: String,
    in_flight: Weak<()>,
}

/// A part of a multipart body.
#[derive(Debug)]
pub struct Part {
    pub name: String,
    pub headers: String,
    pub content: Vec<u8>,
}

impl Request {
    pub(crate) async fn read(request: axum::extract::Request, in_flight: &Arc<()>) -> Self {
        let (head, body) = request.into_parts();
        let bytes = axum::body::to_bytes(body, usize::MAX).await;
        let bytes = Vec::from(bytes.unwrap_or_default());
        Self {
            line: format!("{} {}", head.method, head.uri),
            headers: head.headers,
            body: String::from_utf8_lossy(&bytes).into_owned(),
            bytes,
            before: 0,
            path: head.uri.path().to_owned(),
            in_flight: Arc::downgrade(in_flight),
        }
    }

    pub fn method(&self) -> &str {
        self.line.split(' ').next().unwrap_or_default()
    }

    pub fn path(&self) -> &str {
        &self.path
    }

    pub fn query(&self, name: &str) -> Option<String> {
        let mut pairs = pairs(self.line.split_once('?')?.1).into_iter();
        pairs.find(|pair| pair.0 == name).map(|pair| pair.1)
    }

    /// Empty if it is absent.
    pub fn header(&self, name: &str) -> &str {
        let value = self.headers.get(name);
        value.map_or("", |value| str::from_utf8(value.as_bytes()).unwrap())
    }

    /// `POST /drinks {"name":"Tea"}`
    pub fn summary(&self) -> String {
        format!("{} {}", self.line, self.body).trim().to_owned()
    }

    /// Whether its response is still delayed.
    pub fn is_in_flight(&self) -> bool {
        self.in_flight.strong_count() > 0
    }

    /// Null if the body is not JSON.
    pub fn json(&self) -> Json {
        serde_json::from_slice(&self.bytes).unwrap_or_default()
    }

    pub fn form(&self) -> Vec<(String, String)> {
        pairs(&self.body)
    }

    /// `None` if the body is not multipart.
    pub fn parts(&self) -> Option<Vec<Part>> {
        let (_, boundary) = self.header("content-type").split_once("boundary=")?;
        // One character for each byte, so that string methods keep binary content.
        let latin = String::from_iter(self.bytes.iter().copied().map(char::from));
        let part = |part: &str| {
            let (headers, content) = part.split_once("\r\n\r\n")?;
            let name = headers.split_once("; name=\"")?.1.split('"').next()?;
            let content = content.strip_suffix("\r\n")?.chars();
            Some(Part {
                name: name.to_owned(),
                headers: headers.to_owned(),
                content: content.map(|one| one as u8).collect(),
            })
        };
        let delimiter = format!("--{boundary}");
        Some(latin.split(&delimiter).filter_map(part).collect())
    }

    /// The body by its media type: JSON and forms as values, text as a string, and the rest in base64.
    pub fn decoded(&self) -> Json {
        match self.header("content-type") {
            "application/x-www-form-urlencoded" => nested(self.form()),
            media if media.starts_with("multipart/") => self.parts().map_or(Json::Null, by_name),
            _ if !self.is_opaque() => self.json(),
            media if media.contains("text/") || media.contains("yaml") => json!(self.body),
            _ => json!(BASE64_STANDARD.encode(&self.bytes)),
        }
    }

    pub(crate) fn is_opaque(&self) -> bool {
        let media = self.header("content-type");
        !(media.is_empty() || media.contains("json") || media.contains("form"))
    }
}

fn pairs(text: &str) -> Vec<(String, String)> {
    let decode = |text: &str| {
        let text = text.replace('+', " ");
        percent_decode_str(&text).decode_utf8().unwrap().into()
    };
    let pairs = text.split('&').filter(|pair| !pair.is_empty());
    let pairs = pairs.map(|pair| pair.split_once('=').unwrap_or((pair, "")));
    Vec::from_iter(pairs.map(|(name, value)| (decode(name), decode(value))))
}

/// Reads `address[city]=Graz&tags[0]=a`. An empty value is null.
fn nested(pairs: Vec<(String, String)>) -> Json {
    let mut form = json!({});
    for (name, value) in pairs {
        let mut target = &mut form;
        for key in name.split('[').map(|key| key.trim_end_matches(']')) {
            let Ok(index) = key.parse::<usize>() else {
                target = &mut target[key];
                continue;
            };
            if !target.is_array() {
                *target = json!([]);
            }
            let elements = target.as_array_mut().unwrap();
            assert!(index <= elements.len(), "indexes come in order");
            elements.resize(elements.len().max(index + 1), Json::Null);
            target = &mut elements[index];
        }
        *target = json!(Some(value).filter(|value| !value.is_empty()));
    }
    form
}

/// Files are in base64, and a repeated name gives an array.
fn by_name(parts: Vec<Part>) -> Json {
    let mut form = json!({});
    for part in parts {
        let value = match &part.headers {
            file if file.contains("; filename=") => json!(BASE64_STANDARD.encode(part.content)),
            typed if typed.contains("json") => serde_json::from_slice(&part.content).unwrap(),
            _ => json!(String::from_utf8_lossy(&part.content)),
        };
        match &mut form[part.name] {
            first @ Json::Null => *first = value,
            Json::Array(several) => several.push(value),
            first => *first = json!([first.take(), value]),
        }
    }
    form
}
