//! Finds the path parameter of a create for which the run has no value, such as `event` in `POST /events/{event}/tags`.

use super::{TestPlan, choices, own_parameter};
use gen_model::model::Presence;
use tfsdk_conventions::suggestion::Suggestion;

impl TestPlan {
    /// The reason does not name the type, so that all types with this parameter share one line of the report.
    pub(super) fn why_parent_is_missing(&self) -> Option<String> {
        let mut parameters = self.resource.operations.create.path_parameters.iter();
        let (parameter, name) = parameters.find(|(_, name)| self.lacks_value(name))?;
        let why = self.untried.get(name).map(|why| format!(" ({why})"));
        if self.resource.from_provider.contains_key(name) {
            return Some(format!(
                "no resource supplies `{name}`; set the environment variable of that provider argument, or give it under `create` in the `--overrides` file"
            ));
        }
        let provider = self.type_name.split('_').next().unwrap_or_default();
        let variable = format!("{provider}_{name}").to_uppercase();
        let line = Suggestion::at(["provider", "parameters"]).set(parameter, variable.as_str());
        Some(format!(
            "no resource supplies `{name}`{}; make it a provider argument with {line} in the mapping, and set {variable}; or give it under `create` in the `--overrides` file",
            why.unwrap_or_default()
        ))
    }

    /// An example does not count, because it would address somebody else's object.
    fn lacks_value(&self, name: &str) -> bool {
        let is_fixed = self.attribute(name).is_none_or(|attribute| {
            attribute.default.is_some()
                || attribute.presence == Presence::Constant
                || choices(attribute).is_some()
        });
        !is_fixed
            && self.name.as_deref() != Some(name)
            && own_parameter(&self.resource) != Some(name)
            && !self.references.contains_key(name)
            && !self.provided.contains(name)
            && !self.is_overridden(name)
    }
}
