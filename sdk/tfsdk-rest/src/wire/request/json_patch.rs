//! Updates as JSON Patch (RFC 6902).

use super::body::{Depth, Step, changed_members};
use super::{cleared, encode};
use crate::declaration::{Attribute, Kind};
use crate::failure::Failure;
use crate::value::{pointer, projection};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// The JSON Patch that turns the prior object into the planned one. `add` replaces what is there.
pub(super) fn commands(
    attributes: &[Attribute],
    step: Step<'_>,
    around: &str,
) -> Result<Json, Failure> {
    let mut commands = Vec::new();
    for form in attributes.iter().filter(|attribute| attribute.is_form()) {
        let part = step.of(form.name);
        if part.wanted.is_null() {
            take_away(form, part, around, &mut commands);
        }
    }
    for (attribute, value) in changed_members(attributes, step, Depth::Top)? {
        match (attribute.inline, value) {
            // The members of a form are the object's own.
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

/// Removes what a form had: `remove` fails where there is nothing (RFC 6902).
fn take_away(form: &Attribute, step: Step<'_>, around: &str, commands: &mut Vec<Json>) {
    let Kind::Object(members) = form.kind else {
        return;
    };
    for member in members {
        let part = step.of(member.name);
        let there = !part.prior.is_null() && member.is_shown();
        if member.is_form() {
            take_away(member, part, around, commands);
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
