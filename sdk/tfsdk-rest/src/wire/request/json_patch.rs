//! Updates as JSON Patch (RFC 6902).

use super::changes::{Depth, changed_members};
use super::{Transition, cleared, encode};
use crate::declaration::{Attribute, Kind};
use crate::failure::Failure;
use crate::value::{pointer, projection};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// The JSON Patch that turns the prior object into the planned one. `add` replaces what is there.
pub(super) fn commands(
    attributes: &[Attribute],
    step: Transition<'_>,
    around: &str,
) -> Result<Json, Failure> {
    let mut commands = Vec::new();
    for form in attributes.iter().filter(|attribute| attribute.is_form()) {
        let part = step.of(form.name);
        if part.wanted.is_null() {
            remove_variant(form, part, around, &mut commands);
        }
    }
    for (attribute, value) in changed_members(attributes, step, Depth::Top)? {
        match (attribute.inline, value) {
            // The members of a variant are properties of the object itself.
            (true, Some(Json::Object(members))) => {
                for (name, member) in members {
                    let path = format!("{around}{}", pointer::of(&name));
                    commands.push(command(path, Some(member)));
                }
            }
            (true, _) => {}
            (false, value) => {
                let path = format!("{around}{}", pointer::in_request(attribute));
                let value = value.or_else(|| cleared::full(attribute));
                commands.push(command(
                    path,
                    value.map(|one| projection::written(attribute, one)),
                ));
            }
        }
    }
    Ok(Json::Array(commands))
}

/// Removes the properties of the variant `form` that had a value: `remove` fails on a missing one (RFC 6902).
fn remove_variant(form: &Attribute, step: Transition<'_>, around: &str, commands: &mut Vec<Json>) {
    let Kind::Object(members) = form.kind else {
        return;
    };
    for member in members {
        let part = step.of(member.name);
        let there = !part.prior.is_null() && member.is_shown();
        if member.is_form() {
            remove_variant(member, part, around, commands);
        } else if let (true, Value::Map(others)) = (member.inline, part.prior) {
            let paths = others
                .keys()
                .map(|key| format!("{around}{}", pointer::of(key)));
            commands.extend(paths.map(|path| command(path, None)));
        } else if there && encode::is_sendable(member, step.phase) {
            let path = format!("{around}{}", pointer::in_request(member));
            commands.push(command(path, None));
        }
    }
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
