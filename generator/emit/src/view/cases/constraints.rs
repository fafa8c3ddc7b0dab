//! Makes the configurations of a test case satisfy the rules between the resource's arguments.

use crate::model::{Resource, Sent};
use crate::view::examples::constraints::{broken, satisfied};
use serde_json::Value as Json;
use tfsdk_cases::{Case, Values};

/// The case is skipped if no create is found, and has no update if none is.
pub fn satisfy(resource: &Resource, case: &mut Case) {
    let create = Json::from(case.create.clone());
    if resource.constraints.is_empty() || case.skip.is_some() {
        return;
    }
    // A test that omitted its argument would prove nothing.
    let keeps_arguments = |config: &Json| case.update.keys().all(|name| !config[name].is_null());
    let is_untested = |address: &str| !case.update.contains_key(top_level(address));
    let found = satisfied(resource, &create, &is_untested)
        .or_else(|| satisfied(resource, &create, &|_| true));
    let Some(Json::Object(values)) = found else {
        let rule = broken(resource, &create).map_or("", |rule| &rule.jq);
        case.skip = Some(format!("no values were found that satisfy `{rule}`"));
        return;
    };
    let can_update = keeps_arguments(&values.clone().into());
    case.create = values;
    case.update = match can_update {
        true => update(resource, case).unwrap_or_default(),
        false => Values::default(),
    };
}

fn update(resource: &Resource, case: &Case) -> Option<Values> {
    let mut updated = case.create.clone();
    updated.extend(case.update.clone());
    let changes_in_place = |address: &str| {
        let chain = resource.attributes.chain_to(address).unwrap_or_default();
        chain.iter().all(|one| {
            matches!(one.sent, Sent::Always | Sent::OnUpdate)
                && !one.replaces
                && one.replaces_when.is_empty()
        })
    };
    let is_other = |address: &str| !case.update.contains_key(top_level(address));
    let updated = Json::from(updated);
    let found = satisfied(resource, &updated, &|one| {
        changes_in_place(one) && is_other(one)
    })
    .or_else(|| satisfied(resource, &updated, &changes_in_place))?;
    let mut values = found.as_object()?.clone();
    // An update can only set arguments.
    let has_all = case.create.keys().all(|name| values.contains_key(name));
    values.retain(|name, value| case.create.get(name) != Some(value));
    has_all.then_some(values)
}

/// Whether a rule reads the top-level argument `name`, so that setting or removing it alone may break that.
pub fn is_read(resource: &Resource, name: &str) -> bool {
    resource.constraints.iter().any(|rule| {
        let Ok(program) = tfsdk_jq::Program::compile(&rule.jq) else {
            return false;
        };
        let has = |paths: &[Vec<String>]| {
            (paths.iter()).any(|path| path.first().is_none_or(|first| first == name))
        };
        let reads = program.reads();
        has(&reads.plan)
            || match rule.of.as_str() {
                "" => has(&reads.input),
                of => top_level(of) == name,
            }
    })
}

fn top_level(address: &str) -> &str {
    address.split('.').next().unwrap_or(address)
}
