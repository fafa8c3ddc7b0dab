//! Runs the hand-written hooks of a resource on its plans and after its delete, and reports a hook's failure. No IO.

use super::site::Site;
use super::{Known, Outcome, Owner, Planning};
use crate::declaration::Resource;
use crate::failure::{Failure, Warning};
use tfsdk::Diagnostics;
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};

impl Owner {
    pub(super) fn site(self, point: &'static str) -> Site {
        match self {
            Self::Resource(resource) => Site::of_resource(resource.type_name, point),
            Self::DataSource(source) => Site {
                is_data_source: true,
                ..Site::of_resource(source.type_name, point)
            },
        }
    }
}

/// Runs the `plan` hook.
pub(crate) fn planned(
    resource: &Resource,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) -> Result<(), Failure> {
    let Some(hook) = resource.hooks.and_then(|hooks| hooks.plan) else {
        return Ok(());
    };
    let site = Site::of_resource(resource.type_name, "plan");
    run(site, || hook(&mut Planning::new(request, response)))
}

/// Runs the `after_delete` hook.
pub(crate) fn deleted(resource: &Resource, known: Known<'_>, diagnostics: &mut Diagnostics) {
    let hook = resource.hooks.and_then(|hooks| hooks.after_delete);
    let site = Site::of_resource(resource.type_name, "after_delete");
    if let Some(Err(why)) = hook.map(|hook| site.run(|| hook(known))) {
        Warning::LeftBehind.report(
            "Object deleted, but cleanup failed",
            format!(
                "The provider's hook `after_delete` failed: {why}\n\nThe object itself is \
                 deleted. Check the API for anything that it left behind."
            ),
            diagnostics,
        );
    }
}

pub(super) fn run(site: Site, hook: impl FnOnce() -> Outcome) -> Result<(), Failure> {
    site.run(hook).map_err(|why| {
        let place = match site.attribute {
            "" => site.point.to_owned(),
            name => format!("{}.{name}", site.point),
        };
        Failure::new(format!("The provider's hook `{place}` failed: {why}")).or_advise(
            "If the configuration is not the cause, report this to the provider's maintainer.",
        )
    })
}
