//! The JSON documents that strings contain, plain or in base64, and walks that look into them.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use std::collections::BTreeSet;
use tfsdk::value::json::Json;

/// How a string contains its document.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Embedding {
    Plain,
    Base64,
}

impl Embedding {
    pub(crate) fn embed(self, document: &Json) -> Json {
        Json::String(match self {
            Self::Plain => document.to_string(),
            Self::Base64 => BASE64_STANDARD.encode(document.to_string()),
        })
    }
}

/// The object or array in the string `json`.
pub(crate) fn document(json: &Json) -> Option<(Json, Embedding)> {
    let parse = |bytes: &[u8]| match bytes.trim_ascii_start().first() {
        Some(b'{' | b'[') => Json::parse_bytes(bytes).ok(),
        _ => None,
    };
    let text = json.as_str()?;
    match parse(text.as_bytes()) {
        Some(document) => Some((document, Embedding::Plain)),
        None => Some((
            parse(&BASE64_STANDARD.decode(text).ok()?)?,
            Embedding::Base64,
        )),
    }
}

/// Changes the document in the string `json`, which keeps its spelling if nothing changes.
pub(crate) fn edit(json: &mut Json, change: &dyn Fn(&mut Json)) {
    let Some((original, embedding)) = document(json) else {
        return;
    };
    let mut edited = original.clone();
    change(&mut edited);
    if edited != original {
        *json = embedding.embed(&edited);
    }
}

/// Visits `json`, the value of the property `name`, and all values in it. A document takes the place of its string.
pub(crate) fn walk(name: &str, json: &Json, visit: &mut dyn FnMut(&str, &Json)) {
    if let Some((document, _)) = document(json) {
        return walk(name, &document, visit);
    }
    visit(name, json);
    for (name, value) in json.as_object().into_iter().flatten() {
        walk(name, value, visit);
    }
    for element in json.as_array().unwrap_or_default() {
        walk(name, element, visit);
    }
}

/// The names of the properties at any depth.
pub(crate) fn names(json: &Json) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    walk("", json, &mut |name, _| {
        names.insert(name.to_owned());
    });
    names
}

/// The strings at any depth.
pub(crate) fn strings(json: &Json) -> BTreeSet<String> {
    let mut strings = BTreeSet::new();
    walk("", json, &mut |_, value| {
        strings.extend(value.as_str().map(str::to_owned))
    });
    strings
}
