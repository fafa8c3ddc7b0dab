//! Bundles an API into one self-contained OpenAPI 3 document, for the mock server.
//!
//! Schemas are copied from the source files rather than from [`super::Schema`], so that a mistake in how the generator
//! reads them is not repeated by the mock that tests it.

pub(super) mod test_document;

use super::{
    Api, Envelope, FieldStyle, Location, MediaType, Operation, Parameter, Property, SecurityScheme,
    Shape, Way, Written, field_style, reference,
};
use crate::source::{Position, Tree};
use foldhash::HashMap;
use serde_json::{Map, Value, json};
use std::cell::LazyCell;
use tfsdk_conventions::{folds_to, secret};

/// Whether a keyword is copied as it is. Prose and examples, which may hold secrets, are not among them.
fn is_copied(keyword: &str) -> bool {
    matches!(
        keyword,
        "type"
            | "format"
            | "enum"
            | "const"
            | "default"
            | "nullable"
            | "x-nullable"
            | "readOnly"
            | "writeOnly"
            | "pattern"
            | "minimum"
            | "maximum"
            | "exclusiveMinimum"
            | "exclusiveMaximum"
            | "multipleOf"
            | "minLength"
            | "maxLength"
            | "minItems"
            | "maxItems"
            | "uniqueItems"
            | "minProperties"
            | "maxProperties"
            | "dependentRequired"
    )
}

/// All operations of `api` and the schemas that they reach, with sorted keys and only local references.
pub fn bundle(api: &Api) -> Value {
    let mut document = frame(api);
    each_part(api, &mut |[section, group, name], part| {
        document[section][group][name] = part
    });
    document
}

/// Passes each operation and each schema to `receive`, with the keys that lead to it.
fn each_part(api: &Api, receive: &mut dyn FnMut([&str; 3], Value)) {
    let mut bundler = Bundler {
        api,
        names: HashMap::default(),
        uses: HashMap::default(),
        pending: Vec::new(),
    };
    for operation in &api.operations {
        let method = operation.method.as_str().to_lowercase();
        receive(
            ["paths", &operation.path, &method],
            bundler.operation(operation),
        );
    }
    while let Some((name, position)) = bundler.pending.pop() {
        receive(
            ["components", "schemas", &name],
            bundler.schema_at(&position),
        );
    }
}

/// The document without operations and schemas.
fn frame(api: &Api) -> Value {
    let mut document =
        json!({"openapi": "3.1.0", "info": {"title": api.title, "version": "0"}, "paths": {}});
    for (name, scheme) in &api.security_schemes {
        let SecurityScheme::OAuth(flows) = scheme else {
            continue;
        };
        for flow in flows {
            let grant = match flow.way {
                Way::Password => "password",
                Way::ClientCredentials => "clientCredentials",
            };
            let scheme = &mut document["components"]["securitySchemes"][name];
            scheme["type"] = json!("oauth2");
            scheme["flows"][grant] = json!({"tokenUrl": flow.token_url, "scopes": {}});
        }
    }
    if let Some(Envelope::Undocumented(pointer)) = &api.envelope {
        document["x-mock-envelope"] = json!(pointer);
    }
    document
}

/// The encodings of a form's objects that a server cannot recognise by their fields.
fn object_encodings(api: &Api, media: &MediaType) -> Vec<(String, Value)> {
    let (Some(form), true) = (&media.schema, media.is_form()) else {
        return Vec::new();
    };
    let encoding = |field: &Property| {
        let encoding = match field_style(api, media, field)? {
            FieldStyle::Exploded => json!({"explode": true}),
            FieldStyle::Joined(separator) => json!({"x-mock-separator": separator}),
            FieldStyle::Brackets => return None,
        };
        let is_object = matches!(
            api.schema(&field.schema).shape,
            Shape::Object(_) | Shape::Union(_)
        );
        is_object.then(|| (field.name.clone(), encoding))
    };
    api.schema(form)
        .properties()
        .iter()
        .filter_map(encoding)
        .collect()
}

/// Builds a JSON object. Unlike `json!`, it does not copy the values.
fn object<const N: usize>(members: [(&str, Value); N]) -> Value {
    let mut object = Map::new();
    for (name, value) in members {
        object.insert(name.to_owned(), value);
    }
    Value::Object(object)
}

struct Bundler<'a> {
    api: &'a Api,
    names: HashMap<Position, String>,
    /// How many schemas wanted each name.
    uses: HashMap<String, usize>,
    /// Schemas that are referenced and not yet copied.
    pending: Vec<(String, Position)>,
}

impl Bundler<'_> {
    fn operation(&mut self, operation: &Operation) -> Value {
        let mut result = json!({"responses": {}});
        if !operation.parameters.is_empty() {
            result["parameters"] = operation
                .parameters
                .iter()
                .map(|p| self.parameter(p))
                .collect();
        }
        if let Some(body) = &operation.request {
            result["requestBody"] = object([
                ("required", body.required.into()),
                ("content", self.content(&body.content)),
            ]);
        }
        for response in &operation.responses {
            let mut entry = json!({"description": ""});
            if !response.content.is_empty() {
                entry["content"] = self.content(&response.content);
            }
            for header in &response.headers {
                entry["headers"][header] = json!({"schema": {}});
            }
            result["responses"][&response.status] = entry;
        }
        result
    }

    fn parameter(&mut self, parameter: &Parameter) -> Value {
        let location = match parameter.location {
            Location::Path => "path",
            Location::Query => "query",
            Location::Header => "header",
            Location::Cookie => "cookie",
        };
        let mut result =
            json!({"name": parameter.name, "in": location, "required": parameter.required});
        if let Some(schema) = &parameter.schema {
            result["schema"] = self.schema_at(schema);
        }
        let file = self.api.sources.file(parameter.position.file);
        let text = |key| file.at(&parameter.position.pointer)?.get(key)?.as_str();
        let style = match text("collectionFormat") {
            Some("ssv" | "tsv") => Some("spaceDelimited"),
            Some("pipes") => Some("pipeDelimited"),
            _ => text("style"),
        };
        if let Some(style) = style {
            result["style"] = json!(style);
        }
        if parameter.written == Written::Slashes {
            result["allowReserved"] = json!(true);
        }
        result
    }

    fn content(&mut self, content: &[MediaType]) -> Value {
        let entries = content.iter().map(|media| {
            let mut entry = match (&media.schema, media.whole) {
                // A form whose credential has moved to the provider block is still sent as the document has it.
                (Some(schema), None) => {
                    let documented = self.api.origin(schema);
                    object([("schema", self.schema_at(&documented))])
                }
                _ => json!({}),
            };
            for (name, encoding) in object_encodings(self.api, media) {
                entry["encoding"][name] = encoding;
            }
            (media.name.clone(), entry)
        });
        entries.collect()
    }

    /// The local `$ref` for `target`. On first use, gives the schema a unique name and queues it for copying.
    fn reference(&mut self, target: Position) -> Value {
        let name = self.names.entry(target).or_insert_with_key(|target| {
            let mut name = target
                .pointer
                .last()
                .replace(|c: char| !c.is_ascii_alphanumeric(), "_");
            let uses = self.uses.entry(name.clone()).or_default();
            *uses += 1;
            if *uses > 1 || name.is_empty() {
                name = format!("{name}-{uses}");
            }
            self.pending.push((name.clone(), target.clone()));
            name
        });
        ["#/components/schemas/", name].concat().into()
    }

    fn schema_at(&mut self, position: &Position) -> Value {
        let file = self.api.sources.file(position.file);
        match file.at(&position.pointer) {
            Some(Tree::Array(parameters)) => self.form(position, parameters.len()),
            Some(node) => self.schema(position, node),
            None => json!({}),
        }
    }

    /// The `formData` parameters of Swagger 2.0 as one object.
    fn form(&mut self, list: &Position, count: usize) -> Value {
        let (mut properties, mut required) = (Map::new(), Vec::new());
        for index in 0..count {
            let Ok(position) = reference::resolve(self.api, &list.child(&index.to_string())) else {
                continue;
            };
            let file = self.api.sources.file(position.file);
            if let Some(field) = file.at(&position.pointer)
                && field.get("in").and_then(Tree::as_str) == Some("formData")
                && let Some(name) = field.get("name").and_then(Tree::as_str)
            {
                properties.insert(name.to_owned(), self.schema(&position, field));
                if field.get("required").and_then(Tree::as_bool) == Some(true) {
                    required.push(name.to_owned());
                }
            }
        }
        json!({"type": "object", "properties": properties, "required": required})
    }

    fn schema(&mut self, position: &Position, node: &Tree) -> Value {
        if let Tree::Boolean(allowed) = node {
            return json!(allowed);
        }
        let mut result = Map::new();
        if let Some(Ok(target)) = reference::step(self.api, position, node) {
            result.insert("$ref".into(), self.reference(target));
        }
        let referenced = super::schema::keyword::properties::referenced(self.api, position, node);
        for (key, value) in node.members() {
            let (place, value) = match &referenced {
                Some((place, target)) if &**key == "properties" => (Some(place), target),
                _ => (None, value),
            };
            let here = LazyCell::new(|| place.cloned().unwrap_or_else(|| position.child(key)));
            let converted = match &**key {
                // Not copied inline, because they may contain this schema.
                "properties" if referenced.is_some() => value
                    .members()
                    .iter()
                    .map(|(name, _)| {
                        (
                            name.to_string(),
                            json!({"$ref": self.reference(here.child(name))}),
                        )
                    })
                    .collect(),
                "properties" | "patternProperties" | "dependentSchemas" => value
                    .members()
                    .iter()
                    .map(|(name, member)| {
                        (name.to_string(), self.schema(&here.child(name), member))
                    })
                    .collect(),
                "allOf" | "oneOf" | "anyOf" | "prefixItems" => value
                    .elements_at(&here)
                    .map(|(branch, at)| self.schema(&at, branch))
                    .collect(),
                "items"
                | "additionalProperties"
                | "propertyNames"
                | "contains"
                | "not"
                | "if"
                | "then"
                | "else" => self.schema(&here, value),
                "discriminator" => self.discriminator(&here, value),
                "required" if !value.elements().is_empty() => value.to_value(),
                "default" if may_be_secret(position, node) => continue,
                "description" if value.as_str().is_some_and(says_read_only) => {
                    result.insert("x-mock-called-read-only".into(), true.into());
                    continue;
                }
                other if is_copied(other) && value.as_str().is_some() => {
                    self.unquoted(position, other, value)
                }
                other if is_copied(other) => value.to_value(),
                _ => continue,
            };
            result.insert(key.to_string(), converted);
        }
        Value::Object(result)
    }

    /// The string `value` of `keyword`, or the number or boolean that it has in quotes.
    fn unquoted(&self, position: &Position, keyword: &str, value: &Tree) -> Value {
        let is_bound = ["min", "max", "exclusive", "multipleOf"]
            .iter()
            .any(|start| keyword.starts_with(start));
        let digits = super::schema::keyword::bounds::digits(value);
        let typed = match keyword {
            "default" if digits.is_some() || matches!(value.as_str(), Some("true" | "false")) => {
                self.api.schema(position).default.clone()
            }
            _ if is_bound => digits.map(|digits| Tree::Number(digits.into())),
            _ => None,
        };
        typed.as_ref().unwrap_or(value).to_value()
    }

    fn discriminator(&mut self, position: &Position, node: &Tree) -> Value {
        let mut result = json!({"propertyName": node.get("propertyName").unwrap_or(node).as_str()});
        for (tag, name) in node.get("mapping").map(Tree::members).unwrap_or_default() {
            if let Some(target) = name
                .as_str()
                .and_then(|name| reference::named(self.api, position, name))
            {
                result["mapping"][&**tag] = self.reference(target);
            }
        }
        result
    }
}

/// As "Set when a deletion is requested. Read-only." does, and "Read-only users can set it too." does not.
fn says_read_only(description: &str) -> bool {
    let mut sentences = description.split(['.', '\n']);
    sentences.any(|one| folds_to(one, "readonly") || folds_to(one, "outputonly"))
}

/// Whether a default may be a secret. It errs towards yes: the mock hardly needs defaults, and has no model to ask.
fn may_be_secret(position: &Position, node: &Tree) -> bool {
    let text = |key| node.get(key).and_then(Tree::as_str);
    let key = position.pointer.last();
    let words = [Some(key.as_str()), text("name"), text("format")];
    let is_named = words.into_iter().flatten().any(secret::is_hinted_at);
    let is_free_text =
        text("default").is_some_and(|text| !text.is_empty()) && node.get("enum").is_none();
    is_free_text && (is_named || node.get("writeOnly") == Some(&Tree::Boolean(true)))
}
