//! Decides whether `refresh: list` is safe: whether the list's elements can replace one read for each object.
//!
//! The experiment reads the list after each write. If `GET /widgets/7` has `"note": "xqza"` and that widget in
//! `GET /widgets` lacks it, a refresh from the list would hide drift in `note`.

use crate::body;
use crate::fix::derive::{Drafts, Facts, Fix};
use crate::plan::TestPlan;
use crate::table::{Listed, Table};
use gen_lower::report::Analysis;
use gen_model::model::{AttributeMap, Kind, Presence};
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
    let resource = drafts.test_plan(&analysis)?.resource;
    resource.refreshes_from_list.then_some(fix)
}

/// A note for the report: why the mapping's `refresh: list` is unsafe, or why `--fix` does not suggest it.
pub fn note_on_refresh(table: &Table, analysis: &Analysis, test_plan: &TestPlan) -> Option<String> {
    let facts = Facts::new(table, analysis, test_plan);
    if test_plan.resource.refreshes_from_list {
        let why = difference(&facts)?;
        let line = Suggestion::resource(analysis.model.entry_of(&test_plan.type_name))
            .set("refresh", "read");
        return Some(format!(
            "`refresh: list` may hide drift, because {why}; set {line}"
        ));
    }
    let was_compared = table.is_list_incomparable || !table.listed.is_empty();
    if !was_compared || !may_choose_refresh(analysis, test_plan) {
        return None;
    }
    let why = why_unsafe(&facts)?;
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
    // An argument that the overrides skip has no test value.
    if let Some(name) = listed
        .last()
        .and_then(|comparison| facts.test_plan.skipped_and_empty(&comparison.read))
    {
        return Some(format!(
            "`{name}` never had a value, so the list may omit it"
        ));
    }
    // Only an update shows whether the list lags behind the read.
    if !listed.iter().any(|comparison| comparison.follows_update) {
        return Some("the list was not compared with a read after an update".to_owned());
    }
    let reads = Vec::from_iter(
        listed
            .iter()
            .map(|comparison| facts.decoded(&comparison.read)),
    );
    let is_documented_alike = facts.analysis.lists_what_it_reads(facts.resource);
    let attributes = &facts.resource.attributes;
    let path = always_empty(attributes, &Vec::from_iter(&reads), is_documented_alike)?;
    Some(format!(
        "`{path}` never had a value, so the list may omit it"
    ))
}

/// Finds an attribute, at any depth, that was empty in all `objects`, so that a list which omits it would have passed
/// too. The test cannot set a computed attribute, so `skips_computed` trusts a document whose list has them all.
fn always_empty(
    attributes: &AttributeMap,
    objects: &[&Json],
    skips_computed: bool,
) -> Option<String> {
    for (name, attribute) in attributes.iter() {
        let is_trusted = skips_computed && attribute.presence == Presence::Computed;
        if is_trusted || !attribute.is_readable() {
            continue;
        }
        let mut values = Vec::from_iter(objects.iter().map(|object| &object[name.as_str()]));
        values.retain(|value| !body::is_empty(value));
        if let Some(members) = attribute.kind.object() {
            let inner = values
                .iter()
                .flat_map(|value| objects_in(&attribute.kind, value));
            if let Some(member) = always_empty(members, &Vec::from_iter(inner), skips_computed) {
                return Some(format!("{name}.{member}"));
            }
        } else if values.is_empty() {
            return Some(name.to_string());
        }
    }
    None
}

/// The innermost elements of a collection, or the value itself if it is none.
fn objects_in<'a>(kind: &Kind, value: &'a Json) -> Vec<&'a Json> {
    let (element, all): (&Kind, Vec<_>) = match (kind, value) {
        (Kind::List(element) | Kind::Set(element), Json::Array(all)) => {
            (element, all.iter().collect())
        }
        (Kind::Map(element), Json::Object(all)) => (element, all.values().collect()),
        _ => return vec![value],
    };
    all.into_iter()
        .flat_map(|inner| objects_in(element, inner))
        .collect()
}

/// Describes the first difference between a read and the same object in the list.
fn difference(facts: &Facts) -> Option<String> {
    for Listed { read, element, .. } in &facts.table.listed {
        if element.is_null() {
            return Some("the list lacked an object that could be read".to_owned());
        }
        let (read, element) = (facts.decoded(read), facts.decoded_object(element));
        let mut names = facts.resource.attributes.keys();
        if let Some(name) = names.find(|name| read[name.as_str()] != element[name.as_str()]) {
            return Some(format!("the list and the read differed in `{name}`"));
        }
    }
    None
}
