//! Adds the hooks of a crate to the live test's provider.
//!
//! Only the hook functions run in the crate's process. The provider stays in this one, so `server` checks and journals
//! each request as a resource's hooks have left it. `before_request` runs after that check, so `guard` limits it.
//! `raw` gives the test's own reads and deletes what the hooks add to the provider's.

mod guard;
mod raw;
mod reads;

pub use raw::observer;

use crate::plan::Planner;
use gen_declared as declared;
use gen_model::model::Provider;
use tfsdk_rest::declaration;
use tfsdk_rest::hooks::{BeforeRequest, remote};

/// The declaration with the hooks that can run, and without blocks, which the test does not write.
pub fn declaration(model: &Provider) -> &'static declaration::Provider {
    let is_hooked = model.extensions.before_request && remote::is_connected();
    declared::hooked_provider(
        model,
        is_hooked.then_some::<BeforeRequest>(guard::before_request),
    )
}

/// Whether the type, or one that its create needs, has hooks that cannot run.
pub fn needs_crate(planner: &Planner, type_name: &str) -> bool {
    let types = planner.with_needed_types(vec![type_name.to_owned()]);
    let plans = Vec::from_iter(types.iter().filter_map(|name| planner.test_plan(name)));
    let is_skipped = plans.iter().any(|plan| plan.overrides["skip"].is_string());
    let lacks_hooks = plans
        .iter()
        .any(|plan| declared::lacks_hooks(&plan.resource));
    lacks_hooks && !is_skipped
}
