//! Whether the elements of the list can replace reads.

use super::{Derived, Drafts, Facts, Fix};
use crate::live::plan::Recipe;
use crate::live::table::{Listed, Table};
use crate::model::Fact;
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

/// Whether the comparisons are enough. The document must vouch for an attribute that none of them had.
fn is_covered(facts: &Facts) -> bool {
    let listed = &facts.table.listed;
    let reads = Vec::from_iter(listed.iter().map(|one| facts.decoded(&one.read)));
    let is_seen = |name: &str| reads.iter().any(|read| !read[name].is_null());
    let attributes = facts.resource.attributes.iter();
    let mut readable = attributes.filter(|(_, attribute)| attribute.is_readable());
    listed.iter().any(|one| one.follows_update)
        && (facts.analysis.lists_what_it_reads(facts.resource)
            || readable.all(|(name, _)| is_seen(name)))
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
