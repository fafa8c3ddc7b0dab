//! Tasks that a 202 names: whether the provider has waited for them, and the `wait` that makes it do so.

use super::Lifecycle;
use super::wait::{POLL, is_busy, spelled_like, status, word};
use crate::live::body::{self, Member, members};
use crate::live::fix::Fix;
use crate::live::outcome::{Cause, Checked, Failure};
use crate::live::server::{Exchange, Route};
use crate::model::Method;
use serde_json::{Value as Json, json};
use tfsdk_conventions::status::{FAILURES, TASK_NOUNS, is_failed, is_pending};
use tokio::time::{Instant, sleep};

struct Task {
    id: Json,
    route: Route,
    /// The mapping's `url`.
    url: String,
    write: String,
}

impl Task {
    /// The members beside the task's id. An envelope may have a status of its own.
    fn object<'a>(&self, body: &'a Json) -> Member<'a> {
        let has_id = |one: &Json| one.get("id") == Some(&self.id) && status(one).is_some();
        let inner = members(body).into_iter().find(|one| has_id(one.value));
        inner.filter(|_| !has_id(body)).unwrap_or(Member {
            keys: Vec::new(),
            value: body,
        })
    }

    fn is_running(&self, read: &Exchange) -> bool {
        let status = status(self.object(&read.body).value);
        read.status == 202 || status.is_some_and(|one| is_busy(&one) || is_pending(&word(&one)))
    }

    /// The mapping's `operation`, from the response for the finished task.
    fn operation(&self, last: &Json) -> Json {
        let (object, mut operation) = (self.object(last), json!({"url": self.url}));
        let place = |member: &Member| [&object.keys[..], &member.keys].concat().join(".");
        if let Some(status) = status(object.value).filter(|one| !is_failed(&word(one))) {
            operation["field"] = place(&status).into();
            operation["done"] = json!([status.value]);
            operation["fail"] = spelled_like(status.value, FAILURES).into();
        }
        let mut texts = members(object.value)
            .into_iter()
            .filter(|one| one.value.is_string());
        if let Some(message) = texts.find(|one| one.key().starts_with("err")) {
            operation["message"] = place(&message).into();
        }
        operation
    }
}

impl Lifecycle<'_> {
    pub(super) async fn expect_task_awaited(&self) -> Checked {
        let traffic = self.context.server.traffic();
        for task in self.tasks(&traffic) {
            let polled = traffic
                .iter()
                .rfind(|one| !one.is_raw && task.route.matches(&one.request).is_some());
            if polled.is_some_and(|last| !task.is_running(last)) {
                continue;
            }
            if let Some(last) = self.poll(&task).await {
                let message = format!(
                    "{} returned 202 with a task that the provider did not wait for",
                    task.write
                );
                let mut failure = Failure::new(Cause::NotAwaited, message);
                let wait = json!({"operation": task.operation(&last)});
                failure
                    .fixes
                    .push(Fix::new(&["wait"], wait, "writes return 202 and a task"));
                return Err(failure);
            }
        }
        Ok(())
    }

    /// Adds a candidate to a failed create if only its task has the new id.
    pub(super) async fn with_task_result(&self, mut failure: Box<Failure>) -> Box<Failure> {
        let id = self
            .recipe
            .resource
            .import
            .last()
            .and_then(|name| self.recipe.wire_keys(name).pop());
        for task in self.tasks(&self.context.server.traffic()) {
            let Some(last) = self.poll(&task).await else {
                continue;
            };
            let mut operation = task.operation(&last);
            let mut found = members(&last)
                .into_iter()
                .filter(|one| *one.value != task.id);
            if let Some(member) =
                found.find(|one| one.keys.len() > 1 && one.keys.last().copied() == id.as_deref())
            {
                operation["result"] = member.keys[..member.keys.len() - 1].join(".").into();
            }
            failure.fixes.push(Fix::new(
                &["wait"],
                json!({"operation": operation}),
                "the create returns 202, and only its task has the result",
            ));
        }
        failure
    }

    /// The documented `GET`s of a task, filled in with the ids in the provider's last write if that is a 202.
    fn tasks(&self, traffic: &[Exchange]) -> Vec<Task> {
        let write = traffic.iter().rfind(|one| one.is_write() && !one.is_raw);
        let Some(write) = write.filter(|one| one.status == 202) else {
            return Vec::new();
        };
        let documented = self
            .analysis
            .api
            .operations
            .iter()
            .map(crate::lower::spelled);
        let paths = documented
            .filter(|(method, path)| *method == Method::Get && path.matches('{').count() == 1);
        paths
            .filter_map(|(_, path)| self.task(write, &path))
            .collect()
    }

    fn task(&self, write: &Exchange, path: &str) -> Option<Task> {
        let own = Route::of(&self.recipe.resource.operations.create, &[]);
        let (collection, rest) = path.split_once("/{")?;
        let (_, end) = rest.split_once('}')?;
        let noun = collection.rsplit('/').next()?;
        let mut kinds = TASK_NOUNS.iter().chain(&["request"]);
        let kind = kinds.find(|kind| noun.contains(*kind))?;
        let mut ids = members(&write.body);
        ids.retain(|one| {
            (one.key().ends_with("id") || one.key() == *kind)
                && body::text(one.value).is_some_and(|text| is_plain(&text))
        });
        let named = ids
            .iter()
            .find(|one| one.pointer().to_lowercase().contains(kind));
        let id = named.or(ids.first())?;
        let text = body::text(id.value)
            .filter(|_| matches!(end, "" | "/") && !own.path.starts_with(collection))?;
        Some(Task {
            id: id.value.clone(),
            route: own.get(&format!("{collection}/{text}{end}")),
            url: format!("{collection}/{{{}}}{end}", id.keys.join(".")),
            write: write.line(),
        })
    }

    /// The task when it has ended; `None` if there is no such task.
    async fn poll(&self, task: &Task) -> Option<Json> {
        let request = task.route.request(&Default::default())?;
        let deadline = Instant::now() + self.context.options.timeout;
        loop {
            let read = self
                .context
                .server
                .send(&request)
                .await
                .ok()
                .filter(Exchange::is_success)?;
            if !task.is_running(&read) || Instant::now() > deadline {
                return Some(read.body);
            }
            sleep(POLL).await;
        }
    }
}

fn is_plain(id: &str) -> bool {
    id.chars()
        .all(|c| c.is_ascii_alphanumeric() || "-_:".contains(c))
}
