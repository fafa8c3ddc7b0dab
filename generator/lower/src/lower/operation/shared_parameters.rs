//! Fills a required query parameter or header from the argument that sends the same value in the create's body, such
//! as `?studio=` from `studio: {id}`. They are matched by the property's path, whatever the argument is called.

use super::arguments::Parameters;
use super::parameter_names::location_name;
use crate::infer::json_pointer;
use crate::lower::attribute::address;
use crate::lower::decided;
use crate::lower::field::conventions::is_section_name;

use crate::model::{
    Attribute, AttributeMap, Fact, Operation, Operations, PlanRule, Presence, Sent, Topic,
};
use crate::naming::{self, fold};
use crate::openapi::{Location, Parameter, Shape};
use tfsdk_conventions::PropertyPath;
use tfsdk_conventions::id;
use tfsdk_conventions::suggestion::Suggestion;

/// The address of the one argument that has the value of `parameter`.
pub fn find(
    parameters: &Parameters<'_>,
    parameter: &Parameter,
    attributes: &AttributeMap,
) -> Option<String> {
    if !parameter.required || parameters.wants(parameter) {
        return None;
    }
    let own_name = own_name(parameters, parameter, attributes)?;
    let shape = &parameters.api.schema(parameter.schema.as_ref()?).shape;
    if !matches!(shape, Shape::String | Shape::Integer)
        || decided::refers_to(parameters.entry, &own_name)
    {
        return None;
    }
    let mut found = address::id_addresses(attributes, "");
    found.retain(|address| {
        request_path(attributes, address).is_some_and(|path| has_same_value(&path, parameter))
    });
    match &found[..] {
        [only] => Some(only.clone()),
        _ => None,
    }
}

/// Like [`find`], and records the reason.
pub fn share(
    parameters: &Parameters<'_>,
    parameter: &Parameter,
    attributes: &mut AttributeMap,
) -> Option<String> {
    let address = find(parameters, parameter, attributes)?;
    let own_name = own_name(parameters, parameter, attributes)?;
    let attribute = attributes.find_mut(&address)?;
    if !attribute.is(Fact::SharedWithParameter) {
        let undo = Suggestion::at(["attributes", &own_name]).set("required", true);
        let because = format!(
            "it also fills the required parameter `{}`; {undo} keeps them apart",
            parameter.name
        );
        attribute
            .reasons
            .push(Fact::SharedWithParameter.because(because));
    }
    Some(address)
}

pub fn require(attribute: &mut Attribute) {
    if attribute.presence != Presence::Required {
        attribute.keep_when_removed();
        attribute.presence = Presence::Required;
        attribute.plan = PlanRule::AsConfigured;
        attribute.default = None;
        attribute.redecide(&[Topic::PRESENCE, Topic::PLAN, Topic::REMOVAL]);
    }
}

/// Gives each shared argument a value by the time that a request needs it. One that the read needs says where the object
/// is, so no update can change it.
pub fn settle(operations: &Operations, attributes: &mut AttributeMap) {
    for address in operations
        .steps()
        .into_iter()
        .flatten()
        .flat_map(Operation::inputs)
    {
        let takes = |call: &Operation| call.inputs().any(|input| input == address);
        if attributes
            .find(address)
            .is_some_and(|one| one.is(Fact::SharedWithParameter))
            && let Some(attribute) = attributes.find_mut(address)
        {
            let locates = operations.read.as_ref().is_some_and(takes);
            attribute.replaces |= locates;
            if locates || takes(&operations.create) || !attribute.is_readable() {
                require(attribute);
            } else if attribute.presence == Presence::Optional {
                attribute.keep_when_removed();
                attribute.presence = Presence::OptionalComputed;
                attribute.plan = PlanRule::ChangesOnUpdate;
            }
        }
    }
}

/// The attribute that the parameter would get. `None` if it shares one by name.
fn own_name(
    parameters: &Parameters<'_>,
    parameter: &Parameter,
    attributes: &AttributeMap,
) -> Option<String> {
    let name = naming::root_property(&parameter.name, parameters.noun)
        .ok()?
        .name;
    match attributes.get(&name) {
        Some(known) if known.kind.is_scalar() => None,
        Some(_) => Some(format!("{name}_in_{}", location_name(parameter.location))),
        None => Some(name),
    }
}

/// The folded path of an argument in the create's body, without sections such as `spec`. `None` inside an optional object.
fn request_path(attributes: &AttributeMap, address: &str) -> Option<Vec<String>> {
    let (name, rest) = address.split_once('.').unwrap_or((address, ""));
    let attribute = attributes.get(name)?;
    let is_argument = match attribute.presence {
        Presence::Required => true,
        Presence::Optional | Presence::OptionalComputed => rest.is_empty(),
        Presence::Computed | Presence::Constant => false,
    };
    if !is_argument || !matches!(attribute.sent, Sent::Always | Sent::OnCreate) {
        return None;
    }
    let steps = request_steps(attribute).into_iter();
    let mut path = Vec::from_iter(
        steps
            .filter(|step| !is_section_name(step))
            .map(|step| fold(&step)),
    );
    if !rest.is_empty() {
        path.extend(request_path(attribute.kind.object()?, rest)?);
    }
    Some(path)
}

/// The properties that lead to the attribute's value in requests, including the key of a reference.
pub fn request_steps(attribute: &Attribute) -> Vec<String> {
    if !PropertyPath::new(&attribute.sent_at).is_pointer() {
        return attribute.request_path();
    }
    let mut steps = json_pointer::steps(&attribute.sent_at);
    steps.retain(|step| !step.starts_with('{'));
    steps
}

fn has_same_value(path: &[String], parameter: &Parameter) -> bool {
    let mut words = naming::words(&parameter.name).unwrap_or_default();
    if parameter.location == Location::Header {
        words.retain(|word| word != "x");
    }
    let wanted = words.concat();
    let property = match path {
        [property] => property.clone(),
        [object, key] if *key == format!("{object}id") => key.clone(),
        [object, key] if id::KEYS.contains(&key.as_str()) => format!("{object}{key}"),
        _ => return false,
    };
    let described = naming::words(&parameter.description).unwrap_or_default();
    let takes_name = described.iter().any(|word| id::is_name(word));
    // A bare `id` or `name` may be that of a parent.
    !id::KEYS.contains(&wanted.as_str())
        && (property == wanted || !takes_name && property == format!("{wanted}id"))
}
