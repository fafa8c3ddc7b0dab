//! Validates request values for the mock, by translating OpenAPI's schema dialects to JSON Schema 2020-12.

use crate::schema::{Schema, elements, members, target};
use boon::{Compiler, ErrorKind, SchemaIndex, Schemas, ValidationError};
use serde_json::{Map, Value, json};
use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::pointer::escape;

const MOST_VIOLATIONS: usize = 10;
type Compiled = Arc<Result<Validator, String>>;

/// Validators by the text of their schema and whether they are for a partial body.
#[derive(Default)]
pub struct Validators(Mutex<HashMap<(String, bool), Compiled>>);

/// The kind of thing that an invalid value is missing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Lack {
    /// A required property.
    Property,
    /// A variant of a union that it matches.
    Variant,
}

/// How a value violates its schema.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Breach {
    /// A pattern, a length, a range or the like.
    Limit,
    Enum,
    Variant,
    Type,
    Missing,
    /// No value may be there, or the body cannot be decoded.
    Form,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub struct Violation {
    pub text: String,
    pub lack: Option<Lack>,
    /// The pointers to the offending values.
    pub places: Vec<(String, Breach)>,
}

impl Violation {
    /// One of the whole value.
    pub fn new(problem: &str, breach: Breach) -> Self {
        Self {
            text: format!(": {problem}"),
            lack: None,
            places: vec![(String::new(), breach)],
        }
    }
}

impl Validators {
    /// The violations, which never quote the value. `partial` applies the rules of a merge patch.
    pub fn check(
        &self,
        root: &Value,
        schema: &Value,
        value: &Value,
        partial: bool,
    ) -> Vec<Violation> {
        let compiled = {
            let mut cache = self.0.lock().unwrap_or_else(PoisonError::into_inner);
            cache
                .entry((schema.to_string(), partial))
                .or_insert_with(|| Arc::new(compile(root, schema, partial)))
                .clone()
        };
        match &*compiled {
            Ok(validator) => validator.violations(value),
            Err(error) => {
                let problem = format!("the document's schema is invalid: {error}");
                vec![Violation::new(&problem, Breach::Form)]
            }
        }
    }
}

struct Validator(Schemas, SchemaIndex);

impl Validator {
    fn new(schema: Value) -> Result<Self, String> {
        const URL: &str = "urn:openapi-mock:request";
        let (mut compiler, mut schemas) = (Compiler::new(), Schemas::new());
        let text = |error: boon::CompileError| format!("{error:#}");
        compiler.add_resource(URL, schema).map_err(text)?;
        let index = compiler.compile(URL, &mut schemas).map_err(text)?;
        Ok(Self(schemas, index))
    }

    fn violations(&self, value: &Value) -> Vec<Violation> {
        let result = self.0.validate(value, self.1);
        let mut violations = result.err().as_ref().map(describe).unwrap_or_default();
        // The validator visits some keywords in hash order.
        violations.sort();
        violations.dedup();
        violations.truncate(MOST_VIOLATIONS);
        violations
    }
}

fn describe(error: &ValidationError) -> Vec<Violation> {
    let message = match &error.kind {
        // A subtype that lists its own union in `allOf` refers to itself; the value is not at fault.
        ErrorKind::RefCycle { .. } => return Vec::new(),
        ErrorKind::AnyOf => return Vec::from_iter(describe_union(error)),
        _ if !error.causes.is_empty() => return error.causes.iter().flat_map(describe).collect(),
        // The validator's own text for these quotes the value.
        ErrorKind::Pattern { want, .. } => format!("value does not match {want:?}"),
        ErrorKind::Minimum { want, .. } => format!("value is less than the minimum of {want}"),
        ErrorKind::Maximum { want, .. } => format!("value is greater than the maximum of {want}"),
        ErrorKind::ExclusiveMinimum { want, .. } => format!("value must be greater than {want}"),
        ErrorKind::ExclusiveMaximum { want, .. } => format!("value must be less than {want}"),
        ErrorKind::MultipleOf { want, .. } => format!("value is not a multiple of {want}"),
        kind => kind.to_string(),
    };
    let lack = matches!(error.kind, ErrorKind::Required { .. }).then_some(Lack::Property);
    vec![Violation {
        text: format!("{}: {message}", error.instance_location),
        lack,
        places: places(error),
    }]
}

fn places(error: &ValidationError) -> Vec<(String, Breach)> {
    let at = error.instance_location.to_string();
    let member = |name: &str, breach| (format!("{at}/{}", escape(name)), breach);
    let breach = match &error.kind {
        ErrorKind::Required { want } => {
            return Vec::from_iter(want.iter().map(|name| member(name, Breach::Missing)));
        }
        ErrorKind::AdditionalProperties { got } => {
            return Vec::from_iter(got.iter().map(|name| member(name, Breach::Form)));
        }
        ErrorKind::Type { .. } => Breach::Type,
        ErrorKind::Enum { .. } | ErrorKind::Const { .. } => Breach::Enum,
        ErrorKind::FalseSchema
        | ErrorKind::Dependency { .. }
        | ErrorKind::DependentRequired { .. } => Breach::Form,
        _ => Breach::Limit,
    };
    vec![(at, breach)]
}

fn describe_union(error: &ValidationError) -> Option<Violation> {
    let at = error.instance_location.to_string();
    let mut variants =
        Vec::from_iter(error.causes.iter().map(|variant| {
            Vec::from_iter(describe(variant).into_iter().flat_map(|one| one.places))
        }));
    if variants.iter().any(Vec::is_empty) {
        return None;
    }
    variants.retain(|places| !places.contains(&(at.clone(), Breach::Type)));
    Some(Violation {
        text: format!("{at}: value matches none of the variants"),
        lack: Some(Lack::Variant),
        // If only one variant has the value's type, as beside `null`, it shows what is wrong.
        places: match variants.len() {
            0 => vec![(at, Breach::Type)],
            1 => variants.remove(0),
            _ => vec![(at, Breach::Variant)],
        },
    })
}

fn compile(root: &Value, schema: &Value, partial: bool) -> Result<Validator, String> {
    let mut translator = Translator {
        root,
        partial,
        targets: Vec::new(),
    };
    let schema = translator.standalone(schema);
    let mut definitions = Map::new();
    while let Some(&(next, owner)) = translator.targets.get(definitions.len()) {
        definitions.insert(
            definitions.len().to_string(),
            translator.translate(next, owner),
        );
    }
    Validator::new(json!({"allOf": [schema], "$defs": definitions}))
}

struct Translator<'a> {
    root: &'a Value,
    partial: bool,
    /// Referenced schemas with their owners; the index is the name in `$defs`.
    targets: Vec<(&'a Value, &'a Value)>,
}

impl<'a> Translator<'a> {
    fn standalone(&mut self, node: &'a Value) -> Value {
        self.translate(node, node)
    }

    /// `owner` is the outermost schema for the same value, which knows what is read-only.
    fn translate(&mut self, node: &'a Value, owner: &'a Value) -> Value {
        if node.is_boolean() {
            return node.clone();
        }
        let mut result: Map<_, _> = members(node)
            .filter_map(|(key, _)| Some((key.clone(), self.keyword(key, node, owner)?)))
            .into_map();
        // Taken literally, this would forbid the properties of the other members of an `allOf`.
        if limits_others(&node["additionalProperties"]) {
            let properties = result.entry("properties").or_insert(json!({}));
            for name in Schema::new(self.root, vec![owner]).names_beside(node) {
                if properties[name].is_null() {
                    properties[name] = json!(true);
                }
            }
        }
        // Branches overlap in most real documents, and servers accept a value that matches several.
        if let Some(branches) = result.remove("oneOf") {
            let mut all = elements(&result.remove("allOf").unwrap_or_default()).to_vec();
            all.push(json!({"anyOf": branches}));
            all.extend(self.discriminated(node, owner));
            result.insert("allOf".into(), all.into());
        }
        match self.partial || node["nullable"] == true || node["x-nullable"] == true {
            true => json!({"if": {"type": "null"}, "else": result}),
            false => result.into(),
        }
    }

    fn discriminated(&mut self, node: &'a Value, owner: &'a Value) -> Vec<Value> {
        let discriminator = &node["discriminator"];
        let rules = members(&discriminator["mapping"]).filter_map(|(tag, reference)| {
            let name = discriminator["propertyName"].as_str()?;
            let tagged =
                json!({"type": "object", "required": [name], "properties": {name: {"const": tag}}});
            Some(json!({"if": tagged, "then": {"$ref": self.reference(reference, owner)?}}))
        });
        rules.collect()
    }

    fn reference(&mut self, reference: &Value, owner: &'a Value) -> Option<Value> {
        let node = target(self.root, reference)?;
        let is_extended = owner["allOf"].is_array() || owner["properties"].is_object();
        let is_closed =
            || limits_others(Schema::new(self.root, vec![node]).get("additionalProperties"));
        let owner = if is_extended && is_closed() {
            owner
        } else {
            node
        };
        let index = self
            .targets
            .iter()
            .position(|known| std::ptr::eq(known.0, node) && std::ptr::eq(known.1, owner))
            .unwrap_or_else(|| {
                self.targets.push((node, owner));
                self.targets.len() - 1
            });
        Some(json!(format!("#/$defs/{index}")))
    }

    /// `None` drops a keyword that is unknown, malformed or not applicable.
    fn keyword(&mut self, key: &str, node: &'a Value, owner: &'a Value) -> Option<Value> {
        let value = &node[key];
        let root = self.root;
        let keep = |valid: bool| valid.then(|| value.clone());
        let is_type = |name: &Value| {
            matches!(
                name.as_str(),
                Some("null" | "boolean" | "integer" | "number" | "string" | "array" | "object")
            )
        };
        match key {
            "$ref" => self.reference(value, owner),
            "type" => keep(is_type(value) || value.as_array()?.iter().all(is_type)),
            "properties" | "patternProperties" | "dependentSchemas" => Some(
                members(value)
                    .filter(|(name, _)| key != "patternProperties" || is_readable(name))
                    .filter(|(name, _)| !is_misstated_in_patch(root, name, value))
                    .map(|(name, member)| (name.clone(), self.standalone(member)))
                    .collect(),
            ),
            "allOf" | "anyOf" | "oneOf" | "prefixItems" if !elements(value).is_empty() => Some(
                elements(value)
                    .iter()
                    .map(|part| self.translate(part, owner))
                    .collect(),
            ),
            "items" | "additionalProperties" | "propertyNames" | "contains" => {
                Some(self.standalone(value))
            }
            "not" | "if" | "then" | "else" if !self.partial => Some(self.standalone(value)),
            "required" if !self.partial => {
                let schema = Schema::new(self.root, vec![owner, node]);
                let names: std::collections::BTreeSet<_> =
                    elements(value).iter().filter_map(Value::as_str).collect();
                Some(
                    names
                        .into_iter()
                        .filter(|name| !schema.property(name).flag("readOnly"))
                        // In a JSON Patch, `remove` has no value.
                        .filter(|name| {
                            !(*name == "value" && schema.has("op") && schema.has("path"))
                        })
                        .collect(),
                )
            }
            "exclusiveMinimum" if value == true => self.keyword("minimum", node, owner),
            "exclusiveMaximum" if value == true => self.keyword("maximum", node, owner),
            "minimum" | "maximum" | "exclusiveMinimum" | "exclusiveMaximum" => {
                keep(value.is_number())
            }
            "multipleOf" => keep(value.as_f64()? > 0.0),
            "minLength" | "maxLength" | "minItems" | "maxItems" | "minProperties"
            | "maxProperties" => keep(value.is_u64()),
            "pattern" => keep(is_readable(value.as_str()?)),
            "enum" => keep(!Schema::new(root, vec![node]).has_mistyped_enum()),
            "uniqueItems" => keep(value.is_boolean()),
            "dependentRequired" => keep(!self.partial),
            "const" => keep(true),
            _ => None,
        }
    }
}

/// Whether a schema of JSON Patch commands misstates this member. RFC 6902 allows any `value`, which many documents call
/// an object or a string, and has `op` in lower case, where they list the names of an enumeration in their code.
fn is_misstated_in_patch(root: &Value, name: &str, properties: &Value) -> bool {
    if !properties["op"].is_object() || !properties["path"].is_object() {
        return false;
    }
    let schema = Schema::new(root, vec![&properties[name]]);
    match name {
        "value" => schema.names().is_empty() && schema.values().is_empty(),
        "op" => schema.values().iter().any(|one| one == "Replace"),
        _ => false,
    }
}

fn limits_others(additional_properties: &Value) -> bool {
    additional_properties == false || additional_properties.is_object()
}

fn is_readable(pattern: &str) -> bool {
    // Nothing would match a JavaScript literal with its slashes.
    !pattern.starts_with("/^") && Validator::new(json!({"pattern": pattern})).is_ok()
}
