//! Decides from the live test's recorded responses whether `refresh: list` is safe: whether the list's elements can
//! replace one read for each object.

use super::{Drafts, Facts, Fix};
use crate::body;
use crate::plan::TestPlan;
use crate::table::{Listed, Table};
use gen_lower::report::Analysis;
use gen_model::model::{AttributeMap, Fact, Kind, Presence};
use serde_json::Value as Json;
use tfsdk_conventions::suggestion::Suggestion;

/// Proposes `refresh: list` if the lists agree with the reads. `analysis` is what `drafts` start from.
pub fn refresh(table: &Table, analysis: &Analysis, drafts: &dyn Drafts) -> Option<Fix> {
    let test_plan = drafts.test_plan(analysis)?;
    let facts = Facts::new(table, analysis, &test_plan);
    if !may_choose_refresh(analysis, &test_plan) || why_unsafe(&facts).is_some() {
        return None;
    }
    let evidence = "after each write that was compared, the list showed the object as its read did";
    let fix = Fix::new(&["refresh"], "list", evidence);
    let analysis = drafts.analyse(std::slice::from_ref(&fix)).ok()?;
    // The document may show that the list lacks an argument.
    let reasons = drafts.test_plan(&analysis)?.resource.reasons;
    Fact::RefreshesFromList.is_among(&reasons).then_some(fix)
}

/// A note for the report: why the mapping's `refresh: list` is unsafe, or why `--fix` does not suggest it.
pub fn note_on_refresh(table: &Table, analysis: &Analysis, test_plan: &TestPlan) -> Option<String> {
    let facts = Facts::new(table, analysis, test_plan);
    if Fact::RefreshesFromList.is_among(&test_plan.resource.reasons) {
        let why = difference(&facts)?;
        let line = Suggestion::resource(analysis.model.entry_of(&test_plan.type_name))
            .set("refresh", "read");
        return Some(format!(
            "`refresh: list` may hide drift, because {why}; set {line}"
        ));
    }
    let was_tried = table.is_list_incomparable || !table.listed.is_empty();
    let why =
        why_unsafe(&facts).filter(|_| was_tried && may_choose_refresh(analysis, test_plan))?;
    Some(format!("`refresh: list` is not suggested, because {why}"))
}

/// Whether the list could replace reads, and the mapping does not set `refresh`.
fn may_choose_refresh(analysis: &Analysis, test_plan: &TestPlan) -> bool {
    let short = analysis.short(&test_plan.type_name);
    !analysis.mapping.states_refresh(short) && test_plan.resource.why_read_singly().is_none()
}

/// Why list elements cannot replace reads, or were not shown to; `None` if they can.
fn why_unsafe(facts: &Facts) -> Option<String> {
    if let Some(difference) = difference(facts) {
        return Some(difference);
    }
    if facts.table.is_list_incomparable {
        let why = "the list failed, had too many pages, or did not single out the test's object";
        return Some(why.to_owned());
    }
    let listed = &facts.table.listed;
    if let Some(name) = listed
        .last()
        .and_then(|one| facts.test_plan.skipped_and_empty(&one.read))
    {
        return Some(format!(
            "`{name}` never had a value, so the list may omit it"
        ));
    }
    if !listed.iter().any(|one| one.follows_update) {
        return Some("the list was not compared with a read after an update".to_owned());
    }
    let reads = Vec::from_iter(listed.iter().map(|one| facts.decoded(&one.read)));
    let is_vouched_for = facts.analysis.lists_what_it_reads(facts.resource);
    let attributes = &facts.resource.attributes;
    let path = always_empty(attributes, &Vec::from_iter(&reads), is_vouched_for)?;
    Some(format!(
        "`{path}` never had a value, so the list may omit it"
    ))
}

/// Finds an attribute, at any depth, that was empty in all `objects`, so that a list which omits it would have passed
/// too. The test cannot set a computed attribute, so for those it suffices that the document lists them
/// (`is_vouched_for`).
fn always_empty(
    attributes: &AttributeMap,
    objects: &[&Json],
    is_vouched_for: bool,
) -> Option<String> {
    let mut readable = attributes.iter().filter(|(_, one)| one.is_readable());
    readable.find_map(|(name, attribute)| {
        let values = objects.iter().map(|object| &object[name.as_str()]);
        let mut values = values.filter(|value| !body::is_empty(value));
        match attribute.kind.object() {
            _ if attribute.presence == Presence::Computed && is_vouched_for => None,
            Some(members) => {
                let inner = values.flat_map(|value| objects_in(&attribute.kind, value));
                let member = always_empty(members, &Vec::from_iter(inner), is_vouched_for)?;
                Some(format!("{name}.{member}"))
            }
            None => values.next().is_none().then(|| name.to_string()),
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

/// Describes the first difference between a read and the same object in the list.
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
