//! Path templates, and what an operation does judging by its method and path.

use crate::schema::elements;
use crate::words::among;
use serde_json::Value;

/// What an operation does. A verb in the path, as in `POST /pets/{id}:delete`, overrides the HTTP method.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verb {
    Get,
    Post,
    Put,
    Patch,
    Delete,
}

const VERBS: [(Verb, &str); 4] = [
    (Verb::Post, "create add new"),
    (Verb::Patch, "update edit modify"),
    (Verb::Delete, "delete remove destroy"),
    (Verb::Get, "get list read describe show retrieve"),
];

#[derive(Debug)]
pub struct Route {
    pub method: String,
    pub template: String,
    pub verb: Verb,
    /// The template without parameter names, trailing slash or verb: `/pets/{}`.
    pub shape: String,
    pub parameters: Vec<String>,
    /// The text around the parameters.
    literals: Vec<String>,
    /// A verb in the path, with its separator: `:delete`.
    pub suffix: String,
    pub operation: Value,
}

/// A path without its last segment, and that segment.
pub fn split(path: &str) -> (&str, &str) {
    path.trim_end_matches('/')
        .rsplit_once('/')
        .unwrap_or_default()
}

impl Route {
    pub fn new(method: &str, template: &str, operation: Value) -> Option<Self> {
        let mut verb = match method {
            "get" => Verb::Get,
            "post" => Verb::Post,
            "put" => Verb::Put,
            "patch" => Verb::Patch,
            "delete" => Verb::Delete,
            _ => return None,
        };
        let pieces = template
            .split(['?', '#'])
            .next()?
            .trim_end_matches('/')
            .split(['{', '}'])
            .map(str::to_owned);
        let literals: Vec<_> = pieces.clone().step_by(2).collect();
        let mut shape = literals.join("{}");
        let mut suffix = String::new();
        if let Some(start) = shape.rfind(['/', ':', '.'])
            && let Some((named, _)) = VERBS
                .iter()
                .find(|(_, words)| among(&shape[start..], words))
            && (verb == Verb::Post || verb == *named || verb == Verb::Put && *named != Verb::Get)
            && !shape.ends_with('}')
        {
            verb = *named;
            suffix = shape.split_off(start);
        }
        let parameters = pieces.skip(1).step_by(2).collect();
        Some(Self {
            method: method.to_uppercase(),
            template: template.to_owned(),
            verb,
            shape,
            parameters,
            literals,
            suffix,
            operation,
        })
    }

    /// A route without schemas, for a name such as `POST /pets`.
    pub fn of_name(name: &str) -> Option<Self> {
        let (method, template) = name.split_once(' ')?;
        Self::new(&method.to_lowercase(), template, Value::Null)
    }

    /// `POST /pets`
    pub fn name(&self) -> String {
        format!("{} {}", self.method, self.template)
    }

    /// The still encoded values of the parameters, if `path` matches.
    pub fn capture(&self, path: &str) -> Option<Vec<String>> {
        let mut rest = path
            .strip_prefix(self.literals[0].as_str())?
            .trim_end_matches('/');
        let mut values = Vec::new();
        for (name, literal) in self.parameters.iter().zip(&self.literals[1..]) {
            let (value, after) = match values.len() + 1 == self.parameters.len() {
                true => (rest.strip_suffix(literal)?, ""),
                false => rest.split_once(literal)?,
            };
            let takes_slashes =
                || name.contains(['*', '+']) || self.parameter(name)["allowReserved"] == true;
            if value.is_empty() || value.contains('/') && !takes_slashes() {
                return None;
            }
            values.push(value.to_owned());
            rest = after;
        }
        rest.is_empty().then_some(values)
    }

    /// The path of the object that this route addresses with `values`.
    pub fn expand(&self, values: &[String]) -> String {
        let values = values.iter().map(String::as_str).chain([""]);
        let path: String = self
            .shape
            .split("{}")
            .zip(values)
            .flat_map(<[&str; 2]>::from)
            .collect();
        if self.template.ends_with('/') {
            path + "/"
        } else {
            path
        }
    }

    /// The text before the first parameter.
    pub fn prefix(&self) -> &str {
        &self.literals[0]
    }

    pub fn specificity(&self) -> usize {
        self.literals.iter().map(String::len).sum()
    }

    pub fn parameter(&self, name: &str) -> &Value {
        elements(&self.operation["parameters"])
            .iter()
            .find(|parameter| parameter["name"] == name)
            .unwrap_or(&Value::Null)
    }

    pub fn is_item(&self) -> bool {
        matches!(split(&self.shape).1, "{}.json") || self.shape.ends_with('}')
    }

    /// The last segment that is not a parameter, without `.json`.
    pub fn noun(&self) -> &str {
        self.shape
            .rsplit('/')
            .find(|segment| !segment.contains('{'))
            .unwrap_or_default()
            .trim_end_matches(".json")
    }

    pub fn may_create(&self) -> bool {
        self.operation["responses"]["201"].is_object()
    }

    /// The status and description of the successful response.
    pub fn success(&self, created: bool) -> (u16, &Value) {
        let responses = &self.operation["responses"];
        // Some frameworks add an empty 201 to every operation.
        let is_boilerplate = responses["200"]["content"].is_object()
            && ["content", "headers"]
                .iter()
                .all(|key| responses["201"][key].is_null());
        let codes = [
            if created && !is_boilerplate {
                "201"
            } else {
                "200"
            },
            "200",
            "201",
            "202",
            "204",
            "205",
            "206",
            "207",
            "2XX",
        ];
        let found = codes
            .iter()
            .find_map(|code| Some((code.parse().unwrap_or(200), responses.get(code)?)));
        found.unwrap_or((200, &responses["default"]))
    }
}
