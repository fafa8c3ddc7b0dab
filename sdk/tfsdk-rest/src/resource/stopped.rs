//! Waits that Terraform stops before the calls that follow them. The next run goes on with a wait, but
//! has no configuration to make calls from, so the state must not say that they were made.

use super::RestResource;
use crate::declaration::{Sent, When};
use crate::failure::Failure;
use crate::value::{configured, put};
use crate::wire::request::Content;
use tfsdk::Value;
use tfsdk::resource::CreateResponse;

impl RestResource {
    /// Fails, so that the object is tainted, where calls were to follow its create.
    pub(super) fn stopped_create(
        &self,
        config: &Value,
        mut state: Value,
        response: &mut CreateResponse,
    ) -> Result<(), Failure> {
        let mut due = self
            .after(When::Create)
            .any(|then| self.carried(then).next().is_none());
        for attribute in self
            .declaration
            .attributes
            .iter()
            .filter(|one| one.is_shown())
        {
            let late = attribute.sent == Sent::OnUpdate || self.follows(When::Create, attribute);
            if late && !configured(attribute, config).is_null() {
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

    /// Fails where calls were to follow an update, and leaves what they set as it was.
    pub(super) fn stopped_update(
        &self,
        content: Content<'_>,
        state: &mut Value,
    ) -> Result<(), Failure> {
        let mut due = Vec::new();
        for then in self.after(When::Update) {
            let names = self.changing(then, content);
            if !names.is_empty() || self.carried(then).next().is_none() {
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
