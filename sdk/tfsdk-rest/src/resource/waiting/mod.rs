//! Waiting for what the API does in its own time: operations, states of objects, objects that go.

mod consistency;
pub(super) use consistency::Sought;
mod lingering;
mod steps;

use super::RestResource;
use crate::declaration::{Sign, Step, Wait};
use crate::exchange::poll::judge::{self, Verdict};
use crate::exchange::poll::{
    FAILED, Polled, STANDARD, WaitFailure, addresses, at, track, undeclared, until, waiter,
};
use crate::exchange::{Accepted, Exchange};
use crate::failure::Failure;
use crate::private_state::Underway;
use crate::value::{fill, from_text, look_up, put};
use crate::wire::location;
use crate::wire::request::{argument, parameter_attribute};
use crate::wire::response::{self, Decoded};
use std::time::{Duration, Instant};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// What was waited for is done.
#[derive(Debug, Default)]
pub(super) struct Done {
    /// The object as it was read last, where it was.
    pub object: Option<Decoded>,
    /// What the operations that are done tell of the object.
    pub told: Vec<Json>,
    /// The last response of each of them.
    pub finished: Vec<Json>,
    /// Whether an operation was taken for done without saying so.
    pub presumed: bool,
}

/// How long an object that is being made may not be found, where nothing else is declared.
const NOT_FOUND: Duration = Duration::from_secs(30);
impl RestResource {
    fn waits(&self, step: Step) -> impl Iterator<Item = (usize, &'static Wait)> + use<> {
        let waits = self.declaration.binding.waits.iter().enumerate();
        waits.filter(move |(_, wait)| wait.is_after(step))
    }

    /// The call whose server and credentials the operations of a step have.
    fn call_of(&self, step: Step) -> Option<&'static crate::declaration::Operation> {
        let binding = self.declaration.binding;
        match step {
            Step::Create => binding.create.as_ref(),
            Step::Read => binding.read.as_ref(),
            Step::Update => binding.update.as_ref(),
            Step::Delete => binding.delete.as_ref(),
        }
    }

    /// The declared ones come first.
    fn wait_of(&self, index: usize) -> Option<&'static Wait> {
        let waits = self.declaration.binding.waits;
        waits
            .iter()
            .chain(STANDARD)
            .chain([&undeclared::TASK])
            .nth(index)
    }

    /// Whether the answer to a create is that of an operation, which alone tells of the object.
    pub(super) fn is_told_by_operation(&self, underway: &Underway) -> bool {
        let waits = self.declaration.binding.waits;
        let mut operations = underway.operations.iter();
        operations.any(|(index, _)| {
            waits
                .get(*index)
                .is_some_and(|wait| !wait.result.is_empty())
        })
    }

    /// Whether the declaration or the response names something to wait for.
    pub(super) fn is_waited_for(&self, underway: &Underway) -> bool {
        let mut waits = self.waits(underway.step);
        underway.has_operations() || waits.any(|(_, wait)| !wait.is_of_operation())
    }

    /// What an accepted call of `operation` has begun.
    pub(super) fn underway(
        &self,
        step: Step,
        exchange: &Exchange<'_>,
        accepted: &Accepted,
        known: &Value,
    ) -> Underway {
        let json = response::parse_quietly(&accepted.response.body);
        let header = |name: &str| accepted.response.header(name);
        let operations = self.waits(step).flat_map(|(index, wait)| {
            let found = addresses(wait, header, json.as_ref(), known);
            found.into_iter().map(move |address| (index, address))
        });
        let mut operations: Vec<_> = operations.collect();
        if operations.is_empty() && accepted.response.status == 202 {
            let declared = self.declaration.binding.waits.len();
            let found = STANDARD.iter().enumerate().find_map(|(index, wait)| {
                let found = addresses(wait, header, None, known);
                Some((declared + index, found.into_iter().next()?))
            });
            let task = || {
                let url =
                    undeclared::task_url(header("Location"), json.as_ref(), self.item_path()?)?;
                Some((declared + STANDARD.len(), url))
                    .filter(|_| self.waits(step).all(|(_, wait)| wait.sign == Sign::Gone))
            };
            operations.extend(found.or_else(task));
        }
        // Addresses may end up in the state.
        let signing = self.call_of(step).map_or(&[][..], |call| call.signing);
        for (_, address) in &mut operations {
            *address = exchange.client.unsigned(signing, address);
        }
        Underway {
            step,
            operations,
            retry_after: exchange.asked_pause(),
            has_finished: false,
        }
    }

    /// Waits until all of `underway` is done. `known` leads to the object; `before` is what its
    /// state was before the step.
    pub(super) async fn wait(
        &self,
        exchange: &Exchange<'_>,
        underway: &Underway,
        known: &Value,
        before: &Value,
    ) -> Result<Done, WaitFailure> {
        let mut known = known.clone();
        let mut done = self.wait_for_operations(exchange, underway).await?;
        self.take_told(&mut known, &done.told);
        // Nothing to read it by: whoever waits finds it in another way, or says so.
        if underway.has_operations() && !self.missing_identity(&known).is_empty() {
            return Ok(done);
        }
        let mut asked = underway.retry_after.filter(|_| !underway.has_operations());
        for (_, wait) in self
            .waits(underway.step)
            .filter(|(_, wait)| !wait.is_of_operation())
        {
            let waiter = waiter(
                self.awaited(wait, underway.step),
                wait,
                exchange,
                asked.take(),
            );
            let looks = Looks {
                wait,
                step: underway.step,
                before: state_of(wait, before),
            };
            done.object = self.look(exchange, waiter, &looks, &known).await?;
        }
        Ok(done)
    }

    pub(super) async fn wait_for_operations(
        &self,
        exchange: &Exchange<'_>,
        underway: &Underway,
    ) -> Result<Done, WaitFailure> {
        let mut done = Done::default();
        let mut asked = underway.retry_after;
        let Some(call) = self.call_of(underway.step) else {
            return Ok(done);
        };
        for (index, address) in &underway.operations {
            let Some(wait) = self.wait_of(*index) else {
                continue;
            };
            let what = format!("the operation on {} to finish", self.declaration.type_name);
            let waiter = waiter(what, wait, exchange, asked.take());
            let last = track(exchange, waiter, wait, (call, address), None).await?;
            done.presumed |= last.is_none();
            let result = last
                .as_ref()
                .and_then(|last| at(last, wait.result).into_iter().next());
            done.told
                .extend(result.filter(|result| !result.is_null()).cloned());
            done.finished.extend(last);
        }
        Ok(done)
    }

    /// Reads the object until it is as it should be.
    async fn look(
        &self,
        exchange: &Exchange<'_>,
        waiter: tfsdk::wait::Wait,
        looks: &Looks,
        known: &Value,
    ) -> Result<Option<Decoded>, WaitFailure> {
        let started = Instant::now();
        let retry = self.declaration.binding.consistency;
        let retry = retry.map_or(NOT_FOUND, |consistency| consistency.read_retry);
        let watched = match looks.wait.sign {
            Sign::Attribute(name) => name,
            _ => "",
        };
        let ask = || async {
            let decoded = match self.fetch_with(exchange, known, watched).await {
                Err(failure)
                    if looks.step == Step::Delete
                        && Box::pin(self.means_gone(exchange, &failure, known)).await =>
                {
                    return Polled::Done(None);
                }
                Err(failure) => return failure.into(),
                Ok(None) if looks.step == Step::Delete => return Polled::Done(None),
                Ok(None) if started.elapsed() < retry => {
                    return Polled::Unreadable("the API does not find the object.".to_owned());
                }
                Ok(None) => {
                    return Polled::Failed(WaitFailure::Fault(Failure::new(
                        "The request was accepted, but the API reports that the object does not \
                         exist. Check in the API whether it failed or was deleted, and then run \
                         `terraform plan`.",
                    )));
                }
                Ok(Some(decoded)) => decoded,
            };
            match looks.judge(&decoded.value) {
                Verdict::Done => Polled::Done(Some(decoded)),
                Verdict::Pending(state) => Polled::Pending(state),
                Verdict::Failed(state, message) => {
                    let Sign::Attribute(name) = looks.wait.sign else {
                        return Polled::Pending(state);
                    };
                    let said = message.map(|said| format!(": {}", exchange.shown_text(&said)));
                    let failure = Failure::new(format!(
                        "The request was accepted, but the operation failed: `{name}` is `{}`{}",
                        exchange.shown_text(&state),
                        said.as_deref().unwrap_or(".")
                    ))
                    .or_advise(FAILED);
                    let error = WaitFailure::Failed(failure, Some(Box::new(decoded)));
                    Polled::Failed(error)
                }
                Verdict::Silent => Polled::Pending("still exists".to_owned()),
            }
        };
        until(exchange, waiter, ask).await
    }

    /// In words that go on from "waited for".
    fn awaited(&self, wait: &Wait, step: Step) -> String {
        let name = self.declaration.type_name;
        match wait.sign {
            Sign::Attribute(attribute) if step != Step::Delete => {
                let states = wait.done.join("` or `");
                format!("`{attribute}` of {name} to be `{states}`")
            }
            _ => format!("{name} to be deleted"),
        }
    }

    /// Takes from what operations tell how the object is found: the object, or its address.
    pub(super) fn take_told(&self, known: &mut Value, told: &[Json]) {
        let binding = self.declaration.binding;
        let attributes = self.declaration.attributes;
        for told in told {
            if let Some(address) = told.as_str() {
                let read = binding.read.as_ref().or(binding.delete.as_ref());
                let found = read.map(|read| location::parameters(read.path, address));
                for (parameter, text) in found.unwrap_or_default() {
                    let name = parameter_attribute(&parameter, attributes, binding.path_parameters);
                    let attribute = attributes.iter().find(|one| Some(one.name) == name);
                    if let Some(attribute) = attribute.filter(|one| is_open(known, one.name)) {
                        put(known, attribute.name, from_text(&attribute.kind, &text));
                    }
                }
            } else {
                let object = response::decode(attributes, told, "").value;
                let identity = self.identity();
                for name in &identity {
                    if is_open(known, name) {
                        put(known, name, Value::Null);
                    }
                }
                fill(known, &identity, &object);
            }
        }
    }
}

fn is_open(known: &Value, name: &str) -> bool {
    look_up(known, name).is_none_or(|value| value.is_null() || value.is_unknown())
}

/// What to look for in an object.
struct Looks {
    wait: &'static Wait,
    step: Step,
    /// Its state before the step: a failure of earlier is none of the step's.
    before: Option<String>,
}

impl Looks {
    fn judge(&self, object: &Value) -> Verdict {
        let Some(state) = state_of(self.wait, object) else {
            return match self.wait.sign {
                Sign::Attribute(name) => Verdict::Pending(format!("`{name}` has no value")),
                _ => Verdict::Silent,
            };
        };
        let message = look_up(object, self.wait.message).and_then(argument);
        let message = message.filter(|_| !self.wait.message.is_empty());
        match judge::of_state(self.wait, &state, message) {
            // A deleted object is done when it is gone.
            Verdict::Done if self.step == Step::Delete => Verdict::Pending(state),
            Verdict::Failed(..)
                if self.step == Step::Delete && self.before.as_ref() == Some(&state) =>
            {
                Verdict::Pending(state)
            }
            verdict => verdict,
        }
    }
}

fn state_of(wait: &Wait, object: &Value) -> Option<String> {
    match wait.sign {
        Sign::Attribute(name) => look_up(object, name).and_then(argument),
        _ => None,
    }
}
