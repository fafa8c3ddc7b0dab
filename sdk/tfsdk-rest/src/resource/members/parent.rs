//! Gives the requests for elements access to their *parent*, the object that has the collection. It reads the parent,
//! runs the parent's waits after a request, and words the error for an element:
//!
//! ```text
//! … "bob" was not added to `users`. The state has the changes that succeeded before it.
//! ```

use crate::declaration::{Attribute, Resource, Step};
use crate::exchange::poll::WaitFailure;
use crate::exchange::{Accepted, Exchange, check_types};
use crate::failure::{Failure, Observation, Stop, Trait};
use crate::resource::RestResource;
use crate::resource::waiting::{self, consistency};
use crate::wire::request::{Content, Decision, Phase};
use crate::wire::response::Decoded;
use tfsdk::Value;

/// A create or an update whose main request has been sent.
#[derive(Clone, Copy)]
pub(crate) struct ParentWrite<'a> {
    pub resource: &'a RestResource,
    pub exchange: &'a Exchange<'a>,
    /// The configuration, plan and prior state of the RPC.
    pub content: Content<'a>,
    pub decision: &'a Decision,
    /// The parent's values so far, including its id.
    pub object: &'a Value,
}

impl ParentWrite<'_> {
    /// Waits for whatever the `accepted` request for an element has started, such as a task.
    pub(super) async fn wait_for(self, accepted: &Accepted) -> Result<(), Failure> {
        let step = match self.decision.phase {
            Phase::Create => Step::Create,
            Phase::Update => Step::Update,
        };
        let waited =
            waiting::await_follow_up(self.resource, self.exchange, step, accepted, self.object);
        Box::pin(waited).await.map_err(WaitFailure::failure)
    }
}

/// Reads the parent. Its main request may have added elements, such as the user who has created it.
pub(super) async fn read_parent(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    parent: &Value,
) -> Result<Decoded, Failure> {
    let Some(stored) = consistency::fetch_new(declaration, exchange, parent).await? else {
        return Err(Failure::new(
            "The API reports that the object does not exist, so its members were not \
                 changed. Plan and apply again to recreate it.",
        ));
    };
    check_types(exchange, &stored)?;
    Ok(stored)
}

/// Adds to `failure` whether the `change` of `element`, such as "added to `users`", may have happened.
pub(super) fn explain_edit(
    failure: Failure,
    element: &str,
    change: &str,
    may_be_applied: bool,
) -> Failure {
    let outcome = match may_be_applied || failure.follows_doubtful_attempt() {
        true => "may or may not have been",
        false => "was not",
    };
    failure.and(&format!(
        "{element} {outcome} {change}. The state has the changes that succeeded before it."
    ))
}

/// The error that keeps the old elements of `collection`, because reads lack one that was to take their place.
pub(super) fn unshown_addition(declaration: &Resource, collection: &'static Attribute) -> Failure {
    let name = collection.name;
    let text = format!(
        "The API accepted a new element of `{name}`, but does not show it. So the provider has not sent the remaining \
         removals. Check that the API knows each configured element, then apply again."
    );
    let failure = Failure::of_attribute(name, text).stopping(Stop::UnconfirmedElement);
    failure.suggest_if(
        "the API only shows new elements late",
        declaration.type_name,
        &Observation::NewObjectNotFound,
    )
}

/// The error for a new or updated element of `list` whose `member` the server has not stored as planned.
pub(super) fn contradicted_element(
    declaration: &Resource,
    list: &'static Attribute,
    member: &Attribute,
) -> Failure {
    let address = format!("{}.{}", list.name, member.name);
    let text = format!(
        "The API returns another value for `{address}` than was planned. So the provider has not sent the remaining \
         removals. Run `terraform plan` to see it, and configure a value that the API keeps."
    );
    let failure = Failure::new(text).stopping(Stop::UnconfirmedElement);
    failure.suggest_if(
        "the API applies this value, but its responses do not show that",
        declaration.type_name,
        &Observation::Attribute(address, Trait::NeverShown),
    )
}
