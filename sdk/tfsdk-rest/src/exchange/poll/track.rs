//! Polls each task until its outcome is known, or can no longer be learned.
//!
//! | Response to a poll | Result |
//! | --- | --- |
//! | A body with a status or an error | Its `verdict`. A failure counts under any HTTP status |
//! | 202 | Running |
//! | A 303, the object, or a 200 after a 202 | Succeeded |
//! | 409 or 422, if no `field` is declared | Failed |
//! | 429 or 5xx | Polling continues |
//! | 403, 404 four times, or for some time a status that nobody has classified | Unknown |

use super::find::{is_item, is_named_like_task, is_unannounced, wait_of};
use super::verdict::{self, Report, Verdict};
use super::{Polled, WaitFailure, advice, until, waiter};
use crate::declaration::{Attribute, Operation, Sign, Wait};
use crate::exchange::{Accepted, Exchange, Reply, Shared};
use crate::failure::Failure;
use crate::private_state::Task;
use crate::wire::request::{Request, Scopes};
use crate::wire::{location, response};
use std::time::{Duration, Instant};
use tfsdk::Value;
use tfsdk::action::Progress;
use tfsdk::value::json::Json;
use tfsdk_conventions::status::{self, State};

/// How many 404s a task may return before it counts as forgotten.
const MAX_NOT_FOUND: u32 = 3;

/// Polls the tasks of one write.
pub(crate) struct Tracker<'a> {
    pub exchange: &'a Exchange<'a>,
    pub entry: advice::Entry,
    pub declared: &'static [Wait],
    /// The operation whose server and credentials the polls use.
    pub call: &'static Operation,
    /// The path of the written object.
    pub item: &'static str,
    pub scopes: Scopes,
    /// The values of the scopes.
    pub arguments: &'a Value,
    /// Receives each new status.
    pub progress: Option<&'a Progress>,
}

/// What tasks have left that ended without a failure.
#[derive(Debug, Default)]
pub(crate) struct Finished {
    /// The last response of each task that has succeeded.
    pub bodies: Vec<Json>,
    /// Their results: each is the new object, its URL or its id.
    pub results: Vec<Json>,
    /// Why the outcome of a task is unknown, with the mapping line that would settle it.
    pub unknown: Option<Failure>,
}

/// What the polls of a task have shown so far.
#[derive(Default)]
struct History {
    /// Which of the task's URLs has responded.
    url: Option<usize>,
    has_returned_202: bool,
    misses: u32,
    last_progress: String,
    /// Why the last poll has left the outcome unknown, and since when that is so.
    unknown: Option<(Failure, Instant)>,
}

struct Polling<'a> {
    tracker: &'a Tracker<'a>,
    task: &'a Task,
    wait: &'static Wait,
    history: Shared<History>,
}

impl Tracker<'_> {
    /// Polls `tasks` in turn. `asked` is the pause before the first poll.
    pub(crate) async fn track(
        &self,
        tasks: &[Task],
        mut asked: Option<Duration>,
    ) -> Result<Finished, WaitFailure> {
        let mut all = Finished::default();
        for task in tasks {
            let one = Box::pin(self.track_one(task, asked.take())).await?;
            all.bodies.extend(one.bodies);
            all.results.extend(one.results);
            all.unknown = one.unknown.or(all.unknown);
        }
        Ok(all)
    }

    async fn track_one(
        &self,
        task: &Task,
        asked: Option<Duration>,
    ) -> Result<Finished, WaitFailure> {
        let Some(wait) = wait_of(self.declared, task) else {
            return Ok(unknown(Failure::new(
                "The provider no longer declares how to poll the task.",
            )));
        };
        let polling = Polling {
            tracker: self,
            task,
            wait,
            history: Shared::default(),
        };
        let (_, type_name) = self.entry;
        let what = format!("the operation on {type_name} to finish");
        let waiter = waiter(what, wait, self.exchange, asked);
        let ended = until(self.exchange, waiter, || Box::pin(polling.poll())).await;
        let unknown = polling.history.lock().unknown.take();
        match (ended, unknown) {
            (Err(WaitFailure::Late(late)), Some((unknown, _))) => {
                Err(WaitFailure::Late(unknown.after(&late)))
            }
            (ended, _) => ended,
        }
    }
}

impl Polling<'_> {
    async fn poll(&self) -> Polled<Finished> {
        let (url, reply, body) = match self.read().await {
            Ok(read) => read,
            Err(failure) => return self.unreadable(failure),
        };
        let id = location::last_segment(url).unwrap_or_default();
        let report = Report::new(self.wait, &body, &id);
        let failure = match reply {
            Reply::Accepted(accepted) => return self.judge(url, &accepted, &report).await,
            Reply::Gone(failure) | Reply::Refused(failure, _) => failure,
        };
        let http_status = failure.status().unwrap_or_default();
        if !report.is_about_request(http_status)
            && let Some(Verdict::Failed(status, message)) =
                report.verdict(self.tracker.exchange.is_strict())
        {
            let call = format!("a poll with the HTTP status {http_status}");
            return self.failed(&call, &status, message);
        }
        self.refused(failure)
    }

    /// Reads the first of the task's URLs that responds, and keeps to that one. Returns the body also of an error.
    async fn read(&self) -> Result<(&str, Reply, Json), Failure> {
        let (tracker, exchange) = (self.tracker, self.tracker.exchange);
        let chosen = self.history.lock().url;
        let urls = self.task.urls.iter().enumerate();
        let mut refusal = None;
        for (index, url) in urls.filter(|(index, _)| chosen.is_none_or(|own| own == *index)) {
            let base = Request::get(tracker.call);
            let mut request = exchange
                .next(&base, url)
                .map_err(|_| elsewhere(exchange, url, &base))?;
            exchange.add_scopes(
                &mut request,
                (tracker.scopes, tracker.call),
                tracker.arguments,
            )?;
            let response = exchange.response(&request).await?;
            let body = response::parse_quietly(&response.body).unwrap_or_default();
            match exchange.reply(&request, response) {
                Reply::Accepted(accepted) => {
                    self.history.lock().url = Some(index);
                    // The mapping's expressions may have converted the body.
                    let body = response::parse_quietly(&accepted.response.body).unwrap_or_default();
                    return Ok((url, Reply::Accepted(accepted), body));
                }
                // Any other refusal says more than a 404.
                reply if matches!(refusal, None | Some((_, Reply::Gone(_), _))) => {
                    refusal = Some((url.as_str(), reply, body));
                }
                _ => {}
            }
        }
        refusal.ok_or_else(|| Failure::new("The task has no URL."))
    }

    async fn judge(&self, url: &str, accepted: &Accepted, report: &Report<'_>) -> Polled<Finished> {
        let (response, call) = (&accepted.response, accepted.call.as_str());
        let (verdict, body) = (self.verdict(url, accepted, report), report.body);
        {
            let mut history = self.history.lock();
            history.misses = 0;
            history.has_returned_202 |= response.status == 202;
        }
        let pending = |status| Polled::Pending(status, response.asked_pause());
        let undecided = |status: Option<&str>| {
            let status = status.map(|status| self.tracker.exchange.shown_text(status).to_string());
            let place = self.task.place.as_deref();
            advice::undecided(self.tracker.entry, place, call, report, status.as_deref())
        };
        if let Some(Verdict::Running(status) | Verdict::Unknown(status)) = &verdict {
            self.report_progress(call, status).await;
        }
        match verdict {
            Some(Verdict::Succeeded) => {
                let mut declared = verdict::at(body, self.wait.result).into_iter();
                let result = declared.find(|one| !one.is_null()).cloned();
                let redirect = response.redirected_to.as_deref().map(Json::from);
                Polled::Done(Finished {
                    bodies: vec![body.clone()],
                    results: Vec::from_iter(result.or(redirect)),
                    unknown: None,
                })
            }
            Some(Verdict::Failed(status, message)) => self.failed(call, &status, message),
            Some(Verdict::Running(status)) => {
                self.history.lock().unknown = None;
                pending(status)
            }
            // With a `field`, every status that is not final means running, until the timeout.
            Some(Verdict::Unknown(status)) if !self.wait.field.is_empty() => {
                self.history.lock().unknown = Some((undecided(Some(&status)), Instant::now()));
                pending(status)
            }
            Some(Verdict::Unknown(status)) => {
                self.unknown_or(undecided(Some(&status)), pending(status))
            }
            None if self.task.is_guess => no_task(),
            None if self.is_declared() && !self.wait.field.is_empty() => {
                Polled::Failed(WaitFailure::Fault(undecided(None)))
            }
            None => self.unknown_or(undecided(None), pending("no status".to_owned())),
        }
    }

    /// The verdict of a successful poll, by its body and its HTTP status. `None` if neither has one.
    fn verdict(&self, url: &str, accepted: &Accepted, report: &Report<'_>) -> Option<Verdict> {
        let (response, is_strict) = (&accepted.response, self.tracker.exchange.is_strict());
        let (by_body, body) = (report.verdict(is_strict), report.body);
        if response.status == 202 {
            return match by_body {
                Some(Verdict::Running(_) | Verdict::Failed(..)) => by_body,
                Some(_) if !self.wait.field.is_empty() => by_body,
                _ => Some(Verdict::Running("202 Accepted".to_owned())),
            };
        }
        // A login page is no result.
        let has_result = !body.is_null() || !response.content_type.contains("html");
        if has_result && self.is_result(url, accepted, report) {
            // An object may be `running` or `cancelled` for good.
            let has_failed = |status: &str| is_strict && status::of_object(status) == State::Failed;
            return match by_body {
                Some(Verdict::Failed(ref status, _)) if has_failed(status) => by_body,
                Some(Verdict::Failed(..)) if !self.has_attributes(body) => by_body,
                _ => Some(Verdict::Succeeded),
            };
        }
        if !self.wait.field.is_empty() || !has_result {
            return by_body;
        }
        // The mapping says that the HTTP status shows the progress.
        let goes_by_202 = self.is_declared() && !matches!(self.wait.sign, Sign::Path(_));
        let has_left_202 = self.history.lock().has_returned_202;
        match by_body {
            Some(Verdict::Running(_)) if goes_by_202 && !is_strict => Some(Verdict::Succeeded),
            Some(Verdict::Unknown(_)) if goes_by_202 => Some(Verdict::Succeeded),
            None if goes_by_202 || has_left_202 => Some(Verdict::Succeeded),
            None if response.body.trim_ascii().is_empty() || self.has_attributes(body) => {
                Some(Verdict::Succeeded)
            }
            by_body => by_body,
        }
    }

    /// Whether the response is the task's result, and not the task.
    fn is_result(&self, url: &str, accepted: &Accepted, report: &Report<'_>) -> bool {
        let (response, item, body) = (&accepted.response, self.tracker.item, report.body);
        let target = response.redirected_to.as_deref().unwrap_or(url);
        // A 303 may also lead to a second task.
        let is_other = response.is_see_other && !is_named_like_task(target, item);
        let is_object = is_item(target, item);
        if !self.wait.field.is_empty() && report.status.is_some() {
            // The mapping may wait for the status of the object at which the polls arrive.
            let may_await_object = self.is_declared() && !self.tracker.exchange.is_strict();
            return response.redirected_to.is_some()
                && (is_other || is_object)
                && !may_await_object;
        }
        let attributes = self.tracker.exchange.attributes;
        let is_status = |one: &Attribute| matches!(one.name, "status" | "state");
        let has_id_of_task = is_named_like_task(target, item)
            && body.get("id").and_then(Json::scalar_text) == location::last_segment(target);
        let is_like_object = attributes.iter().any(is_status)
            && response::decode(attributes, body, "").lacks.is_empty()
            && !has_id_of_task;
        is_other || is_object || is_like_object
    }

    /// Whether `body` has an argument of the object.
    fn has_attributes(&self, body: &Json) -> bool {
        let attributes = self.tracker.exchange.attributes;
        let object = response::decode(attributes, body, "").value;
        let mut arguments = attributes.iter().filter(|one| one.is_argument());
        arguments.any(|one| !crate::value::member(&object, one.name).is_null())
    }

    /// Handles an error response whose body does not report a failed task.
    fn refused(&self, failure: Failure) -> Polled<Finished> {
        let has_responded = self.history.lock().url.is_some();
        let goes_by_http = self.wait.field.is_empty() && !self.task.is_guess;
        match failure.status().unwrap_or_default() {
            404 | 410 => self.not_found(failure),
            // A first 400 may be about the poll, which lacks a parameter.
            400 if !has_responded => self.unreadable(failure),
            400 | 409 | 412 | 422 | 424 if goes_by_http => {
                let words = ["exists", "taken", "duplicate"];
                let is_taken = words.iter().any(|word| failure.rejection().mentions(word));
                let failure = Failure::new(format!("{FAILED_TASK}: {}", failure.cause()));
                Polled::failed(failure.conflicting(is_taken), None)
            }
            // Microsoft's guidelines also let a 500 report the failure.
            500 if goes_by_http && self.tracker.exchange.is_strict() => {
                self.unknown_or(failure.clone(), Polled::Unreadable(failure))
            }
            _ => self.unreadable(failure),
        }
    }

    /// A new task may not be visible yet, and many servers forget one soon after it ends.
    fn not_found(&self, failure: Failure) -> Polled<Finished> {
        let mut history = self.history.lock();
        history.misses += 1;
        if history.misses <= MAX_NOT_FOUND {
            Polled::Pending(failure.cause(), failure.retry().asked_pause)
        } else if self.task.is_guess && history.url.is_none() {
            no_task()
        } else {
            self.without_task(&failure)
        }
    }

    fn unreadable(&self, failure: Failure) -> Polled<Finished> {
        if failure.is_transient() || !is_unannounced(self.tracker.declared, self.task) {
            return failure.into();
        }
        self.without_task(&failure)
    }

    fn without_task(&self, failure: &Failure) -> Polled<Finished> {
        Polled::Done(unknown(advice::without_task(
            self.tracker.entry,
            &failure.cause(),
        )))
    }

    /// Ends the polls once they have left the outcome unknown, for the same reason, for a minute. Without the safeguard,
    /// the status may be the server's word for success, so it is a quarter of that.
    fn unknown_or(&self, failure: Failure, pending: Polled<Finished>) -> Polled<Finished> {
        let pauses = if self.tracker.exchange.is_strict() {
            120
        } else {
            30
        };
        let patience = self.tracker.exchange.client.first_pause() * pauses;
        let mut history = self.history.lock();
        let same = history
            .unknown
            .take()
            .filter(|(earlier, _)| earlier.cause() == failure.cause());
        let since = same.map_or_else(Instant::now, |(_, since)| since);
        if since.elapsed() >= patience {
            return Polled::Done(unknown(failure));
        }
        history.unknown = Some((failure, since));
        pending
    }

    fn failed(&self, call: &str, status: &str, message: Option<String>) -> Polled<Finished> {
        let exchange = self.tracker.exchange;
        let said = message.map_or_else(String::new, |said| {
            format!(": {}", exchange.shown_text(&said))
        });
        let failure = Failure::new(format!(
            "{FAILED_TASK}: {call} reports `{}`{said}",
            exchange.shown_text(status)
        ));
        let is_taken = verdict::says_taken(&format!("{status}{said}"));
        Polled::failed(failure.conflicting(is_taken), None)
    }

    fn is_declared(&self) -> bool {
        self.task.wait < self.tracker.declared.len()
    }

    /// Sends `status` as progress, unless it is the same as the last one.
    async fn report_progress(&self, call: &str, status: &str) {
        let text = format!(
            "{call} reports `{}`",
            self.tracker.exchange.shown_text(status)
        );
        let last = std::mem::replace(&mut self.history.lock().last_progress, text.clone());
        if let Some(progress) = self.tracker.progress.filter(|_| last != text) {
            progress.send(text).await;
        }
    }
}

const FAILED_TASK: &str = "The asynchronous operation failed";

/// The URL has turned out to be that of something else.
fn no_task() -> Polled<Finished> {
    Polled::Done(Finished::default())
}

fn unknown(reason: Failure) -> Finished {
    Finished {
        unknown: Some(reason),
        ..Finished::default()
    }
}

fn elsewhere(exchange: &Exchange<'_>, url: &str, base: &Request) -> Failure {
    Failure::new(format!(
        "The API started an asynchronous operation at {}. The provider cannot poll it \
         without sending credentials to another host, and neither can later runs. \
         Check the provider's `{}`; if it is correct, report this to the provider's \
         maintainer.",
        exchange.shown_text(url),
        base.address()
    ))
}
