//! Deletes what tests left behind in a real account, through the provider's list resources.

use crate::Cases;
use crate::driver::json;
use serde_json::Value as Json;
use std::collections::BTreeMap;
pub use tfsdk_cases::Listing;
use tfsdk_cases::attribute;
use tfsdk_testing::{Core, Failure, Objects};

/// The usual start of the names of test objects.
pub const PREFIX: &str = "tf-acc-";

/// A shorter prefix would match too much.
const SHORTEST_PREFIX: usize = 4;

/// Whether anything is deleted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// Only reports.
    DryRun,
    /// Deletes.
    Delete,
}

/// The result of a sweep.
#[derive(Debug, Default)]
pub struct Report {
    /// What was or would be deleted, in order.
    pub objects: Vec<String>,
    /// Types that were left out, with the reason.
    pub not_swept: Vec<String>,
    /// Lists and deletions that failed.
    pub errors: Vec<String>,
}

struct Leftover<'a> {
    type_name: &'a str,
    name_attribute: &'a str,
    name: String,
    identity: Json,
}

/// Deletes the objects whose name starts with `prefix`, children before their parents.
pub async fn run(core: &mut Core, cases: &Cases, prefix: &str, mode: Mode) -> Report {
    let mut report = Report::default();
    if prefix.trim().len() < SHORTEST_PREFIX {
        report.errors.push(format!(
            "the prefix needs at least {SHORTEST_PREFIX} characters"
        ));
        return report;
    }
    for leftover in find(core, cases, prefix, &mut report).await.iter().rev() {
        let label = format!("{} {:?}", leftover.type_name, leftover.name);
        let result = match mode {
            Mode::DryRun => Ok(()),
            Mode::Delete => delete(core, leftover).await,
        };
        match result {
            Ok(()) => report.objects.push(label),
            Err(failure) => report.errors.push(format!("{label}: {failure}")),
        }
    }
    report
}

/// Parents come before their children.
async fn find<'a>(
    core: &mut Core,
    cases: &'a Cases,
    prefix: &str,
    report: &mut Report,
) -> Vec<Leftover<'a>> {
    let mut found = Vec::new();
    // Objects by type. Top-level types have the one parent `None`.
    let mut listed = BTreeMap::from([(None, vec![Json::Null])]);
    while let Some((type_name, listing)) = cases.resources.iter().find_map(|(name, case)| {
        let listing = case.sweep.as_ref()?;
        let is_next =
            !listed.contains_key(&Some(name)) && listed.contains_key(&listing.parent.as_ref());
        is_next.then_some((name, listing))
    }) {
        let mut objects = Vec::new();
        for parent in &listed[&listing.parent.as_ref()] {
            let inherited = listing
                .from_parent
                .iter()
                .map(|(own, from)| (own.clone(), attribute(parent, from).clone()));
            let arguments = inherited.chain(listing.arguments.clone()).collect();
            let items = core
                .list(type_name, arguments, Objects::Included, i64::MAX)
                .await;
            let items =
                items.map_err(|failure| report.errors.push(format!("{type_name}: {failure}")));
            for item in items.unwrap_or_default() {
                let object = item.object.as_ref().map(json).unwrap_or_default();
                if let Some(name_attribute) = &listing.name
                    && let Some(name) = attribute(&object, name_attribute).as_str()
                    && name.starts_with(prefix)
                {
                    found.push(Leftover {
                        type_name,
                        name_attribute,
                        name: name.to_owned(),
                        identity: json(&item.identity),
                    });
                }
                objects.push(object);
            }
        }
        listed.insert(Some(type_name), objects);
    }
    for (type_name, case) in &cases.resources {
        let reason = match &case.sweep {
            None => "it has no list operation whose arguments are known",
            Some(Listing { name: None, .. }) => "it has no name, or cannot be deleted",
            Some(_) if !listed.contains_key(&Some(type_name)) => "its parent cannot be listed",
            Some(_) => continue,
        };
        report.not_swept.push(format!("{type_name}: {reason}"));
    }
    found
}

async fn delete(core: &mut Core, leftover: &Leftover<'_>) -> Result<(), Failure> {
    let address = format!("{}.leftover", leftover.type_name);
    core.set_state(&address, None);
    core.import_by_identity(&address, leftover.identity.clone())
        .await?;
    let state = core
        .state(&address)
        .map(|instance| instance.json())
        .unwrap_or_default();
    if *attribute(&state, leftover.name_attribute) != leftover.name {
        return Err(Failure::Refused(
            "the object's name differs from the listed one".to_owned(),
        ));
    }
    core.destroy(&address).await.map(drop)
}
