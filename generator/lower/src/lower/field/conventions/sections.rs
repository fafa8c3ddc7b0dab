//! Pairs fields that requests have at the top level and responses inside a *section* (a grouping object such as
//! `settings`), or the other way round.

use super::expanded::{Wanted, stem_key};
use super::row::{self, Row};
use super::spelling::{self, letters};
use super::{Index, Table, noise, references};
use crate::lexicon::envelopes;
use crate::lower::field::Occurrence;
use crate::openapi::{Api, Shape};
use std::collections::{BTreeMap, BTreeSet};

pub fn is_section_name(name: &str) -> bool {
    envelopes::SECTIONS.contains(&name)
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

impl Member {
    /// Whether its section is at the top level.
    fn is_direct(&self) -> bool {
        self.steps.len() == 1
    }

    /// Whether the mapping treats it as a value of its own, or decides how its whole section is read.
    fn is_kept_apart(&self, table: &Table<'_>) -> bool {
        let owner = table.rows[self.owner].name.as_str();
        let is_own = |address: &&str| {
            let mut names = address.split('.');
            names.next() == Some(owner) && names.any(|name| name == self.row.name)
        };
        table.site.read_as_stated.contains(&owner) || table.site.entries.iter().any(is_own)
    }

    /// Whether it has the name and the type of `row`: `settings.theme` for `theme`.
    fn repeats(&self, api: &Api, row: &Row) -> bool {
        spelling::is_respelled(row, &self.row) && spelling::fits(api, row, &self.row)
    }

    /// The same with the section's name first: `billing.email` for `billing_email`.
    fn repeats_with_prefix(&self, api: &Api, row: &Row) -> bool {
        let rest = row.name.strip_prefix(&self.section);
        rest.and_then(|rest| rest.strip_prefix('_')) == Some(&self.row.name)
            && spelling::fits(api, row, &self.row)
    }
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

/// Lifts the members of a request's object if responses have most of them at their root: `{"spec": {"size": 1}}` is
/// read back from `{"size": 1}`.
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
        members.retain(|member| member.sent.is_some());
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
        let has_most_paired = 2 * paired > members.len();
        if !has_most_paired {
            continue;
        }
        let mut pairs = members.iter().zip(&partners);
        let collides =
            pairs.any(|(member, partner)| partner.is_none() && table.is_taken(&member.name));
        let is_section = envelopes::SECTIONS.contains(&wrapper.name.as_str())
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
        own.required &=
            outer.required || is_section && !envelopes::SECTIONS.contains(&wrapper.name.as_str());
    }
}

/// Reads top-level request fields from the response's sections, and removes them from those sections: the request
/// `{"theme": "dark"}` is read back from `{"settings": {"theme": "dark"}}`.
pub fn read_from_sections(table: &mut Table<'_>) {
    let (api, unread) = (table.api, table.select(Row::is_request_only));
    if unread.is_empty() {
        return;
    }
    let mut members = Vec::new();
    for at in table.select(Row::is_response_only) {
        collect(api, (at, &table.rows[at]), &[], &mut members);
    }
    members.retain(|member| !member.is_kept_apart(table));
    let sources = sources(table, &unread, &members);
    move_out_of_sections(table, &sources);
    let proven = BTreeSet::from_iter(sources.iter().map(|(_, member)| &member.section));
    let is_proven = |member: &&Member| member.is_direct() && proven.contains(&member.section);
    read_references(table, &Vec::from_iter(members.iter().filter(is_proven)));
    table.remove_merged();
}

/// The position of each `unread` row that exactly one member returns, with that member.
fn sources<'a>(
    table: &Table<'_>,
    unread: &[usize],
    members: &'a [Member],
) -> Vec<(usize, &'a Member)> {
    let repetitions = Repetitions::of(table, unread, members);
    let by_letters = index_by_letters(members);
    let mut sources = Vec::new();
    for &at in unread {
        let row = &table.rows[at];
        let returns_row = |member: &&Member| {
            member.repeats(table.api, row) && repetitions.is_in_section(table, member)
                || member.repeats_with_prefix(table.api, row)
        };
        let alike = by_letters.get(&letters(&row.name));
        let mut candidates = alike.map(|index| &members[index]).filter(returns_row);
        if let Some(member) = candidates.next()
            && candidates.next().is_none()
        {
            sources.push((at, member));
        }
    }
    sources
}

/// Where the members are that repeat a request's field.
struct Repetitions {
    by_section: Index,
    /// Whether any is directly in one of the [`envelopes::SECTIONS`].
    has_known_section: bool,
}

impl Repetitions {
    fn of(table: &Table<'_>, unread: &[usize], members: &[Member]) -> Self {
        let by_letters = Index::new(unread.iter().map(|&at| (at, letters(&table.rows[at].name))));
        let repeating = Vec::from_iter(members.iter().filter(|member| {
            let mut alike = by_letters.get(&letters(&member.row.name));
            alike.any(|at| member.repeats(table.api, &table.rows[at]))
        }));
        let sections = repeating.iter().map(|member| member.section.clone());
        Self {
            by_section: Index::new(sections.enumerate()),
            has_known_section: repeating
                .iter()
                .any(|member| member.is_direct() && is_section_name(&member.section)),
        }
    }

    /// Whether the object around `member` only groups fields. A single match in an arbitrary object, such as `name` in
    /// `{"plan": {"name": "…"}}`, may be a coincidence, unless known sections have matches too.
    fn is_in_section(&self, table: &Table<'_>, member: &Member) -> bool {
        if is_section_name(&member.section) {
            return true;
        }
        if member.is_foreign {
            return false;
        }
        let has_several = self.by_section.get(&member.section).nth(1).is_some();
        has_several
            || member.is_direct()
                && !noise::names_other_object(table.site.collections, &member.section)
                && self.has_known_section
    }
}

fn move_out_of_sections(table: &mut Table<'_>, sources: &[(usize, &Member)]) {
    let api = table.api;
    let mut moved = BTreeMap::<usize, Vec<&[String]>>::new();
    for (at, member) in sources {
        read_from(api, &mut table.rows[*at], member, &[]);
        moved.entry(member.owner).or_default().push(&member.steps);
    }
    for (owner, paths) in moved {
        if !table.is_named(&table.rows[owner]) {
            remove(api, &mut table.rows[owner], &paths);
        }
    }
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
            .map(|member| stem_key(&member.row.name))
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
        let mut all =
            related.filter_map(|member| Some((member, wanted.in_member(table, &member.row)?)));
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
    let is_searched = steps.is_empty() && envelopes::SECTIONS.contains(&section.name.as_str());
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
