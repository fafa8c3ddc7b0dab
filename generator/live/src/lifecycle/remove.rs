//! The step that removes an argument from the configuration.

use super::Lifecycle;
use crate::body::{self, Stored, covers};
use crate::outcome::{Cause, Checked, Failure, Step};
use crate::plan::Probe;
use gen_model::model::{Fact, Kind, Presence, Validator};
use serde_json::Value as Json;
use tfsdk_conventions::suggestion::Suggestion;
use tfsdk_testing::Action;

impl Lifecycle<'_> {
    /// `before` is what the server had before the test set the argument.
    pub(super) async fn remove(&mut self, probe: &Probe, before: Stored) -> bool {
        let path = probe.path.as_str();
        let value = body::get(&self.subject.config, path).clone();
        let is_optional = self.recipe.attribute(path).is_some_and(|one| {
            let is_needed = one.is(Fact::Needed);
            one.presence != Presence::Required && !one.sensitive && !one.replaces && !is_needed
        });
        let is_asked_for = self
            .context
            .adjustments(&self.recipe.type_name)
            .added
            .iter()
            .any(|name| name == path);
        let is_given_at_create = self.recipe.overrides["create"].get(path).is_some();
        // The overrides give such values because a create needs them, whatever the document says.
        let is_needed =
            is_given_at_create && (value.is_string() || value.is_object()) && !probe.is_text();
        if value.is_null()
            || !is_optional
            || is_asked_for
            || is_needed
            || !self.applies(Step::Remove)
        {
            return true;
        }
        let config = self.subject.config.clone();
        body::set(&mut self.subject.config, path, Json::Null);
        if self
            .bench
            .terraform
            .validate(&self.subject.address, &self.subject.config)
            .await
            .is_err()
        {
            self.subject.config = config;
            return true;
        }
        let result = self.expect_removed(path, &value, &before).await;
        let traffic = self.context.server.traffic();
        let is_rejected = traffic
            .iter()
            .rfind(|one| one.is_write())
            .is_some_and(|one| matches!(one.status, 400 | 422 | 500));

        match result {
            Err(_) if is_rejected && is_given_at_create && !probe.is_text() => {
                let resource = self.bench.analysis.model.entry_of(&self.recipe.type_name);
                let line = Suggestion::attribute(resource, path).set("required", true);
                let note = format!(
                    "the server rejects the removal of `{path}`; if the API always needs it, add \
                     {line} to the mapping"
                );
                self.outcome.notes.push(note);
                self.subject.config = config;
                self.expect_settled("").await.is_ok()
            }
            Ok(Some(note)) => {
                self.outcome.notes.push(note);
                true
            }
            result => {
                let result = result.map(drop).map_err(|failure| failure.of(path));
                let is_removed = self.record(Step::Remove, path, result);
                if !is_removed || !is_given_at_create || probe.is_text() {
                    return is_removed;
                }
                // A later replacement may need what the overrides give to a create.
                self.subject.config = config;
                matches!(self.apply(Action::Update).await, Ok(Ok(())))
            }
        }
    }

    /// Returns a note if the provider keeps the value by design.
    async fn expect_removed(
        &mut self,
        path: &str,
        value: &Json,
        before: &Stored,
    ) -> Checked<Option<String>> {
        let action = self.plan().await?.action;
        let warning = self.apply(action).await?;
        let stored = self.read_argument(path, value).await;
        let is_restored = match (stored.value(), before.value()) {
            (None, _) => true,
            (Some(now), Some(before)) => {
                covers(now, before) && covers(before, now)
                    || !value.is_boolean() && body::is_empty(before) && !covers(now, value)
            }
            (Some(now), None) => !covers(now, value),
        };
        let Some(attribute) = self.recipe.attribute(path).filter(|_| !is_restored) else {
            warning?;
            return self
                .expect_settled("after the removal")
                .await
                .map(|()| None);
        };
        let is_choice = attribute
            .validators
            .iter()
            .any(|check| matches!(check, Validator::OneOf(_)));
        let may_be_default =
            before.value().is_none() && !body::mentions(value, &self.context.server.token);
        let is_kept_by_mapping = attribute.is_mapped()
            && attribute.presence == Presence::OptionalComputed
            && attribute.reset.is_none()
            && attribute.default.is_none();
        let is_scalar_choice = matches!(attribute.kind, Kind::Integer | Kind::Number)
            || is_choice && attribute.kind == Kind::String;
        if warning.is_ok()
            && (is_kept_by_mapping || may_be_default || is_scalar_choice && action == Action::NoOp)
        {
            self.expect_settled("after the removal").await?;
            return Ok(Some(format!(
                "`{path}` keeps its value when it is removed from the configuration"
            )));
        }
        let mut message = format!(
            "`{path}` was removed, but the server has {}",
            self.show(path, stored.value().unwrap_or(&Json::Null))
        );
        // The provider's warning has the line to try.
        message.extend(warning.err().map(|one| format!(". {}", one.message)));
        Err(Failure::new(Cause::NotRemoved, message))
    }
}
