//! Lists the properties inside the objects that only responses have, and removes those that have become fields of their own.
//!
//! ```text
//! response    {"settings": {"theme", "mail": {"from"}}, "plan": {"name"}}
//! members     settings.theme, settings.mail, settings.mail.from, plan.name
//! ```
//!
//! Only an object with the name of a section is searched two levels deep.

use super::is_section_name;
use crate::lower::field::Occurrence;
use crate::lower::field::conventions::row::WHOLE_VALUE;
use crate::lower::field::conventions::{Row, Table, shape, spelling};
use crate::openapi::{Api, Shape};
use std::collections::BTreeSet;

/// A property inside a response-only row.
pub struct Member {
    pub row: Row,
    /// The position of the row that contains it.
    pub owner: usize,
    /// Its path inside that row.
    pub steps: Vec<String>,
    /// The name of the object directly around it.
    pub section: String,
    /// Whether that object has an id, so that it may be another object instead of a section.
    pub section_has_id: bool,
}

/// The members that the mapping leaves to the conventions.
pub fn all(table: &Table<'_>) -> Vec<Member> {
    let mut members = Vec::new();
    for at in table.select(Row::is_response_only) {
        collect(table.api, at, &table.rows[at], WHOLE_VALUE, &mut members);
    }
    members.retain(|member| !member.is_decided_by_mapping(table));
    members
}

/// Adds the members of `section`, which is at `steps` inside the row `owner`.
fn collect(api: &Api, owner: usize, section: &Row, steps: &[String], members: &mut Vec<Member>) {
    let Some(object) = section
        .read
        .as_ref()
        .filter(|schema| shape::is_plain_object(schema))
    else {
        return;
    };
    let section_has_id = shape::id_property(api, object).is_some();
    let searches_deeper = steps.is_empty() && is_section_name(&section.name);
    for property in object.properties() {
        let row = section.member(api, &property.name);
        let steps = [steps, std::slice::from_ref(&property.name)].concat();
        if searches_deeper {
            collect(api, owner, &row, &steps, members);
        }
        members.push(Member {
            row,
            owner,
            steps,
            section: section.name.clone(),
            section_has_id,
        });
    }
}

impl Member {
    pub fn is_in_top_level_section(&self) -> bool {
        self.steps.len() == 1
    }

    /// Whether it has the name and the type of `row`: `settings.theme` for `theme`.
    pub fn repeats(&self, api: &Api, row: &Row) -> bool {
        spelling::is_respelled(row, &self.row) && spelling::fits(api, row, &self.row)
    }

    /// The same with the section's name first: `billing.email` for `billing_email`.
    pub fn repeats_with_prefix(&self, api: &Api, row: &Row) -> bool {
        row.name == format!("{}_{}", self.section, self.row.name)
            && spelling::fits(api, row, &self.row)
    }

    /// Whether the mapping treats it as a value of its own, or decides how its whole section is read.
    fn is_decided_by_mapping(&self, table: &Table<'_>) -> bool {
        let owner = table.rows[self.owner].name.as_str();
        // An entry such as `settings.theme` would lose its attribute if the member were moved.
        let is_its_entry = |address: &&str| {
            let mut names = address.split('.');
            names.next() == Some(owner) && names.any(|name| name == self.row.name)
        };
        table.site.read_as_stated.contains(&owner) || table.site.entries.iter().any(is_its_entry)
    }
}

/// Removes the members at `paths` from the responses of `owner`. If none remains, the row disappears.
pub fn remove(api: &Api, owner: &mut Row, paths: &[&[String]]) {
    // The direct members are removed in one pass, and each deeper one by its path.
    let (direct, nested): (Vec<&[String]>, Vec<_>) =
        paths.iter().copied().partition(|steps| steps.len() == 1);
    let direct = BTreeSet::from_iter(direct.into_iter().flatten());
    let without_members = |response: &Occurrence| {
        response.changed(api, &format!("without {paths:?}"), |schema| {
            if let Shape::Object(object) = &mut schema.shape {
                object
                    .properties
                    .retain(|property| !direct.contains(&property.name));
            }
            for steps in &nested {
                *schema = api.without(schema, steps);
            }
        })
    };
    let bodies = &mut owner.field.bodies;
    bodies.read = bodies.read.as_ref().map(without_members);
    bodies.created = bodies.created.as_ref().map(without_members);
    owner.refresh(api);
    owner.is_merged = owner
        .read
        .as_ref()
        .is_some_and(|rest| rest.properties().is_empty());
}
