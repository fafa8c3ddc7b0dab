//! Handles a create or update that Ctrl-C ends early. The next run can resume a wait and read the object, but has no
//! configuration to build requests from. So the write fails only if some of its requests were not sent yet.

use super::RestResource;
use crate::convergence::{Carried, Leniency, Memory, compare_write};
use crate::declaration::{Sent, When};
use crate::failure::Failure;
use crate::value::{configured, member, put};
use crate::wire::request::Content;
use crate::wire::response::Decoded;
use std::sync::Arc;
use tfsdk::resource::CreateResponse;
use tfsdk::{Diagnostics, Value};

impl RestResource {
    /// Saves how the server rewrote values in `seen`, the last response for a new object, so that they cause no diff.
    pub(super) fn learn_unconfirmed(
        &self,
        content: Content<'_>,
        state: &Value,
        seen: Option<&Decoded>,
    ) {
        let (attributes, mut stored) = (self.declaration.attributes, state.clone());
        let seen = seen.map_or(&Value::Null, |seen| &seen.value);
        for name in attributes.iter().map(|one| one.name) {
            if !member(seen, name).is_null() {
                put(&mut stored, name, member(seen, name).clone());
            }
        }
        self.keep_identity(&mut stored, state);
        let values = [
            content.config,
            content.plan,
            content.prior,
            &self.managed_part(state, stored),
        ];
        let compared = compare_write(
            attributes,
            &Memory::default(),
            values,
            &Carried::Everything,
            Leniency::Usual,
        );
        // Nothing has warned of a similar value, so the next plan must show it.
        let mut memory = match compared.similar.is_empty() {
            true => compared.learned,
            false => Memory::default(),
        };
        memory.mark_missed_write();
        self.private.get().memory = memory.into();
    }

    /// Warns that the object was `done` ("created" or "updated") but not read back.
    pub(super) fn warn_of_unconfirmed(&self, done: &str, diagnostics: &mut Diagnostics) {
        Arc::make_mut(&mut self.private.get().memory).mark_missed_write();
        diagnostics.warning(
            format!(
                "{} was {done}, but not read back",
                self.declaration.type_name
            ),
            "Terraform was interrupted after the API had accepted every request. The state has the \
             planned values, and the next plan reads the object and shows any difference.",
        );
    }

    /// Fails, so that the object is tainted, if requests were still to follow the create.
    pub(super) fn stopped_create(
        &self,
        config: &Value,
        mut state: Value,
        response: &mut CreateResponse,
    ) -> Result<(), Failure> {
        let mut due = self
            .follow_ups(When::Create)
            .any(|then| self.sent_by(then).next().is_none());
        for attribute in self
            .declaration
            .attributes
            .iter()
            .filter(|one| one.is_shown())
        {
            let is_sent_later = attribute.sent == Sent::OnUpdate
                || self.is_sent_by_follow_up(When::Create, attribute);
            if is_sent_later && !configured(attribute, config).is_null() {
                due = true;
                if !self.identity().contains(&attribute.name) {
                    put(&mut state, attribute.name, Value::Null);
                }
            }
        }
        if !due {
            return Ok(());
        }
        response.created(state);
        Err(Failure::new(
            "Terraform was interrupted before the provider sent the requests that complete the \
             new object.",
        ))
    }

    /// Fails if requests were still to follow the update, and keeps the prior values of their attributes.
    pub(super) fn stopped_update(
        &self,
        content: Content<'_>,
        state: &mut Value,
    ) -> Result<(), Failure> {
        let mut due = Vec::new();
        for then in self.follow_ups(When::Update) {
            let names = self.changes_sent_by(then, content);
            if !names.is_empty() || self.sent_by(then).next().is_none() {
                due.push(then.operation.path);
            }
            for name in names {
                put(
                    state,
                    name,
                    content.prior.attribute(name).cloned().unwrap_or_default(),
                );
            }
        }
        if self.changed_members(content.plan, content.prior).is_due() {
            due.push("the operations for its members");
        }
        match due.is_empty() {
            true => Ok(()),
            false => Err(Failure::new(format!(
                "The update was accepted, but Terraform was interrupted before the provider \
                 called {}. Apply again to make the remaining changes.",
                due.join(" and ")
            ))),
        }
    }
}
