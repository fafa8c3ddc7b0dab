//! Infers the fields beside those that lines place.
//!
//! The properties of a line with `inferred: undo` are taken out before the conventions run, and a *local* line leaves
//! them in. Either way, no argument loses its read, and no two share a write.

use super::Unplaced;
use super::line::{Line, Places};
use super::origin::{self, Origin};
use crate::lower::attribute::scope::Scope;
use crate::lower::attribute::{object, relocated};
use crate::lower::field::per_body::Shapes;
use crate::lower::field::usage::Usage;
use crate::lower::field::{Field, projection};
use crate::openapi::{Api, Schema};
use std::rc::Rc;

/// The fields that `lines` leave. A line loses its origin if a field that must stay still sends that.
pub fn settle(
    api: &Api,
    shapes: &Shapes,
    scope: &Scope,
    origins: &[Origin],
    lines: &mut [Line<'_>],
) -> Unplaced {
    let mut unplaced = infer(api, shapes, scope, origins, lines);
    for index in 0..lines.len() {
        if is_overwritten(api, &lines[index], &unplaced.fields) {
            lines[index].is_local = true;
            unplaced = infer(api, shapes, scope, origins, lines);
        }
    }
    for line in lines.iter_mut().filter(|line| line.has_field(api, scope)) {
        remove_copies(api, scope, line, &mut unplaced.fields);
    }
    for field in &mut unplaced.fields {
        restore_read(api, scope, field, origins, lines);
    }
    unplaced
}

fn infer(
    api: &Api,
    shapes: &Shapes,
    scope: &Scope,
    origins: &[Origin],
    lines: &[Line<'_>],
) -> Unplaced {
    let mut left = shapes.clone();
    for line in lines.iter().filter(|line| line.has_field(api, scope)) {
        left = match line.origin {
            Some(origin) if line.is_local => without_new_places(api, left, line, origin, origins),
            _ => line.without_literal(api, &left),
        };
    }
    let local = lines.iter().filter(|line| line.is_local);
    let local = Vec::from_iter(local.map(|line| line.name));
    super::unplaced(api, left, scope, &local)
}

/// Whether an argument encloses the line's `to`. The model would be invalid.
fn is_overwritten(api: &Api, line: &Line<'_>, fields: &[Field]) -> bool {
    let (Some(_), Some(to)) = (line.origin, &line.to) else {
        return false;
    };
    fields.iter().any(|field| {
        let path = field.request_path();
        path.len() < to.len() && to.starts_with(&path) && is_argument(api, field)
    })
}

/// `shapes` without the properties to which the line moves its origin.
fn without_new_places(
    api: &Api,
    mut shapes: Shapes,
    line: &Line<'_>,
    origin: &Origin,
    origins: &[Origin],
) -> Shapes {
    let from = line
        .from
        .iter()
        .filter(|path| origin::argument_at(origins, path).is_none());
    for path in from.chain(&line.to) {
        if *path != origin.places.read && *path != origin.places.sent {
            let without =
                |body: &Rc<Schema>| Some(relocated::without(api, body, line.name, path, path));
            shapes = shapes.by_direction(without, without);
        }
    }
    shapes
}

/// Removes the fields that stand for the line's origin, under its name or another.
fn remove_copies(api: &Api, scope: &Scope, line: &mut Line<'_>, fields: &mut Vec<Field>) {
    let (Some(origin), Some(places)) = (line.origin, line.places(api, scope)) else {
        return;
    };
    let keeps_write = origin.is_argument && places.sent == origin.places.sent;
    let has_name = |field: &Field| object::name_of(api, field, scope).as_deref() == Some(line.name);
    let is_copy = |field: &Field| keeps_write && sends_same_value(api, field, origin);
    let is_mentioned = |field: &Field| {
        object::name_of(api, field, scope).is_some_and(|name| scope.is_mentioned(&name))
    };
    let must_stay = |field: &Field| {
        if is_copy(field) {
            is_mentioned(field)
        } else {
            keeps_write && encloses(api, field, origin)
        }
    };
    if fields
        .iter()
        .any(|field| !has_name(field) && must_stay(field))
    {
        line.origin = None;
    } else {
        fields.retain(|field| !has_name(field) && !is_copy(field));
    }
}

fn is_argument(api: &Api, field: &Field) -> bool {
    Usage::of(api, field).shapes.request().is_some()
}

/// Whether `field` is sent at the place of `origin`, or is the object that only wraps its id.
fn sends_same_value(api: &Api, field: &Field, origin: &Origin) -> bool {
    let path = field.request_path();
    let is_same = path == origin.places.sent || origin.field.reference_path() == Some(path);
    is_same && is_argument(api, field)
}

/// Whether `origin` is a member of the argument `field`.
fn encloses(api: &Api, field: &Field, origin: &Origin) -> bool {
    let inner = origin.places.sent.strip_prefix(&field.request_path()[..]);
    let (Some(inner), Some(request)) = (inner, field.bodies.request()) else {
        return false;
    };
    projection::follow(api, request, inner).is_some()
}

/// Reads an argument where inference does, unless a line picks the argument or gives that place to another.
fn restore_read(
    api: &Api,
    scope: &Scope,
    field: &mut Field,
    origins: &[Origin],
    lines: &[Line<'_>],
) {
    let is_same = |origin: &&Origin| {
        origin.field.sent_at.is_some() && origin.places.sent == field.request_path()
    };
    let Some(origin) = origins.iter().find(is_same) else {
        return;
    };
    let is_lost = origin.is_read_argument() && origin.field.wire != field.wire;
    let takes_place = |line: &Line<'_>| {
        let sends = |places: Places| origin::argument_at(origins, &places.sent).is_some();
        line.from.as_ref() == Some(&origin.places.read)
            && line.places(api, scope).is_some_and(sends)
    };
    let is_picked = scope.given_name(&field.wire).is_some();
    if is_lost && !is_picked && is_argument(api, field) && !lines.iter().any(takes_place) {
        *field = Field {
            name: field.name.clone().or_else(|| Some(field.wire.clone())),
            ..origin.field.clone()
        };
    }
}
