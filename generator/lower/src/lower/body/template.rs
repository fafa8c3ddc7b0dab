//! Reads the mapping's `body` templates, such as `{"item": {"title": "{name}"}}`: finds their placeholders, and derives
//! the request schema that they imply. The placeholder `"{*}"` stands for all other arguments.

use crate::infer::{self, json_pointer};
use crate::lower::attribute::relocated::is_called;
use crate::lower::field::per_body::Shapes;
use crate::mapping::OperationMapping;
use crate::openapi::{Api, Operation, Property, Schema, Shape};
use crate::source::Position;
use serde_json::Value;
use std::rc::Rc;
use tfsdk_conventions::PropertyPath;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::placeholder::{self, OTHERS, SPREAD, Side};

/// The strings in `template` with their paths. One under the spread key `...` has the path of its object.
pub fn strings(template: &Value) -> Vec<(Vec<String>, &str)> {
    fn below(step: String, inner: &Value) -> impl Iterator<Item = (Vec<String>, &str)> {
        strings(inner).into_iter().map(move |(mut steps, text)| {
            steps.splice(..0, (step != SPREAD).then(|| step.clone()));
            (steps, text)
        })
    }
    match template {
        Value::String(text) => vec![(Vec::new(), text)],
        Value::Array(all) => all
            .iter()
            .enumerate()
            .flat_map(|(at, one)| below(at.to_string(), one))
            .collect(),
        Value::Object(all) => all
            .iter()
            .flat_map(|(key, one)| below(key.clone(), one))
            .collect(),
        _ => Vec::new(),
    }
}

pub fn parse(entry: &OperationMapping) -> Option<Value> {
    serde_json::from_str(entry.template()?).ok()
}

/// The JSON pointers to each `"{*}"`.
pub fn places_of_others(template: &Value) -> Vec<String> {
    let others = strings(template)
        .into_iter()
        .filter(|(_, text)| *text == OTHERS);
    others.map(|(steps, _)| json_pointer::of(&steps)).collect()
}

/// A template that has nothing but `inner`, at a `wrap`.
pub fn wrapped(wrap: &str, inner: Value) -> Value {
    let path = PropertyPath::new(wrap);
    path.to_steps().into_iter().rfold(inner, |inner, step| {
        match step == "0" && path.is_pointer() {
            true => Value::Array(vec![inner]),
            false => Value::Object([(step, inner)].into_map()),
        }
    })
}

/// A template for all other arguments plus the `slots`, which are pairs of property and attribute name.
pub fn others_with(slots: impl IntoIterator<Item = (String, String)>) -> Value {
    let mut object: serde_json::Map<_, _> = slots
        .into_iter()
        .map(|(property, name)| (property, format!("{{{name}}}").into()))
        .into_map();
    if object.is_empty() {
        return OTHERS.into();
    }
    object.insert(SPREAD.to_owned(), OTHERS.into());
    Value::Object(object)
}

/// A request whose body is given by a template.
pub struct Request<'a> {
    pub api: &'a Api,
    pub operation: &'a Operation,
    pub entry: &'a OperationMapping,
    /// The resource's bodies so far, whose spelling of a property wins.
    pub known: &'a Shapes,
    /// Whether a value that only responses have is sent back, instead of becoming an argument.
    pub echoes: bool,
}

impl Request<'_> {
    /// The request's schema: a property for each placeholder, typed as the document types that location, and with
    /// `"{*}"` the other properties of `object`.
    pub fn schema(&self, object: Option<&Rc<Schema>>) -> Option<Rc<Schema>> {
        let template = parse(self.entry)?;
        let position = self.entry.position.child("body");
        let others = places_of_others(&template).pop();
        let mut schema = match object.filter(|_| others.is_some()) {
            Some(object) => Schema::clone(object),
            None => Schema::of_properties(Vec::new(), &position),
        };
        // Lowered objects are cached by position.
        schema.position = position;
        let Shape::Object(members) = &mut schema.shape else {
            return None;
        };
        let filled = others.and_then(|at| template.pointer(&at)?.as_object());
        members
            .properties
            .retain(|one| filled.is_none_or(|filled| !filled.contains_key(&one.name)));
        let strings = strings(&template);
        let slots = strings
            .iter()
            .filter_map(|(steps, text)| Some((placeholder::address(text)?, &steps[..])))
            .filter(|(address, _)| Side::Old.of(address).is_none())
            .map(|(address, steps)| (Side::strip(address), steps));
        let mut properties = self.properties(Vec::from_iter(slots), self.known, &schema.position);
        properties.append(&mut members.properties);
        members.properties = Schema::of_properties(properties, &schema.position)
            .properties()
            .to_vec();
        let required = members.properties.iter().filter(|one| one.required);
        members.required = required.map(|one| one.name.clone()).collect();
        Some(Rc::new(schema))
    }

    /// Builds the properties of one object from `slots`: the address in each placeholder, and its path in the template.
    fn properties(
        &self,
        slots: Vec<(&str, &[String])>,
        known: &Shapes,
        object: &Position,
    ) -> Vec<Property> {
        let first = |address: &str| address.split('.').next().unwrap_or_default().to_owned();
        let property = |(address, steps): &(&str, &[String])| {
            let name = first(address);
            let find = |body: &Rc<Schema>| {
                body.properties()
                    .iter()
                    .find(|one| is_called(&one.name, &name))
                    .cloned()
            };
            let same_named = known.by_direction(find, find);
            let is_in_path = infer::parameters(&self.operation.path)
                .iter()
                .any(|one| is_called(one, &name));
            if same_named.create.is_none()
                && (is_in_path || self.echoes && same_named.read.is_some())
            {
                return None;
            }
            let spelled = steps.last().filter(|last| is_called(last, &name));
            let wire = same_named
                .first()
                .map(|one| &one.name)
                .or(spelled)
                .unwrap_or(&name)
                .clone();
            let selects_part = (address.split('.').nth(1))
                .is_some_and(|step| placeholder::address(&format!("{{{step}}}")).is_none());
            let (required, schema) = match address.contains('.') {
                // An element or a key needs its whole collection as an argument.
                _ if selects_part => same_named
                    .first()
                    .map(|one| (one.required, one.schema.clone()))?,
                false => self
                    .slot(steps)
                    .or_else(|| Some((false, same_named.first()?.schema.clone())))
                    .unwrap_or_else(|| {
                        (
                            false,
                            self.api.derive(
                                object,
                                &name,
                                Schema {
                                    shape: Shape::String,
                                    ..Schema::default()
                                },
                            ),
                        )
                    }),
                true => {
                    let inner = slots.iter().filter(|(other, _)| first(other) == name);
                    let inner =
                        inner.filter_map(|(other, steps)| Some((other.split_once('.')?.1, *steps)));
                    let flat = |one: &Property| Some(infer::flat(self.api, &one.schema));
                    let outer = same_named.by_direction(flat, flat);
                    let inner = Vec::from_iter(inner.filter(|slot| !self.is_stray(slot, &outer)));
                    inner.first()?;
                    let members = self.properties(inner, &outer, &object.child(&name));
                    let required = members.iter().any(|one| one.required);
                    (
                        required,
                        self.api.derive(
                            object,
                            &name,
                            Schema::of_properties(members, &object.child(&name)),
                        ),
                    )
                }
            };
            Some(Property {
                name: wire,
                required,
                schema,
            })
        };
        slots.iter().filter_map(property).collect()
    }

    /// Whether the placeholder names a member that neither its object nor the documented request has.
    fn is_stray(&self, (address, steps): &(&str, &[String]), object: &Shapes) -> bool {
        let name = address.split('.').next().unwrap_or_default();
        let is_described =
            |one: &Rc<Schema>| !one.properties().is_empty() || infer::is_single(&one.shape);
        let mut properties = object.all().flat_map(|one| one.properties());
        object.all().any(is_described)
            && !properties.any(|one| is_called(&one.name, name))
            && self.slot(steps).is_none()
    }

    /// Whether the document requires the property at `steps`, and its schema.
    fn slot(&self, steps: &[String]) -> Option<(bool, Position)> {
        let mut root = self.operation.body()?.schema.clone()?;
        if let Some(wrap) = self
            .entry
            .wrap
            .as_ref()
            .filter(|_| !self.entry.template().is_some_and(placeholder::has_others))
        {
            root = json_pointer::schema_at(self.api, &root, &json_pointer::normalize(wrap))?;
        }
        steps.iter().try_fold((true, root), |(_, outer), step| {
            match infer::flat(self.api, &outer).property(step) {
                Some(one) => Some((one.required, one.schema.clone())),
                None => Some((
                    true,
                    json_pointer::schema_at(self.api, &outer, &json_pointer::of(&[step]))?,
                )),
            }
        })
    }
}

/// `template` with `"{*}"` replaced by the `slots`, which are pairs of property and attribute name.
pub fn spelled_out(template: &str, slots: impl Iterator<Item = (String, String)>) -> String {
    let object = Value::from_iter(slots.map(|(property, name)| (property, format!("{{{name}}}"))));
    template.replace(&format!("\"{OTHERS}\""), &object.to_string())
}
