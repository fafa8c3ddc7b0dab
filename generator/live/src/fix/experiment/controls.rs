//! Sends two updates that change no argument. Their errors show what another error does *not* mean.
//!
//! | Control | If it is rejected in the same way as | Then |
//! | --- | --- | --- |
//! | An update without the change | The update of `motto` | `motto` is not to blame, and must not force replacement |
//! | An update with malformed JSON | The read of a deleted object | That error cannot be the sign of a deleted object |

use super::Experiment;
use crate::table::{Response, Style, Write};
use serde_json::Value as Json;
use tfsdk_rest::observe::HttpRequest;

impl Experiment<'_> {
    /// After a rejected `change`, sends the update without it. Returns the error if that is rejected too, since the
    /// argument is then not to blame.
    pub(super) async fn repeat_without_change(
        &mut self,
        path: &str,
        change: &Write,
    ) -> Option<Response> {
        let rejected = change.rejection()?;
        if !self.test_plan.is_updated(path) {
            return None;
        }
        let is_partial = self.style() == Some(Style::Changed);
        // Such an update has only the changed argument and is known to work, so the argument is to blame.
        if is_partial && self.has_working_update() {
            return None;
        }
        let request = self.unchanged_update().ok()?;
        let Err(error) = self.send_write(&request).await else {
            // The argument is to blame. This write may have changed the object's ETag, so it is read again.
            let mut test_object = self.object.clone();
            self.read_settled(&mut test_object, &Json::Null).await?;
            self.object = test_object;
            return None;
        };
        // If no full update has ever worked, any error shows that the argument is not to blame. Otherwise only the very
        // same error does: a server may reject a partial update just because it is empty.
        let is_update_broken = !is_partial && !self.has_working_update();
        (is_update_broken || error == *rejected).then_some(error)
    }

    /// Sends an update with malformed JSON, and records the error. A `gone` line, which tells the provider by which
    /// response to recognise a deleted object, must not match such an error too.
    pub(super) async fn write_invalid(&mut self) {
        // After a 404 or 410 no `gone` line is needed, and one for a 2xx response cannot match an error.
        let deletion = self.table.deletion.as_ref();
        let may_need_gone_error =
            deletion.is_none_or(|deletion| !matches!(deletion.after.status, 200..300 | 404 | 410));
        let request = self.unchanged_update();
        if may_need_gone_error && let Ok(mut request) = request {
            request.body = b"{".to_vec();
            self.table.invalid = self.send_write(&request).await.err();
        }
    }

    /// Builds an update that changes no argument.
    fn unchanged_update(&self) -> Result<HttpRequest, String> {
        self.update_request(&self.encoding(), &[])
    }
}
