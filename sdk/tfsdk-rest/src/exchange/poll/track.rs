//! Polls each task until its outcome is known, or can no longer be learned.
//!
//! | Response to a poll | Result |
//! | --- | --- |
//! | A body with a status or an error | Its `verdict`. A failure counts under any HTTP status |
//! | 202 | Running. Its `Location` moves the monitor |
//! | A 303, the object, or a 200 after a 202 | Succeeded, unless the object's own status shows a failure or work |
//! | 409 or 422, if no `field` is declared | Failed |
//! | 429 or 5xx | Polling continues |
//! | 403, 404 four times, or for some time a status that nobody has classified | Unknown |

use super::find::{Finder, is_item, is_unannounced, wait_of};
use super::verdict::{self, Report, Verdict};
use super::{Polled, WaitFailure, advice, until, waiter};
use crate::declaration::{Operation, Wait};
use crate::exchange::{Accepted, Exchange, Reply, Shared};
use crate::failure::Failure;
use crate::private_state::Task;
use crate::wire::request::{Request, Scopes};
use crate::wire::{location, response};
use std::time::{Duration, Instant};
use tfsdk::Value;
use tfsdk::action::Progress;
use tfsdk::value::json::Json;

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
    /// Whether only the tasks can supply the object's id.
    pub needs_result: bool,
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
pub(super) struct History {
    /// The URLs of the task, which a poll may have replaced.
    urls: Vec<String>,
    /// Which of the task's URLs has responded.
    url: Option<usize>,
    pub has_returned_202: bool,
    misses: u32,
    last_progress: String,
    /// Why the last poll has left the outcome unknown, and since when that is so.
    unknown: Option<(Failure, Instant)>,
}

pub(super) struct Polling<'a> {
    pub tracker: &'a Tracker<'a>,
    task: &'a Task,
    pub wait: &'static Wait,
    pub history: Shared<History>,
}

impl Tracker<'_> {
    /// Polls `tasks` in turn, and updates the URL of one that moves. `asked` is the pause before the first poll.
    pub(crate) async fn track(
        &self,
        tasks: &mut [Task],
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
        task: &mut Task,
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
        polling.history.lock().urls.clone_from(&task.urls);
        if let Some(ended) = Box::pin(polling.without_poll()).await {
            return ended;
        }
        let (_, type_name) = self.entry;
        let what = format!("the operation on {type_name} to finish");
        let waiter = waiter(what, wait, self.exchange, asked);
        let ended = until(self.exchange, waiter, || Box::pin(polling.poll())).await;
        let History { urls, unknown, .. } = std::mem::take(&mut *polling.history.lock());
        task.urls = urls;
        match (ended, unknown) {
            (Err(WaitFailure::Late(late)), Some((unknown, _))) => {
                Err(WaitFailure::Late(unknown.after(&late)))
            }
            (ended, _) => ended,
        }
    }
}

impl Polling<'_> {
    /// The outcome that the write's own response has shown. The server need not keep such a task.
    async fn without_poll(&self) -> Option<Result<Finished, WaitFailure>> {
        let body = self.task.last_report.as_ref()?;
        match Report::new(self.wait, body, "").verdict(self.tracker.exchange.is_strict())? {
            Verdict::Succeeded => Some(Ok(self.succeeded(body, None).await)),
            Verdict::Failed(status, message) => match self.failed("the response", &status, message)
            {
                Polled::Failed(failure) => Some(Err(failure)),
                _ => None,
            },
            Verdict::Running(_) | Verdict::Unknown(_) => None,
        }
    }

    async fn poll(&self) -> Polled<Finished> {
        let (url, reply, body) = match self.read().await {
            Ok(read) => read,
            Err(failure) => return self.unreadable(failure),
        };
        let id = location::last_segment(&url).unwrap_or_default();
        let report = Report::new(self.wait, &body, &id);
        let failure = match reply {
            Reply::Accepted(accepted) => return self.judge(&url, &accepted, &report).await,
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
    async fn read(&self) -> Result<(String, Reply, Json), Failure> {
        let exchange = self.tracker.exchange;
        let chosen = self.history.lock().url;
        let urls = self.history.lock().urls.clone().into_iter().enumerate();
        let mut refusal = None;
        for (index, url) in urls.filter(|(index, _)| chosen.is_none_or(|own| own == *index)) {
            let request = self.request(&url)?;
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
                    refusal = Some((url, reply, body));
                }
                _ => {}
            }
        }
        refusal.ok_or_else(|| Failure::new("The task has no URL."))
    }

    fn request(&self, url: &str) -> Result<Request, Failure> {
        let (tracker, exchange) = (self.tracker, self.tracker.exchange);
        let base = Request::get(tracker.call);
        let mut request = exchange
            .next(&base, url)
            .map_err(|_| elsewhere(exchange, url, &base))?;
        exchange.add_scopes(
            &mut request,
            (tracker.scopes, tracker.call),
            tracker.arguments,
        )?;
        Ok(request)
    }

    /// What a task has left whose last report is `body`. `target` is where the response to its poll has led.
    async fn succeeded(&self, body: &Json, target: Option<&str>) -> Finished {
        let mut declared = verdict::at(body, self.wait.result).into_iter();
        let result = declared.find(|one| !one.is_null()).cloned();
        let mut finished = Finished {
            bodies: vec![body.clone()],
            results: Vec::from_iter(result.or(target.map(Json::from))),
            unknown: None,
        };
        if self.tracker.needs_result && finished.results.is_empty() {
            // It may be another view of the task, so its values are only candidates for the id.
            finished
                .bodies
                .splice(..0, Box::pin(self.read_result()).await);
        }
        finished
    }

    /// The body at the write's own `Location`.
    async fn read_result(&self) -> Option<Json> {
        let request = self.request(self.task.result.as_ref()?).ok()?;
        let accepted = self
            .tracker
            .exchange
            .send(&request)
            .await
            .ok()?
            .accepted()
            .ok()?;
        response::parse_quietly(&accepted.response.body)
    }

    fn follow_move(&self, accepted: &Accepted) {
        let (tracker, exchange) = (self.tracker, self.tracker.exchange);
        let finder = Finder::new(tracker.declared, accepted, exchange.is_strict());
        if let Some(urls) = finder.moved(self.wait, tracker.item) {
            let saved = |url: &String| {
                exchange
                    .client
                    .without_credentials(tracker.call.signing, url)
            };
            let mut history = self.history.lock();
            history.urls = urls.iter().map(saved).collect();
            history.url = (urls.len() == 1).then_some(0);
        }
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
            self.follow_move(accepted);
            self.report_progress(call, status).await;
        }
        match verdict {
            Some(Verdict::Succeeded) => {
                let location = response
                    .location
                    .as_deref()
                    .filter(|url| is_item(url, self.tracker.item));
                let target = response.redirected_to.as_deref().or(location);
                Polled::Done(self.succeeded(body, target).await)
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

    pub(super) fn is_declared(&self) -> bool {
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
