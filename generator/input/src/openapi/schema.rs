//! Converts one JSON Schema of any OpenAPI version into a [`Schema`], with references followed and `allOf` merged.
//! `keyword` reads single keywords, and `composition` combines schemas.

pub(super) mod cache;
pub(super) mod composition;
mod derived;
mod form_data;
pub(super) mod keyword;
mod lint;
pub(super) mod scalar;

use super::{Api, Choice, Contradiction, Extensions, Relation, Scalars, extension, reference};
use crate::diagnostic::{Code, Diagnostic};
use crate::source::{Position, Tree};
use cache::Keep;
use composition::{all_of, conditional, inheritance, union};
use keyword::bounds::{bound, format, number};
use keyword::{enumeration, members, properties, ref_siblings, relation, unchecked, unsatisfiable};
use tfsdk_conventions::collections::IntoMap;

/// The maximum nesting of compositions. Real documents have fewer than ten levels.
const MAX_DEPTH: usize = 64;
/// The maximum number of schemas that one schema combines.
const MAX_STEPS: usize = 20_000;
const UNEVALUATED: &str = "unevaluatedProperties";

/// A schema. Its members are positions that are read on demand, so cycles do no harm.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Schema {
    /// Its position after following references, which identifies the schema.
    pub position: Position,
    pub shape: Shape,
    pub nullable: bool,
    pub read_only: bool,
    pub write_only: bool,
    /// Whether an update cannot change it, as a vendor extension says.
    pub create_only: bool,
    pub deprecated: bool,
    pub title: String,
    pub description: String,
    pub format: String,
    pub default: Option<Tree>,
    pub example: Option<Tree>,
    /// Allowed values, null left out.
    pub values: Vec<Tree>,
    /// Whether null is the only allowed value.
    pub only_null: bool,
    /// Inclusive bounds in digits.
    pub minimum: Option<String>,
    pub maximum: Option<String>,
    /// Exclusive bounds of non-integers.
    pub above: Option<String>,
    pub below: Option<String>,
    pub multiple_of: Option<String>,
    pub min_length: Option<u64>,
    pub max_length: Option<u64>,
    /// All of them hold.
    pub patterns: Vec<String>,
    pub min_items: Option<u64>,
    pub max_items: Option<u64>,
    pub unique_items: bool,
    pub min_properties: Option<u64>,
    pub max_properties: Option<u64>,
    /// The schema of `propertyNames`.
    pub names: Option<Position>,
    /// Constraints between properties.
    pub relations: Vec<Relation>,
    pub extensions: Extensions,
    /// Why no value can satisfy it.
    pub contradiction: Option<Box<Contradiction>>,
}

/// What a schema describes.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Shape {
    #[default]
    Any,
    Boolean,
    Integer,
    Number,
    String,
    /// A scalar of one of several types.
    Scalar(Scalars),
    Array(Option<Position>),
    Object(Object),
    /// A `oneOf` or `anyOf` of different variants, without null.
    Union(Box<Choice>),
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Object {
    /// Sorted by name.
    pub properties: Vec<Property>,
    /// All required names. Some may belong to another member of an `allOf`.
    pub required: Vec<String>,
    pub additional: Additional,
    /// A pattern that the names of the additional members have.
    pub keys: Option<String>,
    /// Variants that add to the object's own properties.
    pub choice: Option<Box<Choice>>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Property {
    pub name: String,
    pub required: bool,
    pub schema: Position,
}

/// `additionalProperties`
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Additional {
    /// The document says nothing.
    #[default]
    Unstated,
    Forbidden,
    Any,
    Schema(Position),
}

impl Additional {
    fn or(self, other: Self) -> Self {
        match self {
            Self::Unstated => other,
            stated => stated,
        }
    }
}

impl Schema {
    fn any_at(position: Position) -> Self {
        Self {
            position,
            ..Self::default()
        }
    }

    /// Its name under `components/schemas` or `definitions`; `None` for an inline schema.
    pub fn name(&self) -> Option<String> {
        let pointer = self.position.pointer.as_str();
        let name = pointer
            .strip_prefix("/components/schemas/")
            .or_else(|| pointer.strip_prefix("/definitions/"))?;
        (!name.contains('/')).then(|| self.position.pointer.last())
    }

    pub fn properties(&self) -> &[Property] {
        match &self.shape {
            Shape::Object(object) => &object.properties,
            _ => &[],
        }
    }

    pub fn property(&self, name: &str) -> Option<&Property> {
        let all = self.properties();
        let found = all.binary_search_by(|property| property.name.as_str().cmp(name));
        found.ok().map(|index| &all[index])
    }

    /// The variants of a union, or those beside an object's own properties.
    pub fn choice(&self) -> Option<&Choice> {
        match &self.shape {
            Shape::Union(choice) => Some(choice),
            Shape::Object(object) => object.choice.as_deref(),
            _ => None,
        }
    }

    /// The schema of an array's elements, or of an object's additional properties.
    pub fn element(&self) -> Option<&Position> {
        match &self.shape {
            Shape::Array(element) => element.as_ref(),
            Shape::Object(object) if let Additional::Schema(value) = &object.additional => {
                Some(value)
            }
            _ => None,
        }
    }
}

/// Converts the schema at `position`, or copies it from the cache. Warnings go to `api.found`. `stack` is the stack
/// of schemas being read, by which cycles are detected.
pub fn read(api: &Api, position: &Position, stack: &mut Vec<Position>) -> Schema {
    match api.cached(position) {
        Some(known) => Schema::clone(&known),
        None => read_uncached(api, position, stack),
    }
}

pub(super) fn read_uncached(api: &Api, position: &Position, stack: &mut Vec<Position>) -> Schema {
    let (steps, cuts) = (api.work.steps.get(), api.work.cuts.get());
    if stack.len() >= MAX_DEPTH || steps >= MAX_STEPS {
        api.work.cuts.set(cuts + 1);
        api.found.borrow_mut().push(
            Diagnostic::warning(
                Code::Malformed,
                "the compositions of this schema nest too deep, so the innermost are ignored",
            )
            .at(stack.first().unwrap_or(position), "read from here")
            .help(format!("use at most {MAX_DEPTH} levels of `allOf`, `oneOf` and `anyOf`, with {MAX_STEPS} schemas in all")),
        );
        return Schema::any_at(position.clone());
    }
    api.work.steps.set(steps + 1);
    let mut schema = match api.parts(position) {
        Some(joined) => all_of::joined(api, &joined, stack),
        None => convert(api, position, stack),
    };
    enumeration::unquote_default(&mut schema);
    // Cache only large compositions: a leaf is as quickly read as copied.
    if api.work.cuts.get() == cuts && api.work.steps.get() > steps + 8 {
        api.remember(position, schema.clone(), Keep::Lately);
    }
    schema
}

/// Converts the JSON node at `position`: follows its `$ref`, or reads its keywords and then merges its compositions.
fn convert(api: &Api, position: &Position, stack: &mut Vec<Position>) -> Schema {
    let file = api.sources.file(position.file);
    let Some(node) = file.at(&position.pointer) else {
        return Schema::any_at(position.clone());
    };
    lint::schema(api, position, node);
    if let Some(next) = reference::step(api, position, node) {
        let target = next.and_then(|next| {
            let end = reference::resolve(api, &next)?;
            Ok((next, end))
        });
        return match target {
            Ok((next, target)) if !stack.contains(&target) => {
                if next == target {
                    lint::target(api, position, node, &target);
                }
                // Follow one reference at a time: each may have sibling keywords.
                let mut schema = read(api, &next, stack);
                ref_siblings::read(api, &mut schema, position, node, stack);
                extension::translate(&api.families, &mut schema, node);
                schema
            }
            Ok((_, target)) => {
                api.work.cuts.set(api.work.cuts.get() + 1);
                all_of::report_cycle(api, position, &target, stack);
                Schema::any_at(target)
            }
            Err(diagnostic) => {
                let diagnostic = reference::with_consequence(*diagnostic, reference::ANY_VALUE);
                api.found.borrow_mut().push(diagnostic);
                let mut schema = Schema::any_at(position.clone());
                ref_siblings::read(api, &mut schema, position, node, stack);
                extension::translate(&api.families, &mut schema, node);
                schema
            }
        };
    }
    if let Tree::Array(list) = node {
        return form_data::read(api, position, list);
    }
    stack.push(position.clone());
    let mut schema = own_keywords(position, node);
    properties::follow(api, &mut schema, node);
    unsatisfiable::read(&mut schema, node);
    unchecked::read(api, position, node);
    members::read(api, &mut schema, node);
    lint::keywords(position, node, &mut api.found.borrow_mut());
    lint::types(position, node, &mut api.found.borrow_mut());
    lint::bounds(&mut schema, node, &mut api.found.borrow_mut());
    enumeration::normalise(&mut schema, node, &mut api.found.borrow_mut());
    extension::translate(&api.families, &mut schema, node);
    remove_ignored(api, &mut schema, node);
    all_of::all_of(api, &mut schema, node, stack);
    if node.get("allOf").is_some() {
        lint::bounds(&mut schema, node, &mut api.found.borrow_mut());
    }
    union::read(api, &mut schema, node, stack);
    inheritance::read(api, &mut schema, node, stack);
    conditional::read(api, &mut schema, node, stack);
    stack.pop();
    schema
}

/// Leaves out the properties that a vendor extension takes out of the provider.
fn remove_ignored(api: &Api, schema: &mut Schema, node: &Tree) {
    if let (false, Shape::Object(object)) = (api.families.is_empty(), &mut schema.shape) {
        let properties = node.get("properties");
        let stays = |name: &String| {
            let declared = properties.and_then(|all| all.get(name));
            !declared.is_some_and(|declared| extension::is_ignored(&api.families, declared))
        };
        object.properties.retain(|property| stays(&property.name));
        object.required.retain(stays);
    }
}

/// The keywords of the schema itself, without its `allOf`, `oneOf` and `anyOf`.
pub(super) fn own_keywords(position: &Position, node: &Tree) -> Schema {
    let text = |name: &str| {
        node.get(name)
            .and_then(Tree::as_str)
            .unwrap_or_default()
            .to_owned()
    };
    let flag = |name: &str| node.get(name).and_then(Tree::as_bool).unwrap_or(false);
    let count = |name: &str| number(node, name)?.parse::<u64>().ok();
    let (types, null_type) = types(node);
    // `const` is narrower than `enum`, so it wins.
    let mut values: Vec<Tree> = match node.get("const") {
        Some(constant) => vec![constant.clone()],
        None => node.list("enum").to_vec(),
    };
    let null_value = values.contains(&Tree::Null);
    values.retain(|value| *value != Tree::Null);
    let only_null = null_value && values.is_empty() || null_type && types.is_empty();
    let shape = shape(position, node, &types, &values);
    let is_integer = shape == Shape::Integer;
    let minimum = bound(node, "minimum", "exclusiveMinimum", is_integer, 1);
    let maximum = bound(node, "maximum", "exclusiveMaximum", is_integer, -1);
    Schema {
        position: position.clone(),
        nullable: flag("nullable") || flag("x-nullable") || null_type || null_value,
        read_only: flag("readOnly"),
        write_only: flag("writeOnly"),
        create_only: false,
        deprecated: flag("deprecated"),
        title: text("title"),
        description: text("description"),
        format: format(node),
        default: node.get("default").filter(|d| **d != Tree::Null).cloned(),
        example: node
            .get("example")
            .or_else(|| {
                node.get("examples")
                    .and_then(|list| list.elements().first())
            })
            .cloned(),
        values,
        only_null,
        minimum: minimum.0,
        above: minimum.1,
        maximum: maximum.0,
        below: maximum.1,
        multiple_of: number(node, "multipleOf").filter(|digits| digits != "0"),
        min_length: count("minLength").filter(|length| *length > 0),
        max_length: count("maxLength"),
        patterns: node
            .get("pattern")
            .and_then(Tree::as_str)
            .map(str::to_owned)
            .into_iter()
            .collect(),
        min_items: count("minItems").filter(|length| *length > 0),
        max_items: count("maxItems"),
        unique_items: flag("uniqueItems"),
        min_properties: count("minProperties").filter(|count| *count > 0),
        max_properties: count("maxProperties"),
        names: node
            .get("propertyNames")
            .filter(|names| !names.members().is_empty())
            .map(|_| position.child("propertyNames")),
        relations: relation::read(node),
        extensions: node
            .members()
            .iter()
            .filter(|(name, _)| name.starts_with("x-"))
            .map(|(name, value)| (name.to_string(), value.clone()))
            .into_map(),
        contradiction: None,
        shape,
    }
}

/// The declared types without `null`, and whether `null` is among them.
fn types(node: &Tree) -> (Vec<&str>, bool) {
    let mut types: Vec<&str> = match node.get("type") {
        Some(Tree::String(one)) => vec![one],
        Some(Tree::Array(several)) => several.iter().filter_map(Tree::as_str).collect(),
        _ => Vec::new(),
    };
    let before = types.len();
    types.retain(|name| *name != "null");
    let null = types.len() < before;
    (types, null)
}

/// The shape by type, or by the keywords when the type is missing.
fn shape(position: &Position, node: &Tree, types: &[&str], values: &[Tree]) -> Shape {
    match types {
        ["boolean"] => Shape::Boolean,
        ["integer"] => Shape::Integer,
        ["number"] => Shape::Number,
        ["string" | "file"] => Shape::String,
        ["array"] => Shape::Array(items(position, node)),
        ["object"] => Shape::Object(object(position, node)),
        [] => untyped(position, node, values),
        several => Scalars::named(several)
            .and_then(Scalars::shape)
            .unwrap_or_default(),
    }
}

/// Formats that imply the type `string`.
const STRING_FORMATS: [&str; 14] = [
    "date",
    "date-time",
    "time",
    "duration",
    "email",
    "hostname",
    "ipv4",
    "ipv6",
    "uri",
    "uri-reference",
    "uuid",
    "byte",
    "binary",
    "password",
];

fn untyped(position: &Position, node: &Tree, values: &[Tree]) -> Shape {
    let has = |name: &str| node.get(name).is_some();
    let format = node.get("format").and_then(Tree::as_str).unwrap_or("");
    let any = |names: &[&str]| names.iter().any(|name| has(name));
    if any(&["properties", "additionalProperties", "patternProperties"])
        || any(&["minProperties", "maxProperties", "propertyNames"])
        || unevaluated(position, node) != Additional::Unstated
    {
        Shape::Object(object(position, node))
    } else if any(&[
        "items",
        "prefixItems",
        "minItems",
        "maxItems",
        "uniqueItems",
    ]) {
        Shape::Array(items(position, node))
    } else if any(&["pattern", "minLength", "maxLength", "contentEncoding"])
        || STRING_FORMATS.contains(&format)
    {
        Shape::String
    } else if matches!(format, "int32" | "int64") {
        Shape::Integer
    } else if any(&["minimum", "maximum", "multipleOf"])
        || any(&["exclusiveMinimum", "exclusiveMaximum"])
        || matches!(format, "float" | "double")
    {
        Shape::Number
    } else {
        Scalars::of_values(values)
            .and_then(Scalars::shape)
            .unwrap_or_default()
    }
}

fn items(position: &Position, node: &Tree) -> Option<Position> {
    match node.get("items") {
        // A tuple's list of schemas, or `true`: elements of any kind.
        None | Some(Tree::Array(_) | Tree::Boolean(_)) => None,
        Some(_) => Some(position.child("items")),
    }
}

/// Reads a schema under `unevaluatedProperties`. `false` is ignored, since composed schemas may allow more.
fn unevaluated(position: &Position, node: &Tree) -> Additional {
    match node.get(UNEVALUATED) {
        Some(Tree::Object(members)) if !members.is_empty() => {
            Additional::Schema(position.child(UNEVALUATED))
        }
        _ => Additional::Unstated,
    }
}

fn object(position: &Position, node: &Tree) -> Object {
    let required = node.get("required").map(Tree::elements);
    let required = required.unwrap_or_default().iter();
    let required: Vec<String> = required
        .filter_map(Tree::as_str)
        .map(str::to_owned)
        .collect();
    Object {
        properties: properties::read(
            &position.child("properties"),
            node.get("properties"),
            &required,
        ),
        required,
        additional: match node.get("additionalProperties") {
            None => Additional::Unstated,
            Some(Tree::Boolean(false)) => Additional::Forbidden,
            Some(Tree::Boolean(true)) => Additional::Any,
            Some(Tree::Object(members)) if members.is_empty() => Additional::Any,
            Some(_) => Additional::Schema(position.child("additionalProperties")),
        }
        .or(unevaluated(position, node)),
        keys: None,
        choice: None,
    }
}
