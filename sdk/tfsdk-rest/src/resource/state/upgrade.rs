//! Applies the declared migration steps when a state is upgraded, or moved from another resource type. No IO.

use crate::declaration::{Migration, Resource};
use tfsdk::resource::{MoveStateRequest, MoveStateResponse};
use tfsdk::value::json::Json;
use tfsdk::{Diagnostics, Number};

/// Why a value cannot be migrated. It never contains the value, which may be a secret.
pub(crate) type Outcome = Result<(), &'static str>;

/// Migrates `state` from schema version `from` to `to`, and returns it as JSON.
pub(crate) fn between(
    resource: &Resource,
    mut state: Json,
    from: i64,
    to: i64,
) -> Result<String, Diagnostics> {
    let upgrades = resource.upgrades.iter();
    for (version, steps) in upgrades.filter(|(version, _)| from < *version && *version <= to) {
        for step in *steps {
            apply(*step, &mut state).map_err(|because| {
                Diagnostics::from_error(
                    format!("Cannot upgrade the state of {}", resource.type_name),
                    format!(
                        "`{}` cannot be upgraded to schema version {version}: {because}. The \
                         state is unchanged. Correct the value with the previous release of the \
                         provider, or remove the object from the state and import it again.",
                        path_of(*step)
                    ),
                )
            })?;
        }
    }
    Ok(state.to_string())
}

/// Accepts the state of a former type name or of the provider that this one replaces (the *predecessor*), whose schema
/// versions this type continues. A predecessor's types may have another prefix.
pub(crate) fn move_state(
    resource: &Resource,
    has_predecessor: bool,
    request: &MoveStateRequest<'_>,
    response: &mut MoveStateResponse,
) {
    let source = request.source_type_name;
    let is_source = |name: &&str| {
        let [own, other] = [name, source].map(|name| name.split_once('_').map(|(_, rest)| rest));
        *name == source || has_predecessor && own == other
    };
    let mut names = resource.moved_from.iter().chain([&resource.type_name]);
    if !names.any(is_source) {
        return;
    }
    match moved(resource, request) {
        Ok(json) => response.json = Some(json),
        Err(diagnostics) => return response.diagnostics.extend(diagnostics),
    }
    // Another framework's private state may be unreadable, and is then dropped.
    response.private = request.private().unwrap_or_default();
}

fn moved(resource: &Resource, request: &MoveStateRequest<'_>) -> Result<String, Diagnostics> {
    let (from, to) = (request.source_version, resource.schema_version);
    if from > to {
        return Err(Diagnostics::from_error(
            format!("Cannot move the state to {}", resource.type_name),
            format!(
                "The state of {} has schema version {from}, but this provider reads versions up to \
                 {to}. The state is unchanged. Upgrade this provider, or replace the `moved` block \
                 with an `import` block, and a `removed` block that has `lifecycle {{ destroy \
                 = false }}`.",
                request.source_type_name
            ),
        ));
    }
    between(resource, request.tree()?, from, to)
}

pub(super) fn path_of(step: Migration) -> &'static str {
    match step {
        Migration::Move(path, _)
        | Migration::Drop(path)
        | Migration::Wrap(path)
        | Migration::Unwrap(path)
        | Migration::ToString(path)
        | Migration::ToInteger(path)
        | Migration::ToNumber(path)
        | Migration::ToBoolean(path) => path,
    }
}

/// Applies one migration step to `state`.
pub(super) fn apply(step: Migration, state: &mut Json) -> Outcome {
    let path: Vec<&str> = path_of(step).split('.').collect();
    let change: fn(&mut Json) -> Outcome = match step {
        Migration::Move(_, to) => {
            return relocate(state, &path, &to.split('.').collect::<Vec<_>>());
        }
        Migration::Drop(_) => |value| {
            *value = Json::Null;
            Ok(())
        },
        Migration::Wrap(_) => |value| {
            *value = Json::Array(vec![std::mem::take(value)]);
            Ok(())
        },
        Migration::Unwrap(_) => only_element,
        Migration::ToString(_) => |value| convert(value, |text| Ok(text.into())),
        Migration::ToInteger(_) => |value| convert(value, integer),
        Migration::ToNumber(_) => |value| convert(value, number),
        Migration::ToBoolean(_) => |value| convert(value, boolean),
    };
    visit(state, &path, &change)
}

/// Calls `change` with every value at `path` that is not null.
fn visit(value: &mut Json, path: &[&str], change: &dyn Fn(&mut Json) -> Outcome) -> Outcome {
    match (value, path) {
        (Json::Null, _) => Ok(()),
        (value, []) => change(value),
        (Json::Array(all), _) => all.iter_mut().try_for_each(|one| visit(one, path, change)),
        (Json::Object(all), ["*", rest @ ..]) => all
            .values_mut()
            .try_for_each(|one| visit(one, rest, change)),
        (Json::Object(all), [name, rest @ ..]) => all
            .get_mut(*name)
            .map_or(Ok(()), |one| visit(one, rest, change)),
        _ => Ok(()),
    }
}

/// Moves a value within each of the innermost objects that both paths pass through.
fn relocate(value: &mut Json, from: &[&str], to: &[&str]) -> Outcome {
    if let Json::Array(all) = value {
        return all.iter_mut().try_for_each(|one| relocate(one, from, to));
    }
    if from.len() > 1 && to.len() > 1 && from[0] == to[0] {
        return visit(value, &from[..1], &|inner| {
            relocate(inner, &from[1..], &to[1..])
        });
    }
    // The state of another branch may have the target already.
    if let ([name], Json::Object(members)) = (from, &*value)
        && members.get(*name).is_none()
    {
        return Ok(());
    }
    let moved = take(value, from)?;
    // A null stays in its object, because an attribute that a state lacks counts as new.
    if moved.is_null() && to.len() > 1 {
        return Ok(());
    }
    let mut place = value;
    for name in to {
        if place.is_null() {
            *place = Json::object();
        }
        let members = place
            .as_object_mut()
            .ok_or("its new parent is not an object")?;
        place = members.entry((*name).to_owned()).or_default();
    }
    *place = moved;
    Ok(())
}

fn take(value: &mut Json, path: &[&str]) -> Result<Json, &'static str> {
    match (value, path) {
        (value, []) => Ok(std::mem::take(value)),
        (Json::Null, _) => Ok(Json::Null),
        (Json::Object(all), [name, rest @ ..]) => all
            .get_mut(*name)
            .map_or(Ok(Json::Null), |inner| take(inner, rest)),
        _ => Err("its parent is not a single object"),
    }
}

fn only_element(value: &mut Json) -> Outcome {
    match value {
        Json::Array(all) if all.len() > 1 => return Err("it has more than one element"),
        Json::Array(all) => *value = all.pop().unwrap_or_default(),
        _ => {}
    }
    Ok(())
}

fn convert(value: &mut Json, parse: fn(&str) -> Result<Json, &'static str>) -> Outcome {
    match value {
        Json::Array(all) => all.iter_mut().try_for_each(|one| convert(one, parse)),
        Json::Object(all) => all.values_mut().try_for_each(|one| convert(one, parse)),
        scalar => {
            if let Some(text) = scalar.scalar_text() {
                *scalar = parse(&text)?;
            }
            Ok(())
        }
    }
}

fn number(text: &str) -> Result<Json, &'static str> {
    match text.trim() {
        "" => Ok(Json::Null),
        "true" => Ok(Json::from(1)),
        "false" => Ok(Json::from(0)),
        text => Number::parse(text)
            .map(Json::Number)
            .or(Err("it is not a number")),
    }
}

fn integer(text: &str) -> Result<Json, &'static str> {
    match number(text)? {
        Json::Number(number) if !number.is_integer() => Err("it is not an integer"),
        whole => Ok(whole),
    }
}

fn boolean(text: &str) -> Result<Json, &'static str> {
    match text.trim() {
        "" => Ok(Json::Null),
        "true" | "1" => Ok(Json::Bool(true)),
        "false" | "0" => Ok(Json::Bool(false)),
        _ => Err("it is neither true nor false"),
    }
}
