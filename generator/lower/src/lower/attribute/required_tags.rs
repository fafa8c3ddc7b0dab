//! Corrects the schema of a required *tag*, a property such as `type` that says what an object is. It is sent although
//! a base schema calls it read-only, and it has a default if it is free text whose value the document fixes elsewhere.

use super::scope::Scope;
use crate::infer;
use crate::lexicon::values;
use crate::lower::field::per_body::Shapes;
use crate::model::{AttributeMap, Reason};
use crate::naming::{self, fold};
use crate::openapi::{Api, Property, Schema, Shape};
use crate::source::{Position, Tree};
use std::rc::Rc;

/// The bodies of an object with their tags corrected, and the reason for each property.
pub struct Corrected {
    pub shapes: Shapes,
    reasons: Vec<(String, Reason)>,
}

impl Corrected {
    pub fn of(api: &Api, shapes: &Shapes, scope: &Scope) -> Self {
        let mut corrected = Self {
            shapes: shapes.clone(),
            reasons: Vec::new(),
        };
        if let Some(request) = shapes.request() {
            for property in request.properties() {
                corrected.correct(api, request, property, scope);
            }
        }
        corrected
    }

    fn correct(&mut self, api: &Api, request: &Schema, property: &Property, scope: &Scope) {
        let name = &property.name;
        if inherits_read_only(api, property) {
            self.change(name, |position| writable(api, position));
            let because = "the request requires it, and only a base schema calls it read-only; `computed: true` turns this off";
            self.reasons
                .push((name.clone(), infer::reason("request.tag", because)));
        } else if let Some((value, source)) = self.fixed_value(api, request, property, scope) {
            self.change(name, |position| {
                let mut schema = Schema::clone(&api.schema(position));
                schema.default = Some(Tree::String(value.as_str().into()));
                api.derive(position, &format!("default {value}"), schema)
            });
            let because =
                format!("{source} gives it the value `{value}`; `required: true` turns this off");
            self.reasons
                .push((name.clone(), infer::reason("default.tag", because)));
        }
    }

    /// Replaces the schema of the property `name` in each body.
    fn change(&mut self, name: &str, changed: impl Fn(&Position) -> Position) {
        let Shapes {
            create,
            update,
            read,
            ..
        } = &mut self.shapes;
        for body in [create, update, read].into_iter().flatten() {
            if let Some(position) = body.property(name).map(|one| changed(&one.schema)) {
                replace(Rc::make_mut(body), name, position);
            }
        }
    }

    /// The value of a required tag that is free text, and where the document has it.
    fn fixed_value(
        &self,
        api: &Api,
        request: &Schema,
        property: &Property,
        scope: &Scope,
    ) -> Option<(String, &'static str)> {
        if !property.required
            || !matches!(fold(&property.name).as_str(), "type" | "kind")
            || request.choice().is_some()
        {
            return None;
        }
        let schema = api.schema(&property.schema);
        if schema.shape != Shape::String
            || !schema.values.is_empty()
            || schema.default.is_some()
            || schema.read_only
        {
            return None;
        }
        let returned = self
            .shapes
            .read
            .as_ref()
            .and_then(|read| read.property(&property.name));
        match returned
            .map(|one| api.schema(&one.schema).values.clone())
            .as_deref()
        {
            Some([only]) => return Some((only.as_str()?.to_owned(), "the response")),
            Some([_, ..]) => return None,
            _ => {}
        }
        if let Some(value) = schema.patterns.iter().find_map(|pattern| literal(pattern)) {
            return Some((value.to_owned(), "its pattern"));
        }
        if let Some(value) = described(&schema) {
            return Some((value.to_owned(), "its description"));
        }
        // A nested object often stands for any of its subtypes.
        if !scope.address.is_empty() {
            return None;
        }
        if let Some(value) = discriminator_value(api, request, &property.name) {
            return Some((value, "the discriminator of its base schema"));
        }
        let shown = only_shown(&schema)?;
        let is_noun = naming::singular(&naming::attribute(shown).ok()?) == scope.noun;
        is_noun.then(|| (shown.to_owned(), "an example that names the resource"))
    }

    pub fn explain(&self, attributes: &mut AttributeMap) {
        for (property, reason) in &self.reasons {
            if let Some(attribute) = attributes.values_mut().find(|one| one.wire == *property) {
                attribute.reasons.push(reason.clone());
            }
        }
    }
}

/// Whether a required tag has its values from one member of an `allOf`, and `readOnly` from another.
fn inherits_read_only(api: &Api, property: &Property) -> bool {
    if !property.required
        || !["type", "kind"]
            .iter()
            .any(|end| fold(&property.name).ends_with(end))
    {
        return false;
    }
    let position = &property.schema;
    let merged = api.schema(position);
    if !merged.read_only || merged.values.is_empty() {
        return false;
    }
    let is_declared_once = api
        .sources
        .file(position.file)
        .at(&position.pointer)
        .is_some();
    // A merged schema has the position of its last declaration.
    let last = api.schema(&merged.position);
    !is_declared_once && last.read_only == last.values.is_empty()
}

fn writable(api: &Api, position: &Position) -> Position {
    let mut schema = Schema::clone(&api.schema(position));
    schema.read_only = false;
    api.derive(position, "writable", schema)
}

fn replace(schema: &mut Schema, name: &str, position: Position) {
    if let Shape::Object(object) = &mut schema.shape
        && let Some(property) = object.properties.iter_mut().find(|one| one.name == name)
    {
        property.schema = position;
    }
}

fn is_word(text: &str) -> bool {
    !text.is_empty()
        && text
            .chars()
            .all(|one| one.is_ascii_alphanumeric() || "_-".contains(one))
}

/// The only string that matches a pattern such as `^bell$`.
fn literal(pattern: &str) -> Option<&str> {
    pattern
        .strip_prefix('^')?
        .strip_suffix('$')
        .filter(|text| is_word(text))
}

/// The value that the description quotes and the example has, if they show no other.
fn only_shown(schema: &Schema) -> Option<&str> {
    let quoted = schema
        .description
        .split(['`', '\'', '"'])
        .skip(1)
        .step_by(2);
    let mut shown = quoted.chain(schema.example.as_ref().and_then(Tree::as_str));
    let first = shown.next()?;
    (is_word(first) && shown.all(|other| other == first)).then_some(first)
}

/// The value in a sentence such as "Must be `bell`." or "Only `bell` is supported."
fn described(schema: &Schema) -> Option<&str> {
    let value = only_shown(schema)?;
    let text = schema
        .description
        .to_lowercase()
        .replace(['`', '\'', '"'], "")
        .replace('\n', " ")
        + ".";
    let word = value.to_lowercase();
    let starts = values::CONSTANT_STARTS;
    let is_fixed = starts
        .iter()
        .any(|start| text.contains(&format!("{start} {word}.")));
    (is_fixed || text.contains(&format!("only {word} is "))).then_some(value)
}

/// The key for `object` in the `mapping` of the discriminator that it inherits. Servers often do not use the default,
/// the name of the schema.
fn discriminator_value(api: &Api, object: &Schema, property: &str) -> Option<String> {
    let name = object.name()?;
    let own = object.position.child("discriminator");
    if api.sources.file(own.file).at(&own.pointer).is_some() {
        return None;
    }
    let inherited = api.keyword(&object.position, "discriminator");
    let discriminator = inherited
        .iter()
        .find(|one| one.get("propertyName").and_then(Tree::as_str) == Some(property))?;
    let mapping = discriminator.get("mapping")?;
    let entries = mapping.members().iter().filter(|(_, target)| {
        target.as_str().and_then(|text| text.rsplit('/').next()) == Some(&name)
    });
    match Vec::from_iter(entries)[..] {
        [(value, _)] => Some(value.to_string()),
        _ => None,
    }
}
