//! Reads top-level request fields back from the sections of a response, and removes them from those sections.
//!
//! ```text
//! request             response                          read from
//! "theme"             "settings": {"theme"}             settings.theme
//! "billing_email"     "billing": {"email"}              billing.email
//! "owner_id"          "settings": {"owner": {"id"}}     settings.owner.id, if `settings` has another match
//! "name"              "plan": {"name"}                  (not read: one match may be a coincidence)
//! ```

use super::is_section_name;
use super::members::{self, Member};
use crate::lower::field::conventions::expanded::{Wanted, names};
use crate::lower::field::conventions::row::WHOLE_VALUE;
use crate::lower::field::conventions::spelling::letters;
use crate::lower::field::conventions::{Index, Row, Table, noise};
use crate::openapi::Api;
use std::collections::{BTreeMap, BTreeSet};

/// A request-only row with the only member that returns it.
struct Match<'a> {
    at: usize,
    member: &'a Member,
}

pub fn read_back(table: &mut Table<'_>) {
    let unread = table.select(Row::is_request_only);
    if unread.is_empty() {
        return;
    }
    let members = members::all(table);
    let matches = find_matches(table, &unread, &members);
    move_out_of_sections(table, &matches);

    // Matching an id with an object is looser, so it is tried only in the sections that have had a match by name.
    let proven_sections =
        BTreeSet::from_iter(matches.iter().map(|matched| &matched.member.section));
    let in_proven_section = |member: &&Member| {
        member.is_in_top_level_section() && proven_sections.contains(&member.section)
    };
    read_references(
        table,
        &Vec::from_iter(members.iter().filter(in_proven_section)),
    );
    table.remove_merged();
}

/// Pairs each `unread` row with a member of the same name and type, if there is exactly one.
fn find_matches<'a>(table: &Table<'_>, unread: &[usize], members: &'a [Member]) -> Vec<Match<'a>> {
    let evidence = SectionEvidence::of(table, unread, members);
    let by_letters = index_by_letters(members);
    let mut matches = Vec::new();
    for &at in unread {
        let row = &table.rows[at];
        let returns_row = |member: &&Member| {
            let is_repeated_in_section =
                member.repeats(table.api, row) && evidence.is_in_section(table, member);
            is_repeated_in_section || member.repeats_with_prefix(table.api, row)
        };
        let alike = by_letters
            .get(&letters(&row.name))
            .map(|index| &members[index]);
        let mut candidates = alike.filter(returns_row);
        if let (Some(member), None) = (candidates.next(), candidates.next()) {
            matches.push(Match { at, member });
        }
    }
    matches
}

/// The members by the letters of their name, with and without that of their section before it.
fn index_by_letters(members: &[Member]) -> Index {
    Index::new(members.iter().enumerate().flat_map(|(index, member)| {
        let name = letters(&member.row.name);
        let keys = BTreeSet::from([letters(&member.section) + &name, name]);
        keys.into_iter().map(move |key| (index, key))
    }))
}

/// Which objects of the response repeat fields of the request.
struct SectionEvidence {
    /// The number of such members, by the name of the object around them.
    repetitions: BTreeMap<String, usize>,
    /// Whether a top-level object with the name of a section has one, which shows that this API groups its fields.
    has_named_section: bool,
}

impl SectionEvidence {
    fn of(table: &Table<'_>, unread: &[usize], members: &[Member]) -> Self {
        let by_letters = Index::new(unread.iter().map(|&at| (at, letters(&table.rows[at].name))));
        let mut evidence = Self {
            repetitions: BTreeMap::new(),
            has_named_section: false,
        };
        for member in members {
            let mut alike = by_letters.get(&letters(&member.row.name));
            if alike.any(|at| member.repeats(table.api, &table.rows[at])) {
                *evidence
                    .repetitions
                    .entry(member.section.clone())
                    .or_default() += 1;
                evidence.has_named_section |=
                    member.is_in_top_level_section() && is_section_name(&member.section);
            }
        }
        evidence
    }

    /// Whether the object around `member` only groups fields.
    fn is_in_section(&self, table: &Table<'_>, member: &Member) -> bool {
        if is_section_name(&member.section) {
            return true;
        }
        // An object with an id is another object, whose `name` is not that of the resource.
        if member.section_has_id {
            return false;
        }
        // Two repeated fields are no coincidence.
        let repetitions = self.repetitions.get(&member.section);
        if repetitions.is_some_and(|count| *count > 1) {
            return true;
        }
        // One is enough in an API that groups its fields, unless the object is named after another collection.
        self.has_named_section
            && member.is_in_top_level_section()
            && !noise::names_other_object(table.site.collections, &member.section)
    }
}

/// Reads each row from its member, and removes the member from its section so that no value appears twice. A section
/// with an entry in the mapping stays whole.
fn move_out_of_sections(table: &mut Table<'_>, matches: &[Match<'_>]) {
    let mut paths_by_owner = BTreeMap::<usize, Vec<&[String]>>::new();
    for &Match { at, member } in matches {
        read_from(table.api, &mut table.rows[at], member, WHOLE_VALUE);
        paths_by_owner
            .entry(member.owner)
            .or_default()
            .push(&member.steps);
    }
    for (owner, paths) in paths_by_owner {
        if !table.has_entry(&table.rows[owner]) {
            members::remove(table.api, &mut table.rows[owner], &paths);
        }
    }
}

/// Reads ids and names from the expanded objects among `members`.
fn read_references(table: &mut Table<'_>, members: &[&Member]) {
    if members.is_empty() {
        return;
    }
    let by_stem = Index::new(
        members
            .iter()
            .map(|member| names::stem_key(&member.row.name))
            .enumerate(),
    );
    for at in table.select(|row| row.is_request_only() && is_safe_to_read(row)) {
        let row = table.rows[at].clone();
        let Some(wanted) = Wanted::of_row(table.api, &row) else {
            continue;
        };
        let candidates = wanted.candidates(&by_stem).map(|index| members[index]);
        let mut sources =
            candidates.filter_map(|member| Some((member, wanted.in_member(table, &member.row)?)));
        if let (Some((member, steps)), None) = (sources.next(), sources.next()) {
            read_from(table.api, &mut table.rows[at], member, &steps);
        }
    }
}

/// False for an optional create-only value: the server's choice for it would replace an imported object.
fn is_safe_to_read(row: &Row) -> bool {
    let bodies = &row.field.bodies;
    bodies.update.is_some() || bodies.create.as_ref().is_some_and(|create| create.required)
}

fn read_from(api: &Api, row: &mut Row, member: &Member, steps: &[String]) {
    row.read_from(api, &member.row, steps);
    let because = format!("responses have it at `{}`", row.source());
    row.note("field.section", because);
}
