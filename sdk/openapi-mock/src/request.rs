//! Matches a request to a route of the mock, decodes it, and validates it against the document.

use crate::codec;
use crate::document::Index;
use crate::faults::Faults;
use crate::route::Route;
use crate::schema::{elements, members};
use crate::validate::Violation;
use axum::http::request::Parts;
use serde_json::{Value, json};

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

impl<'a> Request<'a> {
    /// The error is the status of the response.
    pub fn new(
        document: &'a Index,
        head: &'a Parts,
        options: &crate::Options,
    ) -> Result<Self, u16> {
        let (route, arguments) =
            (document.routes).find(head.method.as_str(), options.relative(head))?;
        let query = codec::pairs(head.uri.query().unwrap_or_default());
        Ok(Self {
            document,
            route,
            head,
            faults: options.faults,
            base_path: options.base_path,
            path: route.expand(&arguments),
            arguments,
            query,
            body: Value::Null,
            body_schema: &Value::Null,
        })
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
    pub fn accept(&mut self, bytes: &[u8]) -> Vec<Violation> {
        let parameters = elements(&self.route.operation["parameters"]).iter();
        let mut violations: Vec<_> = parameters
            .flat_map(|parameter| self.check_parameter(parameter))
            .collect();
        match self.decode_body(bytes) {
            Err(problem) => violations.push((format!("body: {problem}"), None)),
            Ok(()) if bytes.is_empty() => {}
            Ok(()) => {
                let partial = self
                    .header("content-type")
                    .is_some_and(|name| name.contains("merge-patch"));
                violations.extend(self.check("body", self.body_schema, &self.body, partial));
            }
        }
        violations
    }

    fn check(&self, subject: &str, schema: &Value, value: &Value, partial: bool) -> Vec<Violation> {
        let found = self
            .document
            .validators
            .check(&self.document.root, schema, value, partial);
        let located = |(text, lack)| (format!("{subject}{text}"), lack);
        found.into_iter().map(located).collect()
    }

    fn check_parameter(&self, parameter: &Value) -> Vec<Violation> {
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
            _ => return Vec::new(),
        };
        let subject = format!("{location} parameter {name}");
        let value = match (value, style) {
            (Value::Null, _) if self.document.is_credential(name, location) => return Vec::new(),
            (Value::Null, _) if parameter["required"] == true && location != "path" => {
                return vec![(format!("{subject}: is required"), None)];
            }
            (Value::Null, _) => return Vec::new(),
            (Value::String(text), "spaceDelimited") => text.split_whitespace().collect(),
            (Value::String(text), "pipeDelimited") => text.split('|').collect(),
            (Value::String(text), "label") => json!(text.strip_prefix('.')),
            (Value::String(text), "matrix") => json!(text.strip_prefix(&format!(";{name}="))),
            (value, _) => value,
        };
        self.check(
            &subject,
            &parameter["schema"],
            &codec::typed(&schema, value),
            false,
        )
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
