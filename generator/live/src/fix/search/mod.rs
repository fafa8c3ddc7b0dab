//! Finds the read, update and delete that belong to a create, by running `gen-search` against the real server. The
//! inputs are the resource's family of candidate operations from `scope`, and its sample values. The result is fixes.
//!
//! ```text
//! POST /pets/add {"name": "xqza"}   200 {"pet": {"id": 7, "name": "xqza"}}
//! GET  /pets/show?id=7              200 {"pet": {"id": 7, "name": "xqza"}}   read: {call: GET /pets/show, …}
//! POST /pets/drop {"id": 7}         200, and the read then returns 404       delete: {call: POST /pets/drop, …}
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | Which values does the search send, and how do its requests reach the server? | `host` |
//! | Which of its updates are needless? | `modelled_update` |
//! | Which of its findings hold only while the object has no siblings? | `siblings` |
//! | Which fixes does the model need to match the findings? | `lines` |
//!
//! Terms of `gen-search`:
//! - A *call* is one request, as JSON with the parts `path`, `query` and `body`. *Steps* lead to a value in JSON.
//! - The *key* is the value that identifies the object, such as its id or name.
//! - The *marker* is a text that is unique to one test object.
//! - The *structure* is the result: for each of create, read, update and delete, the `Step` that has worked.
//!
//! An *assumed* resource exists only through a temporary mapping entry, so that an unused create can be tested.

mod host;
mod lines;
mod modelled_update;
mod siblings;

use crate::context::Context;
use crate::draft::edit;
use crate::fix::derive::Fix;
use crate::fix::mapping::Fixer;
use crate::fixture::Fixture;
use crate::log::Observed;
use gen_search::{Entry, Family, Log, Miss, Structure};
use host::Host;
use lines::Lines;
use std::cell::RefCell;

/// The fixes for the operations that a search has found, or why it has found none.
type Conclusion = Result<Vec<Fix>, String>;

/// Searches for the resource's operations, and adds the requests to the run's log.
///
/// # Errors
/// The resource's create cannot be searched.
pub async fn run(
    context: &Context<'_>,
    fixer: &RefCell<Fixer<'_>>,
    type_name: &str,
) -> Result<Conclusion, String> {
    let family = context.options.searches.family(type_name);
    let family = family.ok_or("the test could not try its create operation")?;
    let (log, obstacle) = send_requests(context, fixer, type_name, &family)
        .await
        .unwrap_or_else(|why| (Log::default(), Some(why)));
    context.add_to_log(type_name, || Observed::Search(log.entries()));
    let mut structure = gen_search::conclude(&family, &log)
        .map_err(|miss| obstacle.unwrap_or_else(|| describe(&miss)));
    if let Ok(structure) = &mut structure {
        siblings::forget_positions(structure);
    }
    Ok(finish_search(
        context,
        &fixer.borrow(),
        type_name,
        &family,
        structure,
    ))
}

/// Returns the entries that follow from a saved search.
///
/// # Errors
/// The search belongs to another resource.
pub fn replay(
    context: &Context,
    fixer: &Fixer,
    type_name: &str,
    entries: &[Entry],
) -> Result<Vec<Fix>, String> {
    let family = context.options.searches.family(type_name);
    let family = family
        .ok_or_else(|| format!("the log has a search for `{type_name}`, which needs none"))?;
    // An earlier release may have sent writes that this one withholds, and its log must still be readable.
    let logged = context.options.searches.logged_family(type_name);
    let log = Log::of(logged.unwrap_or(&family), entries)
        .map_err(|call| format!("the log has `{call}`, which is no operation of `{type_name}`"))?;
    let structure = gen_search::conclude(&family, &log).map_err(|miss| describe(&miss));
    Ok(finish_search(context, fixer, type_name, &family, structure).unwrap_or_default())
}

/// The create of a saved search, if the document has that, and a run would no longer search these operations for the type.
pub fn outdated_create(
    context: &Context,
    fixer: &Fixer,
    type_name: &str,
    entries: &[Entry],
) -> Option<String> {
    let family = context.options.searches.logged_family(type_name);
    if family.is_some_and(|family| Log::of(family, entries).is_ok()) {
        return None;
    }
    let create = entries.first()?.operation();
    let mut calls = fixer
        .analysis
        .api
        .operations
        .iter()
        .map(|known| known.call());
    calls.find(|call| call == create)
}

/// Sends the search's requests. Returns their log, and why no object could be created, if so.
async fn send_requests(
    context: &Context<'_>,
    fixer: &RefCell<Fixer<'_>>,
    type_name: &str,
    family: &Family,
) -> Result<(Log, Option<String>), String> {
    let analysis = fixer.borrow().analysis.clone();
    let test_plans = context.test_plans(&analysis, type_name)?;
    let fixture = Fixture::start(context, &analysis, &test_plans).await?;
    fixture.report("searching");
    let mut host = Host::new(fixture, family, fixer.borrow().is_assumed(type_name));
    let log = Box::pin(gen_search::probe(family, &mut host)).await;
    Ok((log, host.finish().await))
}

/// Ends the search, and converts its result to fixes. The report lists the create of an assumed resource that gets none.
fn finish_search(
    context: &Context,
    fixer: &Fixer,
    type_name: &str,
    family: &Family,
    structure: Result<Structure, String>,
) -> Conclusion {
    let searches = &context.options.searches;
    searches.finish(type_name);
    let conclusion = structure.and_then(|structure| fixes_for(fixer, type_name, &structure));
    if let Err(why) = &conclusion
        && fixer.is_assumed(type_name)
    {
        searches.report(family, why);
    }
    conclusion
}

/// The fewest fixes with which the model matches `structure`. They start from the operations that differ (`lacking`),
/// or else from all operations (`complete`).
fn fixes_for(fixer: &Fixer, type_name: &str, structure: &Structure) -> Conclusion {
    let lines = Lines::new(
        structure,
        &fixer.analysis,
        type_name,
        fixer.is_assumed(type_name),
    );
    let fewest_fixes = fixer.structure(
        type_name,
        |analysis| lines.lacking(analysis),
        || lines.complete(),
    );
    fewest_fixes.map_err(|invalid| {
        let additions = invalid
            .iter()
            .flat_map(|fix| fixer.additions_for(type_name, fix));
        let lines = edit::line(&Vec::from_iter(additions));
        format!("these operations have worked, but the mapping cannot express them: {lines}")
    })
}

/// Explains for which step no operation has worked, and what the user can do.
fn describe(miss: &Miss) -> String {
    let tried = miss.tried.iter().map(|(call, status)| match status {
        0 => format!("{call} was not sent"),
        _ => format!("{call} returned {status}"),
    });
    let help = match miss.step {
        "create" => "give it values in the `--overrides` file".to_owned(),
        step => format!("name it under `{step}` in the mapping"),
    };
    let tried = Vec::from_iter(tried).join(", ");
    let tried = if tried.is_empty() {
        "no request could be made"
    } else {
        &tried
    };
    format!("no {} has worked ({tried}); {help}", miss.step)
}
