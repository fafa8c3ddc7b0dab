//! Decides which waits apply to an accepted request, finds its tasks with them, and polls those.
//!
//! A wait applies to the requests of the steps in its `after`. A follow-up that returns a 202 is also searched with the
//! waits of the other steps, since its work is certainly unfinished.

use super::{applies, polls_object, saved, status_waits};
use crate::declaration::{Attribute, Operation, Presence, Resource, Sign, Step, Wait};
use crate::exchange::poll::find::{self, Finder};
use crate::exchange::poll::{Finished, Tracker, WaitFailure, unfollowed, without_task};
use crate::exchange::{Accepted, Exchange};
use crate::private_state::{Task, Underway};
use crate::resource::plan::provider_defaults;
use crate::resource::{RestResource, identity};
use crate::wire::location;
use tfsdk::Value;
use tfsdk_conventions::fold;

/// What to wait for after the main request of `step`.
pub(crate) fn underway(
    resource: &RestResource,
    step: Step,
    exchange: &Exchange<'_>,
    accepted: &Accepted,
    known: &Value,
) -> Underway {
    let (declaration, waits) = (resource.declaration, resource.declaration.binding.waits);
    let finder = Finder::new(waits, accepted, exchange.is_strict());
    let mut underway = Underway::after(step);
    underway.tasks = finder.declared((item(declaration), known), |wait| wait.is_after(step));
    complete(resource, exchange, &finder, &mut underway);
    underway
}

/// What to wait for after any other request of `step`.
pub(crate) fn underway_after_follow_up(
    resource: &RestResource,
    step: Step,
    exchange: &Exchange<'_>,
    accepted: &Accepted,
    known: &Value,
) -> Underway {
    let (binding, is_strict) = (resource.declaration.binding, exchange.is_strict());
    let finder = Finder::new(binding.waits, accepted, is_strict);
    let object = (item(resource.declaration), known);
    let is_accepted = accepted.response.status == 202;
    let mut tasks = finder.declared(object, |wait| applies(binding, is_strict, wait, step));
    let is_borrowed = tasks.is_empty();
    if is_borrowed {
        // Without the safeguard, the follow-up of a create counts as an update.
        let is_inherited = |wait: &Wait| {
            !is_strict
                && step == Step::Create
                && wait.is_after(Step::Update)
                && !find::is_ambiguous(wait)
        };
        tasks = finder.declared(object, |wait| is_accepted || is_inherited(wait));
    }
    for task in &mut tasks {
        task.is_guess =
            (is_borrowed || !is_accepted) && find::is_ambiguous(&binding.waits[task.wait]);
    }
    // The `Location` of a 201 is that of something which the request has made, such as a label.
    let is_made = |task: &Task| {
        let is_location = matches!(binding.waits[task.wait].sign, Sign::Header(_));
        task.is_guess
            && is_location
            && accepted.response.status == 201
            && !find::is_named_like_task(&task.urls[0], "")
    };
    tasks.retain(|task| !(is_strict && is_made(task)));
    let mut underway = Underway {
        tasks,
        is_follow_up: true,
        ..Underway::after(step)
    };
    complete(resource, exchange, &finder, &mut underway);
    underway
}

/// Adds a task that needs no declaration, unless a declared one was found.
fn complete(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    finder: &Finder<'_>,
    underway: &mut Underway,
) {
    let declaration = resource.declaration;
    let (step, is_strict, accepted) = (underway.step, exchange.is_strict(), finder.accepted);
    let has_status_wait =
        status_waits(declaration, is_strict, underway).any(|wait| wait.sign != Sign::Gone);
    // Without the safeguard, a wait for the object's status also says all about the step.
    let is_stated = awaits_task(declaration.binding.waits, step) || !is_strict && has_status_wait;
    let tasks = &mut underway.tasks;
    if tasks.is_empty() {
        tasks.extend(finder.announced().or_else(|| finder.nameless()));
    }
    if tasks.is_empty() && !is_stated {
        tasks.extend(finder.unannounced(item(declaration), |place, url| {
            is_value_of_object(declaration, exchange, accepted, place, url)
        }));
    }
    if tasks.is_empty() && !has_status_wait && step != Step::Delete {
        tasks.extend(finder.provisioning(item(declaration)));
    }
    // The URLs are saved in the state, so they must not have credentials.
    let signing = request_of(declaration, step).map_or(&[][..], |call| call.signing);
    for task in &mut underway.tasks {
        finder.describe(task, item(declaration));
        for url in task.urls.iter_mut().chain(&mut task.result) {
            *url = exchange.client.without_credentials(signing, url);
        }
    }
    underway.retry_after = accepted.response.asked_pause();
    underway.is_deferred = accepted.response.status == 202;
    if underway.tasks.is_empty() {
        note_missing_task(resource, exchange, finder, underway);
    }
}

/// Makes the outcome unknown if the response lacks a declared task, and notes a task that no wait describes.
fn note_missing_task(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    finder: &Finder<'_>,
    underway: &mut Underway,
) {
    let (declaration, step) = (resource.declaration, underway.step);
    let (call, response) = (&finder.accepted.call, &finder.accepted.response);
    let entry = ("resources", declaration.type_name);
    let is_expected = !underway.is_follow_up && awaits_task(declaration.binding.waits, step);
    let is_attribute = |name: &str| {
        declaration
            .attributes
            .iter()
            .any(|one| fold(one.name) == fold(name))
    };
    if finder.has_lost_task(|wait| wait.is_after(step)) {
        let cause = format!("the response to {call} is incomplete, so its task cannot be polled.");
        underway.unknown = Some(without_task(entry, &cause));
    } else if is_expected && response.status == 202 {
        let cause = format!("{call} returned 202 Accepted, but no task.");
        underway.unknown = Some(without_task(entry, &cause));
    } else if exchange.is_strict()
        && !underway.is_main(Step::Delete)
        && !polls_object(declaration, exchange, underway)
        && let Some(place) = finder.named_task(is_attribute)
    {
        let place = exchange.shown_text(&place).to_string();
        exchange.log(&format!(
            "{call} returned a task in `{place}` that cannot be polled"
        ));
        // A read shows whether a create has made its object.
        if !underway.is_main(Step::Create) || declaration.binding.read.is_none() {
            *resource.unfollowed_task.lock() = Some(unfollowed(call, &place));
        }
    }
}

fn awaits_task(waits: &[Wait], step: Step) -> bool {
    waits
        .iter()
        .any(|wait| wait.polls_task() && wait.is_after(step))
}

/// Whether the property at `place` is an attribute of the object, and no link to its task. In a 202, it must also
/// refer to a resource of this provider, as `job = "/jobs/7"` may.
fn is_value_of_object(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    accepted: &Accepted,
    place: &str,
    url: &str,
) -> bool {
    let property = fold(place.split('.').next().unwrap_or_default());
    let providers = exchange.client.provider.into_iter();
    let resources = providers.flat_map(|provider| provider.resources);
    let mut reads = resources.filter_map(|resource| resource.binding.read.as_ref());
    let is_managed = reads.any(|read| !location::parameters(read.path, url).is_empty());
    // The argument `status_id` refers to the object in `status`. A computed `job_id` may be that of the task.
    let is_reference = |attribute: &Attribute| {
        let noun = attribute.name.strip_suffix("_id");
        attribute.presence != Presence::Computed && noun.is_some_and(|noun| fold(noun) == property)
    };
    let mut attributes = declaration.attributes.iter();
    let is_attribute = attributes.any(|one| fold(one.name) == property || is_reference(one));
    match accepted.response.status {
        202 => is_attribute && is_managed,
        _ => is_attribute || is_managed,
    }
}

/// Polls the tasks of `underway` in turn. It is saved meanwhile, because the RPC may be dropped.
pub(super) async fn wait_for_tasks(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    underway: &mut Underway,
    known: &Value,
) -> Result<Finished, WaitFailure> {
    let declaration = resource.declaration;
    let (Some(call), [_, ..]) = (request_of(declaration, underway.step), &underway.tasks[..])
    else {
        return Ok(Finished::default());
    };
    let mut scopes = provider_defaults::scopes(resource);
    // A poll of the object itself needs the parameters of its read, such as `api-version`.
    if let Some(read) = &declaration.binding.read
        && underway
            .tasks
            .iter()
            .any(|task| find::is_item(&task.urls[0], read.path))
    {
        scopes.polls = std::slice::from_ref(read);
    }
    let tracker = Tracker {
        exchange,
        entry: ("resources", declaration.type_name),
        declared: declaration.binding.waits,
        call,
        item: item(declaration),
        scopes,
        arguments: known,
        needs_result: underway.is_main(Step::Create) && !identity::is_complete(declaration, known),
        progress: None,
    };
    saved::save(resource, underway);
    let tracked = tracker
        .track(&mut underway.tasks, underway.retry_after.take())
        .await;
    // A monitor may have moved.
    saved::save(resource, underway);
    let mut finished = tracked?;
    underway.unknown = finished.unknown.take();
    Ok(finished)
}

/// Whether the create's response is a task, and only its result identifies the object.
pub(crate) fn is_identified_by_task(declaration: &'static Resource, underway: &Underway) -> bool {
    let mut tasks = underway.tasks.iter();
    tasks.any(|task| {
        find::wait_of(declaration.binding.waits, task).is_some_and(|wait| !wait.result.is_empty())
    })
}

fn item(declaration: &'static Resource) -> &'static str {
    identity::item_path(declaration).unwrap_or_default()
}

/// The request of `step`, whose server and credentials are also used for polling.
fn request_of(declaration: &'static Resource, step: Step) -> Option<&'static Operation> {
    let binding = declaration.binding;
    let own = match step {
        Step::Create => &binding.create,
        Step::Read => &binding.read,
        Step::Update => &binding.update,
        Step::Delete => &binding.delete,
    };
    own.as_ref()
        .or(binding.create.as_ref())
        .or(binding.update.as_ref())
}
