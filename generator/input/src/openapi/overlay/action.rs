//! Reads one action of an overlay, which may take its fields from `components.actions`.

use super::{cost, error};
use crate::diagnostic::{Code, Diagnostic, Sink, surely};
use crate::source::{Pointer, Position, Tree};
use serde_json_path::JsonPath;

pub const OVERLAY_FIELDS: [&str; 6] = [
    "$self",
    "actions",
    "components",
    "extends",
    "info",
    "overlay",
];
const ACTION_FIELDS: [&str; 6] = ["$ref", "copy", "description", "remove", "target", "update"];
const REUSED_FIELDS: [&str; 4] = ["copy", "description", "remove", "update"];

pub struct Action<'a> {
    pub target: Query,
    pub change: Change<'a>,
}

pub enum Change<'a> {
    Remove,
    /// The value, and its position in the overlay.
    Update(&'a Tree, Position),
    Copy(Query),
}

/// A JSONPath at `place` in the overlay.
pub struct Query {
    pub path: JsonPath,
    pub cost: cost::Cost,
    pub place: Position,
}

/// The action `node`, which is at `position` in `overlay`.
pub fn read<'a>(
    overlay: &'a Tree,
    node: &'a Tree,
    position: &Position,
    sink: &mut Sink,
) -> Result<Action<'a>, Box<Diagnostic>> {
    report_unknown_fields(node, position, &ACTION_FIELDS, sink);
    let Some(target) = node.get("target") else {
        let message = "this overlay action has no `target`";
        return Err(error(position, message, "add one: `target: $.info`"));
    };
    let target = query(target, position.child("target"))?;
    let mut holders = vec![(node, position.clone())];
    if let Some(reference) = node.get("$ref") {
        let (fields, place) = reused(overlay, reference, &position.child("$ref"))?;
        report_unknown_fields(fields, &place, &REUSED_FIELDS, sink);
        holders.push((fields, place));
    }
    let change = change(&holders, position)?;
    Ok(Action { target, change })
}

/// Of the `holders` that have a field, the first counts.
fn change<'a>(
    holders: &[(&'a Tree, Position)],
    position: &Position,
) -> Result<Change<'a>, Box<Diagnostic>> {
    let field = |name: &str| -> Option<(&'a Tree, Position)> {
        let mut all = holders.iter();
        all.find_map(|&(holder, ref place)| Some((holder.get(name)?, place.child(name))))
    };
    match field("remove") {
        Some((Tree::Boolean(true), _)) => return Ok(Change::Remove),
        Some((Tree::Boolean(false) | Tree::Null, _)) | None => {}
        Some((other, place)) => {
            let message = format!("`remove` is {}, but must be a boolean", other.kind());
            return Err(error(
                &place,
                message,
                "write `remove: true`, without quotes",
            ));
        }
    }
    match (field("update"), field("copy")) {
        (Some((value, place)), None) => Ok(Change::Update(value, place)),
        (None, Some((source, place))) => query(source, place).map(Change::Copy),
        (Some(_), Some((_, place))) => {
            let message = "this overlay action has both `update` and `copy`";
            Err(error(&place, message, "write two actions"))
        }
        (None, None) => {
            let message = "this overlay action has no `update`, `copy` or `remove`";
            Err(error(
                position,
                message,
                "add `update: {…}` or `remove: true`",
            ))
        }
    }
}

/// The `fields` of the reusable action that `reference` names.
fn reused<'a>(
    overlay: &'a Tree,
    reference: &Tree,
    place: &Position,
) -> Result<(&'a Tree, Position), Box<Diagnostic>> {
    let fragment = reference.as_str().and_then(|text| text.strip_prefix('#'));
    let pointer = Pointer::from_fragment(fragment.unwrap_or_default());
    let is_action = pointer.parent().as_str() == "/components/actions";
    let pointer = pointer.child("fields");
    match overlay.at(&pointer) {
        Some(fields) if is_action => Ok((
            fields,
            Position {
                file: place.file,
                pointer,
            },
        )),
        _ => {
            let message = "this `$ref` names no reusable action of the overlay";
            let help = "write `#/components/actions/NAME`, and give that action `fields`";
            Err(error(place, message, help))
        }
    }
}

fn query(node: &Tree, place: Position) -> Result<Query, Box<Diagnostic>> {
    const SYNTAX: &str = "use the syntax of RFC 9535, such as `$.paths['/pets'].get`";
    let field = place.pointer.last();
    let Some(text) = node.as_str() else {
        let message = format!("`{field}` is {}, but must be a JSONPath", node.kind());
        return Err(error(&place, message, SYNTAX));
    };
    let cost = cost::of(text);
    if cost.is_too_deep() {
        let message = format!("the JSONPath in `{field}` nests too deep");
        let help = format!("nest at most {} brackets", cost::MAX_NESTING);
        return Err(error(&place, message, &help));
    }
    let path = JsonPath::parse(text).map_err(|failure| {
        let cause = failure.message().replace("parser error", "invalid syntax");
        error(
            &place,
            format!("`{field}` is not a JSONPath: {cause}"),
            SYNTAX,
        )
    })?;
    Ok(Query { path, cost, place })
}

/// Warns of a misspelled field, or one of a later version.
pub fn report_unknown_fields(node: &Tree, position: &Position, known: &[&str], sink: &mut Sink) {
    for (name, _) in node.members() {
        let name: &str = name;
        if known.contains(&name) || name.starts_with("x-") {
            continue;
        }
        let help = match surely(known.iter().copied(), name) {
            Some(field) => format!("did you mean `{field}`?"),
            None => format!("use one of `{}`", known.join("`, `")),
        };
        sink.push(
            Diagnostic::warning(Code::Unread, format!("unknown overlay field `{name}`"))
                .at(&position.child(name), "ignored")
                .help(help),
        );
    }
}
