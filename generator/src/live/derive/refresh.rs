//! Whether the elements of the list can replace reads.

use super::{Derived, Drafts, Facts, Fix};
use crate::live::body;
use crate::live::plan::Recipe;
use crate::live::table::{Listed, Table};
use crate::model::{AttributeMap, Fact, Kind, Presence};
use crate::report::Analysis;
use serde_json::Value as Json;
use std::rc::Rc;

/// Adds `refresh: list` if the table bears it out. It only saves time, so it is never a suggestion.
pub fn add_refresh(table: &Table, derived: &mut Derived, drafts: &dyn Drafts) {
    let Some(recipe) = drafts.recipe(&derived.analysis) else {
        return;
    };
    let facts = Facts::new(table, &derived.analysis, &recipe);
    if derived.analysis.mapping.states_default_refresh()
        || Fact::RefreshesFromList.is_among(&facts.resource.reasons)
        || facts.resource.why_read_singly().is_some()
        || !is_covered(&facts)
        || difference(&facts).is_some()
    {
        return;
    }
    let evidence = "after each write that was compared, the list showed the object as its read did";
    let mut fixes = derived.fixes.clone();
    fixes.push(Fix::new(&["refresh"], "list", evidence));
    if let Ok(analysis) = drafts.analyse(&fixes) {
        (derived.fixes, derived.analysis) = (fixes, Rc::new(analysis));
    }
}

/// What speaks against a `refresh: list` that the mapping has.
pub fn doubt_of_refresh(table: &Table, analysis: &Analysis, recipe: &Recipe) -> Option<String> {
    if !Fact::RefreshesFromList.is_among(&recipe.resource.reasons) {
        return None;
    }
    let difference = difference(&Facts::new(table, analysis, recipe))?;
    Some(format!(
        "`refresh: list` may hide drift, because {difference}; set `refresh: read`"
    ))
}

fn is_covered(facts: &Facts) -> bool {
    let listed = &facts.table.listed;
    let reads = Vec::from_iter(listed.iter().map(|one| facts.decoded(&one.read)));
    let is_vouched_for = facts.analysis.lists_what_it_reads(facts.resource);
    listed.iter().any(|one| one.follows_update)
        && are_seen(
            &facts.resource.attributes,
            &Vec::from_iter(&reads),
            is_vouched_for,
        )
}

/// Whether each attribute, at any depth, had a value in one of the `objects` that a list cannot have by omitting it.
/// The test cannot bring about a computed one, so there the document may vouch for the list.
fn are_seen(attributes: &AttributeMap, objects: &[&Json], is_vouched_for: bool) -> bool {
    let mut readable = attributes.iter().filter(|(_, one)| one.is_readable());
    readable.all(|(name, attribute)| {
        let values = objects.iter().map(|object| &object[name.as_str()]);
        let mut values = values.filter(|value| !body::is_empty(value));
        match attribute.kind.object() {
            _ if attribute.presence == Presence::Computed && is_vouched_for => true,
            Some(members) => {
                let inner = values.flat_map(|value| objects_in(&attribute.kind, value));
                are_seen(members, &Vec::from_iter(inner), is_vouched_for)
            }
            None => values.next().is_some(),
        }
    })
}

fn objects_in<'a>(kind: &Kind, value: &'a Json) -> Vec<&'a Json> {
    let (element, all): (&Kind, Vec<_>) = match (kind, value) {
        (Kind::List(element) | Kind::Set(element), Json::Array(all)) => {
            (element, all.iter().collect())
        }
        (Kind::Map(element), Json::Object(all)) => (element, all.values().collect()),
        _ => return vec![value],
    };
    all.into_iter()
        .flat_map(|one| objects_in(element, one))
        .collect()
}

fn difference(facts: &Facts) -> Option<String> {
    let of_one = |Listed { read, element, .. }: &Listed| {
        if element.is_null() {
            return Some("the list lacked an object that could be read".to_owned());
        }
        let read = facts.decoded(read);
        let element: Json =
            serde_json::from_str(&facts.reading(element).values).unwrap_or_default();
        let mut names = facts.resource.attributes.keys();
        let name = names.find(|name| read[name.as_str()] != element[name.as_str()])?;
        Some(format!("the list and the read differed in `{name}`"))
    };
    facts.table.listed.iter().find_map(of_one)
}
