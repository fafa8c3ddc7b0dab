//! Lists what the request of an operation has, and where: attributes, constants, and the object of all arguments.

use super::places;
use crate::model::{Argument, Body, Operation, Whole};
use crate::source::Pointer;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use tfsdk_conventions::placeholder::{self, Side};

/// An attribute in a parameter or in a template.
pub struct Input {
    /// The pointer into the request, such as `/query/name`.
    pub at: String,
    pub address: String,
}

impl Input {
    pub fn is_in_body(&self) -> bool {
        self.at.starts_with("/body")
    }
}

#[derive(Default)]
pub struct Layout {
    /// Old values come first, then those of the path, and those of the body last.
    pub inputs: Vec<Input>,
    /// By pointer.
    pub constants: BTreeMap<String, Value>,
    /// The pointer to the object of the attributes that are not inputs.
    pub object: Option<String>,
}

impl Layout {
    /// `wraps` is the envelope of the body.
    pub fn of(operation: &Operation, wraps: &str) -> Self {
        let mut layout = Self::default();
        let root = Pointer::root();
        for (parameter, address) in &operation.path_parameters {
            layout.add(&root.child("path").child(parameter), address);
        }
        for (name, argument) in &operation.query {
            layout.add_argument(&root.child("query").child(name), argument);
        }
        for (name, argument) in &operation.headers {
            layout.add_argument(&root.child("header").child(&name.to_lowercase()), argument);
        }
        let wrapped = format!("/body{}", places::pointer(wraps));
        match (&operation.body, &operation.content) {
            (_, Some(Whole::Text(name) | Whole::Bytes(name))) => {
                layout.add(&root.child("body"), name)
            }
            (Body::Fixed(text), _) => {
                let at = if placeholder::has_others(text) {
                    "/body"
                } else {
                    &wrapped
                };
                let template = serde_json::from_str(text).unwrap_or_default();
                layout.add_template(&Pointer::parse(at), &template);
            }
            (Body::Only(_), _) => layout.object = Some(wrapped),
            _ => layout.object = operation.sends_object().then_some(wrapped),
        }
        layout
    }

    fn add(&mut self, at: &Pointer, address: &str) {
        let input = Input {
            at: at.to_string(),
            address: Side::strip(address).to_owned(),
        };
        // The first place of a key addresses the object.
        match Side::Old.of(address) {
            Some(_) => self.inputs.insert(0, input),
            None => self.inputs.push(input),
        }
    }

    fn add_argument(&mut self, at: &Pointer, argument: &Argument) {
        match argument {
            Argument::Attribute(name)
            | Argument::Styled {
                attribute: name, ..
            } => self.add(at, name),
            Argument::Constant(text) => drop(self.constants.insert(at.to_string(), json!(text))),
        }
    }

    fn add_template(&mut self, at: &Pointer, template: &Value) {
        match template {
            Value::Object(members) => {
                for (name, member) in members {
                    match name.as_str() {
                        placeholder::SPREAD => self.add_template(at, member),
                        _ => self.add_template(&at.child(name), member),
                    }
                }
            }
            Value::Array(all) if !all.is_empty() => {
                for (index, element) in all.iter().enumerate() {
                    self.add_template(&at.child(&index.to_string()), element);
                }
            }
            Value::String(text) if text == placeholder::OTHERS => {
                self.object = Some(at.to_string())
            }
            Value::String(text) if let Some(address) = placeholder::address(text) => {
                self.add(at, address);
            }
            Value::Null => {}
            constant => drop(self.constants.insert(at.to_string(), constant.clone())),
        }
    }
}
