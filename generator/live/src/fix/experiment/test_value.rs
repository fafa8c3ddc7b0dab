//! Chooses a test value for an argument, and looks for another if the server rejects it.
//!
//! After `PATCH {"size": "small"}` is rejected, the update is repeated until the server accepts one of these:
//!
//! 1. The same value with a *companion*: another argument that this one needs or excludes.
//! 2. The value that the error asks for, such as `large` after "size must be one of large, huge".
//! 3. The later members of the argument's enum.

use super::Experiment;
use super::series::Untestable;
use super::working_update::Update;
use crate::body;
use crate::fixture::asked_for;
use crate::table::Argument;
use crate::table::trace::select;
use serde_json::Value as Json;

/// The most members of an enum that are tried.
const MOST_CHOICES: usize = 8;

impl Experiment<'_> {
    /// A value that the test object does not have. `None` if the test has no such value that it may send.
    pub(super) fn new_test_value(&self, path: &str) -> Option<Json> {
        let instance = &self.object.instance;
        let test_values = self.fixture.test_values(&instance.marker, path)?;
        let keys = self.property_keys(path, &self.object.read);
        let stored = keys.map(|keys| select(&self.object.read, &keys));
        test_values.new_value(
            body::get(&instance.config, path),
            stored.as_ref(),
            &instance.marker,
        )
    }

    /// Sends `argument.value`, and after a rejection the alternatives. An accepted value becomes `argument.value`.
    /// Returns the accepted update, or else the first rejection.
    pub(super) async fn set_or_retry(
        &mut self,
        path: &str,
        argument: &mut Argument,
    ) -> Result<Update, Untestable> {
        let first = self.send_test_value(path, argument).await?;
        let Some(rejection) = first.write.rejection() else {
            return Ok(first);
        };
        let first_value = argument.value.clone();
        // A missing companion explains the rejection only if the resource's own update works for other arguments.
        if first.uses_own_update()
            && self.has_working_update()
            && let Some(write) = self
                .set_with_companion(path, &first_value, &rejection.body)
                .await
        {
            return Ok(Update {
                write,
                operation: None,
            });
        }
        let mut other_values = Vec::from_iter(asked_for(self.test_plan, path, &rejection.body));
        other_values.extend(self.other_choices(path, &first_value));
        for value in other_values {
            argument.value = value;
            let next = self.send_test_value(path, argument).await?;
            if next.write.rejection().is_none() {
                self.use_in_lifecycles(path, &argument.value);
                return Ok(next);
            }
        }
        argument.value = first_value;
        Ok(first)
    }

    fn use_in_lifecycles(&self, path: &str, value: &Json) {
        self.context
            .readjust(&self.test_plan.type_name, |adjustments| {
                adjustments.samples.insert(path.to_owned(), value.clone());
            });
    }

    /// The members of the argument's enumeration that come after `tried`, and that the test object does not have.
    fn other_choices(&self, path: &str, tried: &Json) -> Vec<Json> {
        let instance = &self.object.instance;
        let members = match self.fixture.test_values(&instance.marker, path) {
            Some(test_values) if test_values.is_choice() => test_values.values,
            _ => return Vec::new(),
        };
        let state = self.decoded(&instance.config, &self.object.read);
        let is_new = |member: &Json| {
            member != body::get(&state, path) && member != body::get(&instance.config, path)
        };
        let later = members
            .into_iter()
            .skip_while(|member| member != tried)
            .skip(1);
        later.filter(is_new).take(MOST_CHOICES).collect()
    }
}
