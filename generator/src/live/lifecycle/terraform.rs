//! Terraform's commands on the in-process provider, each with a time limit. A warning is a failure.

use crate::live::outcome::{Cause, Checked, Failure};
use serde_json::Value as Json;
use std::collections::BTreeSet;
use std::time::Duration;
use tfsdk_rest::findings::Finding;
use tfsdk_testing::{Action, Core, Instance, Message, Objects, Value};

const UNKNOWN: &str = "(known after apply)";

pub struct Terraform {
    pub core: Core,
    pub limit: Duration,
}

pub struct Plan {
    pub action: Action,
    /// The path, and the values before and after, of each known change.
    pub changes: Vec<(String, Json, Json)>,
}

impl Terraform {
    pub async fn plan(&mut self, address: &str, config: &Json) -> Checked<Plan> {
        let plan = within(self.limit, self.core.plan(address, config.clone())).await?;
        let mut changes = Vec::new();
        if matches!(plan.action, Action::Update | Action::Replace) {
            compare("", &json(&plan.prior), &json(&plan.planned), &mut changes);
        }
        Ok(Plan {
            action: plan.action,
            changes,
        })
    }

    pub async fn validate(&mut self, address: &str, config: &Json) -> Checked {
        let result = within(self.limit, self.core.validate(address, config.clone())).await;
        result
            .map(drop)
            .map_err(|failure| Failure::new(Cause::InvalidConfiguration, failure.message))
    }

    /// Returns the provider's first warning as a failure that the caller may put off.
    pub async fn apply(&mut self, address: &str, config: &Json) -> Checked<Checked> {
        let plan = within(self.limit, self.core.plan(address, config.clone())).await?;
        let warnings = within(self.limit, self.core.apply_plan(&plan, config.clone())).await?;
        Ok(without(&warnings).map_err(|mut failure| {
            failure.findings = self.findings(address);
            let attribute = failure.findings.first().map(|one| one.attribute.clone());
            failure.attribute = attribute.unwrap_or(failure.attribute.clone());
            failure
        }))
    }

    pub async fn import(&mut self, address: &str, id: &str) -> Checked {
        self.core.set_state(address, None);
        within(self.limit, self.core.import(address, id)).await
    }

    pub async fn destroy(&mut self, address: &str) -> Checked {
        within(self.limit, self.core.destroy(address)).await
    }

    pub async fn read_data_source(&mut self, type_name: &str, config: Json) -> Checked<Json> {
        within(self.limit, self.core.read_data_source(type_name, config)).await
    }

    /// The identities and objects of a list resource.
    pub async fn list(&mut self, type_name: &str, config: Json) -> Checked<Json> {
        let listed = within(
            self.limit,
            self.core
                .list(type_name, config, Objects::Omitted, i64::MAX),
        )
        .await?;
        Ok(listed.iter().map(|one| json(&one.identity)).collect())
    }

    pub fn attributes(&self, address: &str) -> Json {
        self.core
            .state(address)
            .map(Instance::json)
            .unwrap_or_default()
    }

    fn findings(&self, address: &str) -> Vec<Finding> {
        let private = self
            .core
            .state(address)
            .and_then(|one| tfsdk::PrivateState::decode(&one.private).ok());
        private
            .map(|private| Finding::load(&private))
            .unwrap_or_default()
    }
}

async fn within<T>(
    limit: Duration,
    work: impl Future<Output = Result<T, tfsdk_testing::Failure>>,
) -> Checked<T> {
    let result = tokio::time::timeout(limit, Box::pin(work)).await;
    let result = result.map_err(|_| {
        Failure::new(
            Cause::Timeout,
            format!("not finished after {limit:?}; `--timeout` allows more"),
        )
    })?;
    result.map_err(|failure| match &failure {
        tfsdk_testing::Failure::Violations(all) => {
            Failure::new(Cause::ProtocolViolation, failure.to_string()).of(&all
                .first()
                .map(|one| plain_path(&one.path))
                .unwrap_or_default())
        }
        tfsdk_testing::Failure::Errors(all) => match all.iter().find(|one| one.is_error) {
            Some(error) => of_message(Cause::ProviderError, error),
            None => Failure::new(Cause::ProviderError, failure.to_string()),
        },
        _ => Failure::new(Cause::ProviderError, failure.to_string()),
    })
}

fn without(warnings: &[Message]) -> Checked {
    let warning = warnings
        .iter()
        .find(|one| !one.summary.to_lowercase().contains("deprecated"));
    warning.map_or(Ok(()), |one| Err(of_message(Cause::ProviderWarning, one)))
}

fn of_message(cause: Cause, message: &Message) -> Box<Failure> {
    Failure::new(cause, format!("{}: {}", message.summary, message.detail))
        .of(&plain_path(&message.path))
}

/// `rules[0].port` as the mapping spells it: `rules.port`.
fn plain_path(path: &str) -> String {
    path.split(['[', ']']).step_by(2).collect()
}

fn json(value: &Value) -> Json {
    let known = value.map_unknowns(&|_| Value::text(UNKNOWN));
    serde_json::from_str(&tfsdk_testing::value::to_json(&known)).unwrap_or_default()
}

fn compare(path: &str, before: &Json, after: &Json, changes: &mut Vec<(String, Json, Json)>) {
    match (before, after) {
        _ if before == after || after == UNKNOWN => {}
        (Json::Object(_) | Json::Null, Json::Object(new)) if !new.is_empty() => {
            let old = before.as_object().into_iter().flat_map(|old| old.keys());
            for name in old.chain(new.keys()).collect::<BTreeSet<_>>() {
                let path = format!("{path}.{name}");
                compare(
                    path.trim_start_matches('.'),
                    &before[name],
                    &after[name],
                    changes,
                );
            }
        }
        (Json::Array(old), Json::Array(new))
            if old.len() == new.len() && old.iter().all(Json::is_object) =>
        {
            old.iter()
                .zip(new)
                .for_each(|(old, new)| compare(path, old, new, changes));
        }
        _ => changes.push((path.to_owned(), before.clone(), after.clone())),
    }
}
