//! Adjusts the plan for an existing object with what earlier writes have recorded in its private state (the *memory*),
//! and warns of replacements, resets and values that the API did not store.

use super::{RestResource, replacement};
use crate::convergence::observations::Case;
use crate::convergence::{Memory, is_unchanged_import, plan, substitutes, unconfigured_changes};
use crate::failure::{FOR_MAINTAINER, Failure, paragraph};
use crate::private_state::Record;
use crate::value::plain_text::one_line;
use crate::value::secrets::Secrets;
use crate::value::{at, put};
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};
use tfsdk::{AttributePath, Value};

impl RestResource {
    /// Adjusts `response.plan` and `requires_replace` for an existing object, and adds the warnings.
    pub(super) async fn plan_update(
        &self,
        record: &Record,
        request: &ModifyPlanRequest<'_>,
        response: &mut ModifyPlanResponse,
    ) -> Result<(), Failure> {
        let (attributes, memory) = (self.declaration.attributes, &record.memory);
        let objects = [request.config, request.prior];
        replacement::drop_needless(self.declaration, record, request, response);
        plan::reset_removed(attributes, memory, objects, &mut response.plan);
        for name in plan::removed_create_only(attributes, memory, objects) {
            put(&mut response.plan, name, Value::unknown());
            response
                .requires_replace
                .push(AttributePath::root().attribute(name));
        }
        if memory.is_imported() && is_unchanged_import(attributes, objects, &response.plan) {
            response.plan.clone_from(request.prior);
            response.requires_replace.clear();
        }
        plan::predict_computed(self.declaration, objects, &mut response.plan);
        if !response.requires_replace.is_empty() {
            self.private.get().clone_from(record);
            Box::pin(self.avoid_replacement_for_headers(request, response)).await?;
        }
        if !response.requires_replace.is_empty() {
            self.warn_of_unused_updates(response);
            return Ok(());
        }
        self.warn_of_substitutes(memory, request.prior, response);
        if response.plan != *request.prior {
            self.warn_of_resets(memory, objects, response);
            self.warn_of_unsent_headers([&response.plan, request.prior], &mut response.diagnostics);
        }
        Ok(())
    }

    fn warn_of_unused_updates(&self, response: &mut ModifyPlanResponse) {
        let Some(operations) = self.unused_updates else {
            return;
        };
        response.diagnostics.warning(
            format!("{} may not need to be replaced", self.declaration.type_name),
            format!(
                "The plan destroys the object, although the API may be able to update it: the provider does not use {}. To \
                 keep the object, make the change outside Terraform first.\n\n{FOR_MAINTAINER} `gen coverage` gives the \
                 reason. Name the operation under `update` or `then` in the mapping, or list it under `ignore`.",
                one_line(operations, 300)
            ),
        );
    }

    /// Warns of each create-only argument for which the server stored another value (a *substitute*).
    fn warn_of_substitutes(
        &self,
        memory: &Memory,
        prior: &Value,
        response: &mut ModifyPlanResponse,
    ) {
        let attributes = self.declaration.attributes;
        for one in substitutes::recorded(attributes, memory) {
            let (address, configured) = (&one.address, at(prior, &one.address));
            if at(&response.plan, address) != configured {
                continue;
            }
            let secrets = Secrets::of(attributes);
            let stored = one.stored(memory);
            let steps = address.split('.');
            let case = Case {
                resource: self.declaration,
                secrets: &secrets,
                path: &steps.fold(AttributePath::root(), |path, name| path.attribute(name)),
                objects: [&Value::Null, prior, &Value::Null],
                response: None,
            };
            let observation = stored.as_ref().and_then(|one| case.of_substitute(one));
            let values = stored.map_or_else(
                || "has another value in the API than in the state".to_owned(),
                |stored| {
                    let [configured, stored] =
                        [configured, &stored].map(|value| secrets.shown_value(value, 200));
                    format!("is {configured} in the state, but the API has stored {stored}")
                },
            );
            response.diagnostics.warning(
                "The API did not store a value as configured",
                format!(
                    "`{address}` {values}. Only a create can set it, and a replacement would end the same way. Configure \
                     the API's value, which keeps the object, or another value that the API accepts.{}",
                    paragraph(self.declaration.type_name, observation.as_ref())
                ),
            );
        }
    }

    /// Warns if the plan resets unconfigured values after an import, which cannot tell defaults from values someone
    /// set.
    fn warn_of_resets(
        &self,
        memory: &Memory,
        objects: [&Value; 2],
        response: &mut ModifyPlanResponse,
    ) {
        if !memory.is_imported() {
            return;
        }
        let names = Vec::from_iter(unconfigured_changes(
            self.declaration.attributes,
            objects,
            &response.plan,
        ));
        if !names.is_empty() {
            response.diagnostics.warning(
                "The plan resets values of an imported object",
                format!(
                    "The configuration does not set `{}`, so the apply resets what the object has there. These may be the \
                     API's own defaults. To keep a value, configure it or add it to `ignore_changes`.",
                    names.join("`, `")
                ),
            );
        }
    }
}
