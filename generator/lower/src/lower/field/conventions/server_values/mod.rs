//! Takes the server's values out of requests that have them only because they share the schema of responses.
//!
//! ```text
//! shared schema    {name, etag, member_count, status: creating | ready}
//! argument         name
//! computed         etag, member_count, status
//! ```
//!
//! `evidence` decides which values are the server's. `server_owned` has taken the commonest names before, and
//! `identity::assigned_id` handles the object's own id.

mod evidence;

use self::evidence::{Object, is_id};
use super::{Row, Table};
use crate::infer::{keywords, server_words};
use crate::model::Fact;
use crate::openapi::Schema;
use std::mem::discriminant;

pub const SENT_BACK: &str = "an update that replaces its object sends it as the server has it";

/// Makes each such value computed, unless the mapping mentions it or makes it an argument.
pub fn withhold(table: &mut Table<'_>) {
    let object = Object::of(table);
    let is_mirrored = table.shapes.is_mirrored();
    let is_left_to_conventions = |row: &Row| !table.is_mentioned(row) && !table.stays_argument(row);
    let shared = table.select(|row| is_shared(row, is_mirrored) && is_left_to_conventions(row));
    let withheld = shared
        .into_iter()
        .filter_map(|at| Some((at, object.why_server_sets(&table.rows[at])?)));
    let withheld = Vec::from_iter(withheld);
    // If nothing settable remained, the object could not be an argument at all, so all its values stay.
    if withheld.len() == table.select(|row| row.sent.is_some()).len() {
        return;
    }
    for (at, because) in withheld {
        let row = &mut table.rows[at];
        // `Waived` records that requests leave out a required property on purpose.
        if row.is_required() {
            row.note(Fact::Waived.rule(), "it is required only of responses");
        }
        let undo = format!("`{}: {{default: server}}` makes it an argument", row.name);
        row.note(Fact::ServerOwned.rule(), format!("{because}; {undo}"));
        if row.field.bodies.update.is_some() {
            keep_in_updates(row, table.site.is_root);
        }
        row.remove_from_requests(table.api);
    }
}

/// The document lets clients set the value, so an update that omits it may erase it. Two facts make the update send it:
///
/// | Fact | The update sends | For |
/// | --- | --- | --- |
/// | `Echoed` | The value in the state, if it has a full body | Top-level scalars, except counters |
/// | `SentBack` | The value that a read in the same apply returns | All but a top-level version |
fn keep_in_updates(row: &mut Row, is_root: bool) {
    let is_read_only = |schema: &Schema| server_words::is_called_read_only(&schema.description);
    let is_version = server_words::is_version(&row.name);
    // The server ignores what it describes as read-only, but may check a version or an id.
    if row.read.as_deref().is_some_and(is_read_only) && !is_version && !is_id(row) {
        return;
    }
    // A counter changes without Terraform, so its value in the state may be stale.
    let is_stored =
        row.read.as_deref().is_some_and(is_scalar) && server_words::counted(&row.name).is_none();
    if is_root && is_stored {
        row.note(Fact::Echoed.rule(), "a full update may erase what it omits");
    }
    // A newer version than that of the plan would let the update overwrite the changes of others.
    let is_own_version = is_root && is_version;
    if !is_own_version {
        row.note(Fact::FieldSentBack.rule(), SENT_BACK);
    }
}

fn is_scalar(schema: &Schema) -> bool {
    keywords::is_single(&schema.shape)
}

/// Whether requests have the row from the schema of responses, or from a copy of it. `is_mirrored` says that requests
/// list exactly the properties of the response.
fn is_shared(row: &Row, is_mirrored: bool) -> bool {
    let (Some(sent), Some(read)) = (&row.sent, &row.read) else {
        return false;
    };
    let is_alike = discriminant(&sent.shape) == discriminant(&read.shape) && !read.read_only;
    row.is_inherited() || (is_mirrored && is_alike)
}
