//! Runs `gen-search` for each create before the experiment, and states the structure that it finds.
//!
//! `plan` pairs the document's creates with resources, `host` gives a search its values and its guarded requests,
//! and `lines` turns a structure into the mapping entries that the model lacks.

mod host;
mod lines;
mod plan;

pub use plan::Searches;

use super::Context;
use super::bench::Bench;
use super::fix::Fixer;
use gen_search::{Family, Miss};
use host::Host;
use std::cell::RefCell;

/// Searches the resource, if that is planned. Returns why the search has found nothing.
///
/// # Errors
/// The provider cannot be configured.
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
    let found = find(context, fixer, type_name, &family).await;
    searches.finish(type_name);
    let mut fixer = fixer.borrow_mut();
    let analysis = fixer.analysis.clone();
    let is_assumed = fixer.is_assumed(type_name);
    let why = match &found {
        Ok(Ok(structure)) => {
            let lines = lines::Lines::new(structure, &analysis, type_name, is_assumed);
            let is_stated = fixer.restructure(type_name, |analysis, is_whole| {
                lines.needed(analysis, is_whole)
            });
            (!is_stated).then(|| {
                "the mapping cannot state the operations that worked; write them by hand".to_owned()
            })
        }
        Ok(Err(miss)) => Some(describe(miss)),
        Err(why) => Some(why.clone()),
    };
    if let Some(why) = why.as_ref().filter(|_| is_assumed) {
        fixer.retract(type_name);
        searches.report(&family, why);
    }
    Ok(why)
}

async fn find(
    context: &Context<'_>,
    fixer: &RefCell<Fixer<'_>>,
    type_name: &str,
    family: &Family,
) -> Result<Result<gen_search::Structure, Miss>, String> {
    let analysis = fixer.borrow().analysis.clone();
    let recipes = context.recipes(&analysis, type_name)?;
    let bench = Bench::start(context, &analysis, &recipes).await?;
    bench.report("searching");
    let mut host = Host::new(bench, family, fixer.borrow().is_assumed(type_name));
    let log = Box::pin(gen_search::probe(family, &mut host)).await;
    let obstacle = host.finish().await;
    obstacle.map_or_else(|| Ok(gen_search::conclude(family, &log)), Err)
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
