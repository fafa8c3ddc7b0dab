//! Keeps the values that `renew` and `close` send, and no others, in an ephemeral resource's private data.

use crate::declaration::{self, Attribute, Body, Expires, Operation};
use crate::private_state::Record;
use crate::schema::plain_type;
use crate::wire::request::{self, Phase, parameter_attribute};
use tfsdk::Value;
use tfsdk::value::json::{Json, Members, from_json, to_json};
use tfsdk_conventions::collections::IntoMap;

/// The values of `known` that are needed later.
pub(super) fn record(declaration: &declaration::Ephemeral, known: &Value) -> Record {
    let mut json = Json::object();
    for attribute in needed(declaration) {
        let value = known.attribute(attribute.name).unwrap_or(&Value::Null);
        if let Ok(value) = to_json(value, &plain_type(&attribute.kind)) {
            json.insert(&format!("/{}", attribute.name), value);
        }
    }
    Record {
        open: Some(json),
        ..Record::default()
    }
}

/// The values in `record`; all others are null.
pub(super) fn decode(declaration: &declaration::Ephemeral, record: &Record) -> Value {
    let saved = record.open.as_ref();
    let members = declaration.attributes.iter().map(|attribute| {
        let known = saved.and_then(|json| json.get(attribute.name));
        let wanted = plain_type(&attribute.kind);
        let value = known.and_then(|json| from_json(json.clone(), &wanted, Members::Lenient).ok());
        (attribute.name.to_owned(), value.unwrap_or(Value::Null))
    });
    Value::Object(members.into_map())
}

fn needed(declaration: &declaration::Ephemeral) -> impl Iterator<Item = &'static Attribute> + '_ {
    let calls = || declaration.renew.iter().chain(&declaration.close);
    declaration.attributes.iter().filter(move |attribute| {
        let lasts = declaration.expires == Some(Expires::In(attribute.name));
        attribute.is_shown() && (lasts || calls().any(|call| takes(declaration, call, attribute)))
    })
}

/// Whether the request of `call` contains `attribute` anywhere.
fn takes(
    declaration: &declaration::Ephemeral,
    call: &Operation,
    attribute: &'static Attribute,
) -> bool {
    let is_it = |name: &str| name.split('.').next() == Some(attribute.name);
    let arguments = [call.query, call.headers, call.cookies];
    let mut arguments = arguments.into_iter().flatten();
    let mut in_path = request::path::parameters(call.path);
    let whole = call.content.is_some_and(|whole| is_it(whole.attribute()));
    let in_body =
        request::kind(call) != Body::None && request::carries(call, attribute, Phase::Create);
    whole
        || in_body
        || arguments.any(|(_, argument)| argument.source().is_some_and(is_it))
        || in_path.any(|parameter| {
            let bound = declaration.path_parameters;
            let name = parameter_attribute(parameter, declaration.attributes, bound);
            name.is_some_and(is_it)
        })
}
