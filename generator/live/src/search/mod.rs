//! Runs `gen-search` for each create before the experiment, and states the structure that it finds.
//!
//! `host` gives a search its values and its guarded requests, and `lines` turns a structure into the mapping entries
//! that the model lacks.

mod host;
mod lines;

use crate::bench::Bench;
use crate::context::Context;
use crate::fix::Fixer;
use crate::log::Observed;
use gen_search::{Entry, Family, Log, Miss};
use host::Host;
use std::cell::RefCell;

/// Searches the resource, if that is planned. Returns why the search has found nothing.
///
/// # Errors
/// It is no resource without a search, and has none.
pub async fn run(
    context: &Context<'_>,
    fixer: &RefCell<Fixer<'_>>,
    type_name: &str,
) -> Result<Option<String>, String> {
    let searches = &context.options.searches;
    let Some(family) = searches.family(type_name) else {
        return match fixer.borrow().is_assumed(type_name) {
            true => Err("its create could not be searched".to_owned()),
            false => Ok(None),
        };
    };
    let (log, obstacle) = probe(context, fixer, type_name, &family)
        .await
        .unwrap_or_else(|why| (Log::default(), Some(why)));
    context.note(type_name, || Observed::Search(log.entries()));
    Ok(conclude(
        context,
        &mut fixer.borrow_mut(),
        type_name,
        (&family, &log),
        obstacle,
    ))
}

/// Concludes from a saved search.
///
/// # Errors
/// It is not that of this resource.
pub fn replay(
    context: &Context,
    fixer: &mut Fixer,
    type_name: &str,
    entries: &[Entry],
) -> Result<(), String> {
    let family = context.options.searches.family(type_name);
    let family = family
        .ok_or_else(|| format!("the log has a search for `{type_name}`, which needs none"))?;
    let log = Log::of(&family, entries)
        .map_err(|call| format!("the log has `{call}`, which is no operation of `{type_name}`"))?;
    conclude(context, fixer, type_name, (&family, &log), None);
    Ok(())
}

/// Also returns why no object could be created.
async fn probe(
    context: &Context<'_>,
    fixer: &RefCell<Fixer<'_>>,
    type_name: &str,
    family: &Family,
) -> Result<(Log, Option<String>), String> {
    let analysis = fixer.borrow().analysis.clone();
    let recipes = context.recipes(&analysis, type_name)?;
    let bench = Bench::start(context, &analysis, &recipes).await?;
    bench.report("searching");
    let mut host = Host::new(bench, family, fixer.borrow().is_assumed(type_name));
    let log = Box::pin(gen_search::probe(family, &mut host)).await;
    Ok((log, host.finish().await))
}

/// Writes the entries for the structure that the log proves, or returns why there is none.
fn conclude(
    context: &Context,
    fixer: &mut Fixer,
    type_name: &str,
    (family, log): (&Family, &Log),
    obstacle: Option<String>,
) -> Option<String> {
    let (searches, analysis) = (&context.options.searches, fixer.analysis.clone());
    searches.finish(type_name);
    let is_assumed = fixer.is_assumed(type_name);
    let why = match gen_search::conclude(family, log) {
        Ok(structure) => {
            let lines = lines::Lines::new(&structure, &analysis, type_name, is_assumed);
            let needed = |analysis: &_, is_whole| lines.needed(analysis, is_whole);
            let unstated = fixer.restructure(type_name, needed).err()?;
            let lines = Vec::from_iter(unstated.iter().map(|one| one.suggestion().line()));
            format!(
                "these operations have worked, but the mapping does not take them: {}",
                lines.join("; ")
            )
        }
        Err(miss) => obstacle.unwrap_or_else(|| describe(&miss)),
    };
    if is_assumed {
        fixer.retract(type_name);
        searches.report(family, &why);
    }
    Some(why)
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
