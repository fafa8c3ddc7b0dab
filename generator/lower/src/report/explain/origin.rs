//! Finds where the document describes an attribute, for `gen explain`. The model keeps no positions, since they would
//! change with every edit of the document; they are found again by the API's property names.

use super::Location;
use crate::model::{Operation, Returned};
use crate::openapi::Api;
use crate::report::Analysis;
use crate::report::entity::{Entity, Member};
use crate::source::Position;
use tfsdk_conventions::PropertyPath;

/// How many nested collections are searched for a property.
const MAX_DEPTH: usize = 4;

/// The attribute's positions in the document, each with the requests and responses that use it.
pub fn of(analysis: &Analysis, entity: &Entity<'_>, chain: &[Member<'_>]) -> Vec<Location> {
    let resource = analysis.model.resources.get(entity.name);
    let element = resource.and_then(|resource| resource.element.as_ref());
    let within = element.map_or(Vec::new(), |element| segments(&element.at));
    let is_returned = chain
        .iter()
        .all(|member| member.attribute.returned == Returned::Always);
    let mut found: Vec<Location> = Vec::new();
    for (role, call) in &entity.calls {
        let Some(operation) = analysis.documented(call) else {
            continue;
        };
        let inside = |body: Option<&Position>, envelope: &str, sent: bool| {
            let api = &analysis.api;
            // The document may omit the envelope.
            let object = descend(api, body?, &segments(envelope)).or(body.cloned())?;
            descend(
                api,
                &descend(api, &object, &within)?,
                &wire_path(chain, sent),
            )
        };
        let request = operation.body().and_then(|body| body.schema.as_ref());
        let mut parameters = operation.parameters.iter();
        let parameter = parameters.find(|parameter| fills(call, chain, &parameter.name));
        for (part, position) in [
            ("request", inside(request, &call.wraps, true)),
            (
                "response",
                inside(
                    operation.success().filter(|_| is_returned),
                    &call.unwraps,
                    false,
                ),
            ),
            (
                "parameter",
                parameter.map(|parameter| parameter.position.clone()),
            ),
        ] {
            let Some(position) = position else { continue };
            let role = format!("{role} {part}");
            match found.iter_mut().find(|known| known.position == position) {
                Some(known) => known.role += &format!(", {role}"),
                None => found.push(Location::at(&position, &role)),
            }
        }
    }
    found
}

fn fills(call: &Operation, chain: &[Member<'_>], parameter: &str) -> bool {
    let [member] = chain else { return false };
    match call.path_parameters.get(parameter) {
        Some(attribute) => attribute == member.name,
        None => {
            member.attribute.wire == parameter
                && [&call.query, &call.headers, &call.cookies]
                    .iter()
                    .any(|sent| sent.contains_key(parameter))
        }
    }
}

fn wire_path(chain: &[Member<'_>], sent: bool) -> Vec<String> {
    let attributes = chain.iter().map(|member| member.attribute);
    attributes
        .filter(|attribute| !attribute.inline && !attribute.whole)
        .flat_map(|attribute| match sent && !attribute.sent_at.is_empty() {
            true => segments(&attribute.sent_at),
            false => segments(&attribute.wire),
        })
        .collect()
}

/// The steps of a property name or a JSON Pointer.
fn segments(place: &str) -> Vec<String> {
    PropertyPath::new(place).to_steps()
}

fn descend(api: &Api, schema: &Position, path: &[String]) -> Option<Position> {
    path.iter().try_fold(schema.clone(), |schema, name| {
        property(api, &schema, name, MAX_DEPTH)
    })
}

fn property(api: &Api, position: &Position, name: &str, depth: usize) -> Option<Position> {
    let schema = api.schema(position);
    if let Some(property) = schema.property(name) {
        return Some(property.schema.clone());
    }
    let (element, choice) = (schema.element(), schema.choice());
    let mut of_variants = choice.into_iter().flat_map(|choice| &choice.properties);
    match of_variants.find(|property| property.name == name) {
        Some(property) => Some(property.schema.clone()),
        None => property(api, element?, name, depth.checked_sub(1)?),
    }
}
