//! Pairs fields that requests have at the top level and responses inside a *section* (a grouping object such as
//! `settings`), or the other way round.

use super::expanded::{Wanted, stem_key};
use super::row::{self, Row};
use super::spelling::{self, letters};
use super::{Index, Table, noise, references};
use crate::lower::field::Occurrence;
use crate::openapi::{Api, Shape};
use std::collections::{BTreeMap, BTreeSet};

/// Names of objects that group fields, and are no objects of their own.
pub const SECTIONS: [&str; 18] = [
    "attributes",
    "config",
    "configuration",
    "data",
    "detail",
    "details",
    "fields",
    "info",
    "meta",
    "metadata",
    "options",
    "params",
    "preferences",
    "profile",
    "properties",
    "settings",
    "spec",
    "summary",
];

pub fn is_section_name(name: &str) -> bool {
    SECTIONS.contains(&name)
}

/// A property in a section of the response.
struct Member {
    /// The position of the row that contains it.
    owner: usize,
    steps: Vec<String>,
    /// The name of the object that has it.
    section: String,
    /// Whether that object may be another one, which this one only refers to.
    is_foreign: bool,
    row: Row,
}

/// Replaces the HAL property `_embedded` with its members, as top-level fields.
pub fn lift_embedded(table: &mut Table<'_>) {
    let is_embedded = |row: &Row| {
        row.read_at == ["_embedded"] && table.is_spare(row) && row.is_plain_object(table.api)
    };
    let Some(at) = table.rows.iter().position(is_embedded) else {
        return;
    };
    for mut member in table.rows.remove(at).members(table.api) {
        let twin = table.position(&member.name).map(|at| &table.rows[at]);
        if table.is_taken(&member.name) && !twin.is_some_and(Row::is_request_only) {
            member.name = format!("embedded_{}", member.name);
        } else if twin.is_some() {
            member.name = format!("{}_details", member.name);
        }
        member.note("field.embedded", "it is embedded in the HAL response");
        table.rows.push(member);
    }
}

/// Lifts the members of a request's object if responses have most of them at their root.
pub fn unwrap_requests(table: &mut Table<'_>) {
    let api = table.api;
    let is_wrapper =
        |row: &Row| row.is_request_only() && !table.is_named(row) && row.is_plain_object(api);
    let wrappers = table.select(is_wrapper);
    if wrappers.is_empty() {
        return;
    }
    let by_letters = table.index(letters);
    for at in wrappers {
        let wrapper = table.rows[at].clone();
        let mut members = wrapper.members(api);
        members.retain(|one| one.sent.is_some());
        let partner = |member: &Row| {
            by_letters.get(&letters(&member.name)).find(|other| {
                let other = &table.rows[*other];
                other.is_response_only()
                    && spelling::is_respelled(member, other)
                    && spelling::fits(api, member, other)
            })
        };
        let partners: Vec<_> = members.iter().map(partner).collect();
        let paired = partners.iter().flatten().count();
        if 2 * paired <= members.len() {
            continue;
        }
        let mut pairs = members.iter().zip(&partners);
        let collides = pairs.any(|(one, partner)| partner.is_none() && table.is_taken(&one.name));
        let is_section = SECTIONS.contains(&wrapper.name.as_str())
            || table.select(|row| row.sent.is_some()).len() == 1;
        let is_reference = references::id_steps(api, &api.schema(&schema_of(&wrapper))).is_some();
        if collides || !is_section && (paired < 2 || is_reference) {
            continue;
        }
        table.rows[at].is_merged = true;
        for (mut member, partner) in members.into_iter().zip(partners) {
            require_with(&mut member, &wrapper, is_section);
            if let Some(partner) = partner {
                member.read_from(api, &table.rows[partner], &[]);
                table.rows[partner].is_merged = true;
            }
            let because = format!("only requests have it inside `{}`", wrapper.source());
            member.note("field.section", because);
            table.rows.push(member);
        }
    }
    table.remove_merged();
}

fn schema_of(row: &Row) -> crate::source::Position {
    let first = row.field.bodies.first();
    first.map(|one| one.schema.clone()).unwrap_or_default()
}

/// A member of an optional object is optional.
fn require_with(member: &mut Row, wrapper: &Row, is_section: bool) {
    let outer = wrapper.field.bodies.create.as_ref();
    if let (Some(own), Some(outer)) = (&mut member.field.bodies.create, outer) {
        own.required &= outer.required || is_section && !SECTIONS.contains(&wrapper.name.as_str());
    }
}

/// Reads top-level request fields from the response's sections, and removes them from those sections.
pub fn read_from_sections(table: &mut Table<'_>) {
    let (api, unread) = (table.api, table.select(Row::is_request_only));
    if unread.is_empty() {
        return;
    }
    let mut members = Vec::new();
    for at in table.select(|row| table.is_spare(row)) {
        collect(api, (at, &table.rows[at]), &[], &mut members);
    }
    let has = |member: &Member, at: usize| {
        let own = &table.rows[at];
        spelling::is_respelled(own, &member.row) && spelling::fits(api, own, &member.row)
    };
    let unread_by_letters =
        Index::new(unread.iter().map(|&at| (at, letters(&table.rows[at].name))));
    let repeated = Vec::from_iter(members.iter().filter(|one| {
        let mut alike = unread_by_letters.get(&letters(&one.row.name));
        alike.any(|at| has(one, at))
    }));
    let repeated_by_section =
        Index::new(repeated.iter().map(|one| one.section.clone()).enumerate());
    let repeats_known_section = repeated
        .iter()
        .any(|one| one.steps.len() == 1 && is_section_name(&one.section));
    // One matching name in an arbitrary object may be a coincidence, unless known sections have matches too.
    let is_section = |member: &Member| {
        let has_several = repeated_by_section.get(&member.section).nth(1).is_some();
        let is_in_sections = || {
            member.steps.len() == 1
                && !noise::names_other_object(table.site.collections, &member.section)
                && repeats_known_section
        };
        is_section_name(&member.section) || !member.is_foreign && (has_several || is_in_sections())
    };
    let is_prefixed = |member: &Member, at: usize| {
        let own = &table.rows[at];
        let rest = own.name.strip_prefix(&member.section);
        rest.and_then(|rest| rest.strip_prefix('_')) == Some(&member.row.name)
            && spelling::fits(api, own, &member.row)
    };
    let by_letters = index_by_letters(&members);
    let found = unread.iter().filter_map(|&at| {
        let alike = by_letters.get(&letters(&table.rows[at].name));
        let mut all = alike
            .map(|member| &members[member])
            .filter(|one| has(one, at) && is_section(one) || is_prefixed(one, at));
        Some((at, all.next().filter(|_| all.next().is_none())?))
    });
    let found: Vec<_> = found.collect();
    let mut moved = BTreeMap::<usize, Vec<&[String]>>::new();
    for (at, member) in &found {
        read_from(api, &mut table.rows[*at], member, &[]);
        moved.entry(member.owner).or_default().push(&member.steps);
    }
    for (owner, paths) in moved {
        remove(api, &mut table.rows[owner], &paths);
    }
    let proven = BTreeSet::from_iter(found.iter().map(|(_, member)| &member.section));
    let is_proven = |member: &&Member| member.steps.len() == 1 && proven.contains(&member.section);
    read_references(table, &Vec::from_iter(members.iter().filter(is_proven)));
    table.remove_merged();
}

/// The members by the letters of their name, with and without that of their section before it.
fn index_by_letters(members: &[Member]) -> Index {
    Index::new(members.iter().enumerate().flat_map(|(at, member)| {
        let own = letters(&member.row.name);
        let keys = BTreeSet::from([letters(&member.section) + &own, own]);
        keys.into_iter().map(move |key| (at, key))
    }))
}

/// Reads ids and names from the expanded objects inside sections.
fn read_references(table: &mut Table<'_>, members: &[&Member]) {
    let api = table.api;
    // The server's choice for an optional create-only value would replace an imported object.
    let is_safe = |row: &Row| {
        let bodies = &row.field.bodies;
        bodies.update.is_some() || bodies.create.as_ref().is_some_and(|one| one.required)
    };
    let by_stem = Index::new(
        members
            .iter()
            .map(|one| stem_key(&one.row.name))
            .enumerate(),
    );
    for at in table.select(|row| !members.is_empty() && row.is_request_only() && is_safe(row)) {
        let own = table.rows[at].clone();
        let Some(wanted) = own
            .sent
            .as_ref()
            .and_then(|sent| Wanted::of(api, &own.name, sent))
        else {
            continue;
        };
        let related = wanted.related(&by_stem).map(|at| members[at]);
        let mut all = related.filter_map(|one| Some((one, wanted.in_member(table, &one.row)?)));
        if let (Some((member, steps)), None) = (all.next(), all.next()) {
            read_from(api, &mut table.rows[at], member, &steps);
        }
    }
}

fn read_from(api: &Api, row: &mut Row, member: &Member, steps: &[String]) {
    row.read_from(api, &member.row, steps);
    let because = format!("responses have it at `{}`", row.source());
    row.note("field.section", because);
}

/// The members of `section`, two levels deep.
fn collect(api: &Api, (owner, section): (usize, &Row), steps: &[String], all: &mut Vec<Member>) {
    let Some(object) = section
        .read
        .as_ref()
        .filter(|one| row::is_plain_object(one))
    else {
        return;
    };
    let is_foreign = references::id_steps(api, object).is_some();
    let is_searched = steps.is_empty() && SECTIONS.contains(&section.name.as_str());
    for property in object.properties() {
        let row = section.member(api, &property.name);
        let steps = [steps, std::slice::from_ref(&property.name)].concat();
        if is_searched {
            collect(api, (owner, &row), &steps, all);
        }
        all.push(Member {
            owner,
            steps,
            section: section.name.clone(),
            is_foreign,
            row,
        });
    }
}

fn remove(api: &Api, section: &mut Row, paths: &[&[String]]) {
    let (own, deeper): (Vec<&[String]>, Vec<_>) =
        paths.iter().copied().partition(|steps| steps.len() == 1);
    let own = BTreeSet::from_iter(own.into_iter().flatten());
    let without = |one: &Occurrence| {
        one.changed(api, &format!("without {paths:?}"), |schema| {
            if let Shape::Object(object) = &mut schema.shape {
                object
                    .properties
                    .retain(|property| !own.contains(&property.name));
            }
            for steps in &deeper {
                *schema = api.without(schema, steps);
            }
        })
    };
    let bodies = &mut section.field.bodies;
    bodies.read = bodies.read.as_ref().map(without);
    bodies.created = bodies.created.as_ref().map(without);
    section.refresh(api);
    let rest = section.read.as_ref();
    section.is_merged = rest.is_some_and(|one| one.properties().is_empty());
}
