//! Flattens a resource whose arguments are all inside one property into that property's members.
//!
//! ```text
//! request     {"profile": {"name": "…", "email": "…"}}
//! response    {"id": 7, "profile": {"name": "…", "email": "…"}}
//! fields      id, name (at `profile.name`), email (at `profile.email`)
//! ```

use super::nouns::is_same_noun;
use super::{Row, Table, is_section_name, shape};
use crate::model::Fact;

/// Replaces the wrapper's row with the rows of its members, if it is the only top-level field that requests have.
pub fn flatten(table: &mut Table<'_>) {
    let site = table.site;
    if !site.is_root || !site.flattens_wrapper {
        return;
    }
    let [at] = table.select(|row| row.sent.is_some())[..] else {
        return;
    };
    let wrapper = &table.rows[at];
    if !only_wraps(table, wrapper) || must_stay_whole(table, wrapper) {
        return;
    }
    let members = wrapper.members(table.api);
    let is_taken =
        |member: &Row| table.is_taken(&member.name) || site.parameters.item.contains(&member.name);
    if members.iter().any(is_taken) {
        return;
    }
    let wrapper = table.rows.remove(at);
    for member in members {
        add_member(table, member, &wrapper);
    }
}

/// Whether the create and responses have the row as a plain object that is no reference.
fn only_wraps(table: &Table<'_>, row: &Row) -> bool {
    let (Some(sent), Some(_), Some(create)) = (&row.sent, &row.read, &row.field.bodies.create)
    else {
        return false;
    };
    // An optional object with a specific name, such as `ipv4`, may get siblings in later API versions.
    let stays_alone =
        create.required || is_section_name(&row.name) || is_same_noun(&row.name, table.site.noun);
    // Constraints on the object as a whole would be lost with it.
    let has_own_rules = !sent.relations.is_empty() || sent.create_only || sent.write_only;
    stays_alone
        && !has_own_rules
        && row.is_plain_object(table.api)
        && shape::path_to_ids(table.api, sent).is_none()
}

fn must_stay_whole(table: &Table<'_>, wrapper: &Row) -> bool {
    // `reserved` has the properties that a `from` names.
    let is_mapped = table.has_entry(wrapper) || !table.reserved.is_empty();
    // A wrapper with its own `PUT` operation is updated as a whole.
    let has_operation = table.site.parameters.subpaths.contains(&wrapper.name);
    // Flattening would leave no place for the members that the document does not name.
    let is_open = wrapper
        .field
        .schemas(table.api)
        .iter()
        .any(|schema| shape::is_open_object(schema));
    is_mapped || has_operation || is_open
}

/// Adds a member as a field of the resource. It is required only if the wrapper is too.
fn add_member(table: &mut Table<'_>, mut member: Row, wrapper: &Row) {
    member.note(
        "field.wrapper",
        format!("`{}` only wraps the arguments", wrapper.source()),
    );
    let is_wrapper_optional = wrapper
        .field
        .bodies
        .create
        .as_ref()
        .is_some_and(|create| !create.required);
    if is_wrapper_optional
        && let Some(create) = &mut member.field.bodies.create
        && create.required
    {
        create.required = false;
        // `Needed` marks an optional attribute that some request requires.

        member.note(Fact::Needed.rule(), "the optional wrapper requires it");
    }
    // `Repeated` makes every update send the member, although it is unchanged.
    if member.sent.is_some() && member.field.bodies.update.is_some() {
        member.note(
            Fact::Repeated.rule(),
            "an update may replace the whole wrapper",
        );
    }
    table.rows.push(member);
}
