//! Probes: extra checks of provider behaviour that Terraform rarely exercises or does not verify, such as a state from
//! another release, an old client, or the state after a failure.

use super::verdict::Verdict;
use super::{Core, Failure, Refreshed};
use crate::rules::Rule;
use crate::value::to_json;
use serde_json::Value as Json;
use tfplugin6::proto as wire;
use tfsdk::value::json::Json as ExactJson;

impl Core {
    /// Stores the object at `address` as another release with the same schema version might have: with an
    /// extra attribute, and without null attributes. Expects the provider to read it as the same object.
    ///
    /// # Errors
    /// The rules that the provider breaks.
    pub async fn probe_upgrade(&mut self, address: &str) -> Result<(), Failure> {
        let target = self.target(address)?;
        let Some(instance) = self.instances.get(&target.address).cloned() else {
            return Err(Failure::Refused(format!("{address} is not in the state")));
        };
        let value = self.stored_value(&target, &instance).await?;
        let mut verdict = Verdict::default();
        if to_json(&value) != instance.attributes {
            let detail = format!("{} was read as {value}", instance.attributes);
            verdict.violate(Rule::UpgradeSame, "", detail);
        }
        let parsed = ExactJson::parse(&instance.attributes);
        let mut json = parsed.map_err(|error| Failure::Refused(error.to_string()))?;
        if let Some(members) = json.as_object_mut() {
            members.retain(|_, member| !member.is_null());
            members.insert("of_another_release".to_owned(), ExactJson::Bool(true));
        }
        let stored = super::Instance {
            attributes: json.to_string(),
            ..instance
        };
        match self.stored_value(&target, &stored).await {
            Ok(same) if same == value => {}
            Ok(other) => {
                let detail = format!("{} was read as {other}", stored.attributes);
                verdict.violate(Rule::UpgradeLenient, "", detail);
            }
            Err(failure) => verdict.violate(Rule::UpgradeLenient, "", failure.to_string()),
        }
        verdict.finish().map(|_| ())
    }

    /// Validates a configuration with write-only values as a client that would store them.
    /// Expects that the provider refuses it.
    ///
    /// # Errors
    /// The rule that is broken when it does not.
    pub async fn probe_old_client(&mut self, address: &str, config: Json) -> Result<(), Failure> {
        let target = self.target(address)?;
        let config = self.config(&target.schema, &config)?;
        let old = Some(wire::ClientCapabilities::default());
        match self.validate_value(&target, &config, old).await {
            Err(Failure::Errors(_)) => Ok(()),
            Err(other) => Err(other),
            Ok(_) => {
                let mut verdict = Verdict::default();
                let detail =
                    "a write-only value was accepted from a client without write-only support";
                verdict.violate(Rule::WriteOnlyOldClient, "", detail);
                verdict.finish().map(|_| ())
            }
        }
    }

    /// After a failed step, expects that an existing object is in the state and that the state matches a
    /// read. The test specifies whether the object `exists`.
    ///
    /// # Errors
    /// The rules that the provider broke when it failed.
    pub async fn probe_failure(&mut self, address: &str, exists: Existence) -> Result<(), Failure> {
        let target = self.target(address)?;
        let mut verdict = Verdict::default();
        let Some(stored) = self.instances.get(&target.address).cloned() else {
            if exists == Existence::Present {
                let detail = format!("{address} was created, but is not in the state");
                verdict.violate(Rule::FailureRecorded, "", detail);
            }
            return verdict.finish().map(|_| ());
        };
        let before = self.stored_value(&target, &stored).await?;
        if self.refresh(address).await? == Refreshed::Changed {
            let now = self.instances.get(&target.address);
            let found = now
                .map(|instance| instance.attributes.clone())
                .unwrap_or_default();
            let detail = format!(
                "the state had {}, but a read returns {found}",
                to_json(&before)
            );
            verdict.violate(Rule::FailureTruthful, "", detail);
        }
        verdict.finish().map(|_| ())
    }
}

/// Whether the remote object exists.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Existence {
    /// The object exists.
    Present,
    /// The object does not exist.
    Absent,
}
