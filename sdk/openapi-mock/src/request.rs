//! Matches a request to a route of the mock, decodes it, and validates it against the document.

use crate::codec;
use crate::document::Index;
use crate::faults::Faults;
use crate::route::{Route, Verb};
use crate::schema::{Schema, elements, members};
use crate::validate::{Breach, Violation};
use axum::http::request::Parts;
use serde_json::{Value, json};
use std::cmp::Reverse;
use tfsdk_conventions::pointer::escape;

pub struct Request<'a> {
    pub document: &'a Index,
    pub route: &'a Route,
    pub head: &'a Parts,
    pub faults: Faults,
    base_path: &'static str,
    /// The path without a trailing action such as `:delete`.
    pub path: String,
    /// The path parameters, still encoded.
    pub arguments: Vec<String>,
    pub query: Vec<(String, String)>,
    pub body: Value,
    pub body_schema: &'a Value,
}

/// A parameter or a body that violates its schema.
pub struct Refusal<'a> {
    /// `path parameter id`
    subject: String,
    /// `/path/id`
    pub at: String,
    pub schema: &'a Value,
    pub value: Value,
    /// Whether the value is a merge patch.
    pub is_partial: bool,
    pub violations: Vec<Violation>,
}

impl Refusal<'_> {
    pub fn sentences(&self) -> impl Iterator<Item = String> {
        let violations = self.violations.iter();
        violations.map(|one| format!("{}{}", self.subject, one.text))
    }
}

impl<'a> Request<'a> {
    /// The request on the route that suits it best, with its violations of the document. The error is the status of the
    /// response.
    pub fn new(
        document: &'a Index,
        head: &'a Parts,
        body: &[u8],
        options: &crate::Options,
    ) -> Result<(Self, Vec<Refusal<'a>>), u16> {
        let routes = (document.routes).find(head.method.as_str(), options.relative(head))?;
        let readings = routes.into_iter().map(|(route, arguments)| {
            let mut request = Self {
                document,
                route,
                head,
                faults: options.faults,
                base_path: options.base_path,
                path: route.expand(&arguments),
                arguments,
                query: codec::pairs(head.uri.query().unwrap_or_default()),
                body: Value::Null,
                body_schema: &Value::Null,
            };
            let refusals = request.accept(body);
            (request, refusals)
        });
        let best = readings.min_by_key(|(request, refusals)| (request.query_fit(), refusals.len()));
        best.ok_or(404)
    }

    /// How many constants of the route's own query, as in `/apply?kind=pet`, the request lacks and has. Less is better.
    fn query_fit(&self) -> (usize, Reverse<usize>) {
        let template = self.route.template.split('#').next().unwrap_or_default();
        let (_, query) = template.split_once('?').unwrap_or_default();
        let mut constants = codec::pairs(query);
        constants.retain(|(name, value)| !format!("{name}{value}").contains('{'));
        let met = constants
            .iter()
            .filter(|one| self.query.contains(one))
            .count();
        (constants.len() - met, Reverse(met))
    }

    pub fn header(&self, name: &str) -> Option<&'a str> {
        self.head.headers.get(name)?.to_str().ok()
    }

    /// The path as it was sent, without the base path.
    pub fn relative_path(&self) -> &'a str {
        crate::server::without_base(self.head.uri.path(), self.base_path)
    }

    pub fn may_send_header(&self, name: &str, created: bool) -> bool {
        self.document.may_send(self.route, name, created)
    }

    pub fn url(&self, path: &str) -> String {
        format!(
            "http://{}{}{}",
            self.header("host").unwrap_or("localhost"),
            self.base_path,
            crate::server::without_base(path, self.base_path)
        )
    }

    pub fn argument(&self, name: &str) -> Option<String> {
        let index = self
            .route
            .parameters
            .iter()
            .position(|known| known == name)?;
        Some(codec::decode(self.arguments.get(index)?))
    }

    /// Decodes the body and returns all violations of the document.
    fn accept(&mut self, bytes: &[u8]) -> Vec<Refusal<'a>> {
        let parameters = elements(&self.route.operation["parameters"]).iter();
        let mut all = Vec::from_iter(parameters.filter_map(|one| self.check_parameter(one)));
        all.push(self.check_body(bytes));
        all.retain(|refusal| !refusal.violations.is_empty());
        all
    }

    pub fn violations(&self, schema: &Value, value: &Value, is_partial: bool) -> Vec<Violation> {
        let Index {
            validators, root, ..
        } = self.document;
        validators.check(root, schema, value, is_partial)
    }

    fn check_body(&mut self, bytes: &[u8]) -> Refusal<'a> {
        let decoded = self.decode_body(bytes);
        let content_type = self.header("content-type").unwrap_or_default();
        let is_partial = content_type.contains("merge-patch");
        let mut value = self.body.clone();
        if self.is_merged() {
            drop_removed_entries(&self.document.schema(self.body_schema), &mut value);
        }
        let violations = match decoded {
            Err(problem) => vec![Violation::new(problem, Breach::Form)],
            Ok(()) if bytes.is_empty() => Vec::new(),
            Ok(()) => self.violations(self.body_schema, &value, is_partial),
        };
        Refusal {
            subject: "body".to_owned(),
            at: "/body".to_owned(),
            schema: self.body_schema,
            value,
            is_partial,
            violations,
        }
    }

    /// Whether the mock merges the body into an object.
    fn is_merged(&self) -> bool {
        match self.route.verb {
            Verb::Patch => true,
            Verb::Post => self.route.is_item(),
            _ => false,
        }
    }

    fn check_parameter(&self, parameter: &'a Value) -> Option<Refusal<'a>> {
        let [name, location, style] =
            ["name", "in", "style"].map(|key| parameter[key].as_str().unwrap_or_default());
        let schema = self.document.schema(&parameter["schema"]);
        let value = match location {
            "path" => json!(self.argument(name)),
            // OpenAPI says that these three are ignored as parameters.
            "header" if !crate::words::among(name, "accept contenttype authorization") => {
                json!(self.header(name))
            }
            "query" => {
                let own =
                    self.query
                        .iter()
                        .filter_map(|(key, text)| match key.strip_prefix(name) {
                            Some(rest) if rest.is_empty() || rest.starts_with('[') => {
                                Some((format!("value{rest}"), text.clone()))
                            }
                            _ => schema
                                .has(key)
                                .then(|| (format!("value[{key}]"), text.clone())),
                        });
                codec::nest(&own.collect::<Vec<_>>())["value"].take()
            }
            _ => return None,
        };
        let value = match (value, style) {
            (Value::Null, _) if self.document.is_credential(name, location) => return None,
            (Value::Null, _) if parameter["required"] != true || location == "path" => return None,
            (Value::String(text), "spaceDelimited") => text.split_whitespace().collect(),
            (Value::String(text), "pipeDelimited") => text.split('|').collect(),
            (Value::String(text), "label") => json!(text.strip_prefix('.')),
            (Value::String(text), "matrix") => json!(text.strip_prefix(&format!(";{name}="))),
            (value, _) => value,
        };
        let is_missing = value.is_null();
        let value = codec::typed(&schema, value);
        Some(Refusal {
            subject: format!("{location} parameter {name}"),
            at: format!("/{location}/{}", escape(name)),
            schema: &parameter["schema"],
            violations: match is_missing {
                true => vec![Violation::new("is required", Breach::Missing)],
                false => self.violations(&parameter["schema"], &value, false),
            },
            value,
            is_partial: false,
        })
    }

    fn decode_body(&mut self, bytes: &[u8]) -> Result<(), &'static str> {
        let described = &self.route.operation["requestBody"];
        let content_type = self.header("content-type").unwrap_or_default();
        let essence = content_type
            .split(';')
            .next()
            .unwrap_or_default()
            .trim()
            .to_lowercase();
        let is_form = essence == "application/x-www-form-urlencoded";
        if bytes.is_empty() && !is_form {
            return if described["required"] == true {
                Err("is required")
            } else {
                Ok(())
            };
        }
        let offered = || members(&described["content"]);
        let media = offered()
            .find(|(name, _)| {
                name.split(';')
                    .next()
                    .is_some_and(|name| name.eq_ignore_ascii_case(&essence))
            })
            .or_else(|| {
                offered().find(|(name, _)| {
                    name.split_once('*')
                        .is_some_and(|(prefix, _)| essence.starts_with(prefix))
                })
            });
        self.body_schema = media.map_or(&Value::Null, |(_, media)| &media["schema"]);
        let form = |fields: Vec<_>| {
            let schema = self.document.schema(self.body_schema);
            let encodings = media.map_or(&Value::Null, |(_, media)| &media["encoding"]);
            let fields = codec::with_brackets(&schema, encodings, fields);
            codec::typed(&schema, codec::form(&schema, fields))
        };
        self.body = if is_form {
            form(codec::pairs(&String::from_utf8_lossy(bytes)))
        } else if let Some((_, boundary)) = content_type.split_once("boundary=") {
            form(
                codec::multipart(bytes, boundary.trim_matches('"'))
                    .ok_or("is not valid multipart")?,
            )
        } else if essence.ends_with("json") {
            serde_json::from_slice(bytes).map_err(|_| "is not valid JSON")?
        } else {
            json!(String::from_utf8_lossy(bytes))
        };
        if media.is_none() && offered().next().is_some() {
            return Err("has a content type that the operation does not accept");
        }
        Ok(())
    }
}

/// In a merge, only null removes an entry of a map, whatever the schema of its values: `{"labels": {"old": null}}`.
fn drop_removed_entries(schema: &Schema, value: &mut Value) {
    if !schema.exists() || !value.is_object() {
        return;
    }
    let schema = schema.narrow(value);
    let Some(members) = value.as_object_mut() else {
        return;
    };
    members.retain(|name, member| !member.is_null() || schema.has(name) || !schema.is_open());
    for (name, member) in members {
        drop_removed_entries(&schema.member(name), member);
    }
}
