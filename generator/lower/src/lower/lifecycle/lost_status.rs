//! Warns if a mapping line leaves no attribute with the status that a resource would wait for.
//!
//! | Line | Wait |
//! | --- | --- |
//! | `status: {rename: situation}`, `power: {from: status}` | Stays, on that attribute |
//! | `up: {type: bool, from: {at: status, jq: '. == "running"'}}`, `status: {ignore: true}` | Is lost, with this warning |

use super::status::{self, Status};
use super::wait::Facts;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::fit::body::Body;
use crate::lexicon::states::States;
use crate::lower::decided::{self, Aspect};
use crate::lower::field::steps_of;
use crate::mapping::ResourceMapping;
use crate::naming;
use crate::source::Position;
use std::rc::Rc;
use tfsdk_conventions::suggestion::Suggestion;

/// For a resource that waits for no status.
pub fn report(facts: Facts<'_>, entry: &ResourceMapping, sink: &mut Sink) {
    if facts.operations.read.is_none() {
        return;
    }
    let lost = taken_properties(facts, entry)
        .into_iter()
        .find(|(path, _)| would_be_awaited(facts, path));
    if let Some((path, at)) = lost {
        let message = format!(
            "`{}` does not wait until it is ready, because no attribute has the values of `{}`",
            facts.name,
            path.join(".")
        );
        let no_wait = Suggestion::resource(facts.name).set("wait", "none");
        let help = format!(
            "keep the property in an attribute without a conversion, or state a `wait` for another attribute; if no wait \
             is needed, write {no_wait}"
        );
        let warning = Diagnostic::warning(Code::MappingContradiction, message);
        sink.push(warning.at(at, "").help(help));
    }
}

/// The paths of the response properties that the entry leaves out, or reads into another attribute.
fn taken_properties<'e>(
    facts: Facts<'_>,
    entry: &'e ResourceMapping,
) -> Vec<(Vec<String>, &'e Position)> {
    let mut taken = Vec::new();
    for attribute in facts.attributes.values() {
        let path = steps_of(&attribute.wire);
        // No wait is inferred for a status that users set.
        let is_set = attribute.presence.is_argument() && attribute.request_path() == path;
        if decided::on_attribute(attribute, Aspect::Source) && !is_set {
            taken.push((path, &entry.position));
        }
    }
    for property in facts.read_schema.properties() {
        let name = naming::attribute(&property.name).unwrap_or_default();
        if let Some(own) = entry.attributes.get(&name).filter(|own| own.ignore) {
            taken.push((vec![property.name.clone()], &own.position));
        }
    }
    taken
}

fn would_be_awaited(facts: Facts<'_>, path: &[String]) -> bool {
    let api = facts.context.api;
    let address = status::address_of(path);
    if !status::is_status(api, facts.name, &address) {
        return false;
    }
    let object = Body::of([Rc::new(facts.read_schema.clone())]);
    let place = path.iter().fold(object, |body, step| body.at(api, step));
    let states = States::of(&place.schemas);
    let status = Status { address, states };
    status.outcomes(api, facts.create, facts.delete).is_some()
}
