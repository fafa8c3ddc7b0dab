//! Waits after a create, an update or a delete, as the resource's `waits` declare: polls asynchronous operations, then
//! reads the object until its status is final or it is gone. [`Underway`] lists what is pending, and is saved in the
//! private state if the wait is interrupted.
//!
//! | Question | Module |
//! | --- | --- |
//! | What does an RPC leave in the state when its wait fails or is interrupted? | `steps` |
//! | How long are reads retried while replicas lag? | `consistency` |
//! | Is a write refused only because the API does not see a new object yet? | `references` |
//! | When is a deleted object gone, if no wait is declared? | `lingering` |

pub(crate) mod consistency;
pub(crate) mod lingering;
pub(crate) mod references;
pub(crate) mod steps;

pub(crate) use consistency::Sought;

use super::plan::provider_defaults;
use super::{RestResource, absence, identity, read};
use crate::declaration::Resource;
use crate::declaration::{Sign, Step, Wait};
use crate::exchange::poll::judge::{self, Verdict};
use crate::exchange::poll::{
    FAILED, Polled, STANDARD, Task, WaitFailure, at, operation_urls, track, undeclared, until,
    waiter,
};
use crate::exchange::{Accepted, Exchange};
use crate::failure::Failure;
use crate::private_state::Underway;
use crate::value::{declared, fill, from_text, is_empty, look_up, put, put_into};
use crate::wire;
use crate::wire::location;
use crate::wire::request::{argument, parameter_attribute};
use crate::wire::response::{self, Decoded};
use std::time::{Duration, Instant};
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::fold;

#[derive(Debug, Default)]
pub(crate) struct Done {
    /// The object as last read, if the wait read it.
    pub object: Option<Decoded>,
    /// The results of the finished operations: each is the object, its URL or its id.
    pub results: Vec<Json>,
    /// The last response of each operation.
    pub finished: Vec<Json>,
    /// Whether an operation was presumed finished without reporting that.
    pub presumed: bool,
}

/// How long a new object may be missing from reads, unless the resource declares a time.
const NOT_FOUND: Duration = Duration::from_secs(30);
fn waits(
    declaration: &'static Resource,
    step: Step,
) -> impl Iterator<Item = (usize, &'static Wait)> + use<> {
    let binding = declaration.binding;
    // Without an update, a declaration has no waits for one, although follow-up requests change the object.
    let is_like_create = step == Step::Update && binding.update.is_none();
    let waits = binding.waits.iter().enumerate();
    waits.filter(move |(_, wait)| {
        wait.is_after(step) || is_like_create && wait.is_after(Step::Create)
    })
}

/// The request of `step`, whose server and credentials are also used for polling.
fn request_of(
    declaration: &'static Resource,
    step: Step,
) -> Option<&'static crate::declaration::Operation> {
    let binding = declaration.binding;
    match step {
        Step::Create => binding.create.as_ref(),
        Step::Read => binding.read.as_ref(),
        Step::Update => binding.update.as_ref().or(binding.create.as_ref()),
        Step::Delete => binding.delete.as_ref(),
    }
}

/// The wait with this index: the declared ones come first, then the built-in ones.
fn wait_of(declaration: &'static Resource, index: usize) -> Option<&'static Wait> {
    let declared = declaration.binding.waits.iter();
    declared
        .chain(STANDARD)
        .chain([&undeclared::TASK])
        .nth(index)
}

/// Whether the create's response is an asynchronous operation, and only its result identifies the object.
pub(super) fn is_identified_by_operation(
    declaration: &'static Resource,
    underway: &Underway,
) -> bool {
    let waits = declaration.binding.waits;
    let mut awaited = underway
        .operations
        .iter()
        .filter_map(|(index, _)| waits.get(*index));
    awaited.any(|wait| !wait.result.is_empty())
}

/// Whether the declaration or the response names something to wait for.
pub(super) fn is_waited_for(declaration: &'static Resource, underway: &Underway) -> bool {
    let mut waits = waits(declaration, underway.step);
    underway.has_operations() || waits.any(|(_, wait)| !wait.is_of_operation())
}

/// Collects the asynchronous operations that an accepted request has started.
pub(super) fn underway(
    declaration: &'static Resource,
    step: Step,
    exchange: &Exchange<'_>,
    accepted: &Accepted,
    known: &Value,
) -> Underway {
    let json = response::parse_quietly(&accepted.response.body);
    let header = |name: &str| accepted.response.header(name);
    let operations = waits(declaration, step).flat_map(|(index, wait)| {
        let found = operation_urls(wait, header, json.as_ref(), known);
        found.into_iter().map(move |address| (index, address))
    });
    let mut operations: Vec<_> = operations.collect();
    if operations.is_empty() && accepted.response.status == 202 {
        let declared = declaration.binding.waits.len();
        let found = STANDARD.iter().enumerate().find_map(|(index, wait)| {
            let found = operation_urls(wait, header, None, known);
            Some((declared + index, found.into_iter().next()?))
        });
        let task = || {
            let is_reference =
                |name: &str, url: &str| links_to_resource(declaration, exchange, name, url);
            let (location, item) = (header("Location"), identity::item_path(declaration)?);
            let url = undeclared::task_url(location, json.as_ref(), item, is_reference)?;
            Some((declared + STANDARD.len(), url))
                .filter(|_| waits(declaration, step).all(|(_, wait)| wait.sign == Sign::Gone))
        };
        operations.extend(found.or_else(task));
    }
    // Remove credentials from the URLs, which may be saved in the state.
    let signing = request_of(declaration, step).map_or(&[][..], |call| call.signing);
    for (_, address) in &mut operations {
        *address = exchange.client.without_credentials(signing, address);
    }
    Underway {
        step,
        operations,
        retry_after: exchange.asked_pause(),
        has_finished: false,
    }
}

/// Whether a property of the object itself has the URL of another resource's object, such as a user's job.
fn links_to_resource(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    property: &str,
    url: &str,
) -> bool {
    let mut attributes = declaration.attributes.iter();
    let resources = exchange
        .client
        .provider
        .into_iter()
        .flat_map(|one| one.resources);
    let mut reads = resources.filter_map(|one| one.binding.read.as_ref());
    attributes.any(|one| fold(one.name) == fold(property))
        && reads.any(|read| !location::parameters(read.path, url).is_empty())
}

/// Waits for all of `underway`. `known` identifies the object, and `before` is its state before the step.
pub(super) async fn wait(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    underway: &Underway,
    known: &Value,
    before: &Value,
) -> Result<Done, WaitFailure> {
    let declaration = resource.declaration;
    let mut known = known.clone();
    let mut done = wait_for_operations(resource, exchange, underway, &known).await?;
    take_ids_from_results(declaration, exchange, &mut known, &done.results);
    // Without an id the object cannot be polled. The caller searches for it, or reports an error.
    if underway.has_operations() && !identity::missing_identity(declaration, &known).is_empty() {
        return Ok(done);
    }
    let mut retry_after = underway.retry_after.filter(|_| !underway.has_operations());
    let waits = waits(declaration, underway.step);
    for (_, wait) in waits.filter(|(_, wait)| !wait.is_of_operation()) {
        let what = describe_wait(declaration, wait, underway.step);
        let waiter = waiter(what, wait, exchange, retry_after.take());
        let condition = Condition {
            wait,
            step: underway.step,
            before: status_of(wait, before),
        };
        done.object = poll_object(resource, exchange, waiter, &condition, &known).await?;
    }
    Ok(done)
}

/// Polls each asynchronous operation of `underway` until it ends, and returns their results.
pub(super) async fn wait_for_operations(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    underway: &Underway,
    known: &Value,
) -> Result<Done, WaitFailure> {
    let declaration = resource.declaration;
    let mut done = Done::default();
    let mut retry_after = underway.retry_after;
    let Some(call) = request_of(declaration, underway.step) else {
        return Ok(done);
    };
    for (index, address) in &underway.operations {
        let Some(wait) = wait_of(declaration, *index) else {
            continue;
        };
        let what = format!("the operation on {} to finish", declaration.type_name);
        let waiter = waiter(what, wait, exchange, retry_after.take());
        let task = Task {
            call,
            address,
            scopes: provider_defaults::scopes(resource),
            arguments: known,
        };
        let last = track(exchange, waiter, wait, task, None).await?;
        done.presumed |= last.is_none();
        let result = last.iter().flat_map(|last| at(last, wait.result)).next();
        let result = result.filter(|result| !result.is_null());
        done.results.extend(result.cloned());
        done.finished.extend(last);
    }
    Ok(done)
}

/// Reads the object until `condition` is satisfied.
async fn poll_object(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    waiter: tfsdk::wait::Wait,
    condition: &Condition,
    known: &Value,
) -> Result<Option<Decoded>, WaitFailure> {
    let started = Instant::now();
    let retry = resource.declaration.binding.consistency;
    let retry = retry.map_or(NOT_FOUND, |consistency| consistency.read_retry);
    let watched = match condition.wait.sign {
        Sign::Attribute(name) => name,
        _ => "",
    };
    let ask = || async {
        let decoded = match Box::pin(read::fetch_with(
            resource.declaration,
            exchange,
            known,
            watched,
        ))
        .await
        {
            Err(failure)
                if condition.step == Step::Delete
                    && Box::pin(absence::means_gone(resource, exchange, &failure, known)).await =>
            {
                return Polled::Done(None);
            }
            Err(failure) => return failure.into(),
            Ok(None) if condition.step == Step::Delete => return Polled::Done(None),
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
        match condition.judge(&decoded.value) {
            Verdict::Done => Polled::Done(Some(decoded)),
            Verdict::Pending(state) => Polled::Pending(state),
            Verdict::Failed(state, message) => {
                let Sign::Attribute(name) = condition.wait.sign else {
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
            Verdict::NoStatus => Polled::Pending("still exists".to_owned()),
        }
    };
    until(exchange, waiter, ask).await
}

/// Describes the wait for messages, as the continuation of "waited for".
fn describe_wait(declaration: &'static Resource, wait: &Wait, step: Step) -> String {
    let name = declaration.type_name;
    match wait.sign {
        Sign::Attribute(attribute) if step != Step::Delete => {
            let states = wait
                .done
                .iter()
                .map(|state| if state.is_empty() { "null" } else { state });
            let states = Vec::from_iter(states).join("` or `");
            format!("`{attribute}` of {name} to be `{states}`")
        }
        _ => format!("{name} to be deleted"),
    }
}

/// Fills the missing ids of `known` from the results of operations.
pub(super) fn take_ids_from_results(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &mut Value,
    results: &[Json],
) {
    let binding = declaration.binding;
    let attributes = declaration.attributes;
    for result in results {
        if let Some(id) = result.scalar_text().filter(|text| is_plain_id(text)) {
            let own = wire::identity(declaration)
                .pop()
                .filter(|name| is_missing(known, name));
            if let Some((name, attribute)) =
                own.zip(own.and_then(|name| declared(attributes, name)))
            {
                put_into(attributes, known, name, from_text(&attribute.kind, &id));
            }
        } else if let Some(address) = result.as_str() {
            let read = binding.read.as_ref().or(binding.delete.as_ref());
            let found = read.map(|read| location::parameters(read.path, address));
            for (parameter, text) in found.unwrap_or_default() {
                let name = parameter_attribute(&parameter, attributes, binding.path_parameters);
                let attribute = attributes.iter().find(|one| Some(one.name) == name);
                if let Some(attribute) = attribute.filter(|one| is_missing(known, one.name)) {
                    put(known, attribute.name, from_text(&attribute.kind, &text));
                }
            }
        } else {
            // A result need not be the object that the transforms expect.
            let exchange = exchange.beyond_basic_points();
            let transformed = exchange.after_hooks(result).ok().flatten();
            let object = transformed.as_ref().unwrap_or(result);
            let object = response::decode(attributes, object, "").value;
            let identity = wire::identity(declaration);
            for name in &identity {
                if is_missing(known, name) {
                    put(known, name, Value::Null);
                }
            }
            fill(known, &identity, &object);
        }
    }
}

/// Whether the result of an operation is an id, and no URL or message.
fn is_plain_id(text: &str) -> bool {
    let is_flag = matches!(text, "" | "true" | "false");
    !is_flag && !text.contains(|one: char| one == '/' || one.is_whitespace())
}

fn is_missing(known: &Value, name: &str) -> bool {
    look_up(known, name).is_none_or(|value| value.is_null() || value.is_unknown())
}

struct Condition {
    wait: &'static Wait,
    step: Step,
    /// The object's status before the step: a failure from earlier is not a failure of this step.
    before: Option<String>,
}

impl Condition {
    fn judge(&self, object: &Value) -> Verdict {
        let Some(state) = status_of(self.wait, object) else {
            return match self.wait.sign {
                Sign::Attribute(name) if !look_up(object, name).is_none_or(is_empty) => {
                    Verdict::Pending(format!("`{name}` has a value"))
                }
                Sign::Attribute(_)
                    if self.step != Step::Delete && judge::awaits_absence(self.wait) =>
                {
                    Verdict::Done
                }
                Sign::Attribute(name) => Verdict::Pending(format!("`{name}` has no value")),
                _ => Verdict::NoStatus,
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

fn status_of(wait: &Wait, object: &Value) -> Option<String> {
    match wait.sign {
        Sign::Attribute(name) => look_up(object, name).and_then(argument),
        _ => None,
    }
}
