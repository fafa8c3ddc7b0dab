//! A small API in versions, and its regeneration.

use crate::model::{Provider, Resource};
use gen_lower::evolve::{Lock, diff};
use gen_lower::{Inputs, understand};
use gen_model::diagnostic::{Code, Severity, Sink};
use gen_model::source::Sources;
use serde_json::{Value, json};
use std::path::Path;

/// One version of the inputs. Properties are YAML in flow style, without braces.
#[derive(Clone, Copy)]
pub struct Api<'a> {
    /// In requests and responses.
    pub both: &'a str,
    pub sent: &'a str,
    pub returned: &'a str,
    pub required: &'a [&'a str],
    /// The methods of `/drinks/{id}`.
    pub item: &'a [&'a str],
    /// The keys of the entry of `drink`; empty for none.
    pub entry: &'a str,
    /// Further lines of the mapping.
    pub mapping: &'a str,
}

pub const BAR: Api = Api {
    both: "",
    sent: "",
    returned: "",
    required: &[],
    item: &["get", "put", "delete"],
    entry: "",
    mapping: "",
};

pub fn with(both: &str) -> Api<'_> {
    Api { both, ..BAR }
}

pub fn document(api: Api) -> Value {
    let content = |own: &str, required: &[&str]| {
        let all = ["name: {type: string}", api.both, own]
            .into_iter()
            .filter(|one| !one.is_empty());
        let properties: Value =
            serde_yaml::from_str(&format!("{{{}}}", Vec::from_iter(all).join(", "))).unwrap();
        json!({"application/json": {"schema": {"type": "object", "required": required, "properties": properties}}})
    };
    let returned = format!("id: {{type: string}}, {}", api.returned);
    let responses = json!({"200": {"description": "", "content": content(&returned, &[])}});
    let write = json!({"requestBody": {"content": content(api.sent, api.required)}, "responses": responses});
    let mut item = json!({"parameters": [{"name": "id", "in": "path", "required": true, "schema": {"type": "string"}}]});
    for method in api.item {
        item[method] = match *method {
            "get" => json!({"responses": responses}),
            "delete" => json!({"responses": {"204": {"description": ""}}}),
            _ => write.clone(),
        };
    }
    json!({"openapi": "3.1.0", "info": {"title": "Bar", "version": "1"}, "paths": {"/drinks": {"post": write}, "/drinks/{id}": item}})
}

pub fn lower(document: &Value, api: Api, lock: Lock) -> (Option<Provider>, Sink) {
    let sources = Sources::default();
    let add = |name, text| sources.add(Path::new(name), text).unwrap();
    let entry = match api.entry {
        "" => String::new(),
        keys => format!("resources: {{drink: {{{keys}}}}}"),
    };
    let inputs = Inputs {
        document: add("openapi.json", document.to_string()),
        mapping: Some(add(
            "mapping.yaml",
            format!("provider: {{name: bar}}\n{entry}\n{}", api.mapping),
        )),
        lock,
        ..Inputs::default()
    };
    let mut sink = Sink::default();
    (understand(sources, &inputs, &mut sink).1.ok(), sink)
}

pub struct Run {
    pub model: Provider,
    /// The breaking changes of the resource.
    pub breaks: Vec<String>,
    pub offers: Vec<String>,
}

impl Run {
    pub fn first(api: Api) -> Self {
        Self::first_of(&document(api), api)
    }

    pub fn first_of(document: &Value, api: Api) -> Self {
        let (model, sink) = lower(document, api, Lock::default());
        let model = model.unwrap_or_else(|| panic!("{:?}", sink.diagnostics()));
        Self {
            model,
            breaks: Vec::new(),
            offers: Vec::new(),
        }
    }

    pub fn then(&self, api: Api) -> Self {
        self.regenerated(&document(api), api, &[])
    }

    /// Also makes sure that the next run changes nothing.
    pub fn regenerated(&self, document: &Value, api: Api, updates: &[String]) -> Self {
        let (model, sink) = lower(
            document,
            api,
            Lock::of(self.model.clone()).updating(updates),
        );
        let model = model.unwrap_or_else(|| panic!("{:?}", sink.diagnostics()));
        assert_eq!(
            lower(document, api, Lock::of(model.clone())).0.as_ref(),
            Some(&model)
        );
        let changes = diff(&self.model, &model).into_iter();
        let breaks = changes.filter(|one| one.breaking && one.kind == "resource");
        let notes = sink
            .diagnostics()
            .iter()
            .filter(|one| (one.code, one.severity) == (Code::BreakingChange, Severity::Note));
        Self {
            breaks: breaks
                .map(|one| format!("{} {}", one.attribute, one.what).trim().to_owned())
                .collect(),
            offers: notes
                .map(|one| one.message.clone())
                .filter(|one| !one.contains("bar_drinks"))
                .collect(),
            model,
        }
    }

    pub fn drink(&self) -> &Resource {
        &self.model.resources["bar_drink"]
    }

    /// The message and the help of the first error.
    pub fn refusal(&self, document: &Value, api: Api) -> String {
        let (model, sink) = lower(document, api, Lock::of(self.model.clone()));
        assert!(model.is_none());
        let error = sink
            .diagnostics()
            .iter()
            .find(|one| one.severity == Severity::Error)
            .unwrap();
        format!(
            "{}; {}",
            error.message,
            error.help.as_deref().unwrap_or_default()
        )
    }
}

pub const NONE: [&str; 0] = [];
pub const SIZE: &str = "size: {type: string}";
pub const LIMITED: &str = "size: {type: string, maxLength: 3}";
