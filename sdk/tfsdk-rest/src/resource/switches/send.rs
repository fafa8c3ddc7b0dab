//! Sends the switches of one create, update or delete. A read decides which are needed, and each is followed until a read
//! shows its effect, so that the next one starts from there.

use super::route::{Routes, Values};
use crate::client::observe::Adaptation;
use crate::declaration::{Step, Switch, Switched, When};
use crate::exchange::poll::WaitFailure;
use crate::exchange::{Exchange, Reply, Retries, check_types};
use crate::failure::Failure;
use crate::resource::state::settle;
use crate::resource::waiting::{self, consistency};
use crate::resource::write::{self, Write, attempts, follow_ups};
use crate::resource::{RestResource, read, switches};
use crate::schema::timeouts::LIMIT;
use crate::value::{at, is_zero, places};
use crate::wire::request::{Decision, Phase};
use tfsdk::Value;
use tfsdk_conventions::status::{self, State};

/// The switches of one RPC, and what it knows of their values.
pub(crate) struct Switching<'a> {
    resource: &'a RestResource,
    exchange: &'a Exchange<'a>,
    decision: &'a Decision,
    routes: Routes,
    /// What the server has, by the last read and the switches since.
    current: Values,
    /// The number of writes before the last read.
    read_after: Option<usize>,
    /// The addresses that a route has had as its goal.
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
            routes: switches::routes_in(resource, decision.phase),
            current: switches::switched_values(&resource.options, decision.content().prior),
            read_after: None,
            touched: Vec::new(),
        }
    }

    /// Takes the attributes of `switch` to their wanted values. `object` has the planned values, and the keys
    /// that address it now. It gets the secrets that the responses have.
    pub(crate) async fn reach(
        &mut self,
        switch: &Switch,
        object: &mut Value,
    ) -> Result<(), Failure> {
        if self.decision.phase == Phase::Create && self.touched.is_empty() {
            self.take_created_values();
            self.await_created_values(object).await?;
        }
        if !self.read_if_outdated(object).await? {
            return Err(not_found());
        }
        let goal = self.goal(switch);
        self.touched.extend(goal.keys());
        let Some(route) = self.routes.find(&self.current, &goal) else {
            return Err(self.no_route(switch, &goal));
        };
        let found = self.current.clone();
        let followed = self.follow(&route, &goal, object).await;
        followed.map_err(|failure| self.with_progress(failure, &found))
    }

    /// Adds the values that differ from those `found` before the route, as after half a move.
    fn with_progress(&self, mut failure: Failure, found: &Values) -> Failure {
        for (address, value) in &self.current {
            if !self.routes.has(found, address, value) {
                failure = failure.and(&format!("Now {}.", self.describe(address, value)));
            }
        }
        failure
    }

    /// Sends `switch`, which precedes a delete, unless the object has its values. If its requirements cannot be met, the
    /// server judges the delete as the object is.
    pub(crate) async fn prepare_delete(
        &mut self,
        switch: &'static Switch,
        object: &mut Value,
    ) -> Result<(), Failure> {
        if !self.read(object).await? {
            return Ok(());
        }
        self.routes = switches::routes(self.resource, When::BeforeDelete);
        self.routes
            .switches
            .extend(switches::routes(self.resource, When::Update).switches);
        let goal = self.routes.effects(switch, &Values::new());
        self.touched.extend(goal.keys());
        let route = self.routes.find(&self.current, &goal).unwrap_or_default();
        match self.follow(&route, &goal, object).await {
            Err(failure) if failure.is_missing() => Ok(()),
            outcome => outcome,
        }
    }

    /// Gives `state` the values that the switches have reached so far.
    pub(crate) fn keep_in(&self, state: &mut Value) {
        for address in &self.touched {
            if !self.routes.has(&self.current, address, at(state, address)) {
                switches::put_switched(
                    self.resource.declaration,
                    state,
                    address,
                    self.current[address].clone(),
                );
            }
        }
    }

    /// Takes the values that the create has sent as stored, until a read shows others.
    fn take_created_values(&mut self) {
        let (declaration, plan) = (self.resource.declaration, self.decision.content().plan);
        for (address, value) in &mut self.current {
            let chain = places::chain(declaration.attributes, address);
            let mut create = declaration.binding.create.iter();
            let is_sent = !chain.is_empty()
                && create.any(|create| {
                    write::takes(self.resource.declaration, create, &chain, Phase::Create)
                });
            if is_sent && !at(plan, address).is_unknown() {
                value.clone_from(at(plan, address));
            }
        }
    }

    /// Reads for a while if the new object has nothing where the create has sent a value. The server may still be attaching
    /// it, and would refuse a second request.
    async fn await_created_values(&mut self, object: &Value) -> Result<(), Failure> {
        let (exchange, mut sent) = (self.exchange, self.current.clone());
        sent.retain(|_, value| !is_zero(value));
        let mut retries = Retries::new(
            exchange,
            Some(consistency::lag(self.resource.declaration, exchange)),
        );
        while self.read(object).await? {
            let is_pending = sent.keys().any(|address| self.current[address].is_null());
            if !is_pending || !retries.pause().await {
                return Ok(());
            }
        }
        Err(not_found())
    }

    /// The wanted values around `switch`. One that the plan leaves alone is put back only if this write has reset it, and
    /// otherwise ends as it was found.
    fn goal(&self, switch: &Switch) -> Values {
        let (content, involved) = (self.decision.content(), self.routes.involved(switch));
        let baseline = self.exchange.pre_read().baseline();
        let mut goal = switches::wanted_values(self.resource, content);
        goal.retain(|address, _| involved.contains(address));
        for (address, wanted) in &mut goal {
            if wanted != at(content.prior, address)
                || self.routes.has(&self.current, address, wanted)
            {
                continue;
            }
            let before = baseline.as_ref().map(|read| at(&read.value, address));
            let was_intact = before == Some(&*wanted);
            if was_intact && self.routes.leading_to(address, wanted).is_some() {
                self.exchange.adapt(Adaptation::RepeatFollowUp);
            } else {
                wanted.clone_from(&self.current[address]);
            }
        }
        goal
    }

    async fn follow(
        &mut self,
        route: &[&Switch],
        goal: &Values,
        object: &mut Value,
    ) -> Result<(), Failure> {
        for switch in route {
            let effects = self.routes.effects(switch, goal);
            Box::pin(self.send(switch, &effects, object)).await?;
        }
        Ok(())
    }

    async fn send(
        &mut self,
        switch: &Switch,
        effects: &Values,
        object: &mut Value,
    ) -> Result<(), Failure> {
        let (resource, exchange) = (self.resource, self.exchange);
        let arguments = self.arguments(switch, effects, object);
        let decision = self.decision_for(switch, &arguments);
        let write = Write::new(
            resource,
            exchange,
            switches::operation_of(resource.declaration, switch),
            &arguments,
            &decision,
        );
        let sent = attempts::send_planned(write).await;
        exchange.pre_read().expire();
        let accepted = match sent.and_then(Reply::accepted_write) {
            Ok(accepted) => accepted,
            Err(failure) => return self.unless_reached(failure, effects, object).await,
        };
        let outdated = follow_ups::take_secrets(write, &accepted, object);
        exchange.ledger().add_outdated_secrets(outdated);

        let before = self.current.clone();
        let underway = waiting::underway(
            resource.declaration,
            Step::Update,
            exchange,
            &accepted,
            &arguments,
        );
        if let Err(error) = waiting::wait(resource, exchange, &underway, object, &Value::Null).await
        {
            if !matches!(error, WaitFailure::Failed(..)) {
                resource.private.get().underway = Some(underway);
                self.current.extend(effects.clone());
            }
            // If this read fails too, the wait's error is the one to report.
            self.read(object).await.ok();
            return Err(error.failure());
        }
        self.current.extend(effects.clone());
        let is_announced = accepted.response.status == 202 && !underway.has_operations();
        match self
            .await_effects(switch, [&before, effects], is_announced, object)
            .await?
        {
            None => Ok(()),
            Some(address) => Err(self.without_effect(&accepted.call, address)),
        }
    }

    /// The values for the request. It has the value that it removes, as `DELETE /hosts/{host}/disks/{id}` does.
    fn arguments(&self, switch: &Switch, effects: &Values, object: &Value) -> Value {
        let mut arguments = object.clone();
        for address in switch.addresses() {
            let new = effects.get(address).filter(|value| !value.is_null());
            let value = new.unwrap_or(&self.current[address]);
            switches::put_switched(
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

    /// A request may fail because the object has its values by now: a response was lost, or the read before it lagged.
    async fn unless_reached(
        &mut self,
        failure: Failure,
        effects: &Values,
        object: &Value,
    ) -> Result<(), Failure> {
        let found = self.read(object).await;
        let mut effects = effects.iter();
        let is_reached =
            effects.all(|(address, value)| self.routes.has(&self.current, address, value));
        match found {
            Ok(true) if is_reached => Ok(()),
            found => Err(failure.missing(matches!(found, Ok(false)))),
        }
    }

    /// Reads until the object has the `effects`, and returns an address that has not got its value in time. A change that
    /// `is_announced` or visibly in progress has until the timeout, and any other as long as reads may lag.
    async fn await_effects(
        &mut self,
        switch: &Switch,
        [before, effects]: [&Values; 2],
        is_announced: bool,
        object: &Value,
    ) -> Result<Option<&'static str>, Failure> {
        let exchange = self.exchange;
        let mut lag = Retries::new(
            exchange,
            Some(consistency::lag(self.resource.declaration, exchange)),
        );
        let mut progress = Retries::new(exchange, exchange.context.time_left().or(Some(LIMIT)));
        loop {
            if !self.read(object).await? {
                return Err(not_found());
            }
            let has_changed =
                |address: &str| !self.routes.has(&self.current, address, &before[address]);
            let pending = effects.iter().find(|(address, value)| {
                // The comparison after the write judges how the server has stored a sent value.
                let is_rewritten = switch.effect_on(address) == Some(Switched::Configured)
                    && has_changed(address)
                    && !is_zero(&self.current[**address]);
                !is_rewritten && !self.routes.has(&self.current, address, value)
            });
            let Some((&address, _)) = pending else {
                return Ok(None);
            };
            let is_in_progress = if has_changed(address) {
                self.is_transitional(address)
            } else {
                is_announced
            };
            let retries = if is_in_progress {
                &mut progress
            } else {
                &mut lag
            };
            if !retries.pause().await {
                return Ok(Some(address));
            }
        }
    }

    /// Whether the value is neither one that a switch sets, nor a failure.
    fn is_transitional(&self, address: &str) -> bool {
        let value = &self.current[address];
        let has_failed = value.as_str().map(status::of_object) == Some(State::Failed);
        !has_failed && self.routes.leading_to(address, value).is_none()
    }

    /// Like `read`, unless nothing was written since the last one.
    async fn read_if_outdated(&mut self, object: &Value) -> Result<bool, Failure> {
        let writes = self.exchange.ledger().entries().len();
        if self.read_after == Some(writes) {
            return Ok(true);
        }
        let baseline = self.exchange.pre_read().baseline();
        match baseline {
            Some(read) if writes == 0 && !read::has_further_reads(self.resource.declaration) => {
                self.take(&read.value);
                Ok(true)
            }
            _ => self.read(object).await,
        }
    }

    /// Takes the values that reads show from the server. Returns whether the object exists.
    async fn read(&mut self, object: &Value) -> Result<bool, Failure> {
        let (resource, exchange) = (self.resource, self.exchange);
        if resource.declaration.binding.read.is_none() {
            return Ok(true);
        }
        let found = match self.decision.phase {
            Phase::Create => {
                Box::pin(consistency::fetch_new(
                    resource.declaration,
                    exchange,
                    object,
                ))
                .await?
            }
            Phase::Update => Box::pin(read::fetch(resource.declaration, exchange, object)).await?,
        };
        let Some(found) = found else {
            return Ok(false);
        };
        check_types(exchange, &found)?;
        self.take(&found.value);
        Ok(true)
    }

    fn take(&mut self, stored: &Value) {
        // The server may spell an unchanged value in its own way.
        let prior = self.decision.content().prior;
        let refreshed = settle::refreshed(self.resource, prior, stored.clone());
        for (address, value) in &mut self.current {
            if self.routes.is_read(address) {
                let known = at(prior, address);
                let is_unchanged = !known.is_null()
                    && !at(stored, address).is_null()
                    && known == at(&refreshed, address);
                value.clone_from(if is_unchanged {
                    known
                } else {
                    at(stored, address)
                });
            }
        }
        self.read_after = Some(self.exchange.ledger().entries().len());
    }

    /// "`status` is "ACTIVE"", without the value of a secret.
    fn describe(&self, address: &str, value: &Value) -> String {
        let chain = places::chain(self.routes.attributes, address);
        if chain.iter().any(|attribute| attribute.sensitive) {
            return format!("`{address}` is (sensitive value)");
        }
        format!("`{address}` is {}", self.exchange.shown(value))
    }

    fn no_route(&self, switch: &Switch, goal: &Values) -> Failure {
        let involved = self.routes.involved(switch).into_iter();
        let found = involved.map(|address| self.describe(address, &self.current[address]));
        let wanted = goal
            .iter()
            .map(|(address, value)| self.describe(address, value));
        Failure::new(format!(
            "No operation leads from an object whose {} to one whose {}.",
            Vec::from_iter(found).join(" and "),
            Vec::from_iter(wanted).join(" and ")
        ))
        .advise(
            "If the object is still changing, apply again later. Otherwise configure all of these arguments, with \
             values that the API can reach.",
        )
    }

    fn without_effect(&self, call: &str, address: &str) -> Failure {
        let found = self.describe(address, &self.current[address]);
        Failure::new(format!("{call} was accepted, but {found} afterwards."))
            .advise("Check the object in the API, then plan and apply again.")
            .for_maintainer(
                "check this request's `sets` in the mapping. If its effect takes longer, state a `wait`, or raise \
                 `read_retry` under `consistency`.",
            )
    }
}

fn not_found() -> Failure {
    Failure::new("The API reports that the object does not exist.")
        .advise("Plan and apply again to recreate it.")
        .missing(true)
}
