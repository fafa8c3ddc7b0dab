//! Updates as JSON Patch (RFC 6902).

use super::decision::{Decision, Transition, is_sendable};
use super::view::View;
use super::{Others, encode};
use crate::declaration::{Attribute, Kind};
use crate::failure::Failure;
use crate::value::{pointer, projection};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// The JSON Patch that turns the prior object into the wanted one. `add` replaces what is there.
pub(super) fn commands(
    decision: &Decision,
    others: Others<'_>,
    around: &str,
) -> Result<Json, Failure> {
    let (step, mut commands) = (decision.root(), Vec::new());
    for inlined in decision.attributes.iter().filter(|one| one.inline) {
        remove_inlined(inlined, step.of(inlined.name), around, &mut commands);
    }
    let changes = decision.changes();
    for attribute in changes.filter(|one| is_sendable(one, step.phase)) {
        let value = encode::member(attribute, step.of(attribute.name), View::Whole)?;
        let values = match value {
            // The members of a variant are properties of the object itself.
            Some(Json::Object(members)) if attribute.inline => Vec::from_iter(
                members
                    .into_iter()
                    .map(|(name, one)| (pointer::of(&name), Some(one))),
            ),
            _ if attribute.inline => Vec::new(),
            value => vec![(
                pointer::in_request(attribute),
                value.map(|one| projection::written(attribute, one)),
            )],
        };
        for (place, mut value) in values {
            value
                .iter_mut()
                .for_each(|json| others.add_to(json, &place));
            commands.push(command(format!("{around}{place}"), value));
        }
    }
    Ok(Json::Array(commands))
}

/// Removes the properties that a variant or an inlined map had and loses: `remove` fails on a missing one (RFC 6902).
fn remove_inlined(inlined: &Attribute, step: Transition<'_>, around: &str, all: &mut Vec<Json>) {
    let mut places = Vec::new();
    if let (Kind::Map(_), Value::Map(prior)) = (inlined.kind, step.prior) {
        let gone = prior.keys().filter(|key| step.of(key).wanted.is_null());
        places.extend(gone.map(|key| pointer::of(key)));
    }
    for member in inlined.kind.members() {
        let part = step.of(member.name);
        if member.inline {
            remove_inlined(member, part, around, all);
        } else if part.is_removal(member) && is_sendable(member, step.phase) {
            places.push(pointer::in_request(member));
        }
    }
    let places = places.into_iter().filter(|_| !step.wanted.is_unknown());
    all.extend(places.map(|place| command(format!("{around}{place}"), None)));
}

fn command(path: String, value: Option<Json>) -> Json {
    let name = if value.is_some() { "add" } else { "remove" };
    let mut command = vec![
        ("op", Json::String(name.to_owned())),
        ("path", Json::String(path)),
    ];
    command.extend(value.map(|value| ("value", value)));
    command.into_iter().collect()
}
