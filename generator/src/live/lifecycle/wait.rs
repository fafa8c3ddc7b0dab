//! Detecting that the provider returned before the server had finished, and the `wait` that prevents it.

use super::{Instance, Lifecycle};
use crate::live::body::{self, Member, members};
use crate::live::fix::Fix;
use crate::live::outcome::{Cause, Checked, Failure};
use crate::model::Validator;
use serde_json::{Value as Json, json};
use std::time::Duration;
use tfsdk_conventions::status::{is_failed, is_queued, is_working};
use tokio::time::{Instant, sleep};

pub(super) const POLL: Duration = Duration::from_millis(200);
/// How long an object is watched whose status, such as `pending`, may also be a lasting one.
const GLANCE: Duration = Duration::from_secs(5);

pub(super) fn status(object: &Json) -> Option<Member<'_>> {
    let is_status = |key: &str| {
        ["status", "state", "phase"]
            .iter()
            .any(|end| key.ends_with(end))
    };
    members(object)
        .into_iter()
        .find(|one| one.keys.len() <= 3 && one.value.is_string() && is_status(&one.key()))
}

pub(super) fn word(status: &Member) -> String {
    body::normalised(status.value.as_str().unwrap_or_default())
}

pub(super) fn is_busy(status: &Member) -> bool {
    is_queued(&word(status)) || is_working(&word(status))
}

/// The words for a failure, in the letter case of `done`.
pub(super) fn spelled_like(done: &Json, words: &[&str]) -> Vec<String> {
    let done = done.as_str().unwrap_or_default();
    let spell = |word: &&str| match done.starts_with(char::is_uppercase) {
        true if done == done.to_uppercase() => word.to_uppercase(),
        true => word[..1].to_uppercase() + &word[1..],
        false => (*word).to_owned(),
    };
    words.iter().map(spell).collect()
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
        let type_name = server.object(index).type_name;
        let limit = match is_working(&word(&first)) {
            true => self.context.options.timeout,
            false if self.context.pending.borrow().contains(&type_name) => return Ok(()),
            false => GLANCE,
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
        if Instant::now() >= deadline {
            self.context.pending.borrow_mut().insert(type_name);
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
        if !is_failed(&word(last)) {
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
                .filter(|one| is_failed(one))
                .cloned()
                .collect();
            if fail.is_empty() {
                fail = spelled_like(last.value, &["failed", "error"]);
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
