//! Sends one switch, and reads until the object shows its effect, so that the next switch starts from there.
//!
//! ```text
//! POST /servers/7/start    202
//! GET  /servers/7          "status": "STARTING"    in progress: wait until the timeout
//! GET  /servers/7          "status": "RUNNING"     done
//! ```
//!
//! If nothing shows progress, the wait ends with an error once reads can no longer lag.

use super::declared;
use super::errors::not_found;
use super::route::Values;
use super::switching::Switching;
use crate::declaration::{Step, Switch, Switched};
use crate::exchange::poll::WaitFailure;
use crate::exchange::{Reply, Retries};
use crate::failure::Failure;
use crate::resource::waiting::{self, consistency};
use crate::resource::write::{Write, attempts, follow_ups};
use crate::schema::timeouts::LIMIT;
use crate::value::is_zero;
use crate::wire::request::{Decision, Phase};
use tfsdk::Value;
use tfsdk_conventions::status::{self, Activity};

/// A switch that the server has accepted.
struct SentSwitch<'a> {
    switch: &'a Switch,
    /// The values before the request.
    before: Values,
    effects: &'a Values,
    /// Whether the response was a 202 without a task to poll, so that the change may begin much later.
    is_deferred: bool,
}

impl Switching<'_> {
    /// Sends `switch`, and waits until the server has the values in `effects`. `object` has the id and the other values for
    /// the request, and receives the secrets of the response.
    pub(super) async fn send(
        &mut self,
        switch: &'static Switch,
        effects: &Values,
        object: &mut Value,
    ) -> Result<(), Failure> {
        let (resource, exchange) = (self.resource, self.exchange);
        let arguments = self.arguments(switch, effects, object);
        let decision = self.decision_for(switch, &arguments);
        let write = Write::new(resource, exchange, &switch.operation, &arguments, &decision);
        let sent = attempts::send_planned(write).await;
        // The switch may have changed the object, so the next write must read it again.
        exchange.pre_read().expire();
        let accepted = match sent.and_then(Reply::accepted_write) {
            Ok(accepted) => accepted,
            Err(failure) => return self.unless_reached(failure, effects, object).await,
        };
        let outdated_secrets = follow_ups::take_secrets(write, &accepted, object);
        exchange.ledger().add_outdated_secrets(outdated_secrets);

        let before = self.current.clone();
        // First come the waits of the step, such as polling a task that the response names.
        let underway = waiting::underway_after_follow_up(
            resource,
            self.step(),
            exchange,
            &accepted,
            &arguments,
        );
        let no_prior_state = &Value::Null;
        match waiting::wait(resource, exchange, &underway, object, no_prior_state).await {
            Ok(_) => {}
            // An object whose status is a failure can still be deleted.
            Err(WaitFailure::Failed(_, Some(_))) if self.is_before_delete => {}
            Err(error) => {
                // After a timeout or an interruption the change goes on, and the next run resumes the wait.
                if !matches!(error, WaitFailure::Failed(..)) {
                    self.current.extend(effects.clone());
                }
                // If this read fails too, the wait's error is the one to report.
                self.read(object).await.ok();
                return Err(error.failure());
            }
        }
        // The reads below correct these values, except those that no read returns.
        self.current.extend(effects.clone());
        let is_deferred = accepted.response.status == 202 && !underway.has_tasks();
        let sent = SentSwitch {
            switch,
            before,
            effects,
            is_deferred,
        };
        match self.await_effects(&sent, object).await? {
            None => Ok(()),
            Some(address) => Err(self.without_effect(&accepted.call, address)),
        }
    }

    /// The step whose waits follow a switch. Without the safeguard `KnownOutcomes`, each counts as an update.
    fn step(&self) -> Step {
        match self.decision.phase {
            _ if !self.exchange.is_strict() => Step::Update,
            _ if self.is_before_delete => Step::Delete,
            Phase::Create => Step::Create,
            Phase::Update => Step::Update,
        }
    }

    /// The values for the request: `object` with the `effects`. A value that the switch clears stays, because
    /// `DELETE /hosts/{host}/disks/{id}` needs the old host.
    fn arguments(&self, switch: &Switch, effects: &Values, object: &Value) -> Value {
        let mut arguments = object.clone();
        for address in switch.addresses() {
            let new = effects.get(address).filter(|value| !value.is_null());
            let value = new.unwrap_or(&self.current[address]);
            declared::put_switched(
                self.resource.declaration,
                &mut arguments,
                address,
                value.clone(),
            );
        }
        arguments
    }

    /// The update from the current values to `arguments`.
    fn decision_for(&self, switch: &Switch, arguments: &Value) -> Decision {
        let mut decision = self.decision.keeping(arguments.clone());
        for address in switch.addresses() {
            decision.assume(address, self.current[address].clone());
        }
        decision
    }

    /// Returns `failure`, unless a read shows the `effects` anyway: a response was lost, or the read before the request lagged.
    async fn unless_reached(
        &mut self,
        failure: Failure,
        effects: &Values,
        object: &Value,
    ) -> Result<(), Failure> {
        let exists = self.read(object).await;
        let is_reached = effects
            .iter()
            .all(|(address, value)| self.routes.has(&self.current, address, value));
        match exists {
            Ok(true) if is_reached => Ok(()),
            _ => {
                let is_gone = matches!(exists, Ok(false));
                Err(failure.missing(is_gone))
            }
        }
    }

    /// Reads until the object has the effects of `sent`. Returns an address that has not got its value in time.
    async fn await_effects(
        &mut self,
        sent: &SentSwitch<'_>,
        object: &Value,
    ) -> Result<Option<&'static str>, Failure> {
        let exchange = self.exchange;
        let mut while_lagging = Retries::new(
            exchange,
            Some(consistency::lag(self.resource.declaration, exchange)),
        );
        let mut until_timeout =
            Retries::new(exchange, exchange.context.time_left().or(Some(LIMIT)));
        loop {
            if !self.read(object).await? {
                return Err(not_found());
            }
            let Some(address) = self.pending_effect(sent) else {
                return Ok(None);
            };
            let retries = if self.is_in_progress(sent, address) {
                &mut until_timeout
            } else {
                &mut while_lagging
            };
            if !retries.pause().await {
                return Ok(Some(address));
            }
        }
    }

    /// The first address that does not have the effect of `sent` yet.
    fn pending_effect(&self, sent: &SentSwitch<'_>) -> Option<&'static str> {
        let mut effects = sent.effects.iter();
        let pending = effects.find(|(address, value)| {
            !self.is_rewritten(sent, address) && !self.routes.has(&self.current, address, value)
        });
        pending.map(|(address, _)| *address)
    }

    /// Whether the server has stored the configured value in any form, as when `host = "a"` comes back as the host's id.
    /// That ends the wait. The comparison after the write warns if the two may differ.
    fn is_rewritten(&self, sent: &SentSwitch<'_>, address: &str) -> bool {
        sent.switch.effect_on(address) == Some(Switched::Configured)
            && self.has_changed(sent, address)
            && !is_zero(&self.current[address])
    }

    /// Whether the server is still working: the value has become one such as `STARTING`, or is unchanged after a 202.
    fn is_in_progress(&self, sent: &SentSwitch<'_>, address: &str) -> bool {
        if self.has_changed(sent, address) {
            self.is_transitional(address)
        } else {
            sent.is_deferred
        }
    }

    fn has_changed(&self, sent: &SentSwitch<'_>, address: &str) -> bool {
        !self
            .routes
            .has(&self.current, address, &sent.before[address])
    }

    /// Whether the current value is one such as `STARTING`: no switch sets it, and it is not a failure.
    fn is_transitional(&self, address: &str) -> bool {
        let value = &self.current[address];
        let has_failed = value.as_str().map(status::activity) == Some(Activity::Failed);
        !has_failed && self.routes.leading_to(address, value).is_none()
    }
}
