//! Offers Speakeasy's jq transforms as commented-out lines. A document's text is never run, so the user enables each.

use crate::draft::node::Node;
use crate::model::{AttributeMap, Operation, Resource};
use crate::openapi::{Api, Schema, Shape};
use crate::report::Analysis;
use crate::source::Position;
use crate::source::quote::flow;
use std::rc::Rc;
use tfsdk_conventions::PropertyPath;

/// Schemas may be recursive.
const DEEPEST: usize = 6;

const INTRODUCTION: &str = "Speakeasy's transform. Read it before you enable it.";

/// Adds the transforms of the resource's bodies, and of the properties in them, to its `entry`.
pub fn offer(entry: &mut Node, analysis: &Analysis, resource: &Resource) {
    let calls = &resource.operations;
    let bodies = [
        ("create", Some(&calls.create), "to"),
        ("update", calls.update.as_ref(), "to"),
        ("read", calls.read.as_ref(), "from"),
    ];
    for (step, call, direction) in bodies {
        let offer = Offer {
            api: &analysis.api,
            direction,
        };
        if let Some(call) = call {
            offer.of_body(entry, (step, call), analysis, &resource.attributes);
        }
    }
}

#[derive(Clone, Copy)]
struct Offer<'a> {
    api: &'a Api,
    /// `from` or `to`.
    direction: &'static str,
}

impl Offer<'_> {
    fn of_body(
        self,
        entry: &mut Node,
        (step, call): (&str, &Operation),
        analysis: &Analysis,
        attributes: &AttributeMap,
    ) -> Option<()> {
        let operation = analysis.documented(call)?;
        self.add(entry, &[step], &operation.position);
        let (body, envelope) = match self.direction {
            "to" => (operation.body()?.schema.as_ref()?, &call.wraps),
            _ => (operation.success()?, &call.unwraps),
        };
        let body = self.api.schema(body);
        let object = self.property(&body, envelope)?;
        let object = match call.among.is_empty() {
            true => object,
            false => self.element(object),
        };
        if object.position != body.position {
            self.add(entry, &[step], &body.position);
        }
        // The create and the update may have different ones, but only the resource's `to` runs inside an envelope.
        match self.direction == "to" && envelope.is_empty() {
            true => self.add(entry, &[step], &object.position),
            false => self.add(entry, &[], &object.position),
        }
        self.of_members(entry, &object, attributes, "");
        Some(())
    }

    fn of_members(self, entry: &mut Node, object: &Schema, attributes: &AttributeMap, outer: &str) {
        for (name, attribute) in attributes.iter().filter(|(_, attribute)| !attribute.inline) {
            let Some(property) = object.property(&attribute.wire) else {
                continue;
            };
            let (address, schema) = (format!("{outer}{name}"), self.api.schema(&property.schema));
            for position in [&property.schema, &schema.position] {
                self.add(entry, &["attributes", &address], position);
            }
            let members = attribute.kind.object();
            if let Some(members) = members.filter(|_| outer.matches('.').count() < DEEPEST) {
                self.of_members(entry, &self.element(schema), members, &(address + "."));
            }
        }
    }

    /// Adds the transform at `position` under the keys `owner`, unless they have one.
    fn add(self, entry: &mut Node, owner: &[&str], position: &Position) {
        let name = format!("x-speakeasy-transform-{}-api", self.direction);
        let Some(stated) = self.api.stated(position, &name) else {
            return;
        };
        let source = stated.get("jq").or(stated.get("config"));
        let Some(source) = source.and_then(|source| source.as_str()) else {
            return;
        };
        let owner = owner.iter().fold(entry, |node, key| node.entry(key));
        if !owner.mentions(self.direction) {
            let line = owner.entry(self.direction).introduce(INTRODUCTION);
            (line.suggested()).raw(&format!("{{jq: {}}}", flow(source.trim())));
        }
    }

    /// The schema at a property name or a JSON pointer.
    fn property(self, schema: &Rc<Schema>, place: &str) -> Option<Rc<Schema>> {
        let steps = PropertyPath::new(place).to_steps();
        steps.iter().try_fold(schema.clone(), |schema, name| {
            Some(self.api.schema(&schema.property(name)?.schema))
        })
    }

    /// The schema of an array's elements, or else `schema` itself.
    fn element(self, schema: Rc<Schema>) -> Rc<Schema> {
        match &schema.shape {
            Shape::Array(Some(element)) => self.api.schema(element),
            _ => schema,
        }
    }
}
