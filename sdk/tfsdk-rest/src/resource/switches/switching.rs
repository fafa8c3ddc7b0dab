//! Sends the switches of a create, an update or a delete. It reads the object, decides the *goal* (the values that the
//! switched attributes should end with), and sends the *route* (the sequence of switches) that leads there.
//!
//! | The plan | The server | Goal |
//! | --- | --- | --- |
//! | changes `status` to `ACTIVE` | has anything | `ACTIVE` |
//! | keeps `ACTIVE` | has `INACTIVE` since a request of this write | `ACTIVE` again |
//! | keeps `ACTIVE` | had `INACTIVE` before this write | `INACTIVE`: the plan has shown no change |

use super::declared;
use super::errors::not_found;
use super::route::{Routes, Values};
use super::wanted::wanted_values;
use crate::client::observe::Adaptation;
use crate::declaration::{Switch, When};
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::resource::RestResource;
use crate::value::at;
use crate::wire::request::{Decision, Phase};
use tfsdk::Value;

/// Sends the switches of one RPC, and tracks their values.
pub(crate) struct Switching<'a> {
    pub(super) resource: &'a RestResource,
    pub(super) exchange: &'a Exchange<'a>,
    pub(super) decision: &'a Decision,
    pub(super) routes: Routes,
    /// The values on the server, according to the last read and the switches sent since.
    pub(super) current: Values,
    /// How many writes this RPC had sent at the last read. The read is outdated once there are more.
    pub(super) writes_at_last_read: Option<usize>,
    pub(super) is_before_delete: bool,
    /// The addresses that have been in a goal. `keep_in` writes only these to the state.
    touched: Vec<&'static str>,
}

impl<'a> Switching<'a> {
    pub(crate) fn new(
        resource: &'a RestResource,
        exchange: &'a Exchange<'a>,
        decision: &'a Decision,
    ) -> Self {
        Self {
            resource,
            exchange,
            decision,
            routes: declared::routes_in(resource, decision.phase),
            current: declared::switched_values(
                resource.declaration.binding,
                decision.content().prior,
            ),
            writes_at_last_read: None,
            is_before_delete: false,
            touched: Vec::new(),
        }
    }

    /// Takes the attributes of `switch` to their wanted values, by whichever route. `object` has the planned values and
    /// the current id, and receives the secrets of the responses.
    pub(crate) async fn reach(
        &mut self,
        switch: &Switch,
        object: &mut Value,
    ) -> Result<(), Failure> {
        let is_first_after_create = self.decision.phase == Phase::Create && self.touched.is_empty();
        if is_first_after_create {
            // The server may be slow to show what the create itself has set, and a switch must not set it again.
            self.take_created_values();
            self.await_created_values(object).await?;
        }
        let exists = self.read_if_outdated(object).await?;
        if !exists {
            return Err(not_found());
        }
        let goal = self.goal(switch);
        self.touched.extend(goal.keys());
        let Some(route) = self.routes.find(&self.current, &goal) else {
            return Err(self.no_route(switch, &goal));
        };
        let start = self.current.clone();
        let followed = self.follow(&route, &goal, object).await;
        followed.map_err(|failure| self.with_progress(failure, &start))
    }

    /// Sets the values that a delete needs, such as `INACTIVE`, which are the effects of `switch`. If no route leads there,
    /// nothing is sent, and the server accepts or refuses the delete.
    pub(crate) async fn prepare_delete(
        &mut self,
        switch: &'static Switch,
        object: &mut Value,
    ) -> Result<(), Failure> {
        self.is_before_delete = true;
        let exists = self.read(object).await?;
        if !exists {
            return Ok(());
        }
        // The route may also need switches of the update, to meet the requirements of `switch`.
        self.routes = declared::routes(self.resource, When::BeforeDelete);
        self.routes
            .switches
            .extend(declared::routes(self.resource, When::Update).switches);
        let no_configured_values = Values::new();
        let goal = self.routes.effects(switch, &no_configured_values);
        self.touched.extend(goal.keys());
        let route = self.routes.find(&self.current, &goal).unwrap_or_default();
        match self.follow(&route, &goal, object).await {
            // An object that is gone needs no preparation.
            Err(failure) if failure.is_missing() => Ok(()),
            outcome => outcome,
        }
    }

    /// Gives `state` the values that the switches have reached so far.
    pub(crate) fn keep_in(&self, state: &mut Value) {
        for address in &self.touched {
            if !self.routes.has(&self.current, address, at(state, address)) {
                declared::put_switched(
                    self.resource.declaration,
                    state,
                    address,
                    self.current[address].clone(),
                );
            }
        }
    }

    /// The wanted values of the attributes that a route for `switch` may touch.
    fn goal(&self, switch: &Switch) -> Values {
        let (content, involved) = (self.decision.content(), self.routes.involved(switch));
        let baseline = self.exchange.pre_read().baseline();
        let mut goal = wanted_values(self.resource, content);
        goal.retain(|address, _| involved.contains(address));
        for (address, wanted) in &mut goal {
            let is_planned_change = wanted != at(content.prior, address);
            if is_planned_change || self.routes.has(&self.current, address, wanted) {
                continue;
            }
            // The plan keeps this value, but the server has another. It is restored only if this write has changed it,
            // which the baseline, the read before the first request, shows.
            let before_write = baseline.as_ref().map(|read| at(&read.value, address));
            let was_reset_by_this_write = before_write == Some(&*wanted);
            if was_reset_by_this_write && self.routes.leading_to(address, wanted).is_some() {
                // `wanted` stays in the goal, so the route restores it. This only reports the extra request.
                self.exchange.adapt(Adaptation::RepeatFollowUp);
            } else {
                wanted.clone_from(&self.current[address]);
            }
        }
        goal
    }

    async fn follow(
        &mut self,
        route: &[&'static Switch],
        goal: &Values,
        object: &mut Value,
    ) -> Result<(), Failure> {
        for switch in route {
            let effects = self.routes.effects(switch, goal);
            Box::pin(self.send(switch, &effects, object)).await?;
        }
        Ok(())
    }
}
