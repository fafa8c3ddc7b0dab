//! Prints attributes as Rust, such as `string("name").required()`, with a static for each nested object.

use super::calls;
use super::expression::{atom, slice};
use super::layout::right_side;
use crate::model;
use crate::view::ObjectView;
use crate::view::name;
use std::collections::BTreeMap;

/// The printed value of the root static, and the statics of its nested objects.
pub struct Tree {
    pub attributes: String,
    pub objects: Vec<ObjectView>,
}

type Attributes = model::AttributeMap;

/// Prints attributes. Shared objects are referred to by their module.
pub struct AttributePrinter<'a> {
    /// Modules of shared objects by name.
    modules: BTreeMap<&'a str, String>,
}

impl<'a> AttributePrinter<'a> {
    pub fn new(model: &'a model::Provider) -> Self {
        Self {
            modules: name::modules(model.objects.keys().map(String::as_str)),
        }
    }

    pub fn module(&self, object: &str) -> &str {
        self.modules.get(object).map_or("", String::as_str)
    }

    /// Prints `attributes` as the value of the static whose declaration begins with `left`. Nested objects are named by
    /// their path, which begins with `prefix`.
    pub fn tree(&self, left: &str, prefix: &str, attributes: &Attributes) -> Tree {
        let mut nested = Vec::new();
        collect(prefix, attributes, &mut nested);
        let names = name::statics(nested.iter().map(|(path, _)| path.as_str()));
        let print = |left: &str, path: &str, attributes: &Attributes| {
            let elements = attributes.iter().map(|(name, attribute)| {
                let object = attribute.kind.object().map(|object| match object.shared() {
                    Some(name) => format!("crate::objects::{}::ATTRIBUTES", self.module(name)),
                    None => names[below(path, name).as_str()].clone(),
                });
                calls::attribute::attribute(name, attribute, atom(object.unwrap_or_default()))
            });
            right_side(left, &slice(elements.collect()))
        };
        Tree {
            attributes: print(left, prefix, attributes),
            objects: nested
                .iter()
                .map(|(path, attributes)| {
                    let name = names[path.as_str()].clone();
                    let left = format!("static {name}: &[Attribute] =");
                    ObjectView {
                        attributes: print(&left, path, attributes),
                        name,
                    }
                })
                .collect(),
        }
    }
}

fn below(path: &str, name: &str) -> String {
    if path.is_empty() {
        name.to_owned()
    } else {
        format!("{path}.{name}")
    }
}

/// Collects the nested objects that are not shared, with their paths.
fn collect<'a>(path: &str, attributes: &'a Attributes, nested: &mut Vec<(String, &'a Attributes)>) {
    for (name, attribute) in attributes {
        if let Some(object) = attribute.kind.object()
            && object.shared().is_none()
        {
            let path = below(path, name);
            nested.push((path.clone(), object));
            collect(&path, object, nested);
        }
    }
}
