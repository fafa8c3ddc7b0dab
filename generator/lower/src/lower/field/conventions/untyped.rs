//! Gives a property that responses leave untyped the schema that requests send, so that its members can be read back.
//!
//! ```text
//! request     config: {size: integer}
//! response    config: any object
//! assumed     config: {size: integer}, which a response may or may not have
//! ```

use super::{Row, Table, shape};
use crate::model::Fact;
use crate::openapi::{Api, Shape};

pub fn assume(table: &mut Table<'_>) {
    let api = table.api;
    for at in table.select(|row| hides_members(api, row) && !table.is_read_as_stated(row)) {
        let row = &mut table.rows[at];
        let (Some(sent), Some(read)) = (&row.sent, &mut row.field.bodies.read) else {
            continue;
        };
        // The label distinguishes the derived schemas, because several requests may share one untyped response schema.
        let label = format!("sent at {}", sent.position.pointer);
        *read = read.changed(api, &label, |schema| schema.shape = sent.shape.clone());
        row.refresh(api);
        let because = "responses do not describe it, so they may or may not have its members";
        row.note(Fact::FieldMaybeReturned.rule(), because);
    }
}

/// Whether requests describe its members and responses do not. A create-only value stays unread, because an import that
/// did not find it would replace the object.
fn hides_members(api: &Api, row: &Row) -> bool {
    let (Some(sent), Some(read), Some(_)) = (&row.sent, &row.read, &row.field.bodies.update) else {
        return false;
    };
    let is_untyped = match (&sent.shape, &read.shape) {
        (_, Shape::Any) | (Shape::Array(_), Shape::Array(None)) => true,
        (Shape::Array(_), Shape::Array(Some(element))) => {
            api.takes_any_object(&api.schema(element))
        }
        (Shape::Object(_), _) => api.takes_any_object(read),
        _ => false,
    };
    is_untyped && !shape::element(api, sent).properties().is_empty()
}
