//! Sends the properties that the body of a data source's named request requires, and makes each an argument.
//!
//! With `callsign: POST /get_callsign` and a body that requires `site`, the data source has the argument `site` and
//! sends `{"site": "{site}"}`.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer;
use crate::lower::attribute::scope::Scope;
use crate::lower::attribute::{construct, kind};
use crate::lower::context::Subject;
use crate::lower::decided::{self, OperationKey};
use crate::lower::field::per_body::Shapes;
use crate::lower::field::secrets;
use crate::lower::operation::filters;
use crate::lower::schema::description;
use crate::mapping::OperationMapping;
use crate::model::{self, Attribute, AttributeMap, Body, Kind};
use crate::naming;
use crate::openapi::{Api, Operation, Property, Shape};
use serde_json::{Map, Value as Json};
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// Does nothing unless the mapping names the request and leaves its body open.
pub fn send(
    subject: Subject<'_>,
    (documented, stated): (&Operation, Option<&OperationMapping>),
    call: &mut model::Operation,
    arguments: &mut AttributeMap,
    sink: &mut Sink,
) {
    let Some(stated) = stated.filter(|stated| leaves_body_open(subject, stated)) else {
        return;
    };
    let required = required_properties(subject.context.api, documented, call);
    if required.is_empty() {
        return;
    }
    let mut template = Map::new();
    for property in &required {
        let Some(value) = value_of(subject, property, arguments) else {
            let message = unsent(call, std::slice::from_ref(property));
            let error = Diagnostic::error(Code::MappingContradiction, message);
            return sink.push(with_template(error, stated, &required));
        };
        template.insert(property.name.clone(), value);
    }
    call.body = Body::Fixed(Json::Object(template).to_string());
}

fn leaves_body_open(subject: Subject<'_>, stated: &OperationMapping) -> bool {
    let mut expressions = (subject.entry.iter()).flat_map(|entry| &entry.parts.expressions);
    decided::in_operation(Some(stated), &[OperationKey::Call])
        && !decided::in_operation(Some(stated), &[OperationKey::Body])
        && !expressions.any(|source| source.position == stated.position.child("to"))
}

/// Without those that the pagination fills in.
fn required_properties(
    api: &Api,
    documented: &Operation,
    call: &model::Operation,
) -> Vec<Property> {
    let body = documented.body().and_then(|body| body.schema.as_ref());
    let body = body.filter(|_| call.method == model::Method::Post);
    let Some(body) = body.map(|body| infer::flat(api, body)) else {
        return Vec::new();
    };
    let Shape::Object(object) = &body.shape else {
        return Vec::new();
    };
    let is_needed = |property: &&Property| {
        property.required
            && !api.schema(&property.schema).read_only
            && !call.pages_by(&format!(
                "body:{}",
                infer::json_pointer::of(&[&property.name])
            ))
    };
    object
        .properties
        .iter()
        .filter(is_needed)
        .cloned()
        .collect()
}

/// The property's constant, or the placeholder of its argument. `None` for an object, whose members the mapping chooses.
fn value_of(
    subject: Subject<'_>,
    property: &Property,
    arguments: &mut AttributeMap,
) -> Option<Json> {
    let api = subject.context.api;
    let schema = infer::flat(api, &property.schema);
    if let [constant] = &schema.values[..] {
        return serde_json::from_str(&constant.to_json()).ok();
    }
    let name = naming::root_attribute(&property.name, &subject.proposal.noun);
    let name = name.ok()?.name;
    let shapes = Shapes::read_only(schema.clone());
    let (kind, _) = kind::lower(api, &shapes, &Scope::default(), &name);
    let element = match &kind {
        Kind::List(element) | Kind::Set(element) => element,
        single => single,
    };
    if !element.is_primitive() {
        return None;
    }
    let argument = Attribute {
        wire: property.name.clone(),
        sensitive: schema.format == "password"
            || secrets::is_likely(&name, &schema, &kind)
            || filters::is_sensitive(subject.entry, &name),
        description: description::clean(&schema.description),
        returned: model::Returned::Never,
        kind,
        ..Attribute::default()
    };
    let placeholder = format!("{{{name}}}");
    arguments.insert(name, construct::argument(&argument));
    Some(placeholder.into())
}

fn unsent(call: &model::Operation, properties: &[Property]) -> String {
    let names = Vec::from_iter(properties.iter().map(|one| one.name.as_str()));
    format!(
        "the body of `{}` requires `{}`, which the data source does not send",
        call.call(),
        names.join("`, `")
    )
}

fn with_template(
    found: Diagnostic,
    stated: &OperationMapping,
    required: &[Property],
) -> Diagnostic {
    let members = required.iter().map(|property| {
        let name = naming::attribute(&property.name).unwrap_or_else(|_| "NAME".to_owned());
        (property.name.clone(), Value::from(format!("{{{name}}}")))
    });
    let body = Suggestion::at::<&str>([]).set("body", Value::object(members));
    found.at(&stated.position, "").help(format!(
        "add {body} beside `call`; each name in braces becomes a string argument, so spell out the members of an object"
    ))
}
