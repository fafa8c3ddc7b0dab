//! Plans the change of one resource instance, for `PlanResourceChange`: fills in defaults, proposes a state, finds what
//! requires replacement, runs `Resource::modify_plan`, and checks the result.

use super::propose::{Marking, object as propose};
use super::{Target, check_plan, defaults, dependencies, merge, refinements, replace, stored};
use super::{deferral, guard, identity, respell, unknown_elements};
use crate::deferral::Deferred;
use crate::resource::{ModifyPlanRequest, ModifyPlanResponse};
use crate::{AttributePath, Diagnostics, PrivateState, Step, Value};

pub(crate) struct PlanRequest {
    /// The configuration; null when the object is to be destroyed.
    pub(crate) config: Value,
    /// The prior state; null when the object is to be created.
    pub(crate) prior: Value,
    pub(crate) private: PrivateState,
    /// Private data of an earlier plan of the same change.
    pub(crate) earlier: PrivateState,
}

pub(crate) struct PlanResponse {
    /// The planned state; null when the object is to be destroyed.
    pub(crate) planned: Value,
    /// Attributes whose change replaces the object: sorted, each once.
    pub(crate) requires_replace: Vec<AttributePath>,
    pub(crate) private: PrivateState,
    /// The planned identity; null when there is none.
    pub(crate) identity: Value,
    pub(crate) deferred: Option<Deferred>,
    pub(crate) diagnostics: Diagnostics,
}

/// Plans. When the object must be replaced, Terraform asks again with a null prior state.
pub(crate) async fn plan(target: Target<'_>, request: PlanRequest) -> PlanResponse {
    let members = target.members();
    let PlanRequest {
        config,
        prior,
        private,
        earlier,
    } = request;
    if config.is_null() {
        return plan_destroy(target, [&config, &prior], private, &earlier).await;
    }
    // A new object does not inherit the identity of the one that it replaces.
    let target = match prior {
        Value::Null => target.without_identity(),
        _ => target,
    };

    let expanded = unknown_elements::expand(members, &config);
    let has_unknown_elements = expanded != config;
    // What the practitioner wrote and what a default supplies count alike from here on.
    let wanted = defaults::fill(members, expanded.clone());
    let wanted = respell::config(members, wanted, &prior);

    // The object changes if it does with all computed values left as they were.
    let unmarked = propose(members, &wanted, &prior, Marking::KeepPrior);
    let changes = changes_object(&target.schema.block, &prior, &unmarked) || has_unknown_elements;
    let marked = propose(members, &wanted, &prior, Marking::ByRule);
    let planned = if changes { &marked } else { &unmarked };

    // The plan already has the prior value where that is semantically equal, so such a value replaces nothing.
    let replace_paths = if prior.is_null() {
        Vec::new()
    } else {
        replace::required(members, &wanted, &prior, planned)
    };

    let mut result = modify(
        target,
        [&expanded, &prior],
        &earlier,
        ModifyPlanResponse {
            plan: planned.clone(),
            requires_replace: replace_paths.clone(),
            private,
            identity: target.identity.stored.clone(),
            ..ModifyPlanResponse::default()
        },
    )
    .await;
    result.planned = stored::storable(members, result.planned);

    // A change by `modify_plan` is treated like a configured one: it makes computed values unknown, and may require
    // replacement.
    if result.planned != *planned {
        if !changes {
            result.planned = merge::marked(members, &wanted, [&result.planned, &unmarked, &marked]);
        }
        result.planned = dependencies::mark_after_modify(members, &wanted, &prior, result.planned);
        result.planned = refinements::refine(members, &expanded, result.planned);
        if !prior.is_null() {
            let more = replace::required(members, &wanted, &prior, &result.planned);
            result.requires_replace.extend(
                more.into_iter()
                    .filter(|path| !replace_paths.contains(path)),
            );
        }
    }

    if has_unknown_elements {
        result.planned = unknown_elements::collapse(members, result.planned);
    }

    let mut faults = stored::check_type(&target, &result.planned);
    if !faults.has_errors() {
        faults = check_plan::check(
            target.type_name,
            &target.schema.block,
            &config,
            &prior,
            &result.planned,
        );
    }
    result.diagnostics.extend(faults);
    result.requires_replace = addressable(result.requires_replace, &prior, &result.planned);
    result
}

/// Whether `planned` differs from `prior` in more than the arguments that only the state has.
fn changes_object(block: &crate::schema::Block, prior: &Value, planned: &Value) -> bool {
    let (Value::Object(before), Value::Object(after)) = (prior, planned) else {
        return planned != prior;
    };
    let is_only_in_state = |name: &str| {
        let attribute = block.attributes.get(name);
        attribute.is_some_and(|attribute| attribute.is_only_in_state())
    };
    before.len() != after.len()
        || (after.iter())
            .any(|(name, value)| before.get(name) != Some(value) && !is_only_in_state(name))
}

async fn plan_destroy(
    target: Target<'_>,
    values: [&Value; 2],
    private: PrivateState,
    earlier: &PrivateState,
) -> PlanResponse {
    let response = ModifyPlanResponse {
        plan: Value::Null,
        requires_replace: Vec::new(),
        private,
        identity: target.identity.stored.clone(),
        ..ModifyPlanResponse::default()
    };
    let mut result = modify(target, values, earlier, response).await;
    // Terraform accepts nothing else for an object that is to be destroyed.
    result.planned = Value::Null;
    result.requires_replace.clear();
    result
}

/// Runs `Resource::modify_plan`, and checks the planned identity and any deferral.
async fn modify(
    target: Target<'_>,
    [config, prior]: [&Value; 2],
    planned_private: &PrivateState,
    mut response: ModifyPlanResponse,
) -> PlanResponse {
    let request = ModifyPlanRequest {
        context: target.context,
        config,
        prior,
        identity: target.identity.stored,
        planned_private,
    };
    let work = target.resource.modify_plan(request, &mut response);
    if let Err(panic) = guard::run(target.type_name, "planning a change", work).await {
        response.diagnostics.extend(panic);
    }
    let mut diagnostics = response.diagnostics;
    // The object that is replaced keeps its identity.
    let stays = response.requires_replace.is_empty();
    let values = [prior, if stays { &response.plan } else { prior }];
    let identity = identity::plan(&target, response.identity, values, &mut diagnostics);
    let context = target.context;
    PlanResponse {
        planned: response.plan,
        requires_replace: response.requires_replace,
        private: response.private,
        identity,
        deferred: deferral::checked(
            target.type_name,
            context,
            response.deferred,
            &mut diagnostics,
        ),
        diagnostics,
    }
}

/// Sorts and deduplicates the paths, cuts them before set elements and behind unknown values, and drops those that exist
/// in neither state. Terraform rejects the plan otherwise.
fn addressable(paths: Vec<AttributePath>, prior: &Value, planned: &Value) -> Vec<AttributePath> {
    let cut = |path: &AttributePath| {
        let mut start = AttributePath::root();
        for step in path.steps() {
            let is_unknown = planned.get(&start).is_some_and(Value::is_unknown);
            if matches!(step, Step::Element(_)) || (is_unknown && prior.get(path).is_none()) {
                break;
            }
            start = start.with(step.clone());
        }
        start
    };
    let mut paths: Vec<_> = paths
        .iter()
        .map(cut)
        .filter(|path| prior.get(path).is_some() || planned.get(path).is_some())
        .collect();
    paths.sort();
    paths.dedup();
    paths
}
