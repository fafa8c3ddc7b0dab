//! The phrases about a resource's data source: its row on the resource's sheet, and the rows of its own sheet, whose labels
//! begin with `data`.

use super::{Claim, Meaning, Verdict, each};
use crate::random::sweep::claims::history::Lookup;

const MISSING: &str = "a missing object is an error, or with % = true gives % = false";

pub(super) const SUMMARY: &[Meaning] = &[
    ("data.% finds one object by %", |claim| {
        let lookup = claim.history.lookup.as_ref()?;
        let keys = lookup.step.configs[1].as_object()?.keys();
        Some(finds_object(lookup) && keys.eq(claim.parts[1].split(" and ")))
    }),
    ("data.% reads the object, and has no argument", |claim| {
        let lookup = claim.history.lookup.as_ref()?;
        Some(finds_object(lookup) && lookup.works_without_arguments)
    }),
    ("unlike the resource, it has %", |claim| {
        let step = &claim.history.lookup.as_ref()?.step;
        each(claim.parts[0].split(", "), |name| {
            step.states[0].get(name).is_none() && step.states[1].get(name).is_some()
        })
    }),
];

pub(super) const OWN: &[Meaning] = &[
    ("GET /%", |claim| {
        let exchanges = &claim.history.lookup.as_ref()?.step.exchanges;
        each(exchanges, |sent| sent.is(&claim.row.text))
    }),
    (MISSING, |claim| {
        let [strict, lenient] = claim.history.lookup.as_ref()?.missing.as_ref()?;
        let is_reported = lenient
            .as_ref()
            .is_some_and(|state| state[claim.parts[0]] == true && state[claim.parts[1]] == false);
        Some(strict.is_none() && is_reported)
    }),
    ("%, required", |claim| {
        Some(!claim.history.lookup.as_ref()?.works_without_arguments)
    }),
    ("%, computed", has_stored_value),
    ("an object is not found if %", |claim| {
        let signs = &claim.history.lookup.as_ref()?.hiding;
        Some(*signs == [claim.parts[0]])
    }),
];

fn finds_object(lookup: &Lookup) -> bool {
    let step = &lookup.step;
    step.error.is_none() && step.states[1]["name"] == step.stored[1]["name"]
}

fn has_stored_value(claim: &Claim<'_>) -> Verdict {
    let step = &claim.history.lookup.as_ref()?.step;
    let name = &claim.row.subject;
    let stored = step.stored[1].get(name);
    let result = step.states[1].get(name);
    Some(result.is_some() && (stored.is_none() || stored == result))
}

pub(super) fn names_all(claim: &Claim<'_>) -> Verdict {
    let lookup = claim.history.lookup.as_ref()?;
    let has_all_signs = lookup.hiding.is_empty() || !claim.sheet.text("data gone").is_empty();
    let attributes = claim.sheet.labelled("data attribute");
    let mut named = Vec::from_iter(attributes.map(|row| row.subject.as_str()));
    let reads = claim.sheet.labelled("data read");
    named.extend(reads.filter_map(|row| row.parts(MISSING)).flatten());
    each(lookup.step.states[1].as_object()?.keys(), |name| {
        has_all_signs && named.contains(&name.as_str())
    })
}
