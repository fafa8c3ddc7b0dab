//! Following the task that a 202 names.

use super::Bench;
use super::status::Pauses;
use crate::body::{self, Member, members};
use crate::server::{Exchange, Route};
use crate::table::Task;
use crate::table::status::{is_busy, status, word};
use gen_model::model::Method;
use serde_json::Value as Json;
use tfsdk_conventions::status::{TASK_NOUNS, is_failed, is_pending};

impl Task {
    /// The members beside the task's id. An envelope may have a status of its own.
    pub fn object<'a>(&self, body: &'a Json) -> Member<'a> {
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

    pub fn has_failed(&self) -> bool {
        status(self.object(&self.last).value).is_some_and(|one| is_failed(&word(&one)))
    }
}

impl Bench<'_> {
    /// Waits for the task of the provider's last write, and returns that write if the provider has not waited.
    pub async fn unawaited_task(&self) -> Option<Exchange> {
        let traffic = self.context.server.traffic();
        let write = traffic.iter().rfind(|one| one.is_write() && !one.is_raw)?;
        for (mut task, route) in self.tasks(write) {
            let polled = traffic
                .iter()
                .rfind(|one| !one.is_raw && route.matches(&one.request).is_some());
            if polled.is_none_or(|last| task.is_running(last)) && self.poll(&mut task, &route).await
            {
                return Some(write.clone());
            }
        }
        None
    }

    /// The task that `write` has started, when it has ended.
    pub async fn finished_task(&self, write: &Exchange) -> Option<Task> {
        for (mut task, route) in self.tasks(write) {
            if self.poll(&mut task, &route).await {
                return Some(task);
            }
        }
        None
    }

    /// The documented `GET`s of a task, filled in with the ids in a 202.
    fn tasks(&self, write: &Exchange) -> Vec<(Task, Route)> {
        if write.status != 202 {
            return Vec::new();
        }
        let documented = self
            .analysis
            .api
            .operations
            .iter()
            .map(gen_lower::lower::spelled);
        let paths = documented
            .filter(|(method, path)| *method == Method::Get && path.matches('{').count() == 1);
        paths
            .filter_map(|(_, path)| self.task(write, &path))
            .collect()
    }

    fn task(&self, write: &Exchange, path: &str) -> Option<(Task, Route)> {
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
        let task = Task {
            id: id.value.clone(),
            url: format!("{collection}/{{{}}}{end}", id.keys.join(".")),
            last: Json::Null,
        };
        Some((task, own.get(&format!("{collection}/{text}{end}"))))
    }

    /// Reads the task until it has ended; `false` if there is no such task.
    async fn poll(&self, task: &mut Task, route: &Route) -> bool {
        let Some(request) = route.request(&Default::default()) else {
            return false;
        };
        let mut pauses = Pauses::within(self.context.options.timeout);
        while let Some(read) = self
            .context
            .server
            .send(&request)
            .await
            .ok()
            .filter(Exchange::is_success)
        {
            if !task.is_running(&read) || !pauses.next().await {
                task.last = read.body;
                return true;
            }
        }
        false
    }
}

fn is_plain(id: &str) -> bool {
    id.chars()
        .all(|c| c.is_ascii_alphanumeric() || "-_:".contains(c))
}
