//! Flattens an object whose arguments are all inside one property, such as `profile`, into that property's members.

use super::{Table, is_same_noun, references};
use crate::lexicon::envelopes;
use crate::model::Fact;
use crate::openapi::{Additional, Shape};

/// Replaces the wrapper's row with the rows of its members, if it is the only top-level field that requests have.
pub fn flatten(table: &mut Table<'_>) {
    let api = table.api;
    let [at] = table.select(|row| row.sent.is_some())[..] else {
        return;
    };
    let wrapper = table.rows[at].clone();
    let (Some(sent), Some(outer)) = (&wrapper.sent, &wrapper.field.bodies.create) else {
        return;
    };
    // An optional object with a specific name, such as `ipv4`, may get siblings in later API versions.
    let only_groups = outer.required
        || envelopes::SECTIONS.contains(&wrapper.name.as_str())
        || is_same_noun(&wrapper.name, table.site.noun);
    let has_no_own_rules = sent.relations.is_empty() && !sent.create_only && !sent.write_only;
    let site = table.site;
    let applies = site.is_root && site.flattens_wrapper && wrapper.read.is_some();
    let is_mapped = table.is_named(&wrapper) || !table.chosen.is_empty();
    // A wrapper with its own `PUT` operation is updated as a whole.
    let has_operation = site.parameters.subpaths.contains(&wrapper.name);
    let is_plain = wrapper.is_plain_object(api) && references::id_steps(api, sent).is_none();
    // Flattening would leave no place for the members that the document does not name.
    let is_open = wrapper.field.schemas(api).iter().any(
        |one| matches!(&one.shape, Shape::Object(object) if object.additional == Additional::Any),
    );
    let is_wrapper = only_groups && has_no_own_rules && is_plain && !is_open;
    if !applies || !is_wrapper || is_mapped || has_operation {
        return;
    }
    let members = wrapper.members(api);
    let is_taken =
        |name: &String| table.is_taken(name) || table.site.parameters.item.contains(name);
    if members.iter().any(|one| is_taken(&one.name)) {
        return;
    }
    table.rows.remove(at);
    for mut member in members {
        let because = format!("`{}` only wraps the arguments", wrapper.source());
        member.note("field.wrapper", because);
        if let Some(own) = &mut member.field.bodies.create
            && own.required
            && !outer.required
        {
            own.required = false;
            if site.notes_required_inputs {
                let because = "the optional wrapper requires it";
                member.note(Fact::Needed.rule(), because);
            }
        }
        if member.sent.is_some() && member.field.bodies.update.is_some() {
            let because = "an update may replace the whole wrapper";
            member.note(Fact::Repeated.rule(), because);
        }
        table.rows.push(member);
    }
}
