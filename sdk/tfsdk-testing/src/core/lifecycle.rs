//! The `lifecycle` block of a resource's configuration, in Terraform's JSON syntax.

use super::target::Target;
use super::{Core, Failure};
use crate::value::Value;
use serde_json::Value as Json;

#[derive(Debug, Default)]
pub(super) struct Lifecycle {
    /// Attribute names, with dots between those of nested objects.
    ignore_changes: Vec<String>,
    pub create_before_destroy: bool,
}

impl Core {
    /// Splits a resource's configuration into its arguments and its `lifecycle`.
    pub(super) fn resource_config(
        &self,
        target: &Target,
        mut config: Json,
    ) -> Result<(Value, Lifecycle), Failure> {
        let block = config
            .as_object_mut()
            .and_then(|all| all.remove("lifecycle"));
        let lifecycle = Lifecycle::read(&block.unwrap_or_default()).map_err(Failure::Refused)?;
        Ok((self.config(&target.schema, &config)?, lifecycle))
    }
}

impl Lifecycle {
    fn read(block: &Json) -> Result<Self, String> {
        let mut lifecycle = Self::default();
        for (name, value) in block.as_object().into_iter().flatten() {
            match (name.as_str(), value) {
                ("create_before_destroy", Json::Bool(flag)) => {
                    lifecycle.create_before_destroy = *flag;
                }
                ("ignore_changes", Json::Array(all)) => {
                    for one in all {
                        let address = one.as_str().filter(|text| !text.contains('['));
                        let address = address.ok_or_else(|| {
                            format!("lifecycle.ignore_changes: {one} is not an attribute's name")
                        })?;
                        lifecycle.ignore_changes.push(address.to_owned());
                    }
                }
                _ => return Err(format!("lifecycle.{name}: {value} is not simulated")),
            }
        }
        Ok(lifecycle)
    }

    /// The configuration that a plan gets. An apply gets the configuration as it is written.
    pub(super) fn without_ignored(&self, config: &Value, prior: &Value) -> Value {
        let mut config = config.clone();
        for address in &self.ignore_changes {
            take_prior(&mut config, prior, address);
        }
        config
    }
}

fn take_prior(config: &mut Value, prior: &Value, address: &str) {
    let (Value::Object(configs), Value::Object(priors)) = (config, prior) else {
        return;
    };
    let (name, rest) = address.split_once('.').unwrap_or((address, ""));
    match (configs.get_mut(name), priors.get(name)) {
        (Some(config), Some(prior)) if rest.is_empty() => config.clone_from(prior),
        (Some(config), Some(prior)) => take_prior(config, prior, rest),
        _ => {}
    }
}
