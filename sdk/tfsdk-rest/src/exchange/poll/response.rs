//! Judges the successful response to a poll, which may be the task, its result, or only an HTTP status.

use super::find::{is_item, is_named_like_task};
use super::track::Polling;
use super::verdict::{self, Report, Verdict};
use crate::declaration::{Attribute, Sign};
use crate::exchange::Accepted;
use crate::wire::{location, response};
use tfsdk::value::json::Json;
use tfsdk_conventions::status::ends_stage;

impl Polling<'_> {
    /// The verdict of a successful poll, by its body and its HTTP status. `None` if neither has one.
    pub(super) fn verdict(
        &self,
        url: &str,
        accepted: &Accepted,
        report: &Report<'_>,
    ) -> Option<Verdict> {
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
        let of_object = || verdict::of_object(body).filter(|_| is_strict);
        let as_result = || of_object().or(Some(Verdict::Succeeded));
        if has_result && self.is_result(url, accepted, report) {
            return match by_body {
                Some(Verdict::Failed(..)) if !self.has_attributes(body) => by_body,
                _ => as_result(),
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
            Some(Verdict::Unknown(ref status)) if goes_by_202 && !ends_stage(status) => as_result(),
            None if goes_by_202 || has_left_202 => as_result(),
            None if response.body.trim_ascii().is_empty() || self.has_attributes(body) => {
                as_result()
            }
            None => of_object(),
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
}
