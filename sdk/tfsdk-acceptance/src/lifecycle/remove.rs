//! The check that removing an optional argument removes its value from the server.

use super::{Lifecycle, Objects, not_applicable};
use crate::driver::Driver;
use crate::{Cause, Failure, Step, Values, Verdict};
use openapi_mock::Mock;
use serde_json::Value as Json;
use tfsdk_testing::Action;

impl<D: Driver> Lifecycle<'_, D> {
    pub(super) async fn remove(&mut self, arguments: &Values) -> Result<Verdict, Failure> {
        if arguments.is_empty() || self.case.not_applicable.contains_key(&Step::Update) {
            return not_applicable("no optional argument can be unset without replacement");
        }
        let mut with = self.config.as_object().cloned().unwrap_or_default();
        with.extend(arguments.clone());
        let mut without = with.clone();
        without.retain(|name, _| !arguments.contains_key(name));
        let [with, without] = [with, without].map(Json::from);
        if !(self.driver.is_valid(&with).await && self.driver.is_valid(&without).await) {
            self.has_invalid_removal = true;
            return not_applicable("the other arguments require or exclude it");
        }
        let names: Vec<_> = arguments.keys().map(|name| format!("`{name}`")).collect();
        let names = names.join(", ");

        let state = self.driver.attributes();
        if (arguments.iter())
            .any(|(name, value)| self.config[name].is_null() && state[name] == *value)
        {
            return not_applicable("the test's value is also the server's default");
        }

        self.config = with;
        self.apply().await?;
        self.check_requests()?;
        let before = self.objects();
        self.before_removal = Some(std::mem::replace(&mut self.config, without));
        self.expect(Action::Update, &format!("without {names}"))
            .await?;
        let applied = self.apply().await;
        // The provider tries several ways to clear a value, of which the document may forbid some.
        let requests = self.mock.map(Mock::requests).unwrap_or_default();
        let first = std::mem::replace(&mut self.checked, requests.len());
        let was_refused = requests
            .iter()
            .skip(first)
            .any(|one| !one.violations.is_empty());
        // The provider fails too if the value stays after an accepted update, but the mock knows the cause.
        let was_accepted =
            (requests.iter().skip(first)).any(|one| one.method != "GET" && one.status < 300);
        if (applied.is_ok() || was_accepted) && self.is_still_stored(arguments, &before).await? {
            return match was_refused {
                true => not_applicable("the document allows no request that removes the value"),
                false => {
                    Err(Cause::NotDestroyed.with(format!("the server keeps the value of {names}")))
                }
            };
        }
        applied?;
        self.expect(Action::NoOp, &format!("after removing {names}"))
            .await?;
        Ok(Verdict::Passed)
    }

    async fn is_still_stored(
        &mut self,
        removed: &Values,
        before: &Objects,
    ) -> Result<bool, Failure> {
        if self.mock.is_some() {
            let after = self.objects();
            let is_kept = |text: &Json| {
                let count = |all: &Objects| all.values().map(|one| count(one, text)).sum::<usize>();
                count(before) > 0 && count(&after) >= count(before)
            };
            return Ok(
                after == *before || removed.values().filter(|one| one.is_string()).any(is_kept)
            );
        }
        if self.case.not_applicable.contains_key(&Step::Import) {
            return Ok(false);
        }
        // An import shows the server's value, whatever the state remembers.
        let state = self.reimport().await?;
        let imported = self.driver.attributes();
        self.driver.set_state(state);
        Ok(removed.iter().any(|(name, value)| imported[name] == *value))
    }
}

/// How often `wanted` occurs in `value`.
fn count(value: &Json, wanted: &Json) -> usize {
    match value {
        Json::Array(all) => all.iter().map(|one| count(one, wanted)).sum(),
        Json::Object(all) => all.values().map(|one| count(one, wanted)).sum(),
        _ => usize::from(value == wanted),
    }
}
