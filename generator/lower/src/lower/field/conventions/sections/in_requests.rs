//! Lifts the members out of an object that only requests have, if responses have most of them at their top level.
//!
//! ```text
//! request     {"spec": {"size": 1, "zone": "a"}}
//! response    {"id": 7, "size": 1, "zone": "a"}
//! fields      id, size (sent at `spec.size`), zone (sent at `spec.zone`)
//! ```

use super::is_section_name;
use crate::lower::field::conventions::row::WHOLE_VALUE;
use crate::lower::field::conventions::spelling::{self, letters};
use crate::lower::field::conventions::{Index, Row, Table, shape};

/// A member of the wrapper.
struct Member {
    row: Row,
    /// The position of the response-only row that returns it.
    returned_at: Option<usize>,
}

/// An object is lifted if responses return most of its members, and it evidently only groups them: it is the whole
/// request, has the name of a section (such as `config` or `options`), or has enough other evidence.
pub fn lift(table: &mut Table<'_>) {
    let api = table.api;
    let wrappers = table
        .select(|row| row.is_request_only() && !table.has_entry(row) && row.is_plain_object(api));
    if wrappers.is_empty() {
        return;
    }
    let by_letters = table.index(letters);
    for at in wrappers {
        let wrapper = table.rows[at].clone();
        let members = sent_members(table, &wrapper, &by_letters);
        let is_whole_request = table.select(|row| row.sent.is_some()).len() == 1;
        let only_groups = is_whole_request || is_section_name(&wrapper.name);
        let is_evident = only_groups || has_enough_evidence(table, &wrapper, &members);
        if !can_be_lifted(table, &members) || !is_evident {
            continue;
        }
        // A create needs the object that is its whole body, even if the schema does not require it. One with the name
        // of a section is required only if the schema says so.
        let is_implicitly_required = is_whole_request && !is_section_name(&wrapper.name);
        // The members replace the wrapper's row and the rows that return them. `remove_merged` drops those below.
        table.rows[at].is_merged = true;
        for Member {
            mut row,
            returned_at,
        } in members
        {
            // The members of an optional wrapper are optional.
            if let (Some(member), Some(outer)) =
                (&mut row.field.bodies.create, &wrapper.field.bodies.create)
            {
                member.required &= outer.required || is_implicitly_required;
            }
            if let Some(source) = returned_at {
                row.read_from(api, &table.rows[source], WHOLE_VALUE);
                table.rows[source].is_merged = true;
            }
            row.note(
                "field.section",
                format!("only requests have it inside `{}`", wrapper.source()),
            );
            table.rows.push(row);
        }
    }
    table.remove_merged();
}

/// The writable members of `wrapper`, each with the top-level response field that has its name and type.
fn sent_members(table: &Table<'_>, wrapper: &Row, by_letters: &Index) -> Vec<Member> {
    let paired = |row: Row| {
        let returned_at = by_letters.get(&letters(&row.name)).find(|at| {
            let other = &table.rows[*at];
            other.is_response_only()
                && spelling::is_respelled(&row, other)
                && spelling::fits(table.api, &row, other)
        });
        Member { row, returned_at }
    };
    let members = wrapper.members(table.api).into_iter();
    members
        .filter(|row| row.sent.is_some())
        .map(paired)
        .collect()
}

/// Whether responses return most members, and the names of the others are free.
fn can_be_lifted(table: &Table<'_>, members: &[Member]) -> bool {
    let mut unreturned = members.iter().filter(|member| member.returned_at.is_none());
    2 * count_returned(members) > members.len()
        && !unreturned.any(|member| table.is_taken(&member.row.name))
}

/// For an object that is not known to be a section: a single match may be a coincidence, and an object with an id is a
/// reference.
fn has_enough_evidence(table: &Table<'_>, wrapper: &Row, members: &[Member]) -> bool {
    let api = table.api;
    let body = wrapper.field.bodies.first();
    let is_reference =
        body.is_some_and(|body| shape::path_to_ids(api, &api.schema(&body.schema)).is_some());
    count_returned(members) >= 2 && !is_reference
}

fn count_returned(members: &[Member]) -> usize {
    members
        .iter()
        .filter(|member| member.returned_at.is_some())
        .count()
}
