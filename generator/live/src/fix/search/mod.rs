//! Runs `gen-search` against the real server, to find the read, update and delete that belong to a create, with their
//! key and envelopes. The result is proposed as mapping entries.
//!
//! `host` supplies its values and sends its requests. `lines` converts its result to the entries that the model lacks.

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
use std::cell::RefCell;

/// Returns the entries for the operations that a search finds, or why it finds none.
///
/// # Errors
/// The resource's create cannot be searched.
pub async fn run(
    context: &Context<'_>,
    fixer: &RefCell<Fixer<'_>>,
    type_name: &str,
) -> Result<Result<Vec<Fix>, String>, String> {
    let family = context.options.searches.family(type_name);
    let family = family.ok_or("the test could not try its create operation")?;
    let (log, obstacle) = probe(context, fixer, type_name, &family)
        .await
        .unwrap_or_else(|why| (Log::default(), Some(why)));
    context.add_to_log(type_name, || Observed::Search(log.entries()));
    let mut structure = gen_search::conclude_unwrapping_rows(&family, &log)
        .map_err(|miss| obstacle.unwrap_or_else(|| describe(&miss)));
    if let Ok(structure) = &mut structure {
        siblings::forget_positions(structure);
    }
    Ok(conclude(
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
    let logged = context.options.searches.logged_family(type_name);
    let log = Log::of(logged.unwrap_or(&family), entries)
        .map_err(|call| format!("the log has `{call}`, which is no operation of `{type_name}`"))?;
    let structure = gen_search::conclude(&family, &log).map_err(|miss| describe(&miss));
    Ok(conclude(context, fixer, type_name, &family, structure).unwrap_or_default())
}

/// Sends the search's requests. Returns their log, and why no object could be created, if so.
async fn probe(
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

/// Converts the result of a search to entries.
fn conclude(
    context: &Context,
    fixer: &Fixer,
    type_name: &str,
    family: &Family,
    structure: Result<Structure, String>,
) -> Result<Vec<Fix>, String> {
    let (searches, is_assumed) = (&context.options.searches, fixer.is_assumed(type_name));
    searches.finish(type_name);
    let fixes = structure.and_then(|structure| {
        let lines = lines::Lines::new(&structure, &fixer.analysis, type_name, is_assumed);
        let fixes = fixer.structure(type_name, |analysis, is_whole| {
            lines.needed(analysis, is_whole)
        });
        fixes.map_err(|fixes| {
            let additions = fixes
                .iter()
                .flat_map(|fix| fixer.additions_for(type_name, fix));
            let lines = edit::line(&Vec::from_iter(additions));
            format!("these operations have worked, but the mapping cannot express them: {lines}")
        })
    });
    if let (Err(why), true) = (&fixes, is_assumed) {
        searches.report(family, why);
    }
    fixes
}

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
