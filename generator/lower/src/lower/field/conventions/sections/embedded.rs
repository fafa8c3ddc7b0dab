//! Replaces the HAL property `_embedded` of a response with its members, as top-level fields.
//!
//! | The object also has | `_embedded.owner` becomes |
//! | --- | --- |
//! | No `owner` | `owner` |
//! | An `owner` that only requests have | `owner_details`, from which `expanded` then reads `owner` |
//! | Another `owner` | `embedded_owner` |

use crate::lower::field::conventions::{Row, Table};

pub fn lift(table: &mut Table<'_>) {
    let is_embedded = |row: &Row| {
        row.read_at == ["_embedded"] && table.may_merge(row) && row.is_plain_object(table.api)
    };
    let Some(at) = table.rows.iter().position(is_embedded) else {
        return;
    };
    for mut member in table.rows.remove(at).members(table.api) {
        let namesake = table.position(&member.name).map(|at| &table.rows[at]);
        if namesake.is_some_and(Row::is_request_only) {
            member.name = format!("{}_details", member.name);
        } else if table.is_taken(&member.name) {
            member.name = format!("embedded_{}", member.name);
        }
        member.note("field.embedded", "it is embedded in the HAL response");
        table.rows.push(member);
    }
}
