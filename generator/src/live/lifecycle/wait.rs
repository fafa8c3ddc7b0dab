//! Detecting that the provider returned before the server had finished, and the `wait` that prevents it.

use super::{Instance, Lifecycle};
use crate::live::body::{self, Member, members};
use crate::live::fix::Fix;
use crate::live::outcome::{Cause, Checked, Failure};
use crate::live::server::{Exchange, Route};
use crate::model::{Method, Validator};
use serde_json::{Value as Json, json};
use std::time::Duration;
use tokio::time::{Instant, sleep};

const POLL: Duration = Duration::from_millis(200);
/// How long an object is watched whose status, such as `pending`, may also be a lasting one.
const GLANCE: Duration = Duration::from_secs(5);

const TASKS: [&str; 5] = ["task", "job", "operation", "action", "request"];
const WAITING: [&str; 6] = [
    "accepted",
    "enqueued",
    "new",
    "pending",
    "queued",
    "submitted",
];
const WORKING: [&str; 9] = [
    "building",
    "creating",
    "deploying",
    "inprogress",
    "initializing",
    "processing",
    "provisioning",
    "starting",
    "updating",
];
const FAILED: [&str; 6] = [
    "failed",
    "failure",
    "error",
    "canceled",
    "cancelled",
    "aborted",
];

fn status(object: &Json) -> Option<Member<'_>> {
    let is_status = |key: &str| {
        ["status", "state", "phase"]
            .iter()
            .any(|end| key.ends_with(end))
    };
    members(object)
        .into_iter()
        .find(|one| one.keys.len() <= 3 && one.value.is_string() && is_status(&one.key()))
}

fn word(status: &Member) -> String {
    body::normalised(status.value.as_str().unwrap_or_default())
}

fn is_busy(status: &Member) -> bool {
    WAITING
        .iter()
        .chain(&WORKING)
        .any(|busy| *busy == word(status))
}

/// A task that a 202 names and the provider has not polled.
struct Task {
    route: Route,
    /// The mapping's `url`.
    url: String,
    write: String,
}

impl Lifecycle<'_> {
    pub(super) async fn expect_awaited(&self) -> Checked {
        self.expect_task_awaited().await?;
        self.expect_ready(&self.subject).await
    }

    /// Waits for the server, without blaming the provider.
    pub(super) async fn settle(&self, instance: &Instance) {
        let _ = self.expect_task_awaited().await;
        let _ = self.expect_ready(instance).await;
    }

    pub(super) async fn expect_task_awaited(&self) -> Checked {
        let traffic = self.context.server.traffic();
        let Some(position) = traffic
            .iter()
            .rposition(|one| one.is_write() && !one.is_raw)
        else {
            return Ok(());
        };
        for task in self.tasks(&traffic[position], &traffic[position + 1..]) {
            let Some(last) = self.poll(&task.route).await else {
                continue;
            };
            let mut failure = Failure::new(
                Cause::NotAwaited,
                format!(
                    "{} returned 202 with a task that the provider did not wait for",
                    task.write
                ),
            );
            let evidence = format!("{} returns 202 and a task", task.write);
            let mut operation = json!({"url": task.url});
            if let Some(status) = status(&last).filter(|one| !FAILED.contains(&word(one).as_str()))
            {
                let spell = |word: &&str| {
                    if status
                        .value
                        .as_str()
                        .is_some_and(|text| text == text.to_uppercase())
                    {
                        word.to_uppercase()
                    } else {
                        (*word).to_owned()
                    }
                };
                operation["field"] = status.keys.join(".").into();
                operation["done"] = json!([status.value]);
                operation["fail"] = ["failed", "error", "canceled"].iter().map(spell).collect();
            }
            failure.fixes.push(Fix::new(
                &["wait"],
                json!({"operation": operation}),
                &evidence,
            ));
            return Err(failure);
        }
        Ok(())
    }

    /// The documented `GET`s of a task, filled in with the ids in a 202.
    fn tasks(&self, write: &Exchange, later: &[Exchange]) -> Vec<Task> {
        let documented = self
            .analysis
            .api
            .operations
            .iter()
            .map(crate::lower::spelled);
        let paths = documented.filter(|(method, path)| {
            *method == Method::Get && path.matches('{').count() == 1 && write.status == 202
        });
        let own = Route::of(&self.recipe.resource.operations.create, &[]);
        let mut tasks = Vec::new();
        for (_, path) in paths {
            let Some((collection, rest)) = path.split_once("/{") else {
                continue;
            };
            let kind = TASKS.iter().find(|kind| {
                collection
                    .rsplit('/')
                    .next()
                    .is_some_and(|last| last.contains(*kind))
            });
            let (Some(kind), Some((_, end @ ("" | "/")))) = (kind, rest.split_once('}')) else {
                continue;
            };
            let mut ids = members(&write.body);
            ids.retain(|one| {
                (one.key().ends_with("id") || one.key() == *kind) && body::text(one.value).is_some()
            });
            let named = ids
                .iter()
                .find(|one| one.pointer().to_lowercase().contains(kind));
            let Some(id) = named
                .or(ids.first())
                .filter(|_| !own.path.starts_with(collection))
            else {
                continue;
            };
            let text = body::text(id.value).unwrap_or_default();
            let path = format!("{collection}/{text}{end}");
            let is_plain = text
                .chars()
                .all(|c| c.is_ascii_alphanumeric() || "-_:".contains(c));
            if is_plain
                && !later
                    .iter()
                    .any(|one| !one.is_raw && one.request.path == path)
            {
                let url = format!("{collection}/{{{}}}{end}", id.keys.join("."));
                tasks.push(Task {
                    route: own.get(&path),
                    url,
                    write: write.line(),
                });
            }
        }
        tasks
    }

    /// The task when it has ended; `None` if there is no such task.
    async fn poll(&self, task: &Route) -> Option<Json> {
        let (request, deadline) = (
            task.request(&Default::default())?,
            Instant::now() + self.context.options.timeout,
        );
        loop {
            let read = self
                .context
                .server
                .send(&request)
                .await
                .ok()
                .filter(Exchange::is_success)?;
            let is_running = read.status == 202
                || status(&read.body).is_some_and(|one| {
                    is_busy(&one) || ["running", "started"].contains(&word(&one).as_str())
                });
            if !is_running || Instant::now() > deadline {
                return Some(read.body);
            }
            sleep(POLL).await;
        }
    }

    async fn expect_ready(&self, instance: &Instance) -> Checked {
        let server = &self.context.server;
        let Some(index) = server.latest(&instance.marker) else {
            return Ok(());
        };
        // The provider's last view counts: by now a quick server may have finished.
        let traffic = server.traffic();
        let seen = traffic.iter().rfind(|one| {
            !one.is_raw && one.is_success() && body::is_marked(&one.body, &instance.marker)
        });
        let Some(first) = seen.and_then(|one| status(&one.body)).filter(is_busy) else {
            return Ok(());
        };
        let limit = if WORKING.contains(&word(&first).as_str()) {
            self.context.options.timeout
        } else {
            GLANCE
        };
        let deadline = Instant::now() + limit;
        while let Some(object) = server
            .look(index)
            .await
            .found()
            .filter(|_| Instant::now() < deadline)
        {
            match status(&object) {
                Some(now) if is_busy(&now) => sleep(POLL).await,
                Some(now) => return Err(self.not_ready(&first, &now)),
                None => break,
            }
        }
        Ok(())
    }

    fn not_ready(&self, first: &Member, last: &Member) -> Box<Failure> {
        let evidence = format!(
            "`{}` went from {} to {} after the write",
            last.keys.join("."),
            first.value,
            last.value
        );
        let mut failure = Failure::new(
            Cause::NotAwaited,
            format!("the provider did not wait: {evidence}"),
        );
        let attributes = &self.recipe.resource.attributes;
        let start = last.keys.iter().enumerate().find_map(|(index, key)| {
            Some((index, attributes.iter().find(|(_, one)| one.wire == *key)?))
        });
        if !FAILED.contains(&word(last).as_str()) {
            let names = last.keys[start.map_or(0, |(index, _)| index)..].iter();
            let names = names.filter_map(|key| crate::naming::attribute(key).ok());
            let field = names.collect::<Vec<_>>().join(".");
            let documented = start
                .iter()
                .flat_map(|(_, (_, one))| &one.validators)
                .filter_map(|check| match check {
                    Validator::OneOf(values) => Some(values),
                    _ => None,
                });
            let mut fail: Vec<_> = documented
                .flatten()
                .filter(|one| FAILED.contains(&one.to_lowercase().as_str()))
                .cloned()
                .collect();
            if fail.is_empty() {
                let is_upper = last
                    .value
                    .as_str()
                    .is_some_and(|text| text == text.to_uppercase());
                fail = ["failed", "error"]
                    .map(|word| {
                        if is_upper {
                            word.to_uppercase()
                        } else {
                            word.to_owned()
                        }
                    })
                    .into();
            }
            failure.fixes.push(Fix::new(
                &["wait"],
                json!({"field": field, "done": [last.value], "fail": fail}),
                &evidence,
            ));
        }
        failure
    }
}
