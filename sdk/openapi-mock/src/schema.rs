//! A view of a schema with references followed and combinations flattened.

use serde_json::Value;
use std::collections::BTreeSet;

/// How many schemas one view may combine, which bounds the work on hostile documents.
const MOST_PARTS: usize = 400;

/// The step of a path into the elements of an array.
pub const ELEMENT: &str = "[]";

pub fn elements(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

pub fn members(value: &Value) -> impl Iterator<Item = (&String, &Value)> {
    value.as_object().into_iter().flatten()
}

pub fn target<'a>(root: &'a Value, reference: &Value) -> Option<&'a Value> {
    root.pointer(reference.as_str()?.strip_prefix('#')?)
}

#[derive(Clone)]
pub struct Schema<'a> {
    root: &'a Value,
    nodes: Vec<&'a Value>,
    /// The schemas that apply, with one branch of each union.
    parts: Vec<&'a Value>,
    /// The same with all branches.
    possible: Vec<&'a Value>,
}

/// `nodes`, what they extend, and the branches that `choose` picks.
fn flatten<'a>(
    root: &'a Value,
    nodes: &[&'a Value],
    choose: impl Fn(&'a Value) -> Vec<&'a Value>,
) -> Vec<&'a Value> {
    let mut parts: Vec<&Value> = Vec::new();
    let mut pending = nodes.to_vec();
    while let Some(node) = pending.pop()
        && parts.len() < MOST_PARTS
    {
        if node.is_object() && !parts.iter().any(|part| std::ptr::eq(*part, node)) {
            parts.push(node);
            pending.extend(choose(node).into_iter().rev());
            pending.extend(target(root, &node["$ref"]));
            pending.extend(elements(&node["allOf"]));
        }
    }
    parts
}

fn branches(node: &Value) -> impl DoubleEndedIterator<Item = &Value> {
    elements(&node["oneOf"])
        .iter()
        .chain(elements(&node["anyOf"]))
}

impl<'a> Schema<'a> {
    pub fn new(root: &'a Value, nodes: Vec<&'a Value>) -> Self {
        let first = |node| {
            branches(node)
                .filter(|branch| branch["type"] != "null")
                .take(1)
                .collect()
        };
        let all = |node| {
            branches(node)
                .chain([&node["then"], &node["else"]])
                .collect()
        };
        Self {
            root,
            parts: flatten(root, &nodes, first),
            possible: flatten(root, &nodes, all),
            nodes,
        }
    }

    /// The view with the branches that suit `value` best.
    pub fn narrow(&self, value: &Value) -> Self {
        let parts = flatten(self.root, &self.nodes, |node| {
            let discriminator = &node["discriminator"];
            let tag = discriminator["propertyName"]
                .as_str()
                .and_then(|name| value[name].as_str());
            let mapped = tag.and_then(|tag| target(self.root, &discriminator["mapping"][tag]));
            let best = || {
                branches(node)
                    .rev()
                    .max_by_key(|branch| Self::new(self.root, vec![branch]).score(value))
            };
            mapped.or_else(best).into_iter().collect()
        });
        Self {
            parts,
            ..self.clone()
        }
    }

    fn score(&self, value: &Value) -> i64 {
        if !self.admits(value) {
            return i64::MIN;
        }
        let scores = members(value).map(|(name, member)| {
            let property = self.property(name);
            match property.values() {
                [] => i64::from(property.exists()),
                values if values.contains(member) => 3,
                _ => -10,
            }
        });
        scores.sum()
    }

    /// A schema that allows anything.
    pub fn unknown(&self) -> Self {
        Self::new(self.root, Vec::new())
    }

    /// Whether some branch has the type of `scalar`, and no `enum` that lacks it.
    pub fn allows_scalar(&self, scalar: &Value) -> bool {
        let lists = |schema: &Self| schema.values().is_empty() || schema.values().contains(scalar);
        let mut branches = self.possible.iter().flat_map(|part| branches(part));
        let allows = |branch| Self::new(self.root, vec![branch]).lists_or_types(scalar);
        self.admits(scalar) && (lists(self) || branches.any(allows))
    }

    fn lists_or_types(&self, scalar: &Value) -> bool {
        match self.values() {
            [] => !self.kind().is_empty() && self.admits(scalar),
            values => values.contains(scalar),
        }
    }

    pub fn exists(&self) -> bool {
        !self.parts.is_empty()
    }

    pub fn get(&self, keyword: &str) -> &'a Value {
        self.parts
            .iter()
            .find_map(|part| part.get(keyword))
            .unwrap_or(&Value::Null)
    }

    pub fn flag(&self, keyword: &str) -> bool {
        self.get(keyword) == true
    }

    /// The default, unless the `enum` beside it forbids it.
    pub fn default_value(&self) -> &'a Value {
        let (default, values) = (self.get("default"), self.values());
        match values.is_empty() || values.contains(default) {
            true => default,
            false => &Value::Null,
        }
    }

    /// Whether no branch is writable.
    pub fn is_read_only(&self) -> bool {
        let is_writable = |branch: &'a Value| {
            branch["type"] != "null" && !Self::new(self.root, vec![branch]).flag("readOnly")
        };
        let if_read_only = |node| match branches(node).any(is_writable) {
            true => Vec::new(),
            false => branches(node).collect(),
        };
        self.flag("readOnly")
            && flatten(self.root, &self.nodes, if_read_only)
                .iter()
                .any(|part| part["readOnly"] == true)
    }

    /// Whether it must be a string, whatever a union beside that allows.
    pub fn is_always_string(&self) -> bool {
        self.kind() == "string"
            && flatten(self.root, &self.nodes, |_| Vec::new())
                .iter()
                .any(|part| part["type"] == "string")
    }

    pub fn values(&self) -> &'a [Value] {
        match self.get("const") {
            Value::Null if self.has_mistyped_enum() => &[],
            Value::Null => elements(self.get("enum")),
            constant => std::slice::from_ref(constant),
        }
    }

    /// Whether no value of the `enum` has the schema's type, as with the labels of an integer.
    pub fn has_mistyped_enum(&self) -> bool {
        !elements(self.get("enum"))
            .iter()
            .any(|one| self.admits(one))
    }

    /// The names that an object may have beside those of `part`, which is one of this schema's.
    pub fn names_beside(&self, part: &'a Value) -> Vec<&'a str> {
        let mut parts = flatten(self.root, &self.nodes, |_| Vec::new());
        parts.extend(Self::new(self.root, vec![part]).possible);
        let all = parts
            .into_iter()
            .flat_map(|one| members(&one["properties"]));
        all.map(|(name, _)| name.as_str()).collect()
    }

    /// The JSON type; empty when any is allowed.
    pub fn kind(&self) -> &'a str {
        match self.get("type") {
            Value::String(kind) => kind,
            Value::Array(kinds) => kinds
                .iter()
                .filter_map(Value::as_str)
                .find(|kind| *kind != "null")
                .unwrap_or("null"),
            _ if self.get("properties").is_object() => "object",
            _ if self.get("items").is_object() => "array",
            _ => "",
        }
    }

    /// Whether some branch has the JSON type of `value`.
    pub fn admits(&self, value: &Value) -> bool {
        let fits = |kind: &str| match value {
            Value::Null => kind == "null",
            Value::Bool(_) => kind == "boolean",
            Value::Number(_) => kind == "number" || kind == "integer",
            Value::String(_) => kind == "string" || kind == "file",
            Value::Array(_) => kind == "array",
            Value::Object(_) => kind == "object",
        };
        let kinds = self
            .possible
            .iter()
            .flat_map(|part| elements(&part["type"]).iter().chain([&part["type"]]));
        self.kind().is_empty()
            || fits(self.kind())
            || kinds.filter_map(Value::as_str).any(fits)
            || value.is_null() && (self.flag("nullable") || self.flag("x-nullable"))
    }

    fn child(&self, pick: impl Fn(&'a Value) -> Option<&'a Value>) -> Self {
        let mut nodes: Vec<_> = self
            .parts
            .iter()
            .rev()
            .filter_map(|part| pick(part))
            .collect();
        if nodes.is_empty() {
            nodes.extend(self.possible.iter().find_map(|part| pick(part)));
        }
        Self::new(self.root, nodes)
    }

    pub fn property(&self, name: &str) -> Self {
        self.child(|part| part["properties"].get(name))
    }

    pub fn has(&self, name: &str) -> bool {
        self.parts
            .iter()
            .chain(&self.possible)
            .any(|part| part["properties"].get(name).is_some())
    }

    /// The schema of a member, named or additional.
    pub fn member(&self, name: &str) -> Self {
        match self.has(name) {
            true => self.property(name),
            false => self.child(|part| part.get("additionalProperties")),
        }
    }

    pub fn items(&self) -> Self {
        self.child(|part| part.get("items"))
    }

    pub fn at(&self, path: &[&str]) -> Self {
        path.iter().fold(self.clone(), |schema, name| match *name {
            ELEMENT => schema.items(),
            _ => schema.member(name),
        })
    }

    pub fn names(&self) -> Vec<&'a str> {
        let all = self
            .parts
            .iter()
            .flat_map(|part| members(&part["properties"]));
        all.map(|(name, _)| name.as_str())
            .collect::<BTreeSet<_>>()
            .into_iter()
            .collect()
    }

    pub fn requires(&self, name: &str) -> bool {
        self.parts
            .iter()
            .flat_map(|part| elements(&part["required"]))
            .any(|required| required == name)
    }

    /// Whether members without a declared name are expected.
    pub fn is_open(&self) -> bool {
        let unlisted_subtypes =
            self.get("discriminator").is_object() && self.parts.len() == self.possible.len();
        self.flag("additionalProperties")
            || self.get("additionalProperties").is_object()
            || self.get("patternProperties").is_object()
            || unlisted_subtypes
            || self.names().is_empty()
    }
}
